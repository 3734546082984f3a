package browser

import (
	"maps"
	"net/url"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/test/harness"
)

// joinByQRLink opens the link in the QR code and signs a person in.
func (srv *testServer) joinByQRLink(b *browserTab, p person) {
	b.t.Helper()
	link, err := url.Parse(srv.joinURL())
	if err != nil {
		b.t.Fatal(err)
	}

	b.do("open the link of the QR code", chromedp.Navigate(srv.proxyURL+link.RequestURI()))
	b.tapElement(`document.querySelector("a.go")`)
	b.waitForClient()
	b.signIn(p)
}

// newTestVotePlan returns the plan of a non-secret vote with the given electors.
func (srv *testServer) newTestVotePlan(electors []person) meeting.VotePlan {
	srv.t.Helper()
	plan, ok := meeting.VoteTemplate(meeting.TemplateResolution)
	if !ok || plan.Poll.Mode == poll.Secret {
		srv.t.Fatal("no template for an open vote")
	}

	plan.Question = "Thông qua dự thảo Nghị quyết"
	plan.Electors = meeting.NamedElectors
	for _, p := range electors {
		plan.Named = append(plan.Named, meeting.PersonID(p.ID))
	}

	return plan
}

// markAllPresent lets the secretary record every participant as present, so that they can vote.
func (srv *testServer) markAllPresent() {
	srv.t.Helper()
	people := slices.Collect(maps.Keys(srv.meetingState().People))
	token := srv.sessionToken
	srv.sessionToken = srv.signInOverAPI(srv.personWithRole("secretary"))
	srv.sendAsChair(meeting.RecordPresence{People: people, As: attendance.Present})
	srv.sessionToken = token
}

// openVote prepares a vote from newTestVotePlan, shows its question, and opens it.
func (srv *testServer) openVote(vote meeting.VoteID, electors []person) {
	srv.t.Helper()
	srv.markAllPresent()
	srv.sendAsChair(
		meeting.PrepareVote{Item: srv.item, Vote: vote, Plan: srv.newTestVotePlan(electors)},
		meeting.PoseVote{Item: srv.item, Vote: vote},
		meeting.OpenVote{Item: srv.item, Vote: vote},
	)

	v, _ := srv.meetingState().Contents[srv.item].FindVote(vote)
	if v.State != meeting.AcceptingBallots || len(v.Roll.Voters) != len(electors) {
		srv.t.Fatalf("the vote is %s, its roll %v", v.State, v.Roll.Voters)
	}
}

// ballotCount returns the number of ballots that the server has for a vote.
func (srv *testServer) ballotCount(vote meeting.VoteID) int {
	srv.t.Helper()
	v, _ := srv.meetingState().Contents[srv.item].FindVote(vote)
	return v.Voted.Len()
}

// voteYes taps "yes" and confirms, and waits until isDone reports true.
func (b *browserTab) voteYes(screenshotName string, isDone func() bool) {
	b.t.Helper()
	send := button("vote.send")
	b.tapAndExpect(button("vote.option.approve"), send)
	time.Sleep(harness.ButtonGuardDelay)
	b.saveScreenshot(screenshotName)
	b.tapAndWait(send, isDone)
}

// The delegates join before the meeting opens and vote by touch. Their ballots are counted.
func TestDelegatesJoinedByQRLinkCanVote(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.item = h.meetingState().Agenda[0]
	electors := h.peopleWithRole("delegate")[:2]
	portraitTab := newTab(t, startBrowser(t, h), portraitTablet)
	landscapeTab := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	h.joinByQRLink(portraitTab, electors[0])
	h.joinByQRLink(landscapeTab, electors[1])
	h.openMeeting()
	all := h.renderReferencePages()
	portraitTab.followPresenter(all, 1)
	landscapeTab.followPresenter(all, 1)

	h.openVote("v1", electors)
	portraitTab.voteYes("vote-portrait", func() bool { return h.ballotCount("v1") == 1 })
	landscapeTab.voteYes("vote-landscape", func() bool { return h.ballotCount("v1") == 2 })
	h.sendAsChair(meeting.CloseVote{Item: h.item, Vote: "v1"})
	portraitTab.waitFor("the vote is tallied", func() bool {
		v, _ := h.meetingState().Contents[h.item].FindVote("v1")
		return v.State == meeting.Tallied
	})
	h.sendAsChair(meeting.AnnounceVote{Item: h.item, Vote: "v1"})

	v, _ := h.meetingState().Contents[h.item].FindVote("v1")
	if v.Result.Cast != 2 || v.Result.For != 2 {
		t.Errorf("the result is %+v", v.Result)
	}

	portraitTab.assertNoConsoleErrors()
	landscapeTab.assertNoConsoleErrors()
}
