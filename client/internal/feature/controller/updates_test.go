//go:build !js

package controller

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

func kindsOfUpdates(entries []agenda.ReadingListEntry) (out []agenda.UpdateKind) {
	for _, e := range entries {
		out = append(out, e.Kind)
	}
	return out
}

// Changes to a meeting are marked as new on all the user's devices until the user views the meeting on one device. A
// replaced document is marked as new until the user opens it.
func TestUpdatesAreSyncedAcrossDevices(t *testing.T) {
	t.Parallel()
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id := publishFutureMeeting(secretary)
	item := secretary.MeetingAdmin.MeetingEditorView(id).Items[0].ID
	secretary.MeetingAdmin.AttachFile(id, item, samplePDF("Tờ trình", 8))
	secretary.waitFor("the document", func() bool {
		v := secretary.MeetingAdmin.MeetingEditorView(id)
		return len(v.Items[0].Documents) == 1 && v.Status.PendingCommands == 0
	})

	tablet := startDevice(t, t.TempDir())
	phone := startDevice(t, t.TempDir())
	for _, d := range []*testDevice{tablet, phone} {
		d.signIn(r, servertest.Delegate, false)
		d.waitFor("a meeting never looked at", func() bool {
			return findUpcomingMeetingRow(d, id).Unseen &&
				len(d.Agenda.Meeting(id).Items) == 1 &&
				len(d.Agenda.Meeting(id).Items[0].Documents) == 1
		})
		if v := d.Agenda.Updates(); len(v) > 0 {
			t.Errorf("updates for a meeting that was never viewed: %v", kindsOfUpdates(v))
		}
	}

	tablet.Agenda.MarkMeetingSeen(id)
	phone.waitFor("seen on the other device", func() bool { return !findUpcomingMeetingRow(phone, id).Unseen })
	doc := phone.Agenda.Meeting(id).Items[0].Documents[0].ID
	phone.mustSucceed(phone.Reader.OpenDocument(id, item, doc, 0, 5))
	phone.Reader.LeaveReader(id)
	tablet.waitFor("read to page 5", func() bool {
		d := tablet.Agenda.Meeting(id).Items[0].Documents[0]
		return d.LastReadPage == 5 && d.HasOpenedLatest()
	})

	// Change the time, and add an item, a document and a version.
	f := secretary.MeetingAdmin.MeetingEditorView(id).Form
	f.Starts = f.Starts.Add(time.Hour)
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.Describe{Description: f.Description()}))
	added, err := secretary.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Công tác cán bộ", Kind: meeting.ItemDecide}, "")
	secretary.mustSucceed(err)
	secretary.MeetingAdmin.ReplaceFile(id, item, doc, samplePDF("Tờ trình (sửa)", 9))
	secretary.MeetingAdmin.AttachFile(id, item, samplePDF("Phụ lục", 3))

	want := []agenda.UpdateKind{agenda.UpdateKindSchedule, agenda.UpdateKindVersion, agenda.UpdateKindDocument, agenda.UpdateKindItem}
	for _, d := range []*testDevice{tablet, phone} {
		d.waitFor("the news", func() bool { return slices.Equal(kindsOfUpdates(d.Agenda.Updates()), want) })
		if row := d.Agenda.Meeting(id).Items[0].Documents[0]; !row.HasUnreadVersion() || row.LastReadPage != 5 {
			t.Errorf("the replaced document: %+v", row)
		}
		if items := d.Agenda.Meeting(id).Items; !items[1].NotYetSeenByUser || !items[1].AddedAfterInvitation || items[0].NotYetSeenByUser {
			t.Errorf("the new item is not marked")
		}
	}

	// Opening the new version clears the document's "new" mark. Viewing the meeting clears those of the date and the item.
	tablet.mustSucceed(tablet.Reader.OpenDocument(id, item, doc, 0, 5))
	tablet.Reader.LeaveReader(id)
	phone.waitFor("opened", func() bool {
		return slices.Equal(kindsOfUpdates(phone.Agenda.Updates()), []agenda.UpdateKind{
			agenda.UpdateKindSchedule,
			agenda.UpdateKindDocument,
			agenda.UpdateKindItem,
		})
	})

	phone.Agenda.MarkMeetingSeen(id)
	left := phone.Agenda.Updates()
	if len(left) != 1 || left[0].Kind != agenda.UpdateKindDocument {
		t.Fatalf("updates after viewing the meeting: %v, want the unopened document", kindsOfUpdates(left))
	}

	phone.mustSucceed(phone.Reader.OpenDocument(id, item, left[0].Document.ID, 0, 1))
	phone.Reader.LeaveReader(id)
	tablet.waitFor("looked at on the other device", func() bool { return len(tablet.Agenda.Updates()) == 0 })
	if !tablet.Agenda.Meeting(id).Items[1].AddedAfterInvitation || tablet.Agenda.Meeting(id).Items[1].ID != added {
		t.Error("an item added later is not marked for everyone")
	}

	secretary.MeetingAdmin.AttachFile(id, item, samplePDF("Phụ lục 2", 2))
	phone.waitFor("another document", func() bool { return len(phone.Agenda.Updates()) == 1 })
	phone.Agenda.MarkMeetingSeen(id)
	phone.waitFor("the server", func() bool { return phone.Agenda.Meeting(id).Status.PendingCommands == 0 })
	if len(phone.Agenda.Updates()) != 1 {
		t.Error("viewing the agenda removed the entry of an unopened document")
	}
}

// Priority documents are ordered by earliest meeting, with unopened ones first.
func TestReadingListPriority(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	far := publishFutureMeeting(secretary)
	near := publishFutureMeeting(secretary)
	f := secretary.MeetingAdmin.MeetingEditorView(near).Form
	f.Starts = time.Now().Add(24 * time.Hour)
	secretary.mustSucceed(secretary.Device.Submit(near, meeting.Describe{Description: f.Description()}))

	for _, id := range []string{far, near} {
		vote, err := secretary.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Biểu quyết", Kind: meeting.ItemVote}, "")
		secretary.mustSucceed(err)
		own, err := secretary.MeetingAdmin.AddItem(
			id,
			desk.ItemForm{Title: "Báo cáo của tôi", Kind: meeting.ItemOther, Reporter: servertest.Delegate},
			"",
		)

		secretary.mustSucceed(err)
		secretary.MeetingAdmin.AttachFile(id, secretary.MeetingAdmin.MeetingEditorView(id).Items[0].ID, samplePDF("Không phải của tôi", 2))
		secretary.MeetingAdmin.AttachFile(id, vote, samplePDF("Dự thảo", 6))
		secretary.MeetingAdmin.AttachFile(id, own, samplePDF("Báo cáo", 6))
		secretary.waitFor("three documents", func() bool { return secretary.MeetingAdmin.MeetingEditorView(id).DocumentCount == 3 })
	}

	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Delegate, false)
	list := func() (out []string) {
		for _, e := range d.Agenda.ReadingList().PriorityDocuments {
			where := "far"
			if e.MeetingID == near {
				where = "near"
			}
			out = append(out, where+" "+string(e.UserResponsibility))
		}
		return out
	}

	d.waitFor("what to read", func() bool {
		return slices.Equal(list(), []string{"near vote", "near report", "far vote", "far report"})
	})
	first := d.Agenda.ReadingList().PriorityDocuments[0].Document
	d.mustSucceed(d.Reader.OpenDocument(near, first.Item, first.ID, 0, 2))
	d.Reader.LeaveReader(near)
	d.waitFor("begun comes after what was never opened", func() bool {
		return slices.Equal(list(), []string{"near report", "near vote", "far vote", "far report"})
	})
	d.mustSucceed(d.Reader.ShowPage(near, 6))
	d.Reader.LeaveReader(near)
	d.waitFor("read to the end", func() bool { return slices.Equal(list(), []string{"near report", "far vote", "far report"}) })
}

func TestFirstViewWhileOfflineHidesNoLaterChange(t *testing.T) {
	t.Parallel()
	r := servertest.New(t)
	dir := t.TempDir()
	secretary := startDevice(t, t.TempDir())
	tablet := startDevice(t, dir)
	secretary.signIn(r, servertest.Secretary, false)
	id := publishFutureMeeting(secretary)
	tablet.signIn(r, servertest.Delegate, false)
	tablet.waitFor("the meeting", func() bool { return findUpcomingMeetingRow(tablet, id).Unseen })
	r.Stop()
	tablet.waitFor("offline", func() bool { return tablet.Device.SessionView().ConnState.IsDisconnected() })
	tablet.Agenda.MarkMeetingSeen(id)
	tablet.Device.Close()
	r.Start()
	_, err := secretary.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Công tác cán bộ", Kind: meeting.ItemDecide}, "")
	secretary.mustSucceed(err)
	secretary.waitFor("the item", func() bool { return secretary.MeetingAdmin.MeetingEditorView(id).Status.PendingCommands == 0 })
	tablet = startDevice(t, dir)
	tablet.waitFor("the new item", func() bool { return len(tablet.Agenda.Updates()) == 1 })
}
