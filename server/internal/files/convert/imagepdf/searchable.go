package imagepdf

import (
	"bytes"
	"fmt"
	"image"
	"io"
	"strings"

	"phonghop/assets/fonts"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/pdffont"
)

// WriteSearchable writes a PDF whose pages have the given sizes, and are each filled by one image with invisible words over it.
// page returns the rendered image and the lines of each page in turn, numbered from 1; its error is returned unchanged.
// Only one page is in memory at a time.
func WriteSearchable(out io.Writer, sizes []document.Size, page func(number int) (document.Image, []document.Line, error)) error {
	w := &pdfWriter{out: out}
	font, err := pdffont.New(fonts.TinosRegular, searchableRunes())
	if err != nil {
		return err
	}

	number, err := font.WriteObjects(w.addObject)
	if err != nil {
		return err
	}

	w.fontResources = fmt.Sprintf("/Font <</F %d 0 R>>", number)
	for i, size := range sizes {
		rendered, lines, err := page(i + 1)
		if err != nil {
			return err
		}

		p, err := embedRendered(rendered)
		if err != nil {
			return err
		}

		pageSize := [2]float64{float64(size.W), float64(size.H)}
		if err := w.writePage(p, pageSize, fillingMatrix(size), invisibleText(font, size, lines)); err != nil {
			return err
		}
	}

	return w.close()
}

// searchableRunes returns the characters of Vietnamese and of other Latin text, with punctuation and common signs.
func searchableRunes() string {
	var b strings.Builder
	for _, span := range [][2]rune{{' ', '~'}, {'¡', 'ſ'}, {'Ơ', 'ơ'}, {'Ư', 'ư'}, {'Ạ', 'ỹ'}, {'‐', '‰'}, {'₫', '€'}, {'≤', '≥'}} {
		for r := span[0]; r <= span[1]; r++ {
			b.WriteRune(r)
		}
	}
	return b.String()
}

// embedRendered keeps a JPEG as it is, so that it does not lose quality a second time.
func embedRendered(rendered document.Image) (pdfImage, error) {
	img, format, err := image.Decode(bytes.NewReader(rendered.Data))
	if err != nil {
		return pdfImage{}, err
	}
	if format == "jpeg" && hasPortableColors(img) {
		return jpegImage(img, rendered.Data), nil
	}
	return encodeRenderedPage(img)
}

// invisibleText returns the operators that stretch each word over its box, without drawing it (ISO 32000-1, 9.3.6).
func invisibleText(font *pdffont.Subset, page document.Size, lines []document.Line) string {
	const descent = 0.2 // of a word's height
	var b strings.Builder
	for _, line := range lines {
		for _, w := range line.Words {
			word := strings.Map(func(r rune) rune {
				if font.Has(r) {
					return r
				}
				return '?'
			}, w.Text)

			glyphs, width := font.Encode(word)
			space, _ := font.Encode(" ")
			if box := w.Box; width > 0 && box.W >= 0.1 && box.H >= 0.1 {
				fmt.Fprintf(&b, "%.3f 0 0 %.2f %.2f %.2f Tm <%s%s> Tj\n",
					float64(box.W)/width, box.H, box.X, page.H-box.Y-(1-descent)*box.H, glyphs, space)
			}
		}
	}

	return "\nBT 3 Tr /F 1 Tf\n" + b.String() + "ET"
}

// addObject writes an indirect object, and returns its number.
func (w *pdfWriter) addObject(body string) (int, error) {
	number := w.beginObject()
	w.print("%s\nendobj\n", body)
	return number, w.err
}
