package projectorscreen

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestProjectorShowsFullConclusion(t *testing.T) {
	f := screentest.SignedInFake()
	f.ProjectorView.Mode = meeting.ProjectorConclusion
	f.ProjectorView.Item.Conclusion = agenda.Conclusion{Revision: 1, Text: screentest.SampleConclusion}

	see := func(change func(*chair.ProjectorView)) string {
		change(&f.ProjectorView)
		s := screentest.New(
			t,
			f,
			shell.Options{Preferences: screentest.VietnameseOptions(1).Preferences, ShowProjectorView: true},
			projectorSizes[0],
		)

		var out []string
		for _, x := range uitest.VisibleElements(s.Window.Canvas()) {
			out = append(out, x.Text)
		}

		return strings.Join(out, " ")
	}

	got := see(func(*chair.ProjectorView) {})
	if !strings.Contains(got, "10/12/2026") || !strings.Contains(got, i18n.T("conclusion.open")) {
		t.Errorf("%s", got)
	}

	if got := see(func(v *chair.ProjectorView) {
		v.Item.Conclusion.ApprovedAt = screentest.SampleMeetingTime
	}); !strings.Contains(got, i18n.T("conclusion.approved")) {
		t.Errorf("approved: %s", got)
	}

	if got := see(func(v *chair.ProjectorView) { v.CurrentItemHidden = true }); strings.Contains(got, "10/12/2026") {
		t.Errorf("restricted: %s", got)
	}
}

// The projector cannot scroll, so content must fit completely or be omitted.
func TestExtremeDataFitsProjector(t *testing.T) {
	uitest.RequireScreenshots(t)
	for _, size := range []fyne.Size{
		{Width: 1024, Height: 768},
		{Width: 1280, Height: 720},
		{Width: 1920, Height: 1080},
		{Width: 3840, Height: 2160},
		{Width: 720, Height: 1280},
	} {
		for name, change := range map[string]func(*chair.ProjectorView){
			"page":    func(*chair.ProjectorView) {},
			"welcome": func(v *chair.ProjectorView) { v.Phase = meeting.Published },
			"item":    func(v *chair.ProjectorView) { v.Page = 0 },
		} {
			t.Run(fmt.Sprintf("%s %.0f", name, size.Width), func(t *testing.T) {
				f := screentest.FakeWithExtremeData()
				f.ProjectorView = screentest.SampleProjector()
				f.ProjectorView.Title = screentest.LongTitle
				f.ProjectorView.Item = f.MeetingView.Items[0]
				f.ProjectorView.Document.Title = screentest.LongTitle
				f.ProjectorView.PresenterName = screentest.LongName
				f.ProjectorView.RoomName = screentest.LongName
				change(&f.ProjectorView)

				s := screentest.New(
					t,
					f,
					shell.Options{Preferences: screentest.VietnameseOptions(1).Preferences, ShowProjectorView: true},
					size,
				)

				s.Update()
				for _, what := range uitest.LayoutProblems(s.Window.Canvas()) {
					t.Error(what)
				}
			})
		}
	}
}

func TestProjectorSaysWhyABlockedDocumentIsGone(t *testing.T) { // [A23]
	f := screentest.FakeWithExtremeData()
	f.ProjectorView = screentest.SampleProjector()
	s := screentest.New(
		t,
		f,
		shell.Options{Preferences: screentest.VietnameseOptions(1).Preferences, ShowProjectorView: true},
		projectorSizes[0],
	)

	s.Update()
	f.Doc.Withheld = true
	f.Doc = nil
	f.DocumentLoadErr = device.NewError(string(meeting.ConfidentialElsewhere))
	s.Update()
	if !s.ShowsText(i18n.T("reader.withheld")) {
		t.Error("no reason is shown")
	}
}

// projectorStates returns the states of the projector view in the order of a meeting.
func projectorStates() []struct {
	name   string
	change func(*chair.ProjectorView)
} {
	comes := []chair.ExpectedAttendee{
		{Name: "Trần Minh Khôi", Position: "Chủ tịch Ủy ban nhân dân"},
		{Name: "Nguyễn Thị Hòa", Position: "Phó Chủ tịch Ủy ban nhân dân"},
		{Name: "Phạm Thị Chi", Position: "Phó Chánh Văn phòng", StandInFor: "Vũ Đình Nam"},
		{Name: "Lê Thu Hà", Position: "Giám đốc Sở Tài chính"},
		{Name: "Đỗ Văn Hưng", Position: "Giám đốc Sở Xây dựng"},
		{Name: "Hoàng Quốc Việt", Position: "Giám đốc Sở Y tế"},
		{Name: "Bùi Thị Lan", Position: "Giám đốc Sở Nội vụ"},
		{Name: "Trịnh Công Sơn", Position: "Giám đốc Sở Tư pháp"},
		{Name: "Ngô Bảo Anh", Position: "Chỉ huy trưởng Bộ Chỉ huy quân sự"},
	}

	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	p := poll.Poll{Method: poll.Approve, Mode: poll.NamesShownLive, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule}
	vote := func(v *chair.ProjectorView) *votes.VoteOnProjector {
		out := &votes.VoteOnProjector{
			VoteRef:    agenda.VoteRef{Meeting: "m", Item: "i2", Vote: "v"},
			Question:   "Thông qua nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027",
			Mode:       poll.NamesShownLive,
			State:      meeting.AcceptingBallots,
			VotedCount: 14,
			VoterCount: 19,
		}

		for _, o := range p.Options {
			out.Choices = append(out.Choices, votes.Choice{Label: o.LabelPhrase(), Side: o.Side})
		}

		v.Vote = out
		return out
	}

	return []struct {
		name   string
		change func(*chair.ProjectorView)
	}{
		{"room", func(v *chair.ProjectorView) {
			v.Meeting = ""
			v.Title = ""
			v.Phase = ""
		}},
		{"welcome", func(v *chair.ProjectorView) {
			v.Phase = meeting.Published
			v.AwaitingSitting = true
			v.Starts = screentest.SampleMeetingTime.Add(30 * time.Minute)
			v.Place = "Phòng họp A"
			v.ExpectedAttendees = comes
			v.GuestCount = 12
		}},
		{"agenda", func(v *chair.ProjectorView) {
			v.Item = agenda.ItemRow{}
			v.Page = 0
			v.Items = screentest.SampleMeeting().Items[1:]
			v.Items[0].IsCurrent = false
		}},
		{"page", func(*chair.ProjectorView) {}},
		{"speaker", func(v *chair.ProjectorView) { v.SpeakerName = "Nguyễn Hoàng Phương Thảo" }},
		{"vote", func(v *chair.ProjectorView) { vote(v) }},
		{"result", func(v *chair.ProjectorView) {
			shown := vote(v)
			shown.State = meeting.Announced

			roll := poll.VoterRoll{}
			voteCards := poll.Votes{Named: map[poll.PersonID]poll.Ballot{}}
			for i := range 19 {
				id := poll.PersonID(fmt.Sprintf("p%02d", i))
				roll.Members = append(roll.Members, id)
				roll.Voters = append(roll.Voters, id)
				voteCards.Named[id] = poll.Ballot{Marks: []int{i / 16}}
			}

			t := poll.Tally(p, roll, voteCards)
			shown.Result = &votes.VoteResult{
				Verdict:      t.Verdict,
				Headline:     t.VerdictHeadline(p),
				Sentence:     t.VerdictSentence(p),
				RuleCitation: t.Rule.SourcePhrase(),
				MemberCount:  t.Members,
				PresentCount: t.Present,
				VoterCount:   t.Voters,
				BallotCount:  t.Cast,
			}

			for i, o := range t.Options {
				shown.Result.OptionResults = append(shown.Result.OptionResults, votes.OptionResult{
					Choice:    shown.Choices[i],
					VoteCount: o.Count,
				})
			}
		}},
		{"conclusion", func(v *chair.ProjectorView) {
			v.Mode = meeting.ProjectorConclusion
			v.Item.Conclusion = agenda.Conclusion{Revision: 1, Text: screentest.SampleConclusion}
		}},
		{"restricted", func(v *chair.ProjectorView) {
			v.CurrentItemHidden = true
			v.Item = agenda.ItemRow{}
			v.Page = 0
			v.Document = agenda.DocumentRow{}
			v.PresenterName = ""
		}},
		{"break", func(v *chair.ProjectorView) {
			v.Phase = meeting.Paused
			v.BreakEndsAt = screentest.SampleMeetingTime.Add(15 * time.Minute)
		}},
		{"come-in", func(v *chair.ProjectorView) {
			v.Phase = meeting.Paused
			v.BreakEndsAt = screentest.SampleMeetingTime
		}},
		{"thanks", func(v *chair.ProjectorView) { v.Phase = meeting.Closed }},
	}
}

var projectorSizes = []fyne.Size{{Width: 1280, Height: 720}, {Width: 3840, Height: 2160}}

// Each state is compared with a snapshot at both resolutions.
func TestProjectorScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, size := range projectorSizes {
		for _, w := range projectorStates() {
			name := fmt.Sprintf("wall-%s-%.0f", w.name, size.Height)
			t.Run(name, func(t *testing.T) {
				f := screentest.SignedInFake()
				w.change(&f.ProjectorView)
				s := screentest.New(
					t,
					f,
					shell.Options{Preferences: screentest.VietnameseOptions(1).Preferences, ShowProjectorView: true},
					size,
				)
				s.AssertScreenshot(name)
			})
		}
	}
}

// minLineHeightFraction is the minimum line height, as a fraction of the screen height, that is readable from eight
// metres.
const minLineHeightFraction = 1.0 / 27

// All text except that of the document page must be readable from the back of the room.
func TestProjectorTextIsLargeEnough(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, size := range projectorSizes {
		for _, w := range projectorStates() {
			for _, l := range []i18n.Language{i18n.Vietnamese, i18n.English} {
				t.Run(fmt.Sprintf("%s %.0f %s", w.name, size.Height, l), func(t *testing.T) {
					f := screentest.SignedInFake()
					w.change(&f.ProjectorView)
					s := screentest.New(
						t,
						f,
						shell.Options{Preferences: shell.Preferences{Language: l, Mode: theme.Light, Scale: 1}, ShowProjectorView: true},
						size,
					)

					for _, x := range uitest.VisibleElements(s.Window.Canvas()) {
						if x.Kind == "line" && float32(x.H) < minLineHeightFraction*size.Height {
							t.Errorf("%d of %.0f high: %q", x.H, size.Height, x.Text)
						}
					}

					for _, what := range uitest.LayoutProblems(s.Window.Canvas()) {
						t.Error(what)
					}
				})
			}
		}
	}
}

// The projector normally chooses its content automatically. If the chair selects what to show, the selection takes
// priority. The content of a restricted agenda item is not shown in either case.
func TestProjectorShowsChairSelection(t *testing.T) {
	f := screentest.SignedInFake()
	for _, w := range projectorStates() {
		if w.name == "vote" {
			w.change(&f.ProjectorView)
		}
	}

	f.ProjectorView.Items = screentest.SampleMeeting().Items[1:]
	s := screentest.New(
		t,
		f,
		shell.Options{Preferences: screentest.VietnameseOptions(1).Preferences, ShowProjectorView: true},
		screentest.ProjectorSize,
	)

	question := f.ProjectorView.Vote.Question[:20]
	see := func(w meeting.ProjectorView) string {
		f.ProjectorView.Mode = w
		s.Update()
		var out []string
		for _, x := range uitest.VisibleElements(s.Window.Canvas()) {
			out = append(out, x.Text)
		}
		return strings.Join(out, " ")
	}
	if !strings.Contains(see(meeting.ProjectorAuto), question) {
		t.Error("the vote is not shown automatically")
	}

	if got := see(meeting.ProjectorPage); strings.Contains(got, question) || !strings.Contains(got, i18n.T("projector.page", 6, 27)) {
		t.Errorf("the page: %s", got)
	}
	if got := see(meeting.ProjectorAgenda); strings.Contains(got, question) || !strings.Contains(got, i18n.T("agenda.running")) {
		t.Errorf("the agenda: %s", got)
	}
	if got := see(meeting.ProjectorTitle); strings.Contains(got, "Dự toán") || !strings.Contains(got, "Phiên họp thường kỳ") {
		t.Errorf("the title: %s", got)
	}

	f.ProjectorView.CurrentItemHidden = true
	for _, w := range []meeting.ProjectorView{
		meeting.ProjectorAuto,
		meeting.ProjectorAgenda,
		meeting.ProjectorPage,
		meeting.ProjectorTitle,
	} {
		if got := see(w); strings.Contains(got, "Dự toán") || !strings.Contains(got, i18n.T("state.restricted_now")) {
			t.Errorf("restricted, chosen %q: %s", w, got)
		}
	}
}

// The projector zooms a portrait page so that the text fills the width, and scrolls to where the presenter is reading.
// It does so again after a page turn. It shows the whole page if the presenter chooses the whole-page view.
func TestProjectorFollowsPresenterViewport(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, shell.Options{ShowProjectorView: true}, fyne.NewSize(1280, 720))

	p, ok := s.TopView().(*Page)
	if !ok {
		t.Fatal("the projector view is not shown")
	}

	place := func(page int, top, height float64) pageview.PageRect {
		f.ProjectorView.Page = page
		f.ProjectorView.Position.Place.Page = page
		f.ProjectorView.Viewport = &session.Viewport{
			Page:   meeting.PageRef{Document: f.ProjectorView.Position.Place.Document, Page: page},
			Top:    top,
			Height: height,
		}
		s.Update()
		return p.pageView.VisibleRect()
	}

	_, h := f.Doc.PageSize(1)
	if v := p.pageView.VisibleRect(); p.pageView.FitMode() != pageview.FitText || v.Y > 1 || v.H > 0.6*h {
		t.Errorf("initial region = %+v, page height %v", v, h)
	}
	if v := place(5, 0.5, reader.ProjectorViewportHeight); v.Y < 0.49*h || v.Y > 0.51*h {
		t.Errorf("page 5 is shown from %v of %v", v.Y, h)
	}
	if v := place(5, 0, 1); v.H < 0.99*h {
		t.Errorf("the whole page was requested, but the region is %+v", v)
	}

	place(5, 0, reader.ProjectorViewportHeight)
	f.InkView.Laser = &session.LaserPointer{X: 300, Y: 700, UpdatedAt: time.Now().Add(time.Hour)}
	s.Update()
	if v := p.pageView.VisibleRect(); v.Y > 700 || v.Y+v.H < 700 {
		t.Errorf("the laser is at 700, outside the region %+v", v)
	}
}

func TestProjectorHidesRestrictedItem(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(
		t,
		f,
		shell.Options{Preferences: screentest.VietnameseOptions(1).Preferences, ShowProjectorView: true},
		screentest.ProjectorSize,
	)
	if !s.ShowsText("2. Dự toán ngân sách nhà nước năm 2027") {
		t.Fatal("the running item is not named")
	}

	f.ProjectorView.CurrentItemHidden = true
	s.Update()
	if s.ShowsText("Dự toán") || s.ShowsText("Lê Thu Hà") || !s.ShowsText(i18n.T("state.restricted_now")) {
		t.Error("a restricted item must be shown only by a neutral message")
	}

	s.PressKey(fyne.KeyEscape)
	if len(s.Views()) != 1 {
		t.Error("Escape leaves the projector view")
	}
}

func TestProjectorAccountOpensProjectorView(t *testing.T) {
	f := screentest.SignedInFake()
	f.MeetingsView.Me = device.PersonRow{ID: "big", Name: "Màn hình chung", IsProjector: true}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.ProjectorSize)
	if _, ok := s.TopView().(*Page); !ok {
		t.Errorf("a projector account sees %T", s.TopView())
	}
}

func TestProjectorHasNoNavigation(t *testing.T) {
	if s := showProjector(t, screentest.ProjectorSize, func(*chair.ProjectorView) {}); isOnScreen(s, i18n.T("place.home")) {
		t.Error("the projector shows the navigation")
	}
}

func TestResultDoesNotReturnWithItsPage(t *testing.T) {
	s := showProjector(t, screentest.ProjectorSize, func(v *chair.ProjectorView) {
		for _, w := range projectorStates() {
			if w.name == "vote" {
				w.change(v)
			}
		}
		v.Vote.Result = &votes.VoteResult{}
	})

	for i, turn := range []int{0, 1, -1} {
		s.Fake.ProjectorView.Position.Place.Page += turn
		s.Update()
		if (s.TopView().(*Page).projectorView.Vote != nil) != (i == 0) {
			t.Errorf("step %d shows the wrong thing", i)
		}
	}
}

func TestQuestionReplacesAnEarlierResult(t *testing.T) {
	s := showProjector(t, screentest.ProjectorSize, func(v *chair.ProjectorView) {
		for _, w := range projectorStates() {
			if w.name == "vote" {
				w.change(v)
			}
		}
		v.Page = 0
		v.Vote.Result = &votes.VoteResult{}
	})

	s.Fake.ProjectorView.Questions = []agenda.Question{{AskerName: "Lê Thu Hà", Text: "Bao giờ hoàn thành?"}}
	s.Update()
	if !isOnScreen(s, "Bao giờ hoàn thành?") {
		t.Error("the question is not shown")
	}

	s.Fake.ProjectorView.Questions = nil
	s.Update()
	if !isOnScreen(s, numberedTitle(s.Fake.ProjectorView.Item)) {
		t.Error("the result returns after the answer")
	}
}
