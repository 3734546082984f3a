package pageview

import (
	"context"
	"image"

	"phonghop/client/internal/platform/pdfrender"
)

// These are the page widths, in pixels, at which a Source renders. The ImageWidth constants are for whole-page images.
// The TiledWidth constants are for pages cut into tiles of TileSize. A HighResSource also offers 2, 4, ... times
// TiledWidthLargest.
const (
	ImageWidthSmall   = 800
	ImageWidthLarge   = 1600
	TiledWidthLarge   = 3200
	TiledWidthLargest = 6400
	TileSize          = 512
)

// Source provides the pages of one document to a PageView. Page numbers start at 1. Methods may be called from any
// goroutine. Those that take a context may block on network or disk and return soon after it is done. Returned images
// are shared and must not be modified.
type Source interface {
	// Pages returns the page count, at least 1. It does not block.
	Pages() int
	// PageSize returns a page's size in points, both above 0. It does not block.
	PageSize(page int) (width, height float32)
	// PageImage returns the whole page rendered at ImageWidthSmall or ImageWidthLarge. A very tall page may be
	// returned smaller.
	PageImage(ctx context.Context, page, width int) (*image.RGBA, error)
	// Tile returns the tile in column x and row y (from 0) of a TileSize grid over the page rendered at
	// TiledWidthLarge, TiledWidthLargest or a width that HighResSource allows. Tiles on the right and bottom edges are
	// smaller. An image returned with an error is a placeholder: it is shown but not cached.
	Tile(ctx context.Context, page, width, x, y int) (*image.RGBA, error)
}

// HighResSource is a Source that has higher-resolution tiles for some pages.
type HighResSource interface {
	// MaxTileWidth returns the largest page width, in pixels, for which tiles exist. This is TiledWidthLargest times a
	// power of two. The method does not block. The value may decrease after a tile request was refused, and the view
	// then uses tiles of a lower resolution.
	MaxTileWidth(page int) int
}

// CachingSource is a Source that stores page images on the device. The view shows a stored image instead of asking for
// other widths, which would have to be downloaded.
type CachingSource interface {
	// CachedImageWidth returns the width of the largest stored image of a page, or 0. PageImage accepts that width even
	// if it is above ImageWidthLarge. The method does not block.
	CachedImageWidth(page int) int
}

// PalettedSource is a CachingSource that can return a stored image without expanding it to RGBA.
type PalettedSource interface {
	// PalettedImage returns the stored image of a page in a width, or nil if there is none or it has no palette.
	PalettedImage(page, width int) *image.Paletted
}

// DeviceSource is a Source that may be able to render pages on the device. The view always tries that first.
type DeviceSource interface {
	// RenderPage renders part of a page. The view releases the result. After an error it uses page images and tiles.
	RenderPage(ctx context.Context, request pdfrender.Request) (pdfrender.Bitmap, error)
}

// PageRect is a rectangle in points from the page's top-left corner. It may extend beyond the page.
type PageRect struct{ X, Y, W, H float32 }

// FitMode selects how a page is sized to the view.
type FitMode int

// Fit modes. Manual zooming switches to FitFree.
const (
	FitPage  FitMode = iota // the whole page
	FitWidth                // fill the width and scroll vertically
	FitFree
	FitText // the text fills the width and landscape pages are shown whole; for screens read from a distance
)
