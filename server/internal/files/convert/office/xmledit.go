package office

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"io"
	"regexp"
	"slices"
	"strings"
)

// xmlEditor edits XML by byte offsets and leaves all other bytes unchanged.
type xmlEditor struct {
	data  []byte
	edits []textEdit
}

// textEdit replaces the bytes in [from, to) with text.
type textEdit struct {
	from, to int
	text     string
}

func (editor *xmlEditor) replace(from, to int, text string) {
	editor.edits = append(editor.edits, textEdit{from: from, to: to, text: text})
}

// bytes returns the edited XML. If two edits overlap, the first wins.
func (editor *xmlEditor) bytes() []byte {
	slices.SortStableFunc(editor.edits, func(a, b textEdit) int { return cmp.Compare(a.from, b.from) })
	var out bytes.Buffer
	at := 0
	for _, e := range editor.edits {
		if e.from < at {
			continue
		}
		out.Write(editor.data[at:e.from])
		out.WriteString(e.text)
		at = e.to
	}

	out.Write(editor.data[at:])
	return out.Bytes()
}

// prependChild inserts text after a start tag, expanding a self-closing tag if needed.
func (editor *xmlEditor) prependChild(token xmlToken, text string) {
	if editor.data[token.to-2] == '/' {
		editor.replace(token.to-2, token.to, ">"+text+"</"+editor.namespacePrefix(token)+token.start.Name.Local+">")
		return
	}
	editor.replace(token.to, token.to, text)
}

// setAttr replaces the value of an existing attribute in a start tag.
func (editor *xmlEditor) setAttr(token xmlToken, name, value string) {
	tag := editor.data[token.from:token.to]
	for _, m := range attributePattern.FindAllSubmatchIndex(tag, -1) {
		if string(tag[m[2]:m[3]]) == name {
			editor.replace(token.from+m[4], token.from+m[5], `"`+escapeXML(value)+`"`)
		}
	}
}

var attributePattern = regexp.MustCompile(`([\w.-]+)\s*=\s*("[^"]*"|'[^']*')`)

// xmlToken is a start tag, end tag or text, with its byte range.
type xmlToken struct {
	start      *xml.StartElement
	endTagName string // name of the end tag
	text       []byte
	from, to   int
}

// attr returns the value of an attribute, or "" if it is absent.
func (e xmlToken) attr(name string) string {
	for _, a := range e.start.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// walk calls visit for each token and reports whether the whole input was parsed.
func (editor *xmlEditor) walk(visit func(xmlToken)) bool {
	d := xml.NewDecoder(bytes.NewReader(editor.data))
	d.Strict = false
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil } // only ASCII is inspected

	for {
		from := int(d.InputOffset())
		t, err := d.RawToken()
		if err != nil {
			return err == io.EOF //nolint:errorlint // the decoder does not wrap it
		}

		e := xmlToken{from: from, to: int(d.InputOffset())}
		switch t := t.(type) {
		case xml.StartElement:
			e.start = &t
		case xml.EndElement:
			e.endTagName = t.Name.Local
		case xml.CharData:
			e.text = t
		default:
			continue
		}

		visit(e)
	}
}

// namespacePrefix returns the namespace prefix of a tag, such as "w:".
func (editor *xmlEditor) namespacePrefix(token xmlToken) string {
	tag, _, _ := strings.Cut(strings.TrimLeft(string(editor.data[token.from:token.to]), "<"), " ")
	if space, _, ok := strings.Cut(tag, ":"); ok {
		return space + ":"
	}
	return ""
}

// removeElements returns the XML without the elements that have one of the names.
func removeElements(data []byte, names ...string) []byte {
	editor := &xmlEditor{data: data}
	from := 0
	editor.walk(func(e xmlToken) {
		if e.start != nil && slices.Contains(names, e.start.Name.Local) {
			from = e.from
		} else if slices.Contains(names, e.endTagName) {
			editor.replace(from, e.to, "")
		}
	})

	return editor.bytes()
}
