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
	Stage() device.SignInStage
	JoinRoomAtAddress(text string) error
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
	server, idOrName, pin string

	mu              sync.Mutex
	addressEntered  bool
	signInAttempted bool
}

func newAutoSignIn(s settings) *autoSignIn {
	return &autoSignIn{server: s.Server, idOrName: s.As, pin: s.PIN}
}

// performNextStep performs the next step of the automatic sign-in, if a step remains. It is safe for concurrent use.
func (a *autoSignIn) performNextStep(flow signInFlow) {
	a.mu.Lock()
	defer a.mu.Unlock()

	if a.server == "" {
		return
	}

	switch flow.Stage() {
	case device.StageRoomList:
		if !a.addressEntered {
			a.addressEntered = true
			_ = flow.JoinRoomAtAddress(a.server) // an invalid address leaves the user on the room list
		}
	case device.StageSignIn:
		a.addressEntered = true
		a.signIn(flow)
	case device.StageSignedIn:
		a.addressEntered = true
		a.signInAttempted = true
	}
}

func (a *autoSignIn) signIn(flow signInFlow) {
	v := flow.SignIn()
	if a.idOrName == "" || a.signInAttempted || v.Busy {
		return
	}

	if v.IsFirstVisit {
		flow.ConfirmKeyCode()
		v = flow.SignIn()
	}

	if v.IsFirstVisit || len(v.People) == 0 {
		return
	}

	a.signInAttempted = true
	if who, ok := findPerson(v.People, a.idOrName); ok {
		flow.SignInAs(who, a.pin, true)
	}
}

// findPerson finds a person by ID or by full name. A full name matches only if exactly one person has that name.
func findPerson(people []device.PersonRow, idOrName string) (meeting.PersonID, bool) {
	var found meeting.PersonID
	count := 0
	want := norm.NFC.String(strings.TrimSpace(idOrName))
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
