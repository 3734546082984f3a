package api

import (
	"context"
	"log/slog"
	"net/http"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/auth/identity"
	"phonghop/server/internal/document"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/web/httpx"
	"phonghop/server/internal/web/ws"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// PeopleHandler serves the roster, PINs, sessions, devices and the sign-in log.
type PeopleHandler struct {
	Auth           *httpx.Authenticator
	Registry       *engine.Registry
	Accounts       *account.Service
	AuditLog       *audit.Log
	Mail           *mailqueue.Service
	Identity       *identity.Service
	Directory      Directory // nil on a single server
	Workbooks      document.JobRunner
	Hub            *ws.Hub
	Devices        *ws.DeviceTracker
	Translator     *httpx.Translator
	ProgramVersion string
	Now            func() time.Time
	Log            *slog.Logger

	workbookSemaphore chan struct{}
}

// addPerson creates a person. It stores the PIN first, so that a crash never leaves a person without a PIN.
func (h *PeopleHandler) addPerson(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if !administersRoomOrUnit(h.Registry, caller) {
		return 0, nil, httpx.ErrNotAllowed
	}
	body, err := httpx.ReadJSON[protocol.CreatePersonRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if body.Contact, err = body.Contact.Normalize(); err != nil {
		return 0, nil, err
	}
	if h.Directory != nil && body.PIN == "" && caller.Person.Admin {
		return h.addFromDirectory(r, caller, body.Person)
	}
	state, add := h.Registry.Roster().State(), roster.SetPerson{Person: body.Person, Positions: body.Positions}
	events, err := roster.Decide(state, h.rosterActor(caller), add)
	if err == nil {
		err = h.checkAccountProtection(r, caller, body.Person.ID)
	}
	if err != nil {
		return 0, nil, err
	}
	if existing, ok := state.People[body.Person.ID]; ok {
		if len(events) == 0 {
			return http.StatusCreated, existing, h.saveNewContact(r, body) // a retry of the same request
		}
		return 0, nil, httpx.NewError(http.StatusConflict, "exists", "person.id")
	}
	if err := h.reservePersonID(r, body.Person.ID); err != nil {
		return 0, nil, err
	}
	if err := h.Accounts.SetSecret(r.Context(), body.Person.ID, body.PIN); err != nil {
		return 0, nil, err
	}
	status, added, err := h.savePerson(r, caller, add, http.StatusCreated)
	if err == nil {
		err = h.saveNewContact(r, body)
	}
	return status, added, err
}

// saveNewContact stores a new person's contact details, if given.
func (h *PeopleHandler) saveNewContact(r *http.Request, body protocol.CreatePersonRequest) error {
	if body.Contact == (roster.Contact{}) {
		return nil
	}
	return h.Mail.Store.SetContact(r.Context(), body.Person.ID, body.Contact)
}

func (h *PeopleHandler) setPerson(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[roster.Person](w, r)
	if err != nil {
		return 0, nil, err
	}
	body.ID = roster.PersonID(r.PathValue("person"))
	existing, ok := h.Registry.Roster().State().People[body.ID]
	if !ok {
		return 0, nil, httpx.ErrNotFound
	}
	if err := h.checkAccountProtection(r, caller, body.ID); err != nil {
		return 0, nil, err
	}
	existing.Order, existing.Admin, existing.Roles = body.Order, body.Admin, body.Roles // these are local to each room
	if existing != body {
		if err := h.requirePersonBelongsToThisRoom(r, body.ID); err != nil {
			return 0, nil, err
		}
	}
	return h.savePerson(r, caller, roster.SetPerson{Person: body}, http.StatusOK)
}

func (h *PeopleHandler) savePerson(r *http.Request, caller httpx.Caller, c roster.SetPerson, status int) (int, any, error) {
	before := h.Registry.Roster().State()
	err := h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, c)
	if err != nil {
		return 0, nil, err
	}
	if before.Profile.Policy().AdminSecondFactor && c.Person.Admin && !before.People[c.Person.ID].Admin {
		h.Hub.DisconnectPerson(string(c.Person.ID)) // a new administrator must sign in with a second factor
	}
	return status, h.Registry.Roster().State().People[c.Person.ID], nil
}

// removePerson removes a person from the roster, which revokes all access. It then closes the person's connections and
// deletes the person's PIN and sessions. If a meeting is left without a secretary, a room secretary becomes its secretary.
func (h *PeopleHandler) removePerson(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	person := roster.PersonID(r.PathValue("person"))
	if !text.ValidID(string(person)) {
		return 0, nil, httpx.ErrNotFound
	}
	err := h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, roster.RemovePerson{Person: person})
	if err != nil {
		return 0, nil, err
	}
	h.Hub.DisconnectPerson(string(person))
	if err := h.Accounts.RemoveSecret(r.Context(), person); err != nil {
		return 0, nil, err
	}
	if err := h.Mail.Store.SetContact(r.Context(), person, roster.Contact{}); err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, h.Registry.ReassignOrphanedMeetings(r.Context(), caller.Person)
}

// setPIN sets a person's PIN and ends their sessions. Changing one's own PIN requires the old one and keeps the
// current session.
func (h *PeopleHandler) setPIN(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	person := roster.PersonID(r.PathValue("person"))
	body, err := httpx.ReadJSON[protocol.ChangePINRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if person == caller.Person.ID {
		return http.StatusNoContent, nil, h.changeOwnPIN(r, caller, body)
	}
	if err := h.checkPINReset(r, caller, person); err != nil {
		return 0, nil, err
	}
	p, ok := h.Registry.Roster().State().People[person]
	if !ok {
		return 0, nil, httpx.ErrNotFound
	}
	if err := h.requirePersonBelongsToThisRoom(r, person); err != nil {
		return 0, nil, err
	}
	if err := h.Accounts.ResetSecret(r.Context(), person, body.New, caller.Person); err != nil {
		return 0, nil, err
	}
	record := protocol.SignInRecord{What: protocol.PINRenewed, Person: string(person), Name: p.Name, By: caller.Person.Name}
	return http.StatusNoContent, nil, h.writeAuditEntryIgnoringCancel(r, record)
}

func (h *PeopleHandler) changeOwnPIN(r *http.Request, caller httpx.Caller, body protocol.ChangePINRequest) error {
	if caller.Person.Admin && h.Registry.Roster().State().Profile.Policy().AdminSecondFactor && (!account.IsPassword(body.New) || account.ValidateSecret(body.New) != nil) {
		return &account.StepError{Code: protocol.CodeWeakPassword}
	}
	if err := h.Accounts.ChangeSecret(r.Context(), caller.Person.ID, body.Old, body.New, caller.Token); err != nil {
		h.Auth.LogRefusedSignIn(r, caller.ID(), caller.Session.Device, err)
		return err
	}
	return h.writeAuditEntryIgnoringCancel(r, protocol.SignInRecord{What: protocol.PINChanged, Person: caller.ID(), Name: caller.Person.Name, Device: caller.Session.Device, Unencrypted: httpx.IsPlainHTTP(r)})
}

// writeAuditEntryIgnoringCancel writes an audit log entry, even if the client has disconnected.
func (h *PeopleHandler) writeAuditEntryIgnoringCancel(r *http.Request, record protocol.SignInRecord) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), httpx.CommandTimeout)
	defer cancel()
	return h.AuditLog.RecordSignIn(ctx, record, r.RemoteAddr)
}

// listContacts returns everyone's contact details to administrators.
func (h *PeopleHandler) listContacts(_ http.ResponseWriter, r *http.Request, _ httpx.Caller) (int, any, error) {
	contacts, err := h.Mail.Store.Contacts(r.Context())
	return http.StatusOK, protocol.Contacts{Contacts: contacts}, err
}

func (h *PeopleHandler) setContact(w http.ResponseWriter, r *http.Request, _ httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[roster.Contact](w, r)
	if err != nil {
		return 0, nil, err
	}
	person := roster.PersonID(r.PathValue("person"))
	if _, ok := h.Registry.Roster().State().People[person]; !ok {
		return 0, nil, httpx.ErrNotFound
	}
	if body, err = body.Normalize(); err != nil {
		return 0, nil, err
	}
	if err := h.requirePersonBelongsToThisRoom(r, person); err != nil {
		return 0, nil, err
	}
	return http.StatusOK, body, h.Mail.Store.SetContact(r.Context(), person, body)
}
