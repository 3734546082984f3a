package pdf

import (
	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/structs"
)

// pdfium draws form fields, including the seals of digital signatures, only through its form-filling module. This
// package uses that module only to draw the fields. Actions in the document never run.

// initForm prepares the form fields of a page. It returns an empty handle if the page has no annotations.
func (o *openFile) initForm(page requests.Page) (references.FPDF_FORMHANDLE, error) {
	annots, err := o.pdfium.FPDFPage_GetAnnotCount(&requests.FPDFPage_GetAnnotCount{Page: page})
	if err != nil || annots.Count == 0 {
		return "", ignoreUnlessWasmTrap(err)
	}

	if o.form == "" {
		created, err := o.pdfium.FPDFDOC_InitFormFillEnvironment(&requests.FPDFDOC_InitFormFillEnvironment{
			Document:     o.doc,
			FormFillInfo: noopFormCallbacks(),
		})
		if err != nil {
			return "", ignoreUnlessWasmTrap(err)
		}
		o.form = created.FormHandle
	}

	_, err = o.pdfium.FORM_OnAfterLoadPage(&requests.FORM_OnAfterLoadPage{Page: page, FormHandle: o.form})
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

// hiddenAnnotationFlags are the annotation flags that hide an annotation on screen.
const hiddenAnnotationFlags = enums.FPDF_ANNOT_FLAG_INVISIBLE | enums.FPDF_ANNOT_FLAG_HIDDEN | enums.FPDF_ANNOT_FLAG_NOVIEW

// flattenAnnotationText merges form fields, stamps and text notes into the page content, so that text extraction
// includes them. Characters at index contentChars and later come from these annotations. If merged is true, *ref was
// replaced with a modified copy of the page, which stays in memory until the file is closed.
func (o *openFile) flattenAnnotationText(ref *requests.Page) (contentChars int, merged bool, err error) {
	page := *ref
	contentChars = maxCharsReadPerPage
	if _, err := o.initForm(page); err != nil { // generates missing appearances
		return contentChars, false, err
	}

	annots, err := o.pdfium.FPDFPage_GetAnnotCount(&requests.FPDFPage_GetAnnotCount{Page: page})
	if err != nil || annots.Count == 0 || annots.Count > maxAnnotationsReadPerPage {
		return contentChars, false, ignoreUnlessWasmTrap(err)
	}

	var other []int
	for i := range annots.Count {
		written, err := o.hasVisibleText(page, i)
		if err != nil {
			return contentChars, false, err
		}
		if !written {
			other = append(other, i)
		}
	}

	if len(other) == annots.Count {
		return contentChars, false, nil
	}
	if page, err = o.copyPage(page); err != nil {
		return contentChars, true, ignoreUnlessWasmTrap(err)
	}

	*ref = page
	if contentChars, err = o.countChars(page); err != nil {
		return contentChars, true, err
	}

	for i := len(other) - 1; i >= 0; i-- {
		_, err := o.pdfium.FPDFPage_RemoveAnnot(&requests.FPDFPage_RemoveAnnot{Page: page, Index: other[i]})
		if isWasmTrap(err) {
			return contentChars, true, err
		}
	}

	_, err = o.pdfium.FPDFPage_Flatten(&requests.FPDFPage_Flatten{Page: page, Usage: requests.FPDFPage_FlattenUsageNormalDisplay})
	return contentChars, true, ignoreUnlessWasmTrap(err)
}

// copyPage copies a page into a new document. The copy has its own /Resources, also if the page inherits them from the
// page tree. Flattening gives a page without its own /Resources an empty dictionary, which hides the inherited fonts.
func (o *openFile) copyPage(page requests.Page) (requests.Page, error) {
	created, err := o.pdfium.FPDF_CreateNewDocument(&requests.FPDF_CreateNewDocument{})
	if err != nil {
		return page, err
	}

	_, err = o.pdfium.FPDF_ImportPagesByIndex(&requests.FPDF_ImportPagesByIndex{
		Source:      o.doc,
		Destination: created.Document,
		PageIndices: []int{page.ByIndex.Index},
	})

	return requests.Page{ByIndex: &requests.PageByIndex{Document: created.Document}}, err
}

// countChars returns the number of characters in the page content.
func (o *openFile) countChars(page requests.Page) (int, error) {
	loaded, err := o.pdfium.FPDFText_LoadPage(&requests.FPDFText_LoadPage{Page: page})
	if err != nil {
		return 0, err
	}

	count, err := o.pdfium.FPDFText_CountChars(&requests.FPDFText_CountChars{TextPage: loaded.TextPage})
	_, closeErr := o.pdfium.FPDFText_ClosePage(&requests.FPDFText_ClosePage{TextPage: loaded.TextPage})
	if err != nil {
		return 0, err
	}
	if closeErr != nil {
		return 0, closeErr
	}

	return count.Count, nil
}

// hasVisibleText reports whether the annotation at the given index can show text on the page.
func (o *openFile) hasVisibleText(page requests.Page, at int) (bool, error) {
	got, err := o.pdfium.FPDFPage_GetAnnot(&requests.FPDFPage_GetAnnot{Page: page, Index: at})
	if err != nil {
		return false, ignoreUnlessWasmTrap(err)
	}
	defer func() {
		// freed with the document at the latest
		_, _ = o.pdfium.FPDFPage_CloseAnnot(&requests.FPDFPage_CloseAnnot{Annotation: got.Annotation})
	}()

	kind, err := o.pdfium.FPDFAnnot_GetSubtype(&requests.FPDFAnnot_GetSubtype{Annotation: got.Annotation})
	if err != nil {
		return false, ignoreUnlessWasmTrap(err)
	}

	switch kind.Subtype {
	case enums.FPDF_ANNOT_SUBTYPE_WIDGET, enums.FPDF_ANNOT_SUBTYPE_FREETEXT, enums.FPDF_ANNOT_SUBTYPE_STAMP:
	default:
		return false, nil
	}

	flags, err := o.pdfium.FPDFAnnot_GetFlags(&requests.FPDFAnnot_GetFlags{Annotation: got.Annotation})
	return err == nil && flags.Flags&hiddenAnnotationFlags == 0, ignoreUnlessWasmTrap(err)
}
