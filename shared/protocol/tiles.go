package protocol

// Limits on tile widths above TileWidthXL. TileDensity is the pixels per point of a page at 600 % zoom on a 3x screen.
// MaxTiledSidePixels is the largest page side, in pixels, that the renderer handles accurately.
const (
	TileDensity        = 24
	MaxTiledSidePixels = 50_000
)

// TileWidths are the page widths in pixels at which tiles are rendered, coarsest first.
var TileWidths = []int{TileWidth, TileWidthXL, TileWidthFine, TileWidthFinest}

// MaxTileWidth returns the largest element of TileWidths that is available for a page of w x h points. TileWidthXL is
// always available. A larger width is available only if the next smaller width gives fewer than TileDensity pixels per
// point, and the page rendered at the larger width is at most MaxTiledSidePixels high.
func MaxTileWidth(w, h float64) int {
	finest := TileWidthXL
	for _, finer := range TileWidths {
		if finer <= finest {
			continue
		}
		// The comparisons are negated so that a NaN also ends the loop.
		if !(float64(finest) < TileDensity*w) || !(float64(finer)*h/w <= MaxTiledSidePixels) {
			break
		}
		finest = finer
	}

	return finest
}
