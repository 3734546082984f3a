package agenda

import (
	"time"

	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// Invitation is what one person said about coming to a meeting.
type Invitation struct {
	// Asks: the person can still say whether he comes.
	Asks bool
	// Answer is his last word; its Reply is "" while he has not said any.
	Answer meeting.RSVP
	// Reminded: the secretaries asked for the missing answer again.
	Reminded bool
}

// GiveAnswer says whether a person comes: oneself where c.Person is empty, for
// others it is the secretaries'.
func (c *Agenda) GiveAnswer(id string, a meeting.GiveRSVP) (code string) {
	return c.device.Submit(id, "", a)
}

func (c Scene) invitation() Invitation {
	out := Invitation{Asks: c.State.MayRSVP(c.Me), Answer: c.State.AnswerOf(c.Me)}
	out.Reminded = out.Waits() && !c.State.Reminded.IsZero()
	return out
}

// listed is the invitation as far as the list of meetings tells of it, for a
// meeting that is not at hand.
func listed(m protocol.MeetingSummary) Invitation {
	switch m.RSVP {
	case "", protocol.RSVPPending:
		return Invitation{}
	}
	return Invitation{Answer: meeting.RSVP{Reply: meeting.RSVPReply(m.RSVP)}}
}

// rowInvitation prefers what the meeting itself says: an answer just given is
// in it at once.
func rowInvitation(v session.View, m protocol.MeetingSummary, device time.Time) Invitation {
	if c := SceneOf(v, m.ID, device); c.State.Exists() {
		return c.invitation()
	}
	return listed(m)
}
