package engine

import (
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// meetingSummaryBody is a meeting's stored entry in the meeting list. It must follow from the meeting's events alone. Stored
// entries are rebuilt when a field is added; see listRowRevision.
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
	// WithUnreadEntries is meeting.State.PeopleWithUnreadEntries.
	WithUnreadEntries []meeting.PersonID `json:"with_unread_entries,omitempty"`
	// WithOpenObjections is meeting.State.SecretariesWithOpenObjections.
	WithOpenObjections []meeting.PersonID `json:"with_open_objections,omitempty"`
	// UnitInvitations maps each invited unit to the people whom it has named.
	UnitInvitations map[org.UnitID][]roster.PersonID `json:"unit_invitations,omitempty"`
	Preparers       preparers                        `json:"preparers,omitzero"`
	// Obligations is obligation.OfMeeting.
	Obligations []obligation.Obligation `json:"obligations,omitempty"`
	// AwaitedHolders is meeting.State.AwaitedHolders.
	AwaitedHolders []roster.Holder `json:"awaited_holders,omitempty"`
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
		WithUnreadEntries:  s.PeopleWithUnreadEntries(),
		WithOpenObjections: s.SecretariesWithOpenObjections(),
		UnitInvitations:    unitInvitationsOf(s),
		Preparers:          preparersOf(s),
		Obligations:        obligation.OfMeeting(id, s),
		AwaitedHolders:     s.AwaitedHolders(),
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
		if a := s.RSVPs[id]; a.IsCurrent() {
			b.RSVPByPerson[string(id)] = string(a.Reply)
		} else if s.MayRSVP(id) {
			b.RSVPByPerson[string(id)] = protocol.RSVPNone
		}
	}

	b.addConsultation(s)
	b.OfficialNotices = append(unsubmittedNoticesOf(s, b.Since), officialNoticesOf(s)...)

	out, err := encodeRow(b)
	if err != nil {
		return nil, fmt.Errorf("summary of %s: %w", id, err)
	}

	return out, nil
}

// affectsSummary reports whether an event may change the meeting's entry in the meeting list. It returns false for the
// frequent events of a running meeting. Rebuilding the entry for those events would be slow, because the cost grows
// with the number of participants.
func affectsSummary(s meeting.State, e meeting.Event) bool {
	if kind := e.Stream.Kind; kind == meeting.StreamInk || kind == meeting.StreamSealed || kind == meeting.StreamScript {
		return false
	}

	switch e.Body.(type) {
	case meeting.VoteSeatChanged, meeting.VoterParticipated, meeting.VoteCast, meeting.VotersReminded:
		return slices.ContainsFunc(s.Contents[e.Stream.Item].Votes, func(v meeting.Voting) bool {
			return v.Plan.InAdvance && v.State == meeting.AcceptingBallots
		})
	case meeting.PageShown, meeting.PresenterSet, meeting.PresenterRequested, meeting.PresenterRequestCancelled,
		meeting.FollowersRecalled, meeting.FollowersHeld,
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
	out.HasUnreadEntries = slices.Contains(b.WithUnreadEntries, meeting.PersonID(person))
	out.HasOpenObjections = slices.Contains(b.WithOpenObjections, meeting.PersonID(person))
	out.Changed = stored.ChangedAt
	out.Consultation.Answer = b.AnswerByPerson[person]

	if slices.Contains(roles, string(meeting.Secretary)) {
		return out, true
	}

	out.TakenOver = protocol.TakenOver{}
	return out, out.Phase != string(meeting.Draft) || (b.WasSubmitted && slices.Contains(roles, string(meeting.Chair)))
}

func isClosed(phase string) bool { return phase == string(meeting.Closed) }

// unlessComrade returns "" for the default form of address.
func unlessComrade(form meeting.FormOfAddress) meeting.FormOfAddress {
	if form == meeting.Comrade {
		return ""
	}
	return form
}
