package signature

import (
	"slices"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/server/internal/files/document"
)

// Widget is the appearance of a signature on a page.
type Widget struct {
	Page      int // 1-based
	Index     int // 0-based, among the page's annotations
	Signature int // 0-based, in the order of signing
	// IsFilled means that it has a background colour and no appearance stream. Some viewers then fill its rectangle.
	IsFilled bool
}

// Renderer finds out what the appearances of signatures hide.
type Renderer interface {
	// FindHiddenWords takes the widgets of all signatures, in the order of signing. It returns those from the signature
	// first on that make letters unreadable which were readable before.
	FindHiddenWords(widgets []Widget, first int) ([]Widget, error)
}

// markHiddenWords reports a signature as changed if the appearance of a later one hides words.
func (r *revision) markHiddenWords(renderer Renderer, all []*foundSignature) error {
	first := 1 + slices.IndexFunc(all, func(s *foundSignature) bool { return s.SignedBytes > 0 })
	if first == 0 {
		return nil
	}

	hiding, err := r.findHiddenWords(renderer, all, first)
	for _, w := range hiding {
		for _, s := range all[:w.Signature] {
			if s.SignedBytes > 0 && s.HiddenOnPage == 0 {
				s.State = document.SignatureChanged
				s.HiddenOnPage = w.Page
			}
		}
	}

	return err
}

// findHiddenWords returns the widgets of all[first:] that hide words.
func (r *revision) findHiddenWords(renderer Renderer, all []*foundSignature, first int) ([]Widget, error) {
	signatureByObjectNumber := map[int]int{}
	for number, f := range r.fieldsByObjectNumber {
		// A field counts from the first valid signature that covers it, or else as the last. Its own byte range is only a claim.
		i := slices.IndexFunc(all, func(s *foundSignature) bool { return s.SignedBytes > 0 && s.coveredFields[number] })
		if i < 0 {
			i = len(all)
		}
		for widget, area := range f.drawnAreas {
			if area != 0 && f.value != nil && !isTimestamp(f.value) {
				signatureByObjectNumber[widget] = max(signatureByObjectNumber[widget], i) // several fields may claim it
			}
		}
	}

	var widgets []Widget
	for n, page := range r.appendPages(nil, r.root["Pages"], map[int]bool{}) {
		for index, o := range r.resolveArray(page["Annots"]) {
			ref, _ := o.(types.IndirectRef) // an annotation that is not an object of its own counts as content
			if i, ok := signatureByObjectNumber[ref.ObjectNumber.Value()]; ok {
				d := r.resolveDict(ref)
				widgets = append(widgets, Widget{
					Page:      n + 1,
					Index:     index,
					Signature: i,
					IsFilled:  d["AP"] == nil && r.resolveDict(d["MK"])["BG"] != nil,
				})
			}
		}
	}

	slices.SortStableFunc(widgets, func(a, b Widget) int { return a.Signature - b.Signature })
	if len(widgets) == 0 || widgets[len(widgets)-1].Signature < first {
		return nil, nil
	}

	return renderer.FindHiddenWords(widgets, first)
}

// appendPages appends the pages below a node of the page tree.
func (r *revision) appendPages(pages []types.Dict, node types.Object, seen map[int]bool) []types.Dict {
	d := r.resolveDict(node)
	if d["Kids"] == nil {
		return append(pages, d)
	}

	if ref, ok := node.(types.IndirectRef); ok {
		if seen[ref.ObjectNumber.Value()] {
			return pages
		}
		seen[ref.ObjectNumber.Value()] = true
	}

	for _, kid := range r.resolveArray(d["Kids"]) {
		pages = r.appendPages(pages, kid, seen)
	}

	return pages
}
