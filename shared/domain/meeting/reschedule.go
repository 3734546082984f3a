package meeting

import (
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// Reschedule changes the time or venue of a published or adjourned meeting, and gives the participants a reason. Only
// the meeting's secretaries may send it. A new start marks the replies to the invitation as given for the old time, and moves the
// deadlines of the documents that are still awaited by the same number of days. Check-ins and stand-ins for the old time are
// dropped.
type Reschedule struct {
	Place    string      `json:"place,omitempty"`
	Starts   time.Time   `json:"starts,omitzero"` // zero postpones the meeting until further notice
	Ends     time.Time   `json:"ends,omitzero"`
	Reason   string      `json:"reason"` // one line
	Replaces text.Digest `json:"replaces,omitempty"`
}

// Kind implements Command.
func (Reschedule) Kind() string { return "meeting.reschedule" }

var _ = declare(command[Reschedule]{decide: (*decision).reschedule, by: (*decision).requireSecretary})

// RescheduleRecord records the latest change of time or venue after publication.
type RescheduleRecord struct {
	At time.Time `json:"at"`
	// Starts, Ends and Place are the meeting's time and venue before the change. While it is postponed, Starts and Ends
	// stay the last time that it had.
	Starts time.Time `json:"starts,omitzero"`
	Ends   time.Time `json:"ends,omitzero"`
	Place  string    `json:"place,omitempty"`
	// ReplacedStart is the latest start that was replaced, even if an earlier change replaced it.
	ReplacedStart time.Time `json:"replaced_start,omitzero"`
	// Reason is empty if the change was made with Describe.
	Reason string `json:"reason,omitempty"`
	// PostponedAt is when the meeting lost its date. It is zero if the meeting has a date, or never had one.
	PostponedAt time.Time `json:"postponed_at,omitzero"`
	// PostponementReason is the Reason that was given then.
	PostponementReason string `json:"postponement_reason,omitempty"`
}

// AwaitsSitting reports whether the meeting is published or adjourned, which is when it can be rescheduled.
func (s State) AwaitsSitting() bool { return s.Phase == Published || s.Phase == Adjourned }

// WasRescheduledBeforeOpening reports whether Rescheduled is about the first sitting, and not the date of a further one.
func (s State) WasRescheduledBeforeOpening() bool {
	return !s.Rescheduled.At.IsZero() && (len(s.Sittings) == 0 || !s.Rescheduled.At.After(s.Sittings[0].Started))
}

// IsPostponed reports whether a published meeting has lost its date, and has no new one yet.
func (s State) IsPostponed() bool { return s.Phase == Published && !s.Rescheduled.PostponedAt.IsZero() }

func (desc Description) hasSameSchedule(o Description) bool {
	isSamePlace := desc.Place == o.Place || (desc.Hall != "" && desc.Hall == o.Hall)
	return desc.Starts.Equal(o.Starts) && desc.Ends.Equal(o.Ends) && isSamePlace
}

func (d *decision) reschedule(c Reschedule) error {
	if !d.state.AwaitsSitting() {
		return newRefusal(BadState, string(d.state.Phase))
	}

	reason, err := cleanReasonForInvitees(c.Reason)
	if err != nil {
		return err
	}

	desc := d.state.Description
	desc.Hall = ""
	desc.Place = c.Place
	desc.Starts = c.Starts
	desc.Ends = c.Ends

	return d.describe(desc, reason)
}

func (d *decision) changeDescription(c Describe) error {
	old := d.state.Description
	desc := c.applyTo(old)
	keepsTimeAndBody := desc.Starts.Equal(old.Starts) && desc.Ends.Equal(old.Ends) && desc.Body == old.Body
	if d.state.Phase == Closed && !keepsTimeAndBody {
		return newRefusal(BadState, string(Closed))
	}
	return d.describe(desc, "")
}

// describe decides both Describe and Reschedule, so that a new start has the same effects whichever command sets it.
func (d *decision) describe(desc Description, reason string) error {
	desc.Purpose = d.state.Purpose
	desc, err := d.normalizeDescription(desc)
	if err != nil || desc.equal(d.state.Description) {
		return err
	}

	d.emit("", Described{desc, reason})
	d.moveSeats(desc)
	if desc.Starts.Equal(d.state.Starts) || d.state.isSittingInProgress() {
		return nil
	}

	if len(d.state.RSVPs) > 0 {
		d.emit("", RepliesOutdated{d.state.Starts})
	}

	d.releaseStandIns("") // they were arranged for the old date
	d.moveSubmissionDeadlines(desc.Starts)
	d.moveAdvanceVoteDeadlines(desc.Starts)
	if len(d.state.Sittings) > 0 || desc.Day(d.now) == d.state.Day(d.now) {
		return nil
	}

	return d.afterEvents(func() error { return d.followDay(desc.Day(d.now)) })
}

// releaseStandIns ends the substitutions for one person, or for everybody if of is "". A leftover stand-in could take a member's vote.
// A stand-in leaves the meeting, unless they have an invitation of their own or cannot be removed. After a sitting nothing changes,
// because the minutes must say whom the stand-in represented.
func (d *decision) releaseStandIns(of PersonID) {
	if d.state.Phase != Published {
		return
	}

	for _, who := range slices.Sorted(maps.Keys(d.state.People)) {
		p := d.state.People[who]
		if p.StandInFor == "" || (of != "" && p.StandInFor != of) {
			continue
		}
		if d.state.hasOwnInvitation(p) || d.removeParticipant(who) != nil {
			p.StandInFor = ""
			d.emit("", ParticipantSet{p})
		}
	}
}

// hasOwnInvitation reports whether a stand-in has a role or access that does not come from the person whom they represent.
func (s State) hasOwnInvitation(p Participant) bool {
	hasOwnItem := slices.ContainsFunc(s.Agenda, func(id ItemID) bool {
		audience := s.Items[id].Audience
		return s.ItemDetails(id).Reporter == p.Person || (slices.Contains(audience, p.Person) && !slices.Contains(audience, p.StandInFor))
	})
	isOwnWholeMeetingGuest := p.WholeMeetingGuest && !s.People[p.StandInFor].WholeMeetingGuest
	hasOwnRole := slices.ContainsFunc(p.Roles, func(r Role) bool { return r != Guest })
	return hasOwnItem || isOwnWholeMeetingGuest || hasOwnRole
}

// moveSubmissionDeadlines moves the deadline of each awaited submission by as many days as the meeting moved, but not
// into the past. An overdue deadline stays if the meeting is brought forward. After a postponement without a date, the
// days count from the last date, and deadlines that were set meanwhile stay.
func (d *decision) moveSubmissionDeadlines(newStart time.Time) {
	oldStart := d.state.Starts
	wasPostponed := d.state.Starts.IsZero()
	if wasPostponed {
		oldStart = d.state.Rescheduled.Starts
	}
	if oldStart.IsZero() || newStart.IsZero() {
		return
	}

	shift := dateInVietnam(newStart).Sub(dateInVietnam(oldStart))
	today := dateInVietnam(d.now)
	for _, id := range d.state.Agenda {
		request := d.state.Secretariat[id].SubmissionRequest
		if wasPostponed && request.At.After(d.state.Rescheduled.PostponedAt) {
			continue
		}

		due, err := time.Parse(time.DateOnly, request.Due)
		if err != nil || !d.state.AwaitsSubmission(id) || shift == 0 {
			continue
		}
		if shift < 0 && !due.After(today) {
			continue // it cannot become any earlier
		}

		due = due.Add(shift)
		if due.Before(today) {
			due = today
		}

		d.emitTo(SecretariatStream(id), SubmissionRequested{request.From, due.Format(time.DateOnly)})
	}
}

// moveAdvanceVoteDeadlines moves the deadline of each advance vote that was to end before the meeting, by as many days
// as the meeting moved. A deadline never moves into the past, and that of an open vote never moves earlier, because
// the voters rely on it.
func (d *decision) moveAdvanceVoteDeadlines(newStart time.Time) {
	oldStart := d.state.Starts
	if oldStart.IsZero() {
		oldStart = d.state.Rescheduled.Starts
	}
	if oldStart.IsZero() || newStart.IsZero() {
		return
	}

	shift := dateInVietnam(newStart).Sub(dateInVietnam(oldStart))
	canMove := func(deadline time.Time) bool {
		moved := deadline.Add(shift)
		return shift != 0 && !deadline.IsZero() && !deadline.After(oldStart) && moved.After(d.now) && isPlausibleTime(moved)
	}
	for _, id := range d.state.Agenda {
		for _, v := range d.state.Contents[id].Votes {
			if !v.Plan.InAdvance {
				continue
			}

			switch {
			case v.State == Prepared && canMove(v.Plan.Until):
				v.Plan.Until = v.Plan.Until.Add(shift)
				d.emit(id, VotePrepared{Vote: v.ID, Plan: v.Plan})
			case v.State == AcceptingBallots &&
				shift > 0 &&
				canMove(v.Deadline) &&
				v.Deadline.After(d.now) &&
				v.Deadline.Add(shift).Sub(d.now) <= MaxVoteDuration:
				d.emit(id, VoteExtended{v.ID, v.Deadline.Add(shift)})
			}
		}
	}
}

// dateInVietnam returns the calendar date of t in Vietnam, as midnight UTC.
func dateInVietnam(t time.Time) time.Time {
	year, month, day := t.In(workday.VietnamTimeZone).Date()
	return time.Date(year, month, day, 0, 0, 0, 0, time.UTC)
}

// applyNewDescription replaces the meeting's description. If the time or venue of a published meeting changes, it also
// stores the previous values in Rescheduled, so that invitees can see the change. It drops check-ins that are too
// early for the new start, because those people would otherwise appear as present and could not check in again.
func (s State) applyNewDescription(b Described, at time.Time) State {
	if s.Exists() && s.Phase != Draft && s.Phase != Closed && !s.hasSameSchedule(b.Description) {
		s.Rescheduled = s.rescheduleRecord(b, at)
	}

	if b.Reason != "" && !b.Starts.Equal(s.Starts) { // only Reschedule drops check-ins ([C39])
		s.Attendance = s.recentAttendance(b.Starts)
		if b.Starts.IsZero() {
			s.Attendance = nil
		}
	}

	s.Description = b.Description
	return s
}

func (s State) rescheduleRecord(b Described, at time.Time) RescheduleRecord {
	r := RescheduleRecord{At: at, Starts: s.Starts, Ends: s.Ends, Place: s.Place, Reason: b.Reason}
	if b.Starts.IsZero() && s.Starts.IsZero() {
		r = s.Rescheduled
		r.At = at
		r.Place = s.Place
		r.Reason = b.Reason
	} else if b.Starts.IsZero() {
		r.PostponedAt = at
		r.PostponementReason = b.Reason
	}

	r.ReplacedStart = s.Rescheduled.ReplacedStart
	if !s.Starts.IsZero() && !s.Starts.Equal(b.Starts) {
		r.ReplacedStart = s.Starts
	}

	return r
}
