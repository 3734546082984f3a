package minutes

import (
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// Problem is a line of meeting.State.Review, with what describes it.
type Problem struct {
	meeting.Problem
	ItemNumber, PersonName string
	// Text is the objection, the words of the turn or the question of the vote. Fact is what an objection is about.
	Text string
	Fact secretariat.Key
}

// Review lists what is missing or contradictory in the facts that a document states.
func (svc *Service) Review(meetingID string, ref meeting.OfficialRef) (out []Problem) {
	c := svc.currentContext(meetingID)
	numbers := c.State.ItemNumbers()
	for _, p := range c.State.Review(ref, c.View.Roster) {
		row := Problem{Problem: p, ItemNumber: numbers[p.Item], PersonName: c.PersonName(p.Person)}
		data := c.State.Secretariat[p.Item]
		if o, ok := data.Objection(p.Subject); ok && p.Kind == meeting.OpenObjection {
			row.Text = o.Text
			row.Fact = o.Key
		} else if n, ok := data.Note(secretariat.NoteID(p.Subject)); ok {
			row.Text = n.Text
		} else if v, ok := c.State.Contents[p.Item].FindVote(meeting.VoteID(p.Subject)); ok {
			row.Text = v.Plan.Question
		} else if p.Kind == meeting.NotIssued {
			row.Text = c.State.OfficialTitleWithSubject(meeting.OfficialVersion{Ref: p.Document})
		}

		out = append(out, row)
	}

	return out
}
