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

func (c *Device) startDiscovery() {
	c.wg.Go(c.probeLoop)
	if c.opt.HomeURL != "" {
		return
	}
	find := c.opt.Find
	if find == nil {
		find = browse
	}
	c.finder = find(probe)
	if c.finder != nil {
		c.wg.Go(c.discoveryLoop)
	}
}

func browse(p discovery.Prober) RoomFinder {
	return discovery.Browse(context.Background(), discovery.Options{Probe: p})
}

func roomURL(r discovery.Room) string { return strings.TrimSuffix(r.URL(), "/") }

// discoveryLoop handles discovery updates, including address changes of the current room.
func (c *Device) discoveryLoop() {
	for {
		select {
		case <-c.ctx.Done():
			return
		case <-c.finder.Updates():
		}
		c.followAddressChange()
		c.MarkChanged()
	}
}

// followAddressChange points a disconnected session to the room's newly discovered address.
func (c *Device) followAddressChange() {
	c.mu.Lock()
	login, link := c.login, c.view.ConnState
	c.mu.Unlock()
	if login == nil || login.Session == nil || link == session.Live {
		return
	}
	for _, r := range c.finder.Rooms() {
		server := login.Session.Server()
		if isSameRoom(login.room, r.ID, r.Fingerprint) && r.Status == discovery.Reachable && roomURL(r) != server.BaseURL() {
			server.SetBaseURL(roomURL(r))
			login.Session.Wake()
		}
	}
}

// tryStandby switches a disconnected session to the standby server if that has taken over. Discovery is not enough,
// because many networks block multicast.
func (c *Device) tryStandby() {
	c.mu.Lock()
	login, link := c.login, c.view.ConnState
	var at string
	if login != nil {
		r, _ := c.findKnownRoom(login.room.ID, login.room.Key)
		at = r.Standby
	}
	c.mu.Unlock()
	if login == nil || login.Session == nil || link == session.Live || at == "" || c.opt.HomeURL != "" {
		return
	}
	ctx, cancel := context.WithTimeout(c.ctx, probeTimeout)
	defer cancel()
	server, other := login.Session.Server(), "https://"+at
	if server.BaseURL() != other && session.Probe(ctx, other, login.room.Key, login.room.ID) == nil {
		server.SetBaseURL(other)
		login.Session.Wake()
	}
}

// probeLoop periodically probes the remembered rooms, because many networks block multicast. In a browser it retries
// the home room.
func (c *Device) probeLoop() {
	t := time.NewTicker(probeInterval)
	defer t.Stop()
	for {
		c.mu.Lock()
		lost := c.opt.HomeURL != "" && c.login == nil && !c.signIn.connected && c.signIn.joining == "" && c.signIn.server != nil
		c.mu.Unlock()
		if lost {
			c.beginHomeSignIn()
		}
		c.tryStandby()
		if c.Stage() == StageRooms {
			c.mu.Lock()
			rooms := slices.Clone(c.rooms)
			c.mu.Unlock()
			for _, r := range rooms {
				c.wg.Go(func() { c.probeKnownRoom(r) })
			}
		}
		select {
		case <-c.ctx.Done():
			return
		case <-t.C:
		}
	}
}

func (c *Device) probeKnownRoom(r knownRoom) {
	ctx, cancel := context.WithTimeout(c.ctx, probeTimeout)
	defer cancel()
	answer := RoomReachable
	if err := session.Probe(ctx, r.Address, r.Key, r.ID); err != nil {
		answer = RoomUnreachable
		if session.CodeOf(err) == session.CodeKeyChanged {
			answer = RoomKeyChanged
		}
	}
	c.mu.Lock()
	changed := c.roomStatus[r.Address] != answer
	c.roomStatus[r.Address] = answer
	c.mu.Unlock()
	if changed {
		c.MarkChanged()
	}
}

// Rooms returns the view model of the room list.
func (c *Device) Rooms() RoomsView {
	var found []discovery.Room
	if c.finder != nil {
		found = c.finder.Rooms()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	out := RoomsView{Searching: c.finder != nil, Joining: c.signIn.joining, Code: c.signIn.code, MismatchedRoom: c.signIn.mismatchedRoom}
	listed := map[string]bool{}
	for _, r := range found {
		key := roomKey(r.ID, r.Fingerprint)
		listed[key] = true
		row := RoomRow{Key: key, Name: r.Name, Address: r.Addr.String(), Status: discoveryStatuses[r.Status], OnNetwork: true}
		if k, ok := c.findKnownRoom(r.ID, r.Fingerprint); ok {
			row.Known, row.LastPerson = true, lastPerson(k)
		} else {
			row.KeyMismatch = slices.ContainsFunc(c.rooms, func(k knownRoom) bool { return k.ID == r.ID || k.Address == roomURL(r) })
		}
		out.Rooms = append(out.Rooms, row)
	}
	for _, r := range c.rooms {
		key := roomKey(r.ID, r.Key)
		if listed[key] {
			continue
		}
		host := strings.TrimPrefix(r.Address, "https://")
		out.Rooms = append(out.Rooms, RoomRow{Key: key, Name: cmp.Or(r.Name, host), Address: host, Known: true, LastPerson: lastPerson(r),
			Status: cmp.Or(c.roomStatus[r.Address], RoomChecking), KeyMismatch: c.roomStatus[r.Address] == RoomKeyChanged})
	}
	slices.SortStableFunc(out.Rooms, func(a, b RoomRow) int {
		if a.OnNetwork != b.OnNetwork {
			if a.OnNetwork {
				return -1
			}
			return 1
		}
		return cmp.Or(cmp.Compare(text.SortKey(a.Name), text.SortKey(b.Name)), cmp.Compare(a.Key, b.Key))
	})
	return out
}

var discoveryStatuses = map[discovery.Status]RoomStatus{discovery.Checking: RoomChecking, discovery.Reachable: RoomReachable, discovery.Unreachable: RoomUnreachable}

func roomKey(id string, key keypin.Fingerprint) string { return id + " " + key.String() }

func lastPerson(r knownRoom) string {
	if r.Shared {
		return ""
	}
	return r.Person.Name
}

// ChooseRoom starts entering a listed room. The result appears in Rooms (Joining, Code) and Stage.
func (c *Device) ChooseRoom(key string) {
	t := roomTarget{key: key}
	if c.finder != nil {
		for _, r := range c.finder.Rooms() {
			if roomKey(r.ID, r.Fingerprint) == key {
				t.base, t.id, t.pin = roomURL(r), r.ID, r.Fingerprint
			}
		}
	}
	c.mu.Lock()
	for _, r := range c.rooms {
		if roomKey(r.ID, r.Key) == key {
			if t.base != "" {
				r.Address = t.base
			}
			t = roomTarget{key: key, base: r.Address, id: r.ID, pin: r.Key, keyTrusted: true, room: r}
		}
	}
	c.mu.Unlock()
	if t.base != "" {
		c.enter(t)
	}
}

// EnterAddress is like ChooseRoom for a typed or scanned address. It returns "address" (message join.address_bad) if
// the text is not a valid address.
func (c *Device) EnterAddress(text string) (code string) {
	a, err := discovery.ParseAddress(text)
	if err != nil {
		return codeAddress
	}
	// Spaces inside an IP address are a typo, but several words are not a host name.
	if _, err := netip.ParseAddr(a.Host); err != nil && len(strings.Fields(text)) > 1 {
		return codeAddress
	}
	t := roomTarget{key: a.URL(), base: a.URL(), id: a.Room, pin: a.Fingerprint, keyTrusted: !a.Fingerprint.IsZero()}
	c.mu.Lock()
	for _, r := range c.rooms {
		// A remembered address must have the remembered key, so that the user is warned if another server responds
		// there.
		if r.Address == t.base && (t.pin.IsZero() || t.pin.Equal(r.Key)) || t.keyTrusted && t.pin.Equal(r.Key) && (t.id == "" || t.id == r.ID) {
			r.Address = t.base
			t.id, t.pin, t.keyTrusted, t.room = r.ID, r.Key, true, r
			break
		}
	}
	c.mu.Unlock()
	c.enter(t)
	return ""
}

const codeAddress = "address"

// ForgetRoom removes a room from the known rooms and deletes all its cached data.
func (c *Device) ForgetRoom(key string) {
	c.mu.Lock()
	var removed []knownRoom
	c.rooms = slices.DeleteFunc(c.rooms, func(r knownRoom) bool {
		if roomKey(r.ID, r.Key) == key {
			removed = append(removed, r)
			return true
		}
		return false
	})
	c.saveRooms()
	c.mu.Unlock()
	for _, r := range removed {
		for _, who := range append(r.People, r.Person.ID) {
			if err := c.userArea(r, who).Wipe(); err != nil {
				c.PostNotice(Notice{Code: session.CodeOther})
			}
		}
	}
	c.MarkChanged()
}

// LeaveRoom returns to the room list without signing out, so the room can be re-entered without a PIN. If the server's
// key has changed, the list shows that error.
func (c *Device) LeaveRoom() {
	c.mu.Lock()
	login := c.login
	c.signIn.cancelIfAny()
	c.signIn = signInState{}
	if login != nil && c.view.ConnState == session.Ended && c.view.EndErr != nil && c.view.EndErr.Code == session.CodeKeyChanged {
		c.signIn = signInState{code: session.CodeKeyChanged, mismatchedRoom: roomKey(login.room.ID, login.room.Key)}
	}
	c.mu.Unlock()
	c.leave(login)
	c.MarkChanged()
}

// parseBaseURL parses a base URL for display and QR codes. It returns the zero value on error.
func parseBaseURL(base string) discovery.Address {
	u, err := url.Parse(base)
	if err != nil {
		return discovery.Address{}
	}
	a, err := discovery.ParseAddress(u.Host)
	if err != nil {
		return discovery.Address{}
	}
	return a
}
