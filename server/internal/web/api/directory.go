package api

import (
	"context"
	"net/http"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Directory gives one room access to the list of people that all rooms of a cluster share.
type Directory interface {
	// Claim reserves a person ID for this room. It returns false if another room owns it.
	Claim(ctx context.Context, person roster.PersonID) (bool, error)
	// HasIDConflict reports whether a person of this room has the same ID as a different person of another room. This
	// room does not accept sessions for such an ID.
	HasIDConflict(person roster.PersonID) bool
	// HomeRoom returns the display name of the room that a person belongs to. It also reports whether that room differs
	// from the room that this Directory serves.
	HomeRoom(ctx context.Context, person roster.PersonID) (room string, isOtherRoom bool, err error)
	// AdmitGuest registers another room's person as a guest here and returns their details from the home room. It
	// returns false if there is no such person.
	AdmitGuest(ctx context.Context, person roster.PersonID) (roster.Person, bool, error)
	// Find returns up to protocol.MaxDirectory matching people. A person matches if every search term in words is the
	// prefix of a word in the person's name, position or unit. The terms must not contain diacritics.
	Find(ctx context.Context, words []string) ([]protocol.DirectoryPerson, error)
	// RemoteMeetings lists a person's meetings in other rooms, earliest first.
	RemoteMeetings(person roster.PersonID) []protocol.OtherRoomMeeting
}

func (h *PeopleHandler) registerDirectory(r *httpx.Router) {
	httpx.Handle(r, protocol.SearchDirectory, h.searchDirectory,
		httpx.Route{Summary: "Search the people of other rooms", Role: roster.Administrator})
}

// searchDirectory searches the people of all rooms, for administrators.
func (h *PeopleHandler) searchDirectory(r httpx.Request) (out protocol.Directory, err error) {
	if h.Directory == nil {
		return out, httpx.ErrNoRoute
	}
	query, ok := text.CleanLine(r.Query("q"), 0, text.MaxQueryRunes)
	if !ok {
		return out, httpx.NewBadRequestError("q")
	}
	out = protocol.Directory{People: []protocol.DirectoryPerson{}}
	if words := text.Tokens(text.LowerWithoutAccents(query)); len(words) > 0 {
		found, err := h.Directory.Find(r.Context(), words)
		if err != nil {
			return out, err
		}
		out.People = append(out.People, found...)
	}
	return out, nil
}

// addFromDirectory adds a person from the cluster's shared directory to this room's roster. The person's permissions
// and rank (order of precedence) apply only in this room.
func (h *PeopleHandler) addFromDirectory(r httpx.Request, requested roster.Person) (out roster.Person, err error) {
	if existing, ok := h.Registry.Roster().State().People[requested.ID]; ok {
		return existing, nil
	}
	if !text.ValidID(string(requested.ID)) {
		return out, httpx.NewBadRequestError("person.id")
	}
	p, ok, err := h.Directory.AdmitGuest(r.Context(), requested.ID)
	if err != nil {
		return out, err
	}
	if !ok {
		return out, httpx.NewError(http.StatusNotFound, protocol.CodeNotFound, "person.id")
	}
	p.Admin, p.Roles = requested.Admin, requested.Roles
	if requested.Order != 0 {
		p.Order = requested.Order
	}
	return h.savePerson(r, roster.SetPerson{Person: p, Returning: true, FromOtherRoom: true})
}

// reservePersonID reserves a person ID in the cluster, so that two rooms never give one ID to different people.
func (h *PeopleHandler) reservePersonID(r httpx.Request, person roster.PersonID) error {
	if h.Directory == nil {
		return nil
	}
	claimed, err := h.Directory.Claim(r.Context(), person)
	if err == nil && !claimed {
		err = httpx.NewError(http.StatusConflict, "id_already_used", "person.id")
	}
	return err
}

// requirePersonBelongsToThisRoom returns an error if the person belongs to another room of the cluster and is only a
// guest in this room.
func (h *PeopleHandler) requirePersonBelongsToThisRoom(r httpx.Request, person roster.PersonID) error {
	if h.Directory == nil {
		return nil
	}
	home, isOtherRoom, err := h.Directory.HomeRoom(r.Context(), person)
	if err == nil && isOtherRoom {
		err = httpx.NewError(http.StatusForbidden, protocol.CodeOtherRoom, home)
	}
	return err
}
