package engine

import (
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// How long the meeting list mentions an issued document, and minutes that were never submitted.
const (
	issuedNoticePeriod      = 7 * 24 * time.Hour
	unsubmittedNoticePeriod = 14 * 24 * time.Hour
)

// officialNotices holds the notices about one submitted document in a meeting's summary.
type officialNotices struct {
	meeting.OfficialRef
	Groups []officialNoticeGroup `json:"groups,omitempty"`
}

// officialNoticeGroup is a notice and the people who get it, sorted.
type officialNoticeGroup struct {
	Notice protocol.OfficialNotice `json:"notice"`
	People []meeting.PersonID      `json:"people"`
}

// officialNoticesOf returns the next steps of all participants. A summary must not depend on the clock, so the steps
// are those before any deadline, and officialNoticesFor removes the expired ones.
func officialNoticesOf(s meeting.State) (out []officialNotices) {
	for _, ref := range s.OfficialRefs() {
		doc := s.OfficialDocument(ref)
		if len(doc.Versions) == 0 {
			continue
		}
		peopleByStep := map[official.Step][]meeting.PersonID{}
		for _, who := range slices.Sorted(maps.Keys(s.People)) {
			if step := s.NextOfficialStep(who, ref, time.Time{}); step.NeedsAction() || step == official.StepRead {
				peopleByStep[step] = append(peopleByStep[step], who)
			}
		}
		entry := officialNotices{OfficialRef: ref}
		for _, step := range slices.Sorted(maps.Keys(peopleByStep)) {
			entry.Groups = append(entry.Groups, officialNoticeGroup{newOfficialNotice(ref, doc, step), peopleByStep[step]})
		}
		out = append(out, entry)
	}
	return out
}

// conclusionNoticesOf returns the notices for chairs whose approval a conclusion lacks, in minutes that were never
// submitted. officialNoticesOf covers the other minutes.
func conclusionNoticesOf(s meeting.State, closedAt time.Time) (out []officialNoticeGroup) {
	for _, ref := range s.OfficialRefs() {
		if s.Phase != meeting.Closed || ref.Type != official.Minutes || len(s.OfficialDocument(ref).Versions) > 0 {
			continue
		}
		chairs := slices.DeleteFunc(slices.Sorted(maps.Keys(s.People)), func(who meeting.PersonID) bool {
			return s.NextOfficialStep(who, ref, time.Time{}) != official.StepConclude
		})
		if len(chairs) > 0 {
			notice := protocol.OfficialNotice{Kind: ref.Type, Item: string(ref.Item), Step: official.StepConclude, Until: closedAt.Add(unsubmittedNoticePeriod)}
			out = append(out, officialNoticeGroup{notice, chairs})
		}
	}
	return out
}

func newOfficialNotice(ref meeting.OfficialRef, doc official.Document, step official.Step) protocol.OfficialNotice {
	v, until := doc.Latest(), time.Time{}
	switch step {
	case official.StepComment:
		until = v.CommentsUntil
	case official.StepRead:
		v, _ = doc.InForce()
		until = v.Issued.At.Add(issuedNoticePeriod)
	}
	return protocol.OfficialNotice{Kind: ref.Type, Item: string(ref.Item), Step: step, State: v.State, Returned: !v.Returned.At.IsZero(),
		Number: v.Number, Symbol: v.Symbol, Until: until}
}

// officialNoticesFor returns the notices that a person has at the given time.
func (b meetingSummaryBody) officialNoticesFor(person string, now time.Time) (out []protocol.OfficialNotice) {
	hasMinutes, groups, minutes := false, slices.Clip(b.ConclusionNotices), official.Minutes
	if b.Purpose == string(meeting.ForOpinions) {
		minutes = official.OpinionSummary // it takes the place of the minutes
	}
	for _, doc := range b.OfficialNotices {
		hasMinutes = hasMinutes || doc.OfficialRef == meeting.OfficialRef{Type: minutes}
		groups = append(groups, doc.Groups...)
	}
	for _, g := range groups {
		if _, gets := slices.BinarySearch(g.People, meeting.PersonID(person)); gets {
			out = append(out, g.Notice)
		}
	}
	if !hasMinutes && isClosed(b.Phase) && !b.Since.IsZero() && slices.Contains(b.RolesByPerson[person], string(meeting.Secretary)) {
		out = slices.Insert(out, 0, protocol.OfficialNotice{Kind: minutes, Step: official.StepSubmit, Until: b.Since.Add(unsubmittedNoticePeriod)})
	}
	return slices.DeleteFunc(out, func(n protocol.OfficialNotice) bool { return n.HasExpired(now) })
}
