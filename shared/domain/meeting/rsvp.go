package meeting

import (
	"fmt"
	"maps"
	"time"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// MaxRSVPReasonLen is the maximum length of the reason for an absence, in runes.
const MaxRSVPReasonLen = 300

// MinReminderInterval is the minimum time between two reminders to invitees. A reminder command that comes sooner does
// nothing.
const MinReminderInterval = time.Minute

// RSVPReply is an invitee's reply to the invitation.
type RSVPReply string

// Replies to an invitation.
const (
	Coming          RSVPReply = "coming"
	Absent          RSVPReply = "absent"
	SendsSubstitute RSVPReply = "substitute" // a stand-in attends instead
)

// RSVP is a person's latest response to the invitation. All participants may read it, except for Reason.
type RSVP struct {
	Reply RSVPReply `json:"reply"`
	// Reason is the reason for absence, on one line. It is private: only State.InvitationAnswerOf fills it in.
	Reason string `json:"-"`
	// Name and Position describe the stand-in, the person who attends in place of the invitee.
	Name     string `json:"name,omitempty"`
	Position string `json:"position,omitempty"`
	// At is the time of the response. By is who entered it: the invitee or a secretary.
	At time.Time `json:"at"`
	By PersonID  `json:"by"`
	// IsByLink means that it came from the link in the invitee's message, which needs no sign-in.
	IsByLink bool `json:"is_by_link,omitempty"`
	// IsForOldTime means that the meeting was moved after the response, which stands until the invitee replies again. OldStart is the
	// start that it was given for, or zero if the meeting had none.
	IsForOldTime bool      `json:"is_for_old_time,omitempty"`
	OldStart     time.Time `json:"old_start,omitzero"`
}

// IsCurrent reports whether there is a response for the meeting's present start.
func (r RSVP) IsCurrent() bool { return r.Reply != "" && !r.IsForOldTime }

// Declines reports whether the invitee has said that they will not attend in person, for whichever start.
func (r RSVP) Declines() bool { return r.Reply == Absent || r.Reply == SendsSubstitute }

// RSVP commands.
type (
	// GiveRSVP records whether a person will attend. Invitees respond for themselves (Person is empty or the actor),
	// or a secretary responds for them. The response can change until the meeting is closed. Invitees who decline must
	// give a reason; a stand-in needs a name.
	GiveRSVP struct {
		Entered
		Person   PersonID  `json:"person,omitempty"`
		Reply    RSVPReply `json:"reply"`
		Reason   string    `json:"reason,omitempty"`
		Name     string    `json:"name,omitempty"`
		Position string    `json:"position,omitempty"`
		// ExpectedStart is the meeting's start as the sender saw it. If it is set and the meeting has been moved, the
		// command is refused, so that a reply that was queued offline does not count for another day.
		ExpectedStart time.Time `json:"expected_start,omitzero"`
	}
	// ReplyByLink is the server's command for an invitee who has used the link in their message (SPEC [Z27]). Reply is Coming or Absent.
	// LinkVersion is State.ReplyLinkVersion as the link has it.
	ReplyByLink struct {
		Reply       RSVPReply
		LinkVersion string
	}
	// RemindInvited reminds the invitees who have not responded. Only clients of release 0.1.0 send it.
	RemindInvited struct{}
)

// RSVP events, in the meeting stream.
type (
	// RSVPGiven replaces a person's answer to the invitation. With an empty Reply, which only release 0.1.0 wrote, it
	// withdraws the answer.
	RSVPGiven struct {
		Person   PersonID  `json:"person"`
		Reply    RSVPReply `json:"reply"`
		Name     string    `json:"name,omitempty"`
		Position string    `json:"position,omitempty"`
		IsByLink bool      `json:"is_by_link,omitempty"`
	}
	// RepliesOutdated follows a change of the start. It marks the current responses as given for OldStart. Those that were given for the
	// new start become current again.
	RepliesOutdated struct {
		OldStart time.Time `json:"old_start,omitzero"`
	}
	// InvitedReminded records a reminder to the invitees who had not responded.
	InvitedReminded struct{}
)

// Kind implements Command.
func (GiveRSVP) Kind() string { return "rsvp.give" }

// Kind implements Command.
func (RemindInvited) Kind() string { return "rsvp.remind_invited" }

// Kind implements Command.
func (ReplyByLink) Kind() string { return "rsvp.reply_by_link" }

// Kind implements Body.
func (RSVPGiven) Kind() string { return "rsvp.given" }

// Kind implements Body.
func (RepliesOutdated) Kind() string { return "replies.outdated" }

// Kind implements Body.
func (InvitedReminded) Kind() string { return "rsvp.invited_reminded" }

var (
	_ = declare(command[GiveRSVP]{decide: (*decision).giveRSVP})
	_ = canServe && declare(command[ReplyByLink]{byServer: (*decision).replyByLink})
	_ = declare(command[RemindInvited]{decide: (*decision).remindInvited, by: (*decision).requireSecretary})
)

// GetsInvitation reports whether the invitation is sent to the participant. A stand-in gets it too, but does not reply.
func (p Participant) GetsInvitation() bool { return p.ExpectsRSVP() || p.StandInFor != "" }

// ExpectsRSVP reports whether the participant is expected to respond to the invitation. Everyone is, except
// projectors, stand-ins, people who have left, and secretaries who are neither members nor chairs.
func (p Participant) ExpectsRSVP() bool {
	if p.Lapsed.HasLeft {
		return false
	}
	isOnlySecretary := p.HasRole(Secretary) && !p.Member && !p.HasRole(Chair)
	return !p.HasRole(Projector) && p.StandInFor == "" && !isOnlySecretary
}

// MayRSVP reports whether the person can respond to their own invitation now.
func (s State) MayRSVP(who PersonID) bool {
	p, ok := s.People[who]
	return ok && p.ExpectsRSVP() && s.Phase != Draft && s.Phase != Closed && s.Exists()
}

// MayBeRepresented reports whether an invitee may send a stand-in. A deputy of a council may not.
func (s State) MayBeRepresented(who PersonID, room roster.State) bool {
	p, ok := s.People[who]
	isDeputy := p.Member && room.Org.Bodies[s.Body].IsCouncil
	return ok && p.ExpectsRSVP() && !isDeputy
}

// PendingRSVPs returns the sorted IDs of the invitees who have not responded for the present start.
func (s State) PendingRSVPs() []PersonID {
	var out []PersonID
	for id, p := range s.People {
		if !s.RSVPs[id].IsCurrent() && p.ExpectsRSVP() {
			out = append(out, id)
		}
	}
	return sortedPeople(out)
}

func (d *decision) remindInvited(RemindInvited) error {
	if d.state.Phase == Draft {
		return newRefusal(BadState, string(Draft))
	}
	if len(d.state.PendingRSVPs()) > 0 && d.now.Sub(d.state.RemindedAt) >= MinReminderInterval {
		d.emit("", InvitedReminded{})
	}
	return nil
}

func (d *decision) checkMayGiveRSVP(c GiveRSVP, isSecretary bool) error {
	p, ok := d.state.People[c.Person]
	switch {
	case c.Person != d.actor.Person && !isSecretary:
		return newRefusal(NotAllowed, c.Kind())
	case !ok:
		return newRefusal(NotFound, "person")
	case !p.ExpectsRSVP(), c.Reply == SendsSubstitute && !d.state.MayBeRepresented(c.Person, d.actor.Roster):
		return newRefusal(NotAllowed, "person")
	case d.state.Phase == Draft:
		return newRefusal(BadState, string(Draft))
	case !c.ExpectedStart.IsZero() && !c.ExpectedStart.Equal(d.state.Starts):
		return newRefusal(ChangedSinceRead, "expected_start")
	}

	return nil
}

func (d *decision) giveRSVP(c GiveRSVP) error {
	isSecretary := d.state.People[d.actor.Person].HasRole(Secretary)
	if c.Person == "" {
		c.Person = d.actor.Person
	}
	if err := d.checkMayGiveRSVP(c, isSecretary); err != nil {
		return err
	}

	isSelf := c.Person == d.actor.Person
	c, err := c.normalize()
	if err != nil {
		return err
	}
	if c.Reply == Absent && c.Reason == "" && isSelf {
		return newRefusal(NeedsReason, "reason")
	}

	old := d.state.InvitationAnswerOf(c.Person)
	if old.IsCurrent() && old.Reply == c.Reply && old.Reason == c.Reason && old.Name == c.Name && old.Position == c.Position {
		return nil
	}
	if !isSelf {
		d.onBehalfOf = c.Person
	}

	d.emit("", RSVPGiven{Person: c.Person, Reply: c.Reply, Name: c.Name, Position: c.Position})
	if old.Reply == SendsSubstitute && c.Reply != SendsSubstitute {
		d.releaseStandIns(c.Person)
	}
	if c.Reason != d.state.privateAbsenceReason(c.Person) {
		d.explainAbsence(c.Person, c.Reason)
	}

	return nil
}

// ReplyLinkVersion changes whenever the start is moved or a cancellation is taken back, which ends the links to reply.
func (s State) ReplyLinkVersion() string {
	return fmt.Sprintf("%d/%d/%d", s.Starts.Unix(), s.Rescheduled.ReplacedStart.Unix(), s.Reopened.Cancellations)
}

// MayReplyByLink reports whether a person's link to reply works now.
func (s State) MayReplyByLink(who PersonID, room roster.State, now time.Time) bool {
	standing := room.StandingOn(who, org.DateOf(now))
	isBeforeStart := s.AwaitsSitting() && !s.IsPostponed() && (s.Starts.IsZero() || now.Before(s.Starts))
	return s.Purpose == ForMeeting && isBeforeStart && s.MayRSVP(who) && !standing.HasLeft && !standing.IsLocked
}

// replyByLink keeps a current answer that says the same in more detail, such as an absence with its reason or its stand-in.
func (d *decision) replyByLink(c ReplyByLink) error {
	who := d.actor.Person
	old := d.state.RSVPs[who]
	switch {
	case c.Reply != Coming && c.Reply != Absent:
		return newRefusal(Invalid, "reply")
	case c.LinkVersion != d.state.ReplyLinkVersion() || !d.state.MayReplyByLink(who, d.actor.Roster, d.now):
		return newRefusal(NotFound, "link")
	case old.IsCurrent() && old.Declines() == (c.Reply == Absent):
		return nil
	}

	d.emit("", RSVPGiven{Person: who, Reply: c.Reply, IsByLink: true})
	if old.Reply == SendsSubstitute {
		d.releaseStandIns(who)
	}
	if d.state.privateAbsenceReason(who) != "" {
		d.explainAbsence(who, "")
	}
	return nil
}

// normalize validates the text fields and clears those that do not apply to the reply.
func (c GiveRSVP) normalize() (GiveRSVP, error) {
	var ok bool
	var err error
	switch c.Reply {
	case Coming:
		c.Reason = ""
		c.Name = ""
		c.Position = ""
		return c, nil
	case Absent:
		c.Name = ""
		c.Position = ""
	case SendsSubstitute:
		if c.Name, err = cleanLine("name", c.Name, 1, MaxName); err != nil {
			return c, err
		}
		if c.Position, err = cleanLine("position", c.Position, 0, roster.MaxPosition); err != nil {
			return c, err
		}
	default:
		return c, newRefusal(Invalid, "reply")
	}

	if c.Reason, ok = text.CleanLine(c.Reason, 0, MaxRSVPReasonLen); !ok {
		return c, newRefusal(Invalid, "reason")
	}

	return c, nil
}

var _ = declareEvents(StreamMeeting, State.applyRSVP, RSVPGiven{}, RepliesOutdated{}, InvitedReminded{})

// applyRSVP applies an RSVP event.
func (s State) applyRSVP(e Event) State {
	switch b := e.Body.(type) {
	case RSVPGiven:
		if _, ok := s.People[b.Person]; !ok || b.Reply == "" {
			return s.withoutRSVP(b.Person)
		}
		s.RSVPs = maps.Clone(s.RSVPs)
		if s.RSVPs == nil {
			s.RSVPs = map[PersonID]RSVP{}
		}
		s.RSVPs[b.Person] = RSVP{Reply: b.Reply, Name: b.Name, Position: b.Position, At: e.At, By: e.By, IsByLink: b.IsByLink}
	case RepliesOutdated:
		s.RSVPs = maps.Clone(s.RSVPs)
		for who, r := range s.RSVPs {
			if !r.IsForOldTime {
				r.IsForOldTime = true
				r.OldStart = b.OldStart
			} else if r.OldStart.Equal(s.Starts) {
				r.IsForOldTime = false
				r.OldStart = time.Time{}
			}
			s.RSVPs[who] = r
		}
	case InvitedReminded:
		s.RemindedAt = e.At
	}

	return s
}

// withoutRSVP deletes a person's RSVP.
func (s State) withoutRSVP(who PersonID) State {
	if _, ok := s.RSVPs[who]; ok {
		s.RSVPs = maps.Clone(s.RSVPs)
		delete(s.RSVPs, who)
		if len(s.RSVPs) == 0 {
			s.RSVPs = nil
		}
	}
	return s
}

// StandIns maps each represented person to their stand-in. Of several stand-ins, it has the one with the lowest ID.
func (s State) StandIns() map[PersonID]Participant {
	out := map[PersonID]Participant{}
	for id, p := range s.People {
		if other, ok := out[p.StandInFor]; p.StandInFor != "" && (!ok || id < other.Person) {
			out[p.StandInFor] = p
		}
	}
	return out
}
