package api

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/export"
	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/notesummary"
	"phonghop/shared/notetext"
	"phonghop/shared/protocol"
)

// Annotator writes a modified copy of a PDF, with annotations or a signature added, or pages rotated. It returns a
// *document.Refusal if the file cannot be rewritten.
type Annotator interface {
	signing.Worker
	export.Worker
	// ReadMarks converts the annotations of an annotated copy of file to strokes.
	ReadMarks(ctx context.Context, file, annotated string) (marks protocol.ImportedNotes, distance int, err error)
	// Rotate rotates pages (1-based; empty means all) clockwise.
	Rotate(ctx context.Context, file, out string, pages []int, degrees int) error
}

// exportTimeout limits how long rewriting a document may take.
const exportTimeout = 2 * time.Minute

func (h *DocumentHandler) registerDocumentExport(r *httpx.Router) {
	httpx.Handle(r, protocol.RotatePages, h.rotatePages,
		httpx.Route{Summary: "Rotate pages", Allow: h.mayPrepareMeetings, Status: http.StatusCreated})
	httpx.Handle(r, protocol.GetAnnotatedCopy, h.exportAnnotated,
		httpx.Route{Summary: "Download a document with annotations", Produces: "pdf"})
	httpx.Handle(r, protocol.ReadAnnotatedCopy, h.readAnnotatedCopy,
		httpx.Route{Summary: "Convert the marks of an annotated copy to strokes", Consumes: "pdf", Routine: true})
}

// withModifiedDocumentCopy calls write to produce a modified copy of a document in a temporary file. If write is nil, the
// copy has only the watermark. It passes the file to the function use, and then deletes the file. Only one document is rewritten at a time.
func (h *DocumentHandler) withModifiedDocumentCopy(r httpx.Request, source gate.File,
	write func(ctx context.Context, file, out string) error, use func(ctx context.Context, result *os.File) error) error {
	httpx.SetDeadlines(r.Writer, exportTimeout, httpx.ResponseTimeout)
	ctx, cancel := context.WithTimeout(r.Context(), exportTimeout)
	defer cancel()

	ticket, err := h.Admission.Enter(ctx, admission.Rewrite, r.Caller.ID())
	if err != nil {
		return err
	}
	defer ticket.Close()

	record, err := source.Record(ctx)
	if err != nil {
		return err
	}

	folder, err := h.Documents.MkdirTemp()
	if err != nil {
		return fmt.Errorf("create export directory: %w", err)
	}
	defer func() { _ = os.RemoveAll(folder) }() // the next start removes leftovers

	if err := document.CheckTempSpace(folder, 2*record.SizeBytes); err != nil { // a watermarked and an annotated copy
		return err
	}

	file, err := source.OpenCopy(ctx, filepath.Join(folder, "marked.pdf"))
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }() // read-only

	out := file.Name()
	if write != nil {
		out = filepath.Join(folder, "written.pdf")
		if err := write(ctx, file.Name(), out); err != nil {
			return err
		}
	}

	ticket.Release()
	result, err := os.Open(out) //nolint:gosec // in our own temporary directory
	if err != nil {
		return err
	}
	defer func() { _ = result.Close() }() // read-only

	return use(ctx, result)
}

// exportAnnotated sends a document with the caller's private annotations (layer=private) or the shared ones
// (layer=shared).
func (h *DocumentHandler) exportAnnotated(r httpx.Request) error {
	file, err := h.openToSave(r, meeting.FormCopy)
	if err != nil {
		return err
	}

	strokes, err := h.strokesForExport(r.Context(), r.Caller, fileRequest(r, meeting.FormCopy).FileRef, r.Query("layer"))
	if err != nil {
		return err
	}

	title := cmp.Or(file.Title, strings.TrimSuffix(file.Name, filepath.Ext(file.Name))) // the minutes have only a name
	return h.sendCopy(r, file, exportFileName(protocol.SanitizeFileName(title)+".pdf", "kèm ghi chú"), strokes)
}

// sendCopy sends a copy of a document with annotations, and with the watermark if it is confidential.
func (h *DocumentHandler) sendCopy(r httpx.Request, file gate.File, name string, strokes []annotate.Stroke) error {
	var addStrokes func(ctx context.Context, path, out string) error
	if len(strokes) > 0 || !file.IsWatermarked() {
		addStrokes = func(ctx context.Context, path, out string) error {
			return h.Annotator.Annotate(ctx, path, out, strokes)
		}
	}

	return h.withModifiedDocumentCopy(r, file, addStrokes, func(ctx context.Context, result *os.File) error {
		// The export may have taken minutes, and the caller may have lost access during that time.
		if _, err := h.Auth.Reauthenticate(r.Request); err != nil {
			return err
		}
		if err := file.Recheck(ctx); err != nil {
			return err
		}

		header := r.Writer.Header()
		header.Set("Content-Type", "application/pdf")
		header.Set("Content-Disposition", "attachment; filename*=UTF-8''"+url.PathEscape(name))
		serveLongContent(r, result)

		return nil
	})
}

// exportFileName returns a file name that marks the file as a copy and says how it was changed.
func exportFileName(name, change string) string {
	const copyMarker = " (bản sao "
	name, _, _ = strings.Cut(strings.TrimSuffix(name, filepath.Ext(name)), copyMarker)
	return name + copyMarker + change + ").pdf"
}

// strokesForExport returns the pen strokes to export and the names of their authors. layer is "private" for the
// caller's private annotations, or "shared". The caller must have been authorised to read the file.
func (h *DocumentHandler) strokesForExport(
	ctx context.Context,
	caller httpx.Caller,
	file protocol.FileRef,
	layer string,
) (out []annotate.Stroke, err error) {
	switch layer {
	case "shared":
		out, err = h.sharedStrokesOn(ctx, caller, file)
	case "private":
		out, err = h.privateStrokesOn(ctx, caller, file)
	default:
		err = httpx.NewBadRequestError("layer")
	}
	if err != nil {
		return nil, err
	}

	if len(out) == 0 {
		return nil, nil
	}

	return append(out[:min(len(out), annotate.MaxStrokes-1)], newMarginNote(
		annotate.CopyLabelID,
		1,
		12,
		200,
		"Bản sao có ghi chú, không thay bản gốc",
	)), nil
}

func (h *DocumentHandler) sharedStrokesOn(
	ctx context.Context,
	caller httpx.Caller,
	file protocol.FileRef,
) (out []annotate.Stroke, _ error) {
	shared, ok, err := h.Registry.Meetings().SharedAnnotations(ctx, caller.ID(), file.Meeting, string(file.Item), file.Hash)
	if err != nil || !ok {
		return nil, cmp.Or(err, error(httpx.ErrNotFound))
	}

	for _, d := range shared.Documents {
		placed, err := h.mapStrokesToVersion(ctx, caller, file, d, shared.StrokesByDocument[d.ID])
		if err != nil {
			return nil, err
		}

		for _, stroke := range placed {
			stroke.AuthorName = shared.ParticipantNames[stroke.Author]
			stroke.StaysOnPage = !strings.HasPrefix(stroke.ID, annotate.WarningIDPrefix)
			out = append(out, stroke)
		}
	}
	return out, nil
}

func (h *DocumentHandler) privateStrokesOn(ctx context.Context, caller httpx.Caller, file protocol.FileRef) ([]annotate.Stroke, error) {
	own, err := h.Notes.Notes(ctx, caller.ID(), file.Meeting)
	if err != nil {
		return nil, err
	}
	documents, err := h.documentsWithFile(ctx, caller, file)
	if err != nil {
		return nil, err
	}

	out := speakingNoteIcon(own.TextOfPoints(file.Item), caller.Person.Name, h.Now())
	for _, d := range documents {
		placed, err := h.mapStrokesToVersion(ctx, caller, file, d, ink.JoinVersions(own.LayersOf(file.Item, d)).StrokesOnPage(0))
		if err != nil {
			return nil, err
		}

		for _, stroke := range placed {
			stroke.AuthorName = caller.Person.Name
			out = append(out, stroke)
		}
	}
	return out, nil
}

// documentsWithFile returns the documents of an item that have a file as a version, and last the file's own (SPEC [W7]).
func (h *DocumentHandler) documentsWithFile(ctx context.Context, caller httpx.Caller, file protocol.FileRef) ([]meeting.Document, error) {
	s, _, err := h.Registry.Meetings().VisibleState(ctx, caller.ID(), file.Meeting)
	out := slices.DeleteFunc(slices.Clone(s.Contents[file.Item].Documents), func(d meeting.Document) bool { return !d.HasFile(file.Hash) })
	return append(out, s.DocumentOfLayer(caller.Person.ID, meeting.LayerID{Item: file.Item, Document: meeting.DocumentID(file.Hash)})), err
}

// speakingNoteIcon returns the icon on the first page that holds the text of a person's points, or nothing if text is empty.
func speakingNoteIcon(text, author string, now time.Time) []annotate.Stroke {
	if text == "" {
		return nil
	}

	s := ink.Stroke{ID: annotate.SpeakingNoteID, Page: 1, Version: 1, Tool: ink.Note, Text: text, At: now.UnixMilli()}
	s.Ink, _ = ink.Box{MinX: 12, MinY: 36, MaxX: 36, MaxY: 60}.Pack() // the box is valid
	return []annotate.Stroke{{
		Stroke:      s,
		AuthorName:  author,
		Subject:     "Ý kiến tôi dự định phát biểu",
		StaysOnPage: true,
		IsIcon:      true,
	}}
}

// newMarginNote returns a server-generated note at the top of the first page. x and width are in points.
func newMarginNote(id string, version int, x, width float64, text string) annotate.Stroke {
	s := ink.Stroke{ID: id, Page: 1, Version: version, Tool: ink.Note, Colour: 1, Text: text}
	s, _ = notetext.Fit(s, x, 6, width, ink.Box{MaxX: ink.MaxCoordinate, MaxY: ink.MaxCoordinate}) // any text fits
	return annotate.Stroke{Stroke: s, StaysOnPage: true}
}

// mapStrokesToVersion is placeStrokes for an export, with a note that lists the strokes that cannot follow.
func (h *DocumentHandler) mapStrokesToVersion(
	ctx context.Context,
	caller httpx.Caller,
	file protocol.FileRef,
	d meeting.Document,
	strokes []ink.Stroke,
) ([]annotate.Stroke, error) {
	version := d.VersionWithFile(file.Hash).Number
	placed, err := h.placeStrokes(ctx, caller, strokes, placement{to: file, version: version, from: file, document: d, quotes: true})
	if len(placed.unplacedPages) > 0 {
		placed.strokes = append(placed.strokes, marginNoteForUnplacedStrokes(placed.unplacedPages, version))
	}
	return placed.strokes, err
}

// placement says where placeStrokes puts the strokes of a document.
type placement struct {
	document meeting.Document
	from     protocol.FileRef // has the document's meeting and item
	// to is the file that gets them. It counts as this version of the document.
	to      protocol.FileRef
	version int
	quotes  bool // whether a warning has the changed words
}

// placedStrokes is the result of placeStrokes.
type placedStrokes struct {
	strokes       []annotate.Stroke
	unplacedPages map[int][]int // by version, once for each stroke
	// isSimilar means that at least half of the pages of a version with strokes are in the file.
	isSimilar bool
}

// placeStrokes places strokes in a file. Those from earlier versions get a label and, if they have a warning, an attached note in the
// margin. Strokes from later versions are omitted.
func (h *DocumentHandler) placeStrokes(
	ctx context.Context,
	caller httpx.Caller,
	strokes []ink.Stroke,
	p placement,
) (out placedStrokes, err error) {
	version := p.version
	mapsByVersion := map[int]reanchor.Map{}
	for _, s := range strokes {
		old := fileOfVersion(p.from, p.document, s.Version)
		if _, ok := mapsByVersion[s.Version]; !ok && s.Version < version && h.Gate.Allows(old, meeting.FormPages) {
			if mapsByVersion[s.Version], err = h.positionMap(ctx, caller, p.to, old); err != nil {
				return out, err
			}

			pages := mapsByVersion[s.Version].Pages
			found := slices.DeleteFunc(slices.Clone(pages), func(page int) bool { return page == 0 })
			out.isSimilar = out.isSimilar || 2*len(found) >= len(pages)
		}
	}

	var all []ink.Stroke
	out.unplacedPages = map[int][]int{}
	placed := reanchor.Place(strokes, version, mapsByVersion)
	for _, s := range strokes {
		for _, moved := range placed.Strokes[s.ID] {
			all = append(all, moved)
			out.strokes = append(out.strokes, annotate.Stroke{Stroke: moved, Subject: "phiên bản " + strconv.Itoa(s.Version)})
		}

		if s.Version == version {
			all = append(all, s)
			out.strokes = append(out.strokes, annotate.Stroke{Stroke: s})
		} else if s.Version < version && placed.Strokes[s.ID] == nil {
			out.unplacedPages[s.Version] = append(out.unplacedPages[s.Version], s.Page)
		}
	}

	for _, w := range placed.Warnings {
		var words []notesummary.ChangedWords
		if p.quotes {
			old := fileOfVersion(p.from, p.document, w.Version)
			words = notesummary.WordsOfChanges(w.Changes, h.textsOf(ctx, caller, old), h.textsOf(ctx, caller, p.to))
		}

		note := notesummary.WarningNote(w, notesummary.WarningText(w, words), mapsByVersion[w.Version].TargetPaper(w.Page), all)
		note.ID = fmt.Sprintf("%s%d-%d-%.40s", annotate.WarningIDPrefix, w.Version, w.Page, w.IDs[0])
		note.Version = version
		note.AttachedTo = w.IDs[0]
		all = append(all, note)
		out.strokes = append(out.strokes, annotate.Stroke{Stroke: note})
	}

	return out, nil
}

func fileOfVersion(place protocol.FileRef, d meeting.Document, number int) protocol.FileRef {
	v, _ := d.Version(number)
	place.Hash = v.Hash
	return place
}

// textsOf returns the text of each page of a file. There is none if the caller may not quote the file.
func (h *DocumentHandler) textsOf(ctx context.Context, caller httpx.Caller, ref protocol.FileRef) func(page int) protocol.PageText {
	return func(page int) protocol.PageText {
		file, err := h.Gate.Open(ctx, gate.Request{FileRef: ref, To: recipientOf(caller), Form: meeting.FormExact})
		if err != nil {
			return protocol.PageText{}
		}
		text, _ := file.Text(ctx, page) // the warning is then given without the words
		return text.PageText(page)
	}
}

// marginNoteForUnplacedStrokes returns a margin note that lists the versions and pages of the strokes that could not
// be placed.
func marginNoteForUnplacedStrokes(unplacedPages map[int][]int, version int) annotate.Stroke {
	var lines []string
	for _, oldVersion := range slices.Sorted(maps.Keys(unplacedPages)) {
		pages := unplacedPages[oldVersion]
		slices.Sort(pages)
		var names []string
		for _, p := range slices.Compact(pages) {
			names = append(names, strconv.Itoa(p))
		}
		if len(names) > maxPagesInMarginNote {
			names = append(names[:maxPagesInMarginNote], "…")
		}
		lines = append(lines, fmt.Sprintf("Còn %d ghi chú trên bản %d, trang %s", len(pages), oldVersion, strings.Join(names, ", ")))
	}

	return newMarginNote(annotate.LeftBehindID, version, 216, 300, strings.Join(lines[:min(len(lines), maxMarginNoteLines)], "\n"))
}

// Limits on the length of a margin note.
const (
	maxPagesInMarginNote = 12
	maxMarginNoteLines   = 3
)

// rotatePages creates a new document that is a copy with rotated pages. Annotations remain on the original document and
// are not copied.
func (h *DocumentHandler) rotatePages(r httpx.Request) (out protocol.UploadResponse, err error) {
	source, err := h.openToShow(r, meeting.FormExact)
	if err != nil {
		return out, err
	}

	name := document.PDFName(source.Name) // the result is always a PDF
	body, err := httpx.ReadJSON[protocol.RotatePagesRequest](r)
	if err != nil {
		return out, err
	}
	if body.Degrees%90 != 0 || body.Degrees%360 == 0 || body.Degrees < -360 || body.Degrees > 360 || len(body.Pages) > meeting.MaxPages {
		return out, httpx.NewError(http.StatusBadRequest, protocol.CodeInvalid, "degrees, pages")
	}

	var d document.Document
	err = h.withModifiedDocumentCopy(r, source, func(ctx context.Context, file, out string) error {
		return h.Annotator.Rotate(ctx, file, out, body.Pages, body.Degrees)
	}, func(ctx context.Context, result *os.File) error {
		signed, err := annotate.IsSigned(result)
		if err != nil {
			return err
		}
		if signed { // the signature covers only the original
			name = exportFileName(name, "đã xoay trang")
		}
		if _, err := result.Seek(0, io.SeekStart); err != nil {
			return err
		}
		if d, err = source.StoreDerived(ctx, gate.TurnedCopy, name, result); err != nil {
			return err
		}

		return h.Documents.RecordUploader(ctx, d.Hash, r.Caller.ID())
	})
	if err != nil {
		return out, err
	}

	return protocol.UploadResponse{Hash: d.Hash, Name: d.Name, Pages: d.Info.PageCount(), Bytes: d.SizeBytes}, nil
}
