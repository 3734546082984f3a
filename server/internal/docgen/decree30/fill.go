package decree30

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"html"
	"io"
	"regexp"
	"strings"

	"phonghop/shared/text"
)

// ErrTemplate is returned if a file is not a usable DOCX template.
var ErrTemplate = errors.New("file is not a DOCX template with fields")

// Limits on custom templates.
const (
	maxTemplateParts = 2000
	maxTemplateText  = 32 << 20 // bytes, total of all text parts
	maxFilled        = 32 << 20 // bytes per part after filling
)

var (
	textPartPattern    = regexp.MustCompile(`^word/(document|header\d*|footer\d*)\.xml$`)
	paragraphPattern   = regexp.MustCompile(`(?s)<w:p(?: [^>]*[^/>])?>.*?</w:p>`)
	paragraphIDPattern = regexp.MustCompile(` w14:(?:paraId|textId)="[^"]*"`)
	textRunPattern     = regexp.MustCompile(`<w:t(?: [^>]*)?>([^<]*)</w:t>`)
	fieldPattern       = regexp.MustCompile(`\{\{([^{}]{1,200})\}\}`)
)

// Fill writes a custom DOCX template with its fields, such as {{địa điểm}}, replaced by values. A value keeps the
// field's formatting, even if Word split the field into several runs. A field alone in its paragraph becomes one
// paragraph per line. Unknown fields stay visible.
func Fill(w io.Writer, template []byte, fields map[string][]string) error {
	return fill(w, template, func(name string) []string { return fields[name] })
}

// ValidateTemplate returns ErrTemplate if a file is not a DOCX file or has no fields.
func ValidateTemplate(template []byte) error {
	return fill(io.Discard, template, func(name string) []string { return []string{name} })
}

func fill(w io.Writer, template []byte, fields func(name string) []string) error {
	in, err := zip.NewReader(bytes.NewReader(template), int64(len(template)))
	if err != nil || len(in.File) > maxTemplateParts {
		return ErrTemplate
	}
	out, filled, left := zip.NewWriter(w), 0, maxTemplateText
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
		f := filler{fields: fields}
		data = paragraphPattern.ReplaceAllFunc(data, f.paragraph)
		if f.size > maxFilled {
			return ErrTemplate
		}
		filled += f.found
		to, err := out.CreateHeader(&zip.FileHeader{Name: part.Name, Method: zip.Deflate, Modified: part.Modified})
		if err == nil {
			_, err = to.Write(data)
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

// readPart reads a part of at most limit bytes.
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

// fieldMatch is the range of a known field in a paragraph's text, with its value.
type fieldMatch struct {
	from, to int
	value    []string
}

type filler struct {
	fields      func(name string) []string
	found, size int
}

func (f *filler) paragraph(all []byte) []byte {
	if f.size > maxFilled {
		return all // the caller returns an error
	}
	runs := textRunPattern.FindAllSubmatchIndex(all, -1)
	content := ""
	for _, r := range runs {
		content += string(all[r[2]:r[3]])
	}
	var found []fieldMatch
	for _, at := range fieldPattern.FindAllStringSubmatchIndex(content, -1) {
		if value := f.fields(text.Fold(strings.TrimSpace(html.UnescapeString(content[at[2]:at[3]])))); len(value) > 0 {
			found = append(found, fieldMatch{at[0], at[1], value})
			for _, line := range value {
				f.size += len(line) + len(all)
			}
		}
	}
	if f.size > maxFilled {
		return all
	}
	var out bytes.Buffer
	switch alone := len(found) == 1 && strings.TrimSpace(content) == content[found[0].from:found[0].to]; {
	case len(found) == 0:
		return all
	case alone && len(found[0].value) > 1 && bytes.Count(all, []byte("</w:p>")) == 1 && !bytes.Contains(all, []byte("<w:txbxContent")):
		f.found++
		for _, line := range found[0].value {
			out.Write(paragraphIDPattern.ReplaceAll(replaceFields(all, runs, []fieldMatch{{found[0].from, found[0].to, []string{line}}}), nil))
		}
	default:
		f.found += len(found)
		out.Write(replaceFields(all, runs, found))
	}
	return out.Bytes()
}

// replaceFields writes each value into the run in which its field starts.
func replaceFields(all []byte, runs [][]int, found []fieldMatch) []byte {
	var out bytes.Buffer
	from, at := 0, 0 // offsets in the XML and in the paragraph's text
	for _, r := range runs {
		out.Write(all[from:r[0]])
		out.WriteString(`<w:t xml:space="preserve">`)
		for i := r[2]; i < r[3]; i++ {
			inside := false
			for _, p := range found {
				if at < p.from || at >= p.to {
					continue
				}
				if inside = true; at == p.from {
					out.WriteString(escapeXML(strings.Join(p.value, " ")))
				}
			}
			if !inside {
				out.WriteByte(all[i])
			}
			at++
		}
		out.WriteString(`</w:t>`)
		from = r[1]
	}
	out.Write(all[from:])
	return out.Bytes()
}
