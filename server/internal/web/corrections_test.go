package web_test

import (
	"slices"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

func TestCorrectionAfterClosingChangesSubmittedMinutes(t *testing.T) { // [C37]
	f := newOfficialFixture(t, servertest.New(t))
	f.step(f.secretary, minutesRef, "/submit", protocol.SubmitOfficial{Version: 1})
	f.secretary.runCommand(testMeetingID, meeting.CorrectAttendance{
		Sitting: 1,
		Person:  servertest.Delegate,
		As:      attendance.AttendsByPhone,
		Reason:  "Dự từ xa",
	})

	var text protocol.OfficialText
	f.secretary.callJSON("GET", f.textPath(), nil, &text)
	if !slices.ContainsFunc(text.Passages, func(p protocol.Passage) bool { return strings.Contains(p.Text, "dự qua điện thoại") }) {
		t.Errorf("the minutes lack the correction: %+v", text.Passages)
	}
	if !f.status(f.chair, minutesRef).Outdated {
		t.Error("the submitted minutes are not marked as outdated")
	}
}

func TestChairIsToldOfFiguresThatAnEditChanged(t *testing.T) { // [O4]
	f := newOfficialFixture(t, servertest.New(t))
	f.mustEdit("Nội dung 1", "Nội dung 77")
	f.step(f.secretary, minutesRef, "/submit", protocol.SubmitOfficial{Version: 1})
	if got := f.status(f.chair, minutesRef).ChangedFigures; !slices.Contains(got, "1 › 77") {
		t.Errorf("changed figures: %q", got)
	}
}

func TestSecretaryIsToldWhoHasATaskButIsNoRecipient(t *testing.T) { // [O4]
	f := newOfficialFixture(t, servertest.New(t)).withAnotherMeeting("small")
	socket := f.secretary.connect()
	for _, who := range []task.PersonID{servertest.Chair, servertest.Guest} {
		socket.taskCommand(servertest.Secretary, "k"+string(who), task.Assign{
			Ref:         task.Ref{Task: task.ID(who)},
			Description: "Báo cáo",
			Assignee:    task.Party{Person: who},
			Source:      task.Source{Meeting: "small"},
		})
	}

	want := f.room.Services().Registry.Roster().State().People[servertest.Guest].Name
	if got := f.status(f.secretary, meeting.OfficialRef{Type: official.Notice}).OmittedAssignees; !slices.Equal(got, []string{want}) {
		t.Errorf("got %q, want only %s", got, want)
	}
}
