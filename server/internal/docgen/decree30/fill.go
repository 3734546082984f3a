package decree30

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
)

// ErrTemplate is returned if a file is not a usable DOCX template.
var ErrTemplate = errors.New("file is not a DOCX template with fields")

// Limits on custom templates.
const (
	maxTemplateParts     = 2000
	maxTemplateTextBytes = 32 << 20 // bytes, total of all text parts
	maxFilledPartBytes   = 32 << 20 // bytes per part after filling
)

var textPartPattern = regexp.MustCompile(`^word/(document\d*|header\d*|footer\d*|footnotes|endnotes|comments)\.xml$`)

// Fill writes a custom DOCX template with its fields, such as {{địa điểm}}, replaced by values. A value keeps the
// field's formatting, even if Word split the field into several runs, and each of its lines becomes a paragraph. A
// field without a value becomes a dotted blank. Fill returns ErrTemplate if no field has a value.
func Fill(w io.Writer, template []byte, fields map[string][]Text) error {
	return fill(w, template, func(name, _ string) []Text { return fields[name] })
}

// UnknownFields returns the fields of a template that are not defined for any kind of document, spelled as in the
// template. It also reports unpaired double braces, and returns at most ten entries. It returns ErrTemplate if the file
// is not a DOCX file or has no fields.
func UnknownFields(template []byte) (unknown []string, err error) {
	const maxReported = 10
	err = fill(io.Discard, template, func(name, written string) []Text {
		if written = fmt.Sprintf("%.60s", written); len(unknown) < maxReported && !isKnownField(name) && !slices.Contains(unknown, written) {
			unknown = append(unknown, written)
		}
		return []Text{Paragraph(name)}
	})
	return unknown, err
}

func fill(w io.Writer, template []byte, lookup fieldLookup) error {
	in, err := zip.NewReader(bytes.NewReader(template), int64(len(template)))
	if err != nil || len(in.File) > maxTemplateParts {
		return ErrTemplate
	}
	out, filled, left := zip.NewWriter(w), 0, maxTemplateTextBytes
	for _, part := range in.File {
		if !textPartPattern.MatchString(part.Name) {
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
		if scanParagraphs(data, f.fillParagraph) != nil || f.writtenBytes > maxFilledPartBytes {
			return ErrTemplate
		}
		filled += f.filledFieldCount
		to, err := out.CreateHeader(&zip.FileHeader{Name: part.Name, Method: zip.Deflate, Modified: part.Modified})
		if err == nil {
			_, err = to.Write(f.result())
		}
		if err != nil {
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
