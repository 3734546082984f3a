package engine_test

import (
	"context"
	"strings"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// A person who is asked for a document can submit it to a draft meeting that they cannot see. Until the document
// is approved, only that person and the secretaries can see it.
func TestSubmissionToDraftMeeting(t *testing.T) { // [C34] [A8a] [H14]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		fx.files[fakeHash("e")] = engine.FileInfo{PageCount: 3, SizeBytes: 300}

		submit := meeting.Submit{Item: "i2", Submission: "h1", Hash: fakeHash("e"), Name: "to-trinh.docx"}
		if r := fx.submitAndWait("member", "m1", submit); r.Code != protocol.CodeNotFound || fx.registry.MayUpload("member") {
			t.Errorf("unrequested submission: result = %+v, want not_found and no upload permission", r)
		}

		fx.mustSubmit("desk", "m1", meeting.RequestSubmission{Item: "i2", From: "member", Due: "2026-11-20"})
		fx.mustSubmit("desk", "m1", meeting.RequestSubmission{Item: "i3", From: "guest", Due: "2026-11-19"})
		assertEqual(t, "submission requests", fx.registry.Catalog().SubmissionRequests("member"), []protocol.SubmissionRequest{
			{Meeting: "m1", Item: "i2", Title: "Kín", MeetingTitle: "Phiên họp thường kỳ", Due: "2026-11-20", Awaited: true},
		})
		catalog := fx.registry.Catalog()
		if !fx.registry.MayUpload("member") || catalog.MayPrepareMeetings("member") || len(catalog.Meetings("member")) != 0 {
			t.Error("submitter must be allowed to upload, and nothing more")
		}
		if r := fx.mustSubmit("member", "m1", submit); len(r.Positions) != 0 {
			t.Errorf("Positions = %+v, want none that the submitter cannot read", r.Positions)
		}

		submit.Submission = "h2"
		submit.Hash = fakeHash("b") // knows the hash but has not uploaded the file
		if r := fx.submitAndWait("member", "m1", submit); r.Code != protocol.CodeNotFound || r.RefusalSubject != "hash" {
			t.Errorf("a file of others: %+v", r)
		}

		readers := func() (out []string) {
			for _, who := range allTestPeople {
				name, ok, err := fx.registry.FileAccess().MayReadFile(context.Background(), who, "m1", "i2", fakeHash("e"))
				if ok && err == nil && name == "to-trinh.docx" {
					out = append(out, who)
				}
			}
			return out
		}

		assertEqual(t, "readers", readers(), []string{"desk", "member"})
		assertEqual(t, "its stream", fx.allowedReaders("secretariat/m1/i2"), []string{"desk"})
		fx.reopen()

		row := fx.registry.Catalog().SubmissionRequests("member")[0]
		if row.Awaited || len(row.Submissions) != 1 || row.Submissions[0].Pages != 3 || row.Submissions[0].State != "" {
			t.Errorf("after a restart: %+v", row)
		}

		fx.mustSubmit("desk", "m1", meeting.Publish{})
		if s := string(fx.view("head", "m1")["meeting/m1"].Snapshot); strings.Contains(s, "to-trinh") {
			t.Errorf("meeting snapshot leaks restricted content: %s", s)
		}

		fx.mustSubmit("desk", "m1", meeting.AcceptSubmission{Item: "i2", Submission: "h1", Document: "d9"})
		assertEqual(t, "approved", readers(), []string{"desk", "deputy", "member"})
		fx.mustSubmit("desk", "m1", meeting.RemoveParticipant{Person: "member"})
		if len(fx.registry.Catalog().SubmissionRequests("member")) != 0 || fx.registry.MayUpload("member") {
			t.Error("removed participant can still submit")
		}

		fx.mustSubmit("head", "m1", meeting.OpenSitting{})
		fx.mustSubmit("head", "m1", meeting.Close{})
		if len(fx.registry.Catalog().SubmissionRequests("guest")) != 0 {
			t.Error("closed meeting still has submission requests")
		}
	})
}
