package agenda

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// DeviceTime converts a time of the server to the device's clock, by which the screens' timers run. Zero stays zero.
func (c MeetingContext) DeviceTime(t time.Time) time.Time {
	if t.IsZero() {
		return t
	}
	return t.Add(-c.View.ClockOffset)
}

// SpeechClock times a speech. All times are on the device's clock.
type SpeechClock struct {
	Since time.Time
	Limit time.Duration // 0 for none
}

// SpeechClock returns the clock of a speech.
func (c MeetingContext) SpeechClock(s floor.Speech) SpeechClock {
	return SpeechClock{c.DeviceTime(s.Since), time.Duration(s.Seconds) * time.Second}
}

// HasTimeLimit reports whether the speech has a limit.
func (s SpeechClock) HasTimeLimit() bool { return s.Limit > 0 }

// Elapsed returns the time spoken, which is never negative.
func (s SpeechClock) Elapsed(now time.Time) time.Duration { return max(now.Sub(s.Since), 0) }

// Remaining returns the time until the limit. It is negative after the limit, and not positive without one.
func (s SpeechClock) Remaining(now time.Time) time.Duration { return s.Limit - s.Elapsed(now) }

// InLastMinute reports whether the speech has a time limit and at most one minute is left.
func (s SpeechClock) InLastMinute(now time.Time) bool {
	return s.HasTimeLimit() && s.Remaining(now) <= floor.SpeechEndWarningTime
}

// NextTimedChange returns the time until a view model may change without an event. That is at the next full minute of
// the server's clock at the latest, which serves whatever is counted in minutes or days.
func NextTimedChange(v session.View, deviceTime time.Time) time.Duration {
	now := v.Now(deviceTime)
	next := now.Truncate(time.Minute).Add(time.Minute).Sub(now)
	consider := func(instants ...time.Time) {
		for _, t := range instants {
			if t.After(now) {
				next = min(next, t.Sub(now))
			}
		}
	}

	for _, p := range v.Outbox {
		if v.ConnState == session.ConnLive && !p.Acknowledged {
			consider(p.At.Add(unsentWarningDelay))
		}
	}

	for _, s := range v.Meetings {
		consider(s.Ends, s.ResumesAt)
		for _, content := range s.Contents {
			for i := range content.Votes {
				consider(content.Votes[i].Deadline, content.Votes[i].Plan.Until)
			}
		}

		if s.Phase != meeting.Open || len(s.Sittings) == 0 {
			continue
		}

		opened := s.Sittings[len(s.Sittings)-1].Started
		shown := now.Sub(opened) // in whole minutes
		if s.Current != "" {
			shown = s.Items[s.Current].ElapsedTime(now)
		}

		consider(opened.Add(meeting.UndoOpeningWindow), now.Add(time.Minute-shown%time.Minute))
	}

	return next
}

// setAlarm makes the device notify its subscribers at the NextTimedChange. It runs after every change, including that one.
func (svc *Service) setAlarm(_ *device.Login, v session.View) {
	svc.alarm.Reset(NextTimedChange(v, svc.device.Now()))
}
