package device

import (
	"cmp"
	"context"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/discovery"
	"phonghop/shared/keypin"
	"phonghop/shared/text"
)

// Timing of the reachability checks for remembered rooms.
const (
	probeInterval = 5 * time.Second
	probeTimeout  = 3 * time.Second
)

func (d *Device) startDiscovery() {
	d.wg.Go(d.probeLoop)
	if d.opt.HomeURL != "" {
		return
	}

	find := d.opt.FindRooms
	if find == nil {
		find = d.startMDNSBrowser
	}

	d.roomFinder = find(probeRoomAddress)
	if d.roomFinder != nil {
		d.wg.Go(d.discoveryLoop)
	}
}

func (d *Device) startMDNSBrowser(prober discovery.RoomProbeFunc) RoomFinder {
	return discovery.Browse(context.Background(), discovery.Options{
		Probe:          prober,
		IdleAfter:      30 * time.Second,
		AllowMulticast: d.opt.AllowMulticast,
	})
}

func roomURL(r discovery.Room) string { return strings.TrimSuffix(r.URL(), "/") }

// discoveryLoop handles discovery updates, including address changes of the current room.
func (d *Device) discoveryLoop() {
	for {
		select {
		case <-d.ctx.Done():
			return
		case <-d.roomFinder.Updates():
		}
		d.switchToNewRoomAddress()
		d.MarkChanged()
	}
}

// switchToNewRoomAddress points a disconnected session to the room's newly discovered address.
func (d *Device) switchToNewRoomAddress() {
	d.mu.Lock()
	login := d.login
	connState := d.view.ConnState
	d.mu.Unlock()

	if login == nil || login.Session == nil || connState == session.ConnLive || d.roomFinder == nil {
		return
	}

	for _, r := range d.roomFinder.Rooms() {
		server := login.Session.Server()
		if isSameRoom(login.room, r.ID, r.Fingerprint) && r.Status == discovery.Reachable && roomURL(r) != server.BaseURL() {
			server.SetBaseURL(roomURL(r))
			login.Session.CheckConnection()
		}
	}
}

// tryStandbyServer switches a disconnected session to the standby server if the standby has replaced the primary. Room
// discovery may not find the standby, because many networks block multicast.
func (d *Device) tryStandbyServer() {
	d.mu.Lock()
	login := d.login
	connState := d.view.ConnState

	var at string
	if login != nil {
		r, _ := d.findKnownRoom(login.room.ID, login.room.ServerKeyFingerprint)
		at = r.StandbyAddress
	}
	d.mu.Unlock()

	if login == nil || login.Session == nil || connState == session.ConnLive || at == "" || d.opt.HomeURL != "" {
		return
	}

	ctx, cancel := context.WithTimeout(d.ctx, probeTimeout)
	defer cancel()

	server := login.Session.Server()
	other := "https://" + at
	if server.BaseURL() != other && session.VerifyServerIdentity(ctx, other, login.room.ServerKeyFingerprint, login.room.ID) == nil {
		server.SetBaseURL(other)
		login.Session.CheckConnection()
	}
}

// probeLoop periodically checks whether the remembered rooms are reachable. Multicast discovery is not enough for this,
// because many networks block it. In a browser, probeLoop instead retries connecting to the room that served the web
// page.
func (d *Device) probeLoop() {
	t := time.NewTicker(probeInterval)
	defer t.Stop()

	for {
		d.mu.Lock()
		lost := d.opt.HomeURL != "" &&
			d.login == nil &&
			!d.signIn.roomInfoReceived &&
			d.signIn.joiningRowKey == "" &&
			d.signIn.server != nil

		d.mu.Unlock()
		if lost {
			d.beginHomeSignIn()
		}

		d.switchToNewRoomAddress() // also restarts discovery, which is idle while the session is connected
		d.tryStandbyServer()
		if d.Stage() == StageRoomList {
			d.mu.Lock()
			rooms := slices.Clone(d.knownRooms)
			d.mu.Unlock()
			for _, r := range rooms {
				d.wg.Go(func() { d.probeKnownRoom(r) })
			}
		}

		select {
		case <-d.ctx.Done():
			return
		case <-t.C:
		}
	}
}

func (d *Device) probeKnownRoom(r knownRoom) {
	ctx, cancel := context.WithTimeout(d.ctx, probeTimeout)
	defer cancel()

	answer := RoomReachable
	if err := session.VerifyServerIdentity(ctx, r.Address, r.ServerKeyFingerprint, r.ID); err != nil {
		answer = RoomUnreachable
		if session.CodeOf(err) == session.CodeKeyChanged {
			answer = RoomKeyChanged
		}
	}

	d.mu.Lock()
	changed := d.roomStatus[r.Address] != answer
	d.roomStatus[r.Address] = answer
	d.mu.Unlock()

	if changed {
		d.MarkChanged()
	}
}

// Rooms returns the view model of the room list.
func (d *Device) Rooms() RoomsView {
	var found []discovery.Room
	if d.roomFinder != nil {
		found = d.roomFinder.Rooms()
	}

	d.mu.Lock()
	defer d.mu.Unlock()

	out := RoomsView{
		Searching:      d.roomFinder != nil,
		JoiningRowKey:  d.signIn.joiningRowKey,
		ErrorCode:      d.signIn.errorCode,
		MismatchedRoom: d.signIn.rowKeyOfRoomWithChangedServerKey,
	}
	if d.signIn.server != nil && session.NeedsClientUpdate(out.ErrorCode) {
		out.UpdateURL = d.signIn.server.UpdateURL()
	}

	listed := map[string]bool{}
	for _, r := range found {
		key := roomRowKey(r.ID, r.Fingerprint)
		listed[key] = true

		row := RoomRow{
			Key:            key,
			Name:           r.Name,
			Address:        r.Addr.String(),
			Status:         roomStatusByDiscoveryStatus[r.Status],
			FoundOnNetwork: true,
		}
		if k, ok := d.findKnownRoom(r.ID, r.Fingerprint); ok {
			row.Remembered = true
			row.LastUserName = lastUserName(k)
		} else {
			row.KeyMismatch = slices.ContainsFunc(d.knownRooms, func(k knownRoom) bool { return k.ID == r.ID || k.Address == roomURL(r) })
		}

		out.Rooms = append(out.Rooms, row)
	}

	for _, r := range d.knownRooms {
		key := roomRowKey(r.ID, r.ServerKeyFingerprint)
		if listed[key] {
			continue
		}

		host := strings.TrimPrefix(r.Address, "https://")
		out.Rooms = append(out.Rooms, RoomRow{
			Key:          key,
			Name:         cmp.Or(r.Name, host),
			Address:      host,
			Remembered:   true,
			LastUserName: lastUserName(r),
			Status:       cmp.Or(d.roomStatus[r.Address], RoomChecking),
			KeyMismatch:  d.roomStatus[r.Address] == RoomKeyChanged,
		})
	}

	slices.SortStableFunc(out.Rooms, func(a, b RoomRow) int {
		if a.FoundOnNetwork != b.FoundOnNetwork {
			if a.FoundOnNetwork {
				return -1
			}
			return 1
		}
		return cmp.Or(text.Compare(a.Name, b.Name), cmp.Compare(a.Key, b.Key))
	})

	return out
}

var roomStatusByDiscoveryStatus = map[discovery.Status]RoomStatus{
	discovery.Checking:    RoomChecking,
	discovery.Reachable:   RoomReachable,
	discovery.Unreachable: RoomUnreachable,
}

func roomRowKey(id string, key keypin.Fingerprint) string { return id + " " + key.String() }

func lastUserName(r knownRoom) string {
	if r.SharedDevice {
		return ""
	}
	return r.LastUser.Name
}

// ChooseRoom starts entering a listed room. The result appears in Rooms (JoiningRowKey, ErrorCode) and Stage.
func (d *Device) ChooseRoom(rowKey string) {
	t := connectionTarget{rowKey: rowKey}
	if d.roomFinder != nil {
		for _, r := range d.roomFinder.Rooms() {
			if roomRowKey(r.ID, r.Fingerprint) == rowKey {
				t.baseURL = roomURL(r)
				t.id = r.ID
				t.keyFingerprint = r.Fingerprint
			}
		}
	}

	d.mu.Lock()
	for _, r := range d.knownRooms {
		if roomRowKey(r.ID, r.ServerKeyFingerprint) == rowKey {
			if t.baseURL != "" {
				r.Address = t.baseURL
			}

			t = connectionTarget{
				rowKey:         rowKey,
				baseURL:        r.Address,
				id:             r.ID,
				keyFingerprint: r.ServerKeyFingerprint,
				keyTrusted:     true,
				room:           r,
			}
		}
	}
	d.mu.Unlock()

	if t.baseURL != "" {
		d.enterRoom(t)
	}
}

// JoinRoomAtAddress is like ChooseRoom for a typed or scanned address. It fails with the code "invalid_address" if the text is
// not a valid address.
func (d *Device) JoinRoomAtAddress(text string) error {
	a, err := discovery.ParseAddress(text)
	if err != nil {
		return &session.Error{Code: codeInvalidAddress, Err: err}
	}

	// Ignore spaces inside an IP address, because they are typing errors. Reject any other text with several words.
	if _, err := netip.ParseAddr(a.Host); err != nil && len(strings.Fields(text)) > 1 {
		return NewError(codeInvalidAddress)
	}

	t := connectionTarget{
		rowKey:         a.URL(),
		baseURL:        a.URL(),
		id:             a.Room,
		keyFingerprint: a.Fingerprint,
		keyTrusted:     !a.Fingerprint.IsZero(),
	}

	d.mu.Lock()
	for _, r := range d.knownRooms {
		// If the device has saved a server key for this address, require that key. The user is then warned if a
		// different server responds at the address.
		hasSameKey := t.keyFingerprint.Equal(r.ServerKeyFingerprint)
		matchesByAddress := r.Address == t.baseURL && (t.keyFingerprint.IsZero() || hasSameKey)
		fitsID := t.id == "" || t.id == r.ID
		matchesByKey := t.keyTrusted && hasSameKey && fitsID
		if matchesByAddress || matchesByKey {
			r.Address = t.baseURL
			t.id = r.ID
			t.keyFingerprint = r.ServerKeyFingerprint
			t.keyTrusted = true
			t.room = r
			break
		}
	}
	d.mu.Unlock()
	d.enterRoom(t)

	return nil
}

const codeInvalidAddress = "invalid_address"

// ForgetRoom removes a room from the known rooms and deletes all its cached data.
func (d *Device) ForgetRoom(rowKey string) {
	d.mu.Lock()
	var removed []knownRoom
	d.knownRooms = slices.DeleteFunc(d.knownRooms, func(r knownRoom) bool {
		if roomRowKey(r.ID, r.ServerKeyFingerprint) == rowKey {
			removed = append(removed, r)
			return true
		}
		return false
	})

	d.saveRooms()
	d.mu.Unlock()
	for _, r := range removed {
		for _, who := range append(r.CachedUsers, r.LastUser.ID) {
			if err := d.userCacheNamespace(r, who).DeleteAllExcept(); err != nil {
				d.PostNotice(UserNotice{ErrorCode: session.CodeOther})
			}
		}
	}

	d.MarkChanged()
}

// LeaveRoom returns to the room list without signing out, so the room can be re-entered without a PIN. If the server's
// key has changed, the list shows that error.
func (d *Device) LeaveRoom() {
	d.mu.Lock()
	login := d.login
	d.signIn.cancelPendingRequest()

	d.signIn = signInState{}
	if login != nil && d.view.ConnState == session.ConnEnded && d.view.EndErr != nil && d.view.EndErr.Code == session.CodeKeyChanged {
		d.signIn = signInState{
			errorCode:                        session.CodeKeyChanged,
			rowKeyOfRoomWithChangedServerKey: roomRowKey(login.room.ID, login.room.ServerKeyFingerprint),
		}
	}
	d.mu.Unlock()
	d.endLogin(login)
	d.MarkChanged()
}

// parseBaseURL parses a base URL for display and QR codes. It returns the zero value on error.
func parseBaseURL(baseURL string) discovery.Address {
	u, err := url.Parse(baseURL)
	if err != nil {
		return discovery.Address{}
	}

	a, err := discovery.ParseAddress(u.Host)
	if err != nil {
		return discovery.Address{}
	}

	return a
}

// probeRoomAddress checks that the server at a discovered address has the key that the room's network announcement
// specified.
func probeRoomAddress(ctx context.Context, r discovery.Room, address netip.AddrPort) error {
	r.Addr = address
	return session.VerifyServerIdentity(ctx, roomURL(r), r.Fingerprint, r.ID)
}
