package screentest

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/shared/domain/meeting"
)

func (f *Fake) Corrections(string, int) minutes.CorrectionsView { return f.CorrectionsView }

func (f *Fake) PossibleSpeakers(string, meeting.ItemID) (out []device.PersonRow) {
	for _, a := range f.CorrectionsView.Attendees {
		out = append(out, a.PersonRow)
	}
	return out
}
