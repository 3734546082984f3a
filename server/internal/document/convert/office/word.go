package office

import (
	"archive/zip"
	"bytes"
	"path"
	"slices"
	"strings"
)

// frozenFields lists the Word fields that must keep their stored text. LibreOffice would replace it with the
// conversion date, its own page count, a temporary file name or nothing.
var frozenFields = []string{
	"DATE", "TIME", "SAVEDATE", "CREATEDATE", "PRINTDATE", "EDITTIME", "NUMPAGES", "SECTIONPAGES", "NUMWORDS", "NUMCHARS", "FILENAME", "FILESIZE",
	"TITLE", "SUBJECT", "KEYWORDS", "COMMENTS", "INFO", "DOCPROPERTY", "REVNUM", "TEMPLATE", "IF", "MERGEREC", "MERGESEQ", "REF",
}

// editWord returns the edit that keeps a Word part as its author saw it: fields keep their text and tracked deletions
// are hidden.
func editWord(name string) func([]byte) []byte {
	switch {
	case name == "word/settings.xml":
		return hideDeleted
	case path.Dir(name) == "word" && path.Ext(name) == ".xml":
		return freezeFields
	}
	return nil
}

// field is a complex or simple Word field (ECMA-376, Part 1, 17.16). Freezing removes its markers and keeps its
// result.
type field struct {
	instruction strings.Builder
	marks       []textEdit
	simple      bool
	inResult    bool
	hasText     bool // the result is not empty
}

// shouldFreeze reports whether the field must keep its text. A page reference is recomputed if its bookmark still
// exists.
func (f *field) shouldFreeze(part []byte) bool {
	words := strings.Fields(f.instruction.String())
	if !f.hasText || len(words) == 0 {
		return false
	}
	name := strings.ToUpper(words[0])
	bookmarkMissing := name == "PAGEREF" && len(words) > 1 && !bytes.Contains(part, []byte(`"`+words[1]+`"`))
	return bookmarkMissing || slices.Contains(frozenFields, name)
}

// fieldFreezer tracks the nested fields of a part.
type fieldFreezer struct {
	xmlEditor
	open []*field
	mark int    // start offset of the current marker or instruction
	kind string // type of the current marker
}

func freezeFields(data []byte) []byte {
	f := &fieldFreezer{xmlEditor: xmlEditor{data: data}}
	if !f.walk(f.visit) {
		return data
	}
	return f.bytes()
}

func (f *fieldFreezer) visit(e xmlToken) {
	switch {
	case e.start != nil:
		f.onStart(e)
	case e.end != "":
		f.onEnd(e)
	case len(f.open) > 0 && f.kind == "instrText":
		f.open[len(f.open)-1].instruction.Write(e.text)
	case f.kind == "t":
		for _, o := range f.open {
			o.hasText = o.hasText || o.inResult
		}
	}
}

func (f *fieldFreezer) onStart(e xmlToken) {
	switch name := e.start.Name.Local; name {
	case "fldSimple":
		s := &field{simple: true, inResult: true, marks: []textEdit{{from: e.from, to: e.to}}}
		s.instruction.WriteString(e.attr("instr"))
		f.open = append(f.open, s)
	case "fldChar":
		f.mark, f.kind = e.from, e.attr("fldCharType")
		if f.kind == "begin" {
			f.open = append(f.open, &field{})
		}
	case "instrText":
		f.mark, f.kind = e.from, name
	case "t":
		f.kind = name
	}
}

func (f *fieldFreezer) onEnd(e xmlToken) {
	if len(f.open) == 0 {
		f.kind = ""
		return
	}
	top := f.open[len(f.open)-1]
	switch e.end {
	case "fldSimple":
		if top.simple {
			f.close(top, e.from, e.to)
		}
	case "fldChar":
		if f.kind == "end" {
			f.close(top, f.mark, e.to)
			break
		}
		top.inResult = f.kind == "separate"
		top.marks = append(top.marks, textEdit{from: f.mark, to: e.to})
	case "instrText":
		top.marks = append(top.marks, textEdit{from: f.mark, to: e.to})
	}
	f.kind = ""
}

// close ends the innermost field, given the range of its last marker.
func (f *fieldFreezer) close(top *field, from, to int) {
	f.open = f.open[:len(f.open)-1]
	if top.shouldFreeze(f.data) {
		f.edits = append(append(f.edits, top.marks...), textEdit{from: from, to: to})
	}
}

// hideDeleted edits the settings so that tracked insertions show as plain text and deletions are hidden (17.15.1.69).
func hideDeleted(data []byte) []byte {
	m := &xmlEditor{data: data}
	from := -1
	m.walk(func(e xmlToken) {
		switch {
		case e.start != nil && e.start.Name.Local == "settings":
			m.prependChild(e, "<"+m.prefix(e)+`revisionView `+m.prefix(e)+`insDel="0"/>`)
		case e.start != nil && e.start.Name.Local == "revisionView":
			from = e.from
		case e.end == "revisionView" && from >= 0:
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
	chunk := relatedPart(&z.Reader, "word/document.xml", "aFChunk")
	return chunk != "" && path.Ext(chunk) != ".docx"
}
