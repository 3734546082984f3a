//go:build !js

package device

import (
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/roster"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

func TestSignInListShowsNewPeople(t *testing.T) {
	r := servertest.New(t)
	desk := session.NewServer(r.URL, keypin.New(r.Fingerprint))

	login, err := desk.SignIn(t.Context(), protocol.SignInRequest{
		Person: servertest.Secretary,
		PIN:    servertest.PIN,
		Device: protocol.Device{ID: "11111111-2222-4333-8444-555555555555", Name: "desk"},
	})
	if err != nil {
		t.Fatal(err)
	}

	desk.SetToken(login.Token)
	d := New(Options{FindRooms: func(discovery.RoomProbeFunc) RoomFinder { return nil }})
	d.Start()
	t.Cleanup(d.Close)
	changed := make(chan struct{}, 1)

	d.Subscribe(func() {
		select {
		case changed <- struct{}{}:
		default:
		}
	})

	if err := d.JoinRoomAtAddress(r.URL); err != nil {
		t.Fatal(err)
	}

	for d.Stage() != StageSignIn {
		<-changed
	}

	before := len(d.SignIn().People)
	err = desk.Send(
		t.Context(),
		protocol.AddPerson.With(protocol.CreatePersonRequest{
			Person: roster.Person{ID: "p-ho-minh", Name: "Hồ Minh", Kind: roster.KindPerson},
			PIN:    "735905",
		}).Call,
		nil,
	)
	if err != nil {
		t.Fatal(err)
	}

	d.mu.Lock()
	server := d.signIn.server
	d.mu.Unlock()
	if !d.refreshPeople(d.ctx, server) || len(d.SignIn().People) != before+1 {
		t.Errorf("%d names, before there were %d", len(d.SignIn().People), before)
	}

	d.LeaveRoom()
	if d.refreshPeople(d.ctx, server) {
		t.Error("the list is still polled after it was closed")
	}
}

// The secret of an office sign-in goes to the provider, so a correct PIN is refused there.
func TestOfficeSignInIsNotAPINSignIn(t *testing.T) { // [G20]
	r := servertest.New(t)
	desk := session.NewServer(r.URL, keypin.New(r.Fingerprint))
	desk.SetToken(r.SignIn(servertest.Secretary))
	settings := protocol.IdentitySettings{
		LDAP: protocol.LDAPSettings{URL: "ldaps://127.0.0.1:1", User: "reader", Password: "secret", BaseDN: "DC=test"},
	}

	state, err := session.Fetch(t.Context(), desk, protocol.SaveIdentitySettings.With(settings))
	if err != nil || state.LDAPCheck.Problem != protocol.IdentityUnreachable {
		t.Fatalf("%+v, %v", state, err)
	}

	d := New(Options{FindRooms: func(discovery.RoomProbeFunc) RoomFinder { return nil }})
	d.Start()
	t.Cleanup(d.Close)
	changed := make(chan struct{}, 1)

	d.Subscribe(func() {
		select {
		case changed <- struct{}{}:
		default:
		}
	})

	if err := d.JoinRoomAtAddress(r.URL); err != nil {
		t.Fatal(err)
	}

	for d.SignIn().Identity.Kind != protocol.IdentityLDAP {
		<-changed
	}

	d.ConfirmKeyCode()
	for d.SignInWithOfficeAccount(servertest.Chair, servertest.PIN, false); d.SignIn().Busy; {
		<-changed
	}

	if got := d.SignIn().ErrorCode; got != protocol.CodeWrongPIN {
		t.Errorf("error code %q", got)
	}
}
