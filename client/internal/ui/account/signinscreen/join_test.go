package signinscreen_test

import (
	"net/netip"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/discovery"
	"phonghop/shared/keypin"
)

const roomName = "Phòng họp số 1"

// announcements stands in for multicast DNS.
type announcements []discovery.Room

func (a announcements) Rooms() []discovery.Room { return a }
func (announcements) Updates() <-chan struct{}  { return nil }
func (announcements) Stop()                     {}

func enterAddress(w *apptest.Window, address string) {
	w.T.Helper()
	w.Fill(i18n.T("join.address"), address)
	w.Tap(i18n.T("join.enter"))
}

// openRememberedRoom shows the room list of a device that has been in the room.
func openRememberedRoom(r *apptest.Room) *apptest.Window {
	w := openSignIn(r)
	w.Tap(i18n.T("join.rooms"))
	return w
}

func TestAnnouncedRoomOpensWithOneTap(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		announce := func(id, name, address string, status discovery.Status) discovery.Room {
			service := discovery.Service{ID: id, Name: name, Fingerprint: r.Fingerprint}
			return discovery.Room{Service: service, Status: status, Addr: netip.MustParseAddrPort(address)}
		}
		found := announcements{
			announce(r.ID, roomName, strings.TrimPrefix(r.URL, "https://"), discovery.Reachable),
			announce("b", longWord, "[2001:db8:ffff:ffff:ffff:ffff:ffff:ffff]:8443", discovery.Unreachable),
			announce("c", longWord, "192.168.1.12:8443", discovery.Checking),
			announce("d", longName, "192.168.1.13:8443", discovery.Reachable),
		}

		impostor := announce(r.ID, "Hội trường", "192.168.1.14:8443", discovery.Reachable)
		impostor.Fingerprint = keypin.Fingerprint{}
		found = append(found, impostor)

		w := r.Show(r.NewDevice(func(o *device.Options) {
			o.FindRooms = func(discovery.RoomProbeFunc) device.RoomFinder { return found }
		}))
		w.Tap(roomName)
		w.ExpectText(r.Fingerprint.ShortCode())
		w.Tap(i18n.T("join.fingerprint_same"))
		w.Tap(i18n.T("join.rooms"))

		w.CheckLayouts("join", func() {})
		w.ExpectText(i18n.T("join.answers"), i18n.T("join.silent"), i18n.T("join.was_other_key"), "192.168.1.12:8443")
	})
}

func TestManualAddressEntry(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Show(r.NewDevice(nil))
		enterAddress(w, "khong phai")
		w.ExpectText(i18n.T("join.address_bad"))

		enterAddress(w, "192.168.1.99")
		w.ExpectText(i18n.Refusal(session.CodeNetwork))
		if got := w.Field(i18n.T("join.address")).Text(); got != "192.168.1.99" {
			r.T.Errorf("after a redraw the address is %q", got)
		}
		w.CheckLayouts("join-none", func() {})

		enterAddress(w, "192.168.1.10")
		expectStage(w, device.StageSignIn)
	})
}

func TestChangedServerKeyShowsWarning(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const probeInterval = 5 * time.Second
		w := openRememberedRoom(r)
		r.Wait(probeInterval)
		w.ExpectText(i18n.T("join.answers"))

		r.ReplaceServerKey()
		r.Wait(probeInterval)
		w.ExpectText(i18n.T("join.was_other_key"))
		w.ExpectNoText(i18n.T("join.answers"))

		w.Tap(roomName)
		w.CheckLayouts("join-changed", func() {})
		w.ExpectText(i18n.T("join.key_changed_title"))
		w.ExpectNoText(roomName)

		w.Tap(i18n.T("join.forget"))
		w.ExpectText(i18n.T("join.forget_ask"))
		w.PressKey(fyne.KeyEscape)
		w.Tap(i18n.T("join.other_room"))
		w.ExpectText(i18n.T("join.title"), roomName)
	})
}
