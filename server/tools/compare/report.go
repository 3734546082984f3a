package main

import (
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"
)

// report prints the differences of each file and counts them.
type report struct {
	out                   io.Writer
	knownDifferenceByFile map[string]string
	countsByType          map[string]*fileCounts // by file name extension
	countsByKind          map[string]*fileCounts // by kind of difference
	total                 fileCounts
	signatures            int
}

// fileCounts counts files by their result.
type fileCounts struct{ agree, known, unexplained int }

func (c *fileCounts) add(differences []difference) {
	switch {
	case len(differences) == 0:
		c.agree++
	case slices.ContainsFunc(differences, func(d difference) bool { return d.reason == "" }):
		c.unexplained++
	default:
		c.known++
	}
}

func newReport(out io.Writer) *report {
	return &report{
		out:                   out,
		knownDifferenceByFile: knownDifferences(),
		countsByType:          map[string]*fileCounts{},
		countsByKind:          map[string]*fileCounts{},
	}
}

// addFile prints and counts the differences of one file.
func (r *report) addFile(path string, differences []difference) error {
	var text strings.Builder
	byKind := map[string][]difference{}
	for i := range differences {
		d := &differences[i]
		if d.reason == "" {
			d.reason = r.knownDifferenceByFile[filepath.Base(path)]
		}
		byKind[d.kind] = append(byKind[d.kind], *d)
		fmt.Fprintf(&text, "  %s: %s\n", d.kind, d.detail)
		if d.reason != "" {
			fmt.Fprintf(&text, "    known: %s\n", d.reason)
		}
	}

	count := func(counts map[string]*fileCounts, key string, differences []difference) {
		if counts[key] == nil {
			counts[key] = &fileCounts{}
		}
		counts[key].add(differences)
	}

	r.total.add(differences)
	count(r.countsByType, strings.ToLower(filepath.Ext(path)), differences)
	for kind, ofKind := range byKind {
		count(r.countsByKind, kind, ofKind)
	}

	if len(differences) == 0 {
		return nil
	}

	_, err := fmt.Fprintf(r.out, "%s\n%s", path, &text)
	return err
}

// printTotals prints the number of files by type and by kind of difference.
func (r *report) printTotals() error {
	var text strings.Builder
	row := func(name string, c fileCounts) {
		fmt.Fprintf(&text, "%s\t%d\t%d\t%d\t%d\n", name, c.agree+c.known+c.unexplained, c.agree, c.known, c.unexplained)
	}
	text.WriteString("\n\tfiles\tagree\tknown difference\tunexplained\n")

	for _, name := range slices.Sorted(maps.Keys(r.countsByType)) {
		row(name, *r.countsByType[name])
	}

	row("total", r.total)
	for _, name := range slices.Sorted(maps.Keys(r.countsByKind)) {
		row("  "+name, *r.countsByKind[name])
	}

	fmt.Fprintf(&text, "\n%d signatures\n", r.signatures)
	w := tabwriter.NewWriter(r.out, 0, 0, 2, ' ', 0)
	if _, err := io.WriteString(w, text.String()); err != nil {
		return err
	}

	return w.Flush()
}
