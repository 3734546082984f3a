package web

import (
	"errors"
	"net/http"

	"phonghop/server/internal/account"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// devices lists where a person is signed in, for the room's secretaries.
func (s *Server) devices(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	p, err := s.personOf(r, who)
	if err != nil {
		return 0, nil, err
	}
	sessions, err := s.Accounts.Sessions(r.Context(), p.ID)
	if err != nil {
		return 0, nil, err
	}
	out := protocol.Devices{Devices: []protocol.SignedInDevice{}}
	for _, one := range sessions {
		if one.Wipe == "" && !s.Now().Before(one.Expires) {
			continue
		}
		out.Devices = append(out.Devices, signedInDevice(one, who))
	}
	return http.StatusOK, out, nil
}

func signedInDevice(one account.Session, who caller) protocol.SignedInDevice {
	return protocol.SignedInDevice{ID: one.ID, Device: one.Device, Since: one.Started, Current: one.ID == who.session.ID, Wipe: one.Wipe}
}

// personOf is the person of the path, for the room's secretaries.
func (s *Server) personOf(r *http.Request, who caller) (roster.Person, error) {
	if !who.person.Admin {
		return roster.Person{}, errNotAllowed
	}
	p, ok := s.Hall.Lobby().State().People[roster.PersonID(r.PathValue("person"))]
	if !ok {
		return roster.Person{}, errNotFound
	}
	return p, nil
}

// loseDevice ends a sign-in whose device is lost. It is in the log once, how
// often it may be said.
func (s *Server) loseDevice(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	p, err := s.personOf(r, who)
	if err != nil {
		return 0, nil, err
	}
	if err := s.ours(r, p.ID); err != nil { // he would lose what he has of all rooms
		return 0, nil, err
	}
	was, err := s.Accounts.Lose(r.Context(), p.ID, r.PathValue("device"))
	if errors.Is(err, account.ErrNoSession) {
		return 0, nil, errNotFound
	}
	if err != nil || was.Wipe == protocol.WipeAll {
		return http.StatusNoContent, nil, err
	}
	line := protocol.SignInRecord{What: protocol.DeviceLost, Person: string(p.ID), Name: p.Name, Device: was.Device, By: who.person.Name}
	return http.StatusNoContent, nil, s.SignIns.Note(r.Context(), line, r.RemoteAddr)
}

// wiped notes that a lost device has dropped everything, which it says with
// its last request.
func (s *Server) wiped(r *http.Request, lost account.Session) error {
	if lost.Wipe != protocol.WipeAll {
		return nil
	}
	line := protocol.SignInRecord{What: protocol.DeviceWiped, Person: string(lost.Person), Device: lost.Device, Unencrypted: inClear(r)}
	line.Name = s.Hall.Lobby().State().People[lost.Person].Name
	return s.SignIns.Note(r.Context(), line, r.RemoteAddr)
}
