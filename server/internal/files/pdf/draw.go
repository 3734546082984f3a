package pdf

import (
	"fmt"
	"math"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/files/document"
)

// Limits on rendered images. An A4 page 1,600 px wide has 3.6 million pixels. Pages over the pixel limit are scaled
// down and keep their aspect ratio.
const (
	MinWidth      = 16     // px of the whole page
	MaxWidth      = 25_600 // px of the whole page
	MaxTileSide   = 2_048  // px
	maxPixels     = 24_000_000
	maxSidePixels = 32_000 // px per side of a whole page; JPEG allows 65,535
	// pdfium shifts a glyph by one pixel if the glyph starts left of or above the bitmap. Each tile is therefore
	// rendered with a margin and then cropped. A glyph on the edge between two tiles then lines up.
	tileMargin = 64 // px
)

// fitPixelLimit returns the pixel size of a whole page, scaled down if it would exceed maxPixels or maxSidePixels.
func fitPixelLimit(size document.Size, width int) (w, h int) {
	w, h = document.PixelSize(size, width)
	shrink := min(1, math.Sqrt(maxPixels/(float64(w)*float64(h))), maxSidePixels/float64(h))
	if shrink < 1 {
		w = max(1, int(float64(w)*shrink))
		h = max(1, int(float64(h)*shrink))
	}
	return w, h
}

// draw renders a page, or one tile of it, on a white background.
func (e *engine) draw(path string, page, width int, tile document.Rect) (document.Image, error) {
	var picture document.Image
	err := e.withOpenFile(path, func(o *openFile) error {
		if _, err := e.prepareMarkup(o, page, false); err != nil {
			return err
		}
		view, err := o.newRenderRegion(page, width, tile)
		if err != nil {
			return err
		}
		picture, err = o.render(view)
		return err
	})

	return picture, err
}

// renderRegion selects what to render: the rectangle rect of the page scaled to pageW x pageH.
type renderRegion struct {
	page         requests.Page
	pageW, pageH int
	rect         document.Rect

	withoutAnnotations bool
}

func (o *openFile) newRenderRegion(number, width int, tile document.Rect) (renderRegion, error) {
	page, err := o.pageRef(number)
	if err != nil {
		return renderRegion{}, err
	}
	if width < MinWidth || width > MaxWidth {
		return renderRegion{}, document.Refuse(document.CodeBadRequest, "width %d is not within %d..%d", width, MinWidth, MaxWidth)
	}

	size, err := o.pageSize(number)
	if err != nil {
		return renderRegion{}, err
	}

	if tile == (document.Rect{}) {
		w, h := fitPixelLimit(size, width)
		return renderRegion{page: page, pageW: w, pageH: h, rect: document.Rect{W: w, H: h}}, nil
	}

	if limit, err := o.maxUsefulWidth(number, size); err != nil {
		return renderRegion{}, err
	} else if width > limit {
		return renderRegion{}, document.Refuse(document.CodeBadRequest, "width %d: the pictures of this page are worth %d", width, limit)
	}

	w, h := document.PixelSize(size, width)
	isTooLarge := tile.W > MaxTileSide || tile.H > MaxTileSide
	isOutsidePage := tile.X < 0 || tile.Y < 0 || tile.X > w-tile.W || tile.Y > h-tile.H
	if tile.Empty() || isTooLarge || isOutsidePage {
		return renderRegion{}, document.Refuse(document.CodeBadRequest, "tile %+v is not within a page of %dx%d px", tile, w, h)
	}

	return renderRegion{page: page, pageW: w, pageH: h, rect: tile}, nil
}

func (o *openFile) render(v renderRegion) (picture document.Image, err error) {
	err = o.withPixels(v, min(tileMargin, v.rect.X), min(tileMargin, v.rect.Y), func(b rgbxBitmap) error {
		picture, err = encode(b)
		return err
	})
	return picture, err
}

// withPixels renders v with the given left and top margins, and passes it without them to use. The pixels are in pdfium's
// memory, and are freed when use returns.
func (o *openFile) withPixels(v renderRegion, left, top int, use func(rgbxBitmap) error) error {
	w, h := v.rect.W+left, v.rect.H+top
	created, err := o.pdfium.FPDFBitmap_Create(&requests.FPDFBitmap_Create{Width: w, Height: h})
	if err != nil {
		return err
	}

	pix, err := o.renderToBitmap(v, created.Bitmap, left, top)
	if err == nil && len(pix) < 4*w*h {
		err = fmt.Errorf("%d bytes of pixels for %dx%d", len(pix), w, h)
	}
	if err == nil {
		err = use(rgbxBitmap{pix: pix[4*(top*w+left):], stride: 4 * w, w: v.rect.W, h: v.rect.H})
	}
	if _, closeErr := o.pdfium.FPDFBitmap_Destroy(&requests.FPDFBitmap_Destroy{Bitmap: created.Bitmap}); err == nil {
		err = closeErr
	}

	return err
}

// renderToBitmap renders v with the given left and top margins and returns pdfium's pixel buffer.
func (o *openFile) renderToBitmap(v renderRegion, bitmap references.FPDF_BITMAP, left, top int) ([]byte, error) {
	_, err := o.pdfium.FPDFBitmap_FillRect(&requests.FPDFBitmap_FillRect{
		Bitmap: bitmap,
		Width:  v.rect.W + left,
		Height: v.rect.H + top,
		Color:  0xFFFFFFFF,
	})
	if err != nil {
		return nil, err
	}

	form, err := o.initForm(v.page)
	if err != nil {
		return nil, err
	}

	x, y := left-v.rect.X, top-v.rect.Y
	flags := enums.FPDF_RENDER_FLAG_ANNOT | enums.FPDF_RENDER_FLAG_REVERSE_BYTE_ORDER
	if v.withoutAnnotations {
		flags = flags &^ enums.FPDF_RENDER_FLAG_ANNOT
		form = ""
	}

	_, err = o.pdfium.FPDF_RenderPageBitmap(&requests.FPDF_RenderPageBitmap{
		Bitmap: bitmap,
		Page:   v.page,
		StartX: x,
		StartY: y,
		SizeX:  v.pageW,
		SizeY:  v.pageH,
		Flags:  flags,
	})
	if err == nil && form != "" {
		_, err = o.pdfium.FPDF_FFLDraw(&requests.FPDF_FFLDraw{
			FormHandle: form,
			Bitmap:     bitmap,
			Page:       v.page,
			StartX:     x,
			StartY:     y,
			SizeX:      v.pageW,
			SizeY:      v.pageH,
			Flags:      flags,
		})
	}

	if err != nil {
		return nil, err
	}

	buffer, err := o.pdfium.FPDFBitmap_GetBuffer(&requests.FPDFBitmap_GetBuffer{Bitmap: bitmap})
	if err != nil {
		return nil, err
	}

	return buffer.Buffer, nil
}
