// Package library provides the view models and actions of the library: the shared shelf, the user's private shelf, and
// the list of all the user's notes. A shelf is addressed by its meeting ID, with which the reader and the annotation
// services open its documents. The main types are Service, Shelf and Folder.
package library

import (
	"cmp"
	"slices"
	"sync/atomic"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Shelf is the view model of a shelf. One that was not created yet has no folders.
type Shelf struct {
	Status    agenda.Status
	ID        string
	IsPrivate bool
	// Loaded is false while the device does not know the shelf's content.
	Loaded bool
	// CanEdit is true if the user may change the shelf. CanUpload is also false until the server has created it.
	CanEdit, CanUpload bool
	// UsedBytes counts only the folders that the user may read.
	UsedBytes, QuotaBytes int64
	// Folders lists the folders that the user may read, sorted by title. Subfolders follow their parent.
	Folders []Folder
}

// Folder is the view model of a folder. Its documents are sorted by title.
type Folder struct {
	ID, Parent meeting.ItemID
	Title      string
	Audience   Audience
	// KeptOffline is true if this device downloads the documents of the folder or of its parent.
	KeptOffline bool
	Documents   []agenda.DocumentRow
	Uploads     []desk.Upload
}

// Audience is who may read a folder of the shared shelf: only People if Restricted is set, and otherwise everyone.
type Audience struct {
	Restricted bool
	People     []meeting.PersonID
}

// Folder returns the folder with the given ID, and whether the user may read it.
func (s Shelf) Folder(id meeting.ItemID) (Folder, bool) {
	at := slices.IndexFunc(s.Folders, func(f Folder) bool { return f.ID == id })
	if at < 0 {
		return Folder{}, false
	}
	return s.Folders[at], true
}

// Path returns the title of a folder, after that of its parent if it has one.
func (s Shelf) Path(f Folder) string {
	if parent, ok := s.Folder(f.Parent); ok {
		return parent.Title + " / " + f.Title
	}
	return f.Title
}

// Uploader is the part of desk.MeetingService that lists uploads.
type Uploader interface {
	UploadsFor(meetingID string) []desk.Upload
}

// Service is the library of the signed-in user. It is safe for concurrent use.
type Service struct {
	device   device.Host
	uploader Uploader
	isOpen   atomic.Bool // Open was called since the sign-in
}

// New creates the service and registers its hooks with d.
func New(d device.Host, uploader Uploader) *Service {
	svc := &Service{device: d, uploader: uploader}
	d.AddHooks(device.FeatureHooks{OnLoginStart: func(*device.Login) { svc.isOpen.Store(false) }, Reconcile: svc.subscribe})
	return svc
}

// Open starts loading the shelves. They stay subscribed until the user signs out.
func (svc *Service) Open() {
	svc.isOpen.Store(true)
	svc.device.MarkChanged()
}

// subscribe subscribes to the shelves once the user has opened the library. A cached shelf is always subscribed, so
// that the device updates its offline folders and deletes what the user may no longer read.
func (svc *Service) subscribe(login *device.Login, v session.View) {
	for _, shelf := range v.Shelves() {
		if login.IsMeetingDisplayed(shelf.ID) {
			continue
		}
		if _, isCached := login.Session.CachedMeeting(shelf.ID); isCached || svc.isOpen.Load() {
			svc.device.OpenMeeting(shelf.ID)
		}
	}
}

// HasShelves reports whether there is a shelf that the user may read.
func (svc *Service) HasShelves() bool { return len(svc.device.SessionView().Shelves()) > 0 }

// Shelves returns the shared shelf and the user's private shelf.
func (svc *Service) Shelves() (shared, private Shelf) {
	v := svc.device.SessionView()
	return svc.buildShelf(v, meeting.SharedShelfID, meeting.ForLibrary), svc.buildShelf(
		v,
		meeting.PrivateShelfID(v.Me.ID),
		meeting.ForPrivateLibrary,
	)
}

func (svc *Service) buildShelf(v session.View, id string, purpose meeting.Purpose) Shelf {
	c := agenda.NewMeetingContext(v, id, svc.device.Now())
	isListed := slices.ContainsFunc(v.List.NonMeetings, func(m protocol.MeetingSummary) bool { return m.ID == id })
	out := Shelf{
		Status:     agenda.SyncStatusOf(v),
		ID:         id,
		IsPrivate:  purpose == meeting.ForPrivateLibrary,
		Loaded:     c.State.Exists() || (v.ListLoaded && !isListed),
		UsedBytes:  c.State.UsedBytes(),
		QuotaBytes: purpose.QuotaBytes(),
	}

	out.CanEdit = out.Loaded && (out.IsPrivate || v.Me.IsSecretary())
	out.CanUpload = out.CanEdit && isListed

	byParent := map[meeting.ItemID][]Folder{}
	uploads := svc.uploader.UploadsFor(id)
	for _, item := range c.State.Agenda {
		// A restricted folder has no title until its stream has arrived.
		if f := buildFolder(c, item, uploads); c.State.MaySeeItem(c.Me, item) && f.Title != "" {
			byParent[f.Parent] = append(byParent[f.Parent], f)
		}
	}

	for _, folders := range byParent {
		sortByTitle(folders, func(f Folder) string { return f.Title })
	}

	for _, f := range byParent[""] {
		out.Folders = append(append(out.Folders, f), byParent[f.ID]...)
	}

	return out
}

func buildFolder(c agenda.MeetingContext, id meeting.ItemID, uploads []desk.Upload) Folder {
	item := c.State.Items[id]
	f := Folder{
		ID:          id,
		Parent:      item.Parent,
		Title:       c.State.ItemDetails(id).Title,
		Audience:    Audience{item.Restricted, item.Audience},
		KeptOffline: c.View.OfflineFolders[protocol.ItemStream(c.ID, string(cmp.Or(item.Parent, id)))],
	}

	for _, d := range c.State.Contents[id].Documents {
		f.Documents = append(f.Documents, c.BuildDocumentRow(id, d))
	}

	sortByTitle(f.Documents, func(d agenda.DocumentRow) string { return d.Title })
	for _, u := range uploads {
		if u.Item == id {
			f.Uploads = append(f.Uploads, u)
		}
	}

	return f
}

func sortByTitle[T any](list []T, title func(T) string) {
	keys := make(map[string]string, len(list))
	for _, x := range list {
		keys[title(x)] = text.SortKey(title(x))
	}
	slices.SortStableFunc(list, func(a, b T) int { return cmp.Compare(keys[title(a)], keys[title(b)]) })
}

// AddFolder adds a folder, and creates the shelf first if needed. parent is "" for a top-level folder. The audience
// must be zero except for a top-level folder of the shared shelf.
func (svc *Service) AddFolder(shelfID string, parent meeting.ItemID, title string, audience Audience) (meeting.ItemID, error) {
	if !svc.device.SessionView().Meetings[shelfID].Exists() {
		desc := meeting.Description{Title: "Thư viện của tôi", Purpose: meeting.ForPrivateLibrary}
		if shelfID == meeting.SharedShelfID {
			desc = meeting.Description{Title: "Thư viện chung", Purpose: meeting.ForLibrary}
		}
		if err := svc.device.Submit(shelfID, meeting.Create{Description: desc}); err != nil {
			return "", err
		}
		svc.device.OpenMeeting(shelfID)
	}

	id := meeting.ItemID(uuid.NewString())
	return id, svc.device.Submit(shelfID, meeting.AddItem{
		ID:         id,
		Parent:     parent,
		Type:       meeting.ItemOther,
		Details:    meeting.ItemDetails{Title: title},
		Restricted: audience.Restricted,
		Audience:   audience.People,
	})
}

// KeepOffline sets whether this device downloads all documents of a top-level folder and its subfolders.
func (svc *Service) KeepOffline(shelfID string, folder meeting.ItemID, keep bool) error {
	login := svc.device.CurrentLogin()
	if login == nil {
		return device.ErrSignedOut
	}
	return login.Session.Shelves.KeepFolderOffline(shelfID, folder, keep)
}

// FreeBytes returns the size of the largest file that still fits on the shelf after its unfinished uploads.
func (s Shelf) FreeBytes() int64 {
	free := s.QuotaBytes - s.UsedBytes
	for _, f := range s.Folders {
		for _, u := range f.Uploads {
			if u.Stage != desk.UploadDone && u.Stage != desk.UploadFailed {
				free -= max(u.TotalBytes, 0)
			}
		}
	}

	return max(free, 0)
}
