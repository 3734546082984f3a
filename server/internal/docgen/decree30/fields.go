package decree30

import (
	"strings"

	"phonghop/shared/text"
)

// Fields returns the document's values by field name, one string per paragraph, for use with Fill. Each labelled
// paragraph such as "Địa điểm: …" is a field, and so is the content under each top-level heading. Names ignore
// accents, case and numbering.
func (p Document) Fields() map[string][]string {
	out := map[string][]string{}
	add := func(name string, lines ...string) {
		name = text.Fold(name)
		out[name] = append(out[name], lines...)
	}
	add("cơ quan", strings.Join(append(p.Head.Superior, p.Head.Issuer...), " "))
	add("số", p.Head.Number)
	add("địa danh, ngày", p.Head.PlaceAndDate)
	add("loại văn bản", p.Kind)
	add("trích yếu", strings.Join(p.Subject, " "))
	add("người ký", p.Right.Name)
	add("quyền hạn, chức vụ", p.Right.Lines...)
	add("người ký bên trái", p.Left.Name)
	add("nơi nhận", p.Recipients...)
	part := ""
	for _, b := range p.blocks() {
		if h, ok := b.(Heading); ok && h.Level == 1 {
			add("toàn văn", h.Text)
			part = h.Text
			if _, name, numbered := strings.Cut(part, ". "); numbered {
				part = name
			}
			part = strings.TrimSuffix(part, ":")
			continue
		}
		lines := plainLines(b)
		add("toàn văn", lines...)
		if part != "" {
			add(part, lines...)
		}
		if t, ok := b.(Text); ok && len(t.Runs) == 2 && t.Runs[0].Bold {
			if name, fact := strings.CutSuffix(t.Runs[0].Text, ": "); fact {
				add(name, strings.TrimSuffix(t.Runs[1].Text, "."))
			}
		}
	}
	return out
}

// plainLines returns the text of a block without formatting.
func plainLines(b Block) (out []string) {
	switch b := b.(type) {
	case Text:
		line := ""
		for _, r := range b.Runs {
			line += r.Text
		}
		return []string{line}
	case Heading:
		return []string{b.Text}
	case BlankLines:
		for range int(b) {
			out = append(out, strings.Repeat("…", 40))
		}
	case Table:
		for _, cells := range b.Rows {
			out = append(out, strings.TrimRight(strings.Join(cells, "\u2003"), "\u2003"))
		}
	}
	return out
}
