// Package librarytest provides Fake, which replaces the library and its uploads in screen tests.
package librarytest

import (
	"fmt"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/library"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// Fake returns the models that a test has set, and records each action in Actions.
type Fake struct {
	Shared, Private library.Shelf
	People          []device.PersonRow
	Groups          []library.PeopleGroup
	Exposes         library.Exposure
	NotesByOffset   map[int]library.NoteList
	Err             error // returned by actions
	Actions         []string
}

// Sample returns the library as an administrator sees it.
func Sample() Fake {
	document := func(folder meeting.ItemID, id meeting.DocumentID, title string, pages int) agenda.DocumentRow {
		return agenda.DocumentRow{Item: folder, ID: id, Title: title, Version: 1, PageCount: pages}
	}
	law := document("laws", "law", "Luật Tổ chức chính quyền địa phương số 72/2025/QH15", 54)
	live := agenda.Status{ConnState: session.ConnLive}
	law.LastReadPage = 12
	law.LastReadVersion = 1
	law.Progress = session.DownloadProgress{CachedPages: 54, TotalPages: 54}

	return Fake{
		Shared: library.Shelf{
			Status:     live,
			ID:         meeting.SharedShelfID,
			Loaded:     true,
			CanEdit:    true,
			CanUpload:  true,
			UsedBytes:  48_200_000,
			QuotaBytes: meeting.MaxSharedShelfBytes,
			Folders: []library.Folder{
				{
					ID:        "staff",
					Title:     "Công tác cán bộ",
					Audience:  library.Audience{Restricted: true, People: []meeting.PersonID{"van", "an"}},
					Documents: []agenda.DocumentRow{document("staff", "plan", "Quy hoạch cán bộ 2026–2031", 6)},
				},
				{
					ID:          "laws",
					Title:       "Văn bản pháp luật",
					KeptOffline: true,
					Documents:   []agenda.DocumentRow{law, document("laws", "rules", "Quy chế làm việc của Ủy ban nhân dân xã", 18)},
				},
				{ID: "decrees", Parent: "laws", Title: "Nghị định", KeptOffline: true}},
		},
		Private: library.Shelf{
			Status:     live,
			ID:         meeting.PrivateShelfID("van"),
			IsPrivate:  true,
			Loaded:     true,
			CanEdit:    true,
			CanUpload:  true,
			UsedBytes:  498_000_000,
			QuotaBytes: meeting.MaxPrivateShelfBytes,
			Folders: []library.Folder{
				{
					ID:        "drafts",
					Title:     "Bài phát biểu",
					Documents: []agenda.DocumentRow{document("drafts", "speech", "Phát biểu tổng kết năm", 4)},
				},
			},
		},
		People: []device.PersonRow{
			{ID: "an", Name: "Nguyễn Văn An", Position: "Chủ tịch"},
			{ID: "binh", Name: "Trần Thị Bình", Position: "Phó Chủ tịch"},
			{ID: "dung", Name: "Phạm Văn Dũng", Position: "Trưởng Công an xã"},
			{ID: "van", Name: "Lê Thị Vân", Unit: "Văn phòng"},
		},
		Groups: []library.PeopleGroup{{Name: "Lãnh đạo", People: []meeting.PersonID{"an", "binh"}}},
	}
}

func (f *Fake) record(format string, args ...any) error {
	f.Actions = append(f.Actions, fmt.Sprintf(format, args...))
	return f.Err
}

// Open does nothing.
func (f *Fake) Open() {}

// HasShelves reports whether Shared or Private has folders.
func (f *Fake) HasShelves() bool { return len(f.Shared.Folders)+len(f.Private.Folders) > 0 }

// Shelves returns Shared and Private.
func (f *Fake) Shelves() (shared, private library.Shelf) { return f.Shared, f.Private }

// AudienceChoices returns People and Groups.
func (f *Fake) AudienceChoices() ([]device.PersonRow, []library.PeopleGroup) {
	return f.People, f.Groups
}

// Exposure returns Exposes.
func (f *Fake) Exposure(library.Source, library.Place) library.Exposure { return f.Exposes }

// Notes returns an entry of NotesByOffset.
func (f *Fake) Notes(offset int, done func(library.NoteList, error)) {
	done(f.NotesByOffset[offset], f.Err)
}

// AddFolder records the action.
func (f *Fake) AddFolder(shelfID string, parent meeting.ItemID, title string, a library.Audience) (meeting.ItemID, error) {
	return "new", f.record("add %q to %s/%s %v", title, shelfID, parent, a)
}

// KeepOffline records the action.
func (f *Fake) KeepOffline(_ string, folder meeting.ItemID, keep bool) error {
	return f.record("keep %s %t", folder, keep)
}

// Copy records the action.
func (f *Fake) Copy(from library.Source, to library.Place) (meeting.DocumentID, error) {
	return "copy", f.record("copy %s%s to %s", from.Document, from.OfficialHash, to.Item)
}

// AttachFile records the action.
func (f *Fake) AttachFile(_ string, folder meeting.ItemID, file desk.File) string {
	_ = f.record("upload %s to %s", file.Name, folder)
	return "upload"
}

// ReplaceFile records the action.
func (f *Fake) ReplaceFile(_ string, _ meeting.ItemID, doc meeting.DocumentID, file desk.File) string {
	_ = f.record("replace %s with %s", doc, file.Name)
	return "upload"
}

// CancelUpload records the action.
func (f *Fake) CancelUpload(id string) { _ = f.record("cancel %s", id) }

// RetryUpload records the action.
func (f *Fake) RetryUpload(id string) { _ = f.record("retry %s", id) }

// Submit records the command.
func (f *Fake) Submit(meetingID string, cmd meeting.Command) error {
	return f.record("%s", devicetest.Call(devicetest.Submitted{Meeting: meetingID, Command: cmd}))
}

// SubmitTask records the command.
func (f *Fake) SubmitTask(cmd task.Command) error { return f.record("%s", devicetest.Call(cmd)) }
