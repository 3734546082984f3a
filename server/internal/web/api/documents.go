package api

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"math"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// DocumentHandler serves uploaded documents: uploads, downloads, page images, annotated copies and search.
type DocumentHandler struct {
	Auth      *httpx.Authenticator
	Audit     *audittrail.Trail
	Registry  *engine.Registry
	Documents document.Processor
	Gate      *gate.Gate
	Notes     *privatenotes.Service
	Annotator Annotator
	Admission *admission.Controller
	Log       *slog.Logger
	Now       func() time.Time
}

// Register adds the routes of h.
func (h *DocumentHandler) Register(r *httpx.Router) {
	h.registerConfidential(r)
	h.registerDocumentExport(r)
	h.registerNotes(r)
	h.registerPageText(r)
	h.registerSearch(r)
	h.registerTrust(r)
	h.registerUploads(r)
	httpx.Handle(r, protocol.GetDocument, h.serveDocumentFile, httpx.Route{Summary: "Download a document", Produces: "pdf"})
	httpx.Handle(r, protocol.GetDocumentInfo, h.serveDocumentInfo,
		httpx.Route{Summary: "Get a document's pages, outline and signatures"})
	httpx.Handle(r, protocol.GetRecognition, h.serveRecognition, httpx.Route{Summary: "Get the progress of text recognition"})
	httpx.Handle(r, protocol.GetOriginal, h.serveOriginalFile,
		httpx.Route{Summary: "Download the file before its conversion", Allow: h.mayPrepareMeetings, Produces: "binary"})
	httpx.Handle(r, protocol.GetPositionMap, h.servePositionMap, httpx.Route{Summary: "Map positions from another version"})
	httpx.Handle(r, protocol.GetChanges, h.serveChanges, httpx.Route{Summary: "List the changes since another version"})
	httpx.Handle(r, protocol.GetPageImage, h.servePageImage, httpx.Route{Summary: "Get a page image", Produces: "image/*"})
	httpx.Handle(r, protocol.GetPageTile, h.servePageTile, httpx.Route{Summary: "Get a tile of a page image", Produces: "image/*"})
	httpx.Handle(r, protocol.GetGroupResults, h.serveGroupResults,
		httpx.Route{Summary: "Download the results of a task with several assignees", Produces: "zip"})
	httpx.Handle(r, protocol.GetTaskFile, h.serveDocumentFile, httpx.Route{Summary: "Download a task's file", Produces: "pdf"})
	httpx.Handle(r, protocol.GetTaskFileInfo, h.serveDocumentInfo,
		httpx.Route{Summary: "Get the pages, outline and signatures of a task's file"})
	httpx.Handle(r, protocol.GetTaskRecognition, h.serveRecognition,
		httpx.Route{Summary: "Get the progress of text recognition in a task's file"})
	httpx.Handle(r, protocol.GetTaskOriginal, h.serveOriginalFile,
		httpx.Route{Summary: "Download a task's file before its conversion", Allow: h.mayPrepareMeetings, Produces: "binary"})
	httpx.Handle(r, protocol.GetTaskPageImage, h.servePageImage,
		httpx.Route{Summary: "Get a page image of a task's file", Produces: "image/*"})
	httpx.Handle(r, protocol.GetTaskPageTile, h.servePageTile,
		httpx.Route{Summary: "Get a tile of a page image of a task's file", Produces: "image/*"})
}

func recipientOf(caller httpx.Caller) gate.Recipient {
	return gate.Recipient{Person: caller.Person, Device: caller.Session.Device}
}

// fileRequest asks for the file in the URL path, for the caller's device.
func fileRequest(r httpx.Request, form meeting.FileForm) gate.Request {
	return gate.Request{
		FileRef: protocol.FileRef{
			Meeting: r.PathValue("meeting"),
			Item:    meeting.ItemID(r.PathValue("item")),
			Task:    task.ID(r.PathValue("task")),
			Hash:    r.PathValue("hash"),
		},
		To:                 recipientOf(r.Caller),
		Form:               form,
		LacksHandlingParam: form != meeting.FormExact && r.Query(protocol.HandlingParam) != "1",
	}
}

// openToShow opens the file in the URL path for an answer that stays in the app.
func (h *DocumentHandler) openToShow(r httpx.Request, form meeting.FileForm) (gate.File, error) {
	return h.Gate.Open(r.Context(), fileRequest(r, form))
}

// openToSave opens the file in the URL path for an answer that becomes a file on the device.
func (h *DocumentHandler) openToSave(r httpx.Request, form meeting.FileForm) (gate.File, error) {
	request := fileRequest(r, form)
	request.IsSaved = true
	return h.Gate.Open(r.Context(), request)
}

// openForPositions opens a file of which the caller's device gets no content.
func (h *DocumentHandler) openForPositions(ctx context.Context, caller httpx.Caller, ref protocol.FileRef) (gate.File, error) {
	return h.Gate.Open(ctx, gate.Request{FileRef: ref, To: gate.Recipient{Person: caller.Person}, Form: meeting.FormPages})
}

// positionMap returns the map from another version of a document, with this hash, in the same place.
func (h *DocumentHandler) positionMap(ctx context.Context, caller httpx.Caller, to, from protocol.FileRef) (reanchor.Map, error) {
	file, errNew := h.openForPositions(ctx, caller, to)
	old, errOld := h.openForPositions(ctx, caller, from)
	if err := cmp.Or(errNew, errOld); err != nil {
		return reanchor.Map{}, err
	}
	return file.PositionMapFrom(ctx, old)
}

// setImmutableCacheHeaders lets native clients cache a response forever; the URL contains the content's hash, so the
// response never changes. Browsers get no-store instead, because signing out does not clear a browser's HTTP cache. The
// web client stores documents separately.
func setImmutableCacheHeaders(r httpx.Request) {
	if r.Header.Get("Authorization") == "" {
		return
	}
	h := r.Writer.Header()
	h.Set("Cache-Control", "private, max-age=31536000, immutable")
	h.Add("Vary", "Authorization")
	h.Add("Vary", "Cookie")
}

func (h *DocumentHandler) serveDocumentFile(r httpx.Request) error {
	request := fileRequest(r, meeting.FormCopy)
	request.IsSaved = !r.URL.Query().Has(protocol.PrefetchParam) || r.Query("signature") != ""
	file, err := h.Gate.Open(r.Context(), request)
	if err != nil {
		return err
	}
	if r.Query("signature") != "" {
		return h.sendSignedVersion(r, file)
	}
	if file.IsWatermarked() {
		return h.sendCopy(r, file, exportFileName(file.Name, "có tên người nhận"), nil)
	}

	f, err := file.Open(r.Context())
	if err != nil {
		return err
	}

	sendFile(r, f, "application/pdf", "inline", document.PDFName(file.Name))
	return nil
}

// sendSignedVersion sends the start of a file that one of its signatures covers.
func (h *DocumentHandler) sendSignedVersion(r httpx.Request, file gate.File) error {
	number, err := intParam(r, "signature")
	if err != nil {
		return err
	}

	signatures, err := file.Signatures(r.Context())
	switch {
	case err != nil:
		return err
	case number < 1 || number > len(signatures) || signatures[number-1].SignedBytes == 0:
		return httpx.ErrNotFound
	}

	f, err := file.Open(r.Context())
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // read-only

	name := exportFileName(document.PDFName(file.Name), "lúc ký lần "+strconv.Itoa(number))
	r.Writer.Header().Set("Content-Type", "application/pdf")
	r.Writer.Header().Set("Content-Disposition", "attachment; filename*=UTF-8''"+url.PathEscape(name))
	serveLongContent(r, io.NewSectionReader(f, 0, signatures[number-1].SignedBytes))

	return nil
}

// serveOriginalFile sends the office file that a document was converted from. It may contain hidden content such as
// deleted text, so only people who prepare meetings may get it.
func (h *DocumentHandler) serveOriginalFile(r httpx.Request) error {
	file, err := h.openToSave(r, meeting.FormExact)
	if err != nil {
		return err
	}

	f, name, err := file.OpenOriginal(r.Context())
	if err != nil {
		return err
	}

	sendFile(r, f, "application/octet-stream", "attachment", name)
	return nil
}

// sendFile sends a file and closes it.
func sendFile(r httpx.Request, f *document.File, contentType, disposition, name string) {
	defer func() { _ = f.Close() }() // read-only
	setImmutableCacheHeaders(r)
	h := r.Writer.Header()
	h.Set("Content-Type", contentType)
	h.Set("Content-Disposition", disposition+"; filename*=UTF-8''"+url.PathEscape(name))
	h.Set("ETag", f.ETag)
	serveLongContent(r, f)
}

func (h *DocumentHandler) serveDocumentInfo(r httpx.Request) (out protocol.DocumentInfo, err error) {
	file, err := h.openToShow(r, meeting.FormPages)
	if err != nil {
		return out, err
	}

	record, err := file.Record(r.Context())
	if err != nil {
		return out, err
	}

	signatures, err := file.Signatures(r.Context())
	if err != nil {
		return out, err
	}

	out = protocol.DocumentInfo{
		Hash:       file.Hash,
		Pages:      record.Info.PageCount(),
		Sizes:      make([][2]float64, 0, record.Info.PageCount()),
		NoCopy:     record.Info.NoCopy,
		Signatures: toProtocolSignatures(signatures),
	}

	for _, size := range record.Info.PageSizes {
		out.Sizes = append(out.Sizes, [2]float64{roundToHundredthOfPoint(size.W), roundToHundredthOfPoint(size.H)})
	}

	outline, err := file.Outline(r.Context())
	if err != nil {
		return out, err
	}

	out.Comments = document.ToProtocolComments(record.Info.Comments)
	out.CommentCount = record.Info.CommentCount
	out.Outline = outline.Entries

	out.Provisional = outline.IsProvisional
	if len(signatures) == 0 && !out.Provisional && !file.IsWatermarked() { // whether a signer is trusted can change
		setImmutableCacheHeaders(r)
	}

	return out, nil
}

func toProtocolSignatures(all []document.Signature) []protocol.Signature {
	var out []protocol.Signature
	for _, s := range all {
		out = append(out, protocol.Signature{
			State:              string(s.State),
			Name:               s.SignerName,
			Unit:               s.SignerUnit,
			Issuer:             s.Issuer,
			At:                 s.SignedAt,
			Timestamp:          toProtocolTimestamp(s),
			Trusted:            s.Trusted,
			Expired:            s.IsExpired(),
			RevokedAt:          s.RevokedAt,
			RevocationListDate: s.ListDate,
			HiddenOnPage:       s.HiddenOnPage,
			HasSignedVersion:   s.State == document.SignatureChanged && s.SignedBytes > 0,
		})
	}

	return out
}

// toProtocolTimestamp describes the timestamp that certifies a signature's time, or else its first one.
func toProtocolTimestamp(s document.Signature) protocol.Timestamp {
	t := s.Certified
	state := protocol.TimestampTrusted
	switch {
	case s.IsCertified(): // the certified timestamp is reported as trusted
	case len(s.Timestamps) == 0:
		return protocol.Timestamp{}
	case s.Timestamps[0].Invalid:
		return protocol.Timestamp{State: protocol.TimestampInvalid}
	case s.Timestamps[0].OfDocument: // it says nothing about the time of signing
		return protocol.Timestamp{}
	default:
		t = s.Timestamps[0]
		state = protocol.TimestampUntrusted
	}

	return protocol.Timestamp{State: state, At: t.Time, Authority: t.Authority, Later: t.OfDocument}
}

func (h *DocumentHandler) servePageImage(r httpx.Request) error {
	file, page, err := h.openPage(r, meeting.FormPages)
	if err != nil {
		return err
	}

	width, err := intParam(r, "width")
	if err != nil {
		return err
	}

	img, err := file.Page(r.Context(), page, width)
	return sendImage(r, img, err)
}

func (h *DocumentHandler) servePageTile(r httpx.Request) error {
	file, page, err := h.openPage(r, meeting.FormPages)
	if err != nil {
		return err
	}

	var params [3]int
	for i, name := range []string{"width", "x", "y"} {
		if params[i], err = intParam(r, name); err != nil {
			return err
		}
	}

	img, err := file.Tile(r.Context(), page, params[0], params[1], params[2])
	return sendImage(r, img, err)
}

// sendImage sends an image, or returns err. An image without an ETag is made for one viewer, and must not be cached.
func sendImage(r httpx.Request, img document.RenderedImage, err error) error {
	if err != nil {
		return err
	}

	httpx.SetDeadlines(r.Writer, httpx.ResponseTimeout, 0) // rendering used up part of the deadline
	if img.ETag != "" {
		setImmutableCacheHeaders(r)
		r.Writer.Header().Set("ETag", img.ETag)
	}

	r.Writer.Header().Set("Content-Type", img.ContentType)
	serveLongContent(r, bytes.NewReader(img.Data))
	return nil
}

func (h *DocumentHandler) serveRecognition(r httpx.Request) (out protocol.Recognition, err error) {
	file, err := h.openToShow(r, meeting.FormPages)
	if err != nil {
		return out, err
	}

	p, err := file.Recognition(r.Context())
	if err != nil {
		return out, err
	}

	out = protocol.Recognition{
		Pending:    p.PendingPages,
		Recognized: p.RecognizedCount,
		Unreadable: p.UnreadablePages,
		Running:    p.IsRunning,
	}
	if p.RecognizedCount+len(p.UnreadablePages) > 0 {
		stamp, _ := h.Gate.FindStamp(r.Context(), file.Hash)
		out.SecrecyStamp = string(stamp)
	}

	return out, nil
}

func (h *DocumentHandler) openPage(r httpx.Request, form meeting.FileForm) (file gate.File, page int, err error) {
	if file, err = h.openToShow(r, form); err != nil {
		return file, 0, err
	}
	page, err = strconv.Atoi(r.PathValue("page"))
	if err != nil {
		return file, 0, httpx.NewBadRequestError("page")
	}
	return file, page, nil
}

func intParam(r httpx.Request, name string) (int, error) {
	n, err := strconv.Atoi(r.Query(name))
	if err != nil {
		return 0, httpx.NewBadRequestError(name)
	}
	return n, nil
}

// roundToHundredthOfPoint rounds a length to a hundredth of a point.
func roundToHundredthOfPoint(v float32) float64 { return math.Round(float64(v)*100) / 100 }

// comparisonTimeout is how long a request waits while the server compares two versions of a document.
// Partial results are cached, so a retry continues the work.
const comparisonTimeout = 10 * time.Second

// servePositionMap returns the data that converts positions in one version of a document to positions in the version
// that the URL path identifies.
func (h *DocumentHandler) servePositionMap(r httpx.Request) (out reanchor.Map, err error) {
	request := fileRequest(r, meeting.FormPages)
	if _, err := h.Gate.Open(r.Context(), request); err != nil {
		return out, err
	}
	return compareVersions(r, func(ctx context.Context) (reanchor.Map, error) {
		from := request.FileRef
		from.Hash = r.Query("from")
		return h.positionMap(ctx, r.Caller, request.FileRef, from)
	})
}

// serveChanges quotes both versions, so the caller must be allowed to get the text of both.
func (h *DocumentHandler) serveChanges(r httpx.Request) (out protocol.Changes, err error) {
	request := fileRequest(r, meeting.FormExact)
	file, err := h.Gate.Open(r.Context(), request)
	if err != nil {
		return out, err
	}

	request.Hash = r.Query("from")
	old, err := h.Gate.Open(r.Context(), request)
	if err != nil {
		return out, err
	}

	return compareVersions(r, func(ctx context.Context) (protocol.Changes, error) { return file.ChangesSince(ctx, old) })
}

// compareVersions calls compare. After comparisonTimeout, it tells the client to try again.
func compareVersions[V any](r httpx.Request, compare func(context.Context) (V, error)) (out V, err error) {
	httpx.SetDeadlines(r.Writer, comparisonTimeout+httpx.ResponseTimeout, 0)
	ctx, cancel := context.WithTimeout(r.Context(), comparisonTimeout)
	defer cancel()

	m, err := compare(ctx)
	if errors.Is(err, context.DeadlineExceeded) && r.Context().Err() == nil {
		p := httpx.NewError(http.StatusServiceUnavailable, protocol.CodeUnavailable, "the pages are still being read")
		p.RetryAfter = 5
		err = p
	}

	if err != nil {
		return out, err
	}

	httpx.SetDeadlines(r.Writer, httpx.ResponseTimeout, 0)
	return m, nil
}
