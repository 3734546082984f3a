package web

import (
	"errors"
	"net/http"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// devices lists a person's sessions for administrators.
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

// personOf returns the person named in the path. The caller must be an administrator.
func (s *Server) personOf(r *http.Request, who caller) (roster.Person, error) {
	if !who.person.Admin {
		return roster.Person{}, errNotAllowed
	}
	p, ok := s.Registry.Roster().State().People[roster.PersonID(r.PathValue("person"))]
	if !ok {
		return roster.Person{}, errNotFound
	}
	return p, nil
}

// reportLostDevice revokes a lost device's session and orders it to wipe its data. Repeated calls are logged once.
func (s *Server) reportLostDevice(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	p, err := s.personOf(r, who)
	if err != nil {
		return 0, nil, err
	}
	if err := s.requireHomeRoom(r, p.ID); err != nil { // the wipe would remove the person's data of all rooms
		return 0, nil, err
	}
	was, err := s.Accounts.RevokeAndWipe(r.Context(), p.ID, r.PathValue("device"))
	if errors.Is(err, account.ErrNoSession) {
		return 0, nil, errNotFound
	}
	if err != nil || was.Wipe == protocol.WipeAll {
		return http.StatusNoContent, nil, err
	}
	line := protocol.SignInRecord{What: protocol.DeviceLost, Person: string(p.ID), Name: p.Name, Device: was.Device, By: who.person.Name}
	return http.StatusNoContent, nil, s.SignIns.Record(r.Context(), line, r.RemoteAddr)
}

// logWiped logs that a lost device has confirmed its wipe.
func (s *Server) logWiped(r *http.Request, lost account.Session) error {
	if lost.Wipe != protocol.WipeAll {
		return nil
	}
	line := protocol.SignInRecord{What: protocol.DeviceWiped, Person: string(lost.Person), Device: lost.Device, Unencrypted: isPlainHTTP(r)}
	line.Name = s.Registry.Roster().State().People[lost.Person].Name
	return s.SignIns.Record(r.Context(), line, r.RemoteAddr)
}
