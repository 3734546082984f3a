package signinscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestRoomWithChangedServerKeyIsNotReady(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageRoomList, RoomsView: screentest.SampleRooms()}
	f.RoomsView.Rooms = f.RoomsView.Rooms[:1]
	f.RoomsView.Rooms[0].KeyMismatch = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	if !s.ShowsText(i18n.T("join.was_other_key")) || s.ShowsText(i18n.T("join.answers")) {
		t.Error("the changed key is not shown")
	}
}

func TestManualAddressEntry(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageRoomList, CommandErr: device.NewError("invalid_address")}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	j := s.TopView().(*joinPage)
	j.address.SetText("khong phai")
	s.Tap(i18n.T("join.enter"))
	if !s.ShowsText(i18n.T("join.address_bad")) {
		t.Error("an invalid address shows no error")
	}

	f.CommandErr = nil
	j.address.SetText("192.168.1.10")
	s.Tap(i18n.T("join.enter"))
	s.ExpectCommands("address khong phai", "address 192.168.1.10")
	f.RoomsView.Searching = true
	s.Update()
	if j.address.Text() != "192.168.1.10" {
		t.Error("the typed address is lost when the list changes")
	}
}

func TestChangedServerKeyShowsWarning(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageRoomList, RoomsView: screentest.SampleRooms()}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Tap("Phòng họp A - Trụ sở Ủy ban nhân dân")
	f.RoomsView.ErrorCode = session.CodeKeyChanged
	s.Update()
	if !s.ShowsText(i18n.T("join.key_changed_title")) || s.ShowsText("Hội trường Thống Nhất") {
		t.Fatal("a changed key does not show the warning page")
	}

	s.Tap(i18n.T("join.forget"))
	s.ExpectCommands("choose a")
	if s.Window.Canvas().Overlays().Top() == nil {
		t.Fatal("forgetting a key needs no confirmation")
	}

	s.PressKey(fyne.KeyEscape)
	s.Tap(i18n.T("join.other_room"))
	if !s.ShowsText(i18n.T("join.title")) {
		t.Error("the warning does not lead back to the room list")
	}
}
