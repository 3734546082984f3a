package screen

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// projectorStates returns the states of the projector view in the order of a meeting.
func projectorStates() []struct {
	name   string
	change func(*chair.ProjectorView)
} {
	comes := []chair.ExpectedAttendee{
		{Name: "Trần Minh Khôi", Position: "Chủ tịch Ủy ban nhân dân"}, {Name: "Nguyễn Thị Hòa", Position: "Phó Chủ tịch Ủy ban nhân dân"},
		{Name: "Phạm Thị Chi", Position: "Phó Chánh Văn phòng", For: "Vũ Đình Nam"}, {Name: "Lê Thu Hà", Position: "Giám đốc Sở Tài chính"},
		{Name: "Đỗ Văn Hưng", Position: "Giám đốc Sở Xây dựng"}, {Name: "Hoàng Quốc Việt", Position: "Giám đốc Sở Y tế"},
		{Name: "Bùi Thị Lan", Position: "Giám đốc Sở Nội vụ"}, {Name: "Trịnh Công Sơn", Position: "Giám đốc Sở Tư pháp"}, {Name: "Ngô Bảo Anh", Position: "Chỉ huy trưởng Bộ Chỉ huy quân sự"},
	}
	rule, _ := poll.BuiltinRule(poll.SetCommittee)
	p := poll.Poll{Method: poll.Approve, Mode: poll.NamedLive, Options: poll.Answers(poll.AnswersLaw, false), Rule: rule}
	vote := func(v *chair.ProjectorView) *votes.ProjectedVote {
		out := &votes.ProjectedVote{VoteRef: agenda.VoteRef{Meeting: "m", Item: "i2", Vote: "v"}, Question: "Thông qua nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027",
			Mode: poll.NamedLive, State: meeting.Polling, Turnout: 14, Voters: 19}
		for _, o := range p.Options {
			out.Choices = append(out.Choices, votes.Choice{Label: o.Phrase(), Side: o.Side})
		}
		v.Vote = out
		return out
	}
	return []struct {
		name   string
		change func(*chair.ProjectorView)
	}{
		{"room", func(v *chair.ProjectorView) { v.Meeting, v.Title, v.Phase = "", "", "" }},
		{"welcome", func(v *chair.ProjectorView) {
			v.Phase, v.AwaitingSitting, v.Starts, v.Place, v.Expected, v.Guests = meeting.Published, true, monday.Add(30*time.Minute), "Phòng họp A", comes, 12
		}},
		{"agenda", func(v *chair.ProjectorView) {
			v.Item, v.Page, v.Items = agenda.ItemRow{}, 0, sampleMeeting().Items[1:]
			v.Items[0].Current = false
		}},
		{"page", func(*chair.ProjectorView) {}},
		{"speaker", func(v *chair.ProjectorView) { v.Speaker = "Nguyễn Hoàng Phương Thảo" }},
		{"vote", func(v *chair.ProjectorView) { vote(v) }},
		{"result", func(v *chair.ProjectorView) {
			shown := vote(v)
			shown.State = meeting.Announced
			roll, voteCards := poll.Roll{}, poll.Votes{Named: map[poll.PersonID]poll.Ballot{}}
			for i := range 19 {
				id := poll.PersonID(fmt.Sprintf("p%02d", i))
				roll.Members, roll.Voters = append(roll.Members, id), append(roll.Voters, id)
				voteCards.Named[id] = poll.Ballot{Marks: []int{i / 16}}
			}
			t := poll.Tally(p, roll, voteCards)
			shown.Result = &votes.VoteResult{Verdict: t.Verdict, Headline: t.Headline(p), Sentence: t.Sentence(p), Source: t.Rule.Phrase(),
				Members: t.Members, Present: t.Present, Voters: t.Voters, Cast: t.Cast}
			for i, o := range t.Options {
				shown.Result.Outcomes = append(shown.Result.Outcomes, votes.Outcome{Choice: shown.Choices[i], Count: o.Count})
			}
		}},
		{"conclusion", func(v *chair.ProjectorView) {
			v.Mode, v.Item.Conclusion = meeting.ProjectorConclusion, agenda.Conclusion{Number: 1, Text: sampleConclusion}
		}},
		{"restricted", func(v *chair.ProjectorView) {
			v.RestrictedNow, v.Item, v.Page, v.Document, v.Presenter = true, agenda.ItemRow{}, 0, agenda.DocumentRow{}, ""
		}},
		{"break", func(v *chair.ProjectorView) { v.Phase, v.Resumes = meeting.Paused, monday.Add(15*time.Minute) }},
		{"come-in", func(v *chair.ProjectorView) { v.Phase, v.Resumes = meeting.Paused, monday }},
		{"thanks", func(v *chair.ProjectorView) { v.Phase = meeting.Closed }},
	}
}

var projectorSizes = []fyne.Size{{Width: 1280, Height: 720}, {Width: 3840, Height: 2160}}

// Each state is compared with a golden image at both resolutions.
func TestProjectorScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, size := range projectorSizes {
		for _, w := range projectorStates() {
			name := fmt.Sprintf("wall-%s-%.0f", w.name, size.Height)
			t.Run(name, func(t *testing.T) {
				f := signedInFake()
				w.change(&f.projector)
				s := newHarness(t, f, Options{Preferences: viOptions(1).Preferences, Projector: true}, size)
				s.assertScreenshot(name)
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
					f := signedInFake()
					w.change(&f.projector)
					s := newHarness(t, f, Options{Preferences: Preferences{Language: l, Mode: theme.Light, Scale: 1}, Projector: true}, size)
					for _, x := range uitest.VisibleElements(s.window.Canvas()) {
						if x.Kind == "line" && float32(x.H) < minLineHeightFraction*size.Height {
							t.Errorf("%d of %.0f high: %q", x.H, size.Height, x.Text)
						}
					}
					for _, what := range uitest.LayoutProblems(s.window.Canvas()) {
						t.Error(what)
					}
				})
			}
		}
	}
}

// The chair's selection overrides the automatic content; a restricted item overrides both.
func TestProjectorShowsChairSelection(t *testing.T) {
	f := signedInFake()
	for _, w := range projectorStates() {
		if w.name == "vote" {
			w.change(&f.projector)
		}
	}
	f.projector.Items = sampleMeeting().Items[1:]
	s := newHarness(t, f, Options{Preferences: viOptions(1).Preferences, Projector: true}, projectorSize)
	question := f.projector.Vote.Question[:20]
	see := func(w meeting.ProjectorView) string {
		f.projector.Mode = w
		s.Update()
		var out []string
		for _, x := range uitest.VisibleElements(s.window.Canvas()) {
			out = append(out, x.Text)
		}
		return strings.Join(out, " ")
	}
	if !strings.Contains(see(meeting.ProjectorAuto), question) {
		t.Error("the vote is not there by itself")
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
	f.projector.RestrictedNow = true
	for _, w := range []meeting.ProjectorView{meeting.ProjectorAuto, meeting.ProjectorAgenda, meeting.ProjectorPage, meeting.ProjectorTitle} {
		if got := see(w); strings.Contains(got, "Dự toán") || !strings.Contains(got, i18n.T("state.restricted_now")) {
			t.Errorf("restricted, chosen %q: %s", w, got)
		}
	}
}

func TestTheAgendaSaysWhenTheBreakEnds(t *testing.T) {
	f := signedInFake()
	f.meeting.Phase, f.meeting.PhaseKey = meeting.Paused, "meetings.paused"
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	if !s.shows(i18n.T("meetings.paused")) {
		t.Error("a break without a time is not told")
	}
	f.meeting.Resumes = monday.Add(15 * time.Minute)
	s.Update()
	if want := i18n.T("meetings.paused_until", i18n.Clock(f.meeting.Resumes.Local())); !s.shows(want) {
		t.Errorf("not told: %s", want)
	}
}
