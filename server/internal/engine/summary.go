package engine

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// meetingSummaryBody is a meeting's stored entry in the meeting list. The verify-log command compares each stored
// entry with one rebuilt from the events. After adding a field in a later release, the stored entries must be
// rebuilt, or the comparison fails.
type meetingSummaryBody struct {
	protocol.MeetingSummary
	RolesByPerson map[string][]string `json:"roles_by_person"` // roles by person
	// RSVPByPerson maps a person's ID to that person's reply to the invitation.
	RSVPByPerson map[string]string `json:"rsvp_by_person,omitempty"`
	// OfficialNotices has the participants' next steps for each official document that has been submitted.
	OfficialNotices []officialNotices `json:"official_notices,omitempty"`
	// AnswerByPerson maps the ID of a member who was asked in a consultation to that member's Consultation.Answer.
	AnswerByPerson map[string]string `json:"answer_by_person,omitempty"`
	// WasSubmitted is true for a consultation that its leaders may see although it may be a draft.
	WasSubmitted bool `json:"was_submitted,omitempty"`
	// HasPendingVote is true if the meeting's actor must be running so that it can close or count a vote.
	HasPendingVote bool `json:"has_pending_vote,omitempty"`
	// HasDoubtfulTimes is true if events wait for a correction of the clock.
	HasDoubtfulTimes bool `json:"has_doubtful_times,omitempty"`
	// SubmissionRequests maps a person's ID to the open requests for that person to submit documents.
	SubmissionRequests map[string][]protocol.SubmissionRequest `json:"submission_requests,omitempty"`
	// OfficialVersions lists the numbered and the issued versions of official documents.
	OfficialVersions []officialSummary `json:"official_versions,omitempty"`
	// OfficialFiles has the hashes of each version that has several files.
	OfficialFiles [][]string `json:"official_files,omitempty"`
	// OfficialAtByPerson maps a person's ID to that person's OfficialAt.
	OfficialAtByPerson map[string]time.Time `json:"official_at_by_person,omitempty"`
	// UnitInvitations maps each invited unit to the people whom it has named.
	UnitInvitations map[org.UnitID][]roster.PersonID `json:"unit_invitations,omitempty"`
	Preparers       preparers                        `json:"preparers,omitzero"`
	// Confidential lists the files that have handling rules.
	Confidential []ConfidentialFile `json:"confidential,omitempty"`
	Content      contentDigests     `json:"content,omitzero"`
}

func summaryOf(id string, s meeting.State) ([]byte, error) {
	b := meetingSummaryBody{
		MeetingSummary: protocol.MeetingSummary{
			ID:            id,
			Title:         s.Title,
			Kind:          s.Description.Kind,
			Place:         s.Place,
			Phase:         string(s.Phase),
			Discarded:     s.Discarded.Reason,
			Cancelled:     s.Cancelled.Reason,
			Starts:        s.Starts,
			Ends:          s.Ends,
			Items:         len(s.Agenda),
			Body:          s.Body,
			HostUnit:      s.HostUnit,
			Purpose:       string(s.Purpose),
			TakenOver:     protocol.TakenOver{By: string(s.TakenOver.By), At: s.TakenOver.At},
			IsUnitDraft:   s.IsUnitDraft,
			FormOfAddress: unlessComrade(s.Address),
			WasMoved:      !s.Rescheduled.At.IsZero(),
			IsPostponed:   s.IsPostponed(),
		},
		RolesByPerson:      make(map[string][]string, len(s.People)),
		RSVPByPerson:       map[string]string{},
		HasPendingVote:     hasPendingVote(s),
		HasDoubtfulTimes:   len(s.ClockPeriods) > 0,
		SubmissionRequests: submissionRequests(id, s),
		OfficialVersions:   officialSummaries(s),
		OfficialAtByPerson: officialTimesByPerson(s),
		UnitInvitations:    unitInvitationsOf(s),
		Preparers:          preparersOf(s),
		Confidential:       confidentialFilesOf(id, s),
		Content:            contentDigestsOf(s),
		OfficialFiles:      officialFilesOf(s),
	}
	if s.Purpose.IsShelf() {
		b.Items = 0 // otherwise each new folder would make all devices fetch the list again
	}

	if n := len(s.Sittings); n > 0 {
		b.Since = s.Sittings[n-1].Ended
		if b.Since.IsZero() {
			b.Since = s.Sittings[n-1].Started
		}
	}

	for id, p := range s.People {
		roles := make([]string, len(p.Roles))
		for i, f := range p.Roles {
			roles[i] = string(f)
		}
		b.RolesByPerson[string(id)] = roles
		if a, ok := s.RSVPs[id]; ok {
			b.RSVPByPerson[string(id)] = string(a.Reply)
		} else if s.MayRSVP(id) {
			b.RSVPByPerson[string(id)] = protocol.RSVPNone
		}
	}

	b.addConsultation(s)
	b.OfficialNotices = append(unsubmittedNoticesOf(s, b.Since), officialNoticesOf(s)...)

	out, err := json.Marshal(b)
	if err != nil {
		return nil, fmt.Errorf("summary of %s: %w", id, err)
	}

	return out, nil
}

// affectsSummary reports whether an event may change the meeting's entry in the meeting list. It returns false for the
// frequent events of a running meeting. Rebuilding the entry for those events would be slow, because the cost grows
// with the number of participants.
func affectsSummary(e meeting.Event) bool {
	if kind := e.Stream.Kind; kind == meeting.StreamInk || kind == meeting.StreamSealed || kind == meeting.StreamScript {
		return false
	}

	switch e.Body.(type) {
	case meeting.PageShown, meeting.PresenterSet, meeting.PresenterRequested, meeting.PresenterRequestCancelled,
		meeting.FollowersRecalled, meeting.FollowersHeld,
		meeting.VoteSeatChanged, meeting.VoterParticipated, meeting.VoteCast, meeting.VotersReminded,
		meeting.PresenceRecorded, meeting.SeatAssigned, meeting.AnnouncementMade,
		meeting.FloorRequested, meeting.FloorRequestCancelled, meeting.FloorRequestMoved, meeting.FloorGiven, meeting.SpeechEnded:
		return false
	}

	return true
}

func (b meetingSummaryBody) isMeeting() bool { return b.Purpose == string(meeting.ForMeeting) }

// summaryForPerson returns the list entry for person, and whether they may see it.
func (b meetingSummaryBody) summaryForPerson(person string, stored StoredMeetingSummary) (protocol.MeetingSummary, bool) {
	roles, ok := b.RolesByPerson[person]
	if !ok {
		return protocol.MeetingSummary{}, false
	}

	out := b.MeetingSummary
	out.Roles = roles
	out.RSVP = b.RSVPByPerson[person]
	out.OfficialAt = b.OfficialAtByPerson[person]
	out.Changed = stored.ChangedAt
	out.Consultation.Answer = b.AnswerByPerson[person]

	if slices.Contains(roles, string(meeting.Secretary)) {
		return out, true
	}

	out.TakenOver = protocol.TakenOver{}
	return out, out.Phase != string(meeting.Draft) || b.WasSubmitted && slices.Contains(roles, string(meeting.Chair))
}

// Meetings lists person's meetings, latest first. For a projector it lists all meetings that it may show.
func (reg *Registry) Meetings(person string) []protocol.MeetingSummary {
	return reg.List(person, meeting.ForMeeting)
}

// IsInSitting reports whether the person takes part in a meeting that is open or paused.
func (reg *Registry) IsInSitting(person string) bool {
	_, ok := reg.SittingStart(person)
	return ok
}

// SittingStart returns when the earliest of the person's open or paused sittings began. ok is false if there is none.
func (reg *Registry) SittingStart(person string) (start time.Time, ok bool) {
	reg.mu.Lock()
	defer reg.mu.Unlock()

	for _, s := range reg.summaryByMeeting {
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
func (reg *Registry) List(person string, purposes ...meeting.Purpose) []protocol.MeetingSummary {
	isProjector := slices.Contains(reg.rosterActor.Projectors(), roster.PersonID(person))
	now := reg.Now()
	reg.mu.Lock()
	defer reg.mu.Unlock()

	out := []protocol.MeetingSummary{}
	for _, s := range reg.summaryByMeeting {
		if !slices.Contains(purposes, meeting.Purpose(s.body.Purpose)) {
			continue
		}

		summary, ok := s.body.summaryForPerson(person, s.StoredMeetingSummary)
		if _, isParticipant := s.body.RolesByPerson[person]; isProjector && !isParticipant && s.body.isMeeting() {
			summary, ok = s.body.summaryForProjector(s.StoredMeetingSummary, now)
		}

		if ok {
			summary.Official = s.body.officialNoticesFor(person, now)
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
func (reg *Registry) TakeoverCandidates(person string) []protocol.TakeoverCandidate {
	return reg.takeoverCandidates(person, meeting.ForMeeting)
}

// ConsultationTakeoverCandidates is like TakeoverCandidates, but lists consultations.
func (reg *Registry) ConsultationTakeoverCandidates(person string) []protocol.TakeoverCandidate {
	return reg.takeoverCandidates(person, meeting.ForOpinions)
}

func (reg *Registry) takeoverCandidates(person string, purpose meeting.Purpose) (out []protocol.TakeoverCandidate) {
	now := reg.Now()
	reg.mu.Lock()
	defer reg.mu.Unlock()

	for id, s := range reg.summaryByMeeting {
		if s.body.Purpose != string(purpose) ||
			s.body.Discarded != "" ||
			isClosed(s.body.Phase) && now.Sub(s.ChangedAt) >= closedMeetingTakeoverPeriod {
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

func isClosed(phase string) bool { return phase == string(meeting.Closed) }

// NotifyListChanged notifies devices that they should fetch the meeting list again.
func (reg *Registry) NotifyListChanged() { reg.rosterActor.notifyMeetingListChanged() }

// onSummary is called by an actor after a commit that changed its summary.
func (reg *Registry) onSummary(s StoredMeetingSummary) {
	previous := reg.summaryBody(s.MeetingID)
	if err := reg.cacheSummary(s); err == nil {
		if previous.differsForDevices(reg.summaryBody(s.MeetingID)) {
			reg.rosterActor.notifyMeetingListChanged()
		}
		select {
		case reg.summaryChanged <- struct{}{}:
		default:
		}
	}
}

func (reg *Registry) cacheSummary(s StoredMeetingSummary) error {
	e := cachedMeetingSummary{StoredMeetingSummary: s}
	if err := json.Unmarshal(s.Body, &e.body); err != nil {
		return fmt.Errorf("summary of %s: %w", s.MeetingID, err)
	}

	reg.mu.Lock()
	defer reg.mu.Unlock()

	previous := reg.summaryByMeeting[s.MeetingID].body
	interrupted := previous.Phase != e.body.Phase && isSittingInterrupted(e.body.Phase)
	if previous.Phase != "" &&
		(interrupted || countNumbersAndIssues(e.body.OfficialVersions) > countNumbersAndIssues(previous.OfficialVersions)) {
		reg.urgentChangeCount++
	}

	if previous.Phase != string(meeting.Draft) && previous.schedule() != e.body.schedule() {
		select {
		case reg.scheduleChanged <- struct{}{}:
		default:
		}
	}

	if isClosed(e.body.Phase) {
		select {
		case reg.closedMeetingChanged <- struct{}{}:
		default:
		}
	}

	for _, f := range e.body.Confidential {
		reg.options.highestSecretOrder.Store(max(reg.options.highestSecretOrder.Load(), int64(f.Secret.Order)))
	}

	reg.confidential.replace(previous, e.body)
	reg.summaryByMeeting[s.MeetingID] = e
	return nil
}

func isSittingInterrupted(phase string) bool {
	return phase == string(meeting.Paused) || phase == string(meeting.Adjourned) || isClosed(phase)
}

func countNumbersAndIssues(versions []officialSummary) (n int) {
	for _, v := range versions {
		if v.Number.Serial > 0 {
			n++
		}
		if (official.Version{State: v.State}).WasIssued() {
			n++
		}
	}

	return n
}

// HasActiveSitting reports whether any meeting is in session. A meeting that is on a break is still in session.
func (reg *Registry) HasActiveSitting() bool {
	reg.mu.Lock()
	defer reg.mu.Unlock()
	for _, s := range reg.summaryByMeeting {
		if s.body.Phase == string(meeting.Open) || s.body.Phase == string(meeting.Paused) {
			return true
		}
	}
	return false
}

// UrgentChangeCount counts the commits since Open that need a backup at once: those that paused, adjourned or closed a
// meeting, or numbered or issued a document.
func (reg *Registry) UrgentChangeCount() uint64 {
	reg.mu.Lock()
	defer reg.mu.Unlock()
	return reg.urgentChangeCount
}

func (reg *Registry) storedSummary(id string) []byte {
	reg.mu.Lock()
	defer reg.mu.Unlock()
	return reg.summaryByMeeting[id].Body
}

// unlessComrade returns "" for the default form of address.
func unlessComrade(form meeting.FormOfAddress) meeting.FormOfAddress {
	if form == meeting.Comrade {
		return ""
	}
	return form
}
