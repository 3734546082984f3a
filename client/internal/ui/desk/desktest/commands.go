package desktest

import (
	"slices"
	"time"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// Submit records a command and, unless ErrToReturn is set, shows the edits that forms read back in View.
func (r *Fake) Submit(meetingID string, cmd meeting.Command) error {
	if r.ErrToReturn == nil {
		r.applyToView(cmd)
	}

	if c, ok := cmd.(meeting.SetParticipant); ok { // the server takes these fields from the roster
		c.Participant.Name = ""
		c.Participant.Position = ""
		c.Participant.Unit = ""
		c.Participant.Order = 0
		cmd = c
	}

	return r.recordCommand("%s", devicetest.Call(devicetest.Submitted{Meeting: meetingID, Command: cmd}))
}

// SubmitTask records a command.
func (r *Fake) SubmitTask(cmd task.Command) error { return r.recordCommand("%s", devicetest.Call(cmd)) }

func (r *Fake) applyToView(cmd meeting.Command) {
	switch c := cmd.(type) {
	case meeting.Describe:
		r.View.Form = desk.MeetingFormOf(c.Description)
	case meeting.ChangeItem:
		r.UpdateItem(c.ID, func(x *agenda.ItemRow) {
			x.Title = c.Details.Title
			x.Unit = c.Details.Unit
			x.ReporterID = c.Details.Reporter
			if x.Restricted && x.ReporterID != "" && !slices.Contains(x.Audience, x.ReporterID) {
				x.Audience = append(slices.Clip(x.Audience), x.ReporterID)
			}
			x.Kind = c.Type
			x.PlannedTime = time.Duration(c.Minutes) * time.Minute
		})
	case meeting.SetAudience:
		r.UpdateItem(c.ID, func(x *agenda.ItemRow) {
			x.Restricted = c.Restricted
			x.Audience = c.Audience
			x.AudienceWiderThanParent = c.Wider
		})
	case meeting.RetitleDocument:
		r.UpdateItem(c.Item, func(x *agenda.ItemRow) {
			x.Documents = slices.Clone(x.Documents)
			for n := range x.Documents {
				if x.Documents[n].ID == c.Document {
					x.Documents[n].Title = c.Title
					x.Documents[n].Kind = c.Type
				}
			}
		})
	case meeting.SetParticipant:
		r.View.People = slices.Clone(r.View.People)
		for n := range r.View.People {
			if r.View.People[n].Person == c.Participant.Person {
				r.View.People[n].Participant = c.Participant
			}
		}
	}
}
