package record

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/text"
)

// Invitation describes the meeting as it is planned. For a closed meeting, it describes the plan as it was when the
// first sitting opened or, if the meeting was rescheduled, the first sitting at the new time.
type Invitation struct {
	meeting.Description
	// ReplacedStart is the latest start that was replaced, or zero. The date of a further sitting replaces none.
	ReplacedStart time.Time
	// Chair is the first person in order of precedence who may preside.
	Chair Person
	// Invitees are the other people who are expected to reply, in order of precedence.
	Invitees []Person
	// Secretaries are in order of precedence.
	Secretaries []Person
	// Units are the invited units, sorted by name.
	Units []InvitedUnit
	// Agenda omits postponed and withdrawn items.
	Agenda []PlannedItem
}

// InvitedUnit is a unit that is invited to name who attends.
type InvitedUnit struct {
	ID org.UnitID
	meeting.UnitInvitation
}

// PlannedItem is an agenda item in an invitation. A restricted item has only its ID and its number.
type PlannedItem struct {
	ID                  meeting.ItemID
	Number, Title, Unit string
	Restricted          bool
	// Submitter was asked to hand in the documents by the day Due (2006-01-02). Both are zero if nobody was.
	Submitter Person
	Due       string
}

// BuildPlannedMeeting returns a partial record that has only the description, the people and the invitation. It builds
// the record from the current state and needs no event log. It uses only data that all participants may see,
// and the requests for the documents of unrestricted items, which the invitation announces.
func BuildPlannedMeeting(s meeting.State) Meeting {
	return Meeting{
		Description: s.Description,
		IsClosed:    s.Phase == meeting.Closed,
		People:      sortPeopleByPrecedence(s.People),
		Invitation:  invitationOf(s, s),
	}
}

// invitationOf builds the invitation from the meeting state s. It omits the title of an agenda item that is restricted
// in s or in the latest state.
func invitationOf(s, latest meeting.State) Invitation {
	out := Invitation{Description: s.Description}
	if r := s.Rescheduled; !r.ReplacedStart.Equal(s.Starts) && s.WasRescheduledBeforeOpening() {
		out.ReplacedStart = r.ReplacedStart
	}

	for _, p := range sortPeopleByPrecedence(s.People) {
		if p.HasRole(meeting.Secretary) {
			out.Secretaries = append(out.Secretaries, p)
		}

		switch {
		case out.Chair.Person == "" && p.HasRole(meeting.Chair):
			out.Chair = p
		case p.ExpectsRSVP():
			out.Invitees = append(out.Invitees, p)
		}
	}

	for id, u := range s.InvitedUnits {
		out.Units = append(out.Units, InvitedUnit{id, u})
	}

	slices.SortFunc(out.Units, func(a, b InvitedUnit) int {
		return cmp.Or(text.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})

	numbers := s.ItemNumbers()
	for _, id := range s.Agenda {
		item := s.Items[id]
		if item.State == meeting.Postponed || item.State == meeting.Withdrawn {
			continue
		}
		planned := PlannedItem{ID: id, Number: numbers[id], Restricted: item.Restricted || latest.Items[id].Restricted}
		if !planned.Restricted {
			planned.Title = s.ItemDetails(id).Title
			planned.Unit = s.ItemDetails(id).Unit
			if request := s.Secretariat[id].SubmissionRequest; s.IsSubmitter(request.From, id) {
				planned.Submitter = s.People[request.From]
				planned.Due = request.Due
			}
		}
		out.Agenda = append(out.Agenda, planned)
	}

	return out
}
