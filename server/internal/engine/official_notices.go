package engine

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// How long the meeting list marks an issued document as new, and mentions a needed one that was never submitted.
const (
	issuedNoticePeriod      = 7 * 24 * time.Hour
	unsubmittedNoticePeriod = 14 * 24 * time.Hour
)

// officialNotices holds the notices about one document in a meeting's summary.
type officialNotices struct {
	meeting.OfficialRef
	Groups []officialNoticeGroup `json:"groups,omitempty"`
	// Unsigned has what meeting.DepartedSigner needs of a submitted or approved version. NewSigner is then the notice that the secretaries
	// get in place of their usual one, if a signer has left.
	Unsigned  official.Version    `json:"unsigned,omitzero"`
	NewSigner officialNoticeGroup `json:"new_signer,omitzero"`
}

// officialNoticeGroup is a notice and the people who get it, sorted.
type officialNoticeGroup struct {
	Notice protocol.OfficialNotice `json:"notice"`
	People []meeting.PersonID      `json:"people"`
}

// officialNoticesOf returns the next steps of participants, signers and recipients. A summary must not depend on the clock, so the steps
// are those before any deadline, and officialNoticesFor removes the expired ones.
func officialNoticesOf(s meeting.State) (out []officialNotices) {
	for _, ref := range s.RecordedOfficialRefs() {
		doc := s.OfficialDocument(ref)
		if len(doc.Versions) == 0 {
			continue
		}

		peopleByStep := map[official.Step][]meeting.PersonID{}
		people := slices.Collect(maps.Keys(s.People))
		for _, v := range doc.Versions {
			people = append(append(people, v.Readers...), v.Signers.Secretary.Person, v.Signers.Chair.Person)
		}

		slices.Sort(people)
		for _, who := range slices.Compact(people) {
			step := s.NextOfficialStep(who, ref, time.Time{})
			waitsOutsideMeeting := step == official.StepWait && !s.MaySeeMeeting(who)
			if step.NeedsAction() || step == official.StepRead || waitsOutsideMeeting {
				peopleByStep[step] = append(peopleByStep[step], who)
			}
		}

		entry := officialNotices{OfficialRef: ref}
		entry.addSigners(s)
		for _, step := range slices.Sorted(maps.Keys(peopleByStep)) {
			entry.Groups = append(entry.Groups, officialNoticeGroup{newOfficialNotice(s, ref, step), peopleByStep[step]})
		}

		out = append(out, entry)
	}

	return out
}

func (n *officialNotices) addSigners(s meeting.State) {
	v := s.OfficialDocument(n.OfficialRef).Latest()
	if v.State != official.Submitted && v.State != official.Approved {
		return
	}

	n.Unsigned = official.Version{State: v.State, Signers: v.Signers, Number: v.Number, Scan: v.Scan, IsImported: v.IsImported}
	n.Unsigned.Issuing = org.Issuing{Signer: v.Issuing.Signer, Capacity: v.Issuing.Capacity}
	n.NewSigner.Notice = newOfficialNotice(s, n.OfficialRef, official.StepNewSigner)
	for _, who := range slices.Sorted(maps.Keys(s.People)) {
		if s.OfficialViewer(who, n.OfficialRef).IsSecretary && s.NextOfficialStep(who, n.OfficialRef, time.Time{}) != official.StepNone {
			n.NewSigner.People = append(n.NewSigner.People, who)
		}
	}
}

// unsubmittedNoticesOf returns the notices about the documents that a closed meeting needs and nobody has submitted.
func unsubmittedNoticesOf(s meeting.State, closedAt time.Time) (out []officialNotices) {
	if s.Phase != meeting.Closed || closedAt.IsZero() {
		return nil
	}

	people := slices.Sorted(maps.Keys(s.People))
	for _, ref := range s.OfficialRefs() {
		if len(s.OfficialDocument(ref).Versions) > 0 || !s.NeedsOfficial(ref) {
			continue
		}

		var g officialNoticeGroup // everybody who must act has the same step
		for _, who := range people {
			if step := s.NextOfficialStep(who, ref, time.Time{}); step.NeedsAction() {
				g.Notice = newOfficialNotice(s, ref, step)
				g.People = append(g.People, who)
			}
		}

		if g.Notice.Step == official.StepSubmit {
			g.Notice.Until = closedAt.Add(unsubmittedNoticePeriod)
		}

		out = append(out, officialNotices{OfficialRef: ref, Groups: []officialNoticeGroup{g}})
	}

	return out
}

func newOfficialNotice(s meeting.State, ref meeting.OfficialRef, step official.Step) protocol.OfficialNotice {
	doc := s.OfficialDocument(ref)
	v := doc.Latest()
	until := time.Time{}
	switch step {
	case official.StepComment:
		until = v.CommentsUntil
	case official.StepRead:
		v, _ = doc.InForce()
		until = v.AnnouncedAt().Add(issuedNoticePeriod)
	}

	var subject, itemNumber, hash string
	if ref.Item == "" {
		subject = s.OfficialSubject(ref, v)
	} else {
		itemNumber = s.ItemNumber(ref.Item)
	}

	if step != official.StepSubmit {
		hash = v.LatestFile().Hash
	}

	return protocol.OfficialNotice{
		Kind:       ref.Type,
		Item:       string(ref.Item),
		Key:        ref.Key,
		Subject:    subject,
		ItemNumber: itemNumber,
		Step:       step,
		State:      v.State,
		Returned:   !v.Returned.At.IsZero(),
		Number:     v.Number,
		Symbol:     v.Issuing.Symbol,
		Hash:       hash,
		Scan:       protocol.ScanStateOf(v),
		Until:      until,
	}
}

// officialNoticesFor returns the notices that a person has at the given time, given who is in office today.
func (b meetingSummaryBody) officialNoticesFor(
	person string,
	room roster.State,
	today org.Date,
	now time.Time,
) (out []protocol.OfficialNotice) {
	who := meeting.PersonID(person)
	for _, doc := range b.OfficialNotices {
		hasLeft := room.StandingOn(who, today).HasLeft
		_, hasDepartedSigner := meeting.DepartedSigner(doc.Unsigned, b.Body, room, today)
		if hasDepartedSigner && !hasLeft && slices.Contains(doc.NewSigner.People, who) {
			out = append(out, doc.NewSigner.Notice)
			continue
		}

		for _, g := range doc.Groups {
			_, gets := slices.BinarySearch(g.People, who)
			if gets && meeting.StepOnDay(g.Notice.Step, false, hasLeft, hasDepartedSigner) == g.Notice.Step {
				out = append(out, g.Notice)
			}
		}
	}

	return slices.DeleteFunc(out, func(n protocol.OfficialNotice) bool { return n.Step != official.StepRead && n.HasExpired(now) })
}

// Received returns the value of protocol.Meetings.Received for a person.
func (c *Catalog) Received(person string) (out []protocol.MeetingSummary) {
	for id, s := range c.all() {
		if _, isListed := s.body.summaryForPerson(person, s.StoredMeetingSummary); isListed {
			continue
		}

		if notices := s.body.officialNoticesFor(person, c.room(), org.DateOf(c.clock.Earliest()), time.Time{}); len(notices) > 0 {
			out = append(out, protocol.MeetingSummary{
				ID:       id,
				Title:    s.body.Title,
				Starts:   s.body.Starts,
				Official: notices,
			})
		}
	}

	slices.SortFunc(out, func(a, b protocol.MeetingSummary) int {
		return cmp.Or(b.Starts.Compare(a.Starts), cmp.Compare(a.ID, b.ID))
	})
	return out[:min(len(out), protocol.MaxReceived)]
}
