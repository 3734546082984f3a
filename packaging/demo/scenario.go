package main

import (
	"context"
	"errors"
	"fmt"
	"image"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/test/harness"
)

// These thresholds are fractions of a screen's pixels. They distinguish a page turn, which changes many pixels, from a
// running clock, which changes few.
const (
	minChangedPixelRatio = 0.005
	maxStablePixelRatio  = 0.002
)

// scenario is the state of the scripted meeting.
type scenario struct {
	*harness.Env
	chair           harness.Person
	delegateAPI     *harness.Client
	meetingID       string
	item            meeting.ItemID
	presentedPage   meeting.PageRef
	screenshotDir   string
	screens         []*harness.Screen
	followerWatcher *harness.FollowerWatcher
}

// runScenario runs the scripted meeting. A step is complete when every window shows it.
func runScenario(ctx context.Context, testEnv *harness.Env, screenshotDir string) (err error) {
	s := &scenario{Env: testEnv, screenshotDir: screenshotDir}
	defer func() {
		if s.followerWatcher != nil {
			s.followerWatcher.Close()
		}
		if err != nil {
			err = errors.Join(err, s.saveScreenshots(context.WithoutCancel(ctx), "-failed"))
		}
	}()

	for _, step := range []struct {
		name string
		do   func(context.Context) error
	}{
		{"the chair, a delegate and the projector open their windows", s.openWindows},
		{"the chair opens the meeting and starts the first item", s.openMeeting},
		{"the delegate opens the presented page", s.openPresentedPage},
		{"the chair turns to page 2", s.newPageTurnStep(2)},
		{"the chair turns to page 3", s.newPageTurnStep(3)},
		{"a delegate joins late and sees the same page", s.addLateDelegate},
		{"the chair turns to page 4, and all four windows follow", s.newPageTurnStep(4)},
		{"the delegate has the floor, and the projector shows their name", s.letDelegateSpeak},
		{"saving screenshots", func(ctx context.Context) error { return s.saveScreenshots(ctx, "") }},
		{"the chair closes the meeting", s.closeMeeting},
	} {
		logf("%s", step.name)
		if err := step.do(ctx); err != nil {
			return fmt.Errorf("%s: %w", step.name, err)
		}
	}

	logf("every window showed every step; screenshots are in %s", screenshotDir)
	return nil
}

func (s *scenario) openWindows(ctx context.Context) (err error) {
	if s.chair, err = s.PersonFor(initialWindows[0]); err != nil {
		return err
	}

	for _, spec := range initialWindows {
		if err := s.openWindow(ctx, spec); err != nil {
			return err
		}
	}

	if err := s.API.SignIn(ctx, s.chair); err != nil {
		return err
	}

	s.meetingID, err = s.API.PublishedMeeting(ctx)
	return err
}

// openWindow opens a window on a new screen and waits until it has content.
func (s *scenario) openWindow(ctx context.Context, spec harness.WindowSpec) error {
	sc, err := s.NewScreen(ctx, spec)
	if err != nil {
		return err
	}

	s.screens = append(s.screens, sc)
	if _, err := s.StartClient(spec, sc.Env()); err != nil {
		return err
	}

	return s.waitForContent(ctx, sc)
}

func (s *scenario) openMeeting(ctx context.Context) error {
	m, err := s.API.MeetingState(ctx, s.meetingID)
	if err != nil {
		return err
	}

	for _, id := range m.Agenda {
		for _, d := range m.Contents[id].Documents {
			if s.item == "" && d.LatestVersion().Pages >= 4 {
				s.item = id
				s.presentedPage = meeting.PageRef{Document: d.ID, Version: d.LatestVersion().Number, Page: 1}
			}
		}
	}

	if s.item == "" {
		return errors.New("no item has a document with at least four pages")
	}
	if s.followerWatcher, err = s.API.WatchFollowers(ctx, s.meetingID, string(s.item)); err != nil {
		return err
	}

	err = s.doAndWaitForChange(ctx, s.screens, func() (err error) {
		if err = s.API.StartPresenting(ctx, s.meetingID, s.item, s.chair, s.presentedPage); err == nil {
			s.delegateAPI, err = s.CheckIn(ctx, initialWindows[1], s.meetingID)
		}
		return err
	})
	if err != nil {
		return err
	}

	return s.waitForFollowerCount(ctx, 1)
}

// openPresentedPage taps the delegate's primary button. The chair and the projector show the presented page by themselves.
func (s *scenario) openPresentedPage(ctx context.Context) error {
	if err := s.tapPrimaryButton(ctx, s.screens[1]); err != nil {
		return err
	}
	return s.waitForFollowerCount(ctx, 1)
}

// tapPrimaryButton taps a screen's primary button and waits until the screen changes.
func (s *scenario) tapPrimaryButton(ctx context.Context, sc *harness.Screen) error {
	at := image.Point{}
	err := s.WaitFor(ctx, sc.Spec.Name+" shows a button", func(ctx context.Context) (found bool, err error) {
		if sc.LastScreenshot, err = sc.Screenshot(ctx); err == nil {
			at, found = harness.FindPrimaryButton(sc.LastScreenshot)
		}
		return found, err
	})
	if err != nil {
		return err
	}

	return s.doAndWaitForChange(ctx, []*harness.Screen{sc}, func() error { return sc.Click(ctx, at) })
}

// newPageTurnStep returns a step that presents a page and waits until every screen shows it.
func (s *scenario) newPageTurnStep(page int) func(context.Context) error {
	return func(ctx context.Context) error {
		return s.doAndWaitForChange(ctx, s.screens, func() error {
			s.presentedPage.Page = page
			return s.API.SendCommand(ctx, s.meetingID, meeting.ShowPage{Item: s.item, PageRef: s.presentedPage})
		})
	}
}

// addLateDelegate opens a window for a delegate who arrives late. The server must count the delegate as following the
// presenter, and after the check-in one tap must open the presented page.
func (s *scenario) addLateDelegate(ctx context.Context) error {
	if _, err := s.CheckIn(ctx, lateDelegateWindow, s.meetingID); err != nil {
		return err
	}
	if err := s.openWindow(ctx, lateDelegateWindow); err != nil {
		return err
	}
	if err := s.waitForFollowerCount(ctx, 2); err != nil {
		return err
	}

	return s.tapPrimaryButton(ctx, s.screens[len(s.screens)-1])
}

// letDelegateSpeak makes the first delegate ask to speak. Then the chair lets the delegate speak.
func (s *scenario) letDelegateSpeak(ctx context.Context) error {
	delegate, err := s.PersonFor(initialWindows[1])
	if err != nil {
		return err
	}
	if err := s.delegateAPI.SendCommand(ctx, s.meetingID, meeting.RequestFloor{Item: s.item, Type: floor.NewPoint}); err != nil {
		return err
	}

	return s.doAndWaitForChange(ctx, s.screens[2:3], func() error {
		return s.API.SendCommand(ctx, s.meetingID, meeting.GiveFloor{Item: s.item, To: meeting.PersonID(delegate.ID), Seconds: 300})
	})
}

func (s *scenario) closeMeeting(ctx context.Context) error {
	err := s.doAndWaitForChange(ctx, s.screens, func() error { return s.API.SendCommand(ctx, s.meetingID, meeting.Close{}) })
	if err != nil {
		return err
	}
	return s.saveScreenshots(ctx, "-closed")
}

// waitForFollowerCount waits until at least minFollowers people follow the presenter, that is, their screens show the
// presenter's page.
func (s *scenario) waitForFollowerCount(ctx context.Context, minFollowers int64) error {
	return s.WaitFor(ctx, fmt.Sprintf("%d people follow the presenter", minFollowers), func(context.Context) (bool, error) {
		return s.followerWatcher.Count.Load() >= minFollowers, nil
	})
}

// doAndWaitForChange runs the given action. Then it waits until each of the given screens has changed and has stopped
// changing.
func (s *scenario) doAndWaitForChange(ctx context.Context, screens []*harness.Screen, do func() error) error {
	if err := do(); err != nil {
		return err
	}

	for _, sc := range screens {
		before := sc.LastScreenshot
		err := s.WaitFor(ctx, sc.Spec.Name+" shows the change", func(ctx context.Context) (bool, error) {
			now, err := sc.Screenshot(ctx)
			if err != nil {
				return false, err
			}
			stable := harness.DiffRatio(sc.LastScreenshot, now) < maxStablePixelRatio
			sc.LastScreenshot = now
			return stable && harness.DiffRatio(before, now) >= minChangedPixelRatio && harness.HasContent(now), nil
		})
		if err != nil {
			return err
		}
	}

	return nil
}

// waitForContent waits until the screen shows content and its image has stopped changing.
func (s *scenario) waitForContent(ctx context.Context, sc *harness.Screen) error {
	return s.WaitFor(ctx, sc.Spec.Name+" shows something", func(ctx context.Context) (bool, error) {
		now, err := sc.Screenshot(ctx)
		if err != nil {
			return false, err
		}
		stable := harness.DiffRatio(sc.LastScreenshot, now) < maxStablePixelRatio
		sc.LastScreenshot = now
		return stable && harness.HasContent(now), nil
	})
}

// saveScreenshots saves a screenshot of every screen.
func (s *scenario) saveScreenshots(ctx context.Context, step string) error {
	for _, sc := range s.screens {
		now, err := sc.Screenshot(ctx)
		if err != nil {
			return err
		}
		sc.LastScreenshot = now
		if err := sc.SaveScreenshot(s.screenshotDir, step); err != nil {
			return err
		}
	}

	return nil
}
