package admin

import (
	"context"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// ConvertibleExtensions lists the file types that the server converts to PDF: office files, photos and scans.
var ConvertibleExtensions = []string{".docx", ".doc", ".docm", ".rtf", ".odt", ".xlsx", ".xls", ".xlsm", ".ods", ".pptx", ".ppt", ".ppsx", ".odp",
	".jpg", ".jpeg", ".png", ".tif", ".tiff", ".heic", ".heif"}

// IsConvertible reports whether the server converts a file with this name to PDF.
func IsConvertible(name string) bool {
	return slices.Contains(ConvertibleExtensions, strings.ToLower(path.Ext(name)))
}

// File is a file to upload. Open is called once or twice per attempt, on another goroutine.
type File struct {
	Name string
	// Folder is the file's directory in its archive, e.g. "3. Dự toán/Phụ lục".
	Folder string
	// Title and Kind describe the new document. An empty Title is derived from Name.
	Title, Kind string
	Size        int64 // in bytes, or -1 if unknown
	Open        func() (io.ReadCloser, error)
}

// uploadJob is a queued or running upload.
type uploadJob struct {
	Upload
	meeting      string
	document     meeting.DocumentID
	replaces     bool
	isSubmission bool // needs a secretary's approval
	// onDone receives the result of an upload that does not belong to a meeting.
	onDone     func(got protocol.UploadResponse) (code string)
	file       File
	cancel     context.CancelFunc // non-nil while running
	backingOff bool               // waiting before the next attempt
	tries      int                // attempts that failed with a network error
	started    bool               // the server may have partial data
}

// Retry policy for uploads interrupted by the network. No attempts are made while offline.
const (
	maxUploadRetries = 5
	uploadRetryDelay = 2 * time.Second
)

// AttachFile uploads a file and adds it to an item as a new document. It returns the upload's ID, which is also the
// document's ID. Progress and errors appear in MeetingEditor(id).Uploads until the upload succeeds. It resumes after a
// network failure.
func (c *MeetingAdminService) AttachFile(id string, item meeting.ItemID, f File) (upload string) {
	upload = uuid.NewString()
	return c.uploadDocument(upload, id, item, meeting.DocumentID(upload), false, f)
}

// ReplaceFile uploads a file as a new version of a document.
func (c *MeetingAdminService) ReplaceFile(id string, item meeting.ItemID, doc meeting.DocumentID, f File) (upload string) {
	return c.uploadDocument(uuid.NewString(), id, item, doc, true, f)
}

func (c *MeetingAdminService) uploadDocument(upload, id string, item meeting.ItemID, doc meeting.DocumentID, replaces bool, f File) string {
	u := newUploadJob(upload, id, item, f)
	u.document, u.replaces = doc, replaces
	c.enqueue(u)
	return u.ID
}

// UploadFile uploads a file that does not belong to a meeting, under a caller-chosen ID. then is called on success, on
// any goroutine. purpose groups uploads for UploadsFor.
func (c *MeetingAdminService) UploadFile(upload, purpose string, f File, then func(got protocol.UploadResponse) (code string)) {
	u := newUploadJob(upload, purpose, "", f)
	u.onDone = then
	c.enqueue(u)
}

// UploadsFor lists the unfinished uploads with the given purpose.
func (c *MeetingAdminService) UploadsFor(purpose string) []Upload { return c.uploadsOf(purpose, false) }

func newUploadJob(upload, id string, item meeting.ItemID, f File) *uploadJob {
	return &uploadJob{Upload: Upload{ID: upload, Item: item, Name: f.Name, Bytes: f.Size, Stage: UploadWaiting}, meeting: id, file: f}
}

func (c *MeetingAdminService) enqueue(u *uploadJob) {
	c.mu.Lock()
	c.uploads = append(c.uploads, u)
	c.startNextUpload()
	c.mu.Unlock()
	c.device.MarkChanged()
}

// uploadsOf lists either a meeting's document uploads or its submissions, in the order they were queued.
func (c *MeetingAdminService) uploadsOf(id string, handedIn bool) []Upload {
	c.mu.Lock()
	defer c.mu.Unlock()
	var out []Upload
	for _, u := range c.uploads {
		if u.meeting == id && u.isSubmission == handedIn {
			out = append(out, u.Upload)
		}
	}
	return out
}

// CancelUpload cancels an upload or removes a finished one from the list.
func (c *MeetingAdminService) CancelUpload(upload string) {
	c.mu.Lock()
	for i, u := range c.uploads {
		if u.ID == upload {
			c.uploads = slices.Delete(c.uploads, i, i+1)
			if u.cancel != nil {
				u.cancel()
			}
			if in := c.device.CurrentLogin(); in != nil && u.started {
				c.device.Go(func() { _ = in.Session.Server().DeleteUpload(in.Context, u.ID) }) // on failure the server deletes it within a day
			}
			break
		}
	}
	c.startNextUpload()
	c.mu.Unlock()
	c.device.MarkChanged()
}

// RetryUpload retries a failed upload.
func (c *MeetingAdminService) RetryUpload(upload string) {
	c.mu.Lock()
	for _, u := range c.uploads {
		if u.ID == upload && u.Stage == UploadFailed {
			u.Stage, u.Code, u.tries = UploadWaiting, "", 0
		}
	}
	c.startNextUpload()
	c.mu.Unlock()
	c.device.MarkChanged()
}

// startNextUpload starts the next upload if the device is online and none is running. Sequential uploads make the
// first file usable sooner. The caller holds c.mu.
func (c *MeetingAdminService) startNextUpload() {
	in := c.device.CurrentLogin()
	if in == nil || c.device.SessionView().ConnState != session.Live {
		return
	}
	var next *uploadJob
	for _, u := range c.uploads {
		if u.cancel != nil {
			return
		}
		if next == nil && u.Stage == UploadWaiting && !u.backingOff {
			next = u
		}
	}
	if next == nil {
		return
	}
	ctx, cancel := context.WithCancel(in.Context)
	next.Stage, next.cancel = UploadSending, cancel
	c.device.Go(func() {
		got, err := c.runUpload(ctx, in, next)
		cancel()
		c.finishUpload(in, next, got, err)
	})
}

func (c *MeetingAdminService) runUpload(ctx context.Context, in *device.Login, u *uploadJob) (protocol.UploadResponse, error) {
	return in.Session.Server().Upload(ctx, session.UploadFile{ID: u.ID, Name: u.file.Name, Size: u.file.Size, Resume: u.started, Open: u.file.Open,
		Progress: func(n int64) {
			c.mu.Lock()
			u.Sent, u.started = n, true
			if n >= u.file.Size && u.file.Size >= 0 {
				u.Stage = UploadProcessing
			}
			c.mu.Unlock()
			c.device.MarkChanged()
		}})
}

// finishUpload handles an attempt's result: it attaches the document, schedules a retry, or marks the upload as
// failed.
func (c *MeetingAdminService) finishUpload(in *device.Login, u *uploadJob, got protocol.UploadResponse, err error) {
	code := device.ErrorCode(err)
	c.mu.Lock()
	u.cancel = nil
	i := slices.Index(c.uploads, u)
	if i < 0 || c.device.CurrentLogin() != in { // cancelled
		c.startNextUpload()
		c.mu.Unlock()
		c.device.MarkChanged()
		return
	}
	c.mu.Unlock()
	if err == nil {
		code = c.attach(in, u, got)
	}
	c.mu.Lock()
	switch {
	case code == "":
		u.Stage, u.LacksLetters, u.Pages, u.Replaced = UploadDone, got.MissingGlyphs, got.Pages, got.SubstitutedFonts
		if !u.HasWarnings() || u.onDone != nil {
			c.uploads = slices.DeleteFunc(c.uploads, func(o *uploadJob) bool { return o == u })
		}
	case (code == session.CodeNetwork || code == protocol.CodeUnavailable) && u.tries < maxUploadRetries:
		u.Stage, u.backingOff = UploadWaiting, true
		u.tries++
		in.Session.Wake() // check whether the socket is still alive
		c.device.Go(func() { c.retryAfterDelay(in, u) })
	default:
		u.Stage, u.Code = UploadFailed, code
	}
	c.startNextUpload()
	c.mu.Unlock()
	c.device.MarkChanged()
}

// retryAfterDelay waits for uploadRetryDelay and then makes the upload eligible again.
func (c *MeetingAdminService) retryAfterDelay(in *device.Login, u *uploadJob) {
	t := time.NewTimer(uploadRetryDelay)
	defer t.Stop()
	select {
	case <-in.Context.Done():
		return
	case <-t.C:
	}
	c.mu.Lock()
	u.backingOff = false
	c.startNextUpload()
	c.mu.Unlock()
}

func (c *MeetingAdminService) attach(in *device.Login, u *uploadJob, got protocol.UploadResponse) string {
	if u.onDone != nil {
		return u.onDone(got)
	}
	if u.isSubmission {
		return registerSubmission(in, u, got)
	}
	if u.replaces {
		return c.device.Submit(u.meeting, u.Item, meeting.ReplaceDocument{Item: u.Item, Document: u.document, Hash: got.Hash, Name: got.Name,
			Pages: got.Pages, Bytes: got.Bytes})
	}
	title := u.file.Title
	if title == "" {
		title = titleFromFileName(got.Name)
	}
	return c.device.Submit(u.meeting, u.Item, meeting.AttachDocument{Item: u.Item, Document: u.document, Title: title, Type: u.file.Kind, Hash: got.Hash,
		Name: got.Name, Pages: got.Pages, Bytes: got.Bytes})
}

// titleFromFileName derives a document's default title by removing a known file extension.
func titleFromFileName(name string) string {
	title := name
	if ext := path.Ext(name); strings.EqualFold(ext, ".pdf") || IsConvertible(name) {
		title = strings.TrimSpace(strings.TrimSuffix(name, ext))
	}
	if title == "" {
		return name
	}
	return title
}
