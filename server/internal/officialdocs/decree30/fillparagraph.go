package decree30

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"phonghop/shared/text"
)

var (
	// fieldPattern matches a template field such as {{name}}. It also matches an unpaired {{ or }}, which indicates a
	// mistyped field.
	fieldPattern = regexp.MustCompile(`\{\{+([^{}]*)\}\}+|\{\{+|\}\}+`)
	// The DOCX schema requires properties in a fixed order. The next two patterns match the properties that must come
	// before w:b and before w:keepNext. The end of a match is where that property is inserted.
	propertiesBeforeBoldPattern     = regexp.MustCompile(`^<w:rPr>(\s*<w:(rStyle|rFonts)\b[^>]*/>)*`)
	propertiesBeforeKeepNextPattern = regexp.MustCompile(`^<w:pPr>(\s*<w:pStyle\b[^>]*/>)?`)
	boldItalicPattern               = regexp.MustCompile(`<w:(b|bCs|i|iCs)\b[^>]*/>`)
	keepNextPattern                 = regexp.MustCompile(`<w:keepNext\b[^>]*/>`)
	fontsPattern                    = regexp.MustCompile(`<w:rFonts\b[^>]*/>`)
	// alignmentPattern matches w:ind, w:jc and the properties that the schema places between them.
	alignmentPattern                = regexp.MustCompile(`<w:(ind|contextualSpacing|mirrorIndents|suppressOverlap|jc)\b[^>]*/>`)
	propertiesAfterAlignmentPattern = regexp.MustCompile(
		`<w:(textDirection|textAlignment|textboxTightWrap|outlineLvl|divId|cnfStyle|rPr|pPrChange)\b|</w:pPr>`,
	)
	pageBreakPattern = regexp.MustCompile(`<w:pageBreakBefore\b[^>]*/>`)
)

const (
	maxPropertyFields       = 100
	missingValuePlaceholder = "…………" // to be filled in by hand
	textOpeningTag          = `<w:t xml:space="preserve">`
)

// fieldLookup returns the value of a template field, or nil. The name argument is the field's name in lower case and
// without accents. The written argument is the field as it is spelled in the template, or "" in metadata.
type fieldLookup func(name, written string) []Line

// replacement is new XML that replaces a range of bytes in one XML file of the DOCX template.
type replacement struct {
	span
	xml string
}

// templateFiller fills in the fields in one XML file (a "part") of a DOCX template.
type templateFiller struct {
	templateXML      []byte
	lookup           fieldLookup
	replacements     []replacement
	filledFieldCount int // fields that have a value
	writtenBytes     int // bytes of new XML; filling stops above maxFilledPartBytes
}

func (f *templateFiller) templateXMLInRange(s span) string { return string(f.templateXML[s.from:s.to]) }

func (f *templateFiller) write(out *strings.Builder, xml string) {
	f.writtenBytes += len(xml)
	out.WriteString(xml)
}

// result returns the XML of the template part after all replacements have been applied.
func (f *templateFiller) result() (out []byte) {
	slices.SortFunc(f.replacements, func(a, b replacement) int { return cmp.Or(a.from-b.from, a.to-b.to) })
	at := 0
	for _, r := range f.replacements {
		if r.from >= at { // they overlap only if the template violates the schema
			out = append(append(out, f.templateXML[at:r.from]...), r.xml...)
			at = r.to
		}
	}

	return append(out, f.templateXML[at:]...)
}

// fillParagraph replaces the fields of one paragraph with their values. Word may split a field across several text
// runs. The value goes into the run in which the field starts, and the field's text is removed from all its runs.
func (f *templateFiller) fillParagraph(p templateParagraph) {
	var joined strings.Builder
	for _, t := range p.texts {
		joined.WriteString(t.text)
	}

	content := joined.String()
	properties := f.templateXMLInRange(p.properties)

	fields := fieldPattern.FindAllStringIndex(content, -1)
	if len(fields) == 0 {
		return
	}

	at := 0
	end := 0
	first := true // at and end are offsets in content
	for _, t := range p.texts {
		var out strings.Builder
		for end += len(t.text); len(fields) > 0 && fields[0][0] < end && f.writtenBytes <= maxFilledPartBytes; fields = fields[1:] {
			from := fields[0][0]
			to := fields[0][1]
			lines := f.fieldValueLines(content[from:to], content[:from], content[to:], strings.Contains(properties, "<w:numPr"))
			if !canSplit(t, properties) {
				lines = withoutTables(lines)
			} else if first {
				f.replacements = append(f.replacements, replacement{p.properties, lineProperties(properties, lines, 0)})
			}

			out.WriteString(escapeXML(content[at:from]))
			f.writeLines(&out, lines, t, properties)
			at = to
			first = false
		}

		if at < end {
			out.WriteString(escapeXML(content[at:end]))
			at = end
		}

		f.replacements = append(f.replacements, replacement{t.span, textOpeningTag + out.String() + `</w:t>`})
	}
}

// fillProperties replaces the fields in the file's metadata. Nobody can see them in the template, so an unknown field
// is removed without being reported.
func (f *templateFiller) fillProperties() {
	for _, at := range fieldPattern.FindAllIndex(f.templateXML, maxPropertyFields) {
		field := span{at[0], at[1]}
		if written := f.templateXMLInRange(field); !strings.ContainsAny(written, "<>") {
			lines := f.lookup(fieldName(written), "")
			value := fmt.Sprintf("%.200s", joinLines(lines))
			f.replacements = append(f.replacements, replacement{field, escapeXML(value)})
		}
	}
}

// fieldName returns the name in a field such as "{{ Địa điểm }}", in lower case and without accents.
func fieldName(field string) string {
	words := strings.Fields(strings.Trim(field, "{}"))
	return text.LowerWithoutAccents(strings.Join(words, " "))
}

// fieldValueLines returns the lines of a field, adapted to the text before and after it. bulleted is true if Word
// numbers or bullets the paragraph.
func (f *templateFiller) fieldValueLines(field, before, after string, bulleted bool) []Line {
	name := fieldName(field)
	lines := slices.Clone(f.lookup(name, field))
	if len(lines) == 0 {
		return []Line{plainLine(missingValuePlaceholder)}
	}

	f.filledFieldCount++
	label := strings.TrimSpace(before)

	after = strings.TrimSpace(after)
	if last := &lines[len(lines)-1]; len(last.Runs) == 1 && (after == "." || after == ";") {
		last.Runs = []Run{{strings.TrimRight(last.plain(), ".;"), last.Runs[0].Bold, last.Runs[0].Italic}}
	}

	switch {
	case isMultilinePhraseField(name) && label+after != "":
		return []Line{plainLine(joinLines(lines))}
	case slices.Contains([]string{"-", "–", "+", "•"}, label):
		return withBullet(lines, label+" ")
	case bulleted && label == "":
		return withBullet(lines, "")
	case strings.HasSuffix(label, ":") && (len(lines) > 1 || strings.HasPrefix(lines[0].plain(), "- ")):
		return append([]Line{{}}, lines...) // the label keeps its own line
	}

	return lines
}

// withBullet replaces the dash at the start of each line with the bullet that the template uses. The first line gets no
// bullet, because the template already has one before the field.
func withBullet(lines []Line, bullet string) []Line {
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

// keepsWithNext reports whether a line must stay on the same page as the next line, because it is a heading or a label.
// An empty line also counts, because it represents the label that is already in the template.
func keepsWithNext(line Line) bool {
	return line.introducesNextParagraph() || !slices.ContainsFunc(line.Runs, func(r Run) bool { return !r.Bold })
}

// canSplit reports whether a paragraph can be split at the text element t. It cannot if that would break the XML or
// repeat a section break.
func canSplit(t templateText, paragraphProperties string) bool {
	return !t.isRunNested && !strings.Contains(paragraphProperties, "<w:sectPr")
}

// lineProperties adapts the properties of a field's paragraph to line i of its value. A page break applies only to the
// first line, and "keep with next" only to the last, or else the whole value would be kept on one page.
func lineProperties(properties string, lines []Line, i int) string {
	if i > 0 {
		properties = pageBreakPattern.ReplaceAllString(properties, "")
	}
	if lines[i].Center {
		properties = withCentering(properties)
	}

	switch {
	case i == len(lines)-1:
		return properties
	case keepsWithNext(lines[i]):
		return withKeepNext(properties)
	}

	return keepNextPattern.ReplaceAllString(properties, "")
}

// withCentering returns a w:pPr element that centres its paragraph, without an indent.
func withCentering(properties string) string {
	const centered = `<w:ind w:firstLine="0"/><w:jc w:val="center"/>`
	properties = alignmentPattern.ReplaceAllString(properties, "")
	at := propertiesAfterAlignmentPattern.FindStringIndex(properties)
	if at == nil {
		return `<w:pPr>` + centered + `</w:pPr>`
	}
	return properties[:at[0]] + centered + properties[at[0]:]
}

// writeTable ends the current paragraph and writes a table in the font of the field.
func (f *templateFiller) writeTable(out *strings.Builder, t Table, runProperties string) {
	var table strings.Builder
	t.write(&table, false)
	f.write(out, `</w:t></w:r></w:p>`+strings.ReplaceAll(table.String(), `<w:rPr>`, `<w:rPr>`+fontsPattern.FindString(runProperties)))
}

// writeLines writes the lines of a field's value into the text element t, whose start tag is already written. For each
// new line it splits the paragraph. Copying the paragraph would duplicate its bookmarks and pictures. Where a split is
// not possible, it writes a line break instead.
func (f *templateFiller) writeLines(out *strings.Builder, lines []Line, t templateText, paragraphProperties string) {
	runProperties := f.templateXMLInRange(t.runProperties)
	startParagraph := func(properties string) { f.write(out, `<w:p>`+properties+`<w:r>`+runProperties+textOpeningTag) }
	for i, line := range lines {
		switch {
		case f.writtenBytes > maxFilledPartBytes:
			return
		case line.table != nil:
			f.writeTable(out, *line.table, runProperties)
			startParagraph(lineProperties(pageBreakPattern.ReplaceAllString(paragraphProperties, ""), lines, min(i+1, len(lines)-1)))
		case i == 0 || lines[i-1].table != nil: // the paragraph is already open
		case canSplit(t, paragraphProperties):
			f.write(out, `</w:t></w:r></w:p>`)
			startParagraph(lineProperties(paragraphProperties, lines, i))
		default:
			f.write(out, `</w:t><w:br/>`+textOpeningTag)
		}

		for _, r := range line.Runs {
			xml := escapeXML(r.Text)
			if r.Bold || r.Italic {
				xml = `</w:t></w:r><w:r>` + withEmphasis(runProperties, r) + textOpeningTag + xml + `</w:t></w:r><w:r>` +
					runProperties + textOpeningTag
			}
			f.write(out, xml)
		}
	}
}

// withEmphasis returns a w:rPr element with the bold and italic settings of r.
func withEmphasis(properties string, r Run) string {
	return insertProperty(boldItalicPattern.ReplaceAllString(properties, ""), "rPr", propertiesBeforeBoldPattern, r.emphasisXML())
}

// withKeepNext returns a w:pPr element that keeps its paragraph with the next one.
func withKeepNext(properties string) string {
	return insertProperty(keepNextPattern.ReplaceAllString(properties, ""), "pPr", propertiesBeforeKeepNextPattern, keepNextXML(true))
}

// insertProperty inserts an XML property into properties, directly after the text that the "before" pattern matches. If
// properties is empty, it first creates the enclosing element.
func insertProperty(properties, element string, before *regexp.Regexp, property string) string {
	head := before.FindString(properties)
	if head == "" {
		return `<w:` + element + `>` + property + `</w:` + element + `>`
	}
	return head + property + properties[len(head):]
}
