package annotate

import (
	"errors"
	"fmt"
	"slices"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/server/internal/files/pdffont"
	"phonghop/shared/domain/ink"
)

// sheet is the PDF page for one sheet of an ink.Paper.
type sheet struct {
	dict   types.Dict
	ref    types.IndirectRef
	view   pageTransform // from the coordinates of the whole paper
	annots types.Array
}

// BlankPagesAfter returns how many pages Write inserts after a page of the given displayed size.
func BlankPagesAfter(page int, width, height float64, strokes []Stroke) int {
	var private []ink.Stroke
	for _, s := range strokes {
		if s.Page == page && !s.StaysOnPage {
			private = append(private, s.Stroke)
		}
	}
	return ink.PaperFor(width, height, private).BlankPages
}

// annotatePage writes the strokes of one page, with its margin and its blank pages.
func (w *annotationWriter) annotatePage(number int, strokes []Stroke) error {
	dict, ref, inherited, err := w.ctx.PageDict(noDeadline, number, false)
	if err != nil {
		return err
	}

	annots, err := w.ctx.DereferenceArray(dict["Annots"])
	if err != nil {
		return err
	}

	on := &sheet{dict: dict, ref: *ref, view: newPageTransform(inherited), annots: slices.Clone(annots)}
	w.changedPages = append(w.changedPages, ref.ObjectNumber.Value())
	_, width, height := PageMatrix(inherited)

	paper := ink.Paper{Width: width, Height: height, BlankPages: BlankPagesAfter(number, width, height, strokes)}
	bySheet := make([][]Stroke, paper.BlankPages+1)
	usesMargin := map[int]bool{}
	for _, s := range strokes {
		b := s.Bounds().Grow(-0.1) // packing may round a note's edge over that of its sheet
		for n := paper.SheetAt(b.MinY); n <= paper.SheetAt(b.MaxY) && s.Tool != ink.BlankPage; n++ {
			bySheet[n] = append(bySheet[n], s)
			usesMargin[n] = usesMargin[n] || (b.MaxX > width+2 && !s.StaysOnPage)
		}
	}

	for n, all := range bySheet {
		paper.HasMargin = usesMargin[n]
		if n > 0 {
			on, err = w.insertBlankPage(on, paper.Sheet(n))
		} else if paper.HasMargin {
			err = w.widen(on, paper)
		}

		if err != nil {
			return err
		}
		if err := w.addAnnotations(on, all); err != nil {
			return err
		}
	}

	return nil
}

// widen adds the margin to a page. Content that lay outside the page stays invisible.
func (w *annotationWriter) widen(page *sheet, paper ink.Paper) error {
	visible := page.view.transformBox(ink.Box{MaxX: paper.Width, MaxY: paper.Height})
	whole := paper.Sheet(0)

	// The clip is set outside any q, so that a surplus Q in the document cannot remove it.
	clip, err := pdffont.AddStream(w.ctx, []byte(formatRectangle(visible)+" W n\n"), nil)
	if err != nil {
		return err
	}

	contents, err := w.ctx.Dereference(page.dict["Contents"])
	if err != nil {
		return err
	}

	streams, isArray := contents.(types.Array)
	if !isArray && contents != nil {
		streams = types.Array{page.dict["Contents"]}
	}

	page.dict["Contents"] = append(types.Array{*clip}, streams...)
	page.dict["MediaBox"] = page.view.toPDFRect(whole)
	page.dict["CropBox"] = page.view.toPDFRect(whole)

	for _, key := range []string{"BleedBox", "TrimBox", "ArtBox", "Thumb"} {
		delete(page.dict, key)
	}

	whole.MinX = paper.Width
	return w.hideCroppedAnnotations(page, visible, page.view.transformBox(whole))
}

// hideCroppedAnnotations keeps the document's own annotations, which ignore the clip, out of the margin. It removes those
// that were invisible, and covers the cropped part of others. The boxes are in user space.
func (w *annotationWriter) hideCroppedAnnotations(page *sheet, visible, margin ink.Box) error {
	needsCover := false
	page.annots = slices.DeleteFunc(page.annots, func(o types.Object) bool {
		a, _ := w.ctx.DereferenceDict(o) // viewers ignore what is not a dictionary with a rectangle
		corners, _ := w.ctx.DereferenceArray(a["Rect"])
		if len(corners) != 4 || a["Subtype"] == types.Name("Popup") {
			return false
		}

		rect, err := w.ctx.RectForArray(corners)
		if err != nil {
			return false
		}

		var b ink.Box
		b.MinX, b.MinY, b.MaxX, b.MaxY = normalizeRect(rect)
		isInMargin := b.Overlaps(margin.Grow(-1))
		needsCover = needsCover || (isInMargin && b.Overlaps(visible))

		return isInMargin && !b.Overlaps(visible)
	})

	if !needsCover {
		return nil
	}

	const printedAndLocked = 4 | 64 | 128
	rect := types.NewNumberArray(margin.MinX, margin.MinY, margin.MaxX, margin.MaxY)

	form, err := w.newFormXObject([]byte("1 g "+formatRectangle(margin)+" f"), rect, types.Dict{}, false)
	if err != nil {
		return err
	}

	cover, err := w.ctx.IndRefForNewObject(types.Dict{"Type": types.Name("Annot"), "Subtype": types.Name("Stamp"), "Rect": rect,
		"NM": pdfString(marginCoverID), "F": types.Integer(printedAndLocked), "AP": types.Dict{"N": *form}})
	if err == nil {
		page.annots = append(page.annots, *cover)
	}

	return err
}

func formatRectangle(b ink.Box) string {
	return fmt.Sprintf("%s %s %s %s re",
		formatNumber(b.MinX), formatNumber(b.MinY), formatNumber(b.MaxX-b.MinX), formatNumber(b.MaxY-b.MinY))
}

var errPageTree = errors.New("the page tree is damaged")

// insertBlankPage inserts an upright page that shows an area of the paper.
func (w *annotationWriter) insertBlankPage(after *sheet, area ink.Box) (*sheet, error) {
	view := pageTransform{1, 0, 0, -1, 0, area.MaxY}
	dict := types.Dict{"Type": types.Name("Page"), "Parent": after.dict["Parent"], "Resources": types.Dict{},
		"MediaBox": view.toPDFRect(area), "CropBox": view.toPDFRect(area), "Rotate": types.Integer(0), sheetDictKey: types.Boolean(true)}
	if unit, ok := after.dict["UserUnit"]; ok {
		dict["UserUnit"] = unit
	}

	ref, err := w.ctx.IndRefForNewObject(dict)
	if err != nil {
		return nil, err
	}

	parent, _ := w.ctx.DereferenceDict(dict["Parent"]) // after an error, the page is not found
	kids, _ := w.ctx.DereferenceArray(parent["Kids"])

	at := slices.Index(kids, types.Object(after.ref))
	if at < 0 {
		return nil, errPageTree
	}

	parent["Kids"] = slices.Insert(slices.Clone(kids), at+1, types.Object(*ref))
	return &sheet{dict: dict, ref: *ref, view: view}, w.countNewPage(dict)
}

// countNewPage adds 1 to the page count of each ancestor of a page.
func (w *annotationWriter) countNewPage(node types.Dict) error {
	const maxDepth = 100
	w.ctx.PageCount++
	for range maxDepth {
		parent := node.IndirectRefEntry("Parent")
		if parent == nil {
			return nil
		}

		node, _ = w.ctx.DereferenceDict(*parent) // after an error, there is no count
		count, err := w.ctx.DereferenceInteger(node["Count"])
		if err != nil || count == nil {
			break
		}

		node["Count"] = *count + 1
		w.changedPages = append(w.changedPages, parent.ObjectNumber.Value())
	}

	return errPageTree
}
