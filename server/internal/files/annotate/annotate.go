// Package annotate writes ink strokes into PDF files as standard annotations, and reads the annotations of any program.
// A [File] lists their comments, draws those that lack an appearance, and converts them to strokes.
//
// Each annotation has its own appearance stream, so all viewers show the same lines as the tablets, even on rotated or
// cropped pages. Input files are untrusted: call this package only in a worker process with time and memory limits.
package annotate

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/pdfcpu/pdfcpu/pkg/api"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/assets/fonts"
	"phonghop/server/internal/files/pdffont"
	"phonghop/shared/domain/ink"
	"phonghop/shared/notetext"
)

// ErrCannotAnnotate means that the file cannot be rewritten, although it may still be readable.
var ErrCannotAnnotate = errors.New("annotate: cannot write file with annotations")

// MaxStrokes limits the strokes in one export.
const MaxStrokes = 20_000

// noDeadline is the context passed to the pdfcpu library. The context needs no deadline: this code runs in a worker
// process, and the server kills a worker that takes too long.
var noDeadline = context.Background()

// Stroke is an ink stroke with its author.
type Stroke struct {
	ink.Stroke
	// AuthorName is the author's name, shown in PDF viewers.
	AuthorName string `json:"author_name,omitempty"`
	// Subject is a short note, such as the document version the stroke was drawn on.
	Subject string `json:"subject,omitempty"`
	// StaysOnPage means that the stroke never adds a margin or a blank page, as in a shared layer.
	StaysOnPage bool `json:"stays_on_page,omitempty"`
	// IsIcon means that a note's box holds only an icon, which opens its text. The text may have any length.
	IsIcon bool `json:"is_icon,omitempty"`
}

// strokeDictKey is the key of a custom entry in the annotation dictionary. The entry holds the original stroke.
const strokeDictKey = "PhonghopStroke"

// parsePDF parses a file with relaxed validation, so that every file that a PDF viewer can show can also be exported.
func parsePDF(src io.ReadSeeker) (ctx *model.Context, err error) {
	defer recoverAsError(&err)

	conf := model.NewStatelessConfiguration() // other configurations write to the home directory
	conf.ValidationMode = model.ValidationRelaxed

	ctx, err = api.ReadContext(noDeadline, src, conf)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrCannotAnnotate, err)
	}
	if err := ctx.EnsurePageCount(); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrCannotAnnotate, err)
	}

	return ctx, nil
}

// Write copies a PDF and adds the strokes as annotations. It skips invalid strokes and strokes on pages that do not
// exist. It widens the pages whose margin is used, and inserts blank pages (see ink.Paper).
// If the input file causes the failure, the error wraps ErrCannotAnnotate.
func Write(src io.ReadSeeker, out io.Writer, strokes []Stroke) (err error) {
	defer recoverAsError(&err)

	if len(strokes) > MaxStrokes {
		return fmt.Errorf("annotate: too many strokes: %d", len(strokes))
	}

	ctx, err := parsePDF(src)
	if err != nil {
		return err
	}

	signed, err := IsSigned(src)
	if err != nil {
		return err
	}

	w := newAnnotationWriter(ctx, signed)
	byPage := map[int][]Stroke{}
	if w.font, err = newNoteFont(strokes); err != nil {
		return err
	}

	for _, s := range strokes {
		if s.Page >= 1 && s.Page <= ctx.PageCount {
			byPage[s.Page] = append(byPage[s.Page], s)
		}
	}

	for _, page := range slices.Backward(slices.Sorted(maps.Keys(byPage))) { // blank pages renumber the pages after them
		if err := w.annotatePage(page, byPage[page]); err != nil {
			return fmt.Errorf("%w: page %d: %w", ErrCannotAnnotate, page, err)
		}
	}

	if signed {
		return w.writeIncremental(src, out)
	}
	if err := api.WriteContext(noDeadline, ctx, out); err != nil {
		return fmt.Errorf("%w: %w", ErrCannotAnnotate, err)
	}

	return nil
}

// newNoteFont returns the font subset for the notes among the strokes.
func newNoteFont(strokes []Stroke) (*pdffont.Subset, error) {
	var text strings.Builder
	shaped := map[uint16]bool{}
	for _, s := range strokes {
		if s.Tool == ink.Note && !s.IsIcon {
			text.WriteString(s.Text)
			for _, g := range slices.Concat(notetext.Glyphs(s.Stroke)...) {
				shaped[g.ID] = true
			}
		}
	}

	return pdffont.New(fonts.NotoSansRegular, text.String(), slices.Collect(maps.Keys(shaped))...)
}

// annotationWriter adds objects to a PDF file.
type annotationWriter struct {
	ctx  *model.Context
	font *pdffont.Subset
	// multiplyRef is created on first use. All annotations share it.
	multiplyRef          *types.IndirectRef
	firstNewObjectNumber int
	changedPages         []int // object numbers of pages and page tree nodes
}

func newAnnotationWriter(ctx *model.Context, isIncremental bool) *annotationWriter {
	if head, ok := ctx.FindTableEntryLight(0); ok && isIncremental {
		head.Offset = new(int64) // empty the free list, because an update has only the objects from firstNewObjectNumber on
	}
	return &annotationWriter{ctx: ctx, firstNewObjectNumber: *ctx.Size}
}

// addAnnotations appends annotations to a page or a blank page.
func (w *annotationWriter) addAnnotations(on *sheet, strokes []Stroke) error {
	dicts := map[string]types.Dict{}
	refs := map[string]types.IndirectRef{}
	for _, s := range strokes {
		a, err := w.buildAnnotation(s, on.view, on.ref)
		if err != nil {
			return err
		}
		if a == nil {
			continue
		}

		at, err := w.ctx.IndRefForNewObject(a)
		if err != nil {
			return err
		}

		on.annots = append(on.annots, *at)
		dicts[s.ID] = a
		refs[s.ID] = *at
	}

	for _, s := range strokes {
		// A reply is not shown on the page, so the note joins a group. A group has the text of its primary annotation
		// (ISO 32000-1, 12.5.6.2), so a highlight takes only one note.
		note := dicts[s.ID]
		highlight := dicts[s.AttachedTo]
		if note != nil && highlight != nil && highlight["Contents"] == nil {
			highlight["Contents"] = note["Contents"]
			note["IRT"] = refs[s.AttachedTo]
			note["RT"] = types.Name("Group")
		}
	}

	on.dict["Annots"] = on.annots
	return nil
}

// buildAnnotation returns the annotation dictionary of a stroke, or nil if nothing is visible.
func (w *annotationWriter) buildAnnotation(s Stroke, view pageTransform, page types.IndirectRef) (types.Dict, error) {
	points, err := ink.Unpack(s.Ink)
	if err != nil {
		return nil, nil //nolint:nilerr // invalid strokes are skipped
	}

	form, box, err := w.buildAppearanceStream(s, points, view)
	if err != nil || form == nil {
		return nil, err
	}

	strokeJSON, err := json.Marshal(s.Stroke)
	if err != nil {
		return nil, err
	}

	at := types.StringLiteral(types.DateString(s.Time()))
	d := types.Dict{
		"Type": types.Name("Annot"), "P": page, "Rect": view.toPDFRect(box), "NM": pdfString(s.ID), "T": pdfString(s.AuthorName),
		"M": at, "CreationDate": at, "F": types.Integer(4), // Print flag
		"C":  colourArray(s.RGB()),
		"AP": types.Dict{"N": *form}, strokeDictKey: pdfString(string(strokeJSON)),
	}
	if s.Text != "" {
		d["Contents"] = pdfString(s.Text)
	}
	if s.Subject != "" {
		d["Subj"] = pdfString(s.Subject)
	}

	w.setSubtype(d, s, points, view)
	return d, nil
}

// setSubtype sets the annotation subtype and its geometry entries.
func (w *annotationWriter) setSubtype(d types.Dict, s Stroke, points []ink.Point, view pageTransform) {
	border := types.Dict{"W": pdfNumber(s.Thickness()), "S": types.Name("S")}
	switch s.Tool {
	case ink.TextHighlight:
		d["Subtype"] = types.Name("Highlight")
		d["QuadPoints"] = quadPoints(points, view)
	case ink.Line, ink.Arrow:
		d["Subtype"] = types.Name("Line")
		d["L"] = view.applyAll(points...)
		d["BS"] = border
		if s.Tool == ink.Arrow {
			d["LE"] = types.Array{types.Name("None"), types.Name("OpenArrow")}
		}
	case ink.Rect:
		d["Subtype"] = types.Name("Square")
		d["BS"] = border
	case ink.Ellipse:
		d["Subtype"] = types.Name("Circle")
		d["BS"] = border
	case ink.Note:
		d["C"] = colourArray(ink.NoteBackground)
		if s.IsIcon {
			d["Subtype"] = types.Name("Text")
			d["Name"] = types.Name("Comment")
			return
		}
		d["Subtype"] = types.Name("FreeText")
		d["BS"] = types.Dict{"W": types.Integer(0)}
		d["DA"] = types.StringLiteral(fmt.Sprintf("/Helv %s Tf %s rg",
			formatNumber(s.Thickness()), formatRGB(notetext.TextColour(s.Stroke))))
	default:
		d["Subtype"], d["BS"] = types.Name("Ink"), border
		d["InkList"] = types.Array{view.applyAll(ink.SmoothPolyline(points, 0.1)...)}
		if s.Tool == ink.Highlighter { // for programs that draw it again from its points
			d["IT"] = types.Name("InkHighlight")
			d["BM"] = types.Name("Multiply")
		}
	}
}
