package signinscreen_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/server/servertest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	memberName    = "Phạm Văn Bình"
	projectorName = "Màn hình chung"
	wrongPIN      = "204060"
)

// The longest texts that the domain allows.
var (
	longName  = strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7))
	longWord  = strings.Repeat("ượng", roster.MaxName/4)
	longTitle = strings.TrimSpace(strings.Repeat("Phó Trưởng ban Ban Chỉ đạo chuyển đổi số ", 4))
)

// scanRoomCode enters the room with its QR code, which includes the server's key.
func scanRoomCode(w *apptest.Window) {
	w.Act(func() { w.Must(w.Controller.Device.JoinRoomAtAddress(w.URL + "/join?fp=" + w.Fingerprint.String())) })
}

// openSignIn shows the first step of the sign-in on a new device.
func openSignIn(r *apptest.Room, options ...apptest.Option) *apptest.Window {
	w := r.Show(r.NewDevice(nil), options...)
	scanRoomCode(w)
	return w
}

// openPINPad chooses a person on a personal device that nobody has used yet.
func openPINPad(w *apptest.Window, name string) {
	w.T.Helper()
	w.Tap(name)
	w.Tap(i18n.T("signin.own"))
}

func enterPIN(w *apptest.Window, pin string) {
	w.Type(pin)
	w.PressKey(fyne.KeyReturn)
}

func expectStage(w *apptest.Window, want device.SignInStage) {
	w.T.Helper()
	if got := w.Shell.Stage(); got != want {
		w.T.Fatalf("the stage is %q, want %q; the window shows %q", got, want, w.Texts())
	}
}

func triedToSignIn(r *apptest.Room) bool {
	return slices.Contains(r.TakeRequests(), "POST /v1/sessions")
}

func TestFirstSignInVerifiesFingerprint(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Show(r.NewDevice(nil))
		enterAddress(w, r.URL)
		w.CheckLayouts("code", func() {})
		w.ExpectText(r.Fingerprint.ShortCode())
		w.ExpectNoText(memberName)

		w.Tap(i18n.T("join.fingerprint_differs"))
		expectStage(w, device.StageRoomList)

		enterAddress(w, r.URL)
		w.Tap(i18n.T("join.fingerprint_same"))
		w.ExpectSnapshot("names-vi")
	})
}

func TestSignInNameSearch(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const name = "Đặng Thị Hòa"
		r.AddPerson(roster.Person{ID: "hoa", Name: name, Position: "Phó Chủ tịch"})
		w := openSignIn(r)

		for typed, isFound := range map[string]bool{
			"":             true,
			"hoa":          true,
			"dang thi":     true,
			"ĐẶNG":         true,
			"thi dang":     true,
			"pho chu tich": true,
			"  hòa  ":      true,
			"oa":           false,
			"hoa nam":      false,
			"hỏa":          false,
		} {
			w.Act(func() { apptest.FindAll[*input.TextField](w)[0].SetText(typed) })
			if w.Shows(name) != isFound {
				r.T.Errorf("%q finds the name: %t", typed, !isFound)
			}
		}
	})
}

func TestSignInListIsBounded(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		// Adding that many people one by one would take several seconds.
		apptest.Amend(r, protocol.GetRoom, func(info *protocol.RoomInfo) {
			for i := len(info.People); i < roster.MaxPeople; i++ {
				person := info.People[0]
				person.ID = roster.PersonID(fmt.Sprint("p", i))
				person.Name = fmt.Sprint("Nguyễn Văn An ", i+1)
				info.People = append(info.People, person)
			}
		})
		w := openSignIn(r)

		w.ExpectText(i18n.N("signin.more_names", roster.MaxPeople-80))
		if n := len(apptest.FindAll[*widget.Card](w)); n != 80 {
			r.T.Errorf("%d names are listed", n)
		}

		w.Act(func() { apptest.FindAll[*input.TextField](w)[0].SetText("an 5000") })
		w.ExpectText("Nguyễn Văn An 5000")
	})
}

func TestProjectorModeListsOnlyProjectorAccounts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openSignIn(r, func(s *apptest.Setup) { s.ShowProjectorView = true })
		w.ExpectText(projectorName)
		w.ExpectNoText(memberName)
	})
}

func TestEscapeLeadsBackToTheNamesAndTheRooms(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openSignIn(r)
		openPINPad(w, memberName)
		w.PressKey(fyne.KeyEscape)
		w.ExpectText(i18n.T("signin.choose_name"))

		w.PressKey(fyne.KeyEscape)
		expectStage(w, device.StageRoomList)
	})
}

func TestWrongPINsLockThePadForAWhile(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openSignIn(r)
		openPINPad(w, memberName)
		lockout := func() time.Duration { return time.Until(w.Controller.Device.SignIn().RetryAllowedAt) }

		enterPIN(w, wrongPIN)
		w.ExpectText(i18n.Refusal(protocol.CodeWrongPIN))

		for attempt := 0; attempt < 12 && lockout() < 10*time.Second; attempt++ {
			r.Wait(max(lockout(), 0))
			enterPIN(w, wrongPIN)
		}
		w.ExpectText("Nhập sai mã PIN nhiều lần. Chờ ")
		w.ExpectNoText(i18n.Refusal(protocol.CodeTooManyAttempts))

		r.TakeRequests()
		enterPIN(w, servertest.PIN)
		if triedToSignIn(r) {
			r.T.Fatal("the pad accepts a PIN during the lockout")
		}

		r.Wait(lockout() + time.Second)
		w.ExpectText(i18n.T("signin.pin_prompt"))
		w.ExpectNoText("Nhập sai mã PIN nhiều lần", i18n.Refusal(protocol.CodeTooManyAttempts))

		enterPIN(w, servertest.PIN)
		expectStage(w, device.StageSignedIn)
	})
}

func TestBlockedAccountIsExplained(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openSignIn(r)
		openPINPad(w, memberName)
		for i := range 40 {
			attacker := protocol.Device{ID: fmt.Sprint("d", i)}
			_, _, _ = r.Services().Accounts.SignIn(r.T.Context(), apptest.Member, wrongPIN, attacker, "10.0.0.1")
		}

		enterPIN(w, servertest.PIN)
		w.CheckLayouts("pin-blocked", func() { openPINPad(w, memberName) })
		w.ExpectText(i18n.Refusal(protocol.SignInBlocked))
	})
}

func TestDeviceUsageIsAskedOnlyUntilItIsRemembered(t *testing.T) {
	for answerKey, want := range map[string]device.Usage{"signin.own": device.UsagePersonal, "signin.shared": device.UsageShared} {
		t.Run(string(want), func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				w := openSignIn(r, apptest.Phone)
				w.Tap(memberName)
				w.ExpectText(i18n.T("signin.usage_ask"))
				w.Tap(i18n.T(answerKey))
				enterPIN(w, servertest.PIN)

				w.Act(w.Controller.Device.SignOut)
				if want == device.UsageShared { // a personal device preselects its owner
					w.Tap(memberName)
				}
				w.ExpectNoText(i18n.T("signin.usage_ask"))

				enterPIN(w, servertest.PIN)
				expectStage(w, device.StageSignedIn)
				if got := w.Controller.Device.SignIn().Usage; got != want {
					r.T.Errorf("the device is used as %q", got)
				}
			})
		})
	}
}

// On a device that people share, only a projector's sign-in survives a restart.
func TestProjectorAccountStaysSignedIn(t *testing.T) {
	for name, staysSignedIn := range map[string]bool{projectorName: true, memberName: false} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				folder := r.T.TempDir()
				onSameTablet := func(o *device.Options) { o.CacheDir = folder }
				c := r.NewDevice(onSameTablet)
				r.SignInOn(c, apptest.Guest, true)
				c.Device.SignOut()

				w := r.Show(c)
				w.Tap(projectorName) // looking at it must not change the answer for a person
				w.Tap(i18n.T("signin.not_me"))
				w.Tap(name)
				enterPIN(w, servertest.PIN)
				expectStage(w, device.StageSignedIn)

				c.Device.Close()
				w = r.Show(r.NewDevice(onSameTablet))
				if got := w.Shell.Stage(); (got == device.StageSignedIn) != staysSignedIn {
					r.T.Errorf("after a restart the stage is %q", got)
				}
			})
		})
	}
}

func TestLayoutsWithLongNames(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.ChangeRoster(roster.SetRoomName{Name: longName})
		r.AddPerson(roster.Person{ID: "long", Name: longName, Position: longTitle, Unit: longWord, Order: 1})
		r.AddPerson(roster.Person{ID: "word", Name: longWord, Order: 1})

		w := openSignIn(r)
		w.CheckLayouts("names", func() {})
		w.CheckLayouts("usage", func() { w.Tap(longName) })

		w.Tap(i18n.T("signin.own"))
		enterPIN(w, wrongPIN)
		w.CheckLayouts("pin-wrong", func() { openPINPad(w, longName) })
		w.ExpectText(i18n.Refusal(protocol.CodeWrongPIN))
	})
}
