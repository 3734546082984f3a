package api

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/auth/identity"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/web/httpx"
	"phonghop/server/internal/web/ws"
	"phonghop/shared/domain/org"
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
	Mail           *sendqueue.Service
	Identity       *identity.Service
	Directory      Directory // nil on a single server
	Workbooks      document.JobRunner
	Admission      *admission.Controller
	Hub            *ws.Hub
	Devices        *ws.DeviceTracker
	Translator     *httpx.Translator
	ProgramVersion string
	Now            func() time.Time
	Log            *slog.Logger
}

// Register adds the routes of h.
func (h *PeopleHandler) Register(r *httpx.Router) {
	h.registerDevices(r)
	h.registerDirectory(r)
	h.registerIdentity(r)
	h.registerSessions(r)
	h.registerUnits(r)
	httpx.Handle(r, protocol.AddPerson, h.addPerson,
		httpx.Route{Summary: "Add a person", Allow: h.administersRoomOrUnit, Status: http.StatusCreated})
	httpx.Handle(r, protocol.SavePerson, h.setPerson, httpx.Route{Summary: "Change a person"})
	httpx.Handle(r, protocol.RemovePerson, h.removePerson, httpx.Route{Summary: "Remove a person"})
	httpx.Handle(r, protocol.SetPIN, h.setPIN, httpx.Route{Summary: "Change a PIN"})
	httpx.Handle(r, protocol.ListContacts, h.listContacts, httpx.Route{Summary: "List contact details", Role: roster.Administrator})
	httpx.Handle(r, protocol.SaveContact, h.setContact,
		httpx.Route{Summary: "Save a person's contact details", Role: roster.Administrator})
}

// addPerson creates a person. It stores the PIN first, so that a crash never leaves a person without a PIN.
func (h *PeopleHandler) addPerson(r httpx.Request, body protocol.CreatePersonRequest) (out roster.Person, err error) {
	if body.Contact, err = body.Contact.Normalize(); err != nil {
		return out, err
	}

	state := h.Registry.Roster().State()
	add := roster.SetPerson{Person: body.Person, Positions: body.Positions}

	events, err := roster.Decide(state, h.rosterActor(r.Caller), add)
	if err != nil {
		return out, err
	}
	if err := h.checkAccountProtection(r, body.Person.ID); err != nil {
		return out, err
	}

	if existing, ok := state.People[body.Person.ID]; ok {
		if len(events) == 0 {
			return existing, h.completeRetriedAddition(r, body)
		}
		return out, httpx.NewError(http.StatusConflict, "id_already_used", "person.id")
	}

	if err := h.reservePersonID(r, body.Person.ID); err != nil {
		return out, err
	}
	if err := h.Accounts.SetSecret(r.Context(), body.Person.ID, body.PIN); err != nil {
		return out, err
	}

	added, err := h.savePerson(r, add)
	if err != nil {
		return added, err
	}

	return added, h.saveNewContact(r, body)
}

// completeRetriedAddition stores the contact details that an interrupted addPerson may have missed. A unit's administrator must
// not redirect the e-mails of an account in use this way.
func (h *PeopleHandler) completeRetriedAddition(r httpx.Request, body protocol.CreatePersonRequest) error {
	if !r.Caller.Person.IsAdmin() {
		contacts, err := h.Mail.Store.Contacts(r.Context())
		details, detailsErr := h.Accounts.Details(r.Context(), body.Person.ID)
		err = errors.Join(err, detailsErr)
		if err != nil || contacts[body.Person.ID] != (roster.Contact{}) || !details.LastUsedAt.IsZero() {
			return err
		}
	}

	return h.saveNewContact(r, body)
}

// saveNewContact stores a new person's contact details, if given.
func (h *PeopleHandler) saveNewContact(r httpx.Request, body protocol.CreatePersonRequest) error {
	if body.Contact == (roster.Contact{}) {
		return nil
	}
	return h.Mail.Store.SetContact(r.Context(), body.Person.ID, body.Contact)
}

func (h *PeopleHandler) setPerson(r httpx.Request, body roster.Person) (out roster.Person, err error) {
	body.ID = roster.PersonID(r.PathValue("person"))
	existing, ok := h.Registry.Roster().State().People[body.ID]
	if !ok {
		return out, httpx.ErrNotFound
	}
	if err := h.checkAccountProtection(r, body.ID); err != nil {
		return out, err
	}

	existing.Order = body.Order
	existing.Sector = body.Sector
	existing.Admin = body.Admin
	existing.Roles = body.Roles // these are local to each room

	if existing != body {
		if err := h.Accounts.RequireHomeRoom(r.Context(), body.ID); err != nil {
			return out, err
		}
	}

	query := r.URL.Query()
	renaming := org.Renaming{From: org.Date(query.Get("named_from")), IsCorrection: query.Get("is_correction") == "1"}
	return h.savePerson(r, roster.SetPerson{Person: body, Renaming: renaming})
}

func (h *PeopleHandler) savePerson(r httpx.Request, c roster.SetPerson) (out roster.Person, err error) {
	before := h.Registry.Roster().State()
	err = changeRoster(r, h.Registry, c)
	if err != nil {
		return out, err
	}

	h.requireSecondFactorOfNewAdmin(before, c.Person.ID)
	return h.Registry.Roster().State().People[c.Person.ID], nil
}

// requireSecondFactorOfNewAdmin closes the connections of a new administrator, if the profile makes them sign in again.
func (h *PeopleHandler) requireSecondFactorOfNewAdmin(before roster.State, person roster.PersonID) {
	isNewAdmin := h.Registry.Roster().State().People[person].Admin && !before.People[person].Admin
	if isNewAdmin && before.Profile.Policy().AdminSecondFactor {
		h.Hub.DisconnectPerson(string(person))
	}
}

// removePerson removes a person from the roster, which revokes all access. It then closes the person's connections and
// deletes the person's PIN and sessions. If a meeting is left without a secretary, a room secretary becomes its secretary.
func (h *PeopleHandler) removePerson(r httpx.Request) error {
	person := roster.PersonID(r.PathValue("person"))
	if !text.ValidID(string(person)) {
		return httpx.ErrNotFound
	}

	err := changeRoster(r, h.Registry, roster.RemovePerson{Person: person})
	if err != nil {
		return err
	}

	h.Hub.DisconnectPerson(string(person))
	err = h.Accounts.RemoveSecret(r.Context(), person)
	if err != nil && !account.IsOtherRoom(err) { // a person who is still in another room keeps the PIN
		return err
	}
	if err := h.Mail.Store.SetContact(r.Context(), person, roster.Contact{}); err != nil {
		return err
	}

	return h.Registry.ReassignOrphanedMeetings(r.Context(), r.Caller.Person)
}

// setPIN sets a person's PIN and ends their sessions. Changing one's own PIN requires the old one and keeps the
// current session.
func (h *PeopleHandler) setPIN(r httpx.Request) error {
	person := roster.PersonID(r.PathValue("person"))
	body, err := httpx.ReadJSON[protocol.ChangePINRequest](r)
	if err != nil {
		return err
	}
	if person == r.Caller.Person.ID {
		return h.changeOwnPIN(r, body)
	}
	if err := h.checkPINReset(r, person); err != nil {
		return err
	}

	p, ok := h.Registry.Roster().State().People[person]
	if !ok {
		return httpx.ErrNotFound
	}
	if err := h.Accounts.ResetSecret(r.Context(), person, body.New, r.Caller.Person); err != nil {
		return err
	}

	record := protocol.SignInRecord{
		What:   protocol.PINRenewed,
		Person: string(person),
		Name:   p.Name,
		By:     r.Caller.Person.Name,
	}

	return h.writeAuditEntryIgnoringCancel(r, record)
}

func (h *PeopleHandler) changeOwnPIN(r httpx.Request, body protocol.ChangePINRequest) error {
	needsPassword := r.Caller.Person.Admin && h.Registry.Roster().State().Profile.Policy().AdminSecondFactor
	if needsPassword && (!account.IsPassword(body.New) || account.ValidateSecret(body.New) != nil) {
		return &account.StepError{Code: protocol.CodeWeakPassword}
	}

	if err := h.Accounts.ChangeSecret(r.Context(), r.Caller.Person.ID, body.Old, body.New, r.Caller.Token); err != nil {
		h.Auth.LogRefusedSignIn(r.Request, r.Caller.ID(), r.Caller.Session.Device, err)
		return err
	}

	return h.writeAuditEntryIgnoringCancel(r, protocol.SignInRecord{
		What:        protocol.PINChanged,
		Person:      r.Caller.ID(),
		Name:        r.Caller.Person.Name,
		Device:      r.Caller.Session.Device,
		Unencrypted: httpx.IsPlainHTTP(r.Request),
	})
}

// writeAuditEntryIgnoringCancel writes an audit log entry, even if the client has disconnected.
func (h *PeopleHandler) writeAuditEntryIgnoringCancel(r httpx.Request, record protocol.SignInRecord) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), httpx.CommandTimeout)
	defer cancel()
	return h.AuditLog.RecordSignIn(ctx, record, r.RemoteAddr)
}

// listContacts returns everyone's contact details to administrators.
func (h *PeopleHandler) listContacts(r httpx.Request) (protocol.Contacts, error) {
	contacts, err := h.Mail.Store.Contacts(r.Context())
	if err != nil {
		return protocol.Contacts{}, err
	}
	homeRooms, err := h.homeRoomsOfGuests(r.Context())
	return protocol.Contacts{Contacts: contacts, HomeRooms: homeRooms}, err
}

func (h *PeopleHandler) setContact(r httpx.Request, body roster.Contact) (out roster.Contact, err error) {
	person := roster.PersonID(r.PathValue("person"))
	if _, ok := h.Registry.Roster().State().People[person]; !ok {
		return out, httpx.ErrNotFound
	}
	if body, err = body.Normalize(); err != nil {
		return out, err
	}
	if err := h.Accounts.RequireHomeRoom(r.Context(), person); err != nil {
		return out, err
	}

	return body, h.Mail.Store.SetContact(r.Context(), person, body)
}
