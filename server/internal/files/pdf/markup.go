package pdf

import (
	"bytes"
	"context"
	"errors"
	"image"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/structs"

	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/pdf/legibility"
	"phonghop/shared/protocol"
)

// maxMarkupFileBytes is the size of the largest file whose annotations are read. pdfium exposes too little of them, so
// the file is parsed a second time. In a larger file, pdfium draws what it can.
const maxMarkupFileBytes = 64 << 20

// markup is what package annotate has found in one file. It outlives the pdfium instance.
type markup struct {
	path      string
	stat      os.FileInfo
	comments  []document.Comment
	completed []byte // the file with all appearances; nil if it lacks none
	isUnread  bool   // the file is too large, too slow or too damaged to be parsed
}

// markupMode selects the behaviour of a worker when a request needs markup that it has not read yet.
type markupMode int

const (
	reportMarkup markupMode = iota // fail with errNeedsMarkup
	parseMarkup
	skipMarkup
)

// errNeedsMarkup never leaves the Pool.
var errNeedsMarkup = &document.Refusal{Code: "needs_markup"}

// runWithMarkup is like run, but repeats a request without the file's markup if it fails with it. A document must stay
// readable if parsing its annotations exceeds a worker's limits. Requests that need no markup are not repeated.
func (p *Pool) runWithMarkup(s *workerSlot, req request) (response, []byte, error) {
	if _, isUnreadable := p.unreadableMarkup.Load(req.File); isUnreadable {
		req.Markup = skipMarkup
	}

	res, body, err := p.run(s, req)
	if !errors.Is(err, errNeedsMarkup) {
		return res, body, err
	}

	req.Markup = parseMarkup
	res, body, err = p.run(s, req)

	limits := []document.Code{document.CodeTimeout, document.CodeNeedsTooMuchMemory, document.CodeBroken}
	if refusal, ok := errors.AsType[*document.Refusal](err); !ok || !slices.Contains(limits, refusal.Code) {
		return res, body, err
	}

	req.Markup = skipMarkup
	if res, body, err = p.run(s, req); err == nil {
		p.unreadableMarkup.Store(req.File, true)
	}

	return res, body, err
}

// readMarkup returns the markup of the open file.
func (e *engine) readMarkup(o *openFile) (*markup, error) {
	switch m := e.markup; {
	case e.markupMode == skipMarkup:
		return &markup{isUnread: true}, nil
	case m != nil && m.path == o.path && isSameFile(m.stat, o.stat):
		return m, nil
	case e.markupMode == reportMarkup:
		return nil, errNeedsMarkup
	}

	file, err := o.parseAnnotations()
	if isWasmTrap(err) {
		return nil, err
	}

	m := &markup{path: o.path, stat: o.stat, isUnread: err != nil}
	e.markup = m
	if err == nil {
		var completed bytes.Buffer
		m.comments = file.Comments()
		if written, err := file.AddAppearances(&completed); written && err == nil {
			m.completed = completed.Bytes()
		}
	}

	return m, nil
}

// parseAnnotations parses a copy that pdfium saves, because pdfium reads encrypted and damaged files.
func (o *openFile) parseAnnotations() (*annotate.File, error) {
	if o.stat.Size() > maxMarkupFileBytes {
		return nil, document.Refuse(document.CodeTooLarge, "more than %d bytes", maxMarkupFileBytes)
	}
	var saved bytes.Buffer
	if err := o.saveUnencrypted(&saved); err != nil {
		return nil, err
	}
	return annotate.Open(bytes.NewReader(saved.Bytes()))
}

func (o *openFile) saveUnencrypted(w io.Writer) error {
	_, err := o.pdfium.FPDF_SaveAsCopy(&requests.FPDF_SaveAsCopy{Document: o.doc, Flags: requests.SaveFlagRemoveSecurity, FileWriter: w})
	return err
}

// addComments adds the comments of the whole file to info.
func (e *engine) addComments(o *openFile, info *document.Info) error {
	// Of a larger file, the end is searched, because PDF programs append their annotations.
	data := make([]byte, min(o.stat.Size(), maxMarkupFileBytes))
	if _, err := o.file.ReadAt(data, o.stat.Size()-int64(len(data))); err != nil || !annotate.MayHaveMarkup(data) {
		return err
	}

	m, err := e.readMarkup(o)
	if err == nil {
		info.Comments = document.LimitComments(m.comments)
		info.CommentCount = len(m.comments)
		info.CommentsUnread = m.isUnread
	}

	return err
}

// prepareMarkup gives the annotations of a page their appearances. It may replace o.doc, so call it before pageRef. With
// wantsComments, it returns the page's comments.
func (e *engine) prepareMarkup(o *openFile, number int, wantsComments bool) ([]document.Comment, error) {
	hasMarkup, lacksAppearance, err := o.surveyMarkup(number)
	if err != nil {
		return nil, err
	}

	needsComments := hasMarkup && wantsComments
	if !lacksAppearance && !needsComments {
		return nil, nil
	}

	m, err := e.readMarkup(o)
	if err != nil {
		return nil, err
	}

	if lacksAppearance && m.completed != nil && !o.isCompleted {
		doc, err := o.pdfium.FPDF_LoadMemDocument(&requests.FPDF_LoadMemDocument{Data: &m.completed})
		if isWasmTrap(err) {
			return nil, err
		} else if err == nil { // the old document is freed with the instance
			o.doc = doc.Document
			o.form = ""
			o.isCompleted = true
		}
	}

	return slices.DeleteFunc(slices.Clone(m.comments), func(c document.Comment) bool { return c.Page != number }), nil
}

// surveyMarkup reports whether a page has markup annotations, and whether one of them has no appearance of its own.
func (o *openFile) surveyMarkup(number int) (hasMarkup, lacksAppearance bool, err error) {
	page, err := o.pageRef(number)
	if err != nil {
		return false, false, err
	}

	annots, err := o.pdfium.FPDFPage_GetAnnotCount(&requests.FPDFPage_GetAnnotCount{Page: page})
	if err != nil {
		return false, false, ignoreUnlessWasmTrap(err)
	}

	for i := 0; i < min(annots.Count, maxAnnotationsReadPerPage) && !lacksAppearance; i++ {
		err := o.withAnnotation(number, i, func(_ requests.Page, a references.FPDF_ANNOTATION) error {
			kind, err := o.pdfium.FPDFAnnot_GetSubtype(&requests.FPDFAnnot_GetSubtype{Annotation: a})
			if err != nil || kind.Subtype < enums.FPDF_ANNOT_SUBTYPE_TEXT || kind.Subtype > enums.FPDF_ANNOT_SUBTYPE_SOUND ||
				kind.Subtype == enums.FPDF_ANNOT_SUBTYPE_LINK || kind.Subtype == enums.FPDF_ANNOT_SUBTYPE_POPUP {
				return err
			}

			has := func(key string) bool {
				got, err := o.pdfium.FPDFAnnot_HasKey(&requests.FPDFAnnot_HasKey{Annotation: a, Key: key})
				return err == nil && got.HasKey
			}
			hasMarkup = true
			lacksAppearance = !has("AP") || has(annotate.GeneratedKey)

			return nil
		})
		if isWasmTrap(err) {
			return false, false, err
		}
	}

	return hasMarkup, lacksAppearance, nil
}

// ReadMarks converts the annotations of an annotated copy of file to strokes; see annotate.File.MarksOn. distance is the number of pixels
// in which the marked pages of the two differ, without their annotations. It returns a *document.Refusal if the copy cannot be read,
// with protocol.CodeNotACopy if it has other pages, or lacks words or ink of the file.
func (p *Pool) ReadMarks(ctx context.Context, file, annotated string) (marks protocol.ImportedNotes, distance int, err error) {
	if annotated, err = filepath.Abs(annotated); err != nil {
		return marks, 0, err
	}
	res, _, err := p.call(ctx, request{Op: opMarks, File: file, AnnotatedFile: annotated})
	return res.Marks, res.Distance, err
}

// maxComparedPages limits the marked pages that readMarks compares.
const maxComparedPages = 60

// readMarks handles opMarks.
func (e *engine) readMarks(req request) (marks protocol.ImportedNotes, distance int, err error) {
	defer e.close() // the copy is deleted

	var files [2]*annotate.File
	for i, path := range []string{req.File, req.AnnotatedFile} {
		e.close() // rendering may have changed the annotations
		if err := e.withOpenFile(path, func(o *openFile) (err error) {
			files[i], err = o.parseAnnotations()
			return err
		}); err != nil {
			return marks, 0, err
		}
	}

	marks, pages, err := files[1].MarksOn(files[0])
	if errors.Is(err, annotate.ErrOtherDocument) {
		return marks, 0, document.Refuse(protocol.CodeNotACopy, "its pages differ")
	} else if err != nil {
		return marks, 0, document.Refuse(document.CodeBroken, "%v", document.FirstLine(err))
	}

	marked := []int{1}
	for _, s := range marks.Strokes {
		marked = append(marked, s.Page)
	}

	marked = slices.Compact(marked)
	for _, page := range marked[:min(len(marked), maxComparedPages)] {
		pixels, err := e.comparePages(req, page, pages[page-1])
		if err == nil && pixels > 0 {
			err = e.compareWords(req, page, pages[page-1].Number)
		}
		if err != nil {
			return protocol.ImportedNotes{}, 0, err
		}
		distance += pixels
	}

	return marks, distance, nil
}

// compareWords refuses a page of the copy that lacks a word of the original's. It may have more, from its annotations, or none at all.
func (e *engine) compareWords(req request, number, numberInCopy int) error {
	original, err := e.extractText(req.File, number)
	if err != nil {
		return err
	}
	copied, err := e.extractText(req.AnnotatedFile, numberInCopy)
	if err != nil || len(copied.Lines) == 0 {
		return err
	}

	counts := map[string]int{}
	for _, word := range copied.WordTexts() {
		counts[word]++
	}
	for _, word := range original.WordTexts() {
		counts[word]--
		if counts[word] < 0 {
			return document.Refuse(protocol.CodeNotACopy, "page %d has other words", number)
		}
	}
	return nil
}

// comparePages returns the number of pixels in which a page of the copy differs from the original's. It refuses one that does not look
// like it.
func (e *engine) comparePages(req request, number int, ofCopy annotate.CopyPage) (pixels int, err error) {
	const longSidePixels = 1200
	var images [2]*image.Gray

	var visible *structs.FPDF_FS_RECTF
	region := renderRegion{withoutAnnotations: true}
	scale := 0.0
	for i, path := range []string{req.File, req.AnnotatedFile} {
		err := e.withOpenFile(path, func(o *openFile) (err error) {
			n := []int{number, ofCopy.Number}[i]
			if region.page, err = o.pageRef(n); err == nil && ofCopy.SharesUserSpace {
				visible, err = o.cropUnrotated(region.page, visible)
			}

			size, sizeErr := o.pageSize(n)
			if err := errors.Join(err, sizeErr); err != nil {
				return err
			}

			toPixels := func(points float32) int { return max(1, int(math.Round(float64(points)*scale))) }
			if i == 0 { // the copy may be wider, by our margin
				scale = longSidePixels / float64(max(size.W, size.H))
				region.rect = document.Rect{W: toPixels(size.W), H: toPixels(size.H)}
			}

			region.pageW = toPixels(size.W)
			region.pageH = toPixels(size.H)
			images[i], err = o.renderGray(region)
			return err
		})
		if err != nil {
			return 0, err
		}
	}

	if !legibility.KeepsInk(images[0], images[1]) {
		return 0, document.Refuse(protocol.CodeNotACopy, "page %d has other content", number)
	}

	const minDifference = 96 // of 255; a smaller one may come from another compression
	for i, a := range images[0].Pix {
		if b := images[1].Pix[i]; max(a, b)-min(a, b) >= minDifference {
			pixels++
		}
	}
	return pixels, nil
}

// cropUnrotated removes a page's rotation and crops it to a box, in memory. It returns the box, which defaults to the visible one.
func (o *openFile) cropUnrotated(page requests.Page, box *structs.FPDF_FS_RECTF) (*structs.FPDF_FS_RECTF, error) {
	if box == nil {
		got, err := o.pdfium.FPDF_GetPageBoundingBox(&requests.FPDF_GetPageBoundingBox{Page: page})
		if err != nil {
			return nil, err
		}
		box = &got.Rect
	}

	_, err := o.pdfium.FPDFPage_SetCropBox(&requests.FPDFPage_SetCropBox{
		Page:   page,
		Left:   box.Left,
		Bottom: box.Bottom,
		Right:  box.Right,
		Top:    box.Top,
	})
	if err != nil {
		return box, err
	}

	_, err = o.pdfium.FPDFPage_SetRotation(&requests.FPDFPage_SetRotation{Page: page})
	return box, err
}
