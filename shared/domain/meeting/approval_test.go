package meeting_test

import (
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
)

var onPaper = meeting.Entered{Entry: entry.Source{Evidence: entry.Paper}}

func approveOnPaper(ref meeting.OfficialRef, approver meeting.PersonID) meeting.ApproveOfficial {
	c := approveCommand(ref, 1)
	c.Entered = onPaper
	c.OnPaperBy = approver
	return c
}

func (w *meetingFixture) wantTrusted(t *testing.T, want meeting.Code, who meeting.PersonID, c meeting.Command) {
	t.Helper()
	if _, err := w.doTrusted(who, c); refusalCode(err) != want {
		t.Fatalf("%s by %s: error %v, want %q", c.Kind(), who, err, want)
	}
}

func (w *meetingFixture) setRoles(who meeting.PersonID, roles ...meeting.Role) {
	p := w.state.People[who]
	p.Roles = roles
	w.state = meeting.Apply(w.state, meeting.Event{Stream: meeting.MeetingStream(), Body: meeting.ParticipantSet{Participant: p}})
}

func TestSecretaryGainsNothingAsASecondChair(t *testing.T) { // [C61]
	w := newClosedMeeting(t)
	w.setRoles(secretary, meeting.Chair, meeting.Secretary)
	w.mustDoTrusted(t, secondSecretary, submitCommand(noticeRef, 1))
	w.wantTrusted(t, meeting.MayNotApprove, secretary, approveCommand(noticeRef, 1))
	w.wantTrusted(t, meeting.MayNotApprove, secondSecretary, approveOnPaper(noticeRef, secretary))
	if step := w.state.NextOfficialStep(secretary, noticeRef, w.now); step != official.StepWait {
		t.Errorf("her next step is %q", step)
	}
}

func TestSoleChairDoesNotApproveTheirOwnSubmission(t *testing.T) { // [C61] [O2]
	w := newClosedMeeting(t)
	w.setRoles(secretary, meeting.Chair, meeting.Secretary)
	w.mustDoTrusted(t, secretary, submitCommand(noticeRef, 1))
	for _, who := range []meeting.PersonID{chair, viceChair, secondSecretary} {
		w.setRoles(who)
	}

	w.wantTrusted(t, meeting.OwnSubmission, secretary, approveCommand(noticeRef, 1))
	w.wantTrusted(t, meeting.OwnSubmission, secretary, submitCommand(minutesRef, 1))

	w.mustDo(t, secretary, meeting.SetParticipant{Participant: w.state.People[member].WithRole(meeting.Secretary)})
	w.mustDoTrusted(t, member, submitCommand(noticeRef, 1))
	w.mustDoTrusted(t, secretary, approveCommand(noticeRef, 1))
}

func TestApprovalOnPaper(t *testing.T) { // [C62] [O6]
	w := newClosedMeeting(t)
	w.mustDo(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: "Thống nhất"})
	w.mustDoTrusted(t, secretary, submitCommand(minutesRef, 1))
	happened := w.now.Add(24 * time.Hour)
	w.now = w.now.Add(72 * time.Hour)

	approve := approveOnPaper(minutesRef, chair)
	approve.Entry.At = happened
	approve.Concluded = []meeting.ItemID{"alpha"}
	refuse := func(want meeting.Code, change func(*meeting.ApproveOfficial)) {
		t.Helper()
		c := approve
		change(&c)
		w.wantTrusted(t, want, secretary, c)
	}
	refuse(meeting.MayNotApprove, func(c *meeting.ApproveOfficial) { c.OnPaperBy = secretary })
	refuse(meeting.MayNotApprove, func(c *meeting.ApproveOfficial) { c.OnPaperBy = member })
	refuse(meeting.ChangedSinceRead, func(c *meeting.ApproveOfficial) { c.Hash = fakeHash("2") })
	refuse(meeting.ChangedSinceRead, func(c *meeting.ApproveOfficial) { c.TextDigest = fakeHash("2") })
	refuse(meeting.Invalid, func(c *meeting.ApproveOfficial) { c.Entry.Evidence = entry.Phone })
	refuse(meeting.ApprovedBeforeSubmission, func(c *meeting.ApproveOfficial) { c.Entry.At = happened.Add(-48 * time.Hour) })
	w.wantTrusted(t, meeting.NotAllowed, viceChair, approve)
	w.mustDoTrusted(t, secretary, approve)

	v := w.state.OfficialDocument(minutesRef).Latest()
	if v.OnPaper.By != chair || v.Approved.By != secretary || !w.state.EarliestOfficialDate(minutesRef, v).Equal(happened) {
		t.Errorf("approved %+v, on paper %+v", v.Approved, v.OnPaper)
	}
	if c, _ := w.state.Contents["alpha"].Conclusion(); c.ApprovedBy != chair || c.ApprovalEnteredBy != secretary {
		t.Errorf("the conclusion is %+v", c)
	}
	if !slices.Contains(w.state.PeopleWithUnreadEntries(), chair) {
		t.Error("the chair is not told")
	}

	facts := w.state.EntriesFor(chair)
	fact := facts[slices.IndexFunc(facts, func(f meeting.EnteredFact) bool { return f.Fact == secretariat.FactApproval })]
	w.mustDo(t, chair, meeting.ObjectToEntry{ID: "o1", Fact: fact.Fact, Subject: fact.Subject, Text: "Tôi chưa duyệt"})
	if c, _ := w.state.Contents["alpha"].Conclusion(); !c.ApprovedAt.IsZero() || c.ApprovedBy != "" {
		t.Errorf("after the objection, the conclusion is %+v", c)
	}
	for _, step := range []official.Step{official.StepNumber, official.StepScan} {
		w.mustDoTrusted(t, secretary, w.officialCommandFor(secretary, minutesRef, step))
	}

	issue := w.officialCommandFor(secretary, minutesRef, official.StepIssue)
	w.wantTrusted(t, meeting.NeedsReview, secretary, issue)
	w.mustDo(t, secretary, meeting.AnswerObjection{ID: "o1", Text: "Bản có chữ ký đã được quét"})
	w.wantTrusted(t, meeting.NeedsReview, secretary, issue)

	w.mustDo(t, secretary, meeting.CorrectOfficial{OfficialRef: minutesRef, Version: 1, Reason: "Chủ tọa chưa duyệt"})
	w.mustDoTrusted(t, secretary, submitCommand(minutesRef, 2))
	w.mustDoTrusted(t, chair, approveCommand(minutesRef, 2))
}

func TestVersionApprovedOnPaperNeedsTheSignersOwnSignature(t *testing.T) { // [C62]
	for name, c := range map[string]struct {
		signer, sender meeting.PersonID
		want           meeting.Code
	}{
		"the signer":                 {chair, chair, ""},
		"the secretary in that role": {chair, secretary, meeting.NeedsSignedScan},
		"the secretary as signer":    {secretary, secretary, meeting.NeedsSignedScan},
	} {
		t.Run(name, func(t *testing.T) {
			w := newClosedMeeting(t)
			submit := submitCommand(noticeRef, 1)
			submit.Signers.Chair.Person = c.signer
			w.mustDoTrusted(t, secretary, submit)
			w.mustDoTrusted(t, secretary, approveOnPaper(noticeRef, chair))

			w.mustDoTrusted(t, c.sender, meeting.SignOfficial{
				OfficialRef:  noticeRef,
				Version:      1,
				PreviousHash: submit.File.Hash,
				File:         fakeFile("2", 101),
				Signatures:   []official.Signature{{Role: official.ChairSigner}},
			})
			for _, step := range []official.Step{official.StepNumber, official.StepSeal} {
				w.mustDoTrusted(t, secretary, w.officialCommandFor(secretary, noticeRef, step))
			}

			if step := w.state.NextOfficialStep(secretary, noticeRef, w.now); (step == official.StepScan) != (c.want != "") {
				t.Errorf("the next step is %q", step)
			}
			w.wantTrusted(t, c.want, secretary, w.officialCommandFor(secretary, noticeRef, official.StepIssue))
		})
	}
}

func TestPollIsApprovedOnPaper(t *testing.T) { // [C61] [C62]
	c := draftConsultation(t, sampleConsultationPlan())
	secondChair := meeting.SetParticipant{Participant: c.People[secretary].WithRole(meeting.Chair)}
	c.want("", secretary, secondChair, meeting.SubmitConsultation{})
	c.want(meeting.MayNotApprove, secretary, meeting.SendConsultation{Submission: 1})
	c.want(meeting.MayNotApprove, secretary, meeting.SendConsultation{Entered: onPaper, Submission: 1, OnPaperBy: secretary})
	c.want(meeting.ChangedSinceRead, secretary, meeting.SendConsultation{Entered: onPaper, Submission: 2, OnPaperBy: chair})
	c.want("", secretary, meeting.SendConsultation{Entered: onPaper, Submission: 1, OnPaperBy: chair})

	if who, _ := c.Consultation.Approver(); who != chair || c.Consultation.Sent.By != secretary || len(c.EntriesFor(chair)) != 1 {
		t.Errorf("%+v, entries %+v", c.Consultation, c.EntriesFor(chair))
	}
}
