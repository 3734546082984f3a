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
	"DATE", "TIME", "SAVEDATE", "CREATEDATE", "PRINTDATE", "EDITTIME", "NUMPAGES", "SECTIONPAGES", "NUMWORDS", "NUMCHARS", "FILENAME", "FILESIZE",
	"TITLE", "SUBJECT", "KEYWORDS", "COMMENTS", "INFO", "DOCPROPERTY", "REVNUM", "TEMPLATE", "IF", "MERGEREC", "MERGESEQ", "REF",
}

// editorForWordPart returns the edit for the part of a Word file that has the given name. The edit keeps the part as
// the author saw it: fields keep their stored text, and tracked deletions are hidden.
func editorForWordPart(name string) func([]byte) []byte {
	switch {
	case name == "word/settings.xml":
		return hideTrackedDeletions
	case path.Dir(name) == "word" && path.Ext(name) == ".xml":
		return convertWordFieldsToText
	}
	return nil
}

// wordField is a complex or simple Word field (ECMA-376, Part 1, 17.16). To freeze a field means to remove its markers
// and keep its displayed text.
type wordField struct {
	instruction   strings.Builder
	markerEdits   []textEdit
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
	openFields   []*wordField
	markerOffset int    // start offset of the current marker or instruction
	markerKind   string // type of the current marker
}

func convertWordFieldsToText(data []byte) []byte {
	f := &fieldFreezer{xmlEditor: xmlEditor{data: data}}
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
	}
}

func (f *fieldFreezer) onStart(token xmlToken) {
	switch name := token.start.Name.Local; name {
	case "fldSimple":
		s := &wordField{isSimpleField: true, inResult: true, markerEdits: []textEdit{{from: token.from, to: token.to}}}
		s.instruction.WriteString(token.attr("instr"))
		f.openFields = append(f.openFields, s)
	case "fldChar":
		f.markerOffset, f.markerKind = token.from, token.attr("fldCharType")
		if f.markerKind == "begin" {
			f.openFields = append(f.openFields, &wordField{})
		}
	case "instrText":
		f.markerOffset, f.markerKind = token.from, name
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
	if top.shouldFreeze(f.data) {
		f.edits = append(append(f.edits, top.markerEdits...), textEdit{from: from, to: to})
	}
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
