// Package audittrail records HTTP requests in the audit log. Trail.Middleware looks at every successful response, so a
// new route that sends a file or changes a setting is recorded without further code.
package audittrail

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"mime"
	"net/http"
	"strings"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Periods within which the same action of one device on the same object is recorded only once.
const (
	deliveryRepeatWindow = time.Hour
	openRepeatWindow     = 10 * time.Minute
	downloadRepeatWindow = 10 * time.Second // a download may consist of several range requests
)

// downloadWriteWait is how long a download waits for its record to be stored. After that the record stays queued.
const downloadWriteWait = 2 * time.Second

// Trail turns requests into audit entries. It is safe for concurrent use.
type Trail struct {
	Log      *audit.Log
	Registry *engine.Registry
	// IsRoutine reports whether the requests to a route are not changes of settings; see httpx.Route.Routine. Package
	// changes records the meeting commands that matter.
	IsRoutine func(pattern string) bool
}

// File locates a stored file, in an agenda item or in a task.
type File struct{ Meeting, Item, Task, Hash string }

// FileEntry returns an entry about a file. It has the names of the file and its meeting only if the person may read it.
func (t *Trail) FileEntry(ctx context.Context, action, person string, f File) audit.Entry {
	ctx = context.WithoutCancel(ctx)
	e := audit.Entry{Action: action, Object: f.Hash, Meeting: f.Meeting}

	// After an error the names stay empty. The hash still identifies the file.
	if f.Task != "" {
		e.Title, _, _ = t.Registry.Tasks().MayReadFile(ctx, person, task.ID(f.Task), f.Hash)
	} else if name, ok, _ := t.Registry.FileAccess().MayReadFile(ctx, person, f.Meeting, f.Item, f.Hash); ok {
		e.Title = name
		e.Detail = t.Registry.Meetings().MeetingTitle(ctx, f.Meeting)
	}

	return e
}

// RecordOpened records that the server showed a document to the caller, on a page without scripts.
func (t *Trail) RecordOpened(r *http.Request, f File) {
	t.enqueueUnlessRepeated(r, protocol.AuditOpened, f, openRepeatWindow)
}

// RecordExcerpt records that search results or a summary of notes quote a document. The phrase is not recorded, because
// it is part of the document's content.
func (t *Trail) RecordExcerpt(r *http.Request, f File) {
	t.enqueueUnlessRepeated(r, protocol.AuditExcerptShown, f, deliveryRepeatWindow)
}

// RecordMailing records the attachments of queued e-mails, with the names of their recipients.
func (t *Trail) RecordMailing(ctx context.Context, m sendqueue.Mailing) {
	var names []string
	for _, email := range m.Messages {
		if !email.NoAttachments {
			names = append(names, cmp.Or(t.Log.NameOf(string(email.Person)), string(email.Person)))
		}
	}

	if len(names) == 0 ||
		t.Log.IsRepeat(audit.RepeatKey{Action: protocol.AuditMailed, Meeting: m.MeetingID, Object: m.ID}, deliveryRepeatWindow) {
		return
	}

	for _, file := range m.Attachments {
		hash := sha256.Sum256(file.Data)
		t.Log.Enqueue(ctx, audit.Entry{
			Action:  protocol.AuditMailed,
			Object:  hex.EncodeToString(hash[:]),
			Title:   file.Name,
			Meeting: m.MeetingID,
			Detail:  strings.Join(names, ", "),
		})
	}
}

func (t *Trail) enqueueUnlessRepeated(r *http.Request, action string, f File, window time.Duration) {
	if !t.isRepeat(r, action, f.Meeting, f.Hash, window) {
		ctx := r.Context()
		entry := t.FileEntry(ctx, action, audit.SourceOf(ctx).Account, f)
		t.Log.Enqueue(ctx, entry)
	}
}

func (t *Trail) isRepeat(r *http.Request, action, meeting, object string, window time.Duration) bool {
	s := audit.SourceOf(r.Context())
	return t.Log.IsRepeat(audit.RepeatKey{
		Action:  action,
		Account: s.Account,
		Device:  s.Device.ID,
		Address: httpx.HostWithoutPort(s.Address),
		Meeting: meeting,
		Object:  object,
	}, window)
}

// Middleware gives each request an audit.Source, and records the request before the first byte of a successful
// response. next must pass the request on to the http.ServeMux unchanged, because the mux stores the route in it.
func (t *Trail) Middleware(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r = r.WithContext(audit.WithSource(r.Context(), &audit.Source{Address: r.RemoteAddr, Unencrypted: httpx.IsPlainHTTP(r)}))
		next.ServeHTTP(&responseObserver{ResponseWriter: w, trail: t, request: r}, r)
	})
}

// responseObserver calls Trail.observe when a response starts.
type responseObserver struct {
	http.ResponseWriter
	trail   *Trail
	request *http.Request
	started bool
}

func (w *responseObserver) start(status int) {
	if !w.started {
		w.started = true
		w.trail.observe(w.request, status, w.Header())
	}
}

func (w *responseObserver) WriteHeader(status int) {
	w.start(status)
	w.ResponseWriter.WriteHeader(status)
}

func (w *responseObserver) Write(p []byte) (int, error) {
	w.start(http.StatusOK)
	return w.ResponseWriter.Write(p)
}

// Unwrap lets http.ResponseController set deadlines and take over the connection.
func (w *responseObserver) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// observe records what a response means, if anything.
func (t *Trail) observe(r *http.Request, status int, header http.Header) {
	source := audit.SourceOf(r.Context())
	if source.Account == "" || r.Method == http.MethodHead || status < http.StatusOK || status > http.StatusSeeOther {
		return
	}

	file := File{Meeting: r.PathValue("meeting"), Item: r.PathValue("item"), Task: r.PathValue("task"), Hash: r.PathValue("hash")}
	disposition := header.Get("Content-Disposition")
	isRead := r.Method == http.MethodGet
	isPrefetch := strings.HasPrefix(disposition, "inline") && r.URL.Query().Has(protocol.PrefetchParam)
	isDelivery := isRead && (disposition == "" || isPrefetch)

	switch {
	case strings.HasPrefix(r.URL.Path, "/read/"): // see RecordOpened
	case isDelivery && file.Hash != "":
		t.enqueueUnlessRepeated(r, protocol.AuditDelivered, file, deliveryRepeatWindow)
	case disposition != "" && (file.Hash != "" || !source.WasRecorded()):
		t.recordFileResponse(r, file, disposition)
	case !isRead && !source.WasRecorded() && !t.IsRoutine(r.Pattern):
		t.record(r, audit.Entry{Action: protocol.AuditSettingChanged, Object: r.Method + " " + publicPath(r)})
	}
}

// recordFileResponse records the download of a stored file, or the export of a generated one.
func (t *Trail) recordFileResponse(r *http.Request, file File, disposition string) {
	if t.isRepeat(r, protocol.AuditDownloaded, "", r.URL.RequestURI(), downloadRepeatWindow) && r.Header.Get("Range") != "" {
		return
	}

	e := audit.Entry{Action: protocol.AuditExported, Object: publicPath(r), Meeting: file.Meeting}
	if file.Hash != "" {
		e = t.FileEntry(r.Context(), protocol.AuditDownloaded, audit.SourceOf(r.Context()).Account, file)
	}
	if e.Detail == "" && file.Meeting != "" {
		e.Detail = t.Registry.Meetings().MeetingTitle(r.Context(), file.Meeting)
	}

	_, params, _ := mime.ParseMediaType(disposition)
	e.Title = cmp.Or(params["filename"], e.Title) // it tells an annotated copy and an original from the PDF
	t.record(r, e)
}

// record stores an entry before the response is sent. A database that cannot be written does not stop the response.
func (t *Trail) record(r *http.Request, e audit.Entry) {
	t.Log.Enqueue(r.Context(), e)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), downloadWriteWait)
	defer cancel()
	_ = t.Log.WriteQueue(ctx) // the log tries again, and reports the error
}

// publicPath returns the request's path, or its route if the path contains a credential.
func publicPath(r *http.Request) string {
	if r.PathValue("token") != "" || r.PathValue("key") != "" {
		_, route, _ := strings.Cut(r.Pattern, " ")
		return route
	}
	return r.URL.Path
}
