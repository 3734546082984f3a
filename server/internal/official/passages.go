package official

import (
	"fmt"
	"strings"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Part is a block of blocks that belong to one thing of the meeting, such as a
// vote. Its ID is that thing's: what stands in it keeps its names, whatever comes
// before it.
type Part struct {
	ID     string
	Blocks []Block
}

func (Part) isBlock() {}

// As is what a passage is in its paper.
type As string

// What passages are.
const (
	AsIssuer    As = "issuer"
	AsNumber    As = "number"
	AsWhen      As = "when"
	AsTitle     As = "title"
	AsText      As = "text"
	AsCentered  As = "centered"
	AsHeading   As = "heading"
	AsSubtitle  As = "subheading"
	AsBlank     As = "blank" // lines to be written on by hand
	AsTable     As = "table" // its words cannot be changed, only left out
	AsSigned    As = "signed"
	AsRecipient As = "recipients"
)

// Passage is a place of a paper whose words somebody may change.
type Passage struct {
	// ID names it within its paper, as long as the meeting has what it is about.
	ID string
	As As
	// Text is what it says, a line each paragraph.
	Text string
}

// InBody reports whether it stands in the body, where more can be said behind it.
func (a As) InBody() bool {
	switch a {
	case AsText, AsCentered, AsHeading, AsSubtitle, AsBlank, AsTable:
		return true
	case AsIssuer, AsNumber, AsWhen, AsTitle, AsSigned, AsRecipient:
	}
	return false
}

// placed is a block with the name of its place.
type placed struct {
	id string
	Block
}

// flat are all blocks without the parts around them.
func flat(in string, all []Block) (out []placed) {
	count := map[string]int{}
	for _, b := range all {
		if p, ok := b.(Part); ok {
			out = append(out, flat(in+p.ID+"/", p.Blocks)...)
			continue
		}
		name := string(as(b))
		if t, ok := b.(Text); ok && len(t.Runs) > 1 && t.Runs[0].Bold {
			if fact, is := strings.CutSuffix(t.Runs[0].Text, ": "); is {
				name = text.Fold(fact) // what it is about names it best
			}
		}
		out = append(out, placed{fmt.Sprintf("%s%s.%d", in, name, count[name]), b})
		count[name]++
	}
	return out
}

// blocks are those of the body, for who writes them.
func (p Paper) blocks() []Block {
	all := flat("", p.Body)
	out := make([]Block, len(all))
	for i, b := range all {
		out[i] = b.Block
	}
	return out
}

func as(b Block) As {
	switch b := b.(type) {
	case Heading:
		return map[bool]As{true: AsHeading, false: AsSubtitle}[b.Level == 1]
	case Lines:
		return AsBlank
	case Table:
		return AsTable
	case Text:
		if b.Center {
			return AsCentered
		}
	}
	return AsText
}

// spot is a place outside the body: one line, or several.
type spot struct {
	id    string
	as    As
	line  *string
	lines *[]string
}

func (s spot) text() string {
	if s.line != nil {
		return *s.line
	}
	return strings.Join(*s.lines, "\n")
}

func (s spot) set(said string) {
	if s.line != nil {
		*s.line = strings.Join(strings.Fields(said), " ")
		return
	}
	*s.lines = nil
	for line := range strings.Lines(said) {
		if line = strings.TrimSpace(line); line != "" {
			*s.lines = append(*s.lines, line)
		}
	}
}

// around are the places before the body and behind it, as far as this paper has them.
func (p *Paper) around() (before, behind []spot) {
	if len(p.Head.Superior) > 0 {
		before = append(before, spot{id: "superior", as: AsIssuer, lines: &p.Head.Superior})
	}
	before = append(before, spot{id: "issuer", as: AsIssuer, lines: &p.Head.Issuer})
	if p.Head.Number != "" {
		before = append(before, spot{id: "number", as: AsNumber, line: &p.Head.Number})
	}
	if p.Head.When != "" {
		before = append(before, spot{id: "when", as: AsWhen, line: &p.Head.When})
	}
	before = append(before, spot{id: "kind", as: AsTitle, line: &p.Kind}, spot{id: "about", as: AsTitle, lines: &p.About})
	if len(p.Left.Lines) > 0 {
		behind = append(behind, spot{id: "left", as: AsSigned, lines: &p.Left.Lines}, spot{id: "left name", as: AsSigned, line: &p.Left.Name})
	}
	behind = append(behind, spot{id: "right", as: AsSigned, lines: &p.Right.Lines}, spot{id: "right name", as: AsSigned, line: &p.Right.Name})
	if len(p.Recipients) > 0 {
		behind = append(behind, spot{id: "recipients", as: AsRecipient, lines: &p.Recipients})
	}
	return before, behind
}

// Passages are all that the paper says, in its order.
func (p Paper) Passages() []Passage {
	before, behind := p.around()
	out := make([]Passage, 0, len(before)+len(p.Body)+len(behind))
	for _, s := range before {
		out = append(out, Passage{s.id, s.as, s.text()})
	}
	for _, b := range flat("", p.Body) {
		said := ""
		if kind := as(b.Block); kind != AsBlank {
			said = strings.Join(plain(b.Block), "\n")
		}
		out = append(out, Passage{b.id, as(b.Block), said})
	}
	for _, s := range behind {
		out = append(out, Passage{s.id, s.as, s.text()})
	}
	return out
}

// With is the paper with other words at the places with these names, and with more behind those of the body, by the
// names of protocol.AppendedPassageID. What says nothing any more is not in it. Names that the paper does not have
// mean nothing.
func (p Paper) With(words map[string]string) Paper {
	before, behind := p.around()
	for _, s := range append(before, behind...) {
		if said, changed := words[s.id]; changed {
			s.set(said)
		}
	}
	var body []Block
	for _, b := range flat("", p.Body) {
		if said, changed := words[b.id]; changed {
			body = append(body, reworded(b.Block, said)...)
		} else {
			body = append(body, b.Block)
		}
		body = append(body, Paragraphs(words[protocol.AppendedPassageID(b.id)])...)
	}
	p.Body = body
	return p
}

// reworded says something else in the type of a block.
func reworded(b Block, said string) (out []Block) {
	for _, line := range Paragraphs(said) {
		said := line.(Text).Runs[0].Text // as Paragraphs makes them
		switch b := b.(type) {
		case Heading:
			out = append(out, Heading{said, b.Level})
		case Text:
			out = append(out, Text{retyped(b.Runs, said), b.Center})
			b.Runs = b.Runs[len(b.Runs)-1:] // what begins the first line does not begin the others
		default:
			out = append(out, Say(said))
		}
	}
	return out
}

// retyped keeps the runs that the text still begins with, and says the rest in the type of the last one.
func retyped(runs []Run, said string) (out []Run) {
	for len(runs) > 1 && runs[0].Text != "" && strings.HasPrefix(said, runs[0].Text) {
		out, said, runs = append(out, runs[0]), said[len(runs[0].Text):], runs[1:]
	}
	last := runs[len(runs)-1]
	return append(out, Run{said, last.Bold, last.Italic})
}
