package tasks

import (
	"time"

	"phonghop/shared/domain/task"
)

// reminderTimeOfDay is the time of day for reminders.
const reminderTimeOfDay = 7*time.Hour + 30*time.Minute

// lastReminderRecordName is the cache record with the time of the user's last reminder.
const lastReminderRecordName = "tasks-last-reminder"

// Reminder is a task that the user is reminded of, with the reason.
type Reminder struct {
	TaskRow
	Reason task.ReminderReason
}

// Reminders returns the reminders that became due since the last call of MarkRemindersShown on this device, most urgent
// first. A new device returns no reminders until the next morning.
func (svc *Service) Reminders() []Reminder {
	v := svc.device.SessionView()
	login := svc.device.CurrentLogin()
	if login == nil || !v.TasksLoaded {
		return nil
	}

	now := svc.now()
	data, _ := login.UserCache.LoadRecord(lastReminderRecordName)

	last, err := time.Parse(time.RFC3339, string(data))
	if err != nil {
		svc.MarkRemindersShown()
		return nil
	}

	var all []task.Reminder
	mornings := task.NewReminderSchedule(v.Roster.DaysOff, reminderTimeOfDay, now)
	for _, x := range v.Tasks.All() {
		for _, r := range task.Reminders(
			x,
			task.DefaultReminderRules,
			mornings,
			task.SentRemindersCutoffTime(last, now, reminderTimeOfDay),
			now,
		) {
			if r.To == v.Me.ID {
				all = append(all, r)
			}
		}
	}

	var out []Reminder
	seen := svc.newTaskRowContext()
	for _, d := range task.GroupRemindersByPerson(all) {
		for _, r := range d.Reminders {
			x, _ := v.Tasks.Task(r.Task)
			out = append(out, Reminder{seen.buildRow(x), r.Reason})
		}
	}

	return out
}

// MarkRemindersShown records that all current reminders were shown.
func (svc *Service) MarkRemindersShown() {
	if login := svc.device.CurrentLogin(); login != nil {
		// on failure the reminders are shown again
		_ = login.UserCache.SaveRecord(lastReminderRecordName, []byte(svc.now().Format(time.RFC3339)))
	}
}
