package officialdocs

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

// Vacancy is a role that minutes need, and that the user can give to one of their readers.
type Vacancy struct {
	meeting.Vacancy
	ItemNumber string // set for the minutes of a restricted item
	// BlocksWork is false if the minutes are issued, or are those of an item that was never discussed.
	BlocksWork bool
}

// BuildVacancies returns the vacancies of a closed meeting, if the user is one of its secretaries.
func BuildVacancies(c agenda.MeetingContext) (out []Vacancy) {
	if !c.State.People[c.Me].HasRole(meeting.Secretary) {
		return nil
	}

	for _, v := range c.State.Vacancies(c.View.Roster, org.DateOf(c.Now)) {
		latest := c.State.OfficialDocument(v.Ref).Latest()
		item := c.State.Items[v.Ref.Item]
		if (v.Role == meeting.Chair || v.IsSecond) && latest.IsFrozen() {
			continue
		}

		vacancy := Vacancy{Vacancy: v, BlocksWork: !latest.WasIssued()}
		if v.Ref.Item != "" {
			vacancy.ItemNumber = c.State.ItemNumber(v.Ref.Item)
			vacancy.BlocksWork = vacancy.BlocksWork && (latest.State != "" || c.State.WasConsidered(item.ID))
		}

		out = append(out, vacancy)
	}

	return out
}

// Vacancies returns the vacancies of a meeting, as BuildVacancies does.
func (svc *Service) Vacancies(meetingID string) []Vacancy {
	return BuildVacancies(svc.meetingContext(meetingID))
}
