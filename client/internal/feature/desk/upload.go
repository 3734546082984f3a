package desk

import (
	"cmp"
	"context"
	"io"
	"path"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// ConvertibleExtensions lists the file types that the server converts to PDF: office files, photos and scans.
var ConvertibleExtensions = []string{
	".docx", ".doc", ".docm", ".rtf", ".odt", ".xlsx", ".xls", ".xlsm", ".ods", ".pptx", ".ppt", ".ppsx", ".odp",
	".jpg", ".jpeg", ".png", ".tif", ".tiff", ".heic", ".heif",
}

// IsConvertible reports whether the server converts a file with this name to PDF.
func IsConvertible(name string) bool {
	return slices.Contains(ConvertibleExtensions, strings.ToLower(path.Ext(name)))
}

// File is a file to upload. Open is called once or twice per attempt, on another goroutine.
type File struct {
	Name string
	// FolderInArchive is the file's directory in its archive, e.g. "3. Dự toán/Phụ lục".
	FolderInArchive string
	// Title and Kind describe the new document. An empty Title is derived from Name. The letterhead
	// replaces a title without diacritics.
	Title, Kind string
	// Handling makes the new document confidential.
	Handling meeting.Handling
	Size     int64 // in bytes, or -1 if unknown
	Open     func() (io.ReadCloser, error)
}

// uploadJob is a queued or running upload.
type uploadJob struct {
	Upload
	meetingID    string
	document     meeting.DocumentID
	isNewVersion bool
	isSubmission bool // needs a secretary's approval
	// onDone receives the result of an upload that does not belong to a meeting.
	onDone         func(response protocol.UploadResponse) error
	file           File
	cancel         context.CancelFunc // non-nil while running
	waitingToRetry bool               // waiting before the next attempt
	failedAttempts int                // attempts that failed with a network error
	started        bool               // the server may have partial data
}

// Retry policy for uploads interrupted by the network. No attempts are made while offline.
const (
	maxUploadRetries = 5
	uploadRetryDelay = 2 * time.Second
)

// maxStampPollDelay ends the wait for the text of a scan, after about two hours in total.
const maxStampPollDelay = 30 * time.Minute

// AttachFile uploads a file and adds it to an item as a new document. It returns the upload's ID, which is also the
// document's ID. Progress and errors appear in MeetingEditorView(id).Uploads until the upload succeeds. It resumes
// after a network failure.
func (svc *MeetingService) AttachFile(meetingID string, item meeting.ItemID, f File) (uploadID string) {
	uploadID = uuid.NewString()
	return svc.uploadDocument(uploadID, meetingID, item, meeting.DocumentID(uploadID), false, f)
}

// ReplaceFile uploads a file as a new version of a document.
func (svc *MeetingService) ReplaceFile(meetingID string, item meeting.ItemID, doc meeting.DocumentID, f File) (uploadID string) {
	return svc.uploadDocument(uuid.NewString(), meetingID, item, doc, true, f)
}

func (svc *MeetingService) uploadDocument(
	uploadID, meetingID string,
	item meeting.ItemID,
	doc meeting.DocumentID,
	replaces bool,
	f File,
) string {
	u := newUploadJob(uploadID, meetingID, item, f)
	u.document = doc
	u.isNewVersion = replaces
	svc.enqueue(u)
	return u.ID
}

// UploadFile uploads a file that does not belong to a meeting. The caller chooses the upload's ID. The purpose argument
// is a label by which UploadsFor finds the upload. onDone is called on success, on any goroutine.
func (svc *MeetingService) UploadFile(uploadID, purpose string, f File, onDone func(response protocol.UploadResponse) error) {
	u := newUploadJob(uploadID, purpose, "", f)
	u.onDone = onDone
	svc.enqueue(u)
}

// UploadsFor lists the unfinished uploads with the given purpose.
func (svc *MeetingService) UploadsFor(purpose string) []Upload {
	return svc.uploadsOf(purpose, false)
}

func newUploadJob(uploadID, meetingID string, item meeting.ItemID, f File) *uploadJob {
	return &uploadJob{
		Upload:    Upload{ID: uploadID, Item: item, Name: f.Name, TotalBytes: f.Size, Stage: UploadWaiting},
		meetingID: meetingID,
		file:      f,
	}
}

func (svc *MeetingService) enqueue(u *uploadJob) {
	svc.mu.Lock()
	svc.uploads = slices.DeleteFunc(svc.uploads, func(o *uploadJob) bool { // the user has chosen a refused file again
		return o.Stage == UploadFailed && o.meetingID == u.meetingID && o.Item == u.Item && o.Name == u.Name && o.TotalBytes == u.TotalBytes
	})
	svc.uploads = append(svc.uploads, u)
	svc.startNextUpload()
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

// uploadsOf lists either a meeting's document uploads or its submissions, in the order they were queued.
func (svc *MeetingService) uploadsOf(meetingID string, wantSubmissions bool) []Upload {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	var out []Upload
	for _, u := range svc.uploads {
		if u.meetingID == meetingID && u.isSubmission == wantSubmissions {
			out = append(out, u.Upload)
		}
	}

	return out
}

// CancelUpload cancels an upload or removes a finished one from the list.
func (svc *MeetingService) CancelUpload(uploadID string) {
	svc.mu.Lock()
	for i, u := range svc.uploads {
		if u.ID == uploadID {
			svc.uploads = slices.Delete(svc.uploads, i, i+1)
			if u.cancel != nil {
				u.cancel()
			}
			if login := svc.device.CurrentLogin(); login != nil && u.started {
				// on failure the server deletes it within a day
				svc.device.Go(func() { _ = login.Send(protocol.CancelUpload.At(u.ID).Call) })
			}
			break
		}
	}

	svc.startNextUpload()
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

// RetryUpload retries a failed upload.
func (svc *MeetingService) RetryUpload(uploadID string) {
	svc.mu.Lock()
	for _, u := range svc.uploads {
		if u.ID == uploadID && u.Stage == UploadFailed {
			u.Stage = UploadWaiting
			u.ErrorCode = ""
			u.failedAttempts = 0
		}
	}

	svc.startNextUpload()
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

// startNextUpload starts the next upload if the device is online and no upload is running. Files are uploaded one at a
// time, so that the first file is usable sooner than with parallel uploads. The caller holds svc.mu.
func (svc *MeetingService) startNextUpload() {
	login := svc.device.CurrentLogin()
	if login == nil || svc.device.SessionView().ConnState != session.ConnLive {
		return
	}

	var next *uploadJob
	for _, u := range svc.uploads {
		if u.cancel != nil {
			return
		}
		if next == nil && u.Stage == UploadWaiting && !u.waitingToRetry {
			next = u
		}
	}

	if next == nil {
		return
	}

	ctx, cancel := context.WithCancel(login.Context)
	next.Stage = UploadSending
	next.cancel = cancel
	svc.device.Go(func() {
		got, err := svc.runUpload(ctx, login, next)
		cancel()
		svc.finishUpload(login, next, got, err)
	})
}

func (svc *MeetingService) runUpload(ctx context.Context, login *device.Login, u *uploadJob) (protocol.UploadResponse, error) {
	return login.Session.Server().Upload(ctx, session.UploadFile{
		ID:     u.ID,
		Name:   u.file.Name,
		Size:   u.file.Size,
		Resume: u.started,
		Open:   u.file.Open,
		OnProgress: func(n int64) {
			svc.mu.Lock()
			u.SentBytes = n
			u.started = true
			if n >= u.file.Size && u.file.Size >= 0 {
				u.Stage = UploadProcessing
			}
			svc.mu.Unlock()
			svc.device.MarkChanged()
		},
	})
}

// finishUpload handles an attempt's result: it attaches the document, schedules a retry, or marks the upload as
// failed.
func (svc *MeetingService) finishUpload(login *device.Login, u *uploadJob, response protocol.UploadResponse, err error) {
	svc.mu.Lock()
	u.cancel = nil

	i := slices.Index(svc.uploads, u)
	if i < 0 || svc.device.CurrentLogin() != login { // the upload was cancelled
		svc.startNextUpload()
		svc.mu.Unlock()
		svc.device.MarkChanged()
		return
	}
	svc.mu.Unlock()

	if err == nil {
		err = svc.attachUploadedFile(login, u, response)
	}

	svc.mu.Lock()
	switch code := device.ErrorCode(err); {
	case err == nil:
		u.finish(response)
		if stamp := meeting.Grade(response.SecrecyStamp); stamp != u.file.Handling.Grade {
			u.SecrecyStamp = stamp
		}
		if response.StampPending && u.onDone == nil && !u.isSubmission {
			svc.device.Go(func() { svc.warnOfStampOnScan(login, u, response.Hash) })
		}
		if !u.HasWarnings() || u.onDone != nil {
			svc.uploads = slices.DeleteFunc(svc.uploads, func(o *uploadJob) bool { return o == u })
		}
	case (code == session.CodeNetwork || code == protocol.CodeUnavailable) && u.failedAttempts < maxUploadRetries:
		u.Stage = UploadWaiting
		u.waitingToRetry = true
		if !session.IsLocked(err) && !login.Session.Connection.IsLocked() { // it waits for the unlock, however long that takes
			u.failedAttempts++
		}
		login.Session.CheckConnection() // check whether the socket is still alive
		svc.device.Go(func() { svc.retryAfterDelay(login, u) })
	default:
		u.Stage = UploadFailed
		u.ErrorCode = code
	}

	svc.startNextUpload()
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

// warnOfStampOnScan waits until the server has recognised the first pages of an uploaded scan. If they have a secrecy
// stamp, it lists the upload again, with a warning.
func (svc *MeetingService) warnOfStampOnScan(login *device.Login, u *uploadJob, hash string) {
	ref := session.DocumentRef{Meeting: u.meetingID, Item: u.Item, Hash: hash}
	for delay := time.Second; delay < maxStampPollDelay; delay += delay / 4 {
		select {
		case <-login.Context.Done():
			return
		case <-time.After(delay):
		}

		progress, err := device.Fetch(login, ref.Recognition())
		if stamp := meeting.Grade(progress.SecrecyStamp); stamp != "" && stamp != u.file.Handling.Grade {
			svc.mu.Lock()
			u.SecrecyStamp = stamp
			if !slices.Contains(svc.uploads, u) {
				svc.uploads = append(svc.uploads, u)
			}
			svc.mu.Unlock()
			svc.device.MarkChanged()
			return
		}

		// An error is no reason to stop: the device may be offline, or the document not attached yet.
		awaitsStampPages := progress.Running && len(progress.Pending) > 0 && progress.Pending[0] <= protocol.StampPages
		if err == nil && !awaitsStampPages {
			return
		}
	}
}

// retryAfterDelay waits for uploadRetryDelay, and while the session is locked. It then makes the upload eligible again.
func (svc *MeetingService) retryAfterDelay(login *device.Login, u *uploadJob) {
	for waits := true; waits; waits = login.Session.Connection.IsLocked() {
		select {
		case <-login.Context.Done():
			return
		case <-time.After(uploadRetryDelay):
		}
	}

	svc.mu.Lock()
	u.waitingToRetry = false
	svc.startNextUpload()
	svc.mu.Unlock()
}

func (svc *MeetingService) attachUploadedFile(login *device.Login, u *uploadJob, response protocol.UploadResponse) error {
	if u.onDone != nil {
		return u.onDone(response)
	}
	if u.isSubmission {
		return registerSubmission(login, u, response)
	}

	if u.isNewVersion {
		return svc.device.Submit(u.meetingID, meeting.ReplaceDocument{
			Item:     u.Item,
			Document: u.document,
			Hash:     response.Hash,
			Name:     response.Name,
			Pages:    response.Pages,
			Bytes:    response.Bytes,
		})
	}

	title, kind := u.file.titleAndKind(response)
	return svc.device.Submit(u.meetingID, meeting.AttachDocument{
		Item:     u.Item,
		Document: u.document,
		Title:    title,
		Type:     kind,
		Handling: u.file.Handling,
		Hash:     response.Hash,
		Name:     response.Name,
		Pages:    response.Pages,
		Bytes:    response.Bytes,
	})
}

// titleAndKind prefers the letterhead to a title without diacritics, such as "to-trinh_v2", because official documents
// print the title. A confidential document's subject must not become its title.
func (f File) titleAndKind(uploaded protocol.UploadResponse) (title, kind string) {
	title = cmp.Or(f.Title, titleFromFileName(uploaded.Name))
	if uploaded.Title == "" ||
		f.Handling != (meeting.Handling{}) ||
		strings.ContainsFunc(title, func(r rune) bool { return r > unicode.MaxASCII }) {
		return title, f.Kind
	}

	const draft = "Dự thảo " // many drafts are marked only in their file names
	name := text.FoldedForm(title)
	if strings.Contains(name, "phu luc") && uploaded.Kind != "Phụ lục" { // an annex may repeat its main document's letterhead
		return title, f.Kind
	}

	isDraft := strings.HasPrefix(name, "du thao") || strings.HasSuffix(name, "du thao") || strings.HasPrefix(name, "dt ")
	if isDraft && !strings.HasPrefix(uploaded.Kind, draft) {
		return text.Truncate(draft+uploaded.Title, meeting.MaxTitle), draft + uploaded.Kind
	}

	return uploaded.Title, uploaded.Kind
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
