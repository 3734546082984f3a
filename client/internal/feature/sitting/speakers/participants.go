package speakers

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// Participant is a person in the list of participants that every participant may see.
type Participant struct {
	device.PersonRow
	// Roles includes Chair only for the person who presides, once that is decided.
	Roles             []meeting.Role
	IsMember, Present bool
	// RollCall is the latest entry of the roll call, or "". Unlike Present, it ignores a guest's visit to an item.
	RollCall attendance.Presence
	// HasSpoken covers only the items that the user may see.
	HasSpoken bool
}

// Participants lists the people of a meeting by precedence, without projectors.
func (svc *Service) Participants(meetingID string) []Participant {
	c := agenda.CurrentContext(svc.device, meetingID)
	return participants.Get(c.View.Memo, meetingID, c.ForDecisions())
}

var participants = memo.New("people tab", func(c agenda.MeetingContext) (out []Participant) {
	s := c.State
	hasSpoken := map[meeting.PersonID]bool{}
	for item, content := range s.Contents {
		if s.MaySeeItem(c.Me, item) {
			for _, speech := range content.Floor.History {
				hasSpoken[speech.Person] = true
			}
		}
	}

	for _, p := range c.Participants() {
		if p.HasRole(meeting.Chair) && s.Presiding != "" && s.Presiding != p.Person {
			p.Roles = slices.DeleteFunc(slices.Clone(p.Roles), func(r meeting.Role) bool { return r == meeting.Chair })
		}
		if !p.HasRole(meeting.Projector) {
			out = append(out, Participant{
				PersonRow: agenda.PersonRowOf(p),
				Roles:     p.Roles,
				IsMember:  p.Member,
				Present:   s.IsPresent(p.Person),
				RollCall:  s.Attendance.LatestEntry(p.Person).As,
				HasSpoken: hasSpoken[p.Person],
			})
		}
	}

	return out
})

// InvitedUnit is an invited unit and the names of the people who attend for it.
type InvitedUnit struct {
	Name      string
	Attendees []string
}

// InvitedUnits lists the units that are invited to a meeting, by name.
func (svc *Service) InvitedUnits(meetingID string) (out []InvitedUnit) {
	s := svc.device.SessionView().Meetings[meetingID]
	for _, id := range slices.Sorted(maps.Keys(s.InvitedUnits)) {
		unit := InvitedUnit{Name: s.InvitedUnits[id].Name}
		for _, person := range s.InvitedUnits[id].Attendees {
			unit.Attendees = append(unit.Attendees, s.People[person].Name)
		}
		out = append(out, unit)
	}

	slices.SortStableFunc(out, func(a, b InvitedUnit) int { return cmp.Compare(a.Name, b.Name) })
	return out
}

// Debate holds the past speakers and the questions of an agenda item.
type Debate struct {
	// Speakers names each person who has finished a speech, in the order of their first one.
	Speakers []string
	// Questions lists the questions that were not withdrawn, oldest first. Their permissions are not set.
	Questions []QuestionRow
}

// Debate returns the debate of an item. It is empty if the user may not see the item.
func (svc *Service) Debate(meetingID string, item meeting.ItemID) Debate {
	return debate(agenda.CurrentContext(svc.device, meetingID), item)
}

func debate(c agenda.MeetingContext, item meeting.ItemID) (out Debate) {
	if !c.State.MaySeeItem(c.Me, item) {
		return out
	}

	f := c.State.Contents[item].Floor
	isListed := map[meeting.PersonID]bool{}
	for _, speech := range f.History {
		if !isListed[speech.Person] {
			isListed[speech.Person] = true
			out.Speakers = append(out.Speakers, c.PersonName(speech.Person))
		}
	}

	var carriedOver []floor.Question
	for _, q := range c.State.OpenQuestions(c.Me) {
		if item == c.State.Current && q.Item != item {
			carriedOver = append(carriedOver, q.Question)
		}
	}

	for _, q := range append(carriedOver, f.Questions...) {
		if q.Stands() {
			asker, _ := c.State.Person(q.Asker)
			to, _ := c.State.Person(q.To)
			out.Questions = append(out.Questions, QuestionRow{
				ID:            q.ID,
				Text:          q.Text,
				State:         q.State,
				BeingAnswered: f.IsBeingAnswered(q),
				Asker:         agenda.PersonRowOf(asker),
				Addressee:     agenda.PersonRowOf(to),
			})
		}
	}

	return out
}
