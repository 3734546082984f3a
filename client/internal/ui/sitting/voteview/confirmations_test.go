package voteview

import (
	"strings"
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// The main button of the chair's console shows the same confirmation dialogs as the vote's own page.
func TestChairConfirmationsShowNumbers(t *testing.T) {
	lacks := poll.Phrase{Key: "vote.chair.hopeless"}
	posed := voteRow(func(r *votes.VoteRow) {
		r.State = meeting.QuestionDisplayed
		r.CanOpen = true
		r.CannotPassReason = lacks
	})

	sure := voteRow(func(r *votes.VoteRow) {
		r.State = meeting.QuestionDisplayed
		r.CanOpen = true
	})
	open := openVoteRow()
	open.NotYetVoted = []votes.VoterRow{
		{Name: "An", ConnectionKnown: true},
		{Name: "Bình", ConnectionKnown: true, Connected: true},
		{Name: "Cúc"},
	}

	secret := sure
	secret.Mode = poll.Secret
	secret.Electors = append([]votes.VoterRow{{Name: "Dung", ConnectionKnown: true, Absent: true}}, open.NotYetVoted...)
	loading := openVoteRow()
	loading.NotYetVoted = []votes.VoterRow{{Name: "An", ConnectionKnown: true, IsLoading: true}}

	for name, p := range map[string]struct {
		row  votes.VoteRow
		help string
	}{
		"hopeless": {posed, i18n.T("vote.chair.hopeless", translatePhrase(lacks))},
		"some are late": {
			open,
			i18n.T("vote.chair.close_help", 3) + " " + i18n.T("vote.chair.close_awaited", "Bình, Cúc") + " " +
				i18n.T("vote.chair.close_disconnected", "An"),
		},
		"one is loading": {
			loading,
			i18n.T("vote.chair.close_help", 1) + " " + i18n.T("vote.chair.close_disconnected", "An (đang tải chương trình)"),
		},
		"no device":      {secret, i18n.T("vote.chair.secret_needs_device", "An")},
		"to be told":     {talliedVoteRow(), ""},
		"nothing to ask": {sure, ""},
	} {
		o := &fakeVotePanelActions{view: votesView(p.row)}
		c, _ := showChairPanel(t, o, lightTheme, tabletSize, nil)
		q, ok := c.StepConfirmation(p.row.Vote)
		if q.HelpText != p.help || ok != (p.help != "") {
			t.Errorf("%s: asked %v, %+v; want %q", name, ok, q, p.help)
		}
		if ok && (q.YesLabel == "" || !strings.HasSuffix(q.Title, "?")) {
			t.Errorf("%s: no question: %+v", name, q)
		}
	}
}

func TestStatusSaysWhyAVoteCannotBeOpened(t *testing.T) {
	row := voteRow(func(r *votes.VoteRow) {
		r.State = meeting.Prepared
		r.Obstacle = meeting.NeedsAmendedText
	})
	c, _ := showChairPanel(t, &fakeVotePanelActions{view: votesView(row)}, lightTheme, tabletSize, nil)
	if s := c.Status(row.Vote); !s.HasObstacle || s.Text != i18n.Refusal(string(meeting.NeedsAmendedText)) {
		t.Errorf("%+v", s)
	}
}

// An amendment is prepared after its resolution, but voted on before it.
func TestStatusHasTheResultThatWasAnnouncedLast(t *testing.T) {
	announced := func(id meeting.VoteID, order int, key string) votes.VoteRow {
		return voteRow(func(r *votes.VoteRow) {
			r.Vote = id
			r.State = meeting.Announced
			r.Order = order
			r.Result = &votes.VoteResult{Sentence: poll.Phrase{Key: key}}
		})
	}

	amendment := announced("amendment", 1, "common.close")
	waiting := voteRow(func(r *votes.VoteRow) {
		r.Vote = "resolution"
		r.State = meeting.Prepared
	})

	c, _ := showChairPanel(t, &fakeVotePanelActions{view: votesView(waiting, amendment)}, lightTheme, tabletSize, nil)
	if s := c.Status("resolution"); s.Text != waiting.Question || s.AnnouncedText != i18n.T("common.close") {
		t.Errorf("before the resolution: %+v", s)
	}

	c, _ = showChairPanel(
		t,
		&fakeVotePanelActions{view: votesView(announced("resolution", 2, "common.done"), amendment)},
		lightTheme,
		tabletSize,
		nil,
	)
	if s := c.Status(""); s.Text != i18n.T("common.done") || s.AnnouncedText != "" {
		t.Errorf("after the resolution: %+v", s)
	}
}

func TestVotePageShowsALostConnection(t *testing.T) {
	row := openVoteRow()
	actions := &fakeVotePanelActions{view: votesView(row)}
	c, canvas := showChairPanel(t, actions, lightTheme, tabletSize, nil)
	c.OpenVotePage(row.VoteRef)
	actions.view.Status.ConnState = session.ConnOffline
	c.showCommandResult(nil)
	if !showsText(canvas, i18n.T("state.offline_short")) {
		t.Error("the count looks current")
	}
}
