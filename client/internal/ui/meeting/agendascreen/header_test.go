package agendascreen

import (
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

func TestNextStep(t *testing.T) {
	type view = agenda.MeetingView
	invited := agenda.InvitationStatus{CanAnswer: true}

	arrived := agenda.CheckInStatus{CanCheckIn: true}
	answered := agenda.InvitationStatus{CanAnswer: true, Answer: meeting.RSVP{Reply: meeting.Coming}}
	shown := agenda.PresentationView{Position: agenda.Position{Item: "i", Place: meeting.PageRef{Document: "d", Version: 1, Page: 1}}}
	for name, c := range map[string]struct {
		view view
		want step
	}{
		"secretary of a draft": {view{Phase: meeting.Draft, IsSecretary: true, IsChair: true}, stepPrepare},
		"chair of a draft":     {view{Phase: meeting.Draft, IsChair: true}, stepNone},
		"invited":              {view{Phase: meeting.Published, Invitation: invited}, stepAnswer},
		"answered":             {view{Phase: meeting.Published, Invitation: answered}, stepNone},
		"arrived":              {view{Phase: meeting.Published, Invitation: invited, CheckIn: arrived}, stepCheckIn},
		"chair before opening": {view{Phase: meeting.Published, IsChair: true}, stepChair},
		"late":                 {view{Phase: meeting.Open, CheckIn: arrived, Presenting: shown}, stepCheckIn},
		"present":              {view{Phase: meeting.Open, Invitation: invited, Presenting: shown}, stepFollow},
		"outside the audience": {view{Phase: meeting.Open, Presenting: shown, CurrentItemHidden: true}, stepNone},
		"chair on the day":     {view{Phase: meeting.Published, IsChair: true, CheckIn: arrived}, stepChair},
		"chair in the sitting": {view{Phase: meeting.Open, IsChair: true, CheckIn: arrived, Presenting: shown}, stepChair},
		"deputy chair":         {view{Phase: meeting.Open, IsChair: true, IsDeputyChair: true, Presenting: shown}, stepFollow},
		"closed":               {view{Phase: meeting.Closed, IsChair: true, IsSecretary: true}, stepNone},
	} {
		if got := nextStep(c.view); got != c.want {
			t.Errorf("%s: step %q, want %q", name, got, c.want)
		}
	}
}
