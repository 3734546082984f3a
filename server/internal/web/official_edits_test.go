package web_test

import (
	"net/http"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

func newEditor(d *testDevice, reportKind string) *reportEditor {
	e := &reportEditor{testDevice: d, path: "/v1/meetings/" + testMeetingID + "/reports/" + reportKind + "/text"}
	e.load()
	return e
}

func (e *reportEditor) mustWrite(id, text string) {
	e.t.Helper()
	if status := e.write(id, text); status != http.StatusOK {
		e.t.Fatalf("%s: %d", id, status)
	}
}

// A secretary can edit the generated text about an agenda item. While the item is restricted, the edits are hidden from
// public documents and from other users. They reappear when the item becomes public again.
func TestEditsOfRestrictedItemAreHidden(t *testing.T) {
	r := servertest.New(t)
	d := setUpInvitations(t, r)
	other := newSignedInDevice(t, r, servertest.Delegate)
	d.runCommand(testMeetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}},
	})
	d.runCommand(testMeetingID, meeting.Publish{})
	invitation := newEditor(d, "invitation")
	invitation.mustWrite("programme/item a/text.0", "1. Xem xét việc của ông Y.")
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.SetItemState{Item: "a", To: meeting.Running})
	minutes := newEditor(d, "minutes")
	minutes.mustWrite("item a/subheading.0", "Nội dung 1. Việc của ông Y")
	minutes.mustWrite("item a/outcome/text.0", "Đồng ý với ông Y.")

	d.runCommand(testMeetingID, meeting.SetAudience{
		ID:         "a",
		Restricted: true,
		Audience:   []meeting.PersonID{servertest.Secretary, servertest.Chair},
	})

	for name, e := range map[string]*reportEditor{"invitation": invitation, "minutes": minutes} {
		if strings.Contains(e.exportedXML(), "ông Y") {
			t.Errorf("public %s contains the restricted edit", name)
		}
	}

	otherEditor := newEditor(other, "minutes")
	for _, p := range append(otherEditor.current.Passages, otherEditor.current.PassagesWithDeletedSource...) {
		if strings.Contains(p.Text, "ông Y") {
			t.Errorf("a secretary who may not see the item reads %s: %q", p.ID, p.Text)
		}
	}

	otherEditor.mustWrite("kind", "BIÊN BẢN PHIÊN HỌP")
	d.runCommand(testMeetingID, meeting.SetAudience{ID: "a"})
	if text := minutes.exportedXML(); !strings.Contains(text, "Đồng ý với ông Y") || !strings.Contains(text, "BIÊN BẢN PHIÊN HỌP") {
		t.Error("edits are missing after the item became public again")
	}
}

func TestChairAndSecretaryReadTheSameMinutes(t *testing.T) {
	r := servertest.New(t)
	d := setUpInvitations(t, r)
	chair := newSignedInDevice(t, r, servertest.Chair)
	d.runCommand(testMeetingID, meeting.Publish{})
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	d.runCommand(testMeetingID, meeting.TakeNote{Item: "a", Note: "n1", Text: "Hỏi về kinh phí"})

	e := newEditor(d, "minutes")
	if newEditor(chair, "minutes").exportedXML() != e.exportedXML() {
		t.Error("the chair's minutes differ from the secretary's")
	}

	for _, p := range e.current.Passages {
		if strings.Contains(p.Text, "kinh phí") {
			e.mustWrite(p.ID, "Hỏi về kinh phí năm 2027.")
		}
	}

	if !strings.Contains(e.exportedXML(), "2027") {
		t.Fatal("it was not changed")
	}
	if newEditor(chair, "minutes").exportedXML() != e.exportedXML() {
		t.Error("after an edit, the chair's minutes differ from the secretary's")
	}
}
