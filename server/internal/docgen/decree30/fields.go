package decree30

import (
	"slices"
	"strings"

	"phonghop/shared/text"
)

// fieldNames lists the fields that a template may use, as in SPEC [H32]. Not every document has all of them.
var fieldNames = []string{
	"cơ quan", "số", "địa danh, ngày", "loại văn bản", "trích yếu", "toàn văn", "nội dung", "quyền hạn, chức vụ", "người ký", "người ký bên trái", "nơi nhận",
	"thời gian bắt đầu", "địa điểm", "chủ tọa", "thư ký", "thành phần tham dự", "chương trình", "tới dự", "chủ trì", "thời gian", "thành phần",
}

// isKnownField reports whether name is in fieldNames. The name must already be folded, that is, in lower case and
// without accents.
func isKnownField(name string) bool {
	return slices.ContainsFunc(fieldNames, func(known string) bool { return text.LowerWithoutAccents(known) == name })
}

// isMultilinePhraseField reports whether a field's value is one phrase that is broken into several lines, such as the
// issuer's name. Inside a sentence, these lines are joined. The name must be in lower case and without accents.
func isMultilinePhraseField(name string) bool {
	return name == "co quan" || name == "quyen han, chuc vu"
}

// Fields returns the document's paragraphs by field name, for use with Fill. Each labelled paragraph such as
// "Địa điểm: …" is a field, and so is the content under each top-level heading. "nội dung" is the whole body unless a
// heading has that name. Names ignore accents, case and numbering.
func (p Document) Fields() map[string][]Text {
	out := p.bodyFields()
	add := func(name string, lines ...string) {
		name = text.LowerWithoutAccents(name)
		for _, line := range lines {
			out[name] = append(out[name], Paragraph(line))
		}
	}
	add("cơ quan", slices.Concat(p.Head.Superior, p.Head.Issuer)...)
	add("số", p.Head.Number)
	add("địa danh, ngày", p.Head.PlaceAndDate)
	add("loại văn bản", p.Kind)
	add("trích yếu", strings.Join(p.Subject, " "))
	add("người ký", p.Right.Name)
	add("quyền hạn, chức vụ", p.Right.Lines...)
	add("người ký bên trái", p.Left.Name)
	add("nơi nhận", p.recipientLines()...)
	return out
}

func (p Document) bodyFields() map[string][]Text {
	out := map[string][]Text{}
	add := func(name string, lines ...Text) {
		name = text.LowerWithoutAccents(name)
		out[name] = append(out[name], lines...)
	}
	section := ""
	for _, b := range p.blocks() {
		lines := styledLines(b)
		add("toàn văn", lines...)
		if h, ok := b.(Heading); ok && h.Level == 1 {
			section = strings.TrimSuffix(h.Text, ":")
			if _, name, numbered := strings.Cut(section, ". "); numbered {
				section = name
			}
			continue
		}
		if section != "" {
			add(section, lines...)
		}
		if t, ok := b.(Text); ok && len(t.Runs) == 2 && t.Runs[0].Bold {
			label, isLabel := strings.CutSuffix(t.Runs[0].Text, ": ")
			if strings.HasPrefix(label, "Buổi ") { // minutes of several sittings give the time of each
				add("thời gian bắt đầu", t)
			} else if isLabel {
				add(label, Paragraph(strings.TrimSuffix(t.Runs[1].Text, ".")))
			}
		}
	}
	if len(out["noi dung"]) == 0 {
		out["noi dung"] = out["toan van"]
	}
	return out
}

// styledLines returns a block as paragraphs. Headings and the column titles of a table are bold.
func styledLines(b Block) (out []Text) {
	bold := func(line string) Text { return Text{Runs: []Run{{Text: line, Bold: true}}} }
	switch b := b.(type) {
	case Text:
		return []Text{b}
	case Heading:
		return []Text{bold(b.Text)}
	case Table:
		var titles []string
		for _, c := range b.Columns {
			titles = append(titles, c.Title)
		}
		out = append(out, bold(strings.Join(titles, "\u2003")))
	}
	for _, line := range plainLines(b) {
		out = append(out, Paragraph(line))
	}
	return out
}

// plainLines returns the text of a block without formatting.
func plainLines(b Block) (out []string) {
	switch b := b.(type) {
	case Text:
		return []string{b.plain()}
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
