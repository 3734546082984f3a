package pdf

import (
	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/structs"
)

// Only pdfium's form filler renders form fields, including the seals of digital signatures. It is used for rendering
// only: document actions never run.

// initForm prepares the form fields of a page. It returns an empty handle if the page has no annotations.
func (o *openFile) initForm(page requests.Page) (references.FPDF_FORMHANDLE, error) {
	notes, err := o.lib.FPDFPage_GetAnnotCount(&requests.FPDFPage_GetAnnotCount{Page: page})
	if err != nil || notes.Count == 0 {
		return "", onlyTraps(err)
	}
	if o.form == "" {
		created, err := o.lib.FPDFDOC_InitFormFillEnvironment(&requests.FPDFDOC_InitFormFillEnvironment{
			Document: o.doc, FormFillInfo: noopFormCallbacks(),
		})
		if err != nil {
			return "", onlyTraps(err)
		}
		o.form = created.FormHandle
	}
	_, err = o.lib.FORM_OnAfterLoadPage(&requests.FORM_OnAfterLoadPage{Page: page, FormHandle: o.form})
	return o.form, err
}

// noopFormCallbacks returns callbacks that do nothing. pdfium requires them, but calls them only when a form is
// edited.
func noopFormCallbacks() structs.FPDF_FORMFILLINFO {
	return structs.FPDF_FORMFILLINFO{
		FFI_Invalidate:         func(references.FPDF_PAGE, float64, float64, float64, float64) {},
		FFI_OutputSelectedRect: func(references.FPDF_PAGE, float64, float64, float64, float64) {},
		FFI_SetCursor:          func(enums.FXCT) {},
		FFI_SetTimer:           func(int, func(int)) int { return 0 },
		FFI_KillTimer:          func(int) {},
		FFI_GetLocalTime:       func() structs.FPDF_SYSTEMTIME { return structs.FPDF_SYSTEMTIME{} },
		FFI_OnChange:           func() {},
		FFI_GetPage:            func(references.FPDF_DOCUMENT, int) *references.FPDF_PAGE { return nil },
		FFI_GetCurrentPage:     func(references.FPDF_DOCUMENT) *references.FPDF_PAGE { return nil },
		FFI_GetRotation:        func(references.FPDF_PAGE) enums.FPDF_PAGE_ROTATION { return 0 },
		FFI_ExecuteNamedAction: func(string) {},
		FFI_SetTextFieldFocus:  func(string, bool) {},
		FFI_DoURIAction:        func(string) {},
		FFI_DoGoToAction:       func(int, enums.FPDF_ZOOM_MODE, []float32) {},
	}
}

// hiddenFlags are the annotation flags that hide an annotation on screen.
const hiddenFlags = enums.FPDF_ANNOT_FLAG_INVISIBLE | enums.FPDF_ANNOT_FLAG_HIDDEN | enums.FPDF_ANNOT_FLAG_NOVIEW

// flattenAnnotationText flattens fields, stamps and text notes into the page content, so that text extraction includes
// them. Characters from index own onwards come from annotations. If merged is true, the page was modified and must be
// used only for text extraction.
func (o *openFile) flattenAnnotationText(page requests.Page) (own int, merged bool, err error) {
	own = maxChars
	if _, err := o.initForm(page); err != nil { // generates missing appearances
		return own, false, err
	}
	notes, err := o.lib.FPDFPage_GetAnnotCount(&requests.FPDFPage_GetAnnotCount{Page: page})
	if err != nil || notes.Count == 0 || notes.Count > maxAnnotations {
		return own, false, onlyTraps(err)
	}
	var other []int
	for i := range notes.Count {
		written, err := o.hasVisibleText(page, i)
		if err != nil {
			return own, false, err
		}
		if !written {
			other = append(other, i)
		}
	}
	if len(other) == notes.Count {
		return own, false, nil
	}
	if own, err = o.countChars(page); err != nil {
		return own, false, err
	}
	for i := len(other) - 1; i >= 0; i-- {
		_, err := o.lib.FPDFPage_RemoveAnnot(&requests.FPDFPage_RemoveAnnot{Page: page, Index: other[i]})
		if isTrap(err) {
			return own, true, err
		}
	}
	_, err = o.lib.FPDFPage_Flatten(&requests.FPDFPage_Flatten{Page: page, Usage: requests.FPDFPage_FlattenUsageNormalDisplay})
	return own, true, onlyTraps(err)
}

// countChars returns the number of characters in the page content.
func (o *openFile) countChars(page requests.Page) (int, error) {
	loaded, err := o.lib.FPDFText_LoadPage(&requests.FPDFText_LoadPage{Page: page})
	if err != nil {
		return 0, err
	}
	count, err := o.lib.FPDFText_CountChars(&requests.FPDFText_CountChars{TextPage: loaded.TextPage})
	if _, closeErr := o.lib.FPDFText_ClosePage(&requests.FPDFText_ClosePage{TextPage: loaded.TextPage}); err == nil {
		err = closeErr
	}
	if err != nil {
		return 0, err
	}
	return count.Count, nil
}

// hasVisibleText reports whether the annotation at the given index can show text on the page.
func (o *openFile) hasVisibleText(page requests.Page, at int) (bool, error) {
	got, err := o.lib.FPDFPage_GetAnnot(&requests.FPDFPage_GetAnnot{Page: page, Index: at})
	if err != nil {
		return false, onlyTraps(err)
	}
	defer func() {
		_, _ = o.lib.FPDFPage_CloseAnnot(&requests.FPDFPage_CloseAnnot{Annotation: got.Annotation}) // freed with the document at the latest
	}()
	kind, err := o.lib.FPDFAnnot_GetSubtype(&requests.FPDFAnnot_GetSubtype{Annotation: got.Annotation})
	if err != nil {
		return false, onlyTraps(err)
	}
	switch kind.Subtype {
	case enums.FPDF_ANNOT_SUBTYPE_WIDGET, enums.FPDF_ANNOT_SUBTYPE_FREETEXT, enums.FPDF_ANNOT_SUBTYPE_STAMP:
	default:
		return false, nil
	}
	flags, err := o.lib.FPDFAnnot_GetFlags(&requests.FPDFAnnot_GetFlags{Annotation: got.Annotation})
	return err == nil && flags.Flags&hiddenFlags == 0, onlyTraps(err)
}
