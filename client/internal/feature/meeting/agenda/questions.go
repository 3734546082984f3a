package agenda

import "phonghop/shared/domain/meeting"

// Question is a formal question to the current speaker.
type Question struct{ AskerName, Text string }

// QuestionsBeingAnswered returns the questions that an item's speaker has been called to answer, oldest first.
func (c MeetingContext) QuestionsBeingAnswered(item meeting.ItemID) (out []Question) {
	f := c.State.Contents[item].Floor
	for _, q := range f.Questions {
		if f.IsBeingAnswered(q) {
			out = append(out, Question{c.PersonName(q.Asker), q.Text})
		}
	}
	return out
}
