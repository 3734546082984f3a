package engine_test

import (
	"context"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// Refusals must not reveal restricted versions, prepared votes, uploaded files or drafts.
func TestRefusalsRevealNoRestrictedData(t *testing.T) { // [H4] [C8]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.files[fakeHash("b")] = engine.FileInfo{PageCount: 1, SizeBytes: 400, PageSizes: [][2]float64{{100, 100}}}
		fx.openSitting()
		rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)

		fx.mustSubmit("desk", "m1", meeting.PrepareVote{Item: "i2", Vote: "v1", Plan: meeting.VotePlan{
			Question: "Kín?",
			Electors: meeting.Everybody,
			Poll: poll.Poll{
				Method:  poll.Approve,
				Mode:    poll.Secret,
				Options: poll.StandardAnswers(poll.AnswerSetLaw, false),
				Rule:    rule,
			},
		}})

		offPageStroke := func(item meeting.ItemID) meeting.AddStroke {
			return meeting.AddStroke{Item: item, Document: "d1", Stroke: ink.Stroke{
				ID:      "s1",
				Page:    1,
				Version: 1,
				Tool:    ink.Pen,
				Ink:     packPoints(t, ink.Point{X: 3000, Y: 3000}),
			}}
		}

		for name, c := range map[string]struct {
			who       string
			cmd       meeting.Command
			sameAs    meeting.Command // must get the same response as this command, whose target does not exist
			meetingID string          // the meeting for like; m1 if empty
		}{
			"a stroke": {"member", offPageStroke("i2"), offPageStroke("i9"), ""},
			"strokes": {
				"member",
				meeting.ReplaceStrokes{Item: "i2", Document: "d1", Strokes: []ink.Stroke{offPageStroke("i2").Stroke}},
				meeting.ReplaceStrokes{Item: "i9", Document: "d1", Strokes: []ink.Stroke{offPageStroke("i2").Stroke}},
				"",
			},
			"a vote": {"head", meeting.OpenVote{Item: "i2", Vote: "v1"}, meeting.OpenVote{Item: "i9", Vote: "v1"}, ""},
			"a file": {
				"member",
				meeting.AttachDocument{Item: "i1", Document: "d7", Hash: fakeHash("c")},
				meeting.AttachDocument{Item: "i1", Document: "d7", Hash: fakeHash("b")},
				"",
			},
			"a version": {
				"member",
				meeting.ReplaceDocument{Item: "i1", Document: "d1", Hash: fakeHash("c")},
				meeting.ReplaceDocument{Item: "i1", Document: "d1", Hash: fakeHash("b")},
				"",
			},
			"a meeting, by a file": {
				"outsider",
				meeting.AttachDocument{Item: "i1", Document: "d7", Hash: fakeHash("c")},
				meeting.AttachDocument{Item: "i1", Document: "d7", Hash: fakeHash("c")},
				"m9",
			},
			"a meeting, by a name": {
				"outsider",
				meeting.SetParticipant{Participant: meeting.Participant{Person: "none"}},
				meeting.SetParticipant{Participant: meeting.Participant{Person: "none"}},
				"m9",
			},
		} {
			meetingID := c.meetingID
			if meetingID == "" {
				meetingID = "m1"
			}
			got := fx.submitAndWait(c.who, "m1", c.cmd)
			want := fx.submitAndWait(c.who, meetingID, c.sameAs)
			if got.Code != want.Code || got.RefusalSubject != want.RefusalSubject || got.Code == "" {
				t.Errorf("%s: %s got %s %q, want the refusal for a missing target, %s %q",
					name, c.who, got.Code, got.RefusalSubject, want.Code, want.RefusalSubject)
			}
		}

		// A user who is allowed to prepare the meeting is told the real reason for the refusal.
		r := fx.submitAndWait("clerk", "m1", meeting.AttachDocument{Item: "i1", Document: "d7", Hash: fakeHash("c")})
		if r.Code != string(meeting.NotFound) || r.RefusalSubject != "hash" {
			t.Errorf("the clerk: %s %q", r.Code, r.RefusalSubject)
		}
	})
}

func TestHiddenDraftLooksMissing(t *testing.T) { // [H4]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		ctx := context.Background()
		for _, id := range []string{"m1", "m9", "no id"} {
			if v, err := fx.registry.Meetings().View(ctx, "head", id); len(v) != 0 || err != nil {
				t.Errorf("view of %s: %v %v", id, v, err)
			}
			if _, ok, err := fx.registry.FileAccess().MayReadFile(ctx, "head", id, "i1", fakeHash("a")); ok || err != nil {
				t.Errorf("a document of %s: %v %v", id, ok, err)
			}
			if _, ok, err := fx.registry.FileAccess().ReadableFiles(ctx, "head", id, "", ""); ok || err != nil {
				t.Errorf("a search in %s: %v %v", id, ok, err)
			}
			if _, ok, err := fx.registry.Meetings().SharedAnnotations(ctx, "head", id, "i1", fakeHash("a")); ok || err != nil {
				t.Errorf("the ink of %s: %v %v", id, ok, err)
			}
			if _, ok, err := fx.registry.Meetings().PageBounds(ctx, "head", id, "i1", "d1"); ok || err != nil {
				t.Errorf("PageBounds(%s) = %v, %v, want false, nil", id, ok, err)
			}
		}
	})
}
