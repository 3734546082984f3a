package signinscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// A projector account stays signed in after a restart, also on a device that people share.
func TestProjectorAccountStaysSignedIn(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	in := s.TopView().(*signInPage)
	for _, p := range []struct {
		who    meeting.PersonID
		shared bool
	}{{"hoa", true}, {"big", false}, {"hoa", true}} {
		in.selectPerson(p.who)
		if (in.deviceUsage() == device.UsageShared) != p.shared {
			t.Errorf("%s: usage %q", p.who, in.deviceUsage())
		}
	}
}

func TestLockoutMessageClearsAfterWait(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
	f.SignInView.LastSignedInPerson = "hoa"
	f.SignInView.ErrorCode = "too_many_attempts"
	f.SignInView.RetryAllowedAt = time.Now().Add(40 * time.Second)

	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	if !s.ShowsText("Nhập sai mã PIN nhiều lần. Chờ ") || s.ShowsText(i18n.Refusal("too_many_attempts")) {
		t.Error("the lockout is not explained")
	}

	f.SignInView.RetryAllowedAt = time.Now().Add(-time.Second)
	s.Update()
	if s.ShowsText("Nhập sai mã PIN nhiều lần") ||
		s.ShowsText(i18n.Refusal("too_many_attempts")) ||
		!s.ShowsText(i18n.T("signin.pin_prompt")) {
		t.Error("the lockout message remains after the wait")
	}
}

func TestFirstSignInVerifiesFingerprint(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
	f.SignInView.IsFirstVisit = true
	f.SignInView.KeyCode = "KH7Q-2M4T-XW9P"

	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	if !s.ShowsText("KH7Q-2M4T-XW9P") || s.ShowsText(i18n.T("signin.choose_name")) {
		t.Fatal("names are shown before the fingerprint is verified")
	}

	s.Tap(i18n.T("join.fingerprint_differs"))
	s.ExpectCommands("leave room")
	s.Tap(i18n.T("join.fingerprint_same"))
	s.ExpectCommands("confirm code")
}

func TestSignInNameSearch(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	v := s.TopView().(*signInPage)
	for _, c := range []struct {
		typed string
		found bool
	}{
		{"", true},
		{"hoa", true},
		{"dang thi", true},
		{"ĐẶNG", true},
		{"thi dang", true},
		{"pho chu tich", true},
		{"oa", false},
		{"hoa nam", false},
		{"  hòa  ", true},
		{"hoa", true},
		{"hỏa", false},
	} {
		v.searchField.SetText(c.typed)
		if s.ShowsText(screentest.SampleUser.Name) != c.found {
			t.Errorf("%q finds %s: %t, want %t", c.typed, screentest.SampleUser.Name, !c.found, c.found)
		}
	}
}

func TestPINByKeyboard(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Tap("Đặng Thị Hòa")

	typePIN := func() {
		for _, r := range "204060" {
			s.Window.Canvas().OnTypedRune()(r)
		}
		s.PressKey(fyne.KeyReturn)
	}

	typePIN()
	s.ExpectCommands("sign in hoa 204060 true")
	f.SignInView.ErrorCode = "wrong_pin"
	f.SignInView.RetryAllowedAt = time.Now().Add(30 * time.Second)
	s.Update()
	if !s.ShowsText(i18n.Refusal("wrong_pin")) {
		t.Error("a wrong PIN shows no error")
	}

	typePIN()
	s.ExpectCommands()
	f.SignInView.RetryAllowedAt = time.Time{}
	s.Update()
	typePIN()
	s.ExpectCommands("sign in hoa 204060 true")
	s.PressKey(fyne.KeyEscape)
	if !s.ShowsText(i18n.T("signin.choose_name")) {
		t.Error("Escape does not lead back to the names")
	}

	s.PressKey(fyne.KeyEscape)
	s.ExpectCommands("leave room")
}

func TestSignInListIsBounded(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageSignIn}
	for i := range 5000 {
		f.SignInView.People = append(f.SignInView.People, device.PersonRow{ID: meeting.PersonID(rune('a' + i%26)), Name: "Nguyễn Văn An"})
	}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	if !s.ShowsText(i18n.N("signin.more_names", 5000-maxNamesListed)) {
		t.Error("the number of unlisted names is not shown")
	}
}

func TestDeviceUsageIsAskedOnlyUntilItIsRemembered(t *testing.T) {
	for remembered, want := range map[device.Usage]string{"": "false", device.UsagePersonal: "false", device.UsageShared: "true"} {
		f := &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
		f.SignInView.Usage = remembered
		t.Run(string(remembered), func(t *testing.T) {
			s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.PhoneSize)
			s.Tap(screentest.SampleUser.Name)
			if asks := s.ShowsText(i18n.T("signin.usage_ask")); asks != (remembered == "") {
				t.Fatalf("the question is shown: %t", asks)
			} else if asks {
				s.AssertScreenshot("usage-vi-phone")
				s.Tap(i18n.T("signin.own"))
			}

			s.TypeText("204060")
			s.PressKey(fyne.KeyReturn)
			s.ExpectCommands("sign in hoa 204060 " + want)
		})
	}
}
