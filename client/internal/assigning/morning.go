package assigning

import (
	"time"

	"phonghop/shared/task"
)

// morning is the hour at which people are reminded.
const morning = 7*time.Hour + 30*time.Minute

// recordReminded is where the device keeps until when its person was reminded.
const recordReminded = "tasks-reminded"

// Reminder is a task of which the person is told, and why.
type Reminder struct {
	Row
	Why task.ReminderReason
	// Working is how many working days are left, or have passed.
	Working int
}

// Reminders are what the person is to be told now, in one word, the most urgent
// first: what became due on the mornings since he was reminded here last.
// Reminded says that he was. A device that is new to him begins with the next
// morning.
func (a *Assigning) Reminders() []Reminder {
	v, in := a.device.Seen(), a.device.Stay()
	if in == nil || !v.TasksKnown {
		return nil
	}
	now := a.now()
	data, _ := in.Area.Kept(recordReminded)
	kept, err := time.Parse(time.RFC3339, string(data))
	if err != nil {
		a.Reminded()
		return nil
	}
	var all []task.Reminder
	mornings := task.NewSchedule(v.Roster.DaysOff, morning, now)
	for _, x := range v.Tasks.All() {
		for _, r := range task.Reminders(x, task.DefaultReminderRules, mornings, task.ReminderWatermark(kept, now, morning), now) {
			if r.To == v.Me.ID {
				all = append(all, r)
			}
		}
	}
	var out []Reminder
	seen := a.sight()
	for _, d := range task.Digests(all) {
		for _, r := range d.Reminders {
			x, _ := v.Tasks.Task(r.Task)
			out = append(out, Reminder{seen.row(x), r.Reason, r.Days})
		}
	}
	return out
}

// Reminded notes that the person was told of all Reminders.
func (a *Assigning) Reminded() {
	if in := a.device.Stay(); in != nil {
		_ = in.Area.Keep(recordReminded, []byte(a.now().Format(time.RFC3339))) // not kept, it is said once more
	}
}
