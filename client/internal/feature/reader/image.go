package reader

import (
	"bytes"
	"image"
	"image/color"
	stddraw "image/draw"
	_ "image/jpeg" // register the decoders for page images
	_ "image/png"

	"golang.org/x/image/draw"

	"phonghop/client/internal/feature/reader/resample"
	"phonghop/shared/protocol"
)

// decodeInGo decodes an image to RGBA with Go's decoders.
func decodeInGo(data []byte) (*image.RGBA, error) {
	img, _, err := image.Decode(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}

	switch img := img.(type) {
	case *image.RGBA:
		return img, nil
	case *image.Paletted:
		return palettedToRGBA(img), nil
	}

	out := image.NewRGBA(image.Rect(0, 0, img.Bounds().Dx(), img.Bounds().Dy()))
	stddraw.Draw(out, out.Bounds(), img, img.Bounds().Min, stddraw.Src)
	return out, nil
}

// palettedToRGBA is a fast path for the common case of text pages in a few grays. It is many times faster than
// image/draw.
func palettedToRGBA(img *image.Paletted) *image.RGBA {
	var table [256][4]uint8
	for i, c := range img.Palette {
		p := color.RGBAModel.Convert(c).(color.RGBA)
		table[i] = [4]uint8{p.R, p.G, p.B, p.A}
	}

	b := img.Bounds()
	out := image.NewRGBA(image.Rect(0, 0, b.Dx(), b.Dy()))
	for y := range b.Dy() {
		from := img.Pix[y*img.Stride : y*img.Stride+b.Dx()]
		to := out.Pix[y*out.Stride : y*out.Stride+4*b.Dx()]
		for x, p := range from {
			copy(to[4*x:4*x+4], table[p][:])
		}
	}

	return out
}

// shrinkToWidth scales an image down to width, preserving its aspect ratio.
func shrinkToWidth(img *image.RGBA, width int) *image.RGBA {
	b := img.Bounds()
	if b.Dx() <= width {
		return img
	}
	if b.Dx()%width == 0 {
		return resample.ShrinkByFactor(img, b.Dx()/width)
	}

	out := image.NewRGBA(image.Rect(0, 0, width, max(b.Dy()*width/b.Dx(), 1)))
	draw.ApproxBiLinear.Scale(out, out.Bounds(), img, b, draw.Src, nil)
	return out
}

// tileFromPageImage scales up part of a smaller page image to make one tile of the page at the given width.
func tileFromPageImage(img *image.RGBA, width, column, row int) (*image.RGBA, bool) {
	b := img.Bounds()
	height := b.Dy() * width / b.Dx()
	r := image.Rect(0, 0, protocol.TileSize, protocol.TileSize).Add(image.Pt(column, row).Mul(protocol.TileSize))

	r = r.Intersect(image.Rect(0, 0, width, height))
	if r.Empty() {
		return nil, false
	}

	scale := func(v int) int { return v * b.Dx() / width }
	from := image.Rect(scale(r.Min.X), scale(r.Min.Y), max(scale(r.Max.X), scale(r.Min.X)+1), max(scale(r.Max.Y), scale(r.Min.Y)+1)).
		Add(b.Min)
	out := image.NewRGBA(image.Rect(0, 0, r.Dx(), r.Dy()))
	draw.ApproxBiLinear.Scale(out, out.Bounds(), img, from.Intersect(b), draw.Src, nil)

	return out, true
}

// tileFromCoarserTile makes the tile with the given bounds by enlarging part of a lower-resolution tile. The levels
// argument is the number of zoom levels between the two tiles. At each lower level, the page is rendered at half the
// width.
func tileFromCoarserTile(img *image.RGBA, levels, column, row int, bounds image.Rectangle) (*image.RGBA, bool) {
	if bounds.Empty() {
		return nil, false
	}

	b := img.Bounds()
	corner := image.Pt(column>>levels, row>>levels).Mul(protocol.TileSize)
	from := image.Rect(
		bounds.Min.X>>levels,
		bounds.Min.Y>>levels,
		max(bounds.Max.X>>levels, bounds.Min.X>>levels+1),
		max(bounds.Max.Y>>levels, bounds.Min.Y>>levels+1),
	)

	from = from.Sub(corner).Add(b.Min).Intersect(b)
	if from.Empty() {
		return nil, false
	}

	out := image.NewRGBA(image.Rect(0, 0, bounds.Dx(), bounds.Dy()))
	draw.ApproxBiLinear.Scale(out, out.Bounds(), img, from, draw.Src, nil)
	return out, true
}
