package pdf

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/document"
	"phonghop/server/internal/document/annotate"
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
}

// readMarkup returns the markup of the open file. It is empty if the file cannot be parsed.
func (e *engine) readMarkup(o *openFile) (*markup, error) {
	if m := e.markup; m != nil && m.path == o.path && isSameFile(m.stat, o.stat) {
		return m, nil
	}
	m := &markup{path: o.path, stat: o.stat}
	file, err := o.parseAnnotations()
	if isWasmTrap(err) {
		return nil, err
	}
	if e.markup = m; err == nil {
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

// readComments returns the comments of the whole file.
func (e *engine) readComments(o *openFile) ([]document.Comment, error) {
	if o.stat.Size() > maxMarkupFileBytes {
		return nil, nil
	}
	data := make([]byte, o.stat.Size())
	if _, err := o.file.ReadAt(data, 0); err != nil || !annotate.MayHaveMarkup(data) {
		return nil, err
	}
	m, err := e.readMarkup(o)
	if err != nil {
		return nil, err
	}
	return m.comments, nil
}

// prepareMarkup gives the annotations of a page their appearances. It may replace o.doc, so call it before pageRef. With
// wantsComments, it returns the page's comments.
func (e *engine) prepareMarkup(o *openFile, number int, wantsComments bool) ([]document.Comment, error) {
	hasMarkup, lacksAppearance, err := o.surveyMarkup(number)
	if err != nil || !lacksAppearance && (!hasMarkup || !wantsComments) {
		return nil, err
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
			o.doc, o.form, o.isCompleted = doc.Document, "", true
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
			if err != nil || kind.Subtype < enums.FPDF_ANNOT_SUBTYPE_TEXT || kind.Subtype > enums.FPDF_ANNOT_SUBTYPE_INK || kind.Subtype == enums.FPDF_ANNOT_SUBTYPE_LINK {
				return err
			}
			has := func(key string) bool {
				got, err := o.pdfium.FPDFAnnot_HasKey(&requests.FPDFAnnot_HasKey{Annotation: a, Key: key})
				return err == nil && got.HasKey
			}
			hasMarkup, lacksAppearance = true, !has("AP") || has(annotate.GeneratedKey)
			return nil
		})
		if isWasmTrap(err) {
			return false, false, err
		}
	}
	return hasMarkup, lacksAppearance, nil
}

// ReadMarks converts the annotations of an annotated copy of file to strokes; see annotate.File.MarksOn. It returns a
// *document.Refusal if the copy cannot be read, with protocol.CodeNotACopy if it has other pages or other words.
func (p *Pool) ReadMarks(ctx context.Context, file, annotated string) (protocol.ImportedNotes, error) {
	annotated, err := filepath.Abs(annotated)
	if err != nil {
		return protocol.ImportedNotes{}, err
	}
	res, _, err := p.call(ctx, request{Op: opMarks, File: file, AnnotatedFile: annotated})
	return res.Marks, err
}

// readMarks handles opMarks.
func (e *engine) readMarks(req request) (marks protocol.ImportedNotes, err error) {
	defer func() { e.close(); e.markup = nil }() // the copy is deleted
	var files [2]*annotate.File
	for i, path := range []string{req.File, req.AnnotatedFile} {
		e.close() // rendering may have changed the annotations
		if err := e.withOpenFile(path, func(o *openFile) (err error) { files[i], err = o.parseAnnotations(); return err }); err != nil {
			return marks, err
		}
	}
	marks, pages, err := files[1].MarksOn(files[0])
	if errors.Is(err, annotate.ErrOtherDocument) {
		return marks, document.Refuse(protocol.CodeNotACopy, "its pages differ")
	} else if err != nil {
		return marks, document.Refuse(document.CodeBroken, "%v", document.FirstLine(err))
	}
	sample := []int{1}
	if n := len(marks.Strokes); n > 0 {
		sample = slices.Compact([]int{1, marks.Strokes[0].Page, marks.Strokes[n-1].Page})
	}
	for _, page := range sample {
		if err := e.compareWords(req, page, pages[page-1]); err != nil {
			return protocol.ImportedNotes{}, err
		}
	}
	return marks, nil
}

// compareWords refuses a page of the copy that lacks a tenth of the original's words at their places.
func (e *engine) compareWords(req request, page, pageOfCopy int) error {
	const tolerance = 3 // points
	original, err := e.extractText(req.File, page)
	if err != nil {
		return err
	}
	annotated, err := e.extractText(req.AnnotatedFile, pageOfCopy)
	if err != nil {
		return err
	}
	tops, total, missing := map[string][]float32{}, 0, 0
	for _, line := range annotated.Lines {
		for _, w := range line.Words {
			tops[w.Text] = append(tops[w.Text], w.Box.Y)
		}
	}
	for _, line := range original.Lines {
		for _, w := range line.Words {
			if total++; !slices.ContainsFunc(tops[w.Text], func(y float32) bool { return max(y-w.Box.Y, w.Box.Y-y) < tolerance }) {
				missing++
			}
		}
	}
	if 10*missing > total+20 { // a note that is typed over a line can join its words
		return document.Refuse(protocol.CodeNotACopy, "page %d has other words", page)
	}
	return nil
}
