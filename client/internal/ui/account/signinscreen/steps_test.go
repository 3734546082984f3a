package signinscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

func fakeWithHiddenNames() *screentest.Fake {
	f := &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
	f.SignInView.People = nil
	f.SignInView.NamesHidden = true
	return f
}

func TestSignInWithTypedNameAndPassword(t *testing.T) {
	f := fakeWithHiddenNames()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	v := s.TopView().(*signInPage)

	submit := func(texts ...string) {
		for i, text := range texts {
			v.form.fields[i].SetText(text)
		}
		s.Tap(i18n.T("signin.continue"))
	}

	submit("tran thu van ")
	s.Tap(i18n.T("signin.use_password"))
	submit("mùa xuân 4938")
	s.ExpectCommands("sign in by name tran thu van mùa xuân 4938 true")

	f.SignInView.Step.Kind = protocol.CodeNewPasswordRequired
	s.Update()
	submit("mùa thu 4938", "mùa thu 4939")
	s.ExpectCommands()
	submit("mùa thu 4938", "mùa thu 4938")
	s.ExpectCommands("continue sign-in mùa thu 4938")
	s.PressKey(fyne.KeyEscape)
	if !s.ShowsText(i18n.T("signin.use_pin")) {
		t.Error("Escape does not return to the password")
	}
}

func TestIdleLockHidesScreensAndDialogs(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageSignedIn, MeetingsView: screentest.SampleMeetings()}
	f.MeetingsView.Running = nil
	f.MeetingsView.AutoOpenID = ""
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Confirm(widget.Confirmation{Title: "Tờ trình nhân sự"}, func() {})
	f.CurrentSignInStage = device.StageLocked
	s.Update()
	if _, locked := s.TopView().(*lockPage); !locked || len(s.Views()) != 1 || s.Window.Canvas().Overlays().Top() != nil {
		t.Fatalf("%s is shown, or a dialog is", s.TopViewTypeName())
	}

	s.TypeText("493817")
	s.PressKey(fyne.KeyReturn)
	if !s.HasRecordedCommand("unlock 493817") {
		t.Error(f.RecordedCommands)
	}
}
