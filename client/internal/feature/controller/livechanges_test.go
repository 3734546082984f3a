//go:build !js

package controller

import (
	"testing"

	"golang.org/x/text/unicode/norm"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// vietnameseNames contains every Vietnamese letter with every tone, split into names of valid length.
var vietnameseNames = []string{
	"AÀẢÃÁẠ ĂẰẲẴẮẶ ÂẦẨẪẤẬ BCDĐ EÈẺẼÉẸ ÊỀỂỄẾỆ GHIÌỈĨÍỊ KLMN OÒỎÕÓỌ ÔỒỔỖỐỘ ƠỜỞỠỚỢ PQRST UÙỦŨÚỤ ƯỪỬỮỨỰ VX YỲỶỸÝỴ",
	"aàảãáạ ăằẳẵắặ âầẩẫấậ bcdđ eèẻẽéẹ êềểễếệ ghiìỉĩíị klmn oòỏõóọ ôồổỗốộ ơờởỡớợ pqrst uùủũúụ ưừửữứự vx yỳỷỹýỵ",
}

// Every device shows a person's name identically, whether the name was entered in composed or decomposed Unicode.
// People with such names can sign in.
func TestNamesWithEveryVietnameseLetter(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)

	id := publishFutureMeeting(secretary)
	for _, name := range vietnameseNames {
		errs := make(chan error, 1)
		p := newPerson(norm.NFD.String(name))
		p.ID = secretary.RoomAdmin.CreatePerson(
			protocol.CreatePersonRequest{Person: p, PIN: servertest.PIN},
			func(err error) { errs <- err },
		)
		secretary.mustSucceed(<-errs)
		other := startDevice(t, t.TempDir())
		other.signIn(r, p.ID, false)
		other.waitFor("his name", func() bool { return other.Agenda.Meetings().Me.Name == name })
		secretary.waitFor("on the roster", func() bool { return secretary.Device.SessionView().Roster.People[p.ID].Name == name })
		secretary.mustSucceed(secretary.Device.Submit(id, meeting.SetParticipant{Participant: meeting.Participant{Person: p.ID}}))
		secretary.mustSucceed(secretary.Agenda.AnswerInvitation(id, meeting.GiveRSVP{
			Person: p.ID,
			Reply:  meeting.SendsSubstitute,
			Name:   norm.NFD.String(name),
		}))

		other.waitFor("the answer", func() bool { return other.Agenda.Meeting(id).Invitation.Answer.Name == name })
	}
}

// A user removed from the room is signed out and cannot return. A user removed from a meeting loses its documents but
// stays signed in.
func TestPersonRemovedWhileSignedIn(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	reader := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 4)
	reader.signIn(r, servertest.Delegate, false)
	reader.Device.OpenMeeting(m.id)
	reader.waitFor("the document", func() bool {
		v := reader.Agenda.Meeting(m.id)
		return len(v.Items) == 1 && v.Status.CachedDocuments == 1
	})
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.RemoveParticipant{Person: servertest.Delegate}))
	reader.waitFor("off the meeting", func() bool {
		v := reader.Agenda.Meeting(m.id)
		return !v.Exists && v.UnavailableErrorCode != ""
	})
	reader.waitFor("off the list", func() bool { return len(reader.Agenda.Meetings().Running) == 0 })
	if reader.Device.Stage() != device.StageSignedIn {
		t.Errorf("at stage %s", reader.Device.Stage())
	}

	errs := make(chan error, 1)
	secretary.Device.Send(protocol.RemovePerson.At(string(servertest.Delegate)).Call, nil, func(err error) { errs <- err })
	secretary.mustSucceed(<-errs)
	reader.waitFor("signed out", func() bool { return reader.Device.Stage() == device.StageSignIn })
	reader.Device.SignInAs(servertest.Delegate, servertest.PIN, false)
	reader.waitFor("refused", func() bool { return reader.Device.SignIn().ErrorCode != "" && !reader.Device.SignIn().Busy })
	if reader.Device.Stage() == device.StageSignedIn {
		t.Error("a removed person can sign in again")
	}
}

// Editing the agenda must not change the presented page, its followers or the running item.
func TestAgendaEditedWhilePresented(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	reader := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 6)
	reader.signIn(r, servertest.Delegate, false)
	reader.Device.OpenMeeting(m.id)
	secretary.mustSucceed(secretary.Chair.TakePresenterRole(m.id))
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.ShowPage{Item: m.item, PageRef: meeting.PageRef{Document: m.doc, Page: 3}}))
	reader.waitFor("page 3", func() bool {
		return reader.Reader.View(m.id).Page == 3 && reader.Reader.View(m.id).IsFollowingPresenter
	})
	added, err := secretary.MeetingAdmin.AddItem(m.id, desk.ItemForm{Title: "Nội dung bổ sung", Kind: meeting.ItemOther}, m.item)
	secretary.mustSucceed(err)
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.MoveItem{ID: added}))
	form := desk.ItemFormOf(secretary.Agenda.Meeting(m.id).Items[0])
	seen := form
	form.Title = "Báo cáo đã sửa tên"
	secretary.mustSucceed(secretary.Device.Submit(m.id, form.ChangeCommand(m.item, seen)))
	secretary.MeetingAdmin.AttachFile(m.id, m.item, samplePDF("Phụ lục", 2))

	err = secretary.Device.Submit(m.id, meeting.RemoveDocument{Item: m.item, Document: m.doc})
	if device.ErrorCode(err) != string(meeting.InUse) {
		t.Errorf("the presented document was taken away: %q", err)
	}

	reader.waitFor("the edited agenda", func() bool {
		v := reader.Agenda.Meeting(m.id)
		return len(v.Items) == 2 && v.Items[0].Title == form.Title && len(v.Items[0].Documents) == 2
	})
	if v := reader.Reader.View(m.id); v.Page != 3 || !v.IsFollowingPresenter || reader.Agenda.Meeting(m.id).CurrentItem != m.item {
		t.Errorf("the reader is on page %d, following %t, item %s", v.Page, v.IsFollowingPresenter, reader.Agenda.Meeting(m.id).CurrentItem)
	}

	secretary.mustSucceed(secretary.Reader.TurnPage(m.id, 1))
	reader.waitFor("the next page", func() bool { return reader.Reader.View(m.id).Page == 4 })
}

// When a new version of a document is uploaded, a user who is reading the document stays on their current page of the
// old version until they open the new version.
func TestDocumentReplacedWhileRead(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	reader := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 6)
	reader.signIn(r, servertest.Delegate, false)
	reader.Device.OpenMeeting(m.id)
	reader.waitFor("the document", func() bool {
		return len(reader.Agenda.Meeting(m.id).Items) == 1 && len(reader.Agenda.Meeting(m.id).Items[0].Documents) == 1
	})
	reader.mustSucceed(reader.Reader.OpenDocument(m.id, m.item, m.doc, 0, 5))
	reader.Reader.LeaveReader(m.id)
	secretary.MeetingAdmin.ReplaceFile(m.id, m.item, m.doc, samplePDF("Báo cáo (sửa)", 3))
	reader.waitFor("the new version", func() bool { return reader.Reader.View(m.id).HasNewerVersion })

	v := reader.Reader.View(m.id)
	if v.Page != 5 ||
		v.PageCount != 6 ||
		v.DocumentHash != m.documentHash ||
		!reader.Agenda.Meeting(m.id).Items[0].Documents[0].HasUnreadVersion() {
		t.Errorf("the reader is on page %d of %d, %s", v.Page, v.PageCount, v.DocumentHash)
	}

	reader.mustSucceed(reader.Reader.TurnPage(m.id, -1)) // continue reading the old version
	reader.mustSucceed(reader.Reader.OpenDocument(m.id, m.item, m.doc, 0, 4))
	reader.Reader.LeaveReader(m.id)

	if v := reader.Reader.View(m.id); v.HasNewerVersion ||
		v.Page != 3 ||
		v.PageCount != 3 ||
		!reader.Agenda.Meeting(m.id).Items[0].Documents[0].HasOpenedLatest() {
		t.Errorf("the new version: page %d of %d, replaced %t", v.Page, v.PageCount, v.HasNewerVersion)
	}
}
