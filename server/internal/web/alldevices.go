package web

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/protocol"
)

// allDevices lists all signed-in devices for administrators: connected ones first, then by last contact.
func (s *Server) allDevices(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	known, err := s.deviceTracker.all(r.Context())
	if err != nil {
		return 0, nil, err
	}
	online := s.hub.sessions()
	out := protocol.AllDevices{Program: s.Program, Devices: []protocol.DeviceState{}}
	for id := range s.Registry.Roster().State().People {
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
	slices.SortFunc(out.Devices, compareLastSeen)
	if more := len(out.Devices) - protocol.MaxDevices; more > 0 {
		out.Devices, out.More = out.Devices[:protocol.MaxDevices], more
	}
	return http.StatusOK, out, nil
}

func compareLastSeen(a, b protocol.DeviceState) int {
	if a.Online != b.Online {
		if a.Online {
			return -1
		}
		return 1
	}
	return lastSeen(b).Compare(lastSeen(a))
}

// lastSeen returns the later of a device's last contact and its sign-in time.
func lastSeen(d protocol.DeviceState) time.Time {
	if d.Seen.After(d.Since) {
		return d.Seen
	}
	return d.Since
}

// signOutDevice ends a person's session on one device. The device keeps its data, as when a session expires.
func (s *Server) signOutDevice(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	p, err := s.personOf(r, who)
	if err == nil {
		err = s.requireHomeRoom(r, p.ID) // a session is valid in all rooms
	}
	if err != nil {
		return 0, nil, err
	}
	was, err := s.Accounts.EndSession(r.Context(), p.ID, r.PathValue("device"))
	if errors.Is(err, account.ErrNoSession) {
		return 0, nil, errNotFound
	}
	if err != nil {
		return 0, nil, err
	}
	line := protocol.SignInRecord{What: protocol.SignedOut, Person: string(p.ID), Name: p.Name, Device: was.Device, By: who.person.Name}
	return http.StatusNoContent, nil, s.SignIns.Record(r.Context(), line, r.RemoteAddr)
}

// deviceReport records a device's report of its downloaded documents.
func (s *Server) deviceReport(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := readJSON[protocol.DeviceReport](w, r)
	if err != nil {
		return 0, nil, err
	}
	if body.Documents < 0 || body.Documents > protocol.MaxReported || body.Ready < 0 || body.Ready > body.Documents {
		return 0, nil, invalid("documents")
	}
	s.deviceTracker.touch(who.session.ID, func(c *deviceRecord) { c.Report = body })
	return http.StatusNoContent, nil, nil
}

// deviceSaveTimeout limits how long shutdown waits for an unreachable database.
const deviceSaveTimeout = 3 * time.Second

// saveDevices saves the devices' last-seen times. Failures are only logged.
func (s *Server) saveDevices(last bool) {
	ctx, cancel := context.WithTimeout(context.Background(), deviceSaveTimeout)
	defer cancel()
	if err := s.deviceTracker.save(ctx, last); err != nil {
		s.Log.Warn("cannot save device last-seen times", "err", err)
	}
}

// serverLog returns recent warnings and errors to administrators.
func (s *Server) serverLog(_ http.ResponseWriter, _ *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	out := protocol.ServerLog{Since: s.started, Lines: []protocol.LogEntry{}}
	if s.RecentLogs != nil {
		out.Lines = append(out.Lines, s.RecentLogs()...)
	}
	return http.StatusOK, out, nil
}
