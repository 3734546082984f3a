package meeting

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
)

// This file implements rules [C61] and [C62] of the specification: who may approve, and how a secretary enters an approval on paper.

// MayApprove reports whether a person has the power to approve what belongs to an item, or to the whole meeting if item is "".
// That is a chair who sees it. A chair without an account has it only if no such chair has one, and a chair who is also a secretary only
// if all of them are. So a secretary gains nothing by inventing a second chair, or by making herself one.
func (s State) MayApprove(who PersonID, item ItemID) bool {
	isReadingChair := func(id PersonID) bool {
		return s.People[id].HasRole(Chair) && (item == "" || s.MaySeeItem(id, item)) && !s.hasHandedOver(id, item)
	}
	comesFirst := func(p Participant) bool {
		return isReadingChair(p.Person) && approverRank(p) < approverRank(s.People[who])
	}
	return isReadingChair(who) && s.firstByPrecedence(comesFirst) == ""
}

// approverRank is lower for the chairs whose approval depends less on a secretary's word.
func approverRank(p Participant) int {
	switch {
	case p.HasRole(Secretary):
		return 2
	case p.HasNoAccount:
		return 1
	}
	return 0
}

// checkChairsKeepPower refuses a command with which somebody who may not approve takes that power from a chair, after the meeting has
// decided something or a sitting has ended. It protects the chairs who had the role before that and are still on the roster: each of them
// for the meeting, and the last one for an item that has proceedings.
func (d *decision) checkChairsKeepPower() error {
	s := d.state
	if d.actor.IsServer || !slices.ContainsFunc(d.events, changesRolesOrAudience) || !s.hasResultOrEndedSitting() {
		return nil
	}

	chairs := slices.DeleteFunc(s.chairsWithOwnAccount(), func(who PersonID) bool {
		return s.People[who].IsChairByRecord || s.People[who].IsLateChair || d.isOutOfTerm(who)
	})
	after := d.stateAfterEvents()
	remaining := after.chairsWithOwnAccount()
	isRemoved := func(who PersonID) bool { return !slices.Contains(remaining, who) }
	if slices.ContainsFunc(chairs, isRemoved) && !s.MayApprove(d.actor.Person, "") {
		return newRefusal(InUse, "approver")
	}

	for _, item := range s.Agenda {
		hasChair := func(s State) bool {
			return slices.ContainsFunc(chairs, func(who PersonID) bool { return s.MaySeeItem(who, item) })
		}
		_, isKept := after.Items[item]
		if isKept && hasChair(s) && !hasChair(after) && s.HasProceedings(item) && !s.MayApprove(d.actor.Person, item) {
			return newRefusal(InUse, "approver")
		}
	}

	return nil
}

func changesRolesOrAudience(e Event) bool {
	switch e.Body.(type) {
	case ParticipantSet, ParticipantRemoved, AudienceSet:
		return true
	}
	return false
}

// hasResultOrEndedSitting reports whether a sitting has ever ended, a result was announced, or a conclusion was approved.
func (s State) hasResultOrEndedSitting() bool {
	if len(s.Sittings) == 0 {
		return false
	}

	hasApprovedConclusion := func(item ItemID) bool {
		c, _ := s.Contents[item].Conclusion()
		return !c.ApprovedAt.IsZero()
	}
	hasEnded := !s.Sittings[0].Ended.IsZero() || s.WasReopened()
	return hasEnded || s.hasVote(Voting.WasAnnounced) || slices.ContainsFunc(s.Agenda, hasApprovedConclusion)
}

// chairsWithOwnAccount returns, sorted, the chairs who have an account and are not secretaries.
func (s State) chairsWithOwnAccount() (out []PersonID) {
	for who, p := range s.People {
		if p.HasRole(Chair) && approverRank(p) == 0 {
			out = append(out, who)
		}
	}
	return sortedPeople(out)
}

// Approvers lists, by precedence, who may approve what submitter has submitted. item is as in MayApprove.
func (s State) Approvers(item ItemID, submitter PersonID) []Participant {
	out := slices.DeleteFunc(slices.Collect(maps.Values(s.People)), func(p Participant) bool {
		return p.Person == submitter || !s.MayApprove(p.Person, item)
	})
	slices.SortStableFunc(out, compareByPrecedence)
	return out
}

// requireApprover checks that the actor's submission has an approver.
func (d *decision) requireApprover(item ItemID) error {
	switch {
	case len(d.state.Approvers(item, d.actor.Person)) > 0:
		return nil
	case d.state.MayApprove(d.actor.Person, item):
		return newRefusal(OwnSubmission, "approver")
	}
	return newRefusal(NoChair, "audience")
}

// checkApproval checks the approval of a submission: the actor's own or, unless onPaperBy is "", the one that a secretary enters.
func (d *decision) checkApproval(item ItemID, submitted official.Action, onPaperBy PersonID) error {
	approver := cmp.Or(onPaperBy, d.actor.Person)
	switch {
	case onPaperBy == d.actor.Person, !d.state.MayApprove(approver, item):
		return newRefusal(MayNotApprove, "approver")
	case approver == submitted.By:
		return newRefusal(OwnSubmission, "approver")
	}
	return cmp.Or(d.checkWithinTerm(approver), d.checkPaperEvidence(submitted, onPaperBy))
}

// OfficialApprovers lists who may approve a submitted version. The signer of an invitation need not take part in the meeting, and then
// has only an ID and a name.
func (s State) OfficialApprovers(ref OfficialRef, v official.Version) []Participant {
	if ref.Type != official.Invitation {
		return s.Approvers(s.RestrictedItemOf(ref), v.Submitted.By)
	}

	signer := s.People[v.Signers.Chair.Person]
	signer.Person = v.Signers.Chair.Person
	signer.Name = v.Signers.Chair.Name
	return []Participant{signer}
}

// requireOfficialApprover is requireApprover for a document. Every invitation has a signer.
func (o officialDecision) requireOfficialApprover() error {
	if o.ref.Type == official.Invitation {
		return nil
	}
	return o.requireApprover(o.state.RestrictedItemOf(o.ref))
}

// checkOfficialApproval is checkApproval for a document.
func (o officialDecision) checkOfficialApproval(onPaperBy PersonID) error {
	switch {
	case o.ref.Type != official.Invitation:
		return o.checkApproval(o.state.RestrictedItemOf(o.ref), o.version.Submitted, onPaperBy)
	case onPaperBy == o.actor.Person, cmp.Or(onPaperBy, o.actor.Person) != o.version.Signers.Chair.Person:
		return newRefusal(MayNotApprove, "signer")
	}
	return o.checkPaperEvidence(o.version.Submitted, onPaperBy)
}

func (d *decision) checkPaperEvidence(submitted official.Action, onPaperBy PersonID) error {
	switch {
	case onPaperBy == "":
		return nil
	case d.source.Evidence != entry.Paper:
		return newRefusal(Invalid, "entry.evidence")
	case !d.source.At.IsZero() && org.DateOf(d.source.At) < org.DateOf(submitted.At):
		return newRefusal(ApprovedBeforeSubmission, "entry.at")
	}
	return nil
}

// paperApproval returns what an event states about an approval. It is zero if onPaperBy is "".
func (d *decision) paperApproval(onPaperBy PersonID) official.PaperApproval {
	if onPaperBy == "" {
		return official.PaperApproval{}
	}
	return official.PaperApproval{Approver: onPaperBy, At: d.source.At}
}

// pollApprovalSubject is the subject of the entry for a leader's approval of a poll.
const pollApprovalSubject = "poll"

// ApprovalSubject returns the subject of the entry for the approval of a version.
func ApprovalSubject(t official.Target) string {
	return string(t.Type) + "/" + strconv.Itoa(t.Version) + "/" + t.Key
}

// ApprovedVersion returns the version that an entry of secretariat.FactApproval is about. ok is false for the approval of a poll.
func (s State) ApprovedVersion(item ItemID, subject string) (v OfficialVersion, ok bool) {
	kind, rest, _ := strings.Cut(subject, "/")
	digits, key, _ := strings.Cut(rest, "/")
	number, _ := strconv.Atoi(digits)

	v.Ref = OfficialRef{Type: official.Kind(kind), Item: item, Key: key}
	v.Version, ok = s.OfficialDocument(v.Ref).Version(number)
	return v, ok
}

// IsApprovalDenied reports whether the approver of a version has objected to the entry of their approval on paper. No answer can replace an
// approval, so such a version is not issued. It needs the secretaries' stream of the document's item.
func (s State) IsApprovalDenied(ref OfficialRef, version int) bool {
	subject := ApprovalSubject(official.Target{Type: ref.Type, Key: ref.Key, Version: version})
	return slices.ContainsFunc(s.Secretariat[ref.Item].Objections, func(x secretariat.Objection) bool {
		return x.Fact == secretariat.FactApproval && x.Subject == subject
	})
}

// denyConclusions takes back the approval of the conclusions that were approved with a version, unless that has been issued.
func (d *decision) denyConclusions(item ItemID, subject string) {
	v, isDocument := d.state.ApprovedVersion(item, subject)
	if !isDocument || v.WasIssued() {
		return
	}

	for _, id := range d.state.ItemsConcludedIn(v.Ref) {
		c, number := d.state.Contents[id].Conclusion()
		wasApprovedWithIt := c.ApprovalEnteredBy != "" && c.ApprovedAt.Equal(v.Approved.At)
		if wasApprovedWithIt && d.state.MaySeeItem(d.actor.Person, id) {
			d.emit(id, ConclusionApprovalDenied{Number: number})
		}
	}
}

// awaitsPaperApproval reports whether a submitted document can be approved only on paper, because no approver has an account.
func (s State) awaitsPaperApproval(who PersonID, ref OfficialRef) bool {
	v := s.OfficialDocument(ref).Latest()
	if v.State != official.Submitted || !s.People[who].HasRole(Secretary) {
		return false
	}

	approvers := s.OfficialApprovers(ref, v)
	return len(approvers) > 0 && !slices.ContainsFunc(approvers, func(p Participant) bool { return !p.HasNoAccount })
}

// Approver returns the leader who approved the poll, and when.
func (c Consultation) Approver() (PersonID, time.Time) {
	approval := cmp.Or(c.OnPaper, c.Sent)
	return approval.By, approval.At
}
