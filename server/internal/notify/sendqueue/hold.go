package sendqueue

import (
	"context"

	"phonghop/shared/protocol"
)

// Hold keeps all messages waiting after a restore, because they may have been sent after the backup. restorestate.State implements it.
type Hold interface {
	HoldsMail() bool
	ReleaseMail(ctx context.Context) error
}

func (s *Service) isHeld() bool { return s.Hold != nil && s.Hold.HoldsMail() }

// HeldCount returns how many messages wait for Release.
func (s *Service) HeldCount(ctx context.Context) (n int, err error) {
	if !s.isHeld() {
		return 0, nil
	}
	all, err := s.Store.ListPending(ctx)
	for _, m := range all {
		for _, message := range m.Messages {
			if s.HasChannel(message.Channel) {
				n++
			}
		}
	}
	return n, err
}

// Release ends the Hold, if there is one. Unless send is true, the waiting messages are refused with protocol.MailDiscarded.
func (s *Service) Release(ctx context.Context, send bool) error {
	s.saveMu.Lock()
	defer s.saveMu.Unlock()

	if !s.isHeld() {
		return nil
	}

	if !send {
		if err := s.discardPending(ctx); err != nil {
			return err
		}
	}
	defer s.wakeUp()

	return s.Hold.ReleaseMail(ctx)
}

func (s *Service) discardPending(ctx context.Context) error {
	all, err := s.Store.ListPending(ctx)
	for _, m := range all {
		for _, message := range m.Messages {
			outcome := Delivery{
				MailingID: m.ID,
				Person:    message.Person,
				Channel:   message.Channel,
				State:     Refused,
				Code:      protocol.MailDiscarded,
				At:        s.Now(),
			}
			if err := s.Store.SaveOutcome(ctx, outcome); err != nil {
				return err
			}
		}
	}

	return err
}
