package room

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// summaryBody is what the list of meetings keeps of one. verify-log compares it with a
// replay, so a new field needs the stored rows rebuilt (see audit.EnsureBaseline).
type summaryBody struct {
	protocol.MeetingSummary
	People map[string][]string `json:"people"` // functions by person
	// Answers has what those invited said about coming, by person.
	Answers map[string]string `json:"answers,omitempty"`
	// Due says that the meeting has to run for its votes.
	Due bool `json:"due,omitempty"`
	// ToHandIn has what documents are to be handed in, by person.
	ToHandIn map[string][]protocol.SubmissionRequest `json:"to_hand_in,omitempty"`
}

func summaryOf(id string, s meeting.State) ([]byte, error) {
	b := summaryBody{
		MeetingSummary: protocol.MeetingSummary{
			ID: id, Title: s.Title, Kind: s.Description.Kind, Place: s.Place, Phase: string(s.Phase), Discarded: s.Discarded.Reason,
			Starts: s.Starts, Ends: s.Ends, Items: len(s.Agenda),
			TakenOver: protocol.TakenOver{By: string(s.TakenOver.By), At: s.TakenOver.At},
		},
		People:  make(map[string][]string, len(s.People)),
		Answers: map[string]string{},
		Due:     due(s), ToHandIn: toHandIn(id, s),
	}
	if n := len(s.Sittings); n > 0 {
		b.Since = s.Sittings[n-1].Ended
		if b.Since.IsZero() {
			b.Since = s.Sittings[n-1].Started
		}
	}
	for id, p := range s.People {
		functions := make([]string, len(p.Roles))
		for i, f := range p.Roles {
			functions[i] = string(f)
		}
		b.People[string(id)] = functions
		if a, ok := s.RSVPs[id]; ok {
			b.Answers[string(id)] = string(a.Reply)
		} else if s.MayRSVP(id) {
			b.Answers[string(id)] = protocol.RSVPPending
		}
	}
	out, err := json.Marshal(b)
	if err != nil {
		return nil, fmt.Errorf("summary of %s: %w", id, err)
	}
	return out, nil
}

// listed reports whether an event may change the summary. Those that come often
// while people meet do not, and cost nothing for each participant.
func listed(e meeting.Event) bool {
	if e.Document != "" || e.Sealed {
		return false
	}
	switch e.Body.(type) {
	case meeting.PageShown, meeting.PresenterSet, meeting.PresenterRequested, meeting.PresenterRequestCancelled, meeting.FollowersRecalled, meeting.FollowersHeld,
		meeting.VoterAdmitted, meeting.VoterParticipated, meeting.VoteCast, meeting.VotersReminded,
		meeting.PresenceRecorded, meeting.SeatAssigned, meeting.AnnouncementMade,
		meeting.FloorRequested, meeting.FloorRequestCancelled, meeting.FloorRequestMoved, meeting.FloorGiven, meeting.SpeechEnded:
		return false
	}
	return true
}

// seenBy is the line of the list that a person gets, if any.
func (b summaryBody) seenBy(person string, changed Summary) (protocol.MeetingSummary, bool) {
	functions, ok := b.People[person]
	if !ok {
		return protocol.MeetingSummary{}, false
	}
	out := b.MeetingSummary
	out.Roles, out.RSVP = functions, b.Answers[person]
	out.Changed = changed.Changed
	if slices.Contains(functions, string(meeting.Secretary)) {
		return out, true
	}
	out.TakenOver = protocol.TakenOver{}
	return out, out.Phase != string(meeting.Draft)
}

// Meetings lists the meetings a person takes part in, the latest first; to a big
// screen of the room all that it may show.
func (h *Hall) Meetings(person string) []protocol.MeetingSummary {
	wall := slices.Contains(h.lobby.Screens(), roster.PersonID(person))
	now := h.Now()
	h.mu.Lock()
	defer h.mu.Unlock()
	out := []protocol.MeetingSummary{}
	for _, s := range h.summaries {
		line, ok := s.body.seenBy(person, s.Summary)
		if _, takesPart := s.body.People[person]; wall && !takesPart {
			line, ok = s.body.onScreen(s.Summary, now)
		}
		if ok {
			out = append(out, line)
		}
	}
	slices.SortFunc(out, func(a, b protocol.MeetingSummary) int {
		return cmp.Or(b.Starts.Compare(a.Starts), cmp.Compare(a.ID, b.ID))
	})
	return out
}

// unfinished is how long a meeting that is over is offered to other secretaries:
// conclusions may still be missing.
const unfinished = 90 * 24 * time.Hour

// Others lists the meetings of which a person is no secretary, with who is: the
// first to start first, and after them those that were over lately, the last first.
func (h *Hall) Others(person string) (out []protocol.TakeoverCandidate) {
	now := h.Now()
	h.mu.Lock()
	defer h.mu.Unlock()
	for id, s := range h.summaries {
		secretaries := []string{}
		for who, functions := range s.body.People {
			if slices.Contains(functions, string(meeting.Secretary)) {
				secretaries = append(secretaries, who)
			}
		}
		if closed(s.body.Phase) && now.Sub(s.Changed) >= unfinished || s.body.Discarded != "" || slices.Contains(secretaries, person) {
			continue
		}
		slices.Sort(secretaries)
		out = append(out, protocol.TakeoverCandidate{ID: id, Title: s.body.Title, Phase: s.body.Phase, Starts: s.body.Starts, Secretaries: secretaries})
	}
	slices.SortFunc(out, func(a, b protocol.TakeoverCandidate) int {
		if over := closed(a.Phase); over != closed(b.Phase) {
			if over {
				return 1
			}
			return -1
		} else if over {
			a, b = b, a
		}
		return cmp.Or(a.Starts.Compare(b.Starts), cmp.Compare(a.ID, b.ID))
	})
	return out
}

func closed(phase string) bool { return phase == string(meeting.Closed) }

// ListChanged lets the devices know that the answer with the list of meetings
// is another one.
func (h *Hall) ListChanged() { h.lobby.meetingsChanged() }

// summarised is called by a meeting's goroutine after a commit that changed
// what the list shows.
func (h *Hall) summarised(s Summary) {
	if err := h.keepSummary(s); err == nil {
		h.lobby.meetingsChanged()
	}
}

func (h *Hall) keepSummary(s Summary) error {
	e := summaryEntry{Summary: s}
	if err := json.Unmarshal(s.Body, &e.body); err != nil {
		return fmt.Errorf("summary of %s: %w", s.Meeting, err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if was := h.summaries[s.Meeting].body.Phase; was != e.body.Phase && was != "" && interrupted(e.body.Phase) {
		h.breaks++
	}
	h.summaries[s.Meeting] = e
	return nil
}

func interrupted(phase string) bool {
	return phase == string(meeting.Paused) || phase == string(meeting.Adjourned) || closed(phase)
}

// Sittings reports whether any meeting is in a sitting (a break counts as part of
// it), and how often a meeting has been paused, adjourned or closed since Open.
func (h *Hall) Sittings() (active bool, breaks uint64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.summaries {
		if s.body.Phase == string(meeting.Open) || s.body.Phase == string(meeting.Paused) {
			return true, h.breaks
		}
	}
	return false, h.breaks
}

func (h *Hall) listedAs(id string) []byte {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.summaries[id].Body
}
