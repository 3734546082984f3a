package device

import (
	"net/netip"
	"strings"

	"phonghop/shared/discovery"
)

// RoomJoinDetails is what other devices need to join the room.
type RoomJoinDetails struct {
	RoomName string
	URL      string // the address to type
	QRLink   string // content of the QR code
	KeyCode  string // short key fingerprint for users to compare
}

// JoinInfo returns the details for joining the current room, or the zero value if nobody is signed in.
func (d *Device) JoinInfo() (out RoomJoinDetails) {
	d.mu.Lock()
	login := d.login
	elsewhere := d.view.Address
	d.mu.Unlock()

	if login == nil {
		return out
	}

	out.RoomName = login.room.Name
	a := parseBaseURL(login.Session.Server().BaseURL())
	if others, err := discovery.ParseAddress(elsewhere); err == nil {
		a = others
	} else if (isLoopback(a.Host) || strings.Contains(a.Host, ":")) && d.roomFinder != nil {
		for _, r := range d.roomFinder.Rooms() {
			if isSameRoom(login.room, r.ID, r.Fingerprint) {
				to := preferIPv4(r)
				a = discovery.Address{Host: to.Addr().String(), Port: to.Port()}
			}
		}
	}

	a.Fingerprint = login.room.ServerKeyFingerprint
	a.Room = login.room.ID
	out.URL, out.QRLink = a.URL(), a.JoinURL()

	if !a.Fingerprint.IsZero() {
		out.KeyCode = a.Fingerprint.ShortCode()
	}

	return out
}

// preferIPv4 returns the room's IPv4 address if it has one, because that is easier to type.
func preferIPv4(r discovery.Room) netip.AddrPort {
	for _, a := range append([]netip.AddrPort{r.Addr}, r.Addrs...) {
		if ip := a.Addr().Unmap(); ip.Is4() && !ip.IsLoopback() {
			return netip.AddrPortFrom(ip, a.Port())
		}
	}
	return r.Addr
}

func isLoopback(host string) bool {
	return host == "localhost" || strings.HasPrefix(host, "127.") || host == "::1"
}
