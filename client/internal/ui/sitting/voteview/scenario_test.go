package voteview_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// The votes of these tests are on the item that runs in the sample sitting.
const (
	item        = apptest.BudgetItem
	budgetTitle = "Dự toán ngân sách nhà nước năm 2027"
	question    = "Thông qua dự toán năm 2027"
)

// The answers of a motion.
const (
	approve = iota
	disapprove
	abstain
)

var sampleNames = []string{"Nguyễn Thị Minh Phương", "Trần Quốc Bảo", "Lê Hoàng Anh Tuấn", "Phạm Thị Ngọc Ánh", "Đỗ Văn Hưng"}

var (
	longQuestion = strings.TrimSpace(strings.Repeat("Thông qua Nghị quyết quy định mức chi hỗ trợ ", 11))
	longWord     = strings.Repeat("ượng", 125)
	longName     = strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7))
)

func newPlan(template string) meeting.VotePlan {
	plan, _ := meeting.VoteTemplate(template)
	plan.Question = question
	return plan
}

func motion() meeting.VotePlan { return newPlan(meeting.TemplateResolution) }

func motionOn(text string) meeting.VotePlan {
	plan := motion()
	plan.Question = text
	return plan
}

func secretMotion() meeting.VotePlan { return newPlan(meeting.TemplatePersonnel) }

// listPlan returns an open vote on a list. Most tests avoid secret votes, because the server makes an RSA key for each.
func listPlan(template string, labels []string) meeting.VotePlan {
	plan := newPlan(template)
	plan.Poll.Mode = poll.NamesShownLive
	for _, label := range labels {
		plan.Poll.Options = append(plan.Poll.Options, poll.Option{Label: label})
	}
	return plan
}

func election(seats int, candidates []string) meeting.VotePlan {
	plan := listPlan(meeting.TemplateElection, candidates)
	plan.Poll.MaxChoices = seats
	plan.Poll.Rule.Seats = seats
	return plan
}

func confidence(people []string) meeting.VotePlan {
	return listPlan(meeting.TemplateVoteOfConfidence, people)
}

func secretly(plan meeting.VotePlan) meeting.VotePlan {
	plan.Poll.Mode = poll.Secret
	return plan
}

func byHand(plan meeting.VotePlan) meeting.VotePlan {
	plan.Manual = true
	return plan
}

// withoutChair leaves the vote to the other three members, so that no ballot covers the chair's pages.
func withoutChair(plan meeting.VotePlan) meeting.VotePlan {
	plan.Kind = meeting.Procedural
	plan.Electors = meeting.NamedElectors
	plan.Named = []meeting.PersonID{apptest.ViceChair, apptest.Reporter, apptest.Member}
	return plan
}

func prepareVote(r *apptest.Room, id meeting.VoteID, plan meeting.VotePlan) {
	r.T.Helper()
	r.Do(apptest.Secretary, meeting.PrepareVote{Item: item, Vote: id, Plan: plan})
}

func openVote(r *apptest.Room, id meeting.VoteID, plan meeting.VotePlan) {
	r.T.Helper()
	r.Do(apptest.Chair, meeting.PrepareVote{Item: item, Vote: id, Plan: plan}, meeting.OpenVote{Item: item, Vote: id})
}

func castFor(r *apptest.Room, id meeting.VoteID, mark int, people ...meeting.PersonID) {
	r.T.Helper()
	for _, person := range people {
		r.Do(person, meeting.CastVote{Item: item, Vote: id, Ballot: poll.Ballot{Marks: []int{mark}}})
	}
}

func announceVote(r *apptest.Room, id meeting.VoteID) {
	r.T.Helper()
	r.Do(apptest.Chair, meeting.CloseVote{Item: item, Vote: id})
	r.Wait(apptest.ActionTime) // secret ballots are counted in the background
	r.Do(apptest.Chair, meeting.AnnounceVote{Item: item, Vote: id})
}

func cancelVote(r *apptest.Room, id meeting.VoteID) {
	r.T.Helper()
	r.Do(apptest.Chair, meeting.CancelVote{Item: item, Vote: id, Reason: "Nhầm nội dung"})
}

func setPresence(r *apptest.Room, as attendance.Presence, people ...meeting.PersonID) {
	r.T.Helper()
	r.Do(apptest.Secretary, meeting.RecordPresence{People: people, As: as})
}

func voteOf(r *apptest.Room, id meeting.VoteID) meeting.Voting {
	vote, _ := r.State().Contents[item].FindVote(id)
	return vote
}

func expectState(r *apptest.Room, id meeting.VoteID, want meeting.VoteState) {
	r.T.Helper()
	if got := voteOf(r, id).State; got != want {
		r.T.Fatalf("vote %s is %q, want %q", id, got, want)
	}
}

// expectBallot checks the person's ballot on the server. No marks mean that there is none.
func expectBallot(r *apptest.Room, id meeting.VoteID, person meeting.PersonID, remark string, marks ...int) {
	r.T.Helper()
	got, _ := r.State().BallotOf(item, id, person)
	if !slices.Equal(got.Marks, marks) || got.Remark != remark {
		r.T.Errorf("the ballot of %s in vote %s is %+v, want %v and %q", person, id, got, marks, remark)
	}
}

// tap taps the controls whose labels have these translation keys, in order.
func tap(w *apptest.Window, keys ...string) {
	w.T.Helper()
	for _, key := range keys {
		w.Tap(i18n.T(key))
	}
}

// tapAtOnce is like tap, but lets no time pass.
func tapAtOnce(w *apptest.Window, label string) {
	w.T.Helper()
	if !uitest.TapText(w.Canvas, label) {
		w.T.Fatalf("no control is labelled %q among %q", label, w.Texts())
	}
	w.Wait(0)
}

func answers(w *apptest.Window) []*widget.BallotButton {
	return apptest.FindAll[*widget.BallotButton](w)
}

// tapAnswers taps the answers with these indexes. The grades of a list are counted row by row.
func tapAnswers(w *apptest.Window, indexes ...int) {
	for _, i := range indexes {
		w.Act(func() { test.Tap(answers(w)[i]) })
	}
}

// form is how a vote appears to a voter.
type form string

const (
	hidden form = "hidden"
	banner form = "banner"
	page   form = "page"
)

// expectForm checks how the vote appears, and that its banner or page has the texts. It expands a collapsed banner.
func expectForm(w *apptest.Window, want form, texts ...string) {
	w.T.Helper()
	got := hidden
	if w.Shell.IsBallotOpen() {
		got = page
	} else if w.Shell.IsBallotShown() {
		got = banner
	}
	if got != want {
		w.T.Fatalf("the vote is shown as %q, want %q: %q", got, want, w.Texts())
	}

	switch want {
	case page:
		w.ExpectText(texts...)
	case banner:
		shown := expandBanner(w)
		for _, text := range texts {
			if !strings.Contains(shown, text) {
				w.T.Errorf("%q is not in the banner %q", text, shown)
			}
		}
	case hidden:
	}
}

// overlayObjects returns what the ballot shows among the messages of a screen.
//
// An unused overlay must be emptied, not hidden. Fyne forgets which canvas a hidden object belongs to, and would then not repaint the
// window when a vote starts.
func overlayObjects(w *apptest.Window) []fyne.CanvasObject {
	w.T.Helper()
	visible := apptest.FindAll[fyne.Widget](w)
	at := slices.IndexFunc(visible, func(o fyne.Widget) bool { return fmt.Sprintf("%T", o) == "*voteview.overlay" })
	if at < 0 {
		w.T.Fatal("the overlay is hidden or covered")
	}
	return test.WidgetRenderer(visible[at]).Objects()
}

// expandBanner returns the texts of the ballot's banner. If that is collapsed into the summary of notices, it taps the summary first.
func expandBanner(w *apptest.Window) (texts string) {
	w.T.Helper()
	floating := overlayObjects(w)[0]
	if !floating.Visible() {
		summaries := apptest.FindAll[*widget.ShortMessage](w)
		test.Tap(summaries[0])
	}

	for _, o := range test.LaidOutObjects(floating) {
		if text, ok := o.(*widget.Text); ok {
			texts += text.Text() + "\n"
		}
	}
	return texts
}

// openFromAgenda taps a vote on a member's page of the meeting.
func openFromAgenda(w *apptest.Window, text string) {
	w.T.Helper()
	w.Go(route.Meeting{ID: apptest.MeetingID, Item: item})
	w.Tap(text)
}

func allVotesLabel(r *apptest.Room) string {
	count := 0
	for _, content := range r.State().Contents {
		count += len(content.Votes)
	}
	return i18n.T("vote.chair.all", count)
}

// openList opens the list of all votes from the chair's console.
func openList(w *apptest.Window) {
	w.T.Helper()
	tap(w, "common.more")
	w.Tap(allVotesLabel(w.Room))
}

// openPage opens the page of a vote from the chair's console.
func openPage(w *apptest.Window, text string) {
	w.T.Helper()
	openList(w)
	w.Tap(text)
}

// openDesk shows the secretary the details of the item, with its votes.
func openDesk(r *apptest.Room, options ...apptest.Option) *apptest.Window {
	r.T.Helper()
	w := r.Open(apptest.Secretary, options...)
	selectItem(w, budgetTitle)
	return w
}

func selectItem(w *apptest.Window, title string) {
	w.T.Helper()
	w.Go(route.Meeting{ID: apptest.MeetingID})
	w.Tap(title)
}

// visibleOfKind returns the visible parts of the widgets of a type.
func visibleOfKind(c fyne.Canvas, kind string) []uitest.Element {
	return slices.DeleteFunc(uitest.VisibleElements(c), func(e uitest.Element) bool { return e.Kind != kind })
}

func expectTextInView(t *testing.T, c fyne.Canvas, display, text string) {
	t.Helper()
	const minLineHeight = 18
	showsLine := func(e uitest.Element) bool { return e.H >= minLineHeight && strings.Contains(e.Text, text) }
	if !slices.ContainsFunc(visibleOfKind(c, "widget.Text"), showsLine) {
		t.Errorf("%s: %q is not in view", display, text)
	}
}
