package app_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func prepareVote(r *apptest.Room) {
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua?"
	r.Do(apptest.Secretary, meeting.PrepareVote{Item: apptest.BudgetItem, Vote: "v", Plan: plan})
}

func voteInFavour(r *apptest.Room, voters ...meeting.PersonID) {
	for _, voter := range voters {
		r.Do(voter, meeting.CastVote{Item: apptest.BudgetItem, Vote: "v", Ballot: poll.Ballot{Marks: []int{0}}})
	}
}

func TestChairNeedsFewTaps(t *testing.T) {
	for name, c := range map[string]struct {
		voters     []meeting.PersonID
		lastTapKey string
	}{
		"all have voted":         {[]meeting.PersonID{apptest.ViceChair, apptest.Reporter, apptest.Member}, "vote.chair.announce"},
		"a member has not voted": {[]meeting.PersonID{apptest.ViceChair, apptest.Reporter}, "vote.chair.close_and_announce"},
	} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				r.OpenSitting()
				prepareVote(r)
				r.Do(apptest.Member, meeting.RequestFloor{Item: apptest.BudgetItem, Type: floor.NewPoint})

				h := &apptest.History{}
				size := uitest.ReferenceSizes[0]
				w := r.Open(apptest.Chair, apptest.Size(size.Width, size.Height), apptest.InBrowser(h))
				w.ExpectText("6/8") // the page, with no tap

				w.Tap("Mời đồng chí Phạm Văn Bình")
				if got := w.Controller.Speakers.Floor(apptest.MeetingID).Speaker.ID; got != apptest.Member {
					r.T.Errorf("%q speaks", got)
				}
				w.Tap(i18n.T("chair.end_speech"))

				w.Tap(i18n.T("vote.chair.pose"))
				w.Tap(i18n.T("vote.chair.open"))
				voteInFavour(r, c.voters...)
				w.Tap("Tán thành")
				w.Tap(i18n.T("vote.send"))
				if w.Shell.IsBallotOpen() {
					r.T.Fatal("the ballot covers the console after the vote")
				}

				w.ExpectText(i18n.T("vote.turnout", len(c.voters)+1, 4))
				w.Tap(i18n.T("vote.chair.close"))
				w.Tap(i18n.T(c.lastTapKey))
				if got := r.State().Contents[apptest.BudgetItem].Votes[0].State; got != meeting.Announced {
					r.T.Errorf("the vote is %s", got)
				}

				w.Back()
				expectAddress(w, h, 2, "/meeting/m")
			})
		})
	}
}
