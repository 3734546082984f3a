package meeting_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestInvalidVotePlansAreRefused(t *testing.T) {
	w := newOpenMeeting(t)
	for name, change := range map[string]func(*meeting.VotePlan){
		"no question":    func(p *meeting.VotePlan) { p.Question = " " },
		"10,001 letters": func(p *meeting.VotePlan) { p.Question = strings.Repeat("ă", meeting.MaxQuestion+1) },
		"no document":    func(p *meeting.VotePlan) { p.About.Document = "none" },
		"no version":     func(p *meeting.VotePlan) { p.About = meeting.PageRef{Document: "report", Version: 7} },
		"no page":        func(p *meeting.VotePlan) { p.About = meeting.PageRef{Document: "report", Page: 6} },
		"electors":       func(p *meeting.VotePlan) { p.Electors = "friends" },
		"named nobody":   func(p *meeting.VotePlan) { p.Electors = meeting.NamedElectors },
		"named stranger": func(p *meeting.VotePlan) {
			p.Electors = meeting.NamedElectors
			p.Named = []meeting.PersonID{outsider}
		},
		"backwards": func(p *meeting.VotePlan) { p.Seconds = -1 },
		"a year":    func(p *meeting.VotePlan) { p.Seconds = 365 * 24 * 3600 },
		"two ends": func(p *meeting.VotePlan) {
			p.Seconds = 60
			p.Until = meetingStartTime
		},
		"year 1":   func(p *meeting.VotePlan) { p.Until = time.Date(1, 2, 3, 0, 0, 0, 0, time.UTC) },
		"poll":     func(p *meeting.VotePlan) { p.Poll.Options = nil },
		"template": func(p *meeting.VotePlan) { p.Template = "a b" },
	} {
		p := newVotePlan(poll.NamesShownLive)
		change(&p)
		if _, err := w.do(secretary, meeting.PrepareVote{Item: "alpha", Vote: "new", Plan: p}); refusalCode(err) == "" {
			t.Errorf("%s: %v", name, err)
		}
	}

	long := newVotePlan(poll.NamesShownLive)
	long.Question = strings.Repeat("ă", meeting.MaxQuestion)
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: "long", Plan: long})
	w.mustDo(t, secretary, meeting.RemoveVote{Item: "alpha", Vote: "long"})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Withdrawn, Reason: "Rút"})
	if v := w.voteByID(liveResultsVoteID); v.State != meeting.Cancelled || v.Reason != "Rút" {
		t.Errorf("a withdrawn item's vote is %s", v.State)
	}
}

// This test checks who may send each vote command in each state of a vote.
func TestVotePermissions(t *testing.T) {
	w := newOpenMeeting(t)
	states := map[string]meeting.State{}
	var names []string
	note := func(name string) {
		names = append(names, name)
		states[name] = w.state
	}
	note("prepared")
	w.mustDo(t, chair, meeting.PoseVote{Item: "alpha", Vote: liveResultsVoteID})
	note("posed")
	w.mustDo(t, chair, meeting.OpenVote{Item: "alpha", Vote: liveResultsVoteID})
	note("polling")
	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: liveResultsVoteID})
	note("tallied")
	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: liveResultsVoteID})
	note("announced")

	var out strings.Builder
	for i, c := range sampleVoteCommands(liveResultsVoteID) {
		title := c.Kind()
		if i == 5 {
			title += " for another"
		}
		fmt.Fprintf(&out, "SPEC.md: for %s\n", specPermission(t, c.Kind()))
		writeTable(&out, title, names, func(who meeting.PersonID, state string) string {
			return commandPermissionOutcome(states[state], who, c)
		})
	}

	checkGolden(t, "votes.txt", out.String())
}
