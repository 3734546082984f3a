package pdf

import (
	"math"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/files/document"
	"phonghop/shared/protocol"
)

const (
	// maxExaminedObjectsPerPage limits how many objects of a page are examined. A scan has only a few images and
	// invisible text.
	maxExaminedObjectsPerPage = 2_000
	// maxUpscaleFactor is the largest factor by which a scan is enlarged.
	maxUpscaleFactor = 2
)

// maxUsefulWidth returns the largest width in pixels at which a page is worth rendering. For a scanned page, this is
// twice the resolution of its image. For other pages, it is MaxWidth. The result is at least protocol.TileWidthXL.
func (o *openFile) maxUsefulWidth(number int, size document.Size) (int, error) {
	if w, ok := o.maxWidthByPage[number]; ok {
		return w, nil
	}

	maxDensity, err := o.maxImageDensity(number)
	if err != nil {
		return 0, err
	}

	w := MaxWidth
	if maxDensity > 0 {
		w = int(min(max(math.Ceil(maxUpscaleFactor*maxDensity*float64(size.W)), protocol.TileWidthXL), MaxWidth))
	}
	if o.maxWidthByPage == nil {
		o.maxWidthByPage = map[int]int{}
	}

	o.maxWidthByPage[number] = w
	return w, nil
}

// maxImageDensity returns the highest resolution of the images on a page, in pixels per point. It returns 0 if the page
// has visible content that is not an image.
func (o *openFile) maxImageDensity(number int) (float64, error) {
	page, err := o.pageRef(number)
	if err != nil {
		return 0, err
	}

	annots, err := o.pdfium.FPDFPage_GetAnnotCount(&requests.FPDFPage_GetAnnotCount{Page: page})
	if err != nil || annots.Count > 0 {
		return 0, err
	}

	objects, err := o.pdfium.FPDFPage_CountObjects(&requests.FPDFPage_CountObjects{Page: page})
	if err != nil || objects.Count > maxExaminedObjectsPerPage {
		return 0, err
	}

	maxDensity := 0.0
	for i := range objects.Count {
		got, err := o.pdfium.FPDFPage_GetObject(&requests.FPDFPage_GetObject{Page: page, Index: i})
		if err != nil {
			return 0, err
		}
		density, other, err := o.imageDensity(got.PageObject)
		if err != nil || other {
			return 0, err
		}
		maxDensity = max(maxDensity, density)
	}

	return maxDensity, nil
}

// imageDensity returns the resolution of an image object in pixels per point. For invisible text, it returns 0. The
// boolean result is true if the object is neither an image nor invisible text.
func (o *openFile) imageDensity(object references.FPDF_PAGEOBJECT) (density float64, other bool, err error) {
	kind, err := o.pdfium.FPDFPageObj_GetType(&requests.FPDFPageObj_GetType{PageObject: object})
	if err != nil {
		return 0, false, err
	}

	switch kind.Type {
	case enums.FPDF_PAGEOBJ_TEXT:
		mode, err := o.pdfium.FPDFTextObj_GetTextRenderMode(&requests.FPDFTextObj_GetTextRenderMode{PageObject: object})
		return 0, err != nil || mode.TextRenderMode != enums.FPDF_TEXTRENDERMODE_INVISIBLE, err
	case enums.FPDF_PAGEOBJ_IMAGE:
	default:
		return 0, true, nil
	}

	pixels, err := o.pdfium.FPDFImageObj_GetImagePixelSize(&requests.FPDFImageObj_GetImagePixelSize{ImageObject: object})
	if err != nil {
		return 0, true, nil //nolint:nilerr // an unreadable image sets no limit
	}

	got, err := o.pdfium.FPDFPageObj_GetMatrix(&requests.FPDFPageObj_GetMatrix{PageObject: object})
	if err != nil {
		return 0, true, nil //nolint:nilerr // an unreadable image sets no limit
	}

	m := got.Matrix
	width := math.Hypot(float64(m.A), float64(m.B))

	height := math.Hypot(float64(m.C), float64(m.D))
	if !(width > 0 && height > 0) {
		return 0, true, nil
	}

	return max(float64(pixels.Width)/width, float64(pixels.Height)/height), false, nil
}
