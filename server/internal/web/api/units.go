package api

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"slices"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/orgsheet"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// administersRoomOrUnit reports whether the caller is an administrator of the room or of any unit.
func administersRoomOrUnit(registry *engine.Registry, caller httpx.Caller) bool {
	return caller.Person.Admin || registry.Roster().State().Org.AdministersAny(caller.Person.ID)
}

func (h *PeopleHandler) rosterActor(caller httpx.Caller) roster.Actor {
	return roster.Actor{Person: caller.Person.ID, Today: org.DateOf(h.Registry.Now())}
}

// checkAccountProtection refuses a unit's administrator an account that has rights in meetings. With its PIN or its
// e-mail address, they could vote, approve or read in that person's name. The roster checks all other permissions.
func (h *PeopleHandler) checkAccountProtection(r *http.Request, caller httpx.Caller, person roster.PersonID) error {
	room, actor := h.Registry.Roster().State(), h.rosterActor(caller)
	if room.ScopeOf(actor).Everything || !room.MayManageAccount(actor, person) {
		return nil
	}
	isProtected, err := h.Registry.HasMeetingRights(r.Context(), person)
	if isProtected {
		return roster.ErrAccountProtected
	}
	return err
}

// checkPINReset checks that the caller may set another person's PIN.
func (h *PeopleHandler) checkPINReset(r *http.Request, caller httpx.Caller, person roster.PersonID) error {
	room, actor := h.Registry.Roster().State(), h.rosterActor(caller)
	switch {
	case !room.MayManageAccount(actor, person):
		return httpx.ErrNotAllowed
	case h.Directory != nil && !room.ScopeOf(actor).Everything: // the account may have rights in the cluster's other rooms
		return roster.ErrAccountProtected
	}
	return h.checkAccountProtection(r, caller, person)
}

// changeOrg edits the units, positions and standing bodies.
func (h *PeopleHandler) changeOrg(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	change, err := httpx.ReadJSON[org.Change](w, r)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, h.Registry.Roster().Do(r.Context(), h.rosterActor(caller), h.Registry.NewOrgChange(change))
}

// lockPerson locks or unlocks an account. Locking closes the person's connections.
func (h *PeopleHandler) lockPerson(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.AccountLock](w, r)
	if err != nil {
		return 0, nil, err
	}
	person, before := roster.PersonID(r.PathValue("person")), h.Registry.Roster().State()
	if body.On {
		if err := h.checkAccountProtection(r, caller, person); err != nil {
			return 0, nil, err
		}
	}
	if err := h.Registry.Roster().Do(r.Context(), h.rosterActor(caller), roster.LockPerson{Person: person, On: body.On}); err != nil {
		return 0, nil, err
	}
	record := protocol.SignInRecord{What: protocol.AccountUnlocked, Person: string(person), Name: before.People[person].Name, By: caller.Person.Name}
	if body.On {
		record.What = protocol.AccountLocked
		h.Hub.DisconnectPerson(string(person))
	}
	if before.Locked[person] != body.On {
		err = h.writeAuditEntryIgnoringCancel(r, record)
	}
	return http.StatusNoContent, nil, err
}

// withOffice calls use with the data that the caller may export or import. Workbooks take much memory, so only one
// call runs at a time.
func (h *PeopleHandler) withOffice(r *http.Request, caller httpx.Caller, use func(orgsheet.Office) error) (err error) {
	if !administersRoomOrUnit(h.Registry, caller) {
		return httpx.ErrNotAllowed
	}
	select {
	case h.workbookSemaphore <- struct{}{}:
		defer func() { <-h.workbookSemaphore }()
	case <-r.Context().Done():
		return r.Context().Err()
	}
	office := orgsheet.Office{Roster: h.Registry.Roster().State()}
	if office.Scope = office.Roster.ScopeOf(h.rosterActor(caller)); caller.Person.Admin {
		if office.Contacts, err = h.Mail.Store.Contacts(r.Context()); err != nil {
			return err
		}
	}
	return use(office)
}

// exportOrg sends the workbook of the caller's units and their people.
func (h *PeopleHandler) exportOrg(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	var out bytes.Buffer
	if err := h.withOffice(r, caller, func(o orgsheet.Office) error { return o.Export(&out) }); err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "Đơn vị và nhân sự.xlsx", out.Bytes())
	return 0, nil, nil
}

// previewOrgImport reports what importing the workbook in the request would change.
func (h *PeopleHandler) previewOrgImport(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if !administersRoomOrUnit(h.Registry, caller) {
		return 0, nil, httpx.ErrNotAllowed
	}
	data, err := io.ReadAll(http.MaxBytesReader(w, r.Body, protocol.MaxImportBytes))
	if err != nil {
		return 0, nil, err
	}
	var preview protocol.ImportPreview
	err = h.withOffice(r, caller, func(o orgsheet.Office) error {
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
	return http.StatusOK, preview, err
}

// listUnitMeetings lists the meetings in which a unit takes part.
func (h *MeetingHandler) listUnitMeetings(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (_ int, _ any, err error) {
	query := r.URL.Query()
	filter := engine.MeetingFilter{UnitID: org.UnitID(r.PathValue("unit")), UnitRole: protocol.UnitRole(query.Get("role")), Body: org.BodyID(query.Get("body"))}
	if _, ok := h.Registry.Roster().State().Org.Units[filter.UnitID]; !ok {
		return 0, nil, httpx.ErrNotFound
	}
	if !slices.Contains([]protocol.UnitRole{"", protocol.UnitHosts, protocol.UnitAttends, protocol.UnitPrepares}, filter.UnitRole) {
		return 0, nil, httpx.NewBadRequestError("role")
	}
	if filter.After, err = parseDayParam(query, "from"); err != nil {
		return 0, nil, err
	}
	if filter.Before, err = parseDayParam(query, "to"); err != nil {
		return 0, nil, err
	}
	if !filter.Before.IsZero() {
		filter.Before = filter.Before.AddDate(0, 0, 1)
	}
	return http.StatusOK, protocol.UnitMeetings{Meetings: h.Registry.UnitMeetings(caller.ID(), filter)}, nil
}

// setHall saves or deletes the seat map of a hall.
func (h *RoomHandler) setHall(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[roster.SetHall](w, r)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, body)
}
