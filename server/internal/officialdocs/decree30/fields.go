package decree30

import (
	"slices"
	"strings"

	"phonghop/shared/text"
)

// Line is one paragraph of a field's value, or a table.
type Line struct {
	Text
	table *Table
}

func plainLine(text string) Line { return Line{Text: Paragraph(text)} }

// isMultilinePhraseField reports whether a field's value is one phrase that is broken into several lines, such as the
// issuer's name. Inside a sentence, these lines are joined. The name must be in lower case and without accents.
func isMultilinePhraseField(name string) bool {
	return strings.HasPrefix(name, "co quan") || name == "quyen han, chuc vu" || name == "trich yeu"
}

// Fields returns the document's paragraphs by field name, for use with Fill. Each labelled paragraph such as
// "Địa điểm: …" is a field, and so is the content under each top-level heading. "nội dung" is the whole body unless a
// heading has that name. Names ignore accents, case and numbering.
func (p Document) Fields() map[string][]Line {
	out := p.bodyFields()
	add := func(name string, lines ...string) {
		name = text.LowerWithoutAccents(name)
		for _, line := range lines {
			out[name] = append(out[name], plainLine(line))
		}
	}

	add("cơ quan", slices.Concat(p.Head.Superior, p.Head.Issuer)...)
	add("cơ quan chủ quản", p.Head.Superior...)
	if len(p.Head.Superior) == 0 { // there is nothing to fill in by hand
		add("cơ quan chủ quản", "")
	}

	add("cơ quan ban hành", p.Head.Issuer...)
	add("số", p.Head.Number)
	add("địa danh, ngày", p.Head.PlaceAndDate)
	add("loại văn bản", p.Kind)
	add("trích yếu", p.Subject...)
	add("người ký", p.Right.Name)
	add("quyền hạn, chức vụ", p.Right.Lines...)
	add("người ký bên trái", p.Left.Name)
	add("nơi nhận", p.recipientLines()...)
	for name, value := range p.TemplateFields {
		add(name, value)
	}

	return out
}

func (p Document) bodyFields() map[string][]Line {
	out := map[string][]Line{}
	add := func(name string, lines ...Line) {
		name = text.LowerWithoutAccents(name)
		out[name] = append(out[name], lines...)
	}
	section, lastLabel := "", ""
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
		if _, isTable := b.(Table); isTable {
			add("danh sách", lines...)
		}

		switch label, value := splitLabel(b); {
		case strings.HasPrefix(label, "Buổi "): // minutes of several sittings give the time of each
			lastLabel = "thời gian bắt đầu"
			add(lastLabel, lines...)
		case label != "":
			lastLabel = label
			add(label, plainLine(strings.TrimSuffix(value, ".")))
		case section == "" && lastLabel != "": // a paragraph that the secretary added after a labelled one
			add(lastLabel, lines...)
		}
	}

	if len(out["noi dung"]) == 0 {
		out["noi dung"] = out["toan van"]
	}

	return out
}

// splitLabel returns the parts of a block made by LabeledParagraph. For any other block they are empty.
func splitLabel(b Block) (label, value string) {
	if t, ok := b.(Text); ok && len(t.Runs) == 2 && t.Runs[0].Bold {
		if label, ok := strings.CutSuffix(t.Runs[0].Text, ": "); ok {
			return label, t.Runs[1].Text
		}
	}
	return "", ""
}

func boldLine(text string) Line { return Line{Text: Text{Runs: []Run{{Text: text, Bold: true}}}} }

// styledLines returns a block as lines of a field's value. Headings are bold.
func styledLines(b Block) (out []Line) {
	switch b := b.(type) {
	case Text:
		return []Line{{Text: b}}
	case Heading:
		return []Line{boldLine(b.Text)}
	case Table:
		return []Line{{table: &b}}
	}

	for _, line := range plainLines(b) {
		out = append(out, plainLine(line))
	}

	return out
}

// withoutTables replaces each table with one line per row, for places where a table is not allowed.
func withoutTables(lines []Line) (out []Line) {
	for _, line := range lines {
		if line.table == nil {
			out = append(out, line)
			continue
		}

		var titles []string
		for _, c := range line.table.Columns {
			titles = append(titles, c.Title)
		}

		out = append(out, boldLine(strings.Join(titles, "\u2003")))
		for _, row := range plainLines(*line.table) {
			out = append(out, plainLine(row))
		}
	}

	return out
}

// joinLines returns the text of the lines as one phrase.
func joinLines(lines []Line) string {
	phrases := make([]string, len(lines))
	for i, line := range lines {
		phrases[i] = line.plain()
	}
	return strings.Join(phrases, " ")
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
