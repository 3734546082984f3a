package pades

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/color"
	_ "image/jpeg" // scanned signatures
	_ "image/png"
	"maps"
	"slices"
	"strings"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
	"golang.org/x/text/unicode/norm"

	"phonghop/assets/fonts"
	"phonghop/server/internal/files/pdffont"
)

// ErrBadImage means that a signature image is not a PNG or JPEG file, is blank, or has a side above 2,000 pixels.
var ErrBadImage = errors.New("the signature image cannot be used")

const maxImageSide = 2000

// Text is text in Tinos, wrapped and centred in a rectangle. It shrinks until it fits.
type Text struct {
	Rect         Rect
	Text         string     // a newline starts a new line
	Size         float64    // in points
	Italic, Bold bool       // at most one of them
	AlignRight   bool       // instead of centred
	Color        [3]float64 // red, green and blue, from 0 to 1
}

// addAppearance adds the form that draws the field. It returns the form and the rectangle that it covers. The form uses
// the coordinates of the page.
func (u *update) addAppearance(f Field) (form *types.IndirectRef, box Rect, err error) {
	var content bytes.Buffer
	resources := types.Dict{}
	if len(f.Image) > 0 {
		picture, err := decodeInk(f.Image)
		if err != nil {
			return nil, box, err
		}

		ref, err := u.addImage(picture)
		if err != nil {
			return nil, box, err
		}

		box = fit(picture.Rect.Size(), f.ImageRect)
		resources["XObject"] = types.Dict{"I": *ref}
		fmt.Fprintf(&content, "q %.2f 0 0 %.2f %.2f %.2f cm /I Do Q\n", box.Width, box.Height, box.X, box.Y)
	}

	fontRefs := types.Dict{}
	for _, name := range slices.Sorted(maps.Keys(fontFiles)) {
		if err := u.drawTexts(&content, fontRefs, name, f.Texts); err != nil {
			return nil, box, err
		}
	}

	for _, t := range f.Texts {
		box = box.union(t.Rect)
		resources["Font"] = fontRefs
	}

	form, err = pdffont.AddStream(u.ctx, content.Bytes(), types.Dict{
		"Type":      types.Name("XObject"),
		"Subtype":   types.Name("Form"),
		"BBox":      box.array(),
		"Resources": resources,
	})

	return form, box, err
}

var fontFiles = map[string][]byte{"Regular": fonts.TinosRegular, "Italic": fonts.TinosItalic, "Bold": fonts.TinosBold}

func (t Text) fontName() string {
	switch {
	case t.Bold:
		return "Bold"
	case t.Italic:
		return "Italic"
	}
	return "Regular"
}

// drawTexts draws the texts that have the named font, and adds the font to fontRefs.
func (u *update) drawTexts(content *bytes.Buffer, fontRefs types.Dict, name string, texts []Text) error {
	var selected []Text
	all := " ?"
	file := fontFiles[name]

	for _, t := range texts {
		if t.fontName() == name {
			t.Text = norm.NFC.String(t.Text)
			selected = append(selected, t)
			all += t.Text
		}
	}

	if selected == nil {
		return nil
	}

	font, err := pdffont.New(file, all)
	if err != nil {
		return err
	}

	ref, err := font.Embed(u.ctx)
	if err != nil {
		return err
	}

	fontRefs[name] = *ref
	for _, t := range selected {
		t.draw(content, font, name)
	}

	return nil
}

// These factors of the font size match package typeset, so that a number lines up with the text around it.
const (
	lineHeight          = 1.28
	baselineBelowMiddle = 0.3
)

func (t Text) draw(content *bytes.Buffer, font *pdffont.Subset, fontName string) {
	const minSize, tolerance = 3, 0.1
	text := strings.Map(func(r rune) rune {
		if r == '\n' || font.Has(r) {
			return r
		}
		return '?'
	}, t.Text)

	size := t.Size
	lines, widest := wrap(font, text, t.Rect.Width/size)
	for size > minSize && (widest*size > t.Rect.Width+tolerance || float64(len(lines))*lineHeight*size > t.Rect.Height+tolerance) {
		size -= 0.25
		lines, widest = wrap(font, text, t.Rect.Width/size)
	}

	y := t.Rect.Y + t.Rect.Height/2 + (float64(len(lines)-1)*lineHeight/2-baselineBelowMiddle)*size
	for _, line := range lines {
		glyphs, width := font.Encode(line)
		indent := t.Rect.Width - width*size
		if !t.AlignRight {
			indent /= 2
		}
		fmt.Fprintf(content, "BT %.2f %.2f %.2f rg /%s %.2f Tf %.2f %.2f Td <%s> Tj ET\n",
			t.Color[0], t.Color[1], t.Color[2], fontName, size, t.Rect.X+indent, y, glyphs)
		y -= lineHeight * size
	}
}

// wrap breaks text into lines at spaces. Both widths are in em.
func wrap(font *pdffont.Subset, text string, width float64) (lines []string, widest float64) {
	for paragraph := range strings.Lines(text) {
		line := ""
		for _, word := range strings.Fields(paragraph) {
			if _, w := font.Encode(line + " " + word); line != "" && w > width {
				lines = append(lines, line)
				line = ""
			}
			line = strings.TrimSpace(line + " " + word)
			_, w := font.Encode(line)
			widest = max(widest, w)
		}

		lines = append(lines, line)
	}

	return lines, widest
}

// fit returns the largest rectangle with the proportions of size that is centred in area.
func fit(size image.Point, area Rect) Rect {
	scale := min(area.Width/float64(size.X), area.Height/float64(size.Y))
	w := float64(size.X) * scale
	h := float64(size.Y) * scale
	return Rect{X: area.X + (area.Width-w)/2, Y: area.Y + (area.Height-h)/2, Width: w, Height: h}
}

// decodeInk decodes the image of a signature or seal, and removes its empty margins. The paper of a scan becomes
// transparent, so that a seal does not hide the signature under it.
func decodeInk(file []byte) (*image.NRGBA, error) {
	config, _, err := image.DecodeConfig(bytes.NewReader(file))
	if err != nil || max(config.Width, config.Height) > maxImageSide {
		return nil, ErrBadImage
	}

	source, _, err := image.Decode(bytes.NewReader(file))
	if err != nil {
		return nil, ErrBadImage
	}

	opaque, ok := source.(interface{ Opaque() bool })
	isScan := ok && opaque.Opaque()
	out := image.NewNRGBA(source.Bounds())
	ink := image.Rectangle{}
	for y := out.Rect.Min.Y; y < out.Rect.Max.Y; y++ {
		for x := out.Rect.Min.X; x < out.Rect.Max.X; x++ {
			c, _ := color.NRGBAModel.Convert(source.At(x, y)).(color.NRGBA)
			if isScan {
				c.A = inkOpacity(c)
			}
			if c.A > 0 {
				out.SetNRGBA(x, y, c)
				ink = ink.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}

	if ink.Empty() {
		return nil, ErrBadImage
	}

	cropped, _ := out.SubImage(ink).(*image.NRGBA)
	return cropped, nil
}

// inkOpacity returns 0 for the colour of paper and 255 for ink, with a smooth transition for the edges of strokes.
func inkOpacity(c color.NRGBA) uint8 {
	const paper, ink = 215, 130                                                     // values of the darkest channel
	return uint8(min(max((paper-int(min(c.R, c.G, c.B)))*255/(paper-ink), 0), 255)) //nolint:gosec // clamped
}

func (u *update) addImage(picture *image.NRGBA) (*types.IndirectRef, error) {
	var rgb, alpha []byte
	for y := picture.Rect.Min.Y; y < picture.Rect.Max.Y; y++ {
		for x := picture.Rect.Min.X; x < picture.Rect.Max.X; x++ {
			c := picture.NRGBAAt(x, y)
			rgb = append(rgb, c.R, c.G, c.B)
			alpha = append(alpha, c.A)
		}
	}

	entries := func(colorSpace string) types.Dict {
		return types.Dict{
			"Type":             types.Name("XObject"),
			"Subtype":          types.Name("Image"),
			"Width":            types.Integer(picture.Rect.Dx()),
			"Height":           types.Integer(picture.Rect.Dy()),
			"BitsPerComponent": types.Integer(8),
			"ColorSpace":       types.Name(colorSpace),
		}
	}

	mask, err := pdffont.AddStream(u.ctx, alpha, entries("DeviceGray"))
	if err != nil {
		return nil, err
	}

	colors := entries("DeviceRGB")
	colors["SMask"] = *mask
	return pdffont.AddStream(u.ctx, rgb, colors)
}
