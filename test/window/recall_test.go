package window

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/test/harness"
)

// recallScenario is a delegate's personal device, and the first document of the sample meeting.
type recallScenario struct {
	*scenario
	meetingID string
	item      meeting.ItemID
	document  meeting.Document
}

func TestRecallReachesAnAppThatDoesNotFollowTheMeeting(t *testing.T) { // [A25]
	t.Parallel()
	s := &recallScenario{scenario: &scenario{
		Env:              startServer(t),
		ctx:              t.Context(),
		t:                t,
		label:            labelLookup(t),
		meetingTitle:     "Phiên họp thường kỳ tháng 11 năm 2026",
		itemTitle:        "Báo cáo tình hình kinh tế",
		isPersonalDevice: true,
	}}

	s.run(
		step{"a delegate joins with a PIN", s.joinAsNewDevice},
		step{"the device fetches the document", s.waitForDownload},
		step{"the meeting is closed, and the app restarted", s.closeAndRestart},
		step{"the secretary recalls the document, and sees the confirmation", s.recall},
		step{"the document cannot be read without the server", s.tryReadingOffline},
	)
}

func (s *recallScenario) signIn(role string) error {
	person, err := s.PersonFor(harness.WindowSpec{Role: role})
	if err != nil {
		return err
	}
	return s.API.SignIn(s.ctx, person)
}

// countStoredParts counts the document's files in the device's cache.
func (s *recallScenario) countStoredParts() int {
	sum := sha256.Sum256([]byte(s.document.LatestVersion().Hash))
	parts, _ := filepath.Glob(filepath.Join(s.dataDir(), "*/*/page", hex.EncodeToString(sum[:12]), "*")) // the pattern is valid
	return len(parts)
}

func (s *recallScenario) dataDir() string { return filepath.Join(s.Dir, s.delegate.Spec.Name) }

func (s *recallScenario) waitForDownload() (err error) {
	if err = s.signIn("chair"); err != nil {
		return err
	}
	if s.meetingID, err = s.API.PublishedMeeting(s.ctx); err != nil {
		return err
	}

	state, err := s.API.MeetingState(s.ctx, s.meetingID)
	if err != nil {
		return err
	}

	s.item, s.document, _ = firstDocument(state)
	if err := s.openNextMeeting(s.delegate)(); err != nil {
		return err
	}

	return s.WaitFor(s.ctx, "pages are stored", func(context.Context) (bool, error) { return s.countStoredParts() > 2, nil })
}

func (s *recallScenario) closeAndRestart() error {
	return runAll(
		func() error { return s.API.SendCommands(s.ctx, s.meetingID, meeting.OpenSitting{}, meeting.Close{}) },
		s.waitForText(s.delegate, s.label("meetings.closed")),
		s.restartApp,
		s.waitForText(s.delegate, s.label("home.no_meeting")),
	)
}

func (s *recallScenario) restartApp() error {
	s.delegate.Client.Quit()
	if err := s.delegate.Restart("--data", s.dataDir()); err != nil {
		return err
	}
	return s.waitForText(s.delegate, s.label("place.home"))()
}

func (s *recallScenario) recall() error {
	if s.countStoredParts() == 0 {
		return errors.New("the device has already dropped the document")
	}

	delegate, err := s.PersonFor(s.delegate.Spec)
	if err != nil {
		return err
	}
	if err := s.signIn("secretary"); err != nil {
		return err
	}

	recall := meeting.SetDocumentHandling{Item: s.item, Document: s.document.ID, Handling: meeting.Handling{Recall: meeting.RecallNow}}
	if err := s.API.SendCommand(s.ctx, s.meetingID, recall); err != nil {
		return err
	}

	path := protocol.ListDeliveries.At(s.meetingID, string(s.item), string(s.document.ID)).Path
	err = s.WaitFor(s.ctx, "the device is listed as confirmed", func(ctx context.Context) (bool, error) {
		var list protocol.Deliveries
		err := s.API.Call(ctx, http.MethodGet, path, nil, &list)
		return slices.ContainsFunc(list.Devices, func(d protocol.Delivery) bool {
			return d.Person == delegate.ID && !d.Unconfirmed && !d.Deleted.IsZero()
		}), err
	})
	if count := s.countStoredParts(); err == nil && count > 0 {
		return fmt.Errorf("%d parts remain after the confirmation", count)
	}

	return err
}

func (s *recallScenario) tryReadingOffline() error {
	d := s.delegate
	s.Server.Kill()
	return runAll(
		s.restartApp,
		s.tap(d, s.label("meetings.title")),
		s.tap(d, s.meetingTitle),
		s.tap(d, s.itemTitle),
		s.tap(d, s.label("handling.recalled")),
		s.waitForText(d, s.label("refusal.recalled")),
	)
}
