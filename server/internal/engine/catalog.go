package engine

import (
	"cmp"
	"encoding/json"
	"fmt"
	"iter"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Catalog answers questions about all meetings from their list entries, without loading any meeting. It is safe for
// concurrent use.
type Catalog struct {
	clock    *roomclock.Clock
	room     func() roster.State
	accounts func() accountLists

	mu               sync.Mutex
	summaryByMeeting map[string]cachedMeetingSummary
}

// cachedMeetingSummary is a meeting's list entry with its decoded body. It is never modified.
type cachedMeetingSummary struct {
	StoredMeetingSummary
	body meetingSummaryBody
}

func decodeSummary(s StoredMeetingSummary) (cachedMeetingSummary, error) {
	entry := cachedMeetingSummary{StoredMeetingSummary: s}
	if err := json.Unmarshal(s.Body, &entry.body); err != nil {
		return entry, fmt.Errorf("summary of %s: %w", s.MeetingID, err)
	}
	return entry, nil
}

func newCatalog(clock *roomclock.Clock, room func() roster.State, accounts func() accountLists) *Catalog {
	return &Catalog{clock: clock, room: room, accounts: accounts, summaryByMeeting: map[string]cachedMeetingSummary{}}
}

// put adds or replaces a meeting's entry.
func (c *Catalog) put(entry cachedMeetingSummary) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.summaryByMeeting[entry.MeetingID] = entry
}

// entry returns a meeting's entry, or the zero value for an unknown meeting.
func (c *Catalog) entry(id string) cachedMeetingSummary {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.summaryByMeeting[id]
}

func (c *Catalog) has(id string) bool { return c.entry(id).MeetingID != "" }

// all iterates over the entries by meeting ID, in no particular order. It holds the lock, so the loop's body must neither
// block nor call the catalog.
func (c *Catalog) all() iter.Seq2[string, cachedMeetingSummary] {
	return func(yield func(string, cachedMeetingSummary) bool) {
		c.mu.Lock()
		defer c.mu.Unlock()
		maps.All(c.summaryByMeeting)(yield)
	}
}

// isParticipant reports whether a person is in a meeting, without loading the meeting.
func (c *Catalog) isParticipant(person, id string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	_, ok := c.summaryByMeeting[id].body.RolesByPerson[person]
	return ok
}

// isSecretaryOf reports whether a person is a secretary of a meeting, without loading the meeting.
func (c *Catalog) isSecretaryOf(person, id string) bool {
	return slices.Contains(c.entry(id).body.RolesByPerson[person], string(meeting.Secretary))
}

func (c *Catalog) isSharedShelfOrParticipant(person, id string) bool {
	return id == meeting.SharedShelfID || c.isParticipant(person, id)
}

// Meetings lists person's meetings, latest first. For a projector it lists all meetings that it may show.
func (c *Catalog) Meetings(person string) []protocol.MeetingSummary {
	return c.List(person, meeting.ForMeeting)
}

// IsInSitting reports whether the person takes part in a meeting that is open or paused.
func (c *Catalog) IsInSitting(person string) bool {
	_, ok := c.SittingStart(person)
	return ok
}

// SittingStart returns when the earliest of the person's open or paused sittings began. ok is false if there is none.
func (c *Catalog) SittingStart(person string) (start time.Time, ok bool) {
	for _, s := range c.all() {
		if s.body.isMeeting() && (s.body.Phase == string(meeting.Open) || s.body.Phase == string(meeting.Paused)) {
			if _, takesPart := s.body.RolesByPerson[person]; takesPart && (!ok || s.body.Since.Before(start)) {
				start = s.body.Since
				ok = true
			}
		}
	}

	return start, ok
}

// List is like Meetings, but lists the entries that have one of the given purposes.
func (c *Catalog) List(person string, purposes ...meeting.Purpose) []protocol.MeetingSummary {
	isProjector := slices.Contains(c.accounts().projectors, roster.PersonID(person))
	now := c.clock.Now()

	out := []protocol.MeetingSummary{}
	for _, s := range c.all() {
		if !slices.Contains(purposes, meeting.Purpose(s.body.Purpose)) {
			continue
		}

		summary, ok := s.body.summaryForPerson(person, s.StoredMeetingSummary)
		if _, isParticipant := s.body.RolesByPerson[person]; isProjector && !isParticipant && s.body.isMeeting() {
			summary, ok = s.body.summaryForProjector(s.StoredMeetingSummary, now)
		}

		if ok {
			summary.Official = s.body.officialNoticesFor(person, c.room(), org.DateOf(c.clock.Earliest()), now)
			out = append(out, summary)
		}
	}

	slices.SortFunc(out, func(a, b protocol.MeetingSummary) int {
		return cmp.Or(b.Starts.Compare(a.Starts), cmp.Compare(a.ID, b.ID))
	})
	return out
}

// closedMeetingTakeoverPeriod is how long after a meeting closes another user can still become its secretary, for
// example to add missing conclusions.
const closedMeetingTakeoverPeriod = 90 * 24 * time.Hour

// TakeoverCandidates lists the meetings that the person could take over, which are those where the person is not yet a
// secretary. Each entry lists the meeting's current secretaries. Unfinished meetings come first, by start time.
// Recently closed meetings follow, latest first.
func (c *Catalog) TakeoverCandidates(person string) []protocol.TakeoverCandidate {
	return c.takeoverCandidates(person, meeting.ForMeeting)
}

// ConsultationTakeoverCandidates is like TakeoverCandidates, but lists consultations.
func (c *Catalog) ConsultationTakeoverCandidates(person string) []protocol.TakeoverCandidate {
	return c.takeoverCandidates(person, meeting.ForOpinions)
}

func (c *Catalog) takeoverCandidates(person string, purpose meeting.Purpose) (out []protocol.TakeoverCandidate) {
	now := c.clock.Now()

	for id, s := range c.all() {
		wasClosedLongAgo := isClosed(s.body.Phase) && now.Sub(s.ChangedAt) >= closedMeetingTakeoverPeriod
		if s.body.Purpose != string(purpose) || s.body.Discarded != "" || wasClosedLongAgo {
			continue
		}

		if _, takesPart := s.body.RolesByPerson[person]; s.body.Consultation.IsRestricted && !takesPart {
			continue
		}

		secretaries := []string{}
		for who, roles := range s.body.RolesByPerson {
			if slices.Contains(roles, string(meeting.Secretary)) {
				secretaries = append(secretaries, who)
			}
		}

		if slices.Contains(secretaries, person) {
			continue
		}

		slices.Sort(secretaries)
		out = append(out, protocol.TakeoverCandidate{
			ID:          id,
			Title:       s.body.Title,
			Phase:       s.body.Phase,
			Starts:      s.body.Starts,
			Secretaries: secretaries,
			Purpose:     s.body.Purpose,
			IsUnitDraft: s.body.IsUnitDraft,
		})
	}

	slices.SortFunc(out, func(a, b protocol.TakeoverCandidate) int {
		if closed := isClosed(a.Phase); closed != isClosed(b.Phase) {
			if closed {
				return 1
			}
			return -1
		} else if closed {
			a, b = b, a
		}
		return cmp.Or(a.Starts.Compare(b.Starts), cmp.Compare(a.ID, b.ID))
	})

	return out
}

// HasActiveSitting reports whether any meeting is in session. A meeting that is on a break is still in session.
func (c *Catalog) HasActiveSitting() bool {
	for _, s := range c.all() {
		if s.body.Phase == string(meeting.Open) || s.body.Phase == string(meeting.Paused) {
			return true
		}
	}
	return false
}
