package screen

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var wardRoom = protocol.OtherRoom{ID: "r2", Name: "UBND phường Đông Sơn", Port: 9102, Fingerprint: "k"}

// fakeWithTwoRooms returns a fake whose user has meetings in two rooms.
func fakeWithTwoRooms() *fakeActions {
	f := signedInFake()
	f.meetings.Running, f.meetings.Past, f.meetings.CanCreate = nil, nil, false
	f.meetings.Coming = []agenda.MeetingRow{
		{ID: "n", Title: "Phiên họp chuyên đề về chuyển đổi số", Place: "Phòng họp A", Phase: meeting.Published, Starts: monday.Add(time.Hour), Ends: monday.Add(3 * time.Hour), Today: true},
		{ID: "w", Title: "Họp giao ban tuần 48", Place: "Hội trường tầng 2, UBND phường Đông Sơn", Phase: meeting.Published, Starts: monday.Add(5 * time.Hour), Ends: monday.Add(7 * time.Hour), Today: true,
			Functions: []meeting.Role{meeting.Guest}, Elsewhere: wardRoom},
		{ID: "x", Title: "Phiên họp thường kỳ tháng 12", Phase: meeting.Published, Starts: monday.Add(15 * 24 * time.Hour)},
	}
	return f
}

func TestMultiRoomScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	newHarness(t, fakeWithTwoRooms(), viOptions(1), tablet).assertScreenshot("elsewhere-vi")
	newHarness(t, fakeWithTwoRooms(), viOptions(1), phone).assertScreenshot("elsewhere-vi-phone")
}

func TestTapOpensMeetingInOtherRoom(t *testing.T) {
	f := fakeWithTwoRooms()
	s := newHarness(t, f, viOptions(1), tablet)
	s.tap("Họp giao ban tuần 48")
	s.expectCommands("go to w in UBND phường Đông Sơn")
	if !s.shows(i18n.T("join.connecting")) {
		t.Error("the tap was not felt")
	}
	f.commands = nil
	s.tap("Họp giao ban tuần 48")
	s.expectCommands()

	// The other room is unreachable.
	f.switchDone(session.CodeNetwork)
	s.drain()
	if !s.shows(i18n.Refusal(session.CodeNetwork)) || s.shows(i18n.T("join.connecting")) {
		t.Error("it does not say that the room is not to be reached")
	}

	// Now it responds: its meeting opens, and the first room's meetings stay in the list.
	s.tap("Họp giao ban tuần 48")
	f.meetings.Coming[0].Elsewhere, f.meetings.Coming[1].Elsewhere = protocol.OtherRoom{Name: "Tỉnh", Port: 9101}, protocol.OtherRoom{}
	f.switchDone("")
	s.drain()
	if at, ok := s.top().(*agendaPage); !ok || at.id != "w" || s.stage != device.StageSignedIn {
		t.Fatalf("led to %+v", s.top())
	}
	s.pop()
	s.Update()
	if _, ok := s.top().(*meetingsPage); !ok {
		t.Errorf("back to %+v", s.top())
	}
	f.commands = nil
	s.tap("Phiên họp chuyên đề về chuyển đổi số")
	s.expectCommands("go to n in Tỉnh")
}
