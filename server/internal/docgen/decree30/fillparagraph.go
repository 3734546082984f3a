package decree30

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"phonghop/shared/text"
)

var (
	// fieldPattern also matches unpaired double braces, which are mistyped fields.
	fieldPattern = regexp.MustCompile(`\{\{+([^{}]*)\}\}+|\{\{+|\}\}+`)
	// The schema fixes the order of properties. These patterns match up to the place of w:b and w:keepNext.
	beforeBoldPattern     = regexp.MustCompile(`^<w:rPr>(\s*<w:(rStyle|rFonts)\b[^>]*/>)*`)
	beforeKeepNextPattern = regexp.MustCompile(`^<w:pPr>(\s*<w:pStyle\b[^>]*/>)?`)
	boldItalicPattern     = regexp.MustCompile(`<w:(b|bCs|i|iCs)\b[^>]*/>`)
	keepNextPattern       = regexp.MustCompile(`<w:keepNext\b[^>]*/>`)
	pageBreakPattern      = regexp.MustCompile(`<w:pageBreakBefore\b[^>]*/>`)
)

const (
	missingValue = "…………" // to be filled in by hand
	openText     = `<w:t xml:space="preserve">`
)

// fieldLookup returns the value of a field, or nil. name is folded; written is the field as it is in the template.
type fieldLookup func(name, written string) []Text

// replacement is new XML for a range of a part.
type replacement struct {
	span
	xml string
}

// filler fills in the fields of one part of a template.
type filler struct {
	part         []byte
	lookup       fieldLookup
	replacements []replacement
	found        int // fields that have a value
	size         int // bytes of new XML; filling stops above maxFilled
}

func (f *filler) source(s span) string { return string(f.part[s.from:s.to]) }

func (f *filler) write(out *strings.Builder, xml string) {
	f.size += len(xml)
	out.WriteString(xml)
}

// result returns the part with all replacements made.
func (f *filler) result() (out []byte) {
	slices.SortFunc(f.replacements, func(a, b replacement) int { return cmp.Or(a.from-b.from, a.to-b.to) })
	at := 0
	for _, r := range f.replacements {
		if r.from >= at { // they overlap only if the template violates the schema
			out, at = append(append(out, f.part[at:r.from]...), r.xml...), r.to
		}
	}
	return append(out, f.part[at:]...)
}

// fillParagraph writes each value into the run in which its field starts, and removes the field's text from all runs.
func (f *filler) fillParagraph(p templateParagraph) {
	var joined strings.Builder
	for _, t := range p.texts {
		joined.WriteString(t.text)
	}
	content, properties := joined.String(), f.source(p.properties)
	fields := fieldPattern.FindAllStringIndex(content, -1)
	if len(fields) == 0 {
		return
	}
	at, end, first := 0, 0, true // at and end are offsets in content
	for _, t := range p.texts {
		var out strings.Builder
		for end += len(t.text); len(fields) > 0 && fields[0][0] < end && f.size <= maxFilled; fields = fields[1:] {
			from, to := fields[0][0], fields[0][1]
			lines := f.value(content[from:to], content[:from], content[to:], strings.Contains(properties, "<w:numPr"))
			if first && len(lines) > 1 && keepsWithNext(lines[0]) {
				f.replacements = append(f.replacements, replacement{p.properties, withKeepNext(properties)})
			}
			out.WriteString(escapeXML(content[at:from]))
			f.writeLines(&out, lines, t, properties)
			at, first = to, false
		}
		if at < end {
			out.WriteString(escapeXML(content[at:end]))
			at = end
		}
		f.replacements = append(f.replacements, replacement{t.span, openText + out.String() + `</w:t>`})
	}
}

// value returns the lines of a field, adapted to the text before and after it. bulleted is true if Word numbers or
// bullets the paragraph.
func (f *filler) value(field, before, after string, bulleted bool) []Text {
	name := text.Fold(strings.Join(strings.Fields(strings.Trim(field, "{}")), " "))
	lines := slices.Clone(f.lookup(name, field))
	if len(lines) == 0 {
		return []Text{Paragraph(missingValue)}
	}
	f.found++
	label, after := strings.TrimSpace(before), strings.TrimSpace(after)
	if last := &lines[len(lines)-1]; len(last.Runs) == 1 && (after == "." || after == ";") {
		last.Runs = []Run{{strings.TrimRight(last.plain(), ".;"), last.Runs[0].Bold, last.Runs[0].Italic}}
	}
	switch {
	case isPhraseField(name) && label+after != "":
		var words []string
		for _, line := range lines {
			words = append(words, line.plain())
		}
		return []Text{Paragraph(strings.Join(words, " "))}
	case slices.Contains([]string{"-", "–", "+", "•"}, label):
		return withBullet(lines, label+" ")
	case bulleted && label == "":
		return withBullet(lines, "")
	case strings.HasSuffix(label, ":") && (len(lines) > 1 || strings.HasPrefix(lines[0].plain(), "- ")):
		return append([]Text{{}}, lines...) // the label keeps its own line
	}
	return lines
}

// withBullet replaces the lines' own dashes with the template's bullet, which the first line already has.
func withBullet(lines []Text, bullet string) []Text {
	for i, line := range lines {
		if len(line.Runs) == 0 {
			continue
		}
		runs := slices.Clone(line.Runs)
		runs[0].Text = strings.TrimPrefix(runs[0].Text, "- ")
		if i > 0 {
			runs[0].Text = bullet + runs[0].Text
		}
		lines[i].Runs = runs
	}
	return lines
}

// keepsWithNext reports whether a line is a heading or a label. A line without runs stands for the template's label.
func keepsWithNext(line Text) bool {
	return line.introducesNext() || !slices.ContainsFunc(line.Runs, func(r Run) bool { return !r.Bold })
}

// writeLines writes lines inside the open element t. It splits the paragraph instead of copying it, so that bookmarks
// and pictures occur once. Where a split would break the XML or repeat a section break, it writes line breaks.
func (f *filler) writeLines(out *strings.Builder, lines []Text, t templateText, paragraphProperties string) {
	canSplit := !t.nested && !strings.Contains(paragraphProperties, "<w:sectPr")
	runProperties := f.source(t.runProperties)
	for i, line := range lines {
		switch {
		case f.size > maxFilled:
			return
		case i > 0 && canSplit:
			properties := pageBreakPattern.ReplaceAllString(paragraphProperties, "")
			if i < len(lines)-1 && keepsWithNext(line) {
				properties = withKeepNext(properties)
			}
			f.write(out, `</w:t></w:r></w:p><w:p>`+properties+`<w:r>`+runProperties+openText)
		case i > 0:
			f.write(out, `</w:t><w:br/>`+openText)
		}
		for _, r := range line.Runs {
			xml := escapeXML(r.Text)
			if r.Bold || r.Italic {
				xml = `</w:t></w:r><w:r>` + withEmphasis(runProperties, r) + openText + xml + `</w:t></w:r><w:r>` + runProperties + openText
			}
			f.write(out, xml)
		}
	}
}

// withEmphasis returns a w:rPr element with the bold and italic settings of r.
func withEmphasis(properties string, r Run) string {
	return insertProperty(boldItalicPattern.ReplaceAllString(properties, ""), "rPr", beforeBoldPattern, r.emphasisXML())
}

// withKeepNext returns a w:pPr element that keeps its paragraph with the next one.
func withKeepNext(properties string) string {
	return insertProperty(keepNextPattern.ReplaceAllString(properties, ""), "pPr", beforeKeepNextPattern, keepNextXML(true))
}

// insertProperty inserts property after the match of before. If properties is empty, it creates the element.
func insertProperty(properties, element string, before *regexp.Regexp, property string) string {
	head := before.FindString(properties)
	if head == "" {
		return `<w:` + element + `>` + property + `</w:` + element + `>`
	}
	return head + property + properties[len(head):]
}
