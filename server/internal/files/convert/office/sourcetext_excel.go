package office

import (
	"archive/zip"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"phonghop/server/internal/files/convert/textcheck"
)

// cellRange is a rectangle of cells. Its bounds are 1-based and inclusive.
type cellRange struct{ left, top, right, bottom int }

func (r cellRange) contains(column, row int) bool {
	return column >= r.left && column <= r.right && row >= r.top && row <= r.bottom
}

var cellRangePattern = regexp.MustCompile(`(?:^|!)\$?([A-Z]*)\$?(\d*)(:\$?([A-Z]*)\$?(\d*))?(?:,|$)`)

// parseCellRanges parses references such as "A1:B2" and "'Sheet'!$A:$D,'Sheet'!$F$1".
func parseCellRanges(text string) (out []cellRange) {
	column := func(name string, fallback int) int {
		if n, err := excelize.ColumnNameToNumber(name); err == nil {
			return n
		}
		return fallback
	}

	row := func(name string, fallback int) int {
		if n, err := strconv.Atoi(name); err == nil {
			return n
		}
		return fallback
	}

	for _, m := range cellRangePattern.FindAllStringSubmatch(text, maxRangesPerCell) {
		if m[3] == "" {
			m[4], m[5] = m[1], m[2]
		}
		out = append(out, cellRange{
			left:   column(m[1], 1),
			top:    row(m[2], 1),
			right:  column(m[4], excelize.MaxColumns),
			bottom: row(m[5], excelize.TotalRows),
		})
	}

	return out
}

// maxRangesPerCell limits the print areas, hidden column ranges and merged ranges that are tested for each cell.
const maxRangesPerCell = 1_000

// maxWorkbookTextBytes limits the text that is compared. Many cells can show one long shared string.
const maxWorkbookTextBytes = 8 << 20

// workbookTextReader reads the printed cells of a workbook.
type workbookTextReader struct {
	archive       *zip.Reader
	sharedStrings []string
	numberFormats []string // by cell format index
	passages      []textcheck.Passage
	textBytes     int
}

func newWorkbookTextReader(z *zip.Reader) *workbookTextReader {
	return &workbookTextReader{archive: z, sharedStrings: readSharedStrings(z), numberFormats: readNumberFormats(z)}
}

func readWorkbookText(z *zip.Reader) []textcheck.Passage {
	const workbook = "xl/workbook.xml"
	r := newWorkbookTextReader(z)
	var sheets []xmlToken
	printAreas := map[string][]cellRange{}
	areaOf := ""

	walkPart(z, workbook, func(e xmlToken) {
		switch {
		case e.start != nil && e.start.Name.Local == "sheet":
			sheets = append(sheets, e)
		case e.start != nil && e.attr("name") == "_xlnm.Print_Area":
			areaOf = e.attr("localSheetId")
		case e.text != nil && areaOf != "":
			printAreas[areaOf] = parseCellRanges(string(e.text))
		default:
			areaOf = ""
		}
	})

	parts := readRelationships(z, workbook)
	seen := map[string]bool{}
	for n, sheet := range sheets {
		part := parts[sheet.relationshipID()]
		state := sheet.attr("state")
		if !seen[part] && (state == "" || state == "visible") {
			seen[part] = true
			r.readSheet(part, sheet.attr("name"), printAreas[strconv.Itoa(n)])
		}
	}

	return r.passages
}

func readSharedStrings(z *zip.Reader) (out []string) {
	r := &passageReader{}
	walkPart(z, "xl/sharedStrings.xml", func(e xmlToken) {
		r.visit(e)
		switch {
		case e.start != nil && e.start.Name.Local == "rPh": // phonetic guide
			r.skipEnclosing("rPh")
		case e.endTagName == "si":
			out = append(out, r.text.String())
			r.text.Reset()
		}
	})

	return out
}

// builtInNumberFormats has the formats of ECMA-376, Part 1, 18.8.30 that formatNumber supports.
var builtInNumberFormats = map[string]string{
	"":   "General",
	"0":  "General",
	"1":  "0",
	"2":  "0.00",
	"3":  "0",
	"4":  "0.00",
	"37": "0",
	"38": "0",
	"39": "0.00",
	"40": "0.00",
	"41": "0",
	"43": "0.00",
}

func readNumberFormats(z *zip.Reader) (out []string) {
	custom := map[string]string{}
	inCellFormats := false
	walkPart(z, "xl/styles.xml", func(e xmlToken) {
		switch {
		case e.start == nil:
			inCellFormats = inCellFormats && e.endTagName != "cellXfs"
		case e.start.Name.Local == "numFmt":
			custom[e.attr("numFmtId")] = e.attr("formatCode")
		case e.start.Name.Local == "cellXfs":
			inCellFormats = true
		case e.start.Name.Local == "xf" && inCellFormats:
			format, ok := custom[e.attr("numFmtId")]
			if !ok {
				format = builtInNumberFormats[e.attr("numFmtId")]
			}
			out = append(out, format)
		}
	})

	return out
}

// sheetCell is a cell with a value.
type sheetCell struct {
	column, row             int
	valueType, style, value string
}

func (r *workbookTextReader) readSheet(part, name string, printArea []cellRange) {
	cells, hidden, merged := readCells(r.archive, part)
	mergedByRow := map[int][]cellRange{}
	budget := excelize.TotalRows // merged ranges may overlap in a damaged file
	for _, m := range merged {
		for row := m.top; row <= m.bottom && budget > 0; row, budget = row+1, budget-1 {
			if len(mergedByRow[row]) < maxRangesPerCell {
				mergedByRow[row] = append(mergedByRow[row], m)
			}
		}
	}

	for _, c := range cells {
		contains := func(area cellRange) bool { return area.contains(c.column, c.row) }
		covers := func(m cellRange) bool { return contains(m) && (m.left != c.column || m.top != c.row) }
		isOutsidePrintArea := len(printArea) > 0 && !slices.ContainsFunc(printArea, contains)
		if isOutsidePrintArea || slices.ContainsFunc(hidden, contains) || slices.ContainsFunc(mergedByRow[c.row], covers) {
			continue
		}

		text := r.displayedText(c)
		cell, err := excelize.CoordinatesToCellName(c.column, c.row)

		r.textBytes += len(text)
		if err == nil && text != "" && r.textBytes <= maxWorkbookTextBytes {
			r.passages = append(r.passages, textcheck.Passage{Place: textcheck.Cell, Ref: name + "!" + cell, Text: text})
		}
	}
}

// readCells returns the cells of a sheet's visible rows, its hidden columns and its merged ranges.
func readCells(z *zip.Reader, part string) (cells []sheetCell, hiddenColumns, merged []cellRange) {
	var cell sheetCell
	var value strings.Builder
	isRowHidden, inValue := false, false

	walkPart(z, part, func(e xmlToken) {
		if e.start == nil {
			inValue = inValue && e.endTagName == ""
			if inValue {
				value.Write(e.text)
			}
			if e.endTagName == "c" && !isRowHidden && value.Len() > 0 {
				cell.value = value.String()
				cells = append(cells, cell)
			}
			return
		}

		switch e.start.Name.Local {
		case "col":
			if (isTrue(e.attr("hidden")) || e.attr("width") == "0") && len(hiddenColumns) < maxRangesPerCell {
				first, _ := strconv.Atoi(e.attr("min")) // an invalid range is empty
				last, _ := strconv.Atoi(e.attr("max"))
				hiddenColumns = append(hiddenColumns, cellRange{left: first, top: 1, right: last, bottom: excelize.TotalRows})
			}
		case "row":
			cell.column = 0
			cell.row++
			isRowHidden = isTrue(e.attr("hidden")) || e.attr("ht") == "0"
		case "c":
			cell = sheetCell{column: cell.column + 1, row: cell.row, valueType: e.attr("t"), style: e.attr("s")}
			if column, row, err := excelize.CellNameToCoordinates(e.attr("r")); err == nil {
				cell.column = column
				cell.row = row
			}
			value.Reset()
		case "v", "t":
			inValue = true
		case "mergeCell":
			merged = append(merged, parseCellRanges(e.attr("ref"))...)
		}
	})

	return cells, hiddenColumns, merged
}

var escapedCharacterPattern = regexp.MustCompile(`_x[0-9A-Fa-f]{4}_`)

// displayedText returns the text of a cell, or "" if it is not known.
func (r *workbookTextReader) displayedText(c sheetCell) string {
	format := "General"
	if n, _ := strconv.Atoi(c.style); n >= 0 && n < len(r.numberFormats) { // defaults to 0
		format = r.numberFormats[n]
	}

	text := c.value
	switch c.valueType {
	case "", "n":
		return formatNumber(c.value, format)
	case "s":
		n, err := strconv.Atoi(c.value)
		if err != nil || n < 0 || n >= len(r.sharedStrings) {
			return ""
		}
		text = r.sharedStrings[n]
	case "str", "inlineStr":
	default:
		return ""
	}

	if format == ";;;" || r.textBytes > maxWorkbookTextBytes { // this format hides the cell
		return ""
	}

	return escapedCharacterPattern.ReplaceAllString(text, " ")
}

var (
	formatLiteralPattern = regexp.MustCompile(`"[^"]*"|[\\_*].|\[[^\]<>=]*\]|[ ()$₫-]`)
	fixedFormatPattern   = regexp.MustCompile(`^[#,]*[#0](?:\.(0*))?$`)
)

// formatNumber returns the digits that a number shows in a format with fixed decimals. It returns "" for zero, which
// formats often hide, and for other formats, whose digits depend on the locale or the width of the column.
func formatNumber(value, format string) string {
	number, err := strconv.ParseFloat(value, 64)
	sections := strings.Split(formatLiteralPattern.ReplaceAllString(format, ""), ";")

	format = sections[0]
	if number < 0 && len(sections) > 1 {
		format = sections[1]
	}

	number = math.Abs(number)
	decimals := 0
	if m := fixedFormatPattern.FindStringSubmatch(format); m != nil {
		decimals = len(m[1])
	} else if format != "General" || number != math.Trunc(number) || number >= 1e11 {
		return ""
	}

	scaled := math.Round(number * math.Pow10(decimals) * (1 + 1e-15)) // 2.675 is stored as 2.67499…
	if err != nil || number < 1 || !(scaled < 1e14) {
		return ""
	}

	return strings.Replace(strconv.FormatFloat(scaled/math.Pow10(decimals), 'f', decimals, 64), ".", ",", 1)
}
