package officialdocs

import (
	"context"
	"slices"
	"strings"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/task"
)

// passagesToEdit returns the document's passages. A notice also has an empty one for each item that was considered and has no
// conclusion. That follows the item's heading and votes, or stands where the heading would be.
func (d requestedDraft) passagesToEdit() []decree30.Passage {
	out := d.Passages()
	if d.Ref.Type != official.Notice {
		return out
	}

	covered := d.meetingState.ItemsConcludedIn(d.Ref)
	at := slices.IndexFunc(out, func(p decree30.Passage) bool { return p.Kind == decree30.KindSignature })
	at-- // before the closing sentence
	for _, item := range slices.Backward(d.data.Meeting.Items) {
		section := generator.SectionOfItem(item.ID) + "/"
		place := at
		if heading := slices.IndexFunc(out, func(p decree30.Passage) bool { return sectionOfPassageID(p.ID) == section }); heading >= 0 {
			at = heading
			place = heading + 1
			for place < len(out) && strings.HasPrefix(out[place].ID, section+"vote ") {
				place++
			}
		}

		wasConsidered := item.Outcome == meeting.Finished || item.Outcome == meeting.Unfinished
		if wasConsidered && item.Conclusion.Text == "" && slices.Contains(covered, item.ID) && place >= 0 {
			empty := decree30.Passage{ID: section + "conclusion", Kind: decree30.KindText, Conclusion: string(item.ID)}
			out = slices.Insert(out, place, empty)
		}
	}

	return out
}

// checkDeadlines refuses a generated text in which a sentence states another deadline than its task. See [Z10].
func (s *Service) checkDeadlines(ctx context.Context, o openedDocument, t officialText) error {
	items := o.state.ItemsConcludedIn(o.Ref)
	if len(items) == 0 || t.source.Hash != "" || o.document.Latest().IsFrozen() {
		return nil
	}

	all, err := s.Registry.Tasks().AssignedAtMeeting(ctx, o.Meeting)
	if err != nil {
		return err
	}

	for _, item := range items {
		tasks := slices.DeleteFunc(slices.Clone(all), func(x task.Task) bool { return x.Source.Item != item })
		if len(tasks) == 0 || !o.state.MustStateTaskDeadlines(o.Ref.Type, item) {
			continue
		}

		conclusion, _ := o.state.Contents[item].Conclusion()
		reading := task.Read(conclusion.Text, task.Candidates(t.data.Office, o.state.Items[item]), o.state.DayOfItem(item))
		if slices.ContainsFunc(reading.Marks(tasks...), task.Mark.StatesOtherDue) {
			return refuse(meeting.NeedsReview, "tasks")
		}
	}

	return nil
}
