package screentest

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/minutes"
	"phonghop/shared/domain/meeting"
)

func (f *Fake) Corrections(string, int) minutes.CorrectionsView { return f.CorrectionsView }

func (f *Fake) PossibleSpeakers(string, meeting.ItemID) (out []device.PersonRow) {
	for _, a := range f.CorrectionsView.Attendees {
		out = append(out, a.PersonRow)
	}
	return out
}

func (f *Fake) CorrectAttendance(_ string, c meeting.CorrectAttendance) error {
	times := ""
	for _, span := range c.Spans {
		times += " " + span.From.Local().Format("2 15:04:05") + "-" + span.To.Local().Format("2 15:04:05")
	}
	return f.recordCommand("correct %s in sitting %d: %s%s|%s|%s", c.Person, c.Sitting, c.As, times, c.Excuse, c.Reason)
}

func (f *Fake) CorrectSpeaker(_ string, c meeting.CorrectSpeaker) error {
	return f.recordCommand("correct %s/%s: %s|%s", c.Item, c.Note, c.Speaker, c.Reason)
}
