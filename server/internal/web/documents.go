package web

import (
	"bytes"
	"errors"
	"io"
	"math"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"sync"
	"time"

	"phonghop/server/internal/document"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// upload streams an uploaded file to storage, buffering only a few kilobytes. A slow client is not cut off while it
// keeps sending.
func (s *Server) upload(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !s.Registry.MayUpload(who.id()) {
		return 0, nil, errNotAllowed
	}
	select {
	case s.uploadSlots <- struct{}{}:
		defer func() { <-s.uploadSlots }()
	default:
		p := newProblem(http.StatusServiceUnavailable, protocol.CodeUnavailable, "too many uploads at a time")
		p.RetryAfter = 5
		return 0, nil, p
	}
	body := &idleTimeoutReader{from: r.Body, c: http.NewResponseController(w)}
	d, err := s.receiveUpload(r, who, body)
	if errors.Is(err, document.ErrOffset) {
		return 0, nil, newProblem(http.StatusConflict, protocol.CodeOffset, "from")
	}
	if err != nil {
		var refused *document.Refusal
		if !errors.As(err, &refused) && !errors.Is(err, document.ErrClosed) {
			s.Log.Warn("upload ended", "err", err)
		}
		return 0, nil, err
	}
	if err := s.Documents.RecordUploader(r.Context(), d.Hash, who.id()); err != nil {
		return 0, nil, err
	}
	return http.StatusCreated, protocol.UploadResponse{Hash: d.Hash, Name: d.Name, Pages: d.Info.Pages(), Bytes: d.Bytes, MissingGlyphs: d.Info.MissingGlyphs, SubstitutedFonts: d.Info.ReplacedFonts}, nil
}

// idleTimeoutReader reads a long request body, renewing the deadline for each read.
type idleTimeoutReader struct {
	from io.Reader
	c    *http.ResponseController

	mu          sync.Mutex
	interrupted bool
}

func (p *idleTimeoutReader) Read(b []byte) (int, error) {
	if err := p.extendDeadline(); err != nil {
		return 0, err
	}
	return p.from.Read(b)
}

// extendDeadline renews the deadlines, or fails if the reader was interrupted.
func (p *idleTimeoutReader) extendDeadline() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.interrupted {
		return os.ErrDeadlineExceeded
	}
	now := time.Now()
	_ = p.c.SetReadDeadline(now.Add(bodyIdleTimeout))
	// The response is written only after the whole file is received and inspected.
	_ = p.c.SetWriteDeadline(now.Add(bodyIdleTimeout + 5*time.Minute))
	return nil
}

// interrupt aborts the current and all later reads.
func (p *idleTimeoutReader) interrupt() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.interrupted = true
	_ = p.c.SetReadDeadline(time.Now())
}

// authorizeDocument returns the hash and name of the document in the path, or errNotFound if the caller may not read
// it.
func (s *Server) authorizeDocument(r *http.Request, who caller) (hash, name string, err error) {
	hash = r.PathValue("hash")
	var ok bool
	if id := r.PathValue("task"); id != "" {
		name, ok, err = s.Registry.Tasks().MayRead(r.Context(), who.id(), task.ID(id), hash)
	} else {
		name, ok, err = s.Registry.MayRead(r.Context(), who.id(), r.PathValue("meeting"), r.PathValue("item"), hash)
	}
	if err == nil && !ok {
		err = errNotFound
	}
	return hash, name, err
}

// setImmutable lets native clients cache a content-addressed response forever. Browsers get no-store, because signing
// out does not clear their cache; the web client has its own store.
func setImmutable(w http.ResponseWriter, r *http.Request) {
	if r.Header.Get("Authorization") == "" {
		return
	}
	h := w.Header()
	h.Set("Cache-Control", "private, max-age=31536000, immutable")
	h.Add("Vary", "Authorization")
	h.Add("Vary", "Cookie")
}

func (s *Server) documentFile(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	hash, name, err := s.authorizeDocument(r, who)
	if err != nil {
		return 0, nil, err
	}
	f, err := s.Documents.Open(r.Context(), hash)
	if err != nil {
		return 0, nil, err
	}
	sendFile(w, r, f, "application/pdf", "inline", document.PDFName(name))
	return 0, nil, nil
}

// originalFile sends the office file that a document was converted from. It may contain hidden content such as deleted
// text, so only people who prepare meetings may get it.
func (s *Server) originalFile(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !s.Registry.MayPrepare(who.id()) {
		return 0, nil, errNotAllowed
	}
	hash, _, err := s.authorizeDocument(r, who)
	if err != nil {
		return 0, nil, err
	}
	f, name, err := s.Documents.OpenOriginal(r.Context(), hash)
	if err != nil {
		return 0, nil, err
	}
	sendFile(w, r, f, "application/octet-stream", "attachment", name)
	return 0, nil, nil
}

// sendFile sends a file and closes it.
func sendFile(w http.ResponseWriter, r *http.Request, f *document.File, of, as, name string) {
	defer func() { _ = f.Close() }() // read-only
	setImmutable(w, r)
	h := w.Header()
	h.Set("Content-Type", of)
	h.Set("Content-Disposition", as+"; filename*=UTF-8''"+url.PathEscape(name))
	h.Set("ETag", f.ETag)
	http.ServeContent(&idleTimeoutWriter{ResponseWriter: w, c: http.NewResponseController(w)}, r, "", time.Time{}, f)
}

// idleTimeoutWriter writes a long response, renewing the deadline for each write.
type idleTimeoutWriter struct {
	http.ResponseWriter
	c *http.ResponseController
}

func (s *idleTimeoutWriter) Write(b []byte) (int, error) {
	_ = s.c.SetWriteDeadline(time.Now().Add(bodyIdleTimeout))
	return s.ResponseWriter.Write(b)
}

func (s *Server) documentInfo(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	hash, _, err := s.authorizeDocument(r, who)
	if err != nil {
		return 0, nil, err
	}
	record, err := s.Documents.Document(r.Context(), hash)
	if err != nil {
		return 0, nil, err
	}
	out := protocol.DocumentInfo{Hash: hash, Pages: record.Info.Pages(), Sizes: make([][2]float64, 0, record.Info.Pages()), NoCopy: record.Info.NoCopy,
		Signatures: signatures(record.Info)}
	for _, size := range record.Info.Sizes {
		out.Sizes = append(out.Sizes, [2]float64{roundPoints(size.W), roundPoints(size.H)})
	}
	for _, o := range record.Info.Outline {
		out.Outline = append(out.Outline, protocol.OutlineEntry{Title: o.Title, Page: o.Page, Level: o.Level})
	}
	setImmutable(w, r)
	return http.StatusOK, out, nil
}

func signatures(info document.Info) []protocol.Signature {
	var out []protocol.Signature
	for _, s := range info.Signatures {
		out = append(out, protocol.Signature{State: string(s.State), Name: s.Name, Unit: s.Unit, Issuer: s.Issuer, At: s.At, Trusted: s.Trusted, Expired: s.Expired})
	}
	return out
}

func (s *Server) pageImage(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	hash, page, err := s.authorizePage(r, who)
	if err != nil {
		return 0, nil, err
	}
	width, err := intParam(r, "width")
	if err != nil {
		return 0, nil, err
	}
	drawn, err := s.Documents.Page(r.Context(), hash, page, width)
	return sendImage(w, r, drawn, err)
}

func (s *Server) pageTile(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	hash, page, err := s.authorizePage(r, who)
	if err != nil {
		return 0, nil, err
	}
	var at [3]int
	for i, name := range []string{"width", "x", "y"} {
		if at[i], err = intParam(r, name); err != nil {
			return 0, nil, err
		}
	}
	drawn, err := s.Documents.Tile(r.Context(), hash, page, at[0], at[1], at[2])
	return sendImage(w, r, drawn, err)
}

func sendImage(w http.ResponseWriter, r *http.Request, drawn document.RenderedImage, err error) (int, any, error) {
	if err != nil {
		return 0, nil, err
	}
	setDeadlines(w, responseTimeout, 0) // rendering used up part of the deadline
	setImmutable(w, r)
	w.Header().Set("Content-Type", drawn.ContentType)
	w.Header().Set("ETag", drawn.ETag)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(drawn.Data))
	return 0, nil, nil
}

func (s *Server) pageText(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	hash, page, err := s.authorizePage(r, who)
	if err != nil {
		return 0, nil, err
	}
	found, err := s.Documents.Text(r.Context(), hash, page)
	if err != nil {
		return 0, nil, err
	}
	setImmutable(w, r)
	return http.StatusOK, textOf(page, found), nil
}

func (s *Server) authorizePage(r *http.Request, who caller) (hash string, page int, err error) {
	if hash, _, err = s.authorizeDocument(r, who); err != nil {
		return "", 0, err
	}
	page, err = strconv.Atoi(r.PathValue("page"))
	if err != nil {
		return "", 0, invalid("page")
	}
	return hash, page, nil
}

func intParam(r *http.Request, name string) (int, error) {
	n, err := strconv.Atoi(r.URL.Query().Get(name))
	if err != nil {
		return 0, invalid(name)
	}
	return n, nil
}

// roundPoints rounds a length to a hundredth of a point.
func roundPoints(v float32) float64 { return math.Round(float64(v)*100) / 100 }
