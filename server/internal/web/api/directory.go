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
	// HomeRoomsOfGuests returns the display name of the home room of each guest of this room.
	HomeRoomsOfGuests(ctx context.Context) (map[roster.PersonID]string, error)
	// RequestPerson asks a person of another room to join this one with the order and roles of p. It returns false if
	// there is no such person.
	RequestPerson(ctx context.Context, p roster.Person, by roster.PersonID) (bool, error)
	// WithdrawRequest deletes this room's request for a person, if there is one.
	WithdrawRequest(ctx context.Context, person roster.PersonID) error
	// RequestsFor lists the rooms that wait for a person's consent. AnswerRequest gives or refuses it.
	RequestsFor(person roster.PersonID) []protocol.RoomRequest
	AnswerRequest(ctx context.Context, person roster.PersonID, room string, accept bool) error
	// Find returns up to protocol.MaxDirectory matching people. A person matches if every search term in words is the
	// prefix of a word in the person's name, position or unit. The terms must not contain diacritics.
	Find(ctx context.Context, words []string) ([]protocol.DirectoryPerson, error)
	// RemoteMeetings lists a person's meetings in other rooms, earliest first.
	RemoteMeetings(person roster.PersonID) []protocol.OtherRoomMeeting
}

func (h *PeopleHandler) registerDirectory(r *httpx.Router) {
	httpx.Handle(r, protocol.SearchDirectory, h.searchDirectory,
		httpx.Route{Summary: "Search the people of other rooms", Role: roster.Administrator})
	httpx.Handle(r, protocol.RequestPerson, h.requestPerson, httpx.Route{
		Summary: "Ask a person of another room to join",
		Role:    roster.Administrator,
	})
	httpx.Handle(r, protocol.WithdrawPersonRequest, h.withdrawPersonRequest, httpx.Route{
		Summary: "Withdraw that request",
		Role:    roster.Administrator,
	})
	httpx.Handle(r, protocol.AcceptRoomRequest, h.answerRoomRequest, httpx.Route{Summary: "Agree to be added to another room"})
	httpx.Handle(r, protocol.DeclineRoomRequest, h.answerRoomRequest, httpx.Route{Summary: "Decline to be added to another room"})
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

// requestPerson asks for a person's consent. Only the order and the roles of body are used; they apply only in this room.
func (h *PeopleHandler) requestPerson(r httpx.Request, body roster.Person) error {
	id := roster.PersonID(r.PathValue("person"))
	room := h.Registry.Roster().State()
	if h.Directory == nil || !text.ValidID(string(id)) {
		return httpx.ErrNoRoute
	}
	if _, isMember := room.People[id]; isMember {
		return nil
	}

	// The name stands in for the home room's, so that a full roster or an invalid role is refused now.
	p := roster.Person{
		ID:    id,
		Kind:  roster.KindPerson,
		Name:  string(id),
		Order: body.Order,
		Admin: body.Admin,
		Roles: body.Roles,
	}

	_, err := roster.Decide(room, h.rosterActor(r.Caller), roster.SetPerson{Person: p, Returning: true, FromOtherRoom: true})
	if err != nil {
		return err
	}

	ok, err := h.Directory.RequestPerson(r.Context(), p, r.Caller.Person.ID)
	if err == nil && !ok {
		return httpx.NewError(http.StatusNotFound, protocol.CodeNotFound, "person")
	}

	return err
}

func (h *PeopleHandler) withdrawPersonRequest(r httpx.Request) error {
	if h.Directory == nil || !text.ValidID(r.PathValue("person")) {
		return httpx.ErrNoRoute
	}
	return h.Directory.WithdrawRequest(r.Context(), roster.PersonID(r.PathValue("person")))
}

// answerRoomRequest accepts (PUT) or declines (DELETE) another room's request for the caller.
func (h *PeopleHandler) answerRoomRequest(r httpx.Request) error {
	if h.Directory == nil || !text.ValidID(r.PathValue("room")) {
		return httpx.ErrNoRoute
	}
	return h.Directory.AnswerRequest(r.Context(), r.Caller.Person.ID, r.PathValue("room"), r.Method == http.MethodPut)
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

// homeRoomsOfGuests returns the names of the home rooms of this room's guests. It is empty on a single server.
func (h *PeopleHandler) homeRoomsOfGuests(ctx context.Context) (homeRooms map[roster.PersonID]string, err error) {
	if h.Directory != nil {
		homeRooms, err = h.Directory.HomeRoomsOfGuests(ctx)
	}
	return homeRooms, err
}
