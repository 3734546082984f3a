// Package reminding tells people on the mornings of working days what is due, late,
// or waits for their word: each one thing a morning, once, whatever happens to the
// server in between.
package reminding

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"time"

	"phonghop/shared/task"
	"phonghop/shared/workday"
)

// Hour is when people are reminded.
const Hour = 7*time.Hour + 30*time.Minute

// lookEvery is how often it is looked whether a morning has come: the clock may be
// set, and the machine may sleep.
const lookEvery = 5 * time.Minute

// setting begins the names under which it is kept until when everybody was
// reminded, and with a second time up to when that is being done.
const setting = "reminded"

// Tasks are those of the room.
type Tasks interface {
	// Open lists the tasks that are not over; their steps may be missing.
	Open(ctx context.Context) ([]task.Task, error)
	// DaysOff are the yearly notices.
	DaysOff() workday.Calendar
}

// Marks keeps a small text by its name, durably.
type Marks interface {
	Setting(ctx context.Context, name string) (value string, ok bool, err error)
	SetSetting(ctx context.Context, name, value string) error
}

// Morning is what people are to be told.
type Morning struct {
	// ID is the same when a morning is given again, because the server went down
	// before it was known that all had been told.
	ID      string
	At      time.Time
	Digests []task.Digest // what each person is told
	Tasks   map[task.ID]task.Task
}

// Way is how people are told. A morning that it was given before tells nobody twice.
type Way interface {
	Remind(ctx context.Context, m Morning) error
}

// Service reminds in one way, so that none waits for another. All its fields must
// be set, but for Name: what its marks are called beside those of other ways.
type Service struct {
	Tasks Tasks
	Marks Marks
	Way   Way
	Name  string
	Now   func() time.Time
	Log   *slog.Logger
}

// Run reminds until the context ends.
func (s *Service) Run(ctx context.Context) {
	for timer := time.NewTimer(0); ; timer.Reset(lookEvery) {
		select {
		case <-ctx.Done():
			timer.Stop()
			return
		case <-timer.C:
		}
		if err := s.Look(ctx); err != nil && ctx.Err() == nil {
			s.Log.Error("people are not reminded of their tasks; it is tried again", "by", s.Name, "err", err)
		}
	}
}

// Look reminds where a morning has come since people were reminded last. What was
// begun and not ended is done first, as it was begun; when the next morning comes
// before it could be, both are told as one, as things stand by then. So is what was
// begun while the clock was days ahead.
func (s *Service) Look(ctx context.Context) error {
	kept, _, err := s.Marks.Setting(ctx, setting+s.Name)
	if err != nil {
		return err
	}
	now := s.Now().UTC().Truncate(time.Second)
	from, to := read(kept)
	if from.IsZero() { // a room that is new to this, or a text that nobody can read
		return s.mark(ctx, now)
	}
	begun := !to.IsZero() && day(to) <= day(now) && !s.morning(to, now)
	if !begun {
		from, to = task.ReminderWatermark(from, now, Hour), now
		if !s.morning(from, to) {
			return nil
		}
		if err := s.mark(ctx, from, to); err != nil {
			return err
		}
	}
	if err := s.remind(ctx, from, to); err != nil {
		return err
	}
	return s.mark(ctx, to)
}

// morning reports whether a morning of a working day lies between two moments.
func (s *Service) morning(from, to time.Time) bool {
	if day(from) == day(to) {
		return false
	}
	m := task.NewSchedule(s.Tasks.DaysOff(), Hour, to)
	return m.At(from) < m.At(to)
}

// day is the date on which the last morning before a moment was, whether it is
// worked or not.
func day(t time.Time) string { return task.MorningOf(t, Hour) }

func read(kept string) (from, to time.Time) {
	a, b, _ := strings.Cut(kept, " ")
	from, _ = time.Parse(time.RFC3339, a) // zero where it is no time
	to, _ = time.Parse(time.RFC3339, b)
	return from, to
}

func (s *Service) mark(ctx context.Context, all ...time.Time) error {
	var out []string
	for _, t := range all {
		out = append(out, t.UTC().Format(time.RFC3339))
	}
	return s.Marks.SetSetting(ctx, setting+s.Name, strings.Join(out, " "))
}

// remind tells people of the mornings from one moment to another.
func (s *Service) remind(ctx context.Context, from, to time.Time) error {
	open, err := s.Tasks.Open(ctx)
	if err != nil {
		return fmt.Errorf("read the tasks: %w", err)
	}
	mornings := task.NewSchedule(s.Tasks.DaysOff(), Hour, to)
	m := Morning{ID: "tasks/" + to.UTC().Format(time.RFC3339), At: to, Tasks: map[task.ID]task.Task{}}
	var all []task.Reminder
	for _, x := range open {
		if told := task.Reminders(x, task.DefaultReminderRules, mornings, from, to); len(told) > 0 {
			all, m.Tasks[x.ID] = append(all, told...), x
		}
	}
	if m.Digests = task.Digests(all); len(m.Digests) == 0 {
		return nil
	}
	return s.Way.Remind(ctx, m)
}
