//go:build !js

package desk

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
)

func TestDraftPublishChecks(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{Person: "tuong", Name: "Tường"}})
	keys := func(uploads ...Upload) (all []string) {
		for _, c := range buildEditorView(m.View("van"), "m", uploads, agendatest.CommandTime).PublishProblems {
			all = append(all, c.MessageKey)
		}
		return all
	}

	got := keys()
	want := []string{"desk.lacking_chair", "desk.lacking_items", "desk.lacking_chairman", "desk.lacking_rules", "desk.lacking_issuing"}
	if !slices.Equal(got, want) {
		t.Errorf("empty: %v, want %v", got, want)
	}

	m.MustExecute("van", meeting.SetParticipant{
		Participant: meeting.Participant{Person: "tuong", Name: "Tường", Roles: []meeting.Role{meeting.Chair}},
	})
	m.AddItem("1", 0)

	if got, want := keys(), []string{
		"desk.lacking",
		"desk.lacking_reporter",
		"desk.lacking_chairman",
		"desk.lacking_rules",
		"desk.lacking_issuing",
	}; !slices.Equal(got, want) {
		t.Errorf("an item without documents: %v, want %v", got, want)
	}

	if v := buildEditorView(m.View("van"), "m", nil, agendatest.CommandTime); !v.CanPublish {
		t.Error("missing documents alone block publishing")
	}

	busy := Upload{ID: "u", Item: "1", Stage: UploadSending}
	v := buildEditorView(m.View("van"), "m", []Upload{busy}, agendatest.CommandTime)
	if v.CanPublish || v.PublishProblems[0].MessageKey != "desk.lacking_uploads" {
		t.Error("sent while a file is still uploading")
	}
	if v := buildEditorView(m.View("ngan"), "m", nil, agendatest.CommandTime); v.CanPublish || v.CanEdit {
		t.Error("a delegate prepares the meeting")
	}
}

func TestCheckWarnsOfGuestsWithoutItems(t *testing.T) {
	m := agendatest.New(t)
	for _, id := range []meeting.PersonID{"khach", "moi"} {
		m.MustExecute("van", meeting.SetParticipant{
			Participant: meeting.Participant{Person: id, Name: string(id), Roles: []meeting.Role{meeting.Guest}},
		})
	}

	m.AddItem("1", 3)
	m.AddItem("2", 3)

	invited := func() int {
		for _, c := range buildEditorView(m.View("van"), "m", nil, agendatest.CommandTime).PublishProblems {
			if c.MessageKey == "desk.lacking_invitation" && !c.BlocksPublishing {
				return c.Count
			}
		}
		return 0
	}
	if n := invited(); n != 2 {
		t.Errorf("no guest is invited: %d reported", n)
	}

	m.MustExecute("van", meeting.SetAudience{ID: "2", Audience: []meeting.PersonID{"moi"}})
	if n := invited(); n != 1 {
		t.Errorf("one guest is invited to an item: %d reported", n)
	}

	m.MustExecute("van", meeting.SetAudience{ID: "1", Restricted: true, Audience: []meeting.PersonID{"khach", "tuong"}})
	if n := invited(); n != 0 {
		t.Errorf("both guests see an item: %d reported", n)
	}
}

func TestSecretaryIsNotCountedAsDelegate(t *testing.T) {
	m := agendatest.New(t)
	v := buildEditorView(m.View("van"), "m", nil, agendatest.CommandTime)
	if v.MemberCount != 1 || v.DelegateCount != 1 || v.GuestCount != 0 {
		t.Errorf("with a member and a non-member chair: %d members, %d delegates, %d guests", v.MemberCount, v.DelegateCount, v.GuestCount)
	}

	m.MustExecute("van", meeting.RemoveParticipant{Person: "ngan"})
	lacks := func() bool {
		return slices.ContainsFunc(
			buildEditorView(m.View("van"), "m", nil, agendatest.CommandTime).PublishProblems,
			func(c PublishProblem) bool { return c.MessageKey == "desk.lacking_people" },
		)
	}
	if !lacks() {
		t.Error("no warning for a meeting with only a chair and a secretary")
	}

	m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{Person: "tam", Name: "Tám"}})
	if lacks() {
		t.Error("a delegate is not counted")
	}
}

func TestCheckWarnsOfFailedUploads(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 3)
	v := buildEditorView(m.View("van"), "m", []Upload{{ID: "u", Item: "1", Stage: UploadFailed}}, agendatest.CommandTime)
	at := slices.IndexFunc(v.PublishProblems, func(c PublishProblem) bool { return c.MessageKey == "desk.failed_files" })
	if at < 0 || v.PublishProblems[at].Count != 1 || v.PublishProblems[at].Items[0] != "1" || !v.CanPublish {
		t.Errorf("a failed file: %+v, can be sent: %t", v.PublishProblems, v.CanPublish)
	}
}

func TestSecretaryIsToldThatAResolutionHasNoDraft(t *testing.T) {
	for _, c := range []struct {
		pages int
		draft meeting.DocumentID
		warns bool
	}{{0, "", false}, {2, "", true}, {2, "doc", false}} {
		m := agendatest.New(t)
		m.AddItem("1", c.pages)
		plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
		plan.Question = "Thông qua dự toán"
		plan.About.Document = c.draft
		m.MustExecute("van", meeting.PrepareVote{Item: "1", Vote: "v", Plan: plan})
		problems := buildEditorView(m.View("van"), "m", nil, agendatest.CommandTime).PublishProblems
		if slices.ContainsFunc(problems, func(p PublishProblem) bool { return p.MessageKey == "desk.lacking_draft" }) != c.warns {
			t.Errorf("with %+v: %+v", c, problems)
		}
	}
}

func TestSecretaryIsToldThatARestrictedItemLeavesTheChairOut(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.SetParticipant{
		Participant: meeting.Participant{Person: "tuong", Name: "Tường", Roles: []meeting.Role{meeting.Chair}},
	})
	m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{Person: "mai", Name: "Mai", Member: true}})
	m.AddItem("1", 0)

	for who, want := range map[meeting.PersonID]bool{"mai": true, "tuong": false} {
		m.MustExecute("van", meeting.SetAudience{ID: "1", Restricted: true, Audience: []meeting.PersonID{"van", who}})
		problems := buildEditorView(m.View("van"), "m", nil, agendatest.CommandTime).PublishProblems
		if slices.ContainsFunc(problems, func(p PublishProblem) bool { return p.MessageKey == "desk.lacking_item_chair" }) != want {
			t.Errorf("with %s: %+v", who, problems)
		}
	}
}
