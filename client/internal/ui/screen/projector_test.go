package screen

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/running"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// walls are the states of the room's big screen in the order of a meeting.
func walls() []struct {
	name   string
	change func(*running.ProjectorView)
} {
	comes := []running.ExpectedAttendee{
		{Name: "Trần Minh Khôi", Position: "Chủ tịch Ủy ban nhân dân"}, {Name: "Nguyễn Thị Hòa", Position: "Phó Chủ tịch Ủy ban nhân dân"},
		{Name: "Phạm Thị Chi", Position: "Phó Chánh Văn phòng", For: "Vũ Đình Nam"}, {Name: "Lê Thu Hà", Position: "Giám đốc Sở Tài chính"},
		{Name: "Đỗ Văn Hưng", Position: "Giám đốc Sở Xây dựng"}, {Name: "Hoàng Quốc Việt", Position: "Giám đốc Sở Y tế"},
		{Name: "Bùi Thị Lan", Position: "Giám đốc Sở Nội vụ"}, {Name: "Trịnh Công Sơn", Position: "Giám đốc Sở Tư pháp"}, {Name: "Ngô Bảo Anh", Position: "Chỉ huy trưởng Bộ Chỉ huy quân sự"},
	}
	rule, _ := poll.BuiltinRule(poll.SetCommittee)
	p := poll.Poll{Method: poll.Approve, Mode: poll.NamedLive, Options: poll.Answers(poll.AnswersLaw, false), Rule: rule}
	vote := func(v *running.ProjectorView) *voting.ProjectedVote {
		out := &voting.ProjectedVote{VoteRef: agenda.VoteRef{Meeting: "m", Item: "i2", Vote: "v"}, Question: "Thông qua nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027",
			Mode: poll.NamedLive, State: meeting.Polling, Turnout: 14, Voters: 19}
		for _, o := range p.Options {
			out.Choices = append(out.Choices, voting.Choice{Label: o.Phrase(), Side: o.Side})
		}
		v.Vote = out
		return out
	}
	return []struct {
		name   string
		change func(*running.ProjectorView)
	}{
		{"room", func(v *running.ProjectorView) { v.Meeting, v.Title, v.Phase = "", "", "" }},
		{"welcome", func(v *running.ProjectorView) {
			v.Phase, v.AwaitingSitting, v.Starts, v.Place, v.Expected, v.Guests = meeting.Published, true, monday.Add(30*time.Minute), "Phòng họp A", comes, 12
		}},
		{"agenda", func(v *running.ProjectorView) {
			v.Item, v.Page, v.Items = agenda.ItemRow{}, 0, meetingNow().Items[1:]
			v.Items[0].Current = false
		}},
		{"page", func(*running.ProjectorView) {}},
		{"speaker", func(v *running.ProjectorView) { v.Speaker = "Nguyễn Hoàng Phương Thảo" }},
		{"vote", func(v *running.ProjectorView) { vote(v) }},
		{"result", func(v *running.ProjectorView) {
			shown := vote(v)
			shown.State = meeting.Announced
			roll, votes := poll.Roll{}, poll.Votes{Named: map[poll.PersonID]poll.Ballot{}}
			for i := range 19 {
				id := poll.PersonID(fmt.Sprintf("p%02d", i))
				roll.Members, roll.Voters = append(roll.Members, id), append(roll.Voters, id)
				votes.Named[id] = poll.Ballot{Marks: []int{i / 16}}
			}
			t := poll.Tally(p, roll, votes)
			shown.Result = &voting.VoteResult{Verdict: t.Verdict, Headline: t.Headline(p), Sentence: t.Sentence(p), Source: t.Rule.Phrase(),
				Members: t.Members, Present: t.Present, Voters: t.Voters, Cast: t.Cast}
			for i, o := range t.Options {
				shown.Result.Outcomes = append(shown.Result.Outcomes, voting.Outcome{Choice: shown.Choices[i], Count: o.Count})
			}
		}},
		{"conclusion", func(v *running.ProjectorView) {
			v.Mode, v.Item.Conclusion = meeting.ProjectorConclusion, agenda.Conclusion{Number: 1, Text: concludedText}
		}},
		{"restricted", func(v *running.ProjectorView) {
			v.RestrictedNow, v.Item, v.Page, v.Document, v.Presenter = true, agenda.ItemRow{}, 0, agenda.DocumentRow{}, ""
		}},
		{"break", func(v *running.ProjectorView) { v.Phase, v.Resumes = meeting.Paused, monday.Add(15*time.Minute) }},
		{"come-in", func(v *running.ProjectorView) { v.Phase, v.Resumes = meeting.Paused, monday }},
		{"thanks", func(v *running.ProjectorView) { v.Phase = meeting.Closed }},
	}
}

var wallSizes = []fyne.Size{{Width: 1280, Height: 720}, {Width: 3840, Height: 2160}}

// The same wall, whatever it is made of: each state at both sizes is a picture that a person looked at.
func TestPicturesOfTheWall(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, size := range wallSizes {
		for _, w := range walls() {
			name := fmt.Sprintf("wall-%s-%.0f", w.name, size.Height)
			t.Run(name, func(t *testing.T) {
				f := inside()
				w.change(&f.projector)
				s := newStand(t, f, Options{Preferences: vi(1).Preferences, Projector: true}, size)
				s.looksLike(name)
			})
		}
	}
}

// leastLetters is how high a line of words is on a wall that is read from eight metres: a twenty-seventh of its height, which is a letter and a little air.
const leastLetters = 1.0 / 27

// People at the far end of the room read every word but those that the page itself has.
func TestTheWallIsReadFromAfar(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, size := range wallSizes {
		for _, w := range walls() {
			for _, l := range []words.Language{words.Vietnamese, words.English} {
				t.Run(fmt.Sprintf("%s %.0f %s", w.name, size.Height, l), func(t *testing.T) {
					f := inside()
					w.change(&f.projector)
					s := newStand(t, f, Options{Preferences: Preferences{Language: l, Mode: theme.Light, Scale: 1}, Projector: true}, size)
					for _, x := range uitest.VisibleElements(s.window.Canvas()) {
						if x.Kind == "line" && float32(x.H) < leastLetters*size.Height {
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

// What the chair chooses goes before what the wall would find by itself; a restricted item goes before both.
func TestTheWallShowsWhatTheChairChose(t *testing.T) {
	f := inside()
	for _, w := range walls() {
		if w.name == "vote" {
			w.change(&f.projector)
		}
	}
	f.projector.Items = meetingNow().Items[1:]
	s := newStand(t, f, Options{Preferences: vi(1).Preferences, Projector: true}, hall)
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
	if got := see(meeting.ProjectorPage); strings.Contains(got, question) || !strings.Contains(got, words.T("projector.page", 6, 27)) {
		t.Errorf("the page: %s", got)
	}
	if got := see(meeting.ProjectorAgenda); strings.Contains(got, question) || !strings.Contains(got, words.T("agenda.running")) {
		t.Errorf("the agenda: %s", got)
	}
	if got := see(meeting.ProjectorTitle); strings.Contains(got, "Dự toán") || !strings.Contains(got, "Phiên họp thường kỳ") {
		t.Errorf("the title: %s", got)
	}
	f.projector.RestrictedNow = true
	for _, w := range []meeting.ProjectorView{meeting.ProjectorAuto, meeting.ProjectorAgenda, meeting.ProjectorPage, meeting.ProjectorTitle} {
		if got := see(w); strings.Contains(got, "Dự toán") || !strings.Contains(got, words.T("state.restricted_now")) {
			t.Errorf("restricted, chosen %q: %s", w, got)
		}
	}
}

// A delegate's agenda says when the break ends, as the wall does.
func TestTheAgendaSaysWhenTheBreakEnds(t *testing.T) {
	f := inside()
	f.meeting.Phase, f.meeting.PhaseKey = meeting.Paused, "meetings.paused"
	s := newStand(t, f, vi(1), tablet)
	s.push(newAgenda(s.Shell, "m"))
	if !s.shows(words.T("meetings.paused")) {
		t.Error("a break without a time is not told")
	}
	f.meeting.Resumes = monday.Add(15 * time.Minute)
	s.Update()
	if want := words.T("meetings.paused_until", words.Clock(f.meeting.Resumes.Local())); !s.shows(want) {
		t.Errorf("not told: %s", want)
	}
}
