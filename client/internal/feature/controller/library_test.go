//go:build !js

package controller

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/reader"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// folderAt returns a library folder, or the zero value if the user cannot see it.
func (d *testDevice) folderAt(at library.Place) (library.Shelf, library.Folder) {
	shelf, private := d.Library.Shelves()
	if at.MeetingID == private.ID {
		shelf = private
	}
	f, _ := shelf.Folder(at.Item)
	return shelf, f
}

// waitForOnlyDocument waits until the folder has one document and the server has answered all commands.
func (d *testDevice) waitForOnlyDocument(at library.Place) agenda.DocumentRow {
	d.t.Helper()
	var found []agenda.DocumentRow
	d.waitFor("the folder's document", func() bool {
		shelf, f := d.folderAt(at)
		found = f.Documents
		return len(found) == 1 && shelf.Status.PendingCommands == 0
	})
	return found[0]
}

// addFolderWithDocument adds a top-level folder with a document of three pages.
func (d *testDevice) addFolderWithDocument(shelfID, title string, audience library.Audience) library.Source {
	d.t.Helper()
	id, err := d.Library.AddFolder(shelfID, "", title, audience)
	d.mustSucceed(err)
	at := library.Place{MeetingID: shelfID, Item: id}
	d.waitFor("the shelf", func() bool {
		shelf, _ := d.folderAt(at)
		return shelf.CanUpload
	})
	d.MeetingAdmin.AttachFile(shelfID, id, samplePDF(title, 3))

	return library.Source{Place: at, Document: d.waitForOnlyDocument(at).ID}
}

func (d *testDevice) listNotes() (list library.NoteList) {
	d.t.Helper()
	d.mustSucceed(awaitError(func(done func(error)) {
		d.Library.Notes(0, func(got library.NoteList, err error) {
			list = got
			done(err)
		})
	}))
	return list
}

func TestLibraryWorksOffline(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	dir := t.TempDir()
	secretary.signIn(r, servertest.Secretary, false)
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, false)
	d.Library.Open() // before the shared shelf exists
	kept := secretary.addFolderWithDocument(meeting.SharedShelfID, "Quy chế", library.Audience{})
	other := secretary.addFolderWithDocument(meeting.SharedShelfID, "Luật", library.Audience{})
	own := d.addFolderWithDocument(meeting.PrivateShelfID(servertest.Delegate), "Phát biểu", library.Audience{})
	d.mustSucceed(d.Library.KeepOffline(kept.MeetingID, kept.Item, true))
	d.mustSucceed(d.Reader.OpenDocument(own.MeetingID, own.Item, own.Document, 0, 2))
	d.mustSucceed(d.Reader.ToggleBookmark(own.MeetingID, d.Reader.CurrentPosition(own.MeetingID)))
	d.Reader.LeaveReader(own.MeetingID)

	for _, s := range []library.Source{kept, own} {
		d.waitFor("the download", func() bool {
			row := d.waitForOnlyDocument(s.Place)
			return row.Progress.IsComplete() && d.countPagesWithCachedText(testMeeting{id: s.MeetingID, item: s.Item}, row) == row.PageCount
		})
	}

	row := d.waitForOnlyDocument(other.Place)
	status := d.Reader.View(other.MeetingID).Status
	if row.Progress.CachedPages > 0 || status.TotalDocuments != 1 {
		t.Errorf("a document that is neither kept nor read is downloaded: %+v, %+v", row.Progress, status)
	}

	check := func(isOffline bool) {
		t.Helper()
		v := d.findMeetingsAndWait(reader.MeetingFilter{}, "quy che 2")
		if len(v.Meetings) != 1 || v.Meetings[0].Hits[0].Page != 2 || v.SearchedCacheOnly != isOffline {
			t.Errorf("search: %+v", v)
		}
		if list := d.listNotes(); len(list.Meetings) != 1 || list.Meetings[0].Pages != 1 || list.CachedOnly != isOffline {
			t.Errorf("notes: %+v", list)
		}
	}

	secretary.waitFor("the search index", func() bool {
		return len(secretary.findMeetingsAndWait(reader.MeetingFilter{}, "quy che 2").Meetings) == 1
	})
	check(false)
	if v := d.Agenda.Meetings(); len(v.Running)+len(v.Upcoming)+len(v.Past) > 0 {
		t.Errorf("a shelf is listed as a meeting: %+v", v)
	}

	d.Device.Close()
	r.Stop()
	d = startDevice(t, dir)
	d.waitFor("the cached folder", func() bool {
		shelf, f := d.folderAt(kept.Place)
		return shelf.Status.ConnState == session.ConnOffline && f.KeptOffline && f.Documents[0].Progress.IsComplete()
	})
	check(true)

	r.Start()
	secretary.mustSucceed(secretary.Device.Submit(meeting.SharedShelfID, meeting.SetAudience{ID: kept.Item, Restricted: true}))
	secretary.Device.CurrentLogin().Session.CheckConnection()
	d.Device.CurrentLogin().Session.CheckConnection()
	ref := session.DocumentRef{Meeting: kept.MeetingID, Item: kept.Item, Hash: secretary.waitForOnlyDocument(kept.Place).Hash}
	d.waitFor("the deletion of the cached pages", func() bool {
		return d.Device.CurrentLogin().Session.Documents.CachedImageWidth(ref, 1) == 0
	})
}

func TestCopyingBetweenLibraryAndMeeting(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	chair := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	chair.signIn(r, servertest.Chair, false)
	m := openTestMeeting(secretary, 2)
	item := library.Place{MeetingID: m.id, Item: m.item}
	public := secretary.addFolderWithDocument(meeting.SharedShelfID, "Luật", library.Audience{})
	limited := secretary.addFolderWithDocument(meeting.SharedShelfID, "Cán bộ", library.Audience{
		Restricted: true,
		People:     []meeting.PersonID{servertest.Chair},
	})
	people := secretary.Device.SessionView().Roster.People
	if e := secretary.Library.Exposure(public, item); e.Widens {
		t.Errorf("a document that everyone may read: %+v", e)
	}

	if e := secretary.Library.Exposure(limited, item); !e.Widens || !slices.Equal(e.Names, []string{people[servertest.Delegate].Name}) {
		t.Errorf("a restricted document: %+v", e)
	}

	_, err := secretary.Library.Copy(public, item)
	secretary.mustSucceed(err)
	chair.Device.OpenMeeting(m.id)
	chair.waitFor("the copy", func() bool {
		v := chair.Agenda.Meeting(m.id)
		return len(v.Items) == 1 && len(v.Items[0].Documents) == 2
	})

	secretary.mustSucceed(secretary.Chair.SubmitForSitting(m.id, meeting.Close{}))
	r.AddOffice()
	draft := secretary.waitForMinutes(m.id, "the draft", func(v officialdocs.View) bool {
		return v.Step == official.StepSubmit && v.InSync
	})
	secretary.mustSucceed(awaitError(func(done func(error)) { secretary.Official.Submit(draft.Target, time.Time{}, done) }))
	issueOnPaper(t, m.id, secretary, chair, 0)
	issued := secretary.waitForMinutes(m.id, "the issued minutes", func(v officialdocs.View) bool { return v.State == official.Issued })
	folder, err := secretary.Library.AddFolder(meeting.SharedShelfID, "", "Biên bản", library.Audience{})
	secretary.mustSucceed(err)
	minutes := library.Source{Place: library.Place{MeetingID: m.id}, OfficialHash: issued.Hash}

	to := library.Place{MeetingID: meeting.SharedShelfID, Item: folder}
	if e := secretary.Library.Exposure(minutes, to); !slices.Equal(e.Names, []string{people[servertest.Guest].Name}) {
		t.Errorf("issued minutes: %+v", e)
	}

	_, err = secretary.Library.Copy(minutes, to)
	secretary.mustSucceed(err)
	chair.Library.Open()
	if row := chair.waitForOnlyDocument(to); row.Hash != issued.Hash {
		t.Errorf("the library has %+v, want the issued file", row)
	}
}

func TestFirstPrivateFolderCanBeAddedOffline(t *testing.T) {
	r := servertest.New(t)
	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Delegate, false)
	r.Stop()
	d.waitFor("offline", func() bool { return d.Agenda.Meetings().Status.ConnState == session.ConnOffline })
	at := library.Place{MeetingID: meeting.PrivateShelfID(servertest.Delegate)}
	var err error
	at.Item, err = d.Library.AddFolder(at.MeetingID, "", "Tham khảo", library.Audience{})
	d.mustSucceed(err)
	r.Start()
	d.Device.CurrentLogin().Session.CheckConnection()
	d.waitFor("the confirmed folder", func() bool {
		shelf, f := d.folderAt(at)
		confirmed, _ := d.Device.CurrentLogin().Session.CachedMeeting(at.MeetingID)
		return shelf.CanUpload && f.Title == "Tham khảo" && len(confirmed.Agenda) == 1
	})
}
