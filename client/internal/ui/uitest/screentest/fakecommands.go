package screentest

import (
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// Submit records a command. If a test has given Official a meeting, that meeting executes the command. A new conclusion
// also appears in ConclusionView.
func (f *Fake) Submit(meetingID string, cmd meeting.Command) error {
	if err := f.recordCommand("%s", devicetest.Call(devicetest.Submitted{Meeting: meetingID, Command: cmd})); err != nil {
		return err
	}

	if c, ok := cmd.(meeting.RecordConclusion); ok {
		is := &f.ConclusionView.Item.Conclusion
		*is = agenda.Conclusion{
			Revision:   is.Revision + 1,
			Text:       c.Text,
			AuthorName: "Đỗ Thị Lan",
			At:         SampleMeetingTime,
		}
	}

	if len(f.Official.State.Sittings) > 0 { // a meeting that the real commands have built
		return f.Official.Execute(f.Official.User, cmd)
	}

	return nil
}

// SubmitTask records a command. New reminder rules also appear in TaskBoard.
func (f *Fake) SubmitTask(cmd task.Command) error {
	err := f.recordCommand("%s", devicetest.Call(cmd))
	if c, ok := cmd.(task.SetReminders); ok && err == nil {
		for i := range f.TaskBoard.AssignedByUser {
			if f.TaskBoard.AssignedByUser[i].ID == c.Task {
				f.TaskBoard.AssignedByUser[i].Rules = c.Rules
			}
		}
	}

	return err
}
