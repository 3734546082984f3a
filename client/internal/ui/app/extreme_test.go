package app

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

// No screen is clipped on any device, however long the texts are.
func TestExtremeDataIsNotClipped(t *testing.T) {
	at := func(stage device.SignInStage) func() *screentest.Fake {
		return func() *screentest.Fake {
			f := screentest.FakeWithExtremeData()
			f.CurrentSignInStage = stage
			return f
		}
	}

	o := screentest.VietnameseOptions(1)
	size := screentest.TabletSize
	screentest.AssertNotClipped(t, []screentest.Case{
		{"join", at(device.StageRoomList), o, size, nil},
		{"names", at(device.StageSignIn), o, size, nil},
		{"pin", at(device.StageSignIn), o, size, func(s *screentest.Harness) { s.Tap(screentest.LongName) }},
		{"meetings", screentest.FakeWithExtremeData, o, size, nil},
		{"agenda", screentest.FakeWithExtremeData, o, size, func(s *screentest.Harness) {
			s.Pop()
			s.OpenAgenda("m")
		}},
		{"item", screentest.FakeWithExtremeData, o, size, func(s *screentest.Harness) { appUnderTest(s).Agenda.OpenItem("m", "i2") }},
		{"reader", screentest.FakeWithExtremeData, o, size, func(s *screentest.Harness) { s.OpenReader("m") }},
		{"search", screentest.FakeWithExtremeData, o, size, func(s *screentest.Harness) { appUnderTest(s).Reader.OpenSearchResults("m") }},
		{"settings", screentest.FakeWithExtremeData, o, size, func(s *screentest.Harness) { s.OpenSettings() }},
	})
}

// Every screen fits a small phone, also at 200 % scale.
func TestNothingIsWiderThanASmallPhone(t *testing.T) {
	uitest.SkipUnderRace(t)
	rooms := func() *screentest.Fake {
		return &screentest.Fake{CurrentSignInStage: device.StageRoomList, RoomsView: screentest.SampleRooms()}
	}
	names := func() *screentest.Fake {
		return &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
	}
	for name, p := range map[string]struct {
		fake func() *screentest.Fake
		then func(*screentest.Harness)
	}{
		"rooms": {rooms, nil}, "names": {names, nil},
		"other key": {func() *screentest.Fake {
			f := rooms()
			f.RoomsView.Rooms[0].KeyMismatch = true
			return f
		}, nil},
		"refused": {func() *screentest.Fake {
			f := rooms()
			f.RoomsView.ErrorCode = session.CodeKeyChanged
			f.RoomsView.MismatchedRoom = "c"
			return f
		}, nil},
		"code": {func() *screentest.Fake {
			f := names()
			f.SignInView.IsFirstVisit = true
			f.SignInView.KeyCode = "KH7Q-2M4T-XW9P"
			return f
		}, nil},
		"PIN":      {names, func(s *screentest.Harness) { s.Tap(screentest.SampleUser.Name) }},
		"meetings": {screentest.SignedInFake, nil},
		"agenda":   {screentest.SignedInFake, func(s *screentest.Harness) { s.OpenAgenda("m") }},
		"item":     {screentest.SignedInFake, func(s *screentest.Harness) { appUnderTest(s).Agenda.OpenItem("m", "i2") }},
		"settings": {screentest.SignedInFake, func(s *screentest.Harness) { s.OpenSettings() }},
		"own PIN": {screentest.SignedInFake, func(s *screentest.Harness) {
			appUnderTest(s).OpenAccountMenu()
			s.Tap(i18n.T("signin.change_pin"))
		}},
		"search": {screentest.SignedInFake, func(s *screentest.Harness) { appUnderTest(s).Reader.OpenSearchResults("m") }},
		"help":   {screentest.SignedInFake, func(s *screentest.Harness) { appUnderTest(s).OpenHelp() }},
	} {
		screentest.AssertFitsSmallPhone(t, name, p.fake, p.then)
	}
}
