package document

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"phonghop/shared/protocol"
)

// These are the sizes, in pixels, at which pages are rendered. All clients choose from this fixed set, so they can
// share each rendered image.
const (
	WidthThumb = 200
	WidthSmall = 800
	WidthLarge = 1600
	WidthXL    = 2400
	TileSize   = 512 // tiles at the right and bottom edges are smaller
)

// Widths lists the valid widths, in pixels, for rendering a page as one image. TileWidths lists the valid page widths
// for rendering a page as tiles.
var (
	Widths     = []int{WidthThumb, WidthSmall, WidthLarge, WidthXL}
	TileWidths = protocol.TileWidths
)

// RenderedImage is an Image with its HTTP ETag.
type RenderedImage struct {
	Image
	ETag string // strong ETag, including quotes
}

// imageRequest identifies a page or tile image.
type imageRequest struct {
	hash   string
	page   int
	width  int
	isTile bool
	x, y   int // 0-based tile column and row
}

// key returns the cache and job key of the image.
func (req imageRequest) key() string {
	if req.isTile {
		return fmt.Sprintf("%s/p%d-w%d-x%d-y%d", req.hash, req.page, req.width, req.x, req.y)
	}
	return fmt.Sprintf("%s/p%d-w%d", req.hash, req.page, req.width)
}

// Page returns the image of a whole page (1-based). width must be one of Widths; an extremely tall page is scaled
// down. It returns a *Refusal if the page does not exist or cannot be rendered.
func (s *Service) Page(ctx context.Context, hash string, page, width int) (RenderedImage, error) {
	if !slices.Contains(Widths, width) {
		return RenderedImage{}, Refuse(CodeBadRequest, "width %d: pages are drawn at %v", width, Widths)
	}
	return s.getOrRender(ctx, imageRequest{hash: hash, page: page, width: width}, false)
}

// Tile returns one tile of a page (1-based). The page is scaled to width, which must be one of TileWidths. x and y are
// the tile's 0-based column and row in a grid of TileSize pixels, counted from the top left; see PixelSize. Tile
// returns a *Refusal if the tile does not exist or cannot be rendered. It also refuses a width that is too large for
// the resolution of a scanned page.
func (s *Service) Tile(ctx context.Context, hash string, page, width, x, y int) (RenderedImage, error) {
	if !slices.Contains(TileWidths, width) {
		return RenderedImage{}, Refuse(CodeBadRequest, "width %d: tiles are drawn at %v", width, TileWidths)
	}
	return s.getOrRender(ctx, imageRequest{hash: hash, page: page, width: width, isTile: true, x: x, y: y}, false)
}

func (s *Service) getOrRender(ctx context.Context, req imageRequest, background bool) (RenderedImage, error) {
	record, err := s.loadRecord(ctx, req.hash)
	if err != nil {
		return RenderedImage{}, err
	}
	if req.page < 1 || req.page > record.Info.PageCount() {
		return RenderedImage{}, Refuse(CodeNoSuchPage, "page %d of %d", req.page, record.Info.PageCount())
	}

	tileRect, err := req.tileRect(record.Info.PageSizes[req.page-1])
	if err != nil {
		return RenderedImage{}, err
	}

	key := req.key()
	if img, ok := s.imageCache.get(key); ok {
		return withETag(img), nil
	}

	img, err := runJob(ctx, s.jobs, key, background, func(ctx context.Context) (Image, error) {
		return s.renderAndCache(ctx, req, tileRect)
	})
	if err != nil {
		return RenderedImage{}, err
	}

	return withETag(img), nil
}

// tileRect returns the tile's rectangle, or a zero Rect for a whole page.
func (req imageRequest) tileRect(size Size) (Rect, error) {
	if !req.isTile {
		return Rect{}, nil
	}
	if maxWidth := protocol.MaxTileWidth(float64(size.W), float64(size.H)); req.width > maxWidth {
		return Rect{}, Refuse(CodeBadRequest, "width %d: this page is drawn up to %d", req.width, maxWidth)
	}

	w, h := PixelSize(size, req.width)
	if req.x < 0 || req.y < 0 || req.x > (w-1)/TileSize || req.y > (h-1)/TileSize {
		return Rect{}, Refuse(CodeBadRequest, "tile %d,%d of a page of %dx%d pixels", req.x, req.y, w, h)
	}

	x, y := req.x*TileSize, req.y*TileSize
	return Rect{X: x, Y: y, W: min(TileSize, w-x), H: min(TileSize, h-y)}, nil
}

// renderAndCache renders an image and caches it. A cache write failure is only logged.
func (s *Service) renderAndCache(ctx context.Context, req imageRequest, tileRect Rect) (Image, error) {
	key := req.key()
	if img, ok := s.imageCache.get(key); ok { // rendered while this job waited
		return img, nil
	}

	path, err := s.blobPath(req.hash)
	if err != nil {
		return Image{}, err
	}

	img, err := s.config.Renderer.Draw(ctx, path, req.page, req.width, tileRect)
	if err != nil {
		return Image{}, err
	}
	if err := s.imageCache.put(key, img); err != nil {
		s.config.Log.Warn("cannot cache page image", "error", err)
	}
	if err := s.CheckNotErased(req.hash); err != nil { // erased during the rendering
		return Image{}, errors.Join(err, s.imageCache.removeDocument(req.hash))
	}

	return img, nil
}

func withETag(img Image) RenderedImage {
	sum := sha256.Sum256(img.Data)
	return RenderedImage{Image: img, ETag: `"` + hex.EncodeToString(sum[:16]) + `"`}
}
