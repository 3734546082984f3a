package office

import (
	"archive/zip"
	"path"
	"slices"
	"strconv"
	"strings"

	"phonghop/server/internal/files/convert/textcheck"
)

// readSourceText returns the text of a DOCX, XLSX or PPTX file that its PDF must contain. It omits what is hidden or
// computed during conversion, and headers and footers, which not every page layout uses.
func readSourceText(file string, format fileFormat) []textcheck.Passage {
	z, err := zip.OpenReader(file)
	if err != nil {
		return nil
	}
	defer func() { _ = z.Close() }() // read-only

	switch format {
	case docx:
		return scanWordText(&z.Reader).passages
	case xlsx:
		return readWorkbookText(&z.Reader)
	case pptx:
		return readPresentationText(&z.Reader)
	}

	return nil
}

// walkPart calls visit for each token of an archive part. A missing part has no tokens.
func walkPart(z *zip.Reader, name string, visit func(xmlToken)) {
	data, _ := readPart(z, name)
	(&xmlEditor{data: data}).walk(visit)
}

// readRelationships returns the names of the parts that a part links to, by relationship ID.
func readRelationships(z *zip.Reader, from string) map[string]string {
	out := map[string]string{}
	walkPart(z, path.Join(path.Dir(from), "_rels", path.Base(from)+".rels"), func(e xmlToken) {
		if e.start == nil {
			return
		}
		to := e.attr("Target")
		if !strings.HasPrefix(to, "/") {
			to = path.Join(path.Dir(from), to)
		}
		out[e.attr("Id")] = strings.TrimPrefix(to, "/")
	})

	return out
}

// relationshipID returns the r:id attribute of a start tag.
func (e xmlToken) relationshipID() string {
	for _, a := range e.start.Attr {
		if a.Name.Local == "id" && a.Name.Space != "" {
			return a.Value
		}
	}
	return ""
}

func isTrue(value string) bool  { return value == "1" || value == "true" || value == "on" }
func isFalse(value string) bool { return value == "0" || value == "false" || value == "off" }

// passageReader collects the paragraphs of WordprocessingML or DrawingML, which share the elements p, br and t.
type passageReader struct {
	passages []textcheck.Passage
	place    textcheck.Place
	ref      string

	open      []string // names of the open elements
	skipDepth int      // text is skipped until fewer elements than this are open; 0 if nothing is skipped
	text      strings.Builder
}

// skipEnclosing skips the rest of the innermost open element that has one of the names.
func (r *passageReader) skipEnclosing(names ...string) {
	const maxDistance = 4 // an element is hidden by its own properties
	for depth := len(r.open); depth > max(0, len(r.open)-maxDistance) && r.skipDepth == 0; depth-- {
		if slices.Contains(names, r.open[depth-1]) {
			r.skipDepth = depth
		}
	}
}

// skipSymbols skips a run in a symbol font. The symbols still separate the words around them.
func (r *passageReader) skipSymbols() {
	r.text.WriteByte(' ')
	r.skipEnclosing("r")
}

// parent returns the name of the element n levels above the current one.
func (r *passageReader) parent(n int) string {
	if n >= len(r.open) {
		return ""
	}
	return r.open[len(r.open)-1-n]
}

func (r *passageReader) visit(e xmlToken) {
	switch {
	case e.start != nil:
		r.open = append(r.open, e.start.Name.Local)
		switch e.start.Name.Local {
		case "p":
			r.endPassage()
		case "br", "cr", "tab", "ptab":
			r.text.WriteByte('\n')
		case "sym", "noBreakHyphen", "footnoteReference", "endnoteReference", "fld", "fldChar", "fldSimple":
			r.text.WriteByte(' ')
		}
	case e.endTagName != "":
		if e.endTagName == "p" {
			r.endPassage()
		}
		r.open = r.open[:max(0, len(r.open)-1)]
		if len(r.open) < r.skipDepth {
			r.skipDepth = 0
		}
	case r.skipDepth == 0 && r.parent(0) == "t":
		r.text.Write(e.text)
	}
}

func (r *passageReader) endPassage() {
	if text := strings.TrimSpace(r.text.String()); text != "" {
		r.passages = append(r.passages, textcheck.Passage{Place: r.place, Ref: r.ref, Text: text})
	}
	r.text.Reset()
}

// wordTextReader reads the visible text of a Word file.
type wordTextReader struct {
	passageReader
	hiddenStyles       map[string]bool
	usedNotes          map[string]bool // "footnote" or "endnote", followed by the ID
	openFields         int
	tables, openTables int
	// unchecked is the text that the PDF may have any number of times: what is not in a passage, and repeated rows.
	unchecked      strings.Builder
	headerRowDepth int // the number of open elements at the row that repeats on each page; 0 outside such a row
}

func scanWordText(z *zip.Reader) *wordTextReader {
	r := &wordTextReader{hiddenStyles: map[string]bool{}, usedNotes: map[string]bool{}}
	style := ""
	walkPart(z, "word/styles.xml", func(e xmlToken) {
		if e.start == nil {
			return
		}

		switch {
		case e.start.Name.Local == "style":
			style = e.attr("styleId")
		case e.start.Name.Local == "vanish" && !isFalse(e.attr("val")):
			r.hiddenStyles[style] = true
		}
	})

	r.place = textcheck.Paragraph
	walkPart(z, "word/document.xml", r.visit)
	r.place = textcheck.Footnote
	r.ref = ""
	walkPart(z, "word/footnotes.xml", r.visit)
	walkPart(z, "word/endnotes.xml", r.visit)

	return r
}

// collectUnchecked adds to r.unchecked. Call it before the token is visited.
func (r *wordTextReader) collectUnchecked(e xmlToken) {
	if len(r.open) < r.headerRowDepth {
		r.headerRowDepth = 0
	}

	isUnchecked := r.skipDepth > 0 || r.openFields > 0 || r.headerRowDepth > 0
	isInText := r.parent(0) == "t" || r.parent(0) == "instrText" // some fields show their instruction
	switch {
	case e.text != nil && isUnchecked && isInText:
		r.unchecked.Write(e.text)
	case e.start != nil && e.start.Name.Local == "tblHeader" && r.headerRowDepth == 0:
		r.headerRowDepth = len(r.open) - 1
	case slices.Contains([]string{"p", "br", "tab", "fldChar", "fldSimple"}, e.endTagName):
		r.unchecked.WriteByte(' ')
	}
}

func (r *wordTextReader) visit(e xmlToken) {
	r.collectUnchecked(e)
	if e.text == nil || r.openFields == 0 { // the fields that were not frozen are recomputed
		r.passageReader.visit(e)
	}

	if e.endTagName == "tbl" {
		r.openTables--
		if r.openTables == 0 && r.place == textcheck.Table {
			r.place = textcheck.Paragraph
			r.ref = ""
		}
	}

	if e.start != nil {
		r.onStart(e)
	}
}

func (r *wordTextReader) onStart(e xmlToken) {
	isRunProperty := r.parent(2) == "r"
	switch name := e.start.Name.Local; name {
	case "tbl":
		r.openTables++
		if r.openTables == 1 && r.place == textcheck.Paragraph {
			r.tables++
			r.place = textcheck.Table
			r.ref = strconv.Itoa(r.tables)
		}
	case "fldChar":
		r.openFields = max(0, r.openFields+map[string]int{"begin": 1, "end": -1}[e.attr("fldCharType")])
	case "Fallback", "moveFrom", "del", "fldSimple", "oMath":
		r.skipEnclosing(name)
	case "vanish":
		if isRunProperty && !isFalse(e.attr("val")) {
			r.skipEnclosing("r")
		}
	case "rStyle":
		if isRunProperty && r.hiddenStyles[e.attr("val")] {
			r.skipEnclosing("r")
		}
	case "rFonts":
		if isRunProperty && isSymbolFont(e.attr("ascii")) {
			r.skipSymbols()
		}
	case "pStyle":
		if r.hiddenStyles[e.attr("val")] {
			r.skipEnclosing("p")
		}
	case "vMerge", "hMerge":
		if e.attr("val") != "restart" { // covered by the merged cell
			r.skipEnclosing("tc")
		}
	default:
		r.onNoteStart(e)
	}
}

// onNoteStart skips the footnotes and endnotes that no visible text refers to.
func (r *wordTextReader) onNoteStart(e xmlToken) {
	switch name := e.start.Name.Local; name {
	case "footnoteReference", "endnoteReference":
		r.usedNotes[strings.TrimSuffix(name, "Reference")+e.attr("id")] = r.skipDepth == 0
	case "footnote", "endnote":
		if !r.usedNotes[name+e.attr("id")] {
			r.skipEnclosing(name)
		}
	}
}

// listSlides returns the parts of a presentation's slides, in order.
func listSlides(z *zip.Reader) (slides []string) {
	const presentation = "ppt/presentation.xml"
	parts := readRelationships(z, presentation)
	seen := map[string]bool{"": true}

	visitElements(z, presentation, func(name string, e xmlToken) {
		if part := parts[e.relationshipID()]; name == "sldId" && !seen[part] {
			seen[part] = true
			slides = append(slides, part)
		}
	})

	return slides
}

func readPresentationText(z *zip.Reader) []textcheck.Passage {
	r := &passageReader{place: textcheck.Slide}
	for n, slide := range listSlides(z) {
		r.ref = strconv.Itoa(n + 1)
		walkPart(z, slide, func(e xmlToken) {
			r.visit(e)
			if e.start == nil {
				return
			}

			switch name := e.start.Name.Local; {
			case name == "fld", name == "AlternateContent", name == "sld" && isFalse(e.attr("show")),
				name == "tc" && (isTrue(e.attr("hMerge")) || isTrue(e.attr("vMerge"))):
				r.skipEnclosing(name)
			case name == "cNvPr" && isTrue(e.attr("hidden")):
				r.skipEnclosing("sp", "grpSp", "graphicFrame")
			case name == "latin" && r.parent(2) == "r" && isSymbolFont(e.attr("typeface")):
				r.skipSymbols()
			case name == "prstTxWarp" && e.attr("prst") != "textNoShape": // WordArt is drawn as outlines
				r.skipEnclosing("txBody")
			}
		})
	}

	// Authors leave copies of a text box on top of each other, and the PDF's text has their words once.
	seen := map[textcheck.Passage]bool{}
	return slices.DeleteFunc(r.passages, func(p textcheck.Passage) bool {
		isCopy := seen[p] && strings.ContainsAny(strings.TrimSpace(p.Text), " \n")
		seen[p] = true
		return isCopy
	})
}
