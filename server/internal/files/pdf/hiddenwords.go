package pdf

import (
	"image"
	"math"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/pdf/legibility"
	"phonghop/server/internal/files/signature"
)

// widgetRenderer implements signature.Renderer for one file.
type widgetRenderer struct {
	engine *engine
	path   string
}

// FindHiddenWords renders the surroundings of each widget without and with it. It compares pixels, not text, because a third
// of all signed documents are scans.
func (r widgetRenderer) FindHiddenWords(widgets []signature.Widget, first int) (hiding []signature.Widget, err error) {
	err = r.engine.withOpenFile(r.path, func(o *openFile) error {
		byPage := map[int][]signature.Widget{}
		for _, w := range widgets {
			if w.Signature >= first {
				byPage[w.Page] = append(byPage[w.Page], w)
			}
		}

		for _, w := range widgets {
			found, err := o.findHiddenWordsOnPage(byPage[w.Page])
			if err != nil {
				return err
			}
			hiding = append(hiding, found...)
			delete(byPage, w.Page)
		}

		return nil
	})
	if err != nil {
		r.engine.close() // widgets may still be hidden
	}

	return hiding, err
}

// findHiddenWordsOnPage hides the widgets of one page, and shows them again one by one.
func (o *openFile) findHiddenWordsOnPage(widgets []signature.Widget) (hiding []signature.Widget, err error) {
	flags := make([]enums.FPDF_ANNOT_FLAG, len(widgets))
	for i, w := range widgets {
		if flags[i], err = o.swapFlags(w, enums.FPDF_ANNOT_FLAG_HIDDEN); err != nil {
			return nil, err
		}
	}

	// One widget could change the shapes of letters so that the next may erase them, so each is also compared with the bare page.
	bare := make([]*image.Gray, len(widgets))
	for i := 1; i < len(widgets); i++ {
		if _, _, bare[i], err = o.renderSurroundings(widgets[i]); err != nil {
			return nil, err
		}
	}

	for i, w := range widgets {
		hides, err := o.hidesWords(w, bare[i], flags[i]&enums.FPDF_ANNOT_FLAG_HIDDEN) // one that is only printed counts too
		if err != nil {
			return nil, err
		}
		if _, err := o.swapFlags(w, flags[i]); err != nil {
			return nil, err
		}

		if hides {
			hiding = append(hiding, w)
			clear(bare) // later widgets are not to blame for this one
		}
	}

	return hiding, nil
}

// renderSurroundings renders the result of surroundings. img is nil if the widget is not on its page.
func (o *openFile) renderSurroundings(w signature.Widget) (region renderRegion, inner image.Rectangle, img *image.Gray, err error) {
	if region, inner, err = o.surroundings(w); err == nil && !inner.Empty() {
		img, err = o.renderGray(region)
	}
	return region, inner, img, err
}

// hidesWords gives a hidden widget the flags, and reports whether letters of the page or of bare disappear. bare may be nil.
func (o *openFile) hidesWords(w signature.Widget, bare *image.Gray, flags enums.FPDF_ANNOT_FLAG) (bool, error) {
	region, inner, before, err := o.renderSurroundings(w)
	if err != nil || before == nil {
		return false, err
	}
	if _, err := o.swapFlags(w, flags); err != nil {
		return false, err
	}

	after, err := o.renderGray(region)
	if err != nil {
		return false, err
	}
	if w.IsFilled {
		legibility.Fill(after, inner)
	}

	return legibility.HidesLetters(before, after) || (bare != nil && legibility.HidesLetters(bare, after)), nil
}

// surroundings returns the region of a widget with a margin, so that the letters at its edge are whole. inner is the widget's
// part of the region.
func (o *openFile) surroundings(w signature.Widget) (region renderRegion, inner image.Rectangle, err error) {
	const scale, margin = legibility.PixelsPerPoint, 12 * legibility.PixelsPerPoint
	var box rect

	err = o.withAnnotation(w.Page, w.Index, func(page requests.Page, a references.FPDF_ANNOTATION) error {
		transform, err := o.readPageTransform(page)
		if err != nil {
			return err
		}

		got, err := o.pdfium.FPDFAnnot_GetRect(&requests.FPDFAnnot_GetRect{Annotation: a})
		if err == nil {
			r := got.Rect
			region.page = page
			box = transform.transformRect(float64(r.Left), float64(r.Bottom), float64(r.Right), float64(r.Top))
		}

		return err
	})
	if err != nil {
		return region, inner, err
	}

	size, err := o.pageSize(w.Page)
	region.pageW, region.pageH = document.PixelSize(size, int(size.W*scale))
	whole := image.Rect(0, 0, region.pageW, region.pageH)
	pixel := func(v float64) int { return int(math.Round(min(max(v, 0), document.MaxSidePoints) * scale)) }
	inner = image.Rect(pixel(box.x0), pixel(box.y0), pixel(box.x1), pixel(box.y1)).Intersect(whole)
	outer := inner.Inset(-margin).Intersect(whole)
	region.rect = document.Rect{X: outer.Min.X, Y: outer.Min.Y, W: outer.Dx(), H: outer.Dy()}

	return region, inner.Sub(outer.Min), err
}

// renderGray returns the brightness of a region.
func (o *openFile) renderGray(v renderRegion) (gray *image.Gray, err error) {
	err = o.withPixels(v, 0, 0, func(b rgbxBitmap) error {
		gray = image.NewGray(image.Rect(0, 0, b.w, b.h))
		for i := range gray.Pix {
			gray.Pix[i] = legibility.Brightness(b.pix[4*i], b.pix[4*i+1], b.pix[4*i+2])
		}
		return nil
	})
	return gray, err
}

// swapFlags sets the flags of a widget in memory, and returns the previous ones.
func (o *openFile) swapFlags(w signature.Widget, flags enums.FPDF_ANNOT_FLAG) (previous enums.FPDF_ANNOT_FLAG, err error) {
	err = o.withAnnotation(w.Page, w.Index, func(_ requests.Page, a references.FPDF_ANNOTATION) error {
		got, err := o.pdfium.FPDFAnnot_GetFlags(&requests.FPDFAnnot_GetFlags{Annotation: a})
		if err != nil {
			return err
		}

		previous = got.Flags
		_, err = o.pdfium.FPDFAnnot_SetFlags(&requests.FPDFAnnot_SetFlags{Annotation: a, Flags: flags})
		return err
	})

	return previous, err
}

// withAnnotation opens the annotation with a 0-based index on a 1-based page.
func (o *openFile) withAnnotation(number, index int, use func(requests.Page, references.FPDF_ANNOTATION) error) error {
	page, err := o.pageRef(number)
	if err != nil {
		return err
	}

	got, err := o.pdfium.FPDFPage_GetAnnot(&requests.FPDFPage_GetAnnot{Page: page, Index: index})
	if err != nil {
		return err
	}
	defer func() {
		// freed with the document at the latest
		_, _ = o.pdfium.FPDFPage_CloseAnnot(&requests.FPDFPage_CloseAnnot{Annotation: got.Annotation})
	}()

	return use(page, got.Annotation)
}
