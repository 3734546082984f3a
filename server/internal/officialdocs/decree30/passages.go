package decree30

import (
	"fmt"
	"strings"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// BlockGroup groups the blocks that describe one thing in the meeting, such as a vote. ID identifies that thing. The
// IDs of the editable passages in the part are built from this ID, so they do not change when earlier content of the
// document changes.
type BlockGroup struct {
	ID     string
	Blocks []Block
}

func (BlockGroup) isBlock() {}

// PassageKind is the role of a passage in its document.
type PassageKind string

// Passage kinds.
const (
	KindIssuer       PassageKind = "issuer"
	KindNumber       PassageKind = "number"
	KindPlaceAndDate PassageKind = "place_and_date"
	KindTitle        PassageKind = "title"
	KindText         PassageKind = "text"
	KindCentered     PassageKind = "centered"
	KindHeading      PassageKind = "heading"
	KindSubheading   PassageKind = "subheading"
	KindBlank        PassageKind = "blank" // lines to fill in by hand
	KindTable        PassageKind = "table" // can be omitted but not edited
	KindSignature    PassageKind = "signature"
	KindRecipients   PassageKind = "recipients"
)

// Passage is an editable piece of a document.
type Passage struct {
	// ID is unique within the document. It stays the same for as long as the thing that the passage describes, such as
	// a vote, exists in the meeting.
	ID   string
	Kind PassageKind
	// Text has one line per paragraph.
	Text string
	// Conclusion is as in Text.
	Conclusion string `json:"-"` // not part of a digest
}

// InBody reports whether this kind of passage is in the body, where text can be added after it.
func (a PassageKind) InBody() bool {
	switch a {
	case KindText, KindCentered, KindHeading, KindSubheading, KindBlank, KindTable:
		return true
	case KindIssuer, KindNumber, KindPlaceAndDate, KindTitle, KindSignature, KindRecipients:
	}
	return false
}

// IsRecorded reports whether this kind of passage prints who issues, signs or receives the document. It cannot be edited, because
// the same data decides the number series and who may sign and read.
func (a PassageKind) IsRecorded() bool {
	return a == KindIssuer || a == KindSignature || a == KindRecipients
}

// blockWithPassageID is a block with its passage ID.
type blockWithPassageID struct {
	id string
	Block
	// origin is the ID that the passage had before WithEdits, or "".
	origin string
}

// editedBlock is a block of the result of WithEdits, with the ID of the passage that it comes from.
type editedBlock struct {
	Block
	origin string
}

// flattenBlockGroups replaces each BlockGroup with the blocks that it contains, and gives each block a passage ID. The "in"
// argument is the prefix of these IDs.
func flattenBlockGroups(in string, all []Block) (out []blockWithPassageID) {
	count := map[string]int{}
	for _, b := range all {
		if p, ok := b.(BlockGroup); ok {
			out = append(out, flattenBlockGroups(in+p.ID+"/", p.Blocks)...)
			continue
		}

		edited, isEdited := b.(editedBlock)
		if isEdited {
			b = edited.Block
		}

		name := string(kindOf(b))
		if t, ok := b.(Text); ok && len(t.Runs) > 1 && t.Runs[0].Bold {
			if fact, is := strings.CutSuffix(t.Runs[0].Text, ": "); is {
				name = text.LowerWithoutAccents(fact) // the label is the most stable name
			}
		}

		out = append(out, blockWithPassageID{fmt.Sprintf("%s%s.%d", in, name, count[name]), b, edited.origin})
		count[name]++
	}

	return out
}

// blocks returns the body with all parts expanded.
func (p Document) blocks() []Block {
	all := flattenBlockGroups("", p.Body)
	out := make([]Block, len(all))
	for i, b := range all {
		out[i] = b.Block
	}
	return out
}

func kindOf(b Block) PassageKind {
	switch b := b.(type) {
	case Heading:
		return map[bool]PassageKind{true: KindHeading, false: KindSubheading}[b.Level == 1]
	case BlankLines:
		return KindBlank
	case Table:
		return KindTable
	case Text:
		if b.Center {
			return KindCentered
		}
	}

	return KindText
}

// textFieldRef points to a text field of the Document that is outside the body. The field holds either one line or a
// list of lines.
type textFieldRef struct {
	id    string
	kind  PassageKind
	line  *string
	lines *[]string
}

func (s textFieldRef) text() string {
	if s.line != nil {
		return *s.line
	}
	return strings.Join(*s.lines, "\n")
}

func (s textFieldRef) set(content string) {
	if s.line != nil {
		*s.line = strings.Join(strings.Fields(content), " ")
		return
	}

	*s.lines = nil
	for line := range strings.Lines(content) {
		line = strings.TrimSpace(line)
		if line != "" {
			*s.lines = append(*s.lines, line)
		}
	}
}

// textFieldsOutsideBody returns the document's text slots before and after the body.
func (p *Document) textFieldsOutsideBody() (before, after []textFieldRef) {
	if len(p.Head.Superior) > 0 {
		before = append(before, textFieldRef{id: "superior", kind: KindIssuer, lines: &p.Head.Superior})
	}

	before = append(before, textFieldRef{id: "issuer", kind: KindIssuer, lines: &p.Head.Issuer})
	if p.Head.Number != "" {
		before = append(before, textFieldRef{id: "number", kind: KindNumber, line: &p.Head.Number})
	}
	if p.Head.PlaceAndDate != "" {
		before = append(before, textFieldRef{id: "place_and_date", kind: KindPlaceAndDate, line: &p.Head.PlaceAndDate})
	}
	if p.Kind != "" { // an official letter has none
		before = append(before, textFieldRef{id: "kind", kind: KindTitle, line: &p.Kind})
	}

	before = append(before, textFieldRef{id: "about", kind: KindTitle, lines: &p.Subject})
	if len(p.Left.Lines) > 0 {
		after = append(after, textFieldRef{id: "left", kind: KindSignature, lines: &p.Left.Lines}, textFieldRef{
			id:   "left name",
			kind: KindSignature,
			line: &p.Left.Name,
		})
	}

	after = append(after, textFieldRef{id: "right", kind: KindSignature, lines: &p.Right.Lines}, textFieldRef{
		id:   "right name",
		kind: KindSignature,
		line: &p.Right.Name,
	})
	if len(p.Recipients) > 0 {
		after = append(after, textFieldRef{id: "recipients", kind: KindRecipients, lines: &p.Recipients})
	}

	return before, after
}

// Passages returns all passages in document order.
func (p Document) Passages() []Passage {
	before, after := p.textFieldsOutsideBody()
	out := make([]Passage, 0, len(before)+len(p.Body)+len(after))
	for _, s := range before {
		out = append(out, Passage{ID: s.id, Kind: s.kind, Text: s.text()})
	}

	for _, b := range flattenBlockGroups("", p.Body) {
		content := ""
		if kind := kindOf(b.Block); kind != KindBlank {
			content = strings.Join(plainLines(b.Block), "\n")
		}
		paragraph, _ := b.Block.(Text)
		out = append(out, Passage{ID: b.id, Kind: kindOf(b.Block), Text: content, Conclusion: paragraph.Conclusion})
	}

	for _, s := range after {
		out = append(out, Passage{ID: s.id, Kind: s.kind, Text: s.text()})
	}

	return out
}

// WithEdits returns a copy of the document with edited passages. The words map has passage IDs as keys and the new
// texts as values. A key made by protocol.AppendedPassageID adds text after a body passage. An empty text removes the
// passage, and unknown IDs are ignored.
func (p Document) WithEdits(words map[string]string) Document {
	before, after := p.textFieldsOutsideBody()
	for _, s := range append(before, after...) {
		if content, changed := words[s.id]; changed && !s.kind.IsRecorded() {
			s.set(content)
		}
	}

	var body []Block
	add := func(origin string, blocks ...Block) {
		for _, b := range blocks {
			body = append(body, editedBlock{b, origin})
		}
	}

	for _, b := range flattenBlockGroups("", p.Body) {
		if content, changed := words[b.id]; changed {
			add(b.id, replaceText(b.Block, content)...)
		} else {
			add(b.id, b.Block)
		}
		appended := protocol.AppendedPassageID(b.id)
		add(appended, Paragraphs(words[appended])...)
	}

	p.Body = body
	return p
}

// replaceText returns blocks with new text in the style of b.
func replaceText(b Block, content string) (out []Block) {
	for _, line := range Paragraphs(content) {
		content := line.(Text).Runs[0].Text // Paragraphs returns only Text
		switch b := b.(type) {
		case Heading:
			out = append(out, Heading{content, b.Level})
		case Text:
			out = append(out, Text{Runs: reuseRunStyles(b.Runs, content), Center: b.Center})
			b.Runs = b.Runs[len(b.Runs)-1:] // only the first line keeps the leading runs
		default:
			out = append(out, Paragraph(content))
		}
	}

	return out
}

// reuseRunStyles splits an edited text (content) into runs that keep the styles of the old runs. Leading runs are kept
// as long as the edited text still starts with their text. The remaining text gets the style of the last old run.
func reuseRunStyles(runs []Run, content string) (out []Run) {
	for len(runs) > 1 && runs[0].Text != "" && strings.HasPrefix(content, runs[0].Text) {
		out = append(out, runs[0])
		content = content[len(runs[0].Text):]
		runs = runs[1:]
	}
	last := runs[len(runs)-1]
	return append(out, Run{Text: content, Bold: last.Bold, Italic: last.Italic})
}
