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
	Status   agenda.Status
	RoomName string
	People   []device.PersonRow // sorted by order of precedence
	// SuggestionLists holds the suggestion lists that the room has customised.
	SuggestionLists map[roster.ListName][]string
	// CanEdit is true if the user may edit people, and CanEditLists if they may edit suggestion lists and groups.
	CanEdit, CanEditLists bool
	// Locked is the set of locked accounts.
	Locked map[meeting.PersonID]bool
}

// People returns the view model of the roster.
func (svc *RoomService) People() PeopleView {
	v := svc.device.SessionView()
	out := PeopleView{Status: agenda.SyncStatusOf(v), RoomName: v.Roster.Name, SuggestionLists: v.Roster.AutocompleteLists, CanEdit: v.Me.Admin, CanEditLists: v.Me.IsSecretary(), Locked: v.Roster.Locked}
	for _, p := range v.Roster.SortedPeople() {
		out.People = append(out.People, device.NewPersonRow(p))
	}
	return out
}

// AddPerson adds a person to the roster with an initial PIN and optional contact details. It returns the person's ID,
// generating one if it is empty. done is called once, on any goroutine. If done is nil, a failure is posted as a
// notice.
func (svc *RoomService) AddPerson(p roster.Person, pin string, contact roster.Contact, done func(error)) (id meeting.PersonID) {
	return svc.CreatePerson(protocol.CreatePersonRequest{Person: p, PIN: pin, Contact: contact}, done)
}

// CreatePerson is like AddPerson, and can also give the person positions in units.
func (svc *RoomService) CreatePerson(request protocol.CreatePersonRequest, done func(error)) meeting.PersonID {
	if request.Person.ID == "" {
		request.Person.ID = meeting.PersonID(uuid.NewString())
	}
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error { return explainOrgError(s.AddPerson(ctx, request)) })
	return request.Person.ID
}

// FindPeople searches for people in all rooms of the installation. It fails with protocol.CodeNotFound on a single-room
// server. To add a found person to this room, call AddPerson with an empty PIN.
func (svc *RoomService) FindPeople(query string, done func(found []protocol.DirectoryPerson, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) ([]protocol.DirectoryPerson, error) {
		return s.SearchDirectory(ctx, query)
	})
}

// SetPerson updates a person's roster entry.
func (svc *RoomService) SetPerson(p roster.Person, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error { return s.SetPerson(ctx, p.WithExplicitRoles()) })
}

// RemovePerson removes a person from the roster.
func (svc *RoomService) RemovePerson(id meeting.PersonID, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error { return s.RemovePerson(ctx, id) })
}

// SetPIN sets a person's PIN. oldPIN is the current PIN when users change their own, and "" otherwise.
func (svc *RoomService) SetPIN(id meeting.PersonID, oldPIN, newPIN string, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error {
		err := s.SetPIN(ctx, id, oldPIN, newPIN)
		if login := svc.device.CurrentLogin(); err == nil && oldPIN != "" && login != nil {
			login.NotePINChanged(id, newPIN)
		}
		return err
	})
}

// SetRoomName renames the room.
func (svc *RoomService) SetRoomName(name string, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error { return s.SetRoomName(ctx, name) })
}

// SetSuggestionList replaces one of the room's suggestion lists.
func (svc *RoomService) SetSuggestionList(list roster.ListName, entries []string, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error {
		return s.SetSuggestionList(ctx, list, protocol.SuggestionList{Entries: entries})
	})
}

// ResetSuggestionList restores the default entries of a suggestion list.
func (svc *RoomService) ResetSuggestionList(list roster.ListName, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error {
		return s.SetSuggestionList(ctx, list, protocol.SuggestionList{Defaults: true})
	})
}

// runRequest runs a server request in the background. If done is nil, a failure is posted as a notice.
func (svc *RoomService) runRequest(done func(error), send func(context.Context, *session.Server) error) {
	if done == nil {
		done = func(err error) {
			if err != nil {
				svc.device.PostNotice(device.UserNotice{ErrorCode: device.ErrorCode(err)})
			}
		}
	}
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) { done(send(ctx, s)) }, done)
}

// Person returns the person with the given ID, and whether they are on the roster.
func (v PeopleView) Person(id meeting.PersonID) (device.PersonRow, bool) {
	at := slices.IndexFunc(v.People, func(p device.PersonRow) bool { return p.ID == id })
	if at < 0 {
		return device.PersonRow{}, false
	}
	return v.People[at], true
}

// SuggestionEntries returns the entries of a suggestion list. If the room has customised the list, it returns the
// customised entries; otherwise it returns the built-in entries.
func (v PeopleView) SuggestionEntries(list roster.ListName) []string {
	if own, ok := v.SuggestionLists[list]; ok {
		return own
	}
	switch list {
	case roster.ListOfMeetingKinds:
		return lists.Meetings()
	case roster.ListOfPlaces:
		return lists.Places()
	case roster.ListOfPositions:
		return lists.Positions()
	case roster.ListOfUnits:
		return lists.Units()
	case roster.ListOfDocumentKinds:
		return lists.Documents()
	case roster.ListOfRecipients:
		return lists.Recipients()
	}
	return lists.Issuers()
}
