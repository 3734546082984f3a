package resample

import (
	"encoding/binary"
	"image"
	"image/color"
)

// Tile stores a tile compactly. A single-colour tile needs almost no memory, and a greyscale tile needs a quarter
// as much as RGBA.
type Tile struct {
	w, h       int
	solidColor uint32      // colour of the whole tile (R, G, B, A from the lowest byte) if grayPixels and img are nil
	grayPixels []byte      // one byte per pixel
	img        *image.RGBA // set for colour tiles
}

// NewTile creates a compact tile from img. It may retain img, which must not be modified afterwards.
func NewTile(img *image.RGBA) *Tile {
	b := img.Bounds()
	t := &Tile{w: b.Dx(), h: b.Dy()}

	gray := make([]byte, 0, t.w*t.h)
	flat := true
	t.solidColor = binary.LittleEndian.Uint32(img.Pix)
	for y := range t.h {
		line := img.Pix[y*img.Stride : y*img.Stride+4*t.w]
		for i := 0; i < len(line); i += 4 {
			c := binary.LittleEndian.Uint32(line[i:])
			if c&0xff != c>>8&0xff || c&0xff != c>>16&0xff || c>>24 != 0xff {
				t.img = img
				return t
			}
			flat = flat && c == t.solidColor
			gray = append(gray, byte(c)) //nolint:gosec // the lowest byte
		}
	}

	if !flat {
		t.grayPixels = gray
	}

	return t
}

// SizeBytes returns the tile's memory use.
func (t *Tile) SizeBytes() int {
	if t.img != nil {
		return len(t.img.Pix)
	}
	return cap(t.grayPixels) + 64
}

// Size implements Source.
func (t *Tile) Size() (w, h int) { return t.w, t.h }

// Row implements Source.
func (t *Tile) Row(y, x int, row []uint32) {
	switch {
	case t.img != nil:
		pix := t.img.Pix[y*t.img.Stride+4*x:]
		for i := range row {
			row[i] = binary.LittleEndian.Uint32(pix[4*i:])
		}
	case t.grayPixels != nil:
		for i, v := range t.grayPixels[y*t.w+x : y*t.w+x+len(row)] {
			row[i] = uint32(v)*0x010101 | 0xff<<24
		}
	default:
		for i := range row {
			row[i] = t.solidColor
		}
	}
}

// PalettedRows is a Source backed by a paletted image, which needs a quarter of the memory of RGBA.
type PalettedRows struct {
	img    *image.Paletted
	colors [256]uint32
}

// NewPalettedRows returns the rows of img, with mapColor applied to its colours. It retains img.
func NewPalettedRows(img *image.Paletted, mapColor func(r, g, b uint8) (uint8, uint8, uint8)) *PalettedRows {
	s := &PalettedRows{img: img}
	for i, entry := range img.Palette[:min(len(img.Palette), len(s.colors))] {
		c := color.RGBAModel.Convert(entry).(color.RGBA)
		r, g, b := mapColor(c.R, c.G, c.B)
		s.colors[i] = binary.LittleEndian.Uint32([]byte{r, g, b, c.A})
	}
	return s
}

// Size implements Source.
func (s *PalettedRows) Size() (w, h int) { return s.img.Rect.Dx(), s.img.Rect.Dy() }

// Row implements Source.
func (s *PalettedRows) Row(y, x int, row []uint32) {
	for i, index := range s.img.Pix[y*s.img.Stride+x:][:len(row)] {
		row[i] = s.colors[index]
	}
}

// Shrink returns the image at 1/factor of its size, as ShrinkByFactor does. factor is from 1 to 16.
func (s *PalettedRows) Shrink(factor int) *image.RGBA {
	w, h := s.Size()
	factor = min(factor, w, h)

	out := image.NewRGBA(image.Rect(0, 0, w/factor, h/factor))
	strip := image.NewRGBA(image.Rect(0, 0, w, factor))
	row := make([]uint32, w)
	for y := range out.Rect.Dy() * factor {
		s.Row(y, 0, row)
		for x, c := range row {
			binary.LittleEndian.PutUint32(strip.Pix[y%factor*strip.Stride+4*x:], c)
		}
		if y%factor == factor-1 {
			copy(out.Pix[y/factor*out.Stride:], ShrinkByFactor(strip, factor).Pix)
		}
	}

	return out
}
