package meeting_test

import (
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
)

func chairOf(ref meeting.OfficialRef) meeting.PersonID {
	if ref.Item == "beta" {
		return viceChair
	}
	return chair
}

// advanceOfficial takes the next steps of a document until it has the given state.
func (w *meetingFixture) advanceOfficial(t *testing.T, ref meeting.OfficialRef, to official.State) {
	t.Helper()
	for range 20 {
		if w.state.OfficialDocument(ref).Latest().State == to {
			return
		}

		who := secretary
		if !w.state.NextOfficialStep(who, ref, w.now).NeedsAction() {
			who = chairOf(ref)
		}
		w.mustDoTrusted(t, who, w.officialCommandFor(who, ref, w.state.NextOfficialStep(who, ref, w.now)))
	}
	t.Fatalf("%v did not become %s", ref, to)
}

func TestReopenedMeetingHasAnotherSitting(t *testing.T) { // [C58]
	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
	w.now = w.now.Add(time.Hour)
	w.mustDo(t, chair, meeting.Close{})
	wantRefusalCode(t, w, member, meeting.Reopen{}, meeting.NotAllowed)
	w.mustDo(t, secretary, meeting.Reopen{Sitting: 1})

	s := w.state
	if s.Phase != meeting.Adjourned || s.Items["gamma"].State != meeting.Suspended || s.Items["alpha"].State != meeting.Done {
		t.Errorf("phase %s, gamma %s, alpha %s", s.Phase, s.Items["gamma"].State, s.Items["alpha"].State)
	}
	if events := w.mustDo(t, chair, meeting.Reopen{}); len(events) > 0 {
		t.Errorf("reopened twice: %v", events)
	}

	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, chair, meeting.Close{Sitting: 2})
	wantRefusalCode(t, w, secretary, meeting.Reopen{Sitting: 1}, meeting.ChangedSinceRead)
}

func TestReopeningRestoresCancelledMeetingWithoutItsVotes(t *testing.T) { // [C58]
	w := newPublishedMeeting(t)
	w.mustDo(t, secretary, meeting.Cancel{Reason: "Bão"})
	w.mustDo(t, chair, meeting.Reopen{})
	if s := w.state; s.Phase != meeting.Published || s.IsCancelled() || s.Reopened.Cancellations != 1 || !s.MayRSVP(member) {
		t.Errorf("phase %s, %+v", s.Phase, s.Reopened)
	}
	if got := w.state.Contents["alpha"].Votes[0].State; got != meeting.Cancelled {
		t.Errorf("the vote is %s", got)
	}
}

func TestReopeningLiftsNoRecall(t *testing.T) { // [C58]
	for _, recall := range []meeting.RecallTime{meeting.RecallAfterMeeting, meeting.RecallAfterItem} {
		w := newOpenMeeting(t)
		for _, item := range []meeting.ItemID{"alpha", "beta"} {
			w.mustDo(t, secretary, meeting.SetDocumentHandling{Item: item, Document: "report", Handling: meeting.Handling{Recall: recall}})
		}
		w.mustDo(t, chair, meeting.Close{})

		s := w.state
		for _, e := range w.mustDo(t, secondSecretary, meeting.Reopen{}) { // this secretary may not see the item "beta"
			s = meeting.Apply(s, e)
			for _, item := range []meeting.ItemID{"alpha", "beta"} {
				if doc, _ := s.Contents[item].Document("report"); !s.IsRecalled(item, doc.Handling) {
					t.Errorf("%s: the document of %s is readable after %s", recall, item, e.Body.Kind())
				}
			}
		}
	}
}

func TestReopeningAdmitsNoGuest(t *testing.T) { // [C58]
	w := newOpenMeeting(t)
	if !w.state.MaySeeItem(invitedPerson, "alpha") {
		t.Fatal("the guest is not invited")
	}

	w.mustDo(t, chair, meeting.Close{})
	w.mustDo(t, chair, meeting.Reopen{})
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
	if w.state.MaySeeItem(invitedPerson, "alpha") {
		t.Error("the guest sees the item again")
	}

	wantRefusalCode(t, w, invitedPerson, meeting.ReadmitGuest{Person: invitedPerson}, meeting.NotAllowed)
	w.mustDo(t, secretary, meeting.ReadmitGuest{Person: invitedPerson})
	if !w.state.MaySeeItem(invitedPerson, "alpha") {
		t.Error("the guest was not admitted")
	}
}

func TestApprovedMinutesPreventReopening(t *testing.T) { // [C58]
	for _, ref := range []meeting.OfficialRef{minutesRef, {Type: official.Minutes, Item: "beta"}} {
		w := newClosedMeeting(t)
		w.advanceOfficial(t, ref, official.Submitted)
		approval := w.officialCommandFor(chairOf(ref), ref, official.StepApprove)
		w.mustDo(t, secretary, meeting.Reopen{})
		if _, err := w.doTrusted(chairOf(ref), approval); refusalCode(err) != meeting.BadState {
			t.Errorf("%v was approved in a reopened meeting: %v", ref, err)
		}

		w.mustDo(t, chair, meeting.Close{})
		w.mustDoTrusted(t, chairOf(ref), approval)
		wantRefusalCode(t, w, secretary, meeting.Reopen{}, meeting.MinutesApproved)
	}
}

func TestReopeningKeepsIssuedDocuments(t *testing.T) { // [C58]
	w := newOpenMeeting(t)
	w.openWithPlan(t, "decided", newVotePlan(poll.NamesShownLive))
	w.castAndAnnounce(t, "decided", 0, 0, 0)
	w.mustDo(t, chair, meeting.Close{})

	protocol := w.state.OfficialRefOfVote(official.VoteProtocol, "alpha", "decided")
	refs := []meeting.OfficialRef{protocol, {Type: official.Notice, Item: "beta"}}
	for _, ref := range refs {
		w.advanceOfficial(t, ref, official.Issued)
	}

	readable := len(w.state.ReadableOfficialVersions(viceChair))
	w.mustDo(t, secretary, meeting.Reopen{})
	for _, ref := range refs {
		if !slices.Contains(w.state.OfficialRefs(), ref) || len(w.state.ReadableOfficialVersions(viceChair)) != readable {
			t.Errorf("%v is gone", ref)
		}
	}

	w.mustDo(t, chair, meeting.OpenSitting{})
	wantRefusalCode(t, w, chair, meeting.AnnulVote{Item: "alpha", Vote: "decided", Reason: "Nhầm"}, meeting.InUse)
	wantRefusalCode(t, w, secretary, meeting.SetAudience{ID: "beta"}, meeting.InUse)
}
