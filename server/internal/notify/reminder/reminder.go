// Package reminder notifies people on workday mornings of tasks that are due, overdue or waiting for their response.
// Each person gets one digest per morning, exactly once, even across restarts.
package reminder

import (
	"context"
	"fmt"
	"strings"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// DailySendTime is when reminders are sent, as an offset from midnight.
const DailySendTime = 7*time.Hour + 30*time.Minute

// pollInterval is how often the service checks whether it is time to send reminders. One long timer could fire at the
// wrong time, because the clock may jump and the machine may sleep.
const pollInterval = 5 * time.Minute

// progressSettingPrefix is the name prefix of the settings in which each Service saves its progress. A setting's value
// is the time up to which reminders were sent. If a batch is being sent, the end time of that batch follows.
const progressSettingPrefix = "reminder_progress"

// Tasks provides the tenant's tasks.
type Tasks interface {
	// ListOpen returns the unfinished tasks, possibly without their steps.
	ListOpen(ctx context.Context) ([]task.Task, error)
	// DaysOff returns the calendar of non-working days, which the government's yearly holiday decrees define.
	DaysOff() workday.Calendar
}

// Settings durably stores short strings by name.
type Settings interface {
	Setting(ctx context.Context, name string) (value string, ok bool, err error)
	SetSetting(ctx context.Context, name, value string) error
}

// MorningBatch holds the reminders of one morning.
type MorningBatch struct {
	// ID identifies the batch. A batch that is sent again after a crash keeps its ID.
	ID      string
	At      time.Time
	Digests []task.ReminderDigest // one per person
	Tasks   map[task.ID]task.Task
}

// Notifier delivers reminders. Repeating a batch must not notify anyone twice.
type Notifier interface {
	Remind(ctx context.Context, batch MorningBatch) error
}

// Service sends reminders through one Notifier. Each notifier has a separate Service, so that notifiers do not block
// each other. All fields except Name are required. Services with different names save their progress in separate settings.
type Service struct {
	Tasks    Tasks
	Settings Settings
	Notifier Notifier
	Name     string
	Now      func() time.Time
}

// Job returns the job that sends the reminders.
func (s *Service) Job() jobs.Job {
	name := "task-reminders" + strings.ReplaceAll(s.Name, "/", "-")
	return jobs.Job{Name: name, Every: pollInterval, Needs: jobs.TrustedTime, Run: s.SendDue}
}

// SendDue sends a batch of reminders if a workday morning has passed since the last batch. If the last batch was
// interrupted, SendDue normally sends that batch again unchanged. It sends one new batch for the current tasks instead
// if another morning has passed, or if the clock was days ahead when the interrupted batch started.
func (s *Service) SendDue(ctx context.Context) error {
	saved, _, err := s.Settings.Setting(ctx, progressSettingPrefix+s.Name)
	if err != nil {
		return err
	}

	now := s.Now().UTC().Truncate(time.Second)
	from, to := parseProgress(saved)
	if from.IsZero() { // first run, or an unreadable setting
		return s.saveProgress(ctx, now)
	}

	resuming := !to.IsZero() && dateOfLastMorning(to) <= dateOfLastMorning(now) && !s.hasWorkdayMorning(to, now)
	if !resuming {
		from = task.SentRemindersCutoffTime(from, now, DailySendTime)
		to = now
		if !s.hasWorkdayMorning(from, to) {
			return nil
		}
		if err := s.saveProgress(ctx, from, to); err != nil {
			return err
		}
	}

	if err := s.sendReminders(ctx, from, to); err != nil {
		return err
	}

	return s.saveProgress(ctx, to)
}

// hasWorkdayMorning reports whether a workday morning lies between from and to.
func (s *Service) hasWorkdayMorning(from, to time.Time) bool {
	if dateOfLastMorning(from) == dateOfLastMorning(to) {
		return false
	}
	schedule := task.NewReminderSchedule(s.Tasks.DaysOff(), DailySendTime, to)
	return schedule.MorningIndexAt(from) < schedule.MorningIndexAt(to)
}

// dateOfLastMorning returns the date of the last morning before t, workday or not.
func dateOfLastMorning(t time.Time) string { return task.LastReminderDate(t, DailySendTime) }

func parseProgress(saved string) (from, to time.Time) {
	a, b, _ := strings.Cut(saved, " ")
	from, _ = time.Parse(time.RFC3339, a) // zero if invalid
	to, _ = time.Parse(time.RFC3339, b)
	return from, to
}

func (s *Service) saveProgress(ctx context.Context, all ...time.Time) error {
	var out []string
	for _, t := range all {
		out = append(out, t.UTC().Format(time.RFC3339))
	}
	return s.Settings.SetSetting(ctx, progressSettingPrefix+s.Name, strings.Join(out, " "))
}

// sendReminders sends the reminders for the mornings between from and to.
func (s *Service) sendReminders(ctx context.Context, from, to time.Time) error {
	open, err := s.Tasks.ListOpen(ctx)
	if err != nil {
		return fmt.Errorf("read tasks: %w", err)
	}

	schedule := task.NewReminderSchedule(s.Tasks.DaysOff(), DailySendTime, to)
	batch := MorningBatch{ID: "tasks/" + to.UTC().Format(time.RFC3339), At: to, Tasks: map[task.ID]task.Task{}}
	var all []task.Reminder
	for _, t := range open {
		if reminders := task.Reminders(t, task.DefaultReminderRules, schedule, from, to); len(reminders) > 0 {
			all = append(all, reminders...)
			batch.Tasks[t.ID] = t
		}
	}

	batch.Digests = task.GroupRemindersByPerson(all)
	if len(batch.Digests) == 0 {
		return nil
	}

	return s.Notifier.Remind(ctx, batch)
}
