package web

import (
	"context"
	"maps"
	"net/http"
	"slices"

	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/text"
)

// Directory has the people that the rooms of an installation have in common, as one of
// them sees it.
type Directory interface {
	// Claim makes an id this room's, for somebody whom it is about to have; false: a
	// person of another room has it.
	Claim(ctx context.Context, person roster.PersonID) (bool, error)
	// Stranger says that somebody of this room has the id of another room's person:
	// that one's sign-in is not his.
	Stranger(person roster.PersonID) bool
	// Home is the room that a person belongs to, by its name for people; others: that is
	// another one.
	Home(ctx context.Context, person roster.PersonID) (room string, others bool, err error)
	// Welcome has another room's person come into this one, which is about to have him,
	// and returns him as his own room knows him; false: there is nobody.
	Welcome(ctx context.Context, person roster.PersonID) (roster.Person, bool, error)
	// Find returns people of whose name, position and unit words begin so, at most
	// protocol.MaxDirectory. What is looked for has no accents.
	Find(ctx context.Context, words []string) ([]protocol.DirectoryPerson, error)
	// Elsewhere lists a person's meetings in other rooms, the first to start first.
	Elsewhere(person roster.PersonID) []protocol.OtherRoomMeeting
}

// Recheck ends the sockets of sessions that were ended in other rooms.
func (s *Server) Recheck(ctx context.Context) error {
	return s.Accounts.Recheck(ctx, slices.Collect(maps.Keys(s.hub.sessions())))
}

// directory finds people of all rooms, for the secretaries of each.
func (s *Server) directory(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	if s.Directory == nil {
		return 0, nil, errNoRoute
	}
	asked, ok := text.CleanLine(r.URL.Query().Get("q"), 0, text.MaxQuery)
	if !ok {
		return 0, nil, invalid("q")
	}
	out := protocol.Directory{People: []protocol.DirectoryPerson{}}
	if words := text.Tokens(text.Fold(asked)); len(words) > 0 {
		found, err := s.Directory.Find(r.Context(), words)
		if err != nil {
			return 0, nil, err
		}
		out.People = append(out.People, found...)
	}
	return http.StatusOK, out, nil
}

// welcome adds somebody of the directory to the room's people. What he may do here, and
// his place among the others, is this room's matter.
func (s *Server) welcome(r *http.Request, who caller, asked roster.Person) (int, any, error) {
	if there, ok := s.Hall.Lobby().State().People[asked.ID]; ok {
		return http.StatusCreated, there, nil
	}
	if !text.ValidID(string(asked.ID)) {
		return 0, nil, invalid("person.id")
	}
	p, ok, err := s.Directory.Welcome(r.Context(), asked.ID)
	if err != nil {
		return 0, nil, err
	}
	if !ok {
		return 0, nil, trouble(http.StatusNotFound, protocol.CodeNotFound, "person.id")
	}
	p.Admin = asked.Admin
	if asked.Order != 0 {
		p.Order = asked.Order
	}
	return s.put(r, who, roster.SetPerson{Person: p, Returning: true}, http.StatusCreated)
}

// claim keeps the ids of two rooms' people apart.
func (s *Server) claim(r *http.Request, person roster.PersonID) error {
	if s.Directory == nil {
		return nil
	}
	ours, err := s.Directory.Claim(r.Context(), person)
	if err == nil && !ours {
		err = trouble(http.StatusConflict, "exists", "person.id")
	}
	return err
}

// ours refuses what only a person's own room may change.
func (s *Server) ours(r *http.Request, person roster.PersonID) error {
	if s.Directory == nil {
		return nil
	}
	home, others, err := s.Directory.Home(r.Context(), person)
	if err == nil && others {
		err = trouble(http.StatusForbidden, protocol.CodeOtherRoom, home)
	}
	return err
}
