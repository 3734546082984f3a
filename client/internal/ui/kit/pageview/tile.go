package pageview

import (
	"encoding/binary"
	"image"

	"phonghop/client/internal/ui/kit/resample"
)

// pageTile stores a tile compactly. A single-colour tile needs almost no memory, and a greyscale tile needs a quarter
// as much as RGBA.
type pageTile struct {
	w, h       int
	solidColor uint32      // colour of the whole tile (R, G, B, A from the lowest byte) if grayPixels and img are nil
	grayPixels []byte      // one byte per pixel
	img        *image.RGBA // set for colour tiles
}

// newPageTile creates a compact tile from img. It may retain img, which must not be modified afterwards.
func newPageTile(img *image.RGBA) *pageTile {
	b := img.Bounds()
	t := &pageTile{w: b.Dx(), h: b.Dy()}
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

// sizeBytes returns the tile's memory use.
func (t *pageTile) sizeBytes() int {
	if t.img != nil {
		return len(t.img.Pix)
	}
	return cap(t.grayPixels) + 64
}

// readRow fills row with the pixels of row y from column x.
func (t *pageTile) readRow(y, x int, row []uint32) {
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

// tiledRowSource is a resample.Source backed by a sparse set of tiles. Missing tiles are white.
type tiledRowSource struct {
	w, h      int
	colorMode ColorMode
	tiles     map[image.Point]*pageTile // by column and row
}

func (s tiledRowSource) Size() (w, h int) { return s.w, s.h }

func (s tiledRowSource) Row(y, x int, row []uint32) {
	s.rawRow(y, x, row)
	if s.colorMode == ColorModeNormal {
		return
	}
	last, shown := uint32(0), uint32(0)
	for i, c := range row {
		if c != last || i == 0 {
			r, g, b := s.colorMode.mapColor(byte(c), byte(c>>8), byte(c>>16)) //nolint:gosec // a byte each
			last, shown = c, uint32(r)|uint32(g)<<8|uint32(b)<<16|c&(0xff<<24)
		}
		row[i] = shown
	}
}

// rawRow is like Row, without the colour mode.
func (s tiledRowSource) rawRow(y, x int, row []uint32) {
	for len(row) > 0 {
		n := min(TileSize-x%TileSize, len(row))
		t := s.tiles[image.Pt(x/TileSize, y/TileSize)]
		if t != nil && y%TileSize < t.h && x%TileSize+n <= t.w {
			t.readRow(y%TileSize, x%TileSize, row[:n])
		} else {
			for i := range row[:n] {
				row[i] = 0xffffffff
			}
		}
		row, x = row[n:], x+n
	}
}

// tilesFor returns the range of tile columns and rows needed to render region.
func (s tiledRowSource) tilesFor(plan renderPlan, region image.Rectangle) image.Rectangle {
	if region.Empty() {
		return image.Rectangle{}
	}
	r := resample.SourceBounds(image.Pt(s.w, s.h), plan.size(), region)
	return image.Rect(r.Min.X/TileSize, r.Min.Y/TileSize, (r.Max.X-1)/TileSize+1, (r.Max.Y-1)/TileSize+1)
}

// tileBounds returns the pixels of the scaled page that a tile covers.
func (s tiledRowSource) tileBounds(plan renderPlan, tileCoord image.Point) image.Rectangle {
	kx, ky := float64(plan.pageWidth)/float64(s.w), float64(plan.pageHeight)/float64(s.h)
	return image.Rect(int(float64(tileCoord.X*TileSize)*kx), int(float64(tileCoord.Y*TileSize)*ky),
		int(float64((tileCoord.X+1)*TileSize)*kx)+1, int(float64((tileCoord.Y+1)*TileSize)*ky)+1)
}
