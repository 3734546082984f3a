package office

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/shared/datefmt"
)

// workbookPartEditors returns the edits to apply to a workbook before conversion. The edits keep each sheet as its
// author saw it and fit the sheet to the width of one page. In headers and footers, savedAt replaces the current date,
// and fileName the name of the temporary file. fittedWidths is the result of fitColumnWidths. editFormulas runs first.
func workbookPartEditors(
	savedAt time.Time,
	fileName string,
	fittedWidths map[string]map[int]float64,
	editFormulas func([]byte) []byte,
) func(name string) func([]byte) []byte {
	return func(name string) func([]byte) []byte {
		if path.Dir(name) != "xl/worksheets" || path.Ext(name) != ".xml" {
			return nil
		}

		return func(data []byte) []byte {
			data = editFormulas(data)
			s := &sheetEditor{
				xmlEditor:    xmlEditor{data: data},
				savedAt:      savedAt,
				fileName:     fileName,
				fittedWidths: fittedWidths[name],
			}
			if !s.walk(s.visit) {
				return data
			}

			s.fitToPageWidth()
			return s.bytes()
		}
	}
}

// Width of an A4 page with Excel's default margins, and default column width, in characters.
const (
	pageWidthChars     = 90
	defaultColumnWidth = 9.14
)

// elementsAfterPageSetup lists the worksheet elements that must follow pageSetup (ECMA-376, Part 1, 18.3.1.99).
var elementsAfterPageSetup = []string{
	"headerFooter", "rowBreaks", "colBreaks", "customProperties", "cellWatches", "ignoredErrors", "smartTags",
	"drawing", "legacyDrawing", "legacyDrawingHF",
	"drawingHF", "picture", "oleObjects", "controls", "webPublishItems", "tableParts", "extLst",
}

// fontSizeBeforeFieldPattern matches a font size in a header that would absorb the leading digits of a field's text.
// Switching bold on and off separates them.
var fontSizeBeforeFieldPattern = regexp.MustCompile(`(&\d+)(&[DTFZ])`)

// sheetEditor holds the state collected while editing one worksheet.
type sheetEditor struct {
	xmlEditor
	savedAt      time.Time
	fileName     string
	fittedWidths map[int]float64 // by column

	rootTag, sheetPropertiesTag, fitToPagePropertiesTag, pageSetupTag xmlToken // start tags; to is 0 if absent
	pageSetupOffset                                                   int      // where to insert a pageSetup element
	hasPageSetupOffset                                                bool
	elementPath                                                       []string
	columnCount                                                       int
	widthByColumn                                                     map[int]float64
	hasColumnBreaks                                                   bool // manual page breaks between columns
}

func (s *sheetEditor) visit(token xmlToken) {
	switch {
	case token.start != nil:
		s.elementPath = append(s.elementPath, token.start.Name.Local)
		s.onStart(token)
	case token.endTagName != "":
		if token.endTagName == "worksheet" && !s.hasPageSetupOffset {
			s.pageSetupOffset = token.from
			s.hasPageSetupOffset = true
		}
		s.elementPath = s.elementPath[:max(0, len(s.elementPath)-1)]
	case len(s.elementPath) > 1 && s.elementPath[len(s.elementPath)-2] == "headerFooter":
		codes := []string{"&&", "&&", "&Z", "", "&F", strings.ReplaceAll(s.fileName, "&", "&&")} // && is a literal ampersand
		if day := s.savedAt.In(vietnamZone); !s.savedAt.IsZero() {
			codes = append(codes, "&D", datefmt.Date(day), "&T", datefmt.Time(day))
		}
		header := fontSizeBeforeFieldPattern.ReplaceAllString(string(token.text), "$1&B&B$2")
		s.replace(token.from, token.to, escapeXML(strings.NewReplacer(codes...).Replace(header)))
	}
}

func (s *sheetEditor) onStart(token xmlToken) {
	name := token.start.Name.Local
	switch name {
	case "worksheet":
		s.rootTag = token
	case "sheetPr":
		s.sheetPropertiesTag = token
	case "pageSetUpPr":
		s.fitToPagePropertiesTag = token
	case "pageSetup":
		s.pageSetupTag = token
	case "sheetData":
		s.insertFittedWidths(token)
	case "colBreaks":
		s.hasColumnBreaks = true
	case "c":
		if column, _, err := excelize.CellNameToCoordinates(token.attr("r")); err == nil {
			s.columnCount = max(s.columnCount, column)
		}
	case "col":
		s.recordColumnWidth(token)
	}

	if len(s.elementPath) == 2 && !s.hasPageSetupOffset && slices.Contains(elementsAfterPageSetup, name) {
		s.pageSetupOffset = token.from
		s.hasPageSetupOffset = true
	}
}

func (s *sheetEditor) insertFittedWidths(sheetData xmlToken) {
	if len(s.fittedWidths) == 0 {
		return
	}

	p := s.namespacePrefix(s.rootTag)
	columns := ""
	for _, c := range slices.Sorted(maps.Keys(s.fittedWidths)) {
		columns += fmt.Sprintf(`<%scol min="%d" max="%[2]d" width="%.1f" customWidth="1"/>`, p, c, s.fittedWidths[c])
	}

	s.replace(sheetData.from, sheetData.from, "<"+p+"cols>"+columns+"</"+p+"cols>")
	s.widthByColumn = maps.Clone(s.fittedWidths)
	s.fittedWidths = nil
}

// recordColumnWidth records the width of a column range. Hidden columns have width 0.
func (s *sheetEditor) recordColumnWidth(token xmlToken) {
	first, err := strconv.Atoi(token.attr("min"))
	last, lastErr := strconv.Atoi(token.attr("max"))

	width, widthErr := strconv.ParseFloat(token.attr("width"), 64)
	if err != nil || lastErr != nil || widthErr != nil || first < 1 {
		return
	}
	if hidden := token.attr("hidden"); hidden == "1" || hidden == "true" {
		width = 0
	}
	if s.widthByColumn == nil {
		s.widthByColumn = map[int]float64{}
	}

	for c := first; c <= min(last, excelize.MaxColumns); c++ {
		s.widthByColumn[c] = width
	}
}

func (s *sheetEditor) isWiderThanPage() bool {
	sum := 0.0
	for c := 1; c <= s.columnCount; c++ {
		if w, ok := s.widthByColumn[c]; ok {
			sum += w
		} else {
			sum += defaultColumnWidth
		}
	}

	return sum > pageWidthChars
}

// fitToPageWidth scales the sheet to the width of one page. A wide sheet that sets no orientation becomes landscape.
// Any scaling or column breaks that the author set are kept.
func (s *sheetEditor) fitToPageWidth() {
	fitted := s.fitToPagePropertiesTag.to > 0 &&
		(s.fitToPagePropertiesTag.attr("fitToPage") == "1" || s.fitToPagePropertiesTag.attr("fitToPage") == "true")
	if s.rootTag.to == 0 || s.hasColumnBreaks || fitted {
		return
	}

	p := s.namespacePrefix(s.rootTag)
	fit := "<" + p + `pageSetUpPr fitToPage="1"/>`
	switch {
	case s.fitToPagePropertiesTag.to > 0:
		s.setAttrs(s.fitToPagePropertiesTag, map[string]string{"fitToPage": "1"})
	case s.sheetPropertiesTag.to == 0:
		s.replace(s.rootTag.to, s.rootTag.to, "<"+p+"sheetPr>"+fit+"</"+p+"sheetPr>")
	default:
		s.prependChild(s.sheetPropertiesTag, fit)
	}

	setup := map[string]string{"fitToWidth": "1", "fitToHeight": "0"}
	hasOrientation := s.pageSetupTag.to != 0 && s.pageSetupTag.attr("orientation") != "" && s.pageSetupTag.attr("orientation") != "default"
	if s.isWiderThanPage() && !hasOrientation {
		setup["orientation"] = "landscape"
	}

	if s.pageSetupTag.to > 0 {
		s.setAttrs(s.pageSetupTag, setup)
		return
	}

	tag := "<" + p + `pageSetup paperSize="9"`
	for _, name := range []string{"orientation", "fitToWidth", "fitToHeight"} {
		if v, ok := setup[name]; ok {
			tag += " " + name + `="` + v + `"`
		}
	}

	s.replace(s.pageSetupOffset, s.pageSetupOffset, tag+"/>")
}

// setAttrs sets attributes on a start tag.
func (s *sheetEditor) setAttrs(token xmlToken, to map[string]string) {
	tag := string(s.data[token.from:token.to])
	end := ">"
	if strings.HasSuffix(tag, "/>") {
		end = "/>"
	}

	out := "<" + s.namespacePrefix(token) + token.start.Name.Local
	for _, a := range token.start.Attr {
		if _, replaced := to[a.Name.Local]; !replaced {
			name := a.Name.Local
			if a.Name.Space != "" {
				name = a.Name.Space + ":" + name
			}
			out += " " + name + `="` + escapeXML(a.Value) + `"`
		}
	}

	for _, name := range []string{"orientation", "fitToPage", "fitToWidth", "fitToHeight"} {
		if v, ok := to[name]; ok {
			out += " " + name + `="` + v + `"`
		}
	}

	s.replace(token.from, token.to, out+end)
}

func escapeXML(text string) string {
	return strings.NewReplacer("&", "&amp;", "<", "&lt;", `"`, "&quot;").Replace(text)
}
