package settingsscreen

import (
	"fmt"
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

func fakeWithOwnFiles() *screentest.Fake {
	f := screentest.SignedInFake()
	at := screentest.SampleMeetingTime
	f.ErasableFiles.Files = []protocol.ErasableFile{{Hash: "new", Name: "Bảng lương tháng 11.xlsx", At: at, Places: 1}}

	f.Erasures.Erasures = []protocol.Erasure{
		{Hash: "waits", Name: "Ảnh chụp.jpg", State: protocol.ErasureWaiting, RequestedBy: string(f.MeetingsView.Me.ID), RequestedAt: at},
		{
			Hash:           "done",
			Name:           "Hồ sơ cán bộ.pdf",
			State:          protocol.ErasureErased,
			RequestedBy:    string(f.MeetingsView.Me.ID),
			RequestedAt:    at,
			MayAllowUpload: true,
		},
	}

	return f
}

func openOwnFiles(s *screentest.Harness) {
	screensUnderTest(s).OpenAccountMenu()
	s.TapInMenu(i18n.T("erase.own_title"))
	s.RunQueuedWork()
}

func TestUserErasesAnOwnFileAndAllowsAnother(t *testing.T) {
	s := screentest.New(t, fakeWithOwnFiles(), screentest.VietnameseOptions(1), screentest.TabletSize)
	openOwnFiles(s)
	s.Tap("Bảng lương tháng 11.xlsx")
	s.TapDialogButton(i18n.T("erase.continue")) // without a reason
	s.DialogFields()[0].SetText(" Nhầm ")
	s.TapDialogButton(i18n.T("erase.continue"))

	for _, step := range [][2]string{{"Ảnh chụp.jpg", "erase.withdraw"}, {"Hồ sơ cán bộ.pdf", "erase.allow"}} {
		s.RunQueuedWork()
		s.Tap(step[0])
		s.TapDialogButton(i18n.T(step[1]))
	}

	const want = "[PUT /v1/erasures/new {Reason:Nhầm Places:1} DELETE /v1/erasures/waits POST /v1/erasures/done/upload-permission]"
	if got := fmt.Sprint(s.Fake.RecordedCommands); got != want {
		t.Errorf("requests: %s", got)
	}
}

func TestOutsidersMenuHasOnlyWhatTheServerAllows(t *testing.T) {
	f := screentest.SignedInFake()
	f.MeetingsView.Me.IsOutsider = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	screensUnderTest(s).OpenAccountMenu()

	for key, want := range map[string]bool{
		"signin.change_pin": true,
		"bindings.title":    false,
		"export.all":        false,
		"erase.own_title":   false,
	} {
		if s.DialogShowsText(i18n.T(key)) != want {
			t.Errorf("%s is shown: %t", key, !want)
		}
	}
}
