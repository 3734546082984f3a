package reader

import (
	"context"
	"image"
	"slices"
	"strings"

	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

// Tile returns one 512-pixel tile of a zoomed page. x and y are the tile's 0-based column and row. The width argument
// is the width of the whole rendered page in pixels; it must be 3200 times a power of two, and at most MaxTileWidth. On
// failure, Tile may return a low-resolution substitute image together with the error.
func (d *Document) Tile(ctx context.Context, page, width, x, y int) (*image.RGBA, error) {
	d.noteShown()
	img, err := d.fetchTile(ctx, page, width, x, y)
	if err == nil {
		return img, nil
	}

	if ctx.Err() != nil {
		return nil, err
	}

	if isResolutionError(err) && width > protocol.TileWidthXL {
		d.reduceMaxTileWidth(page, width)
		return nil, err
	}

	img, _ = d.fallbackTile(page, width, x, y)
	return img, err
}

// fetchTile loads and decodes a tile. It evicts a tile that cannot be decoded.
func (d *Document) fetchTile(ctx context.Context, page, width, x, y int) (*image.RGBA, error) {
	data, err := d.session.Documents.Tile(ctx, d.ref, page, width, x, y)
	if err != nil {
		return nil, err
	}

	img, err := decodeImage(data)
	if err != nil {
		d.session.Documents.EvictTile(d.ref, page, width, x, y)
		return nil, &session.Error{Code: session.CodeBadResponse, Detail: "tile", Err: err}
	}

	return img, nil
}

// isResolutionError reports whether a tile request failed in a way that a lower resolution might avoid. This covers
// three cases: the server does not support the resolution, the page has no more detail, or rendering was too expensive.
func isResolutionError(err error) bool {
	code := session.CodeOf(err)
	return code == protocol.CodeInvalid || (strings.HasPrefix(code, "pdf_") && code != "pdf_no_such_page")
}

// MaxTileWidth returns the largest page width in pixels for which tiles exist. It decreases after the server rejects a
// width.
func (d *Document) MaxTileWidth(page int) int {
	w, h := d.PageSize(page)
	finest := protocol.MaxTileWidth(float64(w), float64(h))
	d.mu.Lock()
	defer d.mu.Unlock()
	if known, ok := d.maxTileWidthByPage[page]; ok {
		finest = min(finest, known)
	}
	return finest
}

// reduceMaxTileWidth records that a page has no tiles at this width.
func (d *Document) reduceMaxTileWidth(page, width int) {
	d.mu.Lock()
	defer d.mu.Unlock()

	if d.maxTileWidthByPage == nil {
		d.maxTileWidthByPage = map[int]int{}
	}

	coarser := protocol.TileWidths[max(slices.Index(protocol.TileWidths, width)-1, 0)]
	if known, ok := d.maxTileWidthByPage[page]; !ok || coarser < known {
		d.maxTileWidthByPage[page] = coarser
	}
}

// fallbackTile builds a substitute for a missing tile by enlarging a cached lower-resolution tile. If there is none, it
// enlarges part of a cached page image.
func (d *Document) fallbackTile(page, width, x, y int) (*image.RGBA, bool) {
	for n := 1; width>>n >= protocol.TileWidth; n++ {
		data, ok := d.session.Documents.CachedTile(d.ref, page, width>>n, x>>n, y>>n)
		if !ok {
			continue
		}

		img, err := decodeImage(data)
		if err != nil {
			d.session.Documents.EvictTile(d.ref, page, width>>n, x>>n, y>>n)
			continue
		}

		if tile, ok := tileFromCoarserTile(img, n, x, y, d.tileBounds(page, width, x, y)); ok {
			return tile, true
		}
	}

	img, ok := d.bestCachedImage(page, 0)
	if !ok {
		return nil, false
	}

	return tileFromPageImage(img, width, x, y)
}

// tileBounds returns a tile's pixel rectangle on the page rendered at width.
func (d *Document) tileBounds(page, width, x, y int) image.Rectangle {
	w, h := d.PageSize(page)
	height := max(int(float64(width)*float64(h)/float64(w)+0.5), 1)
	r := image.Rect(0, 0, protocol.TileSize, protocol.TileSize).Add(image.Pt(x, y).Mul(protocol.TileSize))
	return r.Intersect(image.Rect(0, 0, width, height))
}
