package voteview

import (
	"testing"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func electionRoundRow() votes.VoteRow {
	r := announcedVoteRow()
	r.Result.NamedBallots = nil
	r.Result.InvalidCount = 1

	r.VoteInMatter = votes.VoteInMatter{
		Kind:              meeting.Election,
		EarlierRounds:     1,
		Tellers:           testEligibleVoters().People[:2],
		CanAnnul:          true,
		CanAppointTellers: true,
		Elected:           poll.Phrase{Key: "vote.matter.elected_some", Args: []any{"Lê Văn Giáp", 1}},
	}

	return r
}

func TestChairAppointsTellersAnnulsAndStartsTheNextRound(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(electionRoundRow())}
	c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
	c.OpenVotePage(electionRoundRow().VoteRef)
	tapButton(t, canvas, "vote.chair.tellers")
	tapCard(t, canvas, sampleNames[0])
	tapCard(t, canvas, sampleNames[2])
	tapButton(t, canvas, "common.save")
	tapButton(t, canvas, "common.more_actions")
	uitest.TapText(canvas, i18n.T("vote.chair.annul"))
	tapButton(t, canvas, "vote.chair.annul") // without a reason
	findAll[*input.TextField](canvas)[0].SetText("Nhầm mẫu phiếu")
	tapButton(t, canvas, "vote.chair.annul")
	tapButton(t, canvas, "vote.chair.next_round")
	wantCalls(t, o.calls, meeting.AppointTellers{Item: "i2", Vote: "v1", People: []meeting.PersonID{"p1", "p2"}},
		meeting.AnnulVote{Item: "i2", Vote: "v1", Reason: "Nhầm mẫu phiếu"}, "repeat v1 false")
}

func TestAmendmentNeedsItsDraft(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView()}
	_, canvas := showSecretaryPanel(t, o, lightTheme, tabletSize)
	tapButton(t, canvas, "vote.desk.add")
	tapButton(t, canvas, "vote.desk.more")
	findAll[*input.TextField](canvas)[0].SetText("Bỏ Điều 3")
	tapButton(t, canvas, "vote.kind.amendment")
	tapCard(t, canvas, "Dự thảo Nghị quyết") // the only draft is preselected
	tapCard(t, canvas, "Không gắn với tài liệu")
	tapButton(t, canvas, "common.save")
	wantCalls(t, o.calls)
	tapCard(t, canvas, "Không gắn với tài liệu")
	tapCard(t, canvas, "Dự thảo Nghị quyết")
	tapButton(t, canvas, "common.save")
	if f := o.savedForms; len(f) != 1 || f[0].Kind != meeting.Amendment || f[0].Document != "d2" {
		t.Errorf("saved %+v", f)
	}
}

func TestChairSeesTheCandidatesAndTheRecusedBeforeARound(t *testing.T) {
	r := electionRoundRow()
	r.State = meeting.Prepared
	r.Result = nil
	r.RecusedNames = []string{"Phan Thị Hiền"}
	r.Method = poll.ChooseMany
	r.Choices = electionBallot().Choices[:1]
	c, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(r)}, lightTheme, tabletSize, nil)
	c.OpenVotePage(r.VoteRef)

	candidates := i18n.T("vote.desk.options") + ": " + translatePhrase(r.Choices[0].Label)
	for _, want := range []string{candidates, i18n.T("vote.chair.recused", "Phan Thị Hiền")} {
		if !showsText(canvas, want) {
			t.Errorf("the page does not show %q", want)
		}
	}
}

func TestMinimizedBallotReportsAnAnnulment(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{newlyOpenedBallot()}}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	d.views[0].State = meeting.Annulled
	d.views[0].MayVote = false
	d.views[0].Question = "Thông qua chương trình"
	b.minimized = true
	b.Refresh()
	if want := i18n.T("vote.state.annulled") + ": Thông qua chương trình"; !showsText(canvas, want) {
		t.Errorf("the banner does not show %q", want)
	}
}

func TestManualVoteAppearsOnDevicesOnlyWithItsResult(t *testing.T) {
	announced := announcedBallot(largeResultRow(3).Result, votes.BallotListUnchecked)
	d := &fakeBallotActions{views: []votes.BallotView{{VoteRef: announced.VoteRef, State: meeting.QuestionDisplayed, IsManual: true}}}

	b, _ := showBallot(t, d, lightTheme, tabletSize)
	if b.IsShown() {
		t.Error("a ballot is shown")
	}

	d.views[0] = announced
	b.Refresh()
	if !b.IsShown() || b.IsModal() {
		t.Error("the result is not shown as a banner")
	}
}
