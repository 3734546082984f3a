package window

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/test/harness"
)

// tabletScenario is a delegate's tablet, simulated with Fyne's mobile driver.
type tabletScenario struct {
	*scenario
	meetingID string
	itemID    meeting.ItemID
}

const (
	tabletLongSide, tabletShortSide = 1180, 820
	tabletVoteID                    = meeting.VoteID("open")
	tabletVoteQuestion              = "Thông qua báo cáo kinh tế - xã hội"
)

// TestMobileDriver sends the client the events that Android sends. It does not test Android's side of them.
func TestMobileDriver(t *testing.T) {
	t.Parallel()
	s := &tabletScenario{scenario: &scenario{
		Env:           startServer(t),
		ctx:           t.Context(),
		t:             t,
		label:         labelLookup(t),
		meetingTitle:  "Phiên họp thường kỳ tháng 11 năm 2026",
		itemTitle:     "Báo cáo tình hình kinh tế",
		documentTitle: "14 trang",
	}}

	if err := sharedFixtures.BuildMobileClient(); err != nil {
		t.Fatal(err)
	}

	s.run(
		step{"a delegate opens a document", s.openDocument},
		step{"the back key closes the document", s.goBack},
		step{"the soft keyboard types Vietnamese, and the back key hides it", s.typeOnSoftKeyboard},
		step{"rotation keeps the page", s.rotate},
		step{"a vote that opens during a suspension is shown on resume", s.suspendAndResume},
		step{"the process is killed in the background with an unsent ballot and stroke", s.killInBackground},
		step{"both reach the server after a restart", s.restart},
	)
}

// openDocument signs the delegate in on a new personal device and opens the first document.
func (s *tabletScenario) openDocument() (err error) {
	spec := harness.WindowSpec{Name: "tablet", Role: "delegate", Width: tabletLongSide, Height: tabletLongSide, Mobile: true}
	who, err := s.PersonFor(spec)
	if err != nil {
		return err
	}
	if s.delegate, err = s.OpenWindow(s.ctx, spec, "--server", s.API.Address.URL(), "--data", filepath.Join(s.Dir, spec.Name)); err != nil {
		return err
	}

	d := s.delegate
	steps := []func() error{
		s.resize(tabletLongSide, tabletShortSide),
		s.tap(d, s.label("join.fingerprint_same")),
		s.tap(d, who.Name),
		s.tap(d, s.label("signin.own")),
	}

	for _, digit := range who.PIN {
		steps = append(steps, s.tap(d, string(digit)))
	}

	return runAll(append(steps, s.tap(d, s.label("pin.enter")),
		s.pressSlowly(s.label("home.open_documents")), s.tap(d, s.itemTitle), s.tap(d, s.documentTitle), s.waitForText(d, "/14"))...)
}

// pressSlowly returns a step that holds a finger on a text for over half a second.
func (s *tabletScenario) pressSlowly(text string) func() error {
	return func() error {
		found, err := s.delegate.Find(s.ctx, text)
		if err != nil {
			return err
		}
		at := found.Centre()
		return s.delegate.Drag(s.ctx, at, at, at, at, at)
	}
}

func (s *tabletScenario) resize(width, height int) func() error {
	return func() error { return s.delegate.Resize(s.ctx, width, height) }
}

func (s *tabletScenario) send(event string) func() error {
	return func() error {
		_, err := s.delegate.SendDeviceEvent(event)
		return err
	}
}

func (s *tabletScenario) waitForKeyboard(want bool) func() error {
	return func() error {
		return s.WaitFor(s.ctx, fmt.Sprint("the soft keyboard is shown: ", want), func(context.Context) (bool, error) {
			shown, err := s.delegate.SendDeviceEvent("none")
			return shown == want, err
		})
	}
}

func (s *tabletScenario) goBack() error {
	d := s.delegate
	return runAll(
		s.waitForKeyboard(false),
		s.send("back"),
		s.waitUntilTextGone(d, s.label("reader.pen")),
		s.tap(d, s.documentTitle),
		s.waitForText(d, "1/14"),
	)
}

// typeOnSoftKeyboard types as a Telex keyboard does, which deletes letters and sends them again with accents.
func (s *tabletScenario) typeOnSoftKeyboard() error {
	d := s.delegate
	return runAll(
		s.tap(d, s.label("reader.find")),
		s.waitForKeyboard(true),
		s.send("type d\bđa\bâu\b\bầu tu\bư co\bông"),
		s.waitForText(d, "“đầu tư công”"),
		func() error {
			elements, err := d.Elements(s.ctx)
			if !slices.ContainsFunc(elements, func(e harness.VisibleElement) bool {
				return e.Focused && e.Text == "đầu tư công" && e.Y+e.H <= tabletShortSide*3/5
			}) {
				return errors.Join(err, errors.New("the typed text is not above the keyboard"), d.ErrorWithVisibleText(s.ctx))
			}
			return nil
		},
		s.send("back"),
		s.waitForKeyboard(false),
		s.waitForText(d, "ĐẦU TƯ CÔNG"), // a result that the keyboard covered
		s.send("back"),
		s.waitUntilTextGone(d, s.label("search.title")),
	)
}

func (s *tabletScenario) rotate() error {
	d := s.delegate
	return runAll(
		s.tap(d, s.label("reader.next")), s.waitForText(d, "2/14"),
		s.resize(tabletShortSide, tabletLongSide), s.waitForText(d, "2/14"),
		s.tap(d, s.label("reader.next")), s.waitForText(d, "3/14"),
		s.resize(tabletLongSide, tabletShortSide), s.waitForText(d, "3/14"),
	)
}

func (s *tabletScenario) suspendAndResume() error {
	return runAll(s.send("suspend"), s.openVote, s.send("resume"), s.waitForText(s.delegate, tabletVoteQuestion))
}

func (s *tabletScenario) signInAs(role string) func() error {
	return func() error {
		person, err := s.PersonFor(harness.WindowSpec{Role: role})
		if err != nil {
			return err
		}
		return s.API.SignIn(s.ctx, person)
	}
}

func (s *tabletScenario) openVote() (err error) {
	if err = s.signInAs("chair")(); err != nil {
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
	plan, _ := meeting.VoteTemplate(meeting.TemplateMajorityOfPresent)
	plan.Question = tabletVoteQuestion
	send := func(c meeting.Command) func() error {
		return func() error { return s.API.SendCommand(s.ctx, s.meetingID, c) }
	}

	rollCall := meeting.RecordPresence{People: slices.Collect(maps.Keys(state.People)), As: attendance.Present}
	if err := runAll(send(meeting.OpenSitting{}), s.signInAs("secretary"), send(rollCall), s.signInAs("chair")); err != nil {
		return err
	}

	return s.API.SendCommands(s.ctx, s.meetingID,
		meeting.SetItemState{Item: s.itemID, To: meeting.Running},
		meeting.PrepareVote{Item: s.itemID, Vote: tabletVoteID, Plan: plan},
		meeting.PoseVote{Item: s.itemID, Vote: tabletVoteID},
		meeting.OpenVote{Item: s.itemID, Vote: tabletVoteID},
	)
}

// killInBackground votes and draws while the server is down. The client gets no chance to save on exit, so it must have
// saved both by itself.
func (s *tabletScenario) killInBackground() error {
	d := s.delegate
	return runAll(
		s.signInAs("delegate"),
		func() error {
			if has, err := s.hasNotesOnServer(s.ctx); has || err != nil {
				return errors.Join(errors.New("want a meeting without notes"), err)
			}
			return nil
		},
		func() error {
			s.Server.Kill()
			return nil
		},
		s.tap(d, s.label("vote.option.approve")),
		s.press(d, s.label("vote.send")),
		s.waitForText(d, s.label("vote.waiting")),
		s.tap(d, s.label("vote.dismiss")),
		s.tap(d, s.label("reader.pen")),
		s.waitForText(d, s.label("ink.read")),
		func() error { return d.Drag(s.ctx, firstDrawnLine...) },
		s.waitForLine(d, firstDrawnLine),
		// shows that the client has handled the end of the stroke
		s.tap(d, s.label("ink.read")), s.waitUntilTextGone(d, s.label("ink.read")),
		s.send("suspend"),
		func() error {
			d.Client.Kill()
			return nil
		},
	)
}

// restart starts the client without a PIN, as the launcher does.
func (s *tabletScenario) restart() error {
	d := s.delegate
	return runAll(
		func() error { return s.RestartServer(s.ctx) },
		func() error { return d.Restart("--data", filepath.Join(s.Dir, d.Spec.Name)) },
		s.signInAs("chair"),
		func() error {
			return s.WaitFor(s.ctx, "the ballot is counted", func(ctx context.Context) (bool, error) {
				state, err := s.API.MeetingState(ctx, s.meetingID)
				vote, _ := state.Contents[s.itemID].FindVote(tabletVoteID)
				return vote.Voted.Len() == 1, err
			})
		},
		s.signInAs("delegate"),
		func() error { return s.WaitFor(s.ctx, "the server has the stroke", s.hasNotesOnServer) },
	)
}

// hasNotesOnServer reports whether the signed-in person has private notes in the meeting.
func (s *tabletScenario) hasNotesOnServer(ctx context.Context) (bool, error) {
	var list protocol.NoteList
	err := s.API.Call(ctx, "GET", "/v1/notes", nil, &list)
	return slices.ContainsFunc(list.Meetings, func(m protocol.MeetingNotes) bool { return m.Meeting.ID == s.meetingID }), err
}
