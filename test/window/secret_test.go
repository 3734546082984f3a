package window

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/test/harness"
)

// secretVote is a secret vote in three windows: the chair and two delegates.
type secretVote struct {
	*scenario
	meetingID         string
	itemID            meeting.ItemID
	chairPerson       harness.Person
	screenshotsBefore map[*harness.Window]*image.RGBA // screenshots from before the vote opened
}

const secretVoteID, secretVoteQuestion = meeting.VoteID("secret"), "Thông qua việc giới thiệu nhân sự bổ nhiệm"

// TestSecretVote runs a secret vote end to end: posing the question, the ballots, a server crash between issuing the
// credential and casting, the tally, the announcement, and each voter's check of their own ballot. Finally an
// independent program recounts the ballot list.
func TestSecretVote(t *testing.T) {
	t.Parallel()
	s := &secretVote{
		screenshotsBefore: map[*harness.Window]*image.RGBA{},
		scenario: &scenario{
			Env:          startServer(t),
			ctx:          t.Context(),
			t:            t,
			label:        labelLookup(t),
			meetingTitle: "Phiên họp thường kỳ tháng 11 năm 2026",
		},
	}

	s.run(
		step{"the vote is prepared", s.startItemWithVote},
		step{"three voters open their windows", s.openWindows},
		step{"the chair poses the question and opens the vote", s.showQuestion},
		step{"the server is killed between credential and ballot, and the others vote offline", s.castBallotsDuringCrash},
		step{"the ballots are sent automatically after the restart", s.restartServerAndWaitForBallots},
		step{"the chair closes, sees the result first and announces it", s.announceResult},
		step{"every device finds its ballot in the list", s.checkOwnBallots},
		step{"verify-vote recounts the ballot list", s.recountBallotList},
	)
}

// maybeSaveScreenshots saves a screenshot of each window if PHONGHOP_PICTURES names a directory.
func (s *secretVote) maybeSaveScreenshots(step string) {
	if folder := os.Getenv("PHONGHOP_PICTURES"); folder != "" {
		s.scenario.saveScreenshots(folder, step)
	}
}

// startItemWithVote makes the chair start an item that has a vote.
func (s *secretVote) startItemWithVote() (err error) {
	if s.chairPerson, err = s.PersonFor(harness.WindowSpec{Role: "chair"}); err != nil {
		return err
	}
	if err = s.API.SignIn(s.ctx, s.chairPerson); err != nil {
		return err
	}
	if s.meetingID, err = s.API.PublishedMeeting(s.ctx); err != nil {
		return err
	}

	state, err := s.API.MeetingState(s.ctx, s.meetingID)
	if err != nil {
		return err
	}

	s.itemID = state.Agenda[0]
	plan, ok := meeting.VoteTemplate(meeting.TemplatePersonnel)
	if !ok {
		return errors.New("no template for personnel")
	}

	plan.Question = secretVoteQuestion
	plan.Kind = meeting.Procedural                                                 // any other kind needs the quorum
	if plan.Poll.Rule, ok = poll.BuiltinRule(poll.RuleSetMajorityOfPresent); !ok { // the other members have no device here
		return errors.New("no rule for those present")
	}

	return s.API.SendCommands(s.ctx, s.meetingID,
		meeting.OpenSitting{},
		meeting.SetItemState{Item: s.itemID, To: meeting.Running},
		meeting.PrepareVote{Item: s.itemID, Vote: secretVoteID, Plan: plan},
	)
}

func (s *secretVote) openWindows() (err error) {
	if s.chair, err = s.OpenWindow(s.ctx, harness.WindowSpec{Name: "chair", Role: "chair", Width: 1280, Height: 800}); err != nil {
		return err
	}
	if s.delegate, err = s.OpenWindow(s.ctx, harness.WindowSpec{Name: "delegate", Role: "delegate", Width: 1280, Height: 800}); err != nil {
		return err
	}

	s.secondDelegate, err = s.OpenWindow(s.ctx, harness.WindowSpec{Name: "second", Role: "delegate", Index: 1, Width: 800, Height: 1280})
	if err != nil {
		return err
	}

	return runAll(s.tap(s.delegate, s.label("attendance.i_am_here")), s.tap(s.secondDelegate, s.label("attendance.i_am_here")),
		s.waitForText(s.chair, s.label("vote.chair.pose")))
}

// showQuestion shows the vote's question and opens the vote with the chair's primary button.
func (s *secretVote) showQuestion() error {
	return runAll(
		s.press(s.chair, s.label("vote.chair.pose")),
		s.waitForText(s.chair, s.label("vote.chair.open")),
		s.captureScreensBeforeVote,
		func() error {
			s.maybeSaveScreenshots("posed")
			return nil
		},
		s.press(s.chair, s.label("vote.chair.open")),
		s.waitForText(s.delegate, secretVoteQuestion),
		s.waitForText(s.secondDelegate, s.label("vote.secret_promise")),
		s.waitForText(s.chair, s.label("vote.option.approve")), // the chair votes too
		s.waitBallotDrawn(s.delegate), s.waitBallotDrawn(s.secondDelegate), s.waitBallotDrawn(s.chair),
		func() error {
			s.maybeSaveScreenshots("open")
			return nil
		},
	)
}

// captureScreensBeforeVote takes a screenshot of each window before the vote opens.
func (s *secretVote) captureScreensBeforeVote() error {
	for _, w := range []*harness.Window{s.chair, s.delegate, s.secondDelegate} {
		img, err := w.Screenshot(s.ctx)
		if err != nil {
			return err
		}
		s.screenshotsBefore[w] = img
	}
	return nil
}

// waitBallotDrawn returns a step that waits until the ballot is on screen. It detects the ballot by a change in
// the window's pixels.
func (s *secretVote) waitBallotDrawn(w *harness.Window) func() error {
	return func() error {
		return s.WaitFor(s.ctx, w.Spec.Name+" draws the ballot", func(ctx context.Context) (bool, error) {
			img, err := w.Screenshot(ctx)
			return err == nil && harness.DiffRatio(s.screenshotsBefore[w], img) > 0.05, err
		})
	}
}

// selectOption selects an option without sending the ballot.
func (s *secretVote) selectOption(w *harness.Window, option string) func() error {
	return func() error {
		return runAll(s.tap(w, s.label(option)), s.waitForText(w, s.label("vote.send")))
	}
}

// castBallotsDuringCrash starts to cast one ballot and kills the server as soon as the server has signed that ballot's
// token. The ballot is not sent yet at that point, because the client delays it to prevent linking it to the voter. The
// other people vote while the server is down.
func (s *secretVote) castBallotsDuringCrash() error {
	waits := s.label("vote.waiting")
	return runAll(
		s.selectOption(s.chair, "vote.option.approve"),
		s.selectOption(s.delegate, "vote.option.approve"),
		s.selectOption(s.secondDelegate, "vote.option.disapprove"),
		func() error {
			s.maybeSaveScreenshots("confirm")
			return nil
		},
		s.press(s.chair, s.label("vote.send")),
		func() error {
			return s.WaitFor(s.ctx, "the chair has a credential", func(ctx context.Context) (bool, error) {
				v, err := s.fetchVoteState(ctx)
				return v.Voted.Len() > 0, err
			})
		},
		func() error {
			s.Server.Kill()
			return nil
		},
		s.press(s.delegate, s.label("vote.send")),
		s.press(s.secondDelegate, s.label("vote.send")),
		s.waitForText(s.delegate, waits),
		s.waitForText(s.secondDelegate, waits),
		func() error {
			s.maybeSaveScreenshots("killed")
			return nil
		},
	)
}

func (s *secretVote) fetchVoteState(ctx context.Context) (meeting.Voting, error) {
	state, err := s.API.MeetingState(ctx, s.meetingID)
	v, _ := state.Contents[s.itemID].FindVote(secretVoteID)
	return v, err
}

// restartServerAndWaitForBallots restarts the server and waits until all ballots are counted, without user action.
func (s *secretVote) restartServerAndWaitForBallots() error {
	return runAll(
		func() error { return s.RestartServer(s.ctx) },
		s.waitForText(s.delegate, s.label("vote.counted")),
		s.waitForText(s.secondDelegate, s.label("vote.counted")),
		s.waitForText(s.chair, s.label("vote.counted")), // in a notice, which need not be dismissed
		func() error {
			s.maybeSaveScreenshots("counted")
			return nil
		},
		s.tap(s.delegate, s.label("vote.dismiss")),
		s.tap(s.secondDelegate, s.label("vote.dismiss")),
	)
}

func (s *secretVote) announceResult() error {
	closeLabel := s.label("vote.chair.close")
	announceLabel := s.label("vote.chair.announce")
	return runAll(
		s.press(s.chair, closeLabel), // everybody present has voted, so nothing is asked
		s.waitForText(s.chair, announceLabel),
		func() error {
			s.maybeSaveScreenshots("closed")
			return nil
		},
		func() error {
			if s.delegate.ShowsText(s.ctx, s.label("vote.result")) {
				return errors.New("a delegate sees a result before it was announced")
			}
			return nil
		},
		s.press(s.chair, announceLabel),
	)
}

func (s *secretVote) checkOwnBallots() error {
	for _, w := range []*harness.Window{s.chair, s.delegate, s.secondDelegate} {
		if err := s.tap(w, s.label("vote.result"))(); err != nil {
			return err
		}
		if err := s.waitForText(w, s.label("vote.check.found"))(); err != nil {
			return err
		}
	}

	s.maybeSaveScreenshots("result")
	return nil
}

// recountBallotList recounts the published ballot list.
func (s *secretVote) recountBallotList() error {
	if err := s.API.SignIn(s.ctx, s.chairPerson); err != nil {
		return err
	}

	var list protocol.BallotList
	err := s.API.Call(
		s.ctx,
		"GET",
		fmt.Sprintf("/v1/meetings/%s/items/%s/votes/%s/ballots", s.meetingID, s.itemID, secretVoteID),
		nil,
		&list,
	)
	if err != nil {
		return err
	}

	v, err := s.fetchVoteState(s.ctx)
	if err != nil {
		return err
	}

	r := v.Result
	if r.Cast != 3 || r.For != 2 || r.Against != 1 || v.Choices.Len() > 0 || v.Digest != list.Digest || r.Verdict != poll.Passed {
		return fmt.Errorf("the result is %+v, the digests %s and %s", r, v.Digest, list.Digest)
	}

	data, err := json.Marshal(list)
	if err != nil {
		return err
	}

	file := filepath.Join(s.Dir, "ballots.json")
	if err := os.WriteFile(file, data, 0o600); err != nil {
		return err
	}

	out, err := exec.CommandContext(s.ctx, filepath.Join(s.BinDir, "phonghop-server"), "verify-vote", file).
		CombinedOutput() //nolint:gosec // a fixed program
	s.t.Logf("%s", out)
	return err
}
