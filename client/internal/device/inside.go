package device

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/pin"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

// goInside starts being in a room as the person who is signed in there.
// server is the one that was met, nil to make one.
func (c *Device) goInside(room knownRoom, server *session.Server) {
	if server == nil {
		server = session.NewServer(room.Address, pin.New(room.Key))
		server.SetToken(room.Token)
	}
	server.ActAs(string(room.Person.ID))
	room.Cookie, room.Leave, room.Lost = c.opt.Home != "", false, false
	if !slices.Contains(room.People, room.Person.ID) {
		room.People = append(slices.Clone(room.People), room.Person.ID)
	}
	in := &Stay{device: c, room: room, Area: c.area(room, room.Person.ID), opened: map[string]bool{}, followed: map[string]bool{}}
	in.Context, in.cancel = context.WithCancel(c.ctx)
	c.entering.Lock()
	defer c.entering.Unlock()
	defer c.Touch()
	if !c.outside() {
		in.cancel()
		return
	}
	for _, p := range c.parts {
		if p.Entered != nil {
			p.Entered(in)
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		in.cancel()
		return
	}
	c.entry.cancelIfAny()
	c.entry = entry{}
	c.remember(room)
	c.inside = in
	// What the session tells while it starts waits for the lock.
	in.Session = session.Start(session.Options{
		Server: server, Me: room.Person, Area: in.Area, Client: c.id, Program: c.opt.Program, Now: c.Now,
		Outbox: c.outbox, Claim: claimOutbox,
		Changed: func() { c.heard(in) },
		Refused: c.refused,
		PutOff:  c.putOff,
	})
	c.view = in.Session.View()
	c.all.Go(func() { c.settleIn(room.Shared) })
}

// outside reports whether somebody can come in.
func (c *Device) outside() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return !c.closed && c.inside == nil
}

// settleIn asks the device to keep what it was given, and says once where it
// cannot.
func (c *Device) settleIn(shared bool) {
	if !shared {
		c.store.Persist()
	}
	c.mu.Lock()
	news := c.opt.Home != "" && !c.store.Lasting() && !c.fickle
	c.fickle = c.fickle || news
	c.mu.Unlock()
	if news {
		c.Tell(Notice{Code: "not_kept_here"})
	}
}

// leave ends being in a room. What is kept on the device stays.
func (c *Device) leave(in *Stay) {
	if in == nil {
		return
	}
	for _, p := range c.parts {
		if p.Left != nil {
			p.Left(in)
		}
	}
	c.mu.Lock()
	if c.inside == in {
		c.inside = nil
		c.view = session.View{}
	}
	c.mu.Unlock()
	in.cancel()
	in.Session.Close()
}

// heard takes over what the session knows now, and tells every room.
func (c *Device) heard(in *Stay) {
	c.mu.Lock()
	if c.inside != in {
		c.mu.Unlock()
		return
	}
	c.view = in.Session.View()
	c.whereabouts(in)
	c.mu.Unlock()
	for _, p := range c.parts {
		if p.Changed != nil {
			p.Changed(in)
		}
	}
	c.Touch()
}

// Renew tells every room as if the session had said something new: a person has
// gone to another page.
func (c *Device) Renew() {
	if in := c.Stay(); in != nil {
		c.heard(in)
	}
}

func (c *Device) refused(r replica.Refused) {
	for _, p := range c.parts {
		if p.Refused != nil && p.Refused(r) {
			return
		}
	}
	n := Notice{Code: ScreenCode(r.Code)}
	if name, ok := protocol.ParseStream(r.Stream); ok {
		n.Meeting = name.Meeting
	}
	c.Tell(n)
}

// putOff tells the person of what somebody has to do something about. What the
// server could not do just now is done by itself a little later.
func (c *Device) putOff(code string) {
	if code == protocol.CodeStorageFull {
		c.Tell(Notice{Code: ScreenCode(code)})
	}
}

// settle follows up a change: a sign-in that has ended, which meetings to
// follow, and what the rooms make of it.
func (c *Device) settle() {
	c.mu.Lock()
	in, v := c.inside, c.view
	c.mu.Unlock()
	if in == nil {
		return
	}
	if v.Link == session.Ended && v.Why != nil && v.Why.Code == protocol.CodeSignIn {
		c.signedOut(in, v.Why.Wipe, v.Why.What == protocol.RemovedFromRoom)
		return
	}
	c.followMeetings(in, v)
	for _, p := range c.parts {
		if p.Settle != nil {
			p.Settle(in, v)
		}
	}
}

// signedOut goes back to the sign-in after the server ended it, and drops what
// the device is to. But for a lost one what waits to be sent stays for when the
// person is back. Who was taken off this room alone stays signed in in others.
func (c *Device) signedOut(in *Stay, wipe string, here bool) {
	c.leave(in)
	room := in.room
	elsewhere, lost := c.leftElsewhere(room)
	switch {
	case lost || wipe == protocol.WipeAll:
		_ = errors.Join(c.wipeAll(room), c.loseBeside(room, in.Session.Server().Token()))
		room.Lost = true
	case here:
		_ = c.wipeSent(room)
	case elsewhere || wipe != "": // as the other tab did; this one may have kept something since
		_ = errors.Join(c.wipeSent(room), c.leaveBeside(in))
	}
	if !elsewhere {
		c.forgetSignIn(room)
	}
	why := Code(&session.Problem{Code: protocol.CodeSignIn})
	if room.Lost {
		why = "reported_lost"
	}
	if wipe != "" {
		c.tellSignOut(in, room)
	}
	if c.opt.Home != "" { // whatever room is at home now, and whoever is signed in there
		c.meet(target{key: c.opt.Home, base: c.opt.Home, sure: true}, why)
		return
	}
	room.Token = ""
	c.meet(target{key: roomKey(room.ID, room.Key), base: in.Session.Server().Base(), id: room.ID, pin: room.Key, sure: true, room: room}, why)
}

// maxFollowed is how many meetings are followed without a screen.
const maxFollowed = 12

// soon is how long before its start a meeting is brought to the device: its
// documents are sent some working days before, to be read at leisure. lately is
// how long after its start it is followed still.
const (
	soon   = 14 * 24 * time.Hour
	lately = 48 * time.Hour
)

func (c *Device) followMeetings(in *Stay, v session.View) {
	held := in.Session.Held()
	c.mu.Lock()
	want := maps.Clone(in.opened)
	for _, id := range due(v, held, v.Now(c.Now())) {
		want[id] = true
	}
	var open, end []string
	for id := range want {
		if !in.followed[id] {
			open = append(open, id)
		}
	}
	for id := range in.followed {
		if !want[id] {
			end = append(end, id)
		}
	}
	in.followed = want
	c.mu.Unlock()
	if len(open) > 0 {
		in.Session.Open(open...)
	}
	for _, id := range end {
		in.Session.CloseMeeting(id)
	}
}

// due lists meetings to follow although no screen shows them: those that run
// or begin soon, and those of which the device holds an old state, so that
// what is not for this person any more goes away.
func due(v session.View, held map[string]meeting.Phase, now time.Time) []string {
	var run, next, old []string
	// The list has the latest start first; what begins first comes first here.
	for _, m := range slices.Backward(v.List) {
		phase := meeting.Phase(m.Phase)
		begins := m.Starts.Sub(now)
		near := begins < soon && begins > -lately
		have, here := held[m.ID]
		switch {
		case phase == meeting.Open || phase == meeting.Paused:
			run = append(run, m.ID)
		case near && (phase == meeting.Published || phase == meeting.Adjourned):
			next = append(next, m.ID)
		case here && have != phase:
			old = append(old, m.ID)
		}
	}
	out := slices.Concat(run, old, next) // old ones are soon done with
	return out[:min(len(out), maxFollowed)]
}

// OpenMeeting follows a meeting: its models fill, its documents are fetched.
// It may be called again for the same one.
func (c *Device) OpenMeeting(id string) {
	c.mu.Lock()
	in := c.inside
	if in == nil {
		c.mu.Unlock()
		return
	}
	in.opened[id] = true
	in.followed[id] = true
	c.mu.Unlock()
	in.Session.Open(id)
}

// LeaveMeeting stops following a meeting that no screen shows any more.
// Meetings that run or begin soon are followed all the same, so that their
// documents are on the device in time.
func (c *Device) LeaveMeeting(id string) {
	c.mu.Lock()
	if c.inside != nil {
		delete(c.inside.opened, id)
	}
	c.mu.Unlock()
	c.Touch()
}

// Shows reports whether a screen shows a meeting.
func (in *Stay) Shows(id string) bool {
	in.device.mu.Lock()
	defer in.device.mu.Unlock()
	return in.opened[id]
}
