package signinscreen

import (
	"strings"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the states that have golden files.
func screenCases() []screentest.Case {
	rooms := func() *screentest.Fake {
		return &screentest.Fake{CurrentSignInStage: device.StageRoomList, RoomsView: screentest.SampleRooms()}
	}
	noRooms := func() *screentest.Fake {
		return &screentest.Fake{CurrentSignInStage: device.StageRoomList, RoomsView: device.RoomsView{ErrorCode: session.CodeNetwork}}
	}
	changed := func() *screentest.Fake {
		f := rooms()
		f.RoomsView.ErrorCode = session.CodeKeyChanged
		return f
	}

	names := func() *screentest.Fake {
		return &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
	}

	code := func() *screentest.Fake {
		f := names()
		f.SignInView.IsFirstVisit = true
		f.SignInView.KeyCode = "KH7Q-2M4T-XW9P"
		return f
	}

	step := func(kind, detail, errorCode string) func() *screentest.Fake {
		return func() *screentest.Fake {
			f := names()
			f.SignInView.Step = device.SignInStep{Kind: kind, Detail: detail}
			f.SignInView.ErrorCode = errorCode
			return f
		}
	}

	const totpURI = "otpauth://totp/Room:Name?algorithm=SHA1&digits=6&issuer=Room&period=30&secret=EXAMPLEEXAMPLEEXAMPLEEXAMPLE2345"
	return []screentest.Case{
		{"typed-name-vi-phone", fakeWithHiddenNames, screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
		{"new-pin-vi", step("new_pin_required", "", "weak_pin"), screentest.VietnameseOptions(2), screentest.TabletSize, nil},
		{"totp-setup-vi-phone", step("totp_setup", totpURI, ""), screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
		{
			"recovery-codes-en",
			step(device.StepRecoveryCodes, strings.Repeat("K7QM-2XRD-W4HT-6BNA\n", 9)+"K7QM-2XRD-W4HT-6BNA", ""),
			screentest.EnglishOptions(theme.Dark),
			screentest.TabletSize,
			nil,
		},
		{"device-pending-vi-phone", step("device_pending", "3F9A61C0", ""), screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
		{"locked-vi-phone", func() *screentest.Fake {
			return &screentest.Fake{CurrentSignInStage: device.StageLocked, MeetingsView: screentest.SampleMeetings()}
		}, screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
		{"join-vi", rooms, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"join-en-phone", rooms, screentest.EnglishOptions(theme.Light), screentest.PhoneSize, nil},
		{"join-none-vi-phone", noRooms, screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
		{"join-changed-en", changed, screentest.EnglishOptions(theme.Light), screentest.TabletSize, nil},
		{"code-vi", code, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"code-en-phone", code, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, nil},
		{"names-vi", names, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"names-en-phone", names, screentest.EnglishOptions(theme.Light), screentest.PhoneSize, nil},
		{
			"pin-en",
			names,
			screentest.EnglishOptions(theme.Light),
			screentest.TabletSize,
			func(s *screentest.Harness) { s.TopView().(*signInPage).selectPerson("hoa") },
		},
		{
			"office-password-vi",
			fakeWithProvider(protocol.IdentityLDAP),
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			chooseOfficeAccount,
		},
		{
			"office-code-en-phone",
			fakeWithProvider(protocol.IdentityOIDC),
			screentest.EnglishOptions(theme.Dark),
			screentest.PhoneSize,
			chooseOfficeAccount,
		},
		{"office-required-vi-phone", func() *screentest.Fake {
			f := fakeWithProvider(protocol.IdentityLDAP)()
			f.SignInView.ErrorCode = protocol.CodeOfficeAccountRequired
			f.SignInView.LastSignedInPerson = "hoa"
			return f
		}, screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
		{"pin-blocked-vi-phone", func() *screentest.Fake {
			f := names()
			f.SignInView.ErrorCode = "blocked"
			f.SignInView.LastSignedInPerson = "hoa"
			return f
		}, screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
		{"pin-wrong-vi-phone", func() *screentest.Fake {
			f := names()
			f.SignInView.ErrorCode = "wrong_pin"
			f.SignInView.LastSignedInPerson = "hoa"
			return f
		}, screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
		{"join-other-key-vi", func() *screentest.Fake {
			f := rooms()
			f.RoomsView.Rooms[0].KeyMismatch = true
			return f
		}, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
	}
}
