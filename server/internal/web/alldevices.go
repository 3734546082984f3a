package web

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"phonghop/server/internal/account"
	"phonghop/shared/protocol"
)

// allDevices lists the devices of the whole room, for its secretaries: those
// that are connected first, then who was heard of last.
func (s *Server) allDevices(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	known, err := s.heard.all(r.Context())
	if err != nil {
		return 0, nil, err
	}
	online := s.hub.sessions()
	out := protocol.AllDevices{Program: s.Program, Devices: []protocol.DeviceState{}}
	for id := range s.Hall.Lobby().State().People {
		sessions, err := s.Accounts.Sessions(r.Context(), id)
		if err != nil {
			return 0, nil, err
		}
		for _, one := range sessions {
			if one.Wipe == "" && !s.Now().Before(one.Expires) {
				continue
			}
			c := known[one.ID]
			out.Devices = append(out.Devices, protocol.DeviceState{
				SignedInDevice: signedInDevice(one, who), Person: string(id), Online: online[one.ID],
				Seen: c.Seen, Program: c.Program, System: c.System, Browser: c.Browser, DeviceReport: c.Report,
			})
		}
	}
	slices.SortFunc(out.Devices, laterHeard)
	if more := len(out.Devices) - protocol.MaxDevices; more > 0 {
		out.Devices, out.More = out.Devices[:protocol.MaxDevices], more
	}
	return http.StatusOK, out, nil
}

func laterHeard(a, b protocol.DeviceState) int {
	if a.Online != b.Online {
		if a.Online {
			return -1
		}
		return 1
	}
	return lastOf(b).Compare(lastOf(a))
}

// lastOf is when a device is known to have been here last.
func lastOf(d protocol.DeviceState) time.Time {
	if d.Seen.After(d.Since) {
		return d.Seen
	}
	return d.Since
}

// signOutDevice ends somebody's sign-in on one device. What is on the device
// stays there for him, as when his time has run out.
func (s *Server) signOutDevice(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	p, err := s.personOf(r, who)
	if err == nil {
		err = s.ours(r, p.ID) // a sign-in holds in all rooms
	}
	if err != nil {
		return 0, nil, err
	}
	was, err := s.Accounts.End(r.Context(), p.ID, r.PathValue("device"))
	if errors.Is(err, account.ErrNoSession) {
		return 0, nil, errNotFound
	}
	if err != nil {
		return 0, nil, err
	}
	line := protocol.SignInRecord{What: protocol.SignedOut, Person: string(p.ID), Name: p.Name, Device: was.Device, By: who.person.Name}
	return http.StatusNoContent, nil, s.SignIns.Note(r.Context(), line, r.RemoteAddr)
}

// deviceReport takes what a device tells of itself.
func (s *Server) deviceReport(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := read[protocol.DeviceReport](w, r)
	if err != nil {
		return 0, nil, err
	}
	if body.Documents < 0 || body.Documents > protocol.MaxReported || body.Ready < 0 || body.Ready > body.Documents {
		return 0, nil, invalid("documents")
	}
	s.heard.note(who.session.ID, func(c *contact) { c.Report = body })
	return http.StatusNoContent, nil, nil
}

// rememberWithin bounds how long an end waits for a database that has gone away.
const rememberWithin = 3 * time.Second

// rememberDevices keeps when devices were heard of. Nobody waits for it, and
// nobody is told of a failure but the log.
func (s *Server) rememberDevices(last bool) {
	ctx, cancel := context.WithTimeout(context.Background(), rememberWithin)
	defer cancel()
	if err := s.heard.keep(ctx, last); err != nil {
		s.Log.Warn("when devices were last here is not kept", "err", err)
	}
}

// serverLog shows the last warnings and errors to the room's secretaries.
func (s *Server) serverLog(_ http.ResponseWriter, _ *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	out := protocol.ServerLog{Since: s.started, Lines: []protocol.LogEntry{}}
	if s.Trouble != nil {
		out.Lines = append(out.Lines, s.Trouble()...)
	}
	return http.StatusOK, out, nil
}
