package web

import (
	"context"
	"errors"
	"net/http"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

func (s *Server) health(http.ResponseWriter, *http.Request) (int, any, error) {
	return http.StatusOK, protocol.Health{
		Status: "ok", Room: s.Room, Name: s.Registry.Roster().State().Name, Program: s.Program, Protocol: protocol.Version,
	}, nil
}

func (s *Server) signIn(w http.ResponseWriter, r *http.Request) (int, any, error) {
	body, err := readJSON[protocol.SignInRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	who, err := s.signInAndLog(r, body)
	if err != nil {
		return 0, nil, err
	}
	resets, err := s.Accounts.Resets(r.Context(), who.person.ID)
	if err != nil {
		return 0, nil, err
	}
	t, session := who.token, who.session
	if r.Header.Get(cookieRequestHeader) != "" {
		expires := session.Expires
		if body.Device.Shared {
			expires = time.Time{} // expires when the browser closes
		}
		setCookie(w, r, t, expires)
		t = "" // keep the token away from scripts
	}
	return http.StatusCreated, protocol.Session{Token: t, Person: who.person, Expires: session.Expires, PINResets: resets}, nil
}

// signOut ends a session. For a device that was ordered to wipe, it confirms the wipe.
func (s *Server) signOut(w http.ResponseWriter, r *http.Request) (int, any, error) {
	who, err := s.authenticate(r)
	var ended *account.SessionRevokedError
	if errors.As(err, &ended) {
		err = s.logWiped(r, ended.Session)
	}
	if err == nil {
		err = s.Accounts.SignOut(r.Context(), token(r))
	}
	if err != nil {
		return 0, nil, err
	}
	s.logSignOut(r, who)
	setCookie(w, r, "", time.Unix(1, 0))
	return http.StatusNoContent, nil, nil
}

// logSignOut records a sign-out in the sign-in log. A failure does not undo the sign-out.
func (s *Server) logSignOut(r *http.Request, who caller) {
	if who.person.ID == "" {
		return // a wiped device: its session had already ended
	}
	line := protocol.SignInRecord{What: protocol.SignedOut, Person: who.id(), Name: who.person.Name, Device: who.session.Device, Unencrypted: isPlainHTTP(r)}
	if err := s.SignIns.Record(r.Context(), line, r.RemoteAddr); err != nil {
		s.Log.Error("cannot write a sign-out to the sign-in log", "err", err)
	}
}

func (s *Server) me(_ http.ResponseWriter, _ *http.Request, who caller) (int, any, error) {
	return http.StatusOK, who.person, nil
}

func (s *Server) setRoomName(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := readJSON[roster.SetRoomName](w, r)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, s.Registry.Roster().Do(r.Context(), roster.Actor{Person: who.person.ID}, body)
}

// setList replaces one of the room's suggestion lists.
func (s *Server) setList(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := readJSON[protocol.SuggestionList](w, r)
	if err != nil {
		return 0, nil, err
	}
	c := roster.SetList{List: roster.ListName(r.PathValue("list")), Entries: body.Entries, Defaults: body.Defaults}
	return http.StatusNoContent, nil, s.Registry.Roster().Do(r.Context(), roster.Actor{Person: who.person.ID}, c)
}

// addPerson stores the PIN before the person, so that a crash in between never leaves a person without a PIN.
func (s *Server) addPerson(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	body, err := readJSON[protocol.CreatePersonRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if body.Contact, err = body.Contact.Normalize(); err != nil {
		return 0, nil, err
	}
	if s.Directory != nil && body.PIN == "" {
		return s.addFromDirectory(r, who, body.Person)
	}
	state := s.Registry.Roster().State()
	events, err := roster.Decide(state, roster.Actor{Person: who.person.ID}, roster.SetPerson{Person: body.Person})
	if err != nil {
		return 0, nil, err
	}
	if there, ok := state.People[body.Person.ID]; ok {
		if len(events) == 0 {
			return http.StatusCreated, there, s.saveNewContact(r, body) // a retry of the same request
		}
		return 0, nil, newProblem(http.StatusConflict, "exists", "person.id")
	}
	if err := s.claimPersonID(r, body.Person.ID); err != nil {
		return 0, nil, err
	}
	if err := s.Accounts.SetSecret(r.Context(), body.Person.ID, body.PIN); err != nil {
		return 0, nil, err
	}
	status, added, err := s.savePerson(r, who, roster.SetPerson{Person: body.Person}, http.StatusCreated)
	if err == nil {
		err = s.saveNewContact(r, body)
	}
	return status, added, err
}

// saveNewContact stores a new person's contact details, if given.
func (s *Server) saveNewContact(r *http.Request, body protocol.CreatePersonRequest) error {
	if body.Contact == (roster.Contact{}) {
		return nil
	}
	return s.Mail.Store.SetContact(r.Context(), body.Person.ID, body.Contact)
}

func (s *Server) setPerson(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := readJSON[roster.Person](w, r)
	if err != nil {
		return 0, nil, err
	}
	body.ID = roster.PersonID(r.PathValue("person"))
	there, ok := s.Registry.Roster().State().People[body.ID]
	if !ok {
		return 0, nil, errNotFound
	}
	there.Order, there.Admin = body.Order, body.Admin // these are local to each room
	if there != body {
		if err := s.requireHomeRoom(r, body.ID); err != nil {
			return 0, nil, err
		}
	}
	return s.savePerson(r, who, roster.SetPerson{Person: body}, http.StatusOK)
}

func (s *Server) savePerson(r *http.Request, who caller, c roster.SetPerson, status int) (int, any, error) {
	err := s.Registry.Roster().Do(r.Context(), roster.Actor{Person: who.person.ID}, c)
	if err != nil {
		return 0, nil, err
	}
	return status, s.Registry.Roster().State().People[c.Person.ID], nil
}

// removePerson first removes the person from the roster, which revokes all access, then closes their connections and
// deletes their PIN and sessions. Meetings left without a secretary go to the caller.
func (s *Server) removePerson(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	person := roster.PersonID(r.PathValue("person"))
	if !text.ValidID(string(person)) {
		return 0, nil, errNotFound
	}
	err := s.Registry.Roster().Do(r.Context(), roster.Actor{Person: who.person.ID}, roster.RemovePerson{Person: person})
	if err != nil {
		return 0, nil, err
	}
	s.hub.disconnectPerson(string(person))
	if err := s.Accounts.RemoveSecret(r.Context(), person); err != nil {
		return 0, nil, err
	}
	if err := s.Mail.Store.SetContact(r.Context(), person, roster.Contact{}); err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, s.Registry.ReassignOrphans(r.Context(), who.person)
}

// setPIN sets a person's PIN and ends their sessions. Changing one's own PIN requires the old one and keeps the
// current session.
func (s *Server) setPIN(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	person := roster.PersonID(r.PathValue("person"))
	body, err := readJSON[protocol.ChangePINRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if person == who.person.ID {
		return http.StatusNoContent, nil, s.changeOwnPIN(r, who, body)
	}
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	p, ok := s.Registry.Roster().State().People[person]
	if !ok {
		return 0, nil, errNotFound
	}
	if err := s.requireHomeRoom(r, person); err != nil {
		return 0, nil, err
	}
	if err := s.Accounts.ResetSecret(r.Context(), person, body.New, who.person); err != nil {
		return 0, nil, err
	}
	line := protocol.SignInRecord{What: protocol.PINRenewed, Person: string(person), Name: p.Name, By: who.person.Name}
	return http.StatusNoContent, nil, s.logDone(r, line)
}

func (s *Server) changeOwnPIN(r *http.Request, who caller, body protocol.ChangePINRequest) error {
	if err := s.Accounts.ChangeSecret(r.Context(), who.person.ID, body.Old, body.New, who.token); err != nil {
		s.logRefusal(r, who.id(), who.session.Device, err)
		return err
	}
	return s.logDone(r, protocol.SignInRecord{What: protocol.PINChanged, Person: who.id(), Name: who.person.Name, Device: who.session.Device, Unencrypted: isPlainHTTP(r)})
}

// logDone logs something that has happened, even if the client has hung up since.
func (s *Server) logDone(r *http.Request, line protocol.SignInRecord) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), commandTimeout)
	defer cancel()
	return s.SignIns.Record(ctx, line, r.RemoteAddr)
}
