package api

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"image"
	"log/slog"
	"math"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"phonghop/server/internal/confidential"
	"phonghop/server/internal/document"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/privatenotes"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// DocumentHandler serves uploaded documents: uploads, downloads, page images, annotated copies and search.
type DocumentHandler struct {
	Auth                 *httpx.Authenticator
	Audit                *audittrail.Trail
	Registry             *engine.Registry
	Documents            *document.Service
	Confidential         *confidential.Service
	Notes                *privatenotes.Service
	Annotator            Annotator
	MaxConcurrentUploads int // concurrent uploads
	Log                  *slog.Logger
	Now                  func() time.Time

	allowance       uploadAllowance
	uploadSemaphore chan struct{} // semaphore for uploads in progress
	exportSemaphore chan struct{} // one export at a time: exports share workers with page rendering
	compressedTexts compressedTextCache
}

// readableFile is a file that the caller may get. If rules is confidential, they may get only watermarked pages of it.
type readableFile struct {
	hash, name string
	rules      meeting.Handling
	request    confidential.Request
}

// authorizeDocument returns the file that the URL path identifies. It returns ErrNotFound if the caller may not read it,
// and a refusal if it is confidential and not available in this form. It records the delivery of a confidential file.
func (h *DocumentHandler) authorizeDocument(r *http.Request, caller httpx.Caller, form confidential.Form) (f readableFile, err error) {
	f.hash = r.PathValue("hash")
	var found engine.FoundFile
	var ok bool
	if id := r.PathValue("task"); id != "" {
		found.Name, ok, err = h.Registry.Tasks().MayReadFile(r.Context(), caller.ID(), task.ID(id), f.hash)
	} else {
		found, ok, err = h.Registry.FindFile(r.Context(), caller.ID(), r.PathValue("meeting"), r.PathValue("item"), f.hash)
	}
	if err != nil || !ok {
		return f, cmp.Or(err, error(httpx.ErrNotFound))
	}
	if err := h.Documents.CheckNotErased(f.hash); err != nil { // before any cache of responses
		return f, err
	}
	f.name = found.Name
	f.request = confidential.Request{Meeting: r.PathValue("meeting"), Item: meeting.ItemID(r.PathValue("item")), Hash: f.hash, Form: form,
		HasRules: found.HasRules, LacksHandlingParam: form != confidential.FormExact && r.URL.Query().Get(protocol.HandlingParam) != "1"}
	if f.rules, err = h.Confidential.Check(f.request); err == nil && f.rules.IsConfidential() {
		err = h.Confidential.RecordDelivery(r.Context(), f.request, caller.Person, caller.Session.Device)
	}
	return f, err
}

// setImmutableCacheHeaders lets native clients cache a response forever; the URL contains the content's hash, so the
// response never changes. Browsers get no-store instead, because signing out does not clear a browser's HTTP cache. The
// web client stores documents separately.
func setImmutableCacheHeaders(w http.ResponseWriter, r *http.Request) {
	if r.Header.Get("Authorization") == "" {
		return
	}
	h := w.Header()
	h.Set("Cache-Control", "private, max-age=31536000, immutable")
	h.Add("Vary", "Authorization")
	h.Add("Vary", "Cookie")
}

func (h *DocumentHandler) serveDocumentFile(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	file, err := h.authorizeDocument(r, caller, confidential.FormCopy)
	if err != nil {
		return 0, nil, err
	}
	if file.rules.IsConfidential() {
		return 0, nil, h.sendCopy(w, r, caller, file, exportFileName(file.name, "có tên người nhận"), nil)
	}
	f, err := h.Documents.Open(r.Context(), file.hash)
	if err != nil {
		return 0, nil, err
	}
	sendFile(w, r, f, "application/pdf", "inline", document.PDFName(file.name))
	return 0, nil, nil
}

// serveOriginalFile sends the office file that a document was converted from. It may contain hidden content such as
// deleted text, so only people who prepare meetings may get it.
func (h *DocumentHandler) serveOriginalFile(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if !h.Registry.MayPrepareMeetings(caller.ID()) {
		return 0, nil, httpx.ErrNotAllowed
	}
	file, err := h.authorizeDocument(r, caller, confidential.FormExact)
	if err != nil {
		return 0, nil, err
	}
	f, name, err := h.Documents.OpenOriginal(r.Context(), file.hash)
	if err != nil {
		return 0, nil, err
	}
	sendFile(w, r, f, "application/octet-stream", "attachment", name)
	return 0, nil, nil
}

// sendFile sends a file and closes it.
func sendFile(w http.ResponseWriter, r *http.Request, f *document.File, contentType, disposition, name string) {
	defer func() { _ = f.Close() }() // read-only
	setImmutableCacheHeaders(w, r)
	h := w.Header()
	h.Set("Content-Type", contentType)
	h.Set("Content-Disposition", disposition+"; filename*=UTF-8''"+url.PathEscape(name))
	h.Set("ETag", f.ETag)
	http.ServeContent(&idleTimeoutWriter{ResponseWriter: w, controller: http.NewResponseController(w)}, r, "", time.Time{}, f)
}

func (h *DocumentHandler) serveDocumentInfo(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	file, err := h.authorizeDocument(r, caller, confidential.FormPages)
	if err != nil {
		return 0, nil, err
	}
	record, err := h.Documents.Document(r.Context(), file.hash)
	if err != nil {
		return 0, nil, err
	}
	signatures, err := h.Documents.Signatures(r.Context(), file.hash)
	if err != nil {
		return 0, nil, err
	}
	out := protocol.DocumentInfo{Hash: file.hash, Pages: record.Info.PageCount(), Sizes: make([][2]float64, 0, record.Info.PageCount()), NoCopy: record.Info.NoCopy,
		Signatures: toProtocolSignatures(signatures)}
	for _, size := range record.Info.PageSizes {
		out.Sizes = append(out.Sizes, [2]float64{roundToHundredthOfPoint(size.W), roundToHundredthOfPoint(size.H)})
	}
	if file.rules.IsConfidential() { // the outline is part of the text
		out.NoCopy = true
		return http.StatusOK, out, nil
	}
	for _, o := range record.Info.Outline {
		out.Outline = append(out.Outline, protocol.OutlineEntry{Title: o.Title, Page: o.Page, Level: o.Level})
	}
	if len(signatures) == 0 { // whether a signer is trusted can change
		setImmutableCacheHeaders(w, r)
	}
	return http.StatusOK, out, nil
}

func toProtocolSignatures(all []document.Signature) []protocol.Signature {
	var out []protocol.Signature
	for _, s := range all {
		out = append(out, protocol.Signature{State: string(s.State), Name: s.SignerName, Unit: s.SignerUnit, Issuer: s.Issuer, At: s.SignedAt, Trusted: s.Trusted, Expired: s.Expired,
			RevokedAt: s.RevokedAt, RevocationListDate: s.ListDate})
	}
	return out
}

func (h *DocumentHandler) servePageImage(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	file, page, err := h.authorizePage(r, caller, confidential.FormPages)
	if err != nil {
		return 0, nil, err
	}
	width, err := intParam(r, "width")
	if err != nil {
		return 0, nil, err
	}
	img, err := h.Documents.Page(r.Context(), file.hash, page, width)
	if err == nil && file.rules.IsConfidential() {
		img, err = h.Confidential.MarkImage(r.Context(), img.Image, confidential.Tile{}, caller.Person.Name, file.request)
	}
	return sendImage(w, r, img, err)
}

func (h *DocumentHandler) servePageTile(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	file, page, err := h.authorizePage(r, caller, confidential.FormPages)
	if err != nil {
		return 0, nil, err
	}
	var params [3]int
	for i, name := range []string{"width", "x", "y"} {
		if params[i], err = intParam(r, name); err != nil {
			return 0, nil, err
		}
	}
	width, x, y := params[0], params[1], params[2]
	img, err := h.Documents.Tile(r.Context(), file.hash, page, width, x, y)
	if err != nil || !file.rules.IsConfidential() {
		return sendImage(w, r, img, err)
	}
	record, err := h.Documents.Document(r.Context(), file.hash)
	if err != nil {
		return 0, nil, err
	}
	tile := confidential.Tile{PageSize: image.Pt(document.PixelSize(record.Info.PageSizes[page-1], width)), Origin: image.Pt(x, y).Mul(document.TileSize)}
	img, err = h.Confidential.MarkImage(r.Context(), img.Image, tile, caller.Person.Name, file.request)
	return sendImage(w, r, img, err)
}

// sendImage sends an image, or returns err. An image without an ETag is made for one viewer, and must not be cached.
func sendImage(w http.ResponseWriter, r *http.Request, img document.RenderedImage, err error) (int, any, error) {
	if err != nil {
		return 0, nil, err
	}
	httpx.SetDeadlines(w, httpx.ResponseTimeout, 0) // rendering used up part of the deadline
	if img.ETag != "" {
		setImmutableCacheHeaders(w, r)
		w.Header().Set("ETag", img.ETag)
	}
	w.Header().Set("Content-Type", img.ContentType)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(img.Data))
	return 0, nil, nil
}

func (h *DocumentHandler) serveRecognition(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	file, err := h.authorizeDocument(r, caller, confidential.FormPages)
	if err != nil {
		return 0, nil, err
	}
	p, err := h.Documents.RecognitionProgress(r.Context(), file.hash)
	if err != nil {
		return 0, nil, err
	}
	out := protocol.Recognition{Pending: p.PendingPages, Recognized: p.RecognizedCount, Running: p.IsRunning}
	if p.RecognizedCount > 0 {
		stamp, _ := h.Confidential.FindStamp(r.Context(), file.hash)
		out.SecrecyStamp = string(stamp)
	}
	return http.StatusOK, out, nil
}

func (h *DocumentHandler) authorizePage(r *http.Request, caller httpx.Caller, form confidential.Form) (file readableFile, page int, err error) {
	if file, err = h.authorizeDocument(r, caller, form); err != nil {
		return file, 0, err
	}
	page, err = strconv.Atoi(r.PathValue("page"))
	if err != nil {
		return file, 0, httpx.NewBadRequestError("page")
	}
	return file, page, nil
}

func intParam(r *http.Request, name string) (int, error) {
	n, err := strconv.Atoi(r.URL.Query().Get(name))
	if err != nil {
		return 0, httpx.NewBadRequestError(name)
	}
	return n, nil
}

// roundToHundredthOfPoint rounds a length to a hundredth of a point.
func roundToHundredthOfPoint(v float32) float64 { return math.Round(float64(v)*100) / 100 }

// positionMapTimeout is how long a request waits while the server maps positions between two versions of a document.
// Partial results are cached, so a retry continues the work.
const positionMapTimeout = 10 * time.Second

// servePositionMap returns the data that converts positions in one version of a document to positions in the version
// that the URL path identifies.
func (h *DocumentHandler) servePositionMap(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	file, err := h.authorizeDocument(r, caller, confidential.FormPages)
	if err != nil {
		return 0, nil, err
	}
	from := r.URL.Query().Get("from")
	_, ok, err := h.Registry.MayReadFile(r.Context(), caller.ID(), r.PathValue("meeting"), r.PathValue("item"), from)
	if err == nil && !ok {
		err = httpx.ErrNotFound
	}
	if err != nil {
		return 0, nil, err
	}
	httpx.SetDeadlines(w, positionMapTimeout+httpx.ResponseTimeout, 0)
	ctx, cancel := context.WithTimeout(r.Context(), positionMapTimeout)
	defer cancel()
	m, err := h.Documents.ReanchorMap(ctx, from, file.hash)
	if errors.Is(err, context.DeadlineExceeded) && r.Context().Err() == nil {
		p := httpx.NewError(http.StatusServiceUnavailable, protocol.CodeUnavailable, "the pages are still being read")
		p.RetryAfter = 5
		err = p
	}
	if err != nil {
		return 0, nil, err
	}
	httpx.SetDeadlines(w, httpx.ResponseTimeout, 0)
	return http.StatusOK, m, nil
}
