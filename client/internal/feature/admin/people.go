package admin

import (
	"context"
	"slices"

	"github.com/google/uuid"

	"phonghop/assets/lists"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// PeopleView is the view model of the room's roster, for secretaries.
type PeopleView struct {
	Status agenda.Status
	Room   string             // room name
	People []device.PersonRow // by precedence
	// Lists holds the suggestion lists that the room has customised.
	Lists map[roster.ListName][]string
	// CanEdit means that the user may edit the roster.
	CanEdit bool
}

// People returns the view model of the roster.
func (c *RoomAdminService) People() PeopleView {
	v := c.device.SessionView()
	out := PeopleView{Status: agenda.StatusOf(v), Room: v.Roster.Name, Lists: v.Roster.Lists, CanEdit: v.Me.Admin}
	for _, p := range v.Roster.Sorted() {
		out.People = append(out.People, device.NewPersonRow(p))
	}
	return out
}

// AddPerson adds a person to the roster with an initial PIN and optional contact details. It returns the person's ID,
// generating one if it is empty. done receives the error code, or "" on success. If done is nil, a failure is posted
// as a notice.
func (c *RoomAdminService) AddPerson(p roster.Person, pin string, to roster.Contact, done func(code string)) (id meeting.PersonID) {
	if p.ID == "" {
		p.ID = meeting.PersonID(uuid.NewString())
	}
	c.request(done, func(ctx context.Context, s *session.Server) error {
		return s.AddPerson(ctx, protocol.CreatePersonRequest{Person: p, PIN: pin, Contact: to})
	})
	return p.ID
}

// FindPeople searches for people in all rooms of the installation. The code is protocol.CodeNotFound on a single-room
// server. To add a found person to this room, call AddPerson with an empty PIN.
func (c *RoomAdminService) FindPeople(typed string, done func(found []protocol.DirectoryPerson, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		found, err := s.SearchDirectory(ctx, typed)
		done(found, device.ErrorCode(err))
	}, func(code string) { done(nil, code) })
}

// SetPerson updates a person's roster entry.
func (c *RoomAdminService) SetPerson(p roster.Person, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.SetPerson(ctx, p) })
}

// RemovePerson removes a person from the roster.
func (c *RoomAdminService) RemovePerson(id meeting.PersonID, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.RemovePerson(ctx, id) })
}

// SetPIN sets a person's PIN. old is the current PIN when users change their own, and "" otherwise.
func (c *RoomAdminService) SetPIN(id meeting.PersonID, old, pin string, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.SetPIN(ctx, id, old, pin) })
}

// SetRoomName renames the room.
func (c *RoomAdminService) SetRoomName(name string, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.SetRoomName(ctx, name) })
}

// SetList replaces one of the room's suggestion lists.
func (c *RoomAdminService) SetList(list roster.ListName, entries []string, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error {
		return s.SetList(ctx, list, protocol.SuggestionList{Entries: entries})
	})
}

// ResetList restores the default entries of a suggestion list.
func (c *RoomAdminService) ResetList(list roster.ListName, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error {
		return s.SetList(ctx, list, protocol.SuggestionList{Defaults: true})
	})
}

// request runs a server request in the background. If done is nil, a failure is posted as a notice.
func (c *RoomAdminService) request(done func(code string), ask func(context.Context, *session.Server) error) {
	if done == nil {
		done = func(code string) {
			if code != "" {
				c.device.PostNotice(device.Notice{Code: code})
			}
		}
	}
	c.device.RunRequest(func(ctx context.Context, s *session.Server) { done(device.ErrorCode(ask(ctx, s))) }, done)
}

// Person returns the person with the given ID, and whether they are on the roster.
func (v PeopleView) Person(id meeting.PersonID) (device.PersonRow, bool) {
	at := slices.IndexFunc(v.People, func(p device.PersonRow) bool { return p.ID == id })
	if at < 0 {
		return device.PersonRow{}, false
	}
	return v.People[at], true
}

// Entries returns the entries of a suggestion list: the room's own, or else the built-in ones.
func (v PeopleView) Entries(list roster.ListName) []string {
	if own, ok := v.Lists[list]; ok {
		return own
	}
	switch list {
	case roster.ListMeetings:
		return lists.Meetings()
	case roster.ListPlaces:
		return lists.Places()
	case roster.ListPositions:
		return lists.Positions()
	case roster.ListUnits:
		return lists.Units()
	case roster.ListDocuments:
		return lists.Documents()
	case roster.ListRecipients:
		return lists.Recipients()
	}
	return lists.Issuers()
}
