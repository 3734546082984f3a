//go:build !js

package reader

import (
	"image"
	"image/color"
	"testing"
)

// Each high-resolution tile must be made from the matching part of the low-resolution tile.
func TestTileFromCoarserTile(t *testing.T) {
	img := image.NewRGBA(image.Rect(0, 0, 512, 512))
	for y := range 512 {
		for x := range 512 {
			img.SetRGBA(x, y, color.RGBA{R: uint8(x / 2), G: uint8(y / 2), A: 255})
		}
	}

	for n := 1; n <= 3; n++ {
		for _, at := range []image.Point{{8, 16}, {8 + 1<<n - 1, 16}, {8, 16 + 1<<n - 1}} {
			bounds := image.Rect(0, 0, 512, 512).Add(at.Mul(512))
			got, ok := tileFromCoarserTile(img, n, at.X, at.Y, bounds)
			if !ok {
				t.Fatalf("no tile %v", at)
			}

			c := got.RGBAAt(256, 256)
			wantX := (bounds.Min.X + 256) >> n % 512 / 2

			wantY := (bounds.Min.Y + 256) >> n % 512 / 2
			if absDiff(c.R, uint8(wantX)) > 2 || absDiff(c.G, uint8(wantY)) > 2 {
				t.Errorf("%d zoom levels down, tile %v: %v, want %d %d", n, at, c, wantX, wantY)
			}
		}
	}

	if _, ok := tileFromCoarserTile(img, 1, 0, 0, image.Rectangle{}); ok {
		t.Error("a tile beyond the page")
	}
}
