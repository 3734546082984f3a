// Package spec gives tests the chapters of the protocol specification, and generates its tables.
package spec

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// updateEnvVar is set by `make spec`. If it is not empty, Generate rewrites the chapters instead of comparing them.
const updateEnvVar = "UPDATE_SPEC"

// unwritten fills the hand-written cells of a new row. Generate fails until it has been replaced.
const unwritten = "(describe it)"

type chapter struct {
	path  string
	lines []string
}

func (c chapter) position(index int) string {
	return fmt.Sprintf("%s:%d", filepath.Base(c.path), index+1)
}

// readChapters returns the chapters in order. The working directory must be inside the module.
func readChapters(t testing.TB) (chapters []chapter) {
	t.Helper()
	dir, _ := os.Getwd()
	for ; len(chapters) == 0 && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		folder := filepath.Join(dir, "shared", "protocol", "spec")
		entries, _ := os.ReadDir(folder) // only the module's root has it
		for _, e := range slices.DeleteFunc(entries, func(e os.DirEntry) bool { return filepath.Ext(e.Name()) != ".md" }) {
			path := filepath.Join(folder, e.Name())
			data, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			chapters = append(chapters, chapter{path, strings.Split(string(data), "\n")})
		}
	}

	if len(chapters) == 0 {
		t.Fatal("the specification was not found")
	}

	return chapters
}

// Text returns all chapters as one Markdown text.
func Text(t testing.TB) string {
	t.Helper()
	var lines []string
	for _, c := range readChapters(t) {
		lines = append(lines, c.lines...)
	}
	return strings.Join(lines, "\n")
}

// Example is a JSON code block.
type Example struct {
	Position string // as in "05-commands.md:12"
	Label    string // the words after ```json
	Body     string
}

// Examples returns all code blocks. It fails the test for one that has no label or no end.
func Examples(t testing.TB) (examples []Example) {
	t.Helper()
	for _, c := range readChapters(t) {
		for i := 0; i < len(c.lines); i++ {
			if !strings.HasPrefix(c.lines[i], "```") {
				continue
			}
			label, hasLabel := strings.CutPrefix(c.lines[i], "```json ")
			length := slices.Index(c.lines[i:], "```")
			if !hasLabel || length < 0 {
				t.Fatalf("%s: the example has no label or no end", c.position(i))
			}
			examples = append(examples, Example{c.position(i), label, strings.Join(c.lines[i+1:i+length], "\n")})
			i += length
		}
	}

	return examples
}

// rowIndexes returns the indexes of the lines that are rows of the tables whose first column has the heading.
func (c chapter) rowIndexes(heading string) (indexes []int) {
	isInTable := false
	for i, line := range c.lines {
		if isInTable && strings.HasPrefix(line, "| ") {
			indexes = append(indexes, i)
		}
		isInTable = (isInTable && strings.HasPrefix(line, "|")) || strings.HasPrefix(line, "| "+heading+" |")
	}
	return indexes
}

func parseRow(line string) []string {
	cells := strings.Split(strings.TrimSuffix(strings.TrimPrefix(line, "| "), " |"), " | ")
	cells[0] = strings.Trim(cells[0], "`")
	return cells
}

// formatRow replaces the cells after the key with the generated ones that are not empty, and returns the row's line.
func formatRow(key string, written, generated []string) string {
	for i, cell := range generated {
		if cell != "" {
			written[i] = cell
		}
	}
	return "| `" + key + "` | " + strings.Join(written, " | ") + " |"
}

// Rows returns the cells of all tables whose first column has the heading. The first cell is without its backticks.
func Rows(t testing.TB, heading string) (rows [][]string) {
	t.Helper()
	for _, c := range readChapters(t) {
		for _, i := range c.rowIndexes(heading) {
			rows = append(rows, parseRow(c.lines[i]))
		}
	}

	if len(rows) == 0 {
		t.Fatalf("the specification has no table %q", heading)
	}

	return rows
}

// Table maps the first cell of each row to the cells that follow it. Cells that are empty or left out are written by hand.
type Table map[string][]string

// Generate checks that the tables whose first column has the heading together have exactly the declared rows. Under
// `make spec` it rewrites them: existing rows keep their place and their hand-written cells, and new ones are added to
// the first chapter that has such a table. Do not call it from parallel tests.
func Generate(t testing.TB, heading string, declared Table) {
	t.Helper()
	unused := maps.Clone(declared)

	missing := maps.Clone(declared)
	for _, row := range Rows(t, heading) {
		delete(missing, row[0])
	}

	for _, c := range readChapters(t) {
		lines := c.generate(heading, unused, missing)
		text := strings.Join(lines, "\n")
		if strings.Contains(text, unwritten) {
			t.Errorf("%s: replace %q in the new rows, and move them to their topic", c.path, unwritten)
		}
		if slices.Equal(lines, c.lines) {
			continue
		}

		if os.Getenv(updateEnvVar) == "" {
			t.Errorf("%s: the table %q differs from the code; run `make spec`", c.path, heading)
		} else if err := os.WriteFile(c.path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// generate returns the chapter's lines with updated rows. It deletes the rows that it writes from unused and missing.
func (c chapter) generate(heading string, unused, missing Table) (lines []string) {
	rows := c.rowIndexes(heading)
	for i, line := range c.lines {
		if !slices.Contains(rows, i) {
			lines = append(lines, line)
			continue
		}

		cells := parseRow(line)
		if generated, ok := unused[cells[0]]; ok {
			lines = append(lines, formatRow(cells[0], cells[1:], generated))
			delete(unused, cells[0])
		}

		if i == rows[len(rows)-1] {
			for _, key := range slices.Sorted(maps.Keys(missing)) {
				lines = append(lines, formatRow(key, slices.Repeat([]string{unwritten}, len(cells)-1), missing[key]))
			}
			clear(missing)
		}
	}

	return lines
}
