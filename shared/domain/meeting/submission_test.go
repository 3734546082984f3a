package meeting_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

var submitterCommandKinds = []string{meeting.Submit{}.Kind(), meeting.WithdrawSubmission{}.Kind()}

// requestSubmissions requests documents for two items. The delegate is asked for "alpha" and submits the file "p1"; the
// member is asked for "gamma" and submits nothing.
func requestSubmissions(t testing.TB, w *meetingFixture) {
	t.Helper()
	w.mustDo(t, secretary, meeting.RequestSubmission{Item: "alpha", From: delegate, Due: "2026-11-20"})
	w.mustDo(t, secretary, meeting.RequestSubmission{Item: "gamma", From: member, Due: "2026-11-20"})
	w.mustDo(t, delegate, submit("p1", "c"))
}

func submit(id secretariat.SubmissionID, content string) meeting.Submit {
	return meeting.Submit{Item: "alpha", Submission: id, Hash: fakeHash(content), Name: content + ".docx", Pages: 2, Bytes: 10}
}

// sampleSubmissionCommands returns one valid command of each submission kind.
func sampleSubmissionCommands() []meeting.Command {
	return []meeting.Command{
		meeting.RequestSubmission{Item: "alpha", From: member, Due: "2026-11-20"},
		meeting.RemindSubmitter{Item: "gamma"},
		submit("p2", "d"),
		meeting.WithdrawSubmission{Item: "alpha", Submission: "p1"},
		meeting.AcceptSubmission{Item: "alpha", Submission: "p1", Document: "draft", Title: "Tờ trình"},
		meeting.ReturnSubmission{Item: "alpha", Submission: "p1", Text: "Thiếu phụ lục 2"},
	}
}

func submissionState(w *meetingFixture, id secretariat.SubmissionID) secretariat.SubmissionState {
	p, _ := w.state.Secretariat["alpha"].Submissions.Find(id)
	return p.State
}

// In a draft meeting, a document goes through every step: requested, overdue, submitted, returned with a comment,
// resubmitted, accepted, then accepted again as the next version.
func TestSubmissionLifecycle(t *testing.T) { // [C34]
	w := newDraftMeeting(t)
	wantRefusal(t, w, delegate, submit("p1", "c"), meeting.NotFound) // not requested
	w.mustDo(t, secretary, meeting.RequestSubmission{Item: "alpha", From: delegate, Due: "2026-11-20"})
	if !w.state.AwaitsSubmission("alpha") || w.state.MaySeeMeeting(delegate) {
		t.Fatal("he is not waited for, or sees the draft")
	}

	w.mustDo(t, secondSecretary, meeting.RemindSubmitter{Item: "alpha"})
	if again := w.mustDo(t, secretary, meeting.RemindSubmitter{Item: "alpha"}); len(again) != 0 {
		t.Error("two secretaries remind him twice")
	}

	w.mustDo(t, delegate, submit("p1", "c"))
	for _, again := range []meeting.Command{submit("p1", "c"), submit("p1b", "c")} {
		if events := w.mustDo(t, delegate, again); len(events) != 0 {
			t.Errorf("sent twice: %+v", events)
		}
	}

	if w.state.AwaitsSubmission("alpha") || len(w.mustDo(t, secretary, meeting.RemindSubmitter{Item: "alpha"})) != 0 {
		t.Error("he is waited for after he has handed in")
	}

	wantRefusal(t, w, secretary, meeting.ReturnSubmission{Item: "alpha", Submission: "p1"}, meeting.NeedsReason)
	w.mustDo(t, secretary, meeting.ReturnSubmission{Item: "alpha", Submission: "p1", Text: "Thiếu phụ lục 2"})

	p, _ := w.state.Secretariat["alpha"].Submissions.Find("p1")
	if p.ReturnReason != "Thiếu phụ lục 2" || p.ResolvedBy != secretary || !w.state.AwaitsSubmission("alpha") {
		t.Errorf("returned: %+v", p)
	}

	// the other secretary was first
	wantRefusal(t, w, secondSecretary, meeting.AcceptSubmission{Item: "alpha", Submission: "p1", Document: "new"}, meeting.BadState)

	w.mustDo(t, delegate, submit("p2", "d"))
	accept := meeting.AcceptSubmission{Item: "alpha", Submission: "p2", Document: "new", Title: "Tờ trình 112", Type: "Tờ trình"}
	w.mustDo(t, secretary, accept)
	if again := w.mustDo(t, secondSecretary, accept); len(again) != 0 {
		t.Error("approved twice")
	}

	wantRefusal(t, w, delegate, meeting.WithdrawSubmission{Item: "alpha", Submission: "p2"}, meeting.BadState)
	w.mustDo(t, delegate, submit("p3", "e"))
	w.mustDo(t, secondSecretary, meeting.AcceptSubmission{Item: "alpha", Submission: "p3", Document: "new"})

	doc, _ := w.state.Contents["alpha"].Document("new")
	if len(doc.Versions) != 2 ||
		doc.Title != "Tờ trình 112" ||
		doc.Versions[0].Hash != fakeHash("d") ||
		doc.LatestVersion().Hash != fakeHash("e") ||
		doc.LatestVersion().Name != "e.docx" {
		t.Errorf("%+v", doc)
	}
}

// Only the submitter and the item's secretaries can read an unaccepted submission.
func TestSubmissionVisibility(t *testing.T) { // [A8a]
	w := newDraftMeeting(t)
	// restricted; the delegate is not in the audience
	w.mustDo(t, secretary, meeting.RequestSubmission{Item: "beta", From: delegate, Due: "2026-11-20"})
	in := submit("p1", "c")
	in.Item = "beta"
	w.mustDo(t, delegate, in)

	readers := func() (out string) {
		for _, who := range allPeople {
			if _, ok := w.state.FindSubmission(who, "beta", in.Hash); ok {
				out += string(who) + " "
			}
		}
		return out
	}

	want := func(when, who string) {
		t.Helper()
		if got := readers(); got != who {
			t.Errorf("%s: %s, want %s", when, got, who)
		}
	}

	want("a draft", "secretary delegate ")
	w.mustDo(t, secretary, meeting.Publish{})
	want("published", "secretary delegate ")
	w.mustDo(t, secretary, meeting.RemoveParticipant{Person: delegate})
	want("he takes part no more", "secretary ")
	wantRefusal(t, w, delegate, submit("p2", "d"), meeting.NotFound)
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: participants()[4]})
	want("he is back", "secretary delegate ")
	w.mustDo(t, delegate, meeting.WithdrawSubmission{Item: "beta", Submission: "p1"})
	want("taken back", "delegate ")
	w.mustDo(t, secretary, meeting.RequestSubmission{Item: "beta", From: member, Due: "2026-11-20"})
	want("another one prepares it", "")
}

func TestSubmissionRefusedAfterItemEnds(t *testing.T) { // [C34]
	w := newDraftMeeting(t)
	requestSubmissions(t, w)
	w.mustDo(t, secretary, meeting.RemoveItem{ID: "alpha"})
	wantRefusal(t, w, delegate, submit("p2", "d"), meeting.NotFound)
	w.mustDo(t, secretary, meeting.RestoreItem{ID: "alpha"})
	w.mustDo(t, delegate, submit("p2", "d"))
	w.mustDo(t, secretary, meeting.Publish{})
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, delegate, submit("p3", "e"))
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Withdrawn, Reason: "Chưa đủ hồ sơ"})
	wantRefusal(t, w, delegate, submit("p4", "f"), meeting.BadState)
	wantRefusal(t, w, secretary, meeting.RequestSubmission{Item: "alpha", From: member, Due: "2026-11-20"}, meeting.BadState)
	if w.state.AwaitsSubmission("alpha") || !w.state.AwaitsSubmission("gamma") {
		t.Error("who is waited for")
	}

	w.mustDo(t, chair, meeting.Close{})
	wantRefusal(
		t,
		w,
		member,
		meeting.Submit{Item: "gamma", Submission: "p1", Hash: fakeHash("c"), Name: "c.pdf", Pages: 2, Bytes: 10},
		meeting.BadState,
	)

	if w.state.AwaitsSubmission("gamma") {
		t.Error("he is waited for after the close")
	}
}

func TestSubmissionLimits(t *testing.T) { // [C34] [L1]
	w := newDraftMeeting(t)
	requestSubmissions(t, w)
	for name, c := range map[string]meeting.Command{
		"no day":   meeting.RequestSubmission{Item: "alpha", From: member, Due: "20/11/2026"},
		"no id":    submit("", "d"),
		"a speech": meeting.ReturnSubmission{Item: "alpha", Submission: "p1", Text: strings.Repeat("ế", secretariat.MaxReturnText+1)},
	} {
		who := secretary
		if _, his := c.(meeting.Submit); his {
			who = delegate
		}
		if _, err := w.do(who, c); refusalCode(err) != meeting.Invalid {
			t.Errorf("%s: %v", name, err)
		}
	}

	wantRefusal(t, w, secretary, meeting.RequestSubmission{Item: "alpha", From: meetingProjector, Due: "2026-11-20"}, meeting.NotFound)
	for n := range secretariat.MaxSubmissions - 1 {
		c := submit(secretariat.SubmissionID(fmt.Sprint("n", n)), "d")
		c.Name = fmt.Sprint(n, ".pdf")
		w.mustDo(t, delegate, c)
	}

	wantRefusal(t, w, delegate, submit("more", "e"), meeting.TooMany)
	w.mustDo(t, secretary, meeting.ReturnSubmission{Item: "alpha", Submission: "p1", Text: "Thiếu"})
	w.mustDo(t, delegate, submit("more", "e"))
	if submissionState(w, "p1") != secretariat.Returned {
		t.Error("the word on it is lost")
	}
}

func TestAttachedDocumentSatisfiesSubmissionRequest(t *testing.T) {
	w := newDraftMeeting(t)
	requestSubmissions(t, w)
	w.now = w.now.Add(time.Hour)

	w.mustDo(t, secretary, meeting.AttachDocument{
		Item:     "gamma",
		Document: "mail",
		Hash:     fakeHash("a"),
		Name:     "a.pdf",
		Pages:    5,
		Bytes:    100,
	})

	if w.state.AwaitsSubmission("gamma") {
		t.Error("he is still waited for")
	}
}

func TestUnacceptedSubmissionsStayInSecretariatStream(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		runRandomCommands(
			rt,
			t,
			func(_ *meetingFixture, before meeting.State, who meeting.PersonID, c meeting.Command, events []meeting.Event, _ error) {
				for _, e := range events {
					in, ok := e.Body.(meeting.Submitted)
					if ok && (e.Stream.Kind != meeting.StreamSecretariat || e.Item == "" || !before.IsSubmitter(who, e.Item)) {
						rt.Fatalf("%s by %s: %+v", c.Kind(), who, in)
					}
				}
			},
		)
	})
}
