package pageview

import (
	"image"

	"phonghop/client/internal/feature/reader/resample"
)

// tiledRowSource is a resample.Source backed by a sparse set of tiles. Missing tiles are white.
type tiledRowSource struct {
	w, h      int
	colorMode ColorMode
	tiles     map[image.Point]*resample.Tile // by column and row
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
			r, g, b := s.colorMode.MapColor(byte(c), byte(c>>8), byte(c>>16)) //nolint:gosec // a byte each
			last = c
			shown = uint32(r) | uint32(g)<<8 | uint32(b)<<16 | c&(0xff<<24)
		}
		row[i] = shown
	}
}

// rawRow is like Row, without the colour mode.
func (s tiledRowSource) rawRow(y, x int, row []uint32) {
	for len(row) > 0 {
		n := min(TileSize-x%TileSize, len(row))
		t := s.tiles[image.Pt(x/TileSize, y/TileSize)]

		var w, h int
		if t != nil {
			w, h = t.Size()
		}

		if y%TileSize < h && x%TileSize+n <= w {
			t.Row(y%TileSize, x%TileSize, row[:n])
		} else {
			for i := range row[:n] {
				row[i] = 0xffffffff
			}
		}

		row = row[n:]
		x += n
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
	kx := float64(plan.pageWidth) / float64(s.w)
	ky := float64(plan.pageHeight) / float64(s.h)
	return image.Rect(int(float64(tileCoord.X*TileSize)*kx), int(float64(tileCoord.Y*TileSize)*ky),
		int(float64((tileCoord.X+1)*TileSize)*kx)+1, int(float64((tileCoord.Y+1)*TileSize)*ky)+1)
}
