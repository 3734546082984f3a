package decree30

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
)

const maxTemplateDepth = 200 // of nested XML elements

// span is a range of bytes.
type span struct{ from, to int }

// templateParagraph is a paragraph (a w:p element) of a DOCX template. It does not include the paragraphs of text boxes
// that are nested inside it.
type templateParagraph struct {
	properties span // the w:pPr element, or the empty range where it belongs
	texts      []templateText
}

// templateText is a w:t element.
type templateText struct {
	span
	text          string
	runProperties span // the w:rPr element of its run
	isRunNested   bool // its run is inside a link, content control or tracked change
}

// openElement is an element whose end tag has not been read yet.
type openElement struct {
	name       xml.Name
	from       int
	properties span
	text       []byte
	texts      []templateText
}

func (e openElement) is(local string) bool { return e.name == xml.Name{Space: "w", Local: local} }

// scanParagraphs calls visit for each paragraph of a part. It returns ErrTemplate if the XML is malformed.
func scanParagraphs(part []byte, visit func(templateParagraph)) error {
	stack := []openElement{{}}
	for d := xml.NewDecoder(bytes.NewReader(part)); len(stack) <= maxTemplateDepth; {
		from := int(d.InputOffset())
		token, err := d.RawToken()
		if errors.Is(err, io.EOF) && len(stack) == 1 {
			return nil
		} else if err != nil {
			return ErrTemplate
		}

		to := int(d.InputOffset())
		top := &stack[len(stack)-1]
		switch token := token.(type) {
		case xml.StartElement:
			stack = append(stack, openElement{name: token.Name, from: from, properties: span{to, to}})
		case xml.CharData:
			top.text = append(top.text, token...)
		case xml.EndElement:
			if token.Name != top.name {
				return ErrTemplate
			}
			stack = stack[:len(stack)-1]
			if top.is("p") {
				visit(templateParagraph{top.properties, top.texts})
			}
			attachToAncestor(stack, *top, to)
		}
	}

	return ErrTemplate
}

// attachToAncestor records the XML element e, which has just ended, in one of its ancestors. A properties element is
// recorded in its parent. A text element is recorded in the innermost paragraph that contains it. The "to" argument is
// the offset at which e ends.
func attachToAncestor(ancestors []openElement, e openElement, to int) {
	parent := len(ancestors) - 1
	switch {
	case e.is("pPr") && ancestors[parent].is("p"), e.is("rPr") && ancestors[parent].is("r"):
		ancestors[parent].properties = span{e.from, to}
	case e.is("t") && ancestors[parent].is("r"):
		for i := parent; i > 0; i-- {
			if p := &ancestors[i]; p.is("p") {
				p.texts = append(p.texts, templateText{
					span:          span{e.from, to},
					text:          string(e.text),
					runProperties: ancestors[parent].properties,
					isRunNested:   i != parent-1,
				})
				return
			}
		}
	}
}
