package main

import (
	"strings"
	"sync"

	"golang.org/x/text/unicode/norm"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
)

// signInFlow is the part of the controller that automatic sign-in uses.
type signInFlow interface {
	Stage() device.Stage
	EnterAddress(text string) error
	SignIn() device.SignInView
	ConfirmKeyCode()
	SignInAs(person meeting.PersonID, pin string, shared bool)
}

// autoSignIn enters the room and signs in once with the command-line credentials. If that fails, the UI shows the
// error and the user continues manually.
//
// Whoever passes the address and PIN vouches for the room, so its key is trusted on first use. A later key change is
// rejected as usual.
type autoSignIn struct {
	server, as, pin string

	mu      sync.Mutex
	entered bool
	tried   bool
}

func newAutoSignIn(s settings) *autoSignIn {
	return &autoSignIn{server: s.Server, as: s.As, pin: s.PIN}
}

// step performs the next step, if any. It is safe for concurrent use.
func (o *autoSignIn) step(d signInFlow) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.server == "" {
		return
	}
	switch d.Stage() {
	case device.StageRooms:
		if !o.entered {
			o.entered = true
			_ = d.EnterAddress(o.server) // an invalid address leaves the user on the room list
		}
	case device.StageSignIn:
		o.entered = true
		o.signIn(d)
	case device.StageSignedIn:
		o.entered, o.tried = true, true
	}
}

func (o *autoSignIn) signIn(d signInFlow) {
	v := d.SignIn()
	if o.as == "" || o.tried || v.Busy {
		return
	}
	if v.FirstTime {
		d.ConfirmKeyCode()
		v = d.SignIn()
	}
	if v.FirstTime || len(v.People) == 0 {
		return
	}
	o.tried = true
	if who, ok := findPerson(v.People, o.as); ok {
		d.SignInAs(who, o.pin, true)
	}
}

// findPerson finds a person by ID, or by full name if it is unique.
func findPerson(people []device.PersonRow, as string) (meeting.PersonID, bool) {
	var found meeting.PersonID
	count := 0
	want := norm.NFC.String(strings.TrimSpace(as))
	for _, p := range people {
		if string(p.ID) == want {
			return p.ID, true
		}
		if strings.EqualFold(norm.NFC.String(p.Name), want) {
			found = p.ID
			count++
		}
	}
	return found, count == 1
}
