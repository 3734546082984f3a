package screen

import (
	"testing"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

var ward = protocol.OtherRoom{ID: "r2", Name: "UBND phường Đông Sơn", Port: 9102, Fingerprint: "k"}

// twoRooms is somebody who has meetings in two rooms.
func twoRooms() *fake {
	f := inside()
	f.meetings.Running, f.meetings.Past, f.meetings.CanCreate = nil, nil, false
	f.meetings.Coming = []agenda.MeetingRow{
		{ID: "n", Title: "Phiên họp chuyên đề về chuyển đổi số", Place: "Phòng họp A", Phase: meeting.Published, Starts: monday.Add(time.Hour), Ends: monday.Add(3 * time.Hour), Today: true},
		{ID: "w", Title: "Họp giao ban tuần 48", Place: "Hội trường tầng 2, UBND phường Đông Sơn", Phase: meeting.Published, Starts: monday.Add(5 * time.Hour), Ends: monday.Add(7 * time.Hour), Today: true,
			Functions: []meeting.Role{meeting.Guest}, Elsewhere: ward},
		{ID: "x", Title: "Phiên họp thường kỳ tháng 12", Phase: meeting.Published, Starts: monday.Add(15 * 24 * time.Hour)},
	}
	return f
}

func TestMeetingsOfAllRoomsInPictures(t *testing.T) {
	uitest.SkipUnderRace(t)
	newStand(t, twoRooms(), vi(1), tablet).looksLike("elsewhere-vi")
	newStand(t, twoRooms(), vi(1), phone).looksLike("elsewhere-vi-phone")
}

// One tap on a meeting leads there, whatever room it is in.
func TestOneTapLeadsIntoAnotherRoom(t *testing.T) {
	f := twoRooms()
	s := newStand(t, f, vi(1), tablet)
	s.press("Họp giao ban tuần 48")
	s.wants("go to w in UBND phường Đông Sơn")
	if !s.shows(words.T("join.connecting")) {
		t.Error("the tap was not felt")
	}
	f.did = nil
	s.press("Họp giao ban tuần 48")
	s.wants()

	// The other room does not answer.
	f.went(session.CodeNetwork)
	s.settle()
	if !s.shows(words.Refusal(session.CodeNetwork)) || s.shows(words.T("join.connecting")) {
		t.Error("it does not say that the room is not to be reached")
	}

	// Now it does: there its own meeting opens, and the first room's are in the same list.
	s.press("Họp giao ban tuần 48")
	f.meetings.Coming[0].Elsewhere, f.meetings.Coming[1].Elsewhere = protocol.OtherRoom{Name: "Tỉnh", Port: 9101}, protocol.OtherRoom{}
	f.went("")
	s.settle()
	if at, ok := s.top().(*agendaPage); !ok || at.id != "w" || s.stage != device.StageSignedIn {
		t.Fatalf("led to %+v", s.top())
	}
	s.pop()
	s.Update()
	if _, ok := s.top().(*meetings); !ok {
		t.Errorf("back to %+v", s.top())
	}
	f.did = nil
	s.press("Phiên họp chuyên đề về chuyển đổi số")
	s.wants("go to n in Tỉnh")
}
