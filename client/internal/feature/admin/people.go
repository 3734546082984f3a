package admin

import (
	"context"
	"slices"

	"github.com/google/uuid"

	"phonghop/assets/lists"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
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
	Org                   org.State
	Halls                 []roster.Hall // sorted by name
	// Locked is the set of locked accounts.
	Locked map[meeting.PersonID]bool
	// Departed has the last day of each member of the staff who has left.
	Departed map[meeting.PersonID]org.Date
}

// People returns the view model of the roster.
func (svc *RoomService) People() PeopleView {
	v := svc.device.SessionView()
	out := PeopleView{
		Status:          agenda.SyncStatusOf(v),
		RoomName:        v.Roster.Name,
		SuggestionLists: v.Roster.AutocompleteLists,
		CanEdit:         v.Me.Admin,
		CanEditLists:    v.Me.IsSecretary(),
		Locked:          v.Roster.Locked,
	}

	out.Org = v.Roster.Org
	out.Halls = v.Roster.SortedHalls()
	out.People = rosterRows.Get(v.Memo, "", agenda.RosterPeople(v))
	out.Departed = departed.Get(v.Memo, "", svc.Org())
	return out
}

var departed = memo.New("departed staff", func(v OrgView) map[meeting.PersonID]org.Date {
	out := map[meeting.PersonID]org.Date{}
	for id, p := range v.Room.People {
		if standing := v.Room.StandingOn(id, v.Me.Today); standing.HasLeft && !p.IsOutsider() {
			out[id] = standing.LastDay
		}
	}
	return out
})

var rosterRows = memo.New("roster's rows", func(people []roster.Person) (out []device.PersonRow) {
	for _, p := range people {
		out = append(out, device.NewPersonRow(p))
	}
	return out
})

// CreatePerson adds a person to the roster, and returns their ID, which it generates if it is empty. A person from
// another room needs no PIN. done is called once, on any goroutine.
func (svc *RoomService) CreatePerson(request protocol.CreatePersonRequest, done func(error)) meeting.PersonID {
	if request.Person.ID == "" {
		request.Person.ID = meeting.PersonID(uuid.NewString())
	}
	svc.sendOrgRequest(protocol.AddPerson.With(request).Call, done)
	return request.Person.ID
}

// SetPIN sets a person's PIN. oldPIN is the current PIN when users change their own, and "" otherwise.
func (svc *RoomService) SetPIN(id meeting.PersonID, oldPIN, newPIN string, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error {
		err := s.Send(ctx, protocol.SetPIN.With(protocol.ChangePINRequest{Old: oldPIN, New: newPIN}, string(id)).Call, nil)
		if login := svc.device.CurrentLogin(); err == nil && oldPIN != "" && login != nil {
			login.NotePINChanged(id, newPIN)
		}
		return err
	})
}

// runRequest runs send in the background, and passes its error to done.
func (svc *RoomService) runRequest(done func(error), send func(context.Context, *session.Server) error) {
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

// Matcher returns a new matcher for the people on the roster.
func (v PeopleView) Matcher() *roster.Matcher {
	people := make([]roster.Person, len(v.People))
	for i, p := range v.People {
		people[i] = p.Person()
	}
	return roster.NewMatcher(v.Org, people)
}

// HallNames returns the names of the halls.
func (v PeopleView) HallNames() (out []string) {
	for _, h := range v.Halls {
		out = append(out, h.Name)
	}
	return out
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
	case roster.ListOfPositions:
		return lists.Positions()
	}

	return lists.Documents()
}
