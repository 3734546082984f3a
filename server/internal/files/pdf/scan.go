package pdf

import (
	"math"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/files/document"
)

// Limits on the survey of a page. A text layer from OCR can have one object per word.
const (
	maxSurveyedObjects   = 5_000
	maxSurveyedFormDepth = 8
)

// contentSurvey counts the objects of a page, including those in form XObjects.
type contentSurvey struct {
	file                           *openFile
	objects, texts, invisibleTexts int
	imageArea                      float64 // in square points; overlapping images count twice
}

// surveyContent returns the facts that distinguish a scan from a typed page. It skips objects that it cannot read.
func (o *openFile) surveyContent(page requests.Page, frame pageTransform) (document.PageContent, error) {
	count, err := o.pdfium.FPDFPage_CountObjects(&requests.FPDFPage_CountObjects{Page: page})
	if err != nil {
		return document.PageContent{}, ignoreUnlessWasmTrap(err)
	}

	s := contentSurvey{file: o}
	for i := 0; i < count.Count && s.objects < maxSurveyedObjects; i++ {
		s.objects++
		got, err := o.pdfium.FPDFPage_GetObject(&requests.FPDFPage_GetObject{Page: page, Index: i})
		if err == nil {
			err = s.add(got.PageObject, 1, 0)
		}
		if isWasmTrap(err) {
			return document.PageContent{}, err
		}
	}

	content := document.PageContent{HasInvisibleText: 2*s.invisibleTexts > s.texts}
	if coverage := s.imageArea / math.Abs((frame.right-frame.left)*(frame.top-frame.bottom)); coverage > 0 { // not NaN
		content.ImageCoverage = min(coverage, 1)
	}

	return content, nil
}

// add counts an object whose area the forms around it multiply by scale.
func (s *contentSurvey) add(object references.FPDF_PAGEOBJECT, scale float64, depth int) error {
	pdfium := s.file.pdfium
	kind, err := pdfium.FPDFPageObj_GetType(&requests.FPDFPageObj_GetType{PageObject: object})
	if err != nil {
		return err
	}

	switch kind.Type {
	case enums.FPDF_PAGEOBJ_TEXT:
		mode, err := pdfium.FPDFTextObj_GetTextRenderMode(&requests.FPDFTextObj_GetTextRenderMode{PageObject: object})
		s.texts++
		if err == nil && mode.TextRenderMode == enums.FPDF_TEXTRENDERMODE_INVISIBLE {
			s.invisibleTexts++
		}
		return err
	case enums.FPDF_PAGEOBJ_IMAGE, enums.FPDF_PAGEOBJ_FORM:
	default:
		return nil
	}

	got, err := pdfium.FPDFPageObj_GetMatrix(&requests.FPDFPageObj_GetMatrix{PageObject: object})
	if err != nil {
		return err
	}

	scale *= math.Abs(float64(got.Matrix.A*got.Matrix.D - got.Matrix.B*got.Matrix.C))
	if kind.Type == enums.FPDF_PAGEOBJ_IMAGE {
		s.imageArea += scale // an image fills the unit square
		return nil
	}

	return s.addFormObjects(object, scale, depth+1)
}

func (s *contentSurvey) addFormObjects(form references.FPDF_PAGEOBJECT, scale float64, depth int) error {
	count, err := s.file.pdfium.FPDFFormObj_CountObjects(&requests.FPDFFormObj_CountObjects{PageObject: form})
	if err != nil || depth > maxSurveyedFormDepth {
		return err
	}

	for i := 0; i < count.Count && s.objects < maxSurveyedObjects; i++ {
		s.objects++
		got, err := s.file.pdfium.FPDFFormObj_GetObject(&requests.FPDFFormObj_GetObject{PageObject: form, Index: uint64(i)})
		if err == nil {
			err = s.add(got.PageObject, scale, depth)
		}
		if isWasmTrap(err) {
			return err
		}
	}

	return nil
}
