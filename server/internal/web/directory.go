package web

import (
	"context"
	"maps"
	"net/http"
	"slices"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Directory is one room's view of the people shared by all rooms of a cluster.
type Directory interface {
	// Claim reserves a person ID for this room. It returns false if another room owns it.
	Claim(ctx context.Context, person roster.PersonID) (bool, error)
	// HasIDConflict reports whether a local person has the same ID as a different person of another room. Sessions for
	// that ID are not valid here.
	HasIDConflict(person roster.PersonID) bool
	// HomeRoom returns the display name of a person's home room, and whether that is another room.
	HomeRoom(ctx context.Context, person roster.PersonID) (room string, others bool, err error)
	// AdmitGuest registers another room's person as a guest here and returns their details from the home room. It
	// returns false if there is no such person.
	AdmitGuest(ctx context.Context, person roster.PersonID) (roster.Person, bool, error)
	// Find returns up to protocol.MaxDirectory people whose name, position or unit has words with the given prefixes.
	// words must be without diacritics.
	Find(ctx context.Context, words []string) ([]protocol.DirectoryPerson, error)
	// RemoteMeetings lists a person's meetings in other rooms, earliest first.
	RemoteMeetings(person roster.PersonID) []protocol.OtherRoomMeeting
}

// RecheckSessions closes the connections of sessions that were ended in other rooms.
func (s *Server) RecheckSessions(ctx context.Context) error {
	return s.Accounts.SyncRevocations(ctx, slices.Collect(maps.Keys(s.hub.sessions())))
}

// searchDirectory searches the people of all rooms, for administrators.
func (s *Server) searchDirectory(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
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

// addFromDirectory adds a person from the directory to the roster. Their permissions and order of precedence are local
// to this room.
func (s *Server) addFromDirectory(r *http.Request, who caller, asked roster.Person) (int, any, error) {
	if there, ok := s.Registry.Roster().State().People[asked.ID]; ok {
		return http.StatusCreated, there, nil
	}
	if !text.ValidID(string(asked.ID)) {
		return 0, nil, invalid("person.id")
	}
	p, ok, err := s.Directory.AdmitGuest(r.Context(), asked.ID)
	if err != nil {
		return 0, nil, err
	}
	if !ok {
		return 0, nil, newProblem(http.StatusNotFound, protocol.CodeNotFound, "person.id")
	}
	p.Admin = asked.Admin
	if asked.Order != 0 {
		p.Order = asked.Order
	}
	return s.savePerson(r, who, roster.SetPerson{Person: p, Returning: true}, http.StatusCreated)
}

// claimPersonID reserves a person ID, so that two rooms never use the same one.
func (s *Server) claimPersonID(r *http.Request, person roster.PersonID) error {
	if s.Directory == nil {
		return nil
	}
	ours, err := s.Directory.Claim(r.Context(), person)
	if err == nil && !ours {
		err = newProblem(http.StatusConflict, "exists", "person.id")
	}
	return err
}

// requireHomeRoom returns an error if person belongs to another room.
func (s *Server) requireHomeRoom(r *http.Request, person roster.PersonID) error {
	if s.Directory == nil {
		return nil
	}
	home, others, err := s.Directory.HomeRoom(r.Context(), person)
	if err == nil && others {
		err = newProblem(http.StatusForbidden, protocol.CodeOtherRoom, home)
	}
	return err
}
