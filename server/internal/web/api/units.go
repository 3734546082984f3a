package api

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"net/http"
	"slices"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/export/orgsheet"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func (h *MeetingHandler) registerUnits(r *httpx.Router) {
	httpx.Handle(r, protocol.ListUnitMeetings, h.listUnitMeetings, httpx.Route{Summary: "List a unit's meetings"})
}

func (h *PeopleHandler) registerUnits(r *httpx.Router) {
	h.registerHandovers(r)
	httpx.Handle(r, protocol.ChangeOrg, h.changeOrg, httpx.Route{Summary: "Change units, positions and standing bodies"})
	httpx.Handle(r, protocol.ExportOrg, h.exportOrg,
		httpx.Route{Summary: "Export units and people", Allow: h.administersRoomOrUnit, Produces: "xlsx"})

	httpx.Handle(r, protocol.PreviewOrgImport, h.previewOrgImport,
		httpx.Route{
			Summary:  "Preview an import of units and people",
			Allow:    h.administersRoomOrUnit,
			Routine:  true,
			Consumes: "xlsx",
		})

	httpx.Handle(r, protocol.LockAccount, h.lockPerson, httpx.Route{Summary: "Lock or unlock an account"})
}

func (h *RoomHandler) registerUnits(r *httpx.Router) {
	httpx.Handle(r, protocol.SaveHall, h.setHall, httpx.Route{Summary: "Save or remove a hall"})
}

// administersRoomOrUnit reports whether the caller is an administrator of the room or of any unit.
func administersRoomOrUnit(registry *engine.Registry, caller httpx.Caller) bool {
	return caller.Person.Admin || registry.Roster().State().Org.AdministersAny(caller.Person.ID)
}

func (h *PeopleHandler) administersRoomOrUnit(caller httpx.Caller) bool {
	return administersRoomOrUnit(h.Registry, caller)
}

func (h *PeopleHandler) rosterActor(caller httpx.Caller) roster.Actor {
	return roster.Actor{Person: caller.Person.ID, Today: org.DateOf(h.Registry.Now())}
}

// checkAccountProtection refuses a unit's administrator an account that has rights in meetings. With its PIN or its
// e-mail address, they could vote, approve or read in that person's name. The roster checks all other permissions.
func (h *PeopleHandler) checkAccountProtection(r httpx.Request, person roster.PersonID) error {
	room := h.Registry.Roster().State()
	actor := h.rosterActor(r.Caller)
	if room.ScopeOf(actor).Everything || !room.MayManageAccount(actor, person) {
		return nil
	}

	isProtected, err := h.Registry.HasMeetingRights(r.Context(), person)
	if isProtected {
		return roster.ErrAccountProtected
	}

	return err
}

// checkPINReset checks that the caller may set another person's PIN. A unit's administrator may only issue the first one,
// because with a later one they could read the person's notes and private shelf.
func (h *PeopleHandler) checkPINReset(r httpx.Request, person roster.PersonID) error {
	room := h.Registry.Roster().State()
	actor := h.rosterActor(r.Caller)
	switch {
	case !room.MayManageAccount(actor, person):
		return httpx.ErrNotAllowed
	case room.ScopeOf(actor).Everything:
		return nil
	case h.Directory != nil: // the account may have rights in the cluster's other rooms
		return roster.ErrAccountProtected
	}

	if details, err := h.Accounts.Details(r.Context(), person); err != nil || !details.LastUsedAt.IsZero() {
		return cmp.Or(err, error(roster.ErrAccountProtected))
	}

	return h.checkAccountProtection(r, person)
}

// changeOrg edits the units, positions and standing bodies.
func (h *PeopleHandler) changeOrg(r httpx.Request, change org.Change) error {
	return h.Registry.Roster().Do(r.Context(), h.rosterActor(r.Caller), h.Registry.Catalog().NewOrgChange(change))
}

// lockPerson locks or unlocks an account. Locking closes the person's connections.
func (h *PeopleHandler) lockPerson(r httpx.Request, body protocol.AccountLock) error {
	person := roster.PersonID(r.PathValue("person"))
	before := h.Registry.Roster().State()
	if body.On {
		if err := h.checkAccountProtection(r, person); err != nil {
			return err
		}
	}

	if err := h.Registry.Roster().Do(r.Context(), h.rosterActor(r.Caller), roster.LockPerson{Person: person, On: body.On}); err != nil {
		return err
	}

	record := protocol.SignInRecord{
		What:   protocol.AccountUnlocked,
		Person: string(person),
		Name:   before.People[person].Name,
		By:     r.Caller.Person.Name,
	}
	if body.On {
		record.What = protocol.AccountLocked
		h.Hub.DisconnectPerson(string(person))
	}

	if before.Locked[person] != body.On {
		return h.writeAuditEntryIgnoringCancel(r, record)
	}

	return nil
}

// withOffice calls use with the data that the caller may export or import. Workbooks take much memory, so only one
// call runs at a time.
func (h *PeopleHandler) withOffice(r httpx.Request, use func(orgsheet.Office) error) error {
	ticket, err := h.Admission.Enter(r.Context(), admission.Workbook, r.Caller.ID())
	if err != nil {
		return err
	}
	defer ticket.Close()

	office := orgsheet.Office{Roster: h.Registry.Roster().State()}
	office.Scope = office.Roster.ScopeOf(h.rosterActor(r.Caller))
	if r.Caller.Person.Admin {
		if office.Contacts, err = h.Mail.Store.Contacts(r.Context()); err != nil {
			return err
		}
	}

	return use(office)
}

// exportOrg sends the workbook of the caller's units and their people.
func (h *PeopleHandler) exportOrg(r httpx.Request) error {
	var out bytes.Buffer
	if err := h.withOffice(r, func(o orgsheet.Office) error { return o.Export(&out) }); err != nil {
		return err
	}
	sendDownload(r, "Đơn vị và nhân sự.xlsx", out.Bytes())
	return nil
}

// previewOrgImport reports what importing the workbook in the request would change.
func (h *PeopleHandler) previewOrgImport(r httpx.Request) (out protocol.ImportPreview, err error) {
	data, err := io.ReadAll(http.MaxBytesReader(r.Writer, r.Body, protocol.MaxImportBytes))
	if err != nil {
		return out, err
	}

	var preview protocol.ImportPreview
	err = h.withOffice(r, func(o orgsheet.Office) error {
		sheet, err := orgsheet.ReadInWorker(r.Context(), h.Workbooks, data)
		preview = o.Preview(sheet)
		return err
	})

	switch {
	case errors.Is(err, orgsheet.ErrUnreadable):
		err = httpx.NewBadRequestError("workbook")
	case errors.Is(err, orgsheet.ErrNoHeader):
		err = httpx.NewBadRequestError("workbook.header")
	case errors.Is(err, orgsheet.ErrTooManyRows):
		err = httpx.NewError(http.StatusUnprocessableEntity, protocol.CodeTooMany, "workbook.rows")
	}

	return preview, err
}

// listUnitMeetings lists the meetings in which a unit takes part.
func (h *MeetingHandler) listUnitMeetings(r httpx.Request) (out protocol.UnitMeetings, err error) {
	query := r.URL.Query()
	filter := engine.MeetingFilter{
		UnitID:   org.UnitID(r.PathValue("unit")),
		UnitRole: protocol.UnitRole(query.Get("role")),
		Body:     org.BodyID(query.Get("body")),
	}
	if _, ok := h.Registry.Roster().State().Org.Units[filter.UnitID]; !ok {
		return out, httpx.ErrNotFound
	}
	if !slices.Contains([]protocol.UnitRole{"", protocol.UnitHosts, protocol.UnitAttends, protocol.UnitPrepares}, filter.UnitRole) {
		return out, httpx.NewBadRequestError("role")
	}
	if filter.After, err = parseDayParam(query, "from"); err != nil {
		return out, err
	}

	if filter.Before, err = parseDayParam(query, "to"); err != nil {
		return out, err
	}
	if !filter.Before.IsZero() {
		filter.Before = filter.Before.AddDate(0, 0, 1)
	}

	return protocol.UnitMeetings{Meetings: h.Registry.Catalog().UnitMeetings(r.Caller.ID(), filter)}, nil
}

// setHall saves or deletes the seat map of a hall.
func (h *RoomHandler) setHall(r httpx.Request, body roster.SetHall) error {
	return changeRoster(r, h.Registry, body)
}
