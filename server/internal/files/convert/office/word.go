package office

import (
	"archive/zip"
	"bytes"
	"path"
	"slices"
	"strings"
)

// fieldsWithFixedText lists the Word fields that must keep their stored text. Otherwise LibreOffice would replace the
// text with the conversion date, the page count that it computed, a temporary file name or an empty string.
var fieldsWithFixedText = []string{
	"DATE", "TIME", "SAVEDATE", "CREATEDATE", "PRINTDATE", "EDITTIME", "NUMPAGES", "SECTIONPAGES", "NUMWORDS",
	"NUMCHARS", "FILENAME", "FILESIZE",
	"TITLE", "SUBJECT", "KEYWORDS", "COMMENTS", "INFO", "DOCPROPERTY", "REVNUM", "TEMPLATE", "IF", "MERGEREC",
	"MERGESEQ", "REF",
}

// fileNameField is the text for FILENAME fields that have no stored text.
type fileNameField struct {
	name string
	// overwrite is true if an earlier conversion step has replaced the stored text with the name of a temporary file.
	overwrite bool
}

// wordField is a complex or simple Word field (ECMA-376, Part 1, 17.16). To freeze a field means to remove its markers
// and keep its displayed text.
type wordField struct {
	instruction   strings.Builder
	markerEdits   []textEdit
	resultEdits   []textEdit // delete the text of the result
	isSimpleField bool
	inResult      bool
	hasText       bool // the result is not empty
}

// shouldFreeze reports whether the field must keep its stored text. A page reference whose bookmark still exists is not
// frozen, so LibreOffice recomputes it.
func (f *wordField) shouldFreeze(part []byte) bool {
	words := strings.Fields(f.instruction.String())
	if !f.hasText || len(words) == 0 {
		return false
	}
	name := strings.ToUpper(words[0])
	bookmarkMissing := name == "PAGEREF" && len(words) > 1 && !bytes.Contains(part, []byte(`"`+words[1]+`"`))
	return bookmarkMissing || slices.Contains(fieldsWithFixedText, name)
}

// fieldFreezer tracks the nested fields of a part.
type fieldFreezer struct {
	xmlEditor
	fileName     fileNameField
	openFields   []*wordField
	markerOffset int    // start offset of the current marker or instruction
	markerKind   string // type of the current marker
}

func convertWordFieldsToText(data []byte, name fileNameField) []byte {
	f := &fieldFreezer{xmlEditor: xmlEditor{data: data}, fileName: name}
	if !f.walk(f.visit) {
		return data
	}
	return f.bytes()
}

func (f *fieldFreezer) visit(token xmlToken) {
	switch {
	case token.start != nil:
		f.onStart(token)
	case token.endTagName != "":
		f.onEnd(token)
	case len(f.openFields) > 0 && f.markerKind == "instrText":
		f.openFields[len(f.openFields)-1].instruction.Write(token.text)
	case f.markerKind == "t":
		for _, o := range f.openFields {
			o.hasText = o.hasText || o.inResult
		}
		if n := len(f.openFields); n > 0 && f.openFields[n-1].inResult {
			f.openFields[n-1].resultEdits = append(f.openFields[n-1].resultEdits, textEdit{from: token.from, to: token.to})
		}
	}
}

func (f *fieldFreezer) onStart(token xmlToken) {
	switch name := token.start.Name.Local; name {
	case "fldSimple":
		s := &wordField{isSimpleField: true, inResult: true, markerEdits: []textEdit{{from: token.from, to: token.to}}}
		s.instruction.WriteString(token.attr("instr"))
		f.openFields = append(f.openFields, s)
	case "fldChar":
		f.markerOffset = token.from
		f.markerKind = token.attr("fldCharType")
		if f.markerKind == "begin" {
			f.openFields = append(f.openFields, &wordField{})
		}
	case "instrText":
		f.markerOffset = token.from
		f.markerKind = name
	case "t":
		f.markerKind = name
	}
}

func (f *fieldFreezer) onEnd(token xmlToken) {
	if len(f.openFields) == 0 {
		f.markerKind = ""
		return
	}

	top := f.openFields[len(f.openFields)-1]
	switch token.endTagName {
	case "fldSimple":
		if top.isSimpleField {
			f.closeField(top, token.from, token.to)
		}
	case "fldChar":
		if f.markerKind == "end" {
			f.closeField(top, f.markerOffset, token.to)
			break
		}
		top.inResult = f.markerKind == "separate"
		top.markerEdits = append(top.markerEdits, textEdit{from: f.markerOffset, to: token.to})
	case "instrText":
		top.markerEdits = append(top.markerEdits, textEdit{from: f.markerOffset, to: token.to})
	}

	f.markerKind = ""
}

// closeField ends the innermost open field. from and to are the byte range of the field's last marker.
func (f *fieldFreezer) closeField(top *wordField, from, to int) {
	f.openFields = f.openFields[:len(f.openFields)-1]
	last := textEdit{from: from, to: to}
	words := strings.Fields(top.instruction.String())
	switch isFileName := len(words) > 0 && strings.EqualFold(words[0], "FILENAME"); {
	case isFileName && len(top.resultEdits) == 0 && len(top.markerEdits) > 0:
		prefix := f.namespacePrefix(xmlToken{from: top.markerEdits[0].from, to: top.markerEdits[0].to})
		last.text = "<" + prefix + "t>" + escapeXML(f.fileName.name) + "</" + prefix + "t>"
		if top.isSimpleField {
			last.text = "<" + prefix + "r>" + last.text + "</" + prefix + "r>"
		}
	case isFileName && len(top.resultEdits) > 0 && f.fileName.overwrite:
		top.resultEdits[0].text = escapeXML(f.fileName.name)
		f.edits = append(f.edits, top.resultEdits...)
	case !top.shouldFreeze(f.data):
		return
	}

	f.edits = append(append(f.edits, top.markerEdits...), last)
}

// useWord2003Layout edits the settings of a DOCX file that LibreOffice wrote from a DOC or RTF file. LibreOffice
// declares the layout rules of Word 2013 there, which break lines at tab stops beyond the margin, as old forms have them.
func useWord2003Layout(data []byte) []byte {
	editor := &xmlEditor{data: data}
	editor.walk(func(e xmlToken) {
		if e.start != nil && e.start.Name.Local == "compatSetting" && e.attr("name") == "compatibilityMode" {
			editor.setAttr(e, "val", "11")
		}
	})
	return editor.bytes()
}

// hideTrackedDeletions edits the settings so that tracked insertions show as plain text and deletions are hidden
// (17.15.1.69).
func hideTrackedDeletions(data []byte) []byte {
	m := &xmlEditor{data: data}
	from := -1
	m.walk(func(e xmlToken) {
		switch {
		case e.start != nil && e.start.Name.Local == "settings":
			m.prependChild(e, "<"+m.namespacePrefix(e)+`revisionView `+m.namespacePrefix(e)+`insDel="0"/>`)
		case e.start != nil && e.start.Name.Local == "revisionView":
			from = e.from
		case e.endTagName == "revisionView" && from >= 0:
			m.replace(from, e.to, "")
		}
	})

	return m.bytes()
}

// hasUnsupportedAltChunk reports whether the document embeds non-DOCX content, such as HTML, that Word imports on
// opening (17.17.2.1). LibreOffice would silently omit it.
func hasUnsupportedAltChunk(file string) bool {
	z, err := zip.OpenReader(file)
	if err != nil {
		return false // refused in a later step
	}
	defer func() { _ = z.Close() }() // read-only
	chunk := findLinkedArchivePart(&z.Reader, "word/document.xml", "aFChunk")
	return chunk != "" && path.Ext(chunk) != ".docx"
}
