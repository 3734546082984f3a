package office

import (
	"archive/zip"
	"bytes"
	"path"
	"slices"
	"unicode/utf8"
)

// Widths are in characters.
const (
	maxFittedWidth = 70
	dateWidth      = 11
	resultWidth    = 18 // of a formula whose result is not known yet
)

// fitColumnWidths returns the widths that show all text, by archive part and 1-based column. It covers only the sheets
// that set no width, as programs export them, and only the columns that are too narrow. On paper, a reader cannot select
// a cell to see the rest of its text.
func fitColumnWidths(file string) map[string]map[int]float64 {
	z, err := zip.OpenReader(file)
	if err != nil {
		return nil // refused in a later step
	}
	defer func() { _ = z.Close() }() // read-only

	out := map[string]map[int]float64{}
	recalculate := asksForRecalculation(file)
	var r *workbookTextReader
	for _, f := range z.File {
		if path.Dir(f.Name) != "xl/worksheets" {
			continue
		}

		data, err := readZipFile(f)
		if err != nil ||
			bytes.Contains(data, []byte("cols>")) ||
			bytes.Contains(data, []byte("cols/>")) ||
			bytes.Contains(data, []byte("defaultColWidth")) {
			continue
		}

		if r == nil {
			r = newWorkbookTextReader(&z.Reader)
		}

		out[f.Name] = r.fitColumns(f.Name, recalculate)
	}

	return out
}

func (r *workbookTextReader) fitColumns(part string, recalculate bool) map[int]float64 {
	cells, _, merged := readCells(r.archive, part)
	merged = merged[:min(len(merged), maxRangesPerCell)]
	widths := map[int]float64{}
	for i, c := range cells {
		isNumber := c.valueType == "" || c.valueType == "n"
		hasNeighbour := i+1 < len(cells) && cells[i+1].row == c.row && cells[i+1].column == c.column+1
		mayOverflow := !isNumber && !hasNeighbour // text continues in an empty cell
		if mayOverflow || widths[c.column] == maxFittedWidth || r.textBytes > maxWorkbookTextBytes {
			continue
		}

		text := r.displayedText(c)
		r.textBytes += len(text)

		width := 1.3 * float64(utf8.RuneCountInString(text)) // allows for capitals and thousands separators
		if isNumber && text == "" && c.style != "" && c.style != "0" {
			width = dateWidth
		}
		if isNumber && recalculate && c.value == "0" {
			width = resultWidth
		}

		if width > max(widths[c.column], defaultColumnWidth) &&
			!slices.ContainsFunc(merged, func(m cellRange) bool { return m.contains(c.column, c.row) }) {
			widths[c.column] = min(width, maxFittedWidth)
		}
	}

	return widths
}
