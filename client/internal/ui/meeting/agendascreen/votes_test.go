package agendascreen

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// fakeWithVotes returns a fake with one vote result and two opinion requests on the agenda.
func fakeWithVotes() *screentest.Fake {
	f := screentest.SignedInFake()
	f.MeetingView = screentest.SampleMeeting()
	at := func(vote string) agenda.VoteRef {
		return agenda.VoteRef{Meeting: "m", Item: "i1", Vote: meeting.VoteID(vote)}
	}
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	p := poll.Poll{Method: poll.Approve, Mode: poll.Secret, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule}

	result := poll.Result{
		Rule:    rule,
		Members: 19,
		Present: 17,
		Cast:    17,
		For:     12,
		Base:    19,
		Needed:  10,
		Verdict: poll.Passed,
		Reason:  poll.Majority,
		Options: []poll.OptionResult{{Count: 12}, {Count: 3}, {Count: 2}},
	}

	f.MeetingView.Items = slices.Clone(f.MeetingView.Items)
	f.MeetingView.Items[0].Votes = []agenda.ItemVote{
		{
			VoteRef:         at("past"),
			Question:        "Thông qua báo cáo tình hình kinh tế - xã hội",
			ResultAnnounced: true,
			Verdict:         poll.Passed,
			ResultText:      result.VerdictSentence(p),
		},
	}

	f.MeetingView.Items[2].Votes = []agenda.ItemVote{
		{
			VoteRef:      at("asked"),
			Question:     "Cho ý kiến dự thảo Nghị quyết",
			NeedsOpinion: true,
			Deadline:     screentest.SampleMeetingTime.AddDate(0, 0, 3),
		},
		{
			VoteRef:         at("answered"),
			Question:        strings.Repeat("Cho ý kiến dự thảo Quyết định ", 20),
			UserGaveOpinion: true,
			Deadline:        screentest.SampleMeetingTime.AddDate(0, 0, 3),
		},
	}

	return f
}

// tapCardsWithTitlePrefix taps every card whose title starts with the given text. It returns the number of cards
// tapped.
func tapCardsWithTitlePrefix(s *screentest.Harness, title string) (n int) {
	for _, c := range screentest.FindAll[*widget.Card](s) {
		if strings.HasPrefix(c.Data().Title, title) && c.OnTapped != nil {
			c.OnTapped()
			n++
		}
	}
	return n
}

func TestTapOnVoteCardOpensVote(t *testing.T) {
	over := &screentest.FakeBallotOverlay{}
	s := screentest.New(
		t,
		fakeWithVotes(),
		shell.Options{
			Preferences: shell.Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: 1},
			Consoles:    shell.ConsoleConstructors{Ballot: over.Factory},
		},
		screentest.TabletSize,
	)

	s.OpenAgenda("m")
	for i, title := range []string{"Thông qua báo cáo", "Cho ý kiến dự thảo Nghị quyết", "Cho ý kiến dự thảo Quyết định"} {
		areaUnderTest(s).OpenItem("m", []meeting.ItemID{"i1", "i3", "i3"}[i])
		if n := tapCardsWithTitlePrefix(s, title); n != 1 {
			t.Errorf("%q: %d cards", title, n)
		}
	}

	if !slices.Equal(over.OpenedVoteIDs, []string{"past", "asked", "answered"}) {
		t.Errorf("opened %q", over.OpenedVoteIDs)
	}
}

func TestVoteCardsWorkWithoutBallotOverlay(t *testing.T) {
	s := screentest.New(
		t,
		fakeWithVotes(),
		shell.Options{Preferences: shell.Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: 1}},
		screentest.TabletSize,
	)
	areaUnderTest(s).OpenItem("m", "i1")
	tapCardsWithTitlePrefix(s, "Thông qua báo cáo") // must not panic without a ballot overlay
}

func TestVoteScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, p := range []struct {
		name     string
		language i18n.Language
		mode     theme.Mode
		size     fyne.Size
	}{
		{"agenda-votes-vi", i18n.Vietnamese, theme.Light, screentest.TabletSize},
		{"agenda-votes-phone-en", i18n.English, theme.Dark, screentest.PhoneSize},
	} {
		t.Run(p.name, func(t *testing.T) {
			s := screentest.New(
				t,
				fakeWithVotes(),
				shell.Options{Preferences: shell.Preferences{Language: p.language, Mode: p.mode, Scale: 1}},
				p.size,
			)
			areaUnderTest(s).OpenItem("m", "i3")
			s.AssertScreenshot(p.name)
		})
	}

	t.Run("meetings-asked-vi", func(t *testing.T) {
		f := screentest.SignedInFake()
		f.MeetingsView = screentest.SampleMeetings()
		s := screentest.New(
			t,
			f,
			shell.Options{Preferences: shell.Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: 1}},
			screentest.TabletSize,
		)
		s.AssertScreenshot("meetings-asked-vi")
	})
}

func TestPreparedVoteIsListedButOpensNothing(t *testing.T) {
	f := fakeWithVotes()
	f.MeetingView.Items[0].Votes = []agenda.ItemVote{{Question: "Thông qua dự toán", IsUndecided: true}}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	areaUnderTest(s).OpenItem("m", "i1")
	if title := "Biểu quyết: Thông qua dự toán"; !s.ShowsText(title) || tapCardsWithTitlePrefix(s, title) != 0 {
		t.Error("want a row that cannot be tapped")
	}
}

func TestQueuedOpinionIsNotShownAsSent(t *testing.T) {
	f := fakeWithVotes()
	f.MeetingView.Items[2].Votes[1].IsUnsent = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	areaUnderTest(s).OpenItem("m", "i3")
	if s.ShowsText(i18n.T("vote.ahead.answered")) || !s.ShowsText(i18n.T("state.unsent")) {
		t.Error("the opinion looks sent")
	}
}
