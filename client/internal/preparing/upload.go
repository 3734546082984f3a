package preparing

import (
	"context"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// OtherFiles are the endings of files of which the server makes PDF: of office programs, photos and scans.
var OtherFiles = []string{".docx", ".doc", ".docm", ".rtf", ".odt", ".xlsx", ".xls", ".xlsm", ".ods", ".pptx", ".ppt", ".ppsx", ".odp",
	".jpg", ".jpeg", ".png", ".tif", ".tiff", ".heic", ".heif"}

// BecomesPDF reports whether a name is that of such a file.
func BecomesPDF(name string) bool {
	return slices.Contains(OtherFiles, strings.ToLower(path.Ext(name)))
}

// File is a file to be sent. Open is called once or twice for every try, on
// another goroutine.
type File struct {
	Name string
	// Folder is where it lies in the archive that it came in: "3. Dự toán/Phụ lục".
	Folder string
	// Title and Kind are what the document is called when it is added; without
	// a title it is the name's.
	Title, Kind string
	Size        int64 // bytes; -1 where not known
	Open        func() (io.ReadCloser, error)
}

// sending is a file on its way.
type sending struct {
	Upload
	meeting  string
	document meeting.DocumentID
	replaces bool
	handsIn  bool // for the secretaries to approve
	// then takes what is there, where it is for nothing of a meeting.
	then   func(got protocol.UploadResponse) (code string)
	file   File
	cancel context.CancelFunc // set while it is being sent
	rests  bool               // before the next try
	tries  int                // that the network cut off
	begun  bool               // something of it may be on the server
}

// The network may cut an upload off so often, with so long a rest, before it
// counts as failed; while the server is away no try is made.
const (
	uploadTries = 5
	uploadRest  = 2 * time.Second
)

// AttachFile sends a file and adds it to an item as a new document. It returns
// the id of the Upload in Desk(id).Uploads, where progress and failure show;
// one that succeeded leaves the list, as the document is there then: it has
// the id of its upload. An upload goes on by itself after the network was away.
func (c *Preparing) AttachFile(id string, item meeting.ItemID, f File) (upload string) {
	upload = uuid.NewString()
	return c.send(upload, id, item, meeting.DocumentID(upload), false, f)
}

// ReplaceFile sends a file as a new version of a document.
func (c *Preparing) ReplaceFile(id string, item meeting.ItemID, doc meeting.DocumentID, f File) (upload string) {
	return c.send(uuid.NewString(), id, item, doc, true, f)
}

func (c *Preparing) send(upload, id string, item meeting.ItemID, doc meeting.DocumentID, replaces bool, f File) string {
	u := newSending(upload, id, item, f)
	u.document, u.replaces = doc, replaces
	c.start(u)
	return u.ID
}

// SendFile sends a file that is not a meeting's, under an id that the caller chose;
// then is called when it is there, on any goroutine. FilesOf lists those of one
// purpose that are on their way.
func (c *Preparing) SendFile(upload, purpose string, f File, then func(got protocol.UploadResponse) (code string)) {
	u := newSending(upload, purpose, "", f)
	u.then = then
	c.start(u)
}

// FilesOf are the files of one purpose on their way.
func (c *Preparing) FilesOf(purpose string) []Upload { return c.uploadsOf(purpose, false) }

func newSending(upload, id string, item meeting.ItemID, f File) *sending {
	return &sending{Upload: Upload{ID: upload, Item: item, Name: f.Name, Bytes: f.Size, Stage: UploadWaiting}, meeting: id, file: f}
}

func (c *Preparing) start(u *sending) {
	c.mu.Lock()
	c.uploads = append(c.uploads, u)
	c.sendNext()
	c.mu.Unlock()
	c.device.Touch()
}

// uploadsOf lists a meeting's uploads in the order they were given: those of its
// desk, or those that are handed in.
func (c *Preparing) uploadsOf(id string, handedIn bool) []Upload {
	c.mu.Lock()
	defer c.mu.Unlock()
	var out []Upload
	for _, u := range c.uploads {
		if u.meeting == id && u.handsIn == handedIn {
			out = append(out, u.Upload)
		}
	}
	return out
}

// CancelUpload stops an upload, or takes a failed one off the list.
func (c *Preparing) CancelUpload(upload string) {
	c.mu.Lock()
	for i, u := range c.uploads {
		if u.ID == upload {
			c.uploads = slices.Delete(c.uploads, i, i+1)
			if u.cancel != nil {
				u.cancel()
			}
			if in := c.device.Stay(); in != nil && u.begun {
				c.device.Go(func() { _ = in.Session.Server().DropUpload(in.Context, u.ID) }) // else the server drops it tomorrow
			}
			break
		}
	}
	c.sendNext()
	c.mu.Unlock()
	c.device.Touch()
}

// RetryUpload tries a failed upload again.
func (c *Preparing) RetryUpload(upload string) {
	c.mu.Lock()
	for _, u := range c.uploads {
		if u.ID == upload && u.Stage == UploadFailed {
			u.Stage, u.Code, u.tries = UploadWaiting, "", 0
		}
	}
	c.sendNext()
	c.mu.Unlock()
	c.device.Touch()
}

// sendNext starts the next upload, when the server can be reached and none is
// under way: one after the other is soonest of use. The caller holds the lock.
func (c *Preparing) sendNext() {
	in := c.device.Stay()
	if in == nil || c.device.Seen().Link != session.Live {
		return
	}
	var next *sending
	for _, u := range c.uploads {
		if u.cancel != nil {
			return
		}
		if next == nil && u.Stage == UploadWaiting && !u.rests {
			next = u
		}
	}
	if next == nil {
		return
	}
	ctx, cancel := context.WithCancel(in.Context)
	next.Stage, next.cancel = UploadSending, cancel
	c.device.Go(func() {
		got, err := c.sendOne(ctx, in, next)
		cancel()
		c.sent(in, next, got, err)
	})
}

func (c *Preparing) sendOne(ctx context.Context, in *device.Stay, u *sending) (protocol.UploadResponse, error) {
	return in.Session.Server().Upload(ctx, session.Sending{ID: u.ID, Name: u.file.Name, Size: u.file.Size, Again: u.begun, Open: u.file.Open,
		Progress: func(n int64) {
			c.mu.Lock()
			u.Sent, u.begun = n, true
			if n >= u.file.Size && u.file.Size >= 0 {
				u.Stage = UploadReading
			}
			c.mu.Unlock()
			c.device.Touch()
		}})
}

// sent takes the outcome: the document is attached, or the upload waits for
// the network, or it failed.
func (c *Preparing) sent(in *device.Stay, u *sending, got protocol.UploadResponse, err error) {
	code := device.Code(err)
	c.mu.Lock()
	u.cancel = nil
	i := slices.Index(c.uploads, u)
	if i < 0 || c.device.Stay() != in { // cancelled
		c.sendNext()
		c.mu.Unlock()
		c.device.Touch()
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
		if !u.Tells() || u.then != nil {
			c.uploads = slices.DeleteFunc(c.uploads, func(o *sending) bool { return o == u })
		}
	case (code == session.CodeNetwork || code == protocol.CodeUnavailable) && u.tries < uploadTries:
		u.Stage, u.rests = UploadWaiting, true
		u.tries++
		in.Session.Wake() // is the socket still there?
		c.device.Go(func() { c.rest(in, u) })
	default:
		u.Stage, u.Code = UploadFailed, code
	}
	c.sendNext()
	c.mu.Unlock()
	c.device.Touch()
}

// rest lets the network recover before the next try.
func (c *Preparing) rest(in *device.Stay, u *sending) {
	t := time.NewTimer(uploadRest)
	defer t.Stop()
	select {
	case <-in.Context.Done():
		return
	case <-t.C:
	}
	c.mu.Lock()
	u.rests = false
	c.sendNext()
	c.mu.Unlock()
}

func (c *Preparing) attach(in *device.Stay, u *sending, got protocol.UploadResponse) string {
	if u.then != nil {
		return u.then(got)
	}
	if u.handsIn {
		return handIn(in, u, got)
	}
	if u.replaces {
		return c.device.Submit(u.meeting, u.Item, meeting.ReplaceDocument{Item: u.Item, Document: u.document, Hash: got.Hash, Name: got.Name,
			Pages: got.Pages, Bytes: got.Bytes})
	}
	title := u.file.Title
	if title == "" {
		title = titleOf(got.Name)
	}
	return c.device.Submit(u.meeting, u.Item, meeting.AttachDocument{Item: u.Item, Document: u.document, Title: title, Type: u.file.Kind, Hash: got.Hash,
		Name: got.Name, Pages: got.Pages, Bytes: got.Bytes})
}

// titleOf makes a document's first title of its file's name.
func titleOf(name string) string {
	title := name
	if ext := path.Ext(name); strings.EqualFold(ext, ".pdf") || BecomesPDF(name) {
		title = strings.TrimSpace(strings.TrimSuffix(name, ext))
	}
	if title == "" {
		return name
	}
	return title
}
