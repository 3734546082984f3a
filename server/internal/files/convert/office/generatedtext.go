package office

import (
	"archive/zip"
	"path"
	"slices"
	"strconv"
	"strings"

	"phonghop/server/internal/files/convert/textcheck"
)

// cellWords are the words that LibreOffice uses for dates, truth values and errors in cells.
const cellWords = "tháng thg thứ th chủ nhật cn một hai ba tư bốn năm sáu bảy tám chín mười giêng chạp sa ch am pm " +
	"january february march april may june july august september october november december " +
	"monday tuesday wednesday thursday friday saturday sunday true false đúng sai err lỗi div value ref name num null"

// maxCounterStart limits the start of a list or of page numbers, so that sums cannot overflow.
const maxCounterStart = 1 << 20

// generatedTextReader collects what the PDF of a file may show besides the passages of readSourceText.
type generatedTextReader struct {
	textcheck.Generated
	paragraphs   passageReader
	counterStart int
	counted      int // paragraphs and fields that may get a number
}

// readGeneratedText returns the text that the PDF of a DOCX, XLSX or PPTX file may have besides source. Sheets and slides
// repeat their text in print titles, copies and masters, so only Word files are checked for repetitions.
func readGeneratedText(file string, format fileFormat, source []textcheck.Passage) textcheck.Generated {
	z, err := zip.OpenReader(file)
	if err != nil {
		return textcheck.Generated{}
	}
	defer func() { _ = z.Close() }() // read-only

	r := &generatedTextReader{}
	for _, f := range z.File {
		r.readPart(f, format)
	}

	for _, p := range r.paragraphs.passages {
		r.Text = append(r.Text, p.Text)
	}

	r.MaxCounter = r.counterStart + r.counted

	if format == docx {
		r.Text = append(r.Text, scanWordText(&z.Reader).unchecked.String())
		return r.Generated
	}

	for _, p := range source {
		r.Text = append(r.Text, p.Text)
	}

	if format == xlsx {
		r.Text = append(r.Text, cellWords)
		r.AnyFigure = r.AnyFigure || hasUnpredictableFigures(&z.Reader)
	}

	return r.Generated
}

func (r *generatedTextReader) readPart(f *zip.File, format fileFormat) {
	switch strings.ToLower(path.Ext(f.Name)) {
	case ".emf", ".wmf", ".emz", ".wmz", ".svg", ".pdf", ".docx": // their text is drawn as text, and is not read here
		r.allowAnyText()
		return
	case ".xml", ".vml":
	default:
		return
	}

	if !strings.HasPrefix(f.Name, mainFolders[format]) || strings.Contains(f.Name, "/glossary/") || strings.Contains(f.Name, "/theme/") {
		return
	}

	data, err := readZipFile(f)
	if err != nil {
		r.allowAnyText()
		return
	}

	isChecked := slices.Contains(checkedWordParts, f.Name) || path.Dir(f.Name) == "xl/worksheets"
	element := ""
	(&xmlEditor{data: data}).walk(func(e xmlToken) {
		if !isChecked {
			r.paragraphs.visit(e)
		}

		switch {
		case e.start != nil:
			element = e.start.Name.Local
			r.onStart(e)
		case e.endTagName == "si":
			r.paragraphs.endPassage()
		case e.text != nil && (strings.HasSuffix(element, "Header") || strings.HasSuffix(element, "Footer")):
			r.onSheetHeader(string(e.text))
		}
	})

	r.paragraphs.endPassage()
}

var mainFolders = map[fileFormat]string{docx: "word/", xlsx: "xl/", pptx: "ppt/"}

func (r *generatedTextReader) allowAnyText() {
	r.AnyFigure = true
	r.AnyWord = true
}

// textAttributes names, by element, the attribute that holds text which is shown.
var textAttributes = map[string]string{
	"lvlText": "val", "textpath": "string", "listEntry": "val", "default": "val", "numFmt": "formatCode", "sheet": "name",
}

// counterAttributes names, by element, the attribute that holds the start of a counter.
var counterAttributes = map[string]string{
	"start": "val", "startOverride": "val", "numStart": "val", "pgNumType": "start",
	"buAutoNum": "startAt", "presentation": "firstSlideNum", "pageSetup": "firstPageNumber",
}

func (r *generatedTextReader) onStart(e xmlToken) {
	name := e.start.Name.Local
	if attribute, ok := textAttributes[name]; ok {
		r.Text = append(r.Text, e.attr(attribute))
	}

	if attribute, ok := counterAttributes[name]; ok {
		start, _ := strconv.Atoi(e.attr(attribute)) // absent means 0
		r.counterStart = max(r.counterStart, min(start, maxCounterStart))
	}

	switch name {
	case "numPr", "pStyle", "instrText", "fldSimple", "buAutoNum", "sldId":
		r.counted++
	case "footnoteReference", "endnoteReference":
		r.MaxNote++
	case "lnNumType":
		r.AnyFigure = true
	case "chartSpace", "oMath": // axes, legends and the names of functions
		r.allowAnyText()
	case "fld":
		if strings.HasPrefix(e.attr("type"), "datetime") {
			r.AnyFigure = true
			r.Text = append(r.Text, cellWords)
		}
	case "numFmt":
		format := e.attr("val")
		r.AnyWord = r.AnyWord || strings.HasPrefix(format, "ordinal") || format == "cardinalText" || format == "vietnameseCounting"
	case "printOptions":
		if isTrue(e.attr("headings")) {
			r.allowAnyText()
		}
	}
}

// onSheetHeader reads a header or footer of a sheet. Its codes touch its words, as in "&LTrang &P".
func (r *generatedTextReader) onSheetHeader(text string) {
	r.Text = append(r.Text, text)
	r.AnyFigure = r.AnyFigure || strings.Contains(text, "&D") || strings.Contains(text, "&T")
}

// hasUnpredictableFigures reports whether a workbook has a cell whose digits formatNumber does not know, or a formula.
func hasUnpredictableFigures(z *zip.Reader) bool {
	r := newWorkbookTextReader(z)
	for _, f := range z.File {
		if path.Dir(f.Name) != "xl/worksheets" {
			continue
		}
		hasFormula := false
		visitElements(z, f.Name, func(name string, _ xmlToken) { hasFormula = hasFormula || name == "f" })
		cells, _, _ := readCells(z, f.Name)
		if hasFormula || slices.ContainsFunc(cells, func(c sheetCell) bool { return r.displayedText(c) == "" }) {
			return true
		}
	}

	return false
}

// checkedWordParts are the parts that scanWordText reads.
var checkedWordParts = []string{"word/document.xml", "word/footnotes.xml", "word/endnotes.xml"}
