package homescreen

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var sampleOtherRoom = protocol.OtherRoom{ID: "r2", Name: "UBND phường Đông Sơn", Port: 9102, Fingerprint: "k"}

// fakeWithTwoRooms returns a fake whose user has meetings in two rooms.
func fakeWithTwoRooms() *screentest.Fake {
	f := screentest.SignedInFake()
	f.MeetingsView.Running = nil
	f.MeetingsView.Past = nil
	f.MeetingsView.CanCreate = false

	f.MeetingsView.Upcoming = []agenda.MeetingRow{
		{
			ID:          "n",
			Title:       "Phiên họp chuyên đề về chuyển đổi số",
			Place:       "Phòng họp A",
			Phase:       meeting.Published,
			Starts:      screentest.SampleMeetingTime.Add(time.Hour),
			Ends:        screentest.SampleMeetingTime.Add(3 * time.Hour),
			StartsToday: true,
		},
		{
			ID:          "w",
			Title:       "Họp giao ban tuần 48",
			Place:       "Hội trường tầng 2, UBND phường Đông Sơn",
			Phase:       meeting.Published,
			Starts:      screentest.SampleMeetingTime.Add(5 * time.Hour),
			Ends:        screentest.SampleMeetingTime.Add(7 * time.Hour),
			StartsToday: true,
			Roles:       []meeting.Role{meeting.Guest},
			OtherRoom:   sampleOtherRoom,
		},
		{
			ID:     "x",
			Title:  "Phiên họp thường kỳ tháng 12",
			Phase:  meeting.Published,
			Starts: screentest.SampleMeetingTime.Add(15 * 24 * time.Hour),
		},
	}

	return f
}

func TestMultiRoomScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	screentest.New(t, fakeWithTwoRooms(), screentest.VietnameseOptions(1), screentest.TabletSize).AssertScreenshot("elsewhere-vi")
	screentest.New(t, fakeWithTwoRooms(), screentest.VietnameseOptions(1), screentest.PhoneSize).AssertScreenshot("elsewhere-vi-phone")
}

func TestTapOpensMeetingInOtherRoom(t *testing.T) {
	f := fakeWithTwoRooms()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Tap("Họp giao ban tuần 48")
	s.ExpectCommands("go to w in UBND phường Đông Sơn")
	if !s.ShowsText(i18n.T("join.connecting")) {
		t.Error("the tap shows no feedback")
	}

	f.RecordedCommands = nil
	s.Tap("Họp giao ban tuần 48")
	s.ExpectCommands()

	// Simulate a network error when the app tries to switch to the second room.
	f.OnRoomSwitchResult(device.NewError(session.CodeNetwork))
	s.RunQueuedWork()
	if !s.ShowsText(i18n.Refusal(session.CodeNetwork)) || s.ShowsText(i18n.T("join.connecting")) {
		t.Error("the unreachable room is not reported")
	}

	// The second room is reachable now. The tapped meeting opens, and the meetings of the first room stay in the list.
	s.Tap("Họp giao ban tuần 48")
	f.MeetingsView.Upcoming[0].OtherRoom = protocol.OtherRoom{Name: "Tỉnh", Port: 9101}
	f.MeetingsView.Upcoming[1].OtherRoom = protocol.OtherRoom{}
	f.OnRoomSwitchResult(nil)
	s.RunQueuedWork()
	if at, ok := s.TopView().(*agendascreen.Page); !ok || at.MeetingID != "w" || s.Stage() != device.StageSignedIn {
		t.Fatalf("top view = %+v", s.TopView())
	}

	s.Pop()
	s.Update()
	if _, ok := s.TopView().(*Page); !ok {
		t.Errorf("top view after going back = %+v", s.TopView())
	}

	f.RecordedCommands = nil
	s.Tap(i18n.T("home.open_documents"))
	s.ExpectCommands("go to n in Tỉnh")
}
