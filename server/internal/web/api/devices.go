package api

import (
	"errors"
	"slices"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/web/httpx"
	"phonghop/server/internal/web/ws"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func (h *PeopleHandler) registerDevices(r *httpx.Router) {
	httpx.Handle(r, protocol.ListPersonDevices, h.listPersonDevices,
		httpx.Route{Summary: "List a person's devices", Role: roster.Administrator})
	httpx.Handle(r, protocol.ReportDeviceLost, h.reportLostDevice,
		httpx.Route{Summary: "Report a device as lost", Role: roster.Administrator})
	httpx.Handle(r, protocol.SignOutDevice, h.signOutDevice, httpx.Route{Summary: "Sign a device out", Role: roster.Administrator})
	httpx.Handle(r, protocol.ListDevices, h.listAllDevices, httpx.Route{Summary: "List all devices", Role: roster.Administrator})
	httpx.Handle(r, protocol.SendDeviceReport, h.saveDeviceReport,
		httpx.Route{Summary: "Report this device's downloads", Routine: true})
}

// listPersonDevices lists a person's sessions for administrators.
func (h *PeopleHandler) listPersonDevices(r httpx.Request) (out protocol.Devices, err error) {
	p, err := h.personFromURLPath(r)
	if err != nil {
		return out, err
	}

	sessions, err := h.Accounts.Sessions(r.Context(), p.ID)
	if err != nil {
		return out, err
	}

	out = protocol.Devices{Devices: []protocol.SignedInDevice{}}
	for _, session := range sessions {
		if session.PendingWipe == "" && h.Accounts.IsExpired(session) {
			continue
		}
		out.Devices = append(out.Devices, toSignedInDevice(session, r.Caller))
	}

	return out, nil
}

func toSignedInDevice(session account.Session, caller httpx.Caller) protocol.SignedInDevice {
	return protocol.SignedInDevice{
		ID:      session.ID,
		Device:  session.Device,
		Since:   session.StartedAt,
		Current: session.ID == caller.Session.ID,
		Wipe:    session.PendingWipe,
	}
}

// personFromURLPath returns the person named in the path.
func (h *PeopleHandler) personFromURLPath(r httpx.Request) (roster.Person, error) {
	p, ok := h.Registry.Roster().State().People[roster.PersonID(r.PathValue("person"))]
	if !ok {
		return roster.Person{}, httpx.ErrNotFound
	}
	return p, nil
}

// reportLostDevice handles a report that a device is lost. It revokes the device's session and orders the device to
// erase its data. Repeated reports for one device create only one log entry.
func (h *PeopleHandler) reportLostDevice(r httpx.Request) error {
	p, err := h.personFromURLPath(r)
	if err != nil {
		return err
	}

	session, err := h.Accounts.EndSessionAndRequestDeviceWipe(r.Context(), p.ID, r.PathValue("device"))
	if errors.Is(err, account.ErrNoSession) {
		return httpx.ErrNotFound
	}
	if err != nil {
		return err
	}

	if err := h.Auth.Approvals.Remove(r.Context(), session.Device.ID); err != nil {
		return err
	}
	if session.PendingWipe == protocol.WipeModeAll {
		return nil
	}

	return h.logEndedSession(r, protocol.DeviceLost, p, session)
}

// logEndedSession records in the sign-in log that the caller has ended a session of p.
func (h *PeopleHandler) logEndedSession(r httpx.Request, what string, p roster.Person, session account.Session) error {
	record := protocol.SignInRecord{
		What:   what,
		Person: string(p.ID),
		Name:   p.Name,
		Device: session.Device,
		By:     r.Caller.Person.Name,
	}

	return h.AuditLog.RecordSignIn(r.Context(), record, r.RemoteAddr)
}

// logWipeConfirmation records in the sign-in log that a lost device has erased its data.
func (h *PeopleHandler) logWipeConfirmation(r httpx.Request, lost account.Session) error {
	if lost.PendingWipe != protocol.WipeModeAll {
		return nil
	}

	record := protocol.SignInRecord{
		What:        protocol.DeviceWiped,
		Person:      string(lost.Person),
		Device:      lost.Device,
		Unencrypted: httpx.IsPlainHTTP(r.Request),
	}

	record.Name = h.Registry.Roster().State().People[lost.Person].Name
	return h.AuditLog.RecordSignIn(r.Context(), record, r.RemoteAddr)
}

// listAllDevices lists all signed-in devices for administrators: connected ones first, then by last contact.
func (h *PeopleHandler) listAllDevices(r httpx.Request) (out protocol.AllDevices, err error) {
	records, err := h.Devices.All(r.Context())
	if err != nil {
		return out, err
	}

	homeRooms, err := h.homeRoomsOfGuests(r.Context())
	if err != nil {
		return out, err
	}

	online := h.Hub.ConnectedSessionIDs()
	out = protocol.AllDevices{Program: h.ProgramVersion, Devices: []protocol.DeviceState{}}
	for id := range h.Registry.Roster().State().People {
		sessions, err := h.Accounts.Sessions(r.Context(), id)
		if err != nil {
			return out, err
		}

		for _, session := range sessions {
			if session.PendingWipe == "" && h.Accounts.IsExpired(session) {
				continue
			}

			record := records[session.ID]
			out.Devices = append(out.Devices, protocol.DeviceState{
				SignedInDevice: toSignedInDevice(session, r.Caller),
				Person:         string(id),
				Online:         online[session.ID],
				HomeRoom:       homeRooms[id],
				Seen:           record.LastSeen,
				Program:        record.ProgramVersion,
				System:         record.OperatingSystem,
				Browser:        record.IsBrowser,
				DeviceReport:   record.Report,
			})
		}
	}

	slices.SortFunc(out.Devices, compareLastSeen)
	if omitted := len(out.Devices) - protocol.MaxDevices; omitted > 0 {
		out.Devices = out.Devices[:protocol.MaxDevices]
		out.More = omitted
	}

	return out, nil
}

func compareLastSeen(a, b protocol.DeviceState) int {
	if a.Online != b.Online {
		if a.Online {
			return -1
		}
		return 1
	}
	return deviceLastSeenAt(b).Compare(deviceLastSeenAt(a))
}

// deviceLastSeenAt returns the later of a device's last contact and its sign-in time.
func deviceLastSeenAt(d protocol.DeviceState) time.Time {
	if d.Seen.After(d.Since) {
		return d.Seen
	}
	return d.Since
}

// signOutDevice ends a person's session on one device. The device keeps its data, as when a session expires.
func (h *PeopleHandler) signOutDevice(r httpx.Request) error {
	p, err := h.personFromURLPath(r)
	if err != nil {
		return err
	}

	session, err := h.Accounts.EndSession(r.Context(), p.ID, r.PathValue("device"))
	if errors.Is(err, account.ErrNoSession) {
		return httpx.ErrNotFound
	}
	if err != nil {
		return err
	}

	return h.logEndedSession(r, protocol.SignedOut, p, session)
}

// saveDeviceReport handles a request in which a device tells the server about the documents that it has downloaded, and
// records this information.
func (h *PeopleHandler) saveDeviceReport(r httpx.Request, body protocol.DeviceReport) error {
	if body.Documents < 0 || body.Documents > protocol.MaxReported || body.Ready < 0 || body.Ready > body.Documents {
		return httpx.NewBadRequestError("documents")
	}
	body.SecondsLeft = min(max(body.SecondsLeft, 0), protocol.MaxReported)
	h.Devices.MarkSeen(r.Caller.Session.ID, func(c *ws.DeviceRecord) { c.Report = body })
	return nil
}
