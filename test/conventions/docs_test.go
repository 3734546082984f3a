package conventions

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// readFiles returns the contents of the repository's files whose names end in suffix, by path.
func readFiles(t *testing.T, suffix string) map[string]string {
	t.Helper()
	files := map[string]string{}

	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && path != "." && (strings.HasPrefix(d.Name(), ".") || path == "dist" || path == "bin" || path == "data"):
			return fs.SkipDir
		case d.IsDir() || !strings.HasSuffix(path, suffix):
			return nil
		}

		data, err := os.ReadFile(path)
		files[path] = string(data)
		return err
	})
	if err != nil || len(files) == 0 {
		t.Fatalf("no %s files: %v", suffix, err)
	}

	return files
}

// hasAnchor reports whether a Markdown page has a heading with that anchor, by GitHub's rules.
func hasAnchor(page, anchor string) bool {
	punctuation := regexp.MustCompile(`[^\pL\pN _-]`)
	for _, m := range regexp.MustCompile(`(?m)^#+ (.*)$`).FindAllStringSubmatch(page, -1) {
		if strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-") == anchor {
			return true
		}
	}
	return false
}

func TestDocumentationLinksResolve(t *testing.T) {
	pages := readFiles(t, ".md")
	link := regexp.MustCompile(`\]\(([^):#\s]*)(?:#([^)\s]*))?\)`)
	for path, text := range pages {
		for _, m := range link.FindAllStringSubmatch(text, -1) {
			target := path
			if m[1] != "" {
				target = filepath.Join(filepath.Dir(path), m[1])
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s: broken link to %s", path, m[1])
			} else if m[2] != "" && !hasAnchor(pages[target], m[2]) {
				t.Errorf("%s: %s has no heading #%s", path, target, m[2])
			}
		}
	}
}

// Guarantees name the tests that check them, so renaming or deleting such a test must update the page.
func TestDocumentedTestsExist(t *testing.T) {
	defined := map[string]bool{}
	definition := regexp.MustCompile(`(?m)^func (Test\w+)\(`)
	for _, source := range readFiles(t, "_test.go") {
		for _, m := range definition.FindAllStringSubmatch(source, -1) {
			defined[m[1]] = true
		}
	}

	for path, text := range readFiles(t, ".md") {
		for _, name := range regexp.MustCompile(`\bTest[A-Z]\w+`).FindAllString(text, -1) {
			if !defined[name] {
				t.Errorf("%s: there is no %s", path, name)
			}
		}
	}
}

func TestDocumentedMakeTargetsExist(t *testing.T) {
	makefile, err := os.ReadFile("Makefile")
	if err != nil {
		t.Fatal(err)
	}

	for path, text := range readFiles(t, ".md") {
		for _, m := range regexp.MustCompile("(?m)(?:`|^ {4,})make ([a-z-]+)").FindAllStringSubmatch(text, -1) {
			if !strings.Contains(string(makefile), "\n"+m[1]+":") {
				t.Errorf("%s: there is no make target %s", path, m[1])
			}
		}
	}
}

// The two languages of the security requirements have the same rows with the same tests, and a row without a test states
// a gap. TestDocumentedTestsExist checks the names.
func TestSecurityRequirementsAgreeInBothLanguages(t *testing.T) {
	const id, tests, gaps = 1, 5, 6 // columns
	pages := readFiles(t, ".md")
	testsByPage := map[string]string{}
	const english, vietnamese = "docs/admin/security-requirements.md", "docs/admin/security-requirements.vi.md"
	for _, path := range []string{english, vietnamese} {
		for _, row := range regexp.MustCompile(`(?m)^\| [A-Z]\d+ \|.*`).FindAllString(pages[path], -1) {
			cells := strings.Split(row, "|")
			if len(cells) != gaps+2 {
				t.Fatalf("%s: wrong number of columns: %s", path, row)
			}
			names := regexp.MustCompile(`Test[A-Z]\w+`).FindAllString(cells[tests], -1)
			if len(names) == 0 && strings.Trim(cells[gaps], " –") == "" {
				t.Errorf("%s: row%snames neither a test nor a gap", path, cells[id])
			}
			testsByPage[path] += cells[id] + strings.Join(names, " ") + "\n"
		}
	}

	if testsByPage[english] == "" || testsByPage[english] != testsByPage[vietnamese] {
		t.Errorf("the rows differ.\nEnglish:\n%sVietnamese:\n%s", testsByPage[english], testsByPage[vietnamese])
	}
}

func TestFrontPageStaysSmall(t *testing.T) {
	for path, limit := range map[string]int{"README.md": 8_000, "README.vi.md": 8_000, "docs/images/meeting.gif": 2_000_000} {
		if data, err := os.ReadFile(path); err != nil || len(data) > limit {
			t.Errorf("%s has %d bytes, and may have %d: %v", path, len(data), limit, err)
		}
	}
}

func TestEveryPictureIsTakenFromTheSampleRoomAndShown(t *testing.T) {
	tour := readFiles(t, "pictures_test.go")[filepath.FromSlash("test/window/pictures_test.go")]
	pages := strings.Join(slices.Collect(maps.Values(readFiles(t, ".md"))), "")
	pictures, _ := filepath.Glob("docs/images/*.png") // the pattern is valid
	for _, path := range pictures {
		name := strings.TrimSuffix(filepath.Base(path), ".png")
		if !strings.Contains(tour, `"`+name+`"`) || !strings.Contains(pages, "images/"+name+".png)") {
			t.Errorf("%s is not taken by `make pictures`, or no page shows it", path)
		}
	}
}
