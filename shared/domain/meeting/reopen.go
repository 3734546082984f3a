package meeting

import (
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/official"
)

// This file implements rule [C58] of the specification.

// ContinueSittingWindow is how long after its end a sitting can be continued.
const ContinueSittingWindow = 30 * time.Minute

// Commands that take back the end of a meeting.
type (
	// Reopen makes a closed meeting adjourned, and a cancelled one published. Its secretaries and chairs may send it, until any of
	// its minutes are approved. Sitting is as in Close.
	Reopen struct {
		Sitting int `json:"sitting,omitempty"`
		// ContinuesSitting also takes back the end of the last sitting, which must be less than ContinueSittingWindow ago. The meeting is
		// then open, with the attendance that it had.
		ContinuesSitting bool `json:"continues_sitting,omitempty"`
	}
	// ReadmitGuest lets a guest of single items see their items again after a reopening. Only secretaries may send it.
	ReadmitGuest struct {
		Person PersonID `json:"person"`
	}
)

// Events of the meeting stream.
type (
	// MeetingReopened takes back a closing or a cancellation. Guests lists the guests of single items, who stay out. It is sorted.
	MeetingReopened struct {
		Guests           []PersonID `json:"guests,omitempty"`
		ContinuesSitting bool       `json:"continues_sitting,omitempty"` // as in Reopen
	}
	// GuestReadmitted removes a person from ReopeningRecord.ExcludedGuests.
	GuestReadmitted struct {
		Person PersonID `json:"person"`
	}
)

// Kind implements Command or Body.
func (Reopen) Kind() string          { return "meeting.reopen" }
func (ReadmitGuest) Kind() string    { return "guest.readmit" }
func (MeetingReopened) Kind() string { return "meeting.reopened" }
func (GuestReadmitted) Kind() string { return "guest.readmitted" }

var (
	_ = declare(command[Reopen]{decide: (*decision).reopen, whenClosed: (*decision).reopen, evenIf: cancelled})
	_ = declare(command[ReadmitGuest]{decide: (*decision).readmitGuest, by: (*decision).requireSecretary})

	_ = declareEvent(StreamMeeting, State.applyReopening)
	_ = declareEvent(StreamMeeting, State.applyReadmission)
)

// ReopeningRecord describes the latest reopening of a meeting. At is zero if there was none.
type ReopeningRecord struct {
	At time.Time `json:"at"`
	By PersonID  `json:"by"`
	// Cancellations counts the cancellations that have been taken back.
	Cancellations int `json:"cancellations,omitempty"`
	// ExcludedGuests lists the guests of single items whom no secretary has admitted again. It is sorted.
	ExcludedGuests []PersonID `json:"excluded_guests,omitempty"`
}

// WasReopened reports whether a closing or a cancellation was ever taken back. The meeting may have ended again since.
func (s State) WasReopened() bool { return !s.Reopened.At.IsZero() }

// IsGuestExcluded reports whether a guest of single items waits for ReadmitGuest.
func (s State) IsGuestExcluded(who PersonID) bool {
	return s.People[who].HasRole(Guest) && slices.Contains(s.Reopened.ExcludedGuests, who)
}

func (d *decision) reopen(c Reopen) error {
	s := d.state
	me := s.People[d.actor.Person]
	switch {
	case !me.HasRole(Secretary) && !me.HasRole(Chair):
		return newRefusal(NotAllowed, c.Kind())
	case s.Phase == Draft:
		return newRefusal(BadState, string(Draft))
	case s.Phase != Closed:
		return nil
	case d.isDifferentSittingNumber(c.Sitting):
		return newRefusal(ChangedSinceRead, "sitting")
	case s.areAnyMinutesApproved():
		return newRefusal(MinutesApproved, "minutes")
	case c.ContinuesSitting && !s.canContinueLastSitting(d.now):
		return newRefusal(BadState, "sitting")
	}

	d.keepRecalls() // first, so that no state has a recalled document readable
	guests := slices.DeleteFunc(slices.Sorted(maps.Keys(s.People)), func(who PersonID) bool { return !s.People[who].HasRole(Guest) })
	d.emit("", MeetingReopened{Guests: sortedPeople(guests), ContinuesSitting: c.ContinuesSitting})

	for _, id := range s.Agenda {
		if item := s.Items[id]; item.State == Done && item.WasEndedAutomatically && item.DoneAt.Equal(s.ClosedAt) {
			d.emit("", ItemStateSet{id, Suspended})
		}
	}

	return nil
}

func (s State) canContinueLastSitting(now time.Time) bool {
	if len(s.Sittings) == 0 || s.IsCancelled() {
		return false
	}

	last := s.Sittings[len(s.Sittings)-1]
	hasJustEnded := max(now.Sub(last.Ended), now.Sub(s.ClosedAt)) < ContinueSittingWindow // a secretary can change the first time
	return hasJustEnded && !last.IsTimeUnknown && s.People[s.Presiding].HasRole(Chair)
}

// keepRecalls gives RecallNow to each document that the end of the meeting or of its item has recalled.
func (d *decision) keepRecalls() {
	for _, id := range d.state.Agenda {
		content := d.state.Contents[id]
		for _, doc := range content.Documents {
			if doc.Handling.Recall == "" || doc.Handling.Recall == RecallNow {
				continue
			}

			rules := doc.Handling
			for _, removed := range content.RemovedFiles {
				if doc.HasFile(removed.Hash) { // the event drops this entry
					rules = rules.Tighten(removed.Handling)
				}
			}

			rules.Recall = RecallNow
			d.emit(id, DocumentHandlingSet{Document: doc.ID, Handling: rules, Secret: d.secretPosition(rules)})
		}
	}
}

func (d *decision) readmitGuest(c ReadmitGuest) error {
	if _, takesPart := d.state.People[c.Person]; !takesPart {
		return newRefusal(NotFound, "person")
	}
	if slices.Contains(d.state.Reopened.ExcludedGuests, c.Person) {
		d.emit("", GuestReadmitted(c))
	}
	return nil
}

// checkOfficialDocumentsStand refuses a command that takes away what an official document rests on. Such documents exist only after
// the close.
func (d *decision) checkOfficialDocumentsStand() error {
	s := d.state
	if !s.WasReopened() && s.Phase != Closed {
		return nil
	}

	for _, e := range d.events {
		var isInUse bool
		switch b := e.Body.(type) {
		case VoteAnnulled:
			isInUse = s.isStatedInApprovedDocument(e.Item, b.Vote)
		case VoteCorrected:
			isInUse = s.isStatedInApprovedDocument(e.Item, b.Vote)
		case AudienceSet:
			isInUse = b.Restricted != s.Items[b.ID].Restricted && s.hasOwnOfficialDocument(b.ID)
		case ItemRemoved:
			isInUse = s.hasOwnOfficialDocument(b.ID)
		}

		if isInUse {
			return newRefusal(InUse, "official")
		}
	}

	return nil
}

// isStatedInApprovedDocument reports whether an approved or issued document states the outcome of a vote.
func (s State) isStatedInApprovedDocument(item ItemID, vote VoteID) bool {
	return slices.ContainsFunc(s.RecordedOfficialRefs(), func(ref OfficialRef) bool {
		return s.IsOfficialFrozen(ref) && slices.ContainsFunc(s.VotesStatedIn(ref)[item], func(v Voting) bool { return v.ID == vote })
	})
}

// hasOwnOfficialDocument reports whether a document of the item, or of one of its votes, has settings or versions. The reference
// of such a document depends on whether the item is restricted.
func (s State) hasOwnOfficialDocument(id ItemID) bool {
	return slices.ContainsFunc(s.RecordedOfficialRefs(), func(ref OfficialRef) bool {
		itemOfVote, _, _ := ref.Vote()
		return ref.Item == id || itemOfVote == id
	})
}

// awaitsClosingAgain reports whether a document cannot be approved now, because the proceedings that it states may go on.
func (s State) awaitsClosingAgain(ref OfficialRef) bool {
	return s.WasReopened() && ref.Type != official.Invitation && !s.AcceptsOfficialSubmission(ref)
}

func (s State) applyReopening(b MeetingReopened, e Event) State {
	if s.Phase != Closed {
		return s
	}

	s.Reopened.At = e.At
	s.Reopened.By = e.By
	s.Reopened.ExcludedGuests = b.Guests
	if s.IsCancelled() {
		s.Reopened.Cancellations++
	}

	s.Cancelled = CancellationRecord{}
	s.ClosedAt = time.Time{}
	s.Phase = Adjourned
	if len(s.Sittings) == 0 {
		s.Phase = Published
	} else if b.ContinuesSitting {
		s.Phase = Open
		s.Attendance = s.Sittings[len(s.Sittings)-1].Attendance
		s = s.withLastSitting(func(x *Sitting) {
			x.Ended = time.Time{}
			x.Attendance = nil
			x.Members = nil
		})
	}

	return s
}

func (s State) applyReadmission(b GuestReadmitted, _ Event) State {
	return s.withoutExcludedGuest(b.Person)
}

func (s State) withoutExcludedGuest(who PersonID) State {
	s.Reopened.ExcludedGuests = sortedPeople(without(s.Reopened.ExcludedGuests, who))
	return s
}
