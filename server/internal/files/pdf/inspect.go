package pdf

import (
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/files/document"
)

// a4Size is the size reported for a page that cannot be read, if readable pages follow that page.
var a4Size = document.Size{W: 595.28, H: 841.89}

// inspect reads page sizes, title, permissions, outline and comments. It skips damaged metadata, and refuses a document with no
// readable page.
func (e *engine) inspect(path string) (*document.Info, error) {
	var info document.Info
	if e.currentFile != nil && e.currentFile.isCompleted { // it has lost its permissions
		e.close()
	}

	err := e.withOpenFile(path, func(o *openFile) error {
		var err error
		if info.PageSizes, err = o.readPageSizes(); err != nil {
			return err
		}

		if title, err := o.pdfium.FPDF_GetMetaText(&requests.FPDF_GetMetaText{Document: o.doc, Tag: "Title"}); err == nil {
			info.Title = document.CleanTitle(title.Value)
		} else if isWasmTrap(err) {
			return err
		}

		rights, err := o.pdfium.FPDF_GetDocPermissions(&requests.FPDF_GetDocPermissions{Document: o.doc})
		if isWasmTrap(err) {
			return err
		}

		info.NoCopy = err == nil && !rights.CopyOrExtractText
		walk := outlineCollector{file: o, pageCount: len(info.PageSizes)}
		if err := walk.addChildren(nil, 0); isWasmTrap(err) {
			return err
		}

		info.Outline = walk.entries
		if err := e.addComments(o, &info); err != nil {
			return err
		}

		info.MissingGlyphs, err = o.hasMissingGlyphs()
		return err
	})
	if err != nil {
		return nil, err
	}

	return &info, nil
}

// readPageSizes returns the size of every page. Pages missing at the end of the page tree are not counted.
func (o *openFile) readPageSizes() ([]document.Size, error) {
	sizes := make([]document.Size, 0, o.pageCount)
	readable := 0
	var first error
	for n := 1; n <= o.pageCount; n++ {
		size, err := o.pageSize(n)
		switch {
		case err == nil:
			readable = n
		case isWasmTrap(err):
			return nil, err
		default:
			size = a4Size
			if first == nil {
				first = err
			}
		}

		sizes = append(sizes, size)
	}

	if readable == 0 {
		return nil, document.Refuse(document.CodeBroken, "no page can be opened: %v", first)
	}

	return sizes[:readable], nil
}

type outlineCollector struct {
	file      *openFile
	pageCount int
	entries   []document.OutlineEntry
}

// addChildren adds the outline entries below parent. Limits on the number of entries and on the depth prevent an
// endless loop if a damaged outline has a cycle.
func (w *outlineCollector) addChildren(parent *references.FPDF_BOOKMARK, level int) error {
	if level >= document.MaxOutlineLevel {
		return nil
	}

	lib := w.file.pdfium
	doc := w.file.doc

	child, err := lib.FPDFBookmark_GetFirstChild(&requests.FPDFBookmark_GetFirstChild{Document: doc, Bookmark: parent})
	if err != nil {
		return err
	}

	for bookmark := child.Bookmark; bookmark != nil && len(w.entries) < document.MaxOutlineEntries; {
		if err := w.add(*bookmark, level); err != nil {
			return err
		}
		if err := w.addChildren(bookmark, level+1); err != nil {
			return err
		}

		next, err := lib.FPDFBookmark_GetNextSibling(&requests.FPDFBookmark_GetNextSibling{Document: doc, Bookmark: *bookmark})
		if err != nil {
			return err
		}

		bookmark = next.Bookmark
	}

	return nil
}

func (w *outlineCollector) add(bookmark references.FPDF_BOOKMARK, level int) error {
	lib := w.file.pdfium
	doc := w.file.doc

	title, err := lib.FPDFBookmark_GetTitle(&requests.FPDFBookmark_GetTitle{Bookmark: bookmark})
	if err != nil {
		return err
	}

	entry := document.OutlineEntry{Title: document.CleanTitle(title.Title), Level: level}
	dest, err := lib.FPDFBookmark_GetDest(&requests.FPDFBookmark_GetDest{Document: doc, Bookmark: bookmark})
	if err != nil {
		return err
	}

	if dest.Dest != nil {
		at, err := lib.FPDFDest_GetDestPageIndex(&requests.FPDFDest_GetDestPageIndex{Document: doc, Dest: *dest.Dest})
		if err != nil {
			return err
		}
		if at.Index >= 0 && at.Index < w.pageCount {
			entry.Page = at.Index + 1
		}
	}

	w.entries = append(w.entries, entry)
	return nil
}
