package web

import (
	"context"
	"errors"
	"net/http"
	"time"

	"phonghop/server/internal/account"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/text"
)

func (s *Server) health(http.ResponseWriter, *http.Request) (int, any, error) {
	return http.StatusOK, protocol.Health{
		Status: "ok", Room: s.Room, Name: s.Hall.Lobby().State().Name, Program: s.Program, Protocol: protocol.Version,
	}, nil
}

func (s *Server) signIn(w http.ResponseWriter, r *http.Request) (int, any, error) {
	body, err := read[protocol.SignInRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	who, err := s.admit(r, body)
	if err != nil {
		return 0, nil, err
	}
	resets, err := s.Accounts.Resets(r.Context(), who.person.ID)
	if err != nil {
		return 0, nil, err
	}
	t, session := who.token, who.session
	if r.Header.Get(cookieWish) != "" {
		expires := session.Expires
		if body.Device.Shared {
			expires = time.Time{} // with the browser
		}
		setCookie(w, r, t, expires)
		t = "" // no script ever sees it
	}
	return http.StatusCreated, protocol.Session{Token: t, Person: who.person, Expires: session.Expires, PINResets: resets}, nil
}

// signOut ends a session. A device that was to wipe says by it that it did.
func (s *Server) signOut(w http.ResponseWriter, r *http.Request) (int, any, error) {
	who, err := s.caller(r)
	var ended *account.EndedError
	if errors.As(err, &ended) {
		err = s.wiped(r, ended.Session)
	}
	if err == nil {
		err = s.Accounts.SignOut(r.Context(), token(r))
	}
	if err != nil {
		return 0, nil, err
	}
	s.noteLeaving(r, who)
	setCookie(w, r, "", time.Unix(1, 0))
	return http.StatusNoContent, nil, nil
}

// noteLeaving has it in the log of sign-ins that somebody signed out. He has,
// whether it can be written or not.
func (s *Server) noteLeaving(r *http.Request, who caller) {
	if who.person.ID == "" {
		return // a device that has wiped: his sign-in ended before
	}
	line := protocol.SignInRecord{What: protocol.SignedOut, Person: who.id(), Name: who.person.Name, Device: who.session.Device, Unencrypted: inClear(r)}
	if err := s.SignIns.Note(r.Context(), line, r.RemoteAddr); err != nil {
		s.Log.Error("a sign-out is not in the log of sign-ins", "err", err)
	}
}

func (s *Server) me(_ http.ResponseWriter, _ *http.Request, who caller) (int, any, error) {
	return http.StatusOK, who.person, nil
}

func (s *Server) nameRoom(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := read[roster.SetRoomName](w, r)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, s.Hall.Lobby().Do(r.Context(), roster.Actor{Person: who.person.ID}, body)
}

// setList replaces one of the room's lists of words.
func (s *Server) setList(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := read[protocol.SuggestionList](w, r)
	if err != nil {
		return 0, nil, err
	}
	c := roster.SetList{List: roster.ListName(r.PathValue("list")), Entries: body.Entries, Defaults: body.Defaults}
	return http.StatusNoContent, nil, s.Hall.Lobby().Do(r.Context(), roster.Actor{Person: who.person.ID}, c)
}

// addPerson keeps the secret first: a server killed in between has a secret
// of nobody, not somebody without a secret.
func (s *Server) addPerson(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	body, err := read[protocol.CreatePersonRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if body.Contact, err = body.Contact.Normalize(); err != nil {
		return 0, nil, err
	}
	if s.Directory != nil && body.PIN == "" {
		return s.welcome(r, who, body.Person)
	}
	state := s.Hall.Lobby().State()
	events, err := roster.Decide(state, roster.Actor{Person: who.person.ID}, roster.SetPerson{Person: body.Person})
	if err != nil {
		return 0, nil, err
	}
	if there, ok := state.People[body.Person.ID]; ok {
		if len(events) == 0 {
			return http.StatusCreated, there, s.reached(r, body) // the same wish, sent again
		}
		return 0, nil, trouble(http.StatusConflict, "exists", "person.id")
	}
	if err := s.claim(r, body.Person.ID); err != nil {
		return 0, nil, err
	}
	if err := s.Accounts.SetSecret(r.Context(), body.Person.ID, body.PIN); err != nil {
		return 0, nil, err
	}
	status, added, err := s.put(r, who, roster.SetPerson{Person: body.Person}, http.StatusCreated)
	if err == nil {
		err = s.reached(r, body)
	}
	return status, added, err
}

// reached keeps how a new person is reached, where he came with that.
func (s *Server) reached(r *http.Request, body protocol.CreatePersonRequest) error {
	if body.Contact == (roster.Contact{}) {
		return nil
	}
	return s.Letters.Store.SetContact(r.Context(), body.Person.ID, body.Contact)
}

func (s *Server) setPerson(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := read[roster.Person](w, r)
	if err != nil {
		return 0, nil, err
	}
	body.ID = roster.PersonID(r.PathValue("person"))
	there, ok := s.Hall.Lobby().State().People[body.ID]
	if !ok {
		return 0, nil, errNotFound
	}
	there.Order, there.Admin = body.Order, body.Admin // are each room's own matter
	if there != body {
		if err := s.ours(r, body.ID); err != nil {
			return 0, nil, err
		}
	}
	return s.put(r, who, roster.SetPerson{Person: body}, http.StatusOK)
}

func (s *Server) put(r *http.Request, who caller, c roster.SetPerson, status int) (int, any, error) {
	err := s.Hall.Lobby().Do(r.Context(), roster.Actor{Person: who.person.ID}, c)
	if err != nil {
		return 0, nil, err
	}
	return status, s.Hall.Lobby().State().People[c.Person.ID], nil
}

// removePerson takes the person off the roster first, which already ends
// every right, and his sockets; the secret and the sessions go after that. What he leaves
// behind in meetings finds somebody: those without another secretary become the remover's.
func (s *Server) removePerson(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	person := roster.PersonID(r.PathValue("person"))
	if !text.ValidID(string(person)) {
		return 0, nil, errNotFound
	}
	err := s.Hall.Lobby().Do(r.Context(), roster.Actor{Person: who.person.ID}, roster.RemovePerson{Person: person})
	if err != nil {
		return 0, nil, err
	}
	s.hub.expel(string(person))
	if err := s.Accounts.RemoveSecret(r.Context(), person); err != nil {
		return 0, nil, err
	}
	if err := s.Letters.Store.SetContact(r.Context(), person, roster.Contact{}); err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, s.Hall.Inherit(r.Context(), who.person)
}

// setPIN sets somebody's PIN, which ends his sessions; one's own needs the
// old one, and this session goes on.
func (s *Server) setPIN(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	person := roster.PersonID(r.PathValue("person"))
	body, err := read[protocol.ChangePINRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if person == who.person.ID {
		return http.StatusNoContent, nil, s.changeOwnPIN(r, who, body)
	}
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	p, ok := s.Hall.Lobby().State().People[person]
	if !ok {
		return 0, nil, errNotFound
	}
	if err := s.ours(r, person); err != nil {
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
	return s.logDone(r, protocol.SignInRecord{What: protocol.PINChanged, Person: who.id(), Name: who.person.Name, Device: who.session.Device, Unencrypted: inClear(r)})
}

// logDone logs something that has happened, even if the client has hung up since.
func (s *Server) logDone(r *http.Request, line protocol.SignInRecord) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), commandWithin)
	defer cancel()
	return s.SignIns.Note(ctx, line, r.RemoteAddr)
}
