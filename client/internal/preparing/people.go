package preparing

import (
	"context"

	"github.com/google/uuid"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// PeopleView is the room's roster, for its secretaries.
type PeopleView struct {
	Status agenda.Status
	Room   string             // the room's name
	People []device.PersonRow // by precedence
	// Lists has the lists of words that the room has its own entries for.
	Lists map[roster.ListName][]string
	// CanEdit: the person keeps the roster.
	CanEdit bool
}

// People is the room's roster.
func (c *Office) People() PeopleView {
	v := c.device.Seen()
	out := PeopleView{Status: agenda.StatusOf(v), Room: v.Roster.Name, Lists: v.Roster.Lists, CanEdit: v.Me.Admin}
	for _, p := range v.Roster.Sorted() {
		out.People = append(out.People, device.PersonOf(p))
	}
	return out
}

// AddPerson adds a person to the roster, with the PIN he signs in with first and
// how he is reached outside the room, where that is known. An empty id is filled
// in; it is returned. done is told the refusal code, "" when he is on the roster;
// where it is nil, a failure becomes a Notice.
func (c *Office) AddPerson(p roster.Person, pin string, to roster.Contact, done func(code string)) (id meeting.PersonID) {
	if p.ID == "" {
		p.ID = meeting.PersonID(uuid.NewString())
	}
	c.request(done, func(ctx context.Context, s *session.Server) error {
		return s.AddPerson(ctx, protocol.CreatePersonRequest{Person: p, PIN: pin, Contact: to})
	})
	return p.ID
}

// FindPeople looks for people of all rooms of the installation. Where there is only
// this room, the code is protocol.CodeNotFound. With an empty PIN AddPerson takes over
// who is found.
func (c *Office) FindPeople(typed string, done func(found []protocol.DirectoryPerson, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		found, err := s.Directory(ctx, typed)
		done(found, device.Code(err))
	}, func(code string) { done(nil, code) })
}

// SetPerson changes what is known of a person.
func (c *Office) SetPerson(p roster.Person, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.SetPerson(ctx, p) })
}

// RemovePerson takes a person off the roster.
func (c *Office) RemovePerson(id meeting.PersonID, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.RemovePerson(ctx, id) })
}

// SetPIN gives a person a new PIN. For one's own, old is the PIN used until
// now; for others it is "".
func (c *Office) SetPIN(id meeting.PersonID, old, pin string, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.SetPIN(ctx, id, old, pin) })
}

// NameRoom gives the room its name.
func (c *Office) NameRoom(name string, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.NameRoom(ctx, name) })
}

// SetList replaces one of the room's lists of words.
func (c *Office) SetList(list roster.ListName, entries []string, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error {
		return s.SetList(ctx, list, protocol.SuggestionList{Entries: entries})
	})
}

// ResetList gives up the room's own words of a list for those every room
// begins with.
func (c *Office) ResetList(list roster.ListName, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error {
		return s.SetList(ctx, list, protocol.SuggestionList{Defaults: true})
	})
}

// request asks the server for what only it can do.
func (c *Office) request(done func(code string), ask func(context.Context, *session.Server) error) {
	if done == nil {
		done = func(code string) {
			if code != "" {
				c.device.Tell(device.Notice{Code: code})
			}
		}
	}
	c.device.Background(func(ctx context.Context, s *session.Server) { done(device.Code(ask(ctx, s))) }, done)
}
