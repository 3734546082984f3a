package votescreen

import (
	"testing"

	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func electionRoundRow() votes.VoteRow {
	r := announcedVoteRow()
	r.Result.NamedBallots, r.Result.InvalidCount = nil, 1
	r.VoteInMatter = votes.VoteInMatter{Kind: meeting.Election, EarlierRounds: 1, Tellers: testEligibleVoters().People[:2], CanAnnul: true,
		CanAppointTellers: true, Elected: poll.Phrase{Key: "vote.matter.elected_some", Args: []any{"Lê Văn Giáp", 1}}}
	return r
}

func TestChairAppointsTellersAnnulsAndStartsTheNextRound(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(electionRoundRow())}
	c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
	c.openVotePage(electionRoundRow().VoteRef)
	tapButton(t, canvas, "vote.chair.tellers")
	tapCard(t, canvas, sampleNames[0])
	tapCard(t, canvas, sampleNames[2])
	tapButton(t, canvas, "common.save")
	tapButton(t, canvas, "vote.chair.annul")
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
	findAll[*input.TextField](canvas)[0].SetText("Bỏ Điều 3")
	pickFromList(t, canvas, "vote.kind.adoption", "vote.kind.amendment")
	tapButton(t, canvas, "common.save")
	wantCalls(t, o.calls)
	tapCard(t, canvas, "Không gắn với tài liệu")
	tapCard(t, canvas, "Dự thảo Nghị quyết")
	tapButton(t, canvas, "common.save")
	if f := o.savedForms; len(f) != 1 || f[0].Kind != meeting.Amendment || f[0].Document != "d2" {
		t.Errorf("saved %+v", f)
	}
}
