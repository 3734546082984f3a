package screen

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// fakeBallotOverlay is a ballot overlay that records the votes opened.
type fakeBallotOverlay struct {
	opened []string
	unsent bool
}

func (*fakeBallotOverlay) Object() fyne.CanvasObject                                { return widget.Column(0) }
func (o *fakeBallotOverlay) Open(at agenda.VoteRef)                                 { o.opened = append(o.opened, string(at.Vote)) }
func (*fakeBallotOverlay) Refresh()                                                 {}
func (*fakeBallotOverlay) BannerHeight() float32                                    { return 0 }
func (*fakeBallotOverlay) IsModal() bool                                            { return false }
func (*fakeBallotOverlay) Back() bool                                               { return false }
func (o *fakeBallotOverlay) HasUnsentInput() bool                                   { return o.unsent }
func (*fakeBallotOverlay) Close()                                                   {}
func (o *fakeBallotOverlay) make(fyne.Window, func(votes.BallotView)) BallotOverlay { return o }

// fakeWithVotes returns a fake with one vote result and two opinion requests on the agenda.
func fakeWithVotes() *fakeActions {
	f := signedInFake()
	f.meeting = sampleMeeting()
	at := func(vote string) agenda.VoteRef {
		return agenda.VoteRef{Meeting: "m", Item: "i1", Vote: meeting.VoteID(vote)}
	}
	rule, _ := poll.BuiltinRule(poll.SetCommittee)
	p := poll.Poll{Method: poll.Approve, Mode: poll.Secret, Options: poll.Answers(poll.AnswersLaw, false), Rule: rule}
	result := poll.Result{Rule: rule, Members: 19, Present: 17, Cast: 17, For: 12, Base: 19, Needed: 10, Verdict: poll.Passed, Reason: poll.Majority,
		Options: []poll.Outcome{{Count: 12}, {Count: 3}, {Count: 2}}}
	f.meeting.Items = slices.Clone(f.meeting.Items)
	f.meeting.Items[0].Votes = []agenda.ItemVote{{VoteRef: at("past"), Question: "Thông qua báo cáo tình hình kinh tế - xã hội", Announced: true, Verdict: poll.Passed, Sentence: result.Sentence(p)}}
	f.meeting.Items[2].Votes = []agenda.ItemVote{
		{VoteRef: at("asked"), Question: "Cho ý kiến dự thảo Nghị quyết", NeedsOpinion: true, Deadline: monday.AddDate(0, 0, 3)},
		{VoteRef: at("answered"), Question: strings.Repeat("Cho ý kiến dự thảo Quyết định ", 20), Answered: true, Deadline: monday.AddDate(0, 0, 3)},
	}
	return f
}

// tapCards taps all cards whose title has the given prefix and returns their number.
func tapCards(s *harness, title string) (n int) {
	for _, c := range laidOut[*widget.Card](s) {
		if strings.HasPrefix(c.Data().Title, title) && c.OnTapped != nil {
			c.OnTapped()
			n++
		}
	}
	return n
}

func TestVotesOnTheAgendaAreOpened(t *testing.T) {
	over := &fakeBallotOverlay{}
	s := newHarness(t, fakeWithVotes(), Options{Preferences: Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: 1}, Consoles: Consoles{Ballot: over.make}}, tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	for _, title := range []string{"Thông qua báo cáo", "Cho ý kiến dự thảo Nghị quyết", "Cho ý kiến dự thảo Quyết định"} {
		if n := tapCards(s, title); n != 1 {
			t.Errorf("%q: %d lines", title, n)
		}
	}
	if !slices.Equal(over.opened, []string{"past", "asked", "answered"}) {
		t.Errorf("opened %q", over.opened)
	}
}

func TestVotesOnTheAgendaWithoutABallot(t *testing.T) {
	s := newHarness(t, fakeWithVotes(), Options{Preferences: Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: 1}}, tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	tapCards(s, "Thông qua báo cáo") // must not panic without a ballot overlay
}

func TestVoteScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, p := range []struct {
		name     string
		language i18n.Language
		mode     theme.Mode
		size     fyne.Size
	}{
		{"agenda-votes-vi", i18n.Vietnamese, theme.Light, tablet},
		{"agenda-votes-phone-en", i18n.English, theme.Dark, phone},
	} {
		t.Run(p.name, func(t *testing.T) {
			s := newHarness(t, fakeWithVotes(), Options{Preferences: Preferences{Language: p.language, Mode: p.mode, Scale: 1}}, p.size)
			s.push(newAgendaPage(s.Shell, "m"))
			s.assertScreenshot(p.name)
		})
	}
	t.Run("meetings-asked-vi", func(t *testing.T) {
		f := signedInFake()
		f.meetings = sampleMeetings()
		f.meetings.Running[0].Asked, f.meetings.Coming[0].Asked = 1, 2
		s := newHarness(t, f, Options{Preferences: Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: 1}}, tablet)
		s.assertScreenshot("meetings-asked-vi")
	})
}
