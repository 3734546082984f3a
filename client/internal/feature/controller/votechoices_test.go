//go:build !js

package controller

import (
	"reflect"
	"slices"
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestVoteSettingsRoundTrip(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	for name, c := range map[string]votes.VoteSettings{
		"opinion": {
			AnswerSetName:       poll.AnswerSetOpinion,
			Electors:            meeting.Everybody,
			AllowChanges:        true,
			AllowRemarks:        true,
			WaitForDisconnected: true,
		},
		"council": {AnswerSetName: poll.AnswerSetCouncil, Electors: meeting.Members, AllowLateVoters: true, AutoClose: true},
		"named": {
			AnswerSetName: poll.AnswerSetLaw,
			Electors:      meeting.NamedElectors,
			NamedVoters:   []meeting.PersonID{servertest.Delegate},
		},
	} {
		at := agenda.VoteRef{Meeting: h.id, Item: h.item, Vote: meeting.VoteID(name)}
		f := votes.VoteForm{
			Question:         "Thông qua?",
			Template:         meeting.TemplateResolution,
			Mode:             poll.NamesShownAfterResult,
			TimeLimitSeconds: 90,
			Document:         h.doc,
			Page:             1,
			Settings:         &c,
		}

		h.secretary.mustSucceed(h.secretary.Votes.PrepareVote(h.id, h.item, at.Vote, f))
		got, ok := h.secretary.Votes.VoteForm(at)
		if !ok ||
			got.Settings == nil ||
			!reflect.DeepEqual(*got.Settings, c) ||
			got.Document != h.doc ||
			got.Page != 1 ||
			got.TimeLimitSeconds != 90 {
			t.Errorf("%s came back as %+v with %+v", name, got, got.Settings)
		}
	}

	for _, template := range votes.Templates() {
		for _, mode := range []poll.Mode{poll.NamesShownLive, poll.NamesShownAfterResult, poll.Secret} {
			f := votes.VoteForm{Question: "?", Template: template, Mode: mode, Options: []string{"A", "B"}, Seats: 1}
			c := votes.VoteSettings{
				AnswerSetName:       poll.AnswerSetOpinion,
				Electors:            meeting.Members,
				AllowChanges:        true,
				AllowRemarks:        true,
				WaitForDisconnected: true,
			}

			f.Settings = &c
			err := h.secretary.Votes.PrepareVote(h.id, h.item, "", f)
			if err != nil {
				t.Errorf("%s %s: %q", template, mode, err)
			}
		}
	}

	f := votes.VoteForm{
		Question: "?",
		Template: meeting.TemplateResolution,
		Mode:     poll.NamesShownLive,
		Settings: &votes.VoteSettings{Electors: meeting.NamedElectors},
	}
	if err := h.secretary.Votes.PrepareVote(h.id, h.item, "", f); err == nil {
		t.Error("a vote without voters was accepted")
	}
}

func TestOnlyAudienceOfAgendaItemMayVote(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	e := h.secretary.Votes.EligibleVoters(h.id, h.item)

	has := func(who meeting.PersonID) bool {
		return slices.ContainsFunc(e.People, func(p votes.EligibleVoter) bool { return p.ID == who })
	}
	if !has(servertest.Chair) || !has(servertest.Delegate) || has(servertest.Screen) || len(e.StandIns) != 0 {
		t.Errorf("electable %+v", e)
	}
	if n := e.CountAllowedBy(votes.VoteSettings{Electors: meeting.Members}); n != 2 {
		t.Errorf("%d members", n)
	}

	h.secretary.mustSucceed(h.secretary.Device.Submit(h.id, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, StandInFor: servertest.Chair},
	}))

	e = h.secretary.Votes.EligibleVoters(h.id, h.item)
	if has(servertest.Delegate) || len(e.StandIns) != 1 || e.StandIns[0].StandsInFor == "" {
		t.Errorf("with a stand-in: %+v", e)
	}
	if got := h.currentVoteRow().StandIns; len(got) != 1 {
		t.Errorf("the person who runs the vote sees %+v", got)
	}
}

// When a vote has an explicit list of voters, only these voters are asked to vote. The vote closes after the last of
// them has voted, and ballots cannot be changed.
func TestNamedElectorsAndAutoClose(t *testing.T) {
	choices := votes.VoteSettings{
		AnswerSetName: poll.AnswerSetCouncil,
		Electors:      meeting.NamedElectors,
		NamedVoters:   []meeting.PersonID{servertest.Delegate},
		AutoClose:     true,
	}

	h := newVoteFixture(t, votes.VoteForm{
		Question: "Thông qua?",
		Template: meeting.TemplateResolution,
		Mode:     poll.NamesShownLive,
		Document: "",
		Settings: &choices,
	})

	h.secretary.waitFor("he is there", func() bool {
		h.secretary.Votes.RefreshVoteStatus(h.voteRef)
		r := h.currentVoteRow()
		return len(r.Electors) == 1 && r.Electors[0].Connected
	})

	h.secretary.mustSucceed(h.secretary.Device.Submit(h.voteRef.Meeting, meeting.OpenVote{Item: h.voteRef.Item, Vote: h.voteRef.Vote}))
	h.member.waitFor("asked", func() bool {
		return len(h.member.Votes.ActiveBallots()) == 1 && h.member.Votes.ActiveBallots()[0].MayVote
	})
	if b := h.member.Votes.ActiveBallots()[0]; b.AllowsChanges || translationKeyOfPhrase(b.Choices[2].Label) != "vote.option.blank" {
		t.Errorf("asked %+v", b)
	}

	h.chair.waitFor("the vote is known", func() bool {
		b, ok := h.chair.Votes.Ballot(h.voteRef)
		return ok && b.State == meeting.AcceptingBallots
	})
	if len(h.chair.Votes.ActiveBallots()) != 0 {
		t.Error("a person who was not named is asked to vote")
	}

	h.member.mustSucceed(h.member.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{2}}))
	h.secretary.waitFor("closed by itself", func() bool {
		r := h.currentVoteRow()
		return r.State == meeting.Tallied && r.CloseCause == meeting.ClosedAllVoted
	})
}

// After a vote opens, it keeps referring to the document version that was the latest at that moment, even if a newer
// version is uploaded. That is possible only after the announcement.
func TestVoteSubjectKeepsVersionAtOpening(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	h.secretary.mustSucceed(h.secretary.Votes.PrepareVote(h.id, h.item, "v1", votes.VoteForm{
		Question: "Thông qua?",
		Template: meeting.TemplateResolution,
		Mode:     poll.NamesShownLive,
		Document: h.doc,
		Page:     1,
	}))

	h.openVote()
	h.castBallot(h.member, 0)
	h.secretary.MeetingAdmin.ReplaceFile(h.id, h.item, h.doc, samplePDF("Bản mới", 1))
	h.secretary.waitFor("the refusal", func() bool {
		uploads := h.secretary.MeetingAdmin.MeetingEditorView(h.id).Uploads
		return len(uploads) == 1 && uploads[0].ErrorCode == string(meeting.VoteUnfinished)
	})
	h.closeAndAnnounceVote()
	h.waitForResult(h.secretary)
	h.secretary.MeetingAdmin.ReplaceFile(h.id, h.item, h.doc, samplePDF("Bản mới", 1))

	newest := func(d *testDevice) int { return d.Agenda.Meeting(h.id).Items[0].Documents[0].Version }
	for _, d := range []*testDevice{h.member, h.chair} {
		d.waitFor("the newer version", func() bool { return newest(d) == 2 })
		b, _ := d.Votes.Ballot(h.voteRef)
		if b.SubjectPage.Item != h.item ||
			b.SubjectPage.Place.Document != h.doc ||
			b.SubjectPage.Place.Page != 1 ||
			b.SubjectPage.Place.Version != 1 ||
			b.SubjectTitle == "" ||
			!b.SubjectOutdated {
			t.Errorf("about %+v %q", b.SubjectPage, b.SubjectTitle)
		}
	}
}
