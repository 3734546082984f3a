package decree30

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"phonghop/shared/protocol"
)

// ErrTemplate is returned if a file is not a usable DOCX template.
var ErrTemplate = errors.New("file is not a DOCX template with fields")

// Limits on custom templates.
const (
	maxTemplateParts     = 2000
	maxTemplateTextBytes = 32 << 20 // bytes, total of all text parts
	maxFilledPartBytes   = 32 << 20 // bytes per part after filling
)

// propertiesPart holds the title and subject. They can contain fields, because Word copies the title from the first line.
const propertiesPart = "docProps/core.xml"

var textPartPattern = regexp.MustCompile(`^word/(document\d*|header\d*|footer\d*|footnotes|endnotes|comments)\.xml$`)

// Fill writes a custom DOCX template with its fields, such as {{địa điểm}}, replaced by values. A value keeps the
// field's formatting, even if Word split the field into several runs, and each of its lines becomes a paragraph. A
// table stays a table. A field without a value becomes a dotted blank.
// Fill returns ErrTemplate if no field has a value.
func Fill(w io.Writer, template []byte, fields map[string][]Line) error {
	return fill(w, template, func(name, _ string) []Line { return fields[name] })
}

// UnknownFields returns the fields of a template that are not among the known names, spelled as in the template. It also
// reports unpaired double braces and fields in places that Fill cannot fill in, and returns at most ten entries. It
// returns ErrTemplate if the file is not a DOCX file or has no fields.
func UnknownFields(template []byte, known []string) (unknown []string, err error) {
	const maxReported = 10
	report := func(written string) {
		written = fmt.Sprintf("%.60s", written)
		if written != "" && len(unknown) < maxReported && !slices.Contains(unknown, written) {
			unknown = append(unknown, written)
		}
	}

	err = fill(io.Discard, template, func(name, written string) []Line {
		if !slices.ContainsFunc(known, func(k string) bool { return fieldName(k) == name }) {
			report(written)
		}
		return []Line{plainLine(name)}
	})
	if err != nil {
		return unknown, err
	}

	err = findFieldsInGraphics(template, report)
	return unknown, err
}

// graphicFieldPattern matches a field in a diagram, chart, formula or watermark. The group is the field.
var graphicFieldPattern = regexp.MustCompile(`(?:<[am]:t(?: [^>]*)?>|<v:textpath [^>]*string=")[^<"]*?(\{\{[^{}<"]*\}\})`)

// findFieldsInGraphics calls found for each field that is not in ordinary text.
func findFieldsInGraphics(template []byte, found func(field string)) error {
	in, err := zip.NewReader(bytes.NewReader(template), int64(len(template)))
	if err != nil {
		return ErrTemplate
	}

	left := maxTemplateTextBytes
	for _, part := range in.File {
		if !strings.HasPrefix(part.Name, "word/") || !strings.HasSuffix(part.Name, ".xml") {
			continue
		}

		data, err := readPart(part, left)
		if err != nil {
			return ErrTemplate
		}

		left -= len(data)
		for _, match := range graphicFieldPattern.FindAllSubmatch(data, -1) {
			found(string(match[1]))
		}
	}

	return nil
}

// SampleTemplate returns a template in the standard layout for a kind of document (see protocol.TemplateKinds). When it
// is filled in, it contains the complete document.
func SampleTemplate(kind string) Document {
	out := Document{
		Head:       Head{Issuer: []string{"{{cơ quan}}"}, Number: "{{số}}", PlaceAndDate: "{{địa danh, ngày}}"},
		Kind:       "{{loại văn bản}}",
		Subject:    []string{"{{trích yếu}}"},
		Body:       []Block{Paragraph("{{toàn văn}}")},
		Right:      Signature{Lines: []string{"{{quyền hạn, chức vụ}}"}, Name: "{{người ký}}"},
		Recipients: []string{"{{nơi nhận}}"},
		Created:    time.Unix(0, 0),
	}

	switch kind {
	case protocol.DraftAttendance:
		out.Head.Number = ""
		out.Recipients = nil
		fallthrough
	case protocol.DraftMinutes:
		out.Left = Signature{Lines: []string{"THƯ KÝ"}, Name: "{{người ký bên trái}}"}
		out.FontSize = 13
	case protocol.DraftNotice:
		out.Head.Superior = []string{"{{cơ quan chủ quản}}"}
		out.Head.Issuer = []string{"{{cơ quan ban hành}}"}
	}

	return out
}

func fill(w io.Writer, template []byte, lookup fieldLookup) error {
	in, err := zip.NewReader(bytes.NewReader(template), int64(len(template)))
	if err != nil || len(in.File) > maxTemplateParts {
		return ErrTemplate
	}

	out := zip.NewWriter(w)
	filled := 0
	left := maxTemplateTextBytes
	for _, part := range in.File {
		if !textPartPattern.MatchString(part.Name) && part.Name != propertiesPart {
			if err := out.Copy(part); err != nil {
				return ErrTemplate
			}
			continue
		}

		data, err := readPart(part, left)
		if err != nil {
			return ErrTemplate
		}

		left -= len(data)
		f := templateFiller{templateXML: data, lookup: lookup}
		if part.Name == propertiesPart {
			f.fillProperties()
		} else {
			err = scanParagraphs(data, f.fillParagraph)
		}

		if err != nil || f.writtenBytes > maxFilledPartBytes {
			return ErrTemplate
		}

		filled += f.filledFieldCount
		to, err := out.CreateHeader(&zip.FileHeader{Name: part.Name, Method: zip.Deflate, Modified: part.Modified})
		if err != nil {
			return fmt.Errorf("fill in %s: %w", part.Name, err)
		}
		if _, err := to.Write(f.result()); err != nil {
			return fmt.Errorf("fill in %s: %w", part.Name, err)
		}
	}

	if filled == 0 {
		return ErrTemplate
	}

	return out.Close()
}

// readPart reads one file from the ZIP archive of a DOCX file. The file may have at most limit bytes.
func readPart(part *zip.File, limit int) ([]byte, error) {
	r, err := part.Open()
	if err != nil {
		return nil, err
	}
	defer func() { _ = r.Close() }() // read-only

	data, err := io.ReadAll(io.LimitReader(r, int64(limit)+1))
	if len(data) > limit {
		return nil, ErrTemplate
	}

	return data, err
}
