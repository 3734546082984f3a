package tasks

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// maxRecentAssignees limits the list of suggested assignees.
const maxRecentAssignees = 4

// AssignOptions holds the choices available when assigning a task.
type AssignOptions struct {
	CanAssign bool
	// CanAssignInOwnName is true if the user may assign tasks as the assigner. ChairsUserMayAssignFor lists the people
	// for whom the user may assign tasks: the chairs of the loaded meetings in which the user is a secretary.
	CanAssignInOwnName     bool
	ChairsUserMayAssignFor []device.PersonRow
	// People lists everyone who may take a task, by rank. RecentAssignees lists the people to whom the user recently assigned
	// tasks.
	People, RecentAssignees []device.PersonRow
}

// CanAssignTasks reports whether the user may assign tasks.
func (svc *Service) CanAssignTasks() bool {
	v := svc.device.SessionView()
	return canAssignInOwnName(v) || len(chairsUserMayAssignFor(v)) > 0
}

// TaskAssignOptions returns the user's choices for assigning a task.
func (svc *Service) TaskAssignOptions() AssignOptions {
	v := svc.device.SessionView()
	options := AssignOptions{CanAssignInOwnName: canAssignInOwnName(v), ChairsUserMayAssignFor: chairsUserMayAssignFor(v)}
	options.CanAssign = options.CanAssignInOwnName || len(options.ChairsUserMayAssignFor) > 0

	today := org.DateOf(v.Now(svc.device.Now()))
	for _, p := range v.Roster.SortedPeople() {
		if v.Roster.StandingOn(p.ID, today).MayTakeWork() {
			options.People = append(options.People, device.NewPersonRow(p))
		}
	}

	all := v.Tasks.All()
	for i := len(all) - 1; i >= 0 && len(options.RecentAssignees) < maxRecentAssignees; i-- {
		who := all[i].Assignee.Person
		p := v.Roster.People[who]
		if v.Roster.StandingOn(who, today).MayTakeWork() &&
			all[i].MayActAsAssigner(v.Me.ID) &&
			who != v.Me.ID &&
			!slices.ContainsFunc(options.RecentAssignees, func(u device.PersonRow) bool { return u.ID == who }) {
			options.RecentAssignees = append(options.RecentAssignees, device.NewPersonRow(p))
		}
	}

	return options
}

// canAssignInOwnName reports whether the user may assign tasks as the assigner. As on the server, the user must chair
// one of the room's meetings or be a secretary of the room.
func canAssignInOwnName(v session.View) bool {
	return v.Me.IsSecretary() ||
		slices.ContainsFunc(v.List.Meetings, func(m protocol.MeetingSummary) bool {
			return slices.Contains(m.Roles, string(meeting.Chair))
		})
}

func chairsUserMayAssignFor(v session.View) (out []device.PersonRow) {
	for _, m := range v.Meetings {
		if !m.People[v.Me.ID].HasRole(meeting.Secretary) {
			continue
		}

		for _, p := range m.People {
			who, exists := v.Roster.People[p.Person]
			if exists &&
				p.HasRole(meeting.Chair) &&
				p.Person != v.Me.ID &&
				!slices.ContainsFunc(out, func(o device.PersonRow) bool { return o.ID == p.Person }) {
				out = append(out, device.NewPersonRow(who))
			}
		}
	}

	slices.SortStableFunc(out, func(a, b device.PersonRow) int {
		return cmp.Or(text.ComparePrecedence(a.Precedence, b.Precedence), strings.Compare(string(a.ID), string(b.ID)))
	})
	return out
}

// MonthCalendar describes a month for the deadline picker.
type MonthCalendar struct {
	TodayDate string // formatted as 2006-01-02
	DaysOff   []bool // true for each non-working day
}

// TaskMonthCalendar returns the calendar of the month that contains the given time.
func (svc *Service) TaskMonthCalendar(month time.Time) MonthCalendar {
	off := svc.device.SessionView().Roster.DaysOff
	d := MonthCalendar{TodayDate: svc.today()}
	first := time.Date(month.Year(), month.Month(), 1, 12, 0, 0, 0, workday.VietnamTimeZone)
	for day := first; day.Month() == first.Month(); day = day.AddDate(0, 0, 1) {
		d.DaysOff = append(d.DaysOff, !off.IsWorkingDay(day))
	}
	return d
}

// ParseTaskSentence extracts the assignee, helpers and deadline from a sentence that the user is typing. The source
// argument says where the task comes from. Values that are not found are empty.
func (svc *Service) ParseTaskSentence(
	sentence string,
	source task.Source,
) (assignee meeting.PersonID, helpers []meeting.PersonID, dueDate string) {
	v := svc.device.SessionView()
	m := v.Meetings[source.Meeting]
	day := svc.today()
	if source.Conclusion > 0 {
		day = cmp.Or(m.DayOfItem(source.Item), day)
	}

	p := task.ReadSentence(sentence, task.Candidates(v.Roster, m.Items[source.Item]), day)
	return p.Assignee, p.Helpers, p.Due
}

// NewItemTask returns an empty draft of a task that comes from an agenda item, and marks no sentence. Its assigner is the
// presiding chair, or the user if the chair has no account.
func (svc *Service) NewItemTask(meetingID string, item meeting.ItemID) TaskDraft {
	v := svc.device.SessionView()
	m := v.Meetings[meetingID]
	draft := TaskDraft{Assigner: presidingChair(m), Source: task.Source{Meeting: meetingID, Item: item}}
	if draft.Assigner == v.Me.ID || m.People[draft.Assigner].HasNoAccount {
		draft.Assigner = ""
	}
	return draft
}

// PartyOf adds the name and the unit to a party that the server has not filled in yet.
func (svc *Service) PartyOf(p task.Party) task.Party {
	if p.Name != "" {
		return p
	}
	return task.PartyOf(svc.device.SessionView().Roster, p.Person)
}
