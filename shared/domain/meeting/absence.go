package meeting

import (
	"encoding/json"
)

// A reason for absence is private, so it is not stored in the meeting's event stream, which all participants read. It
// is stored in the absence stream, which only secretaries and chairs read, and in the absent person's own inbox stream.

// AbsenceExplained replaces a person's reason for absence. An empty Reason
// clears it.
type AbsenceExplained struct {
	Person PersonID `json:"person"`
	Reason string   `json:"reason,omitempty"`
}

// Kind implements Body.
func (AbsenceExplained) Kind() string { return "absence.explained" }

// mayReadAbsences reports whether the person may read the event stream that holds the reasons for absence. Once the
// meeting is published, secretaries and people who may chair the meeting can read it.
func (s State) mayReadAbsences(who PersonID, _ Stream) bool {
	p := s.People[who]
	return s.Phase != Draft && (p.HasRole(Secretary) || p.HasRole(Chair))
}

// InvitationAnswerOf returns a person's answer to the invitation, or the zero value if there is none. The answer
// includes the reason for absence only if this State has loaded a stream that contains the reason.
func (s State) InvitationAnswerOf(who PersonID) RSVP {
	a, ok := s.RSVPs[who]
	if ok && a.Reply != Coming {
		a.Reason = s.privateAbsenceReason(who)
	}
	return a
}

func (s State) privateAbsenceReason(who PersonID) string {
	if reason, ok := s.AbsenceReasons[who]; ok {
		return reason
	}
	return s.Inboxes[who].AbsenceReason
}

// absenceSnapshot is the snapshot of the absence stream.
type absenceSnapshot struct {
	Reasons map[PersonID]string `json:"reasons,omitempty"`
}

var absencePart = statePart{
	snapshot: func(s State, _ Stream) any { return absenceSnapshot{s.AbsenceReasons} },
	restore: func(s State, _ Stream, snapshot []byte) (State, error) {
		var in absenceSnapshot
		err := json.Unmarshal(snapshot, &in)
		s.AbsenceReasons = in.Reasons
		return s, err
	},
	drop: func(s State, _ Stream) State {
		s.AbsenceReasons = nil
		return s
	},
}

var _ = declareEvents(StreamAbsence, State.applyAbsence, AbsenceExplained{})

func (s State) applyAbsence(e Event) State {
	if b, ok := e.Body.(AbsenceExplained); ok {
		s.AbsenceReasons = withEntry(s.AbsenceReasons, b.Person, b.Reason)
	}
	return s
}

// explainAbsence emits a reason for absence to the absence stream and to the absent person's inbox stream.
func (d *decision) explainAbsence(who PersonID, reason string) {
	d.emitTo(AbsenceStream(), AbsenceExplained{who, reason})
	d.emitTo(InboxStream(who), AbsenceExplained{who, reason})
}
