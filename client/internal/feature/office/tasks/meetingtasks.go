package tasks

import (
	"context"
	"reflect"
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// meetingTasksMaxAge is how long a list is used before it is fetched again. The device is not subscribed to these tasks.
const meetingTasksMaxAge = 10 * time.Second

// meetingTasks is the last answer for one meeting, or for all.
type meetingTasks struct {
	tasks               []task.Task
	isLoaded, isPending bool
	requestedAt         time.Time
}

// MeetingTasks returns other people's tasks from a meeting that the user prepares or chairs, or from all such meetings for "".
// It returns the last known list, and fetches a newer one in the background. isLoaded is false until the server has answered.
func (svc *Service) MeetingTasks(meetingID string) (rows []TaskRow, isLoaded bool) {
	others, isLoaded := svc.otherPeoplesTasks(meetingID)
	if len(others) == 0 {
		return nil, isLoaded
	}

	s := svc.newTaskRowContext()
	s.progress = task.ProgressByGroup(slices.Concat(others, s.view.Tasks.All()))
	s.series = task.LatestOfSeries(others)
	for _, t := range others {
		rows = append(rows, s.buildReadOnlyRow(t))
	}

	slices.SortStableFunc(rows, compareUrgency)
	return rows, true
}

func (svc *Service) otherPeoplesTasks(meetingID string) (_ []task.Task, isLoaded bool) {
	svc.mu.Lock()
	entry := svc.meetingTasks[meetingID]
	now := svc.device.Now()

	if entry == nil {
		entry = &meetingTasks{}
		svc.meetingTasks[meetingID] = entry
	}

	known := *entry
	isDue := !entry.isPending && now.Sub(entry.requestedAt).Abs() >= meetingTasksMaxAge
	if isDue {
		entry.isPending = true
		entry.requestedAt = now
	}
	svc.mu.Unlock()

	if isDue {
		svc.fetchMeetingTasks(meetingID, entry)
	}

	return known.tasks, known.isLoaded
}

func (svc *Service) fetchMeetingTasks(meetingID string, entry *meetingTasks) {
	device.FetchInBackground(svc.device, func(got protocol.MeetingTasks, err error) {
		svc.mu.Lock()
		hasChanged := err == nil && (!entry.isLoaded || !reflect.DeepEqual(got.Tasks, entry.tasks))
		entry.isPending = false

		if hasChanged {
			entry.tasks = got.Tasks
			entry.isLoaded = true
		}
		svc.mu.Unlock()

		if hasChanged {
			svc.device.MarkChanged()
		}

		time.AfterFunc(meetingTasksMaxAge, svc.device.MarkChanged) // a screen that still shows the list then asks again
	}, func(ctx context.Context, s *session.Server) (protocol.MeetingTasks, error) {
		return session.Fetch(ctx, s, protocol.ListMeetingTasks.At().Query("meeting", meetingID))
	})
}

// showEnteredResult updates the fetched lists until the next fetch, because the device gets no events for their tasks.
func (svc *Service) showEnteredResult(c task.EnterResult) {
	svc.mu.Lock()
	for _, entry := range svc.meetingTasks {
		if at := slices.IndexFunc(entry.tasks, func(t task.Task) bool { return t.ID == c.Task }); at >= 0 {
			entry.tasks = slices.Clone(entry.tasks)
			entry.tasks[at].State = task.Submitted
			entry.tasks[at].Result = task.HistoryStep{ID: c.Step, Kind: task.ResultEntered{}.Kind()}
		}
	}
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

// findMeetingTask looks for a task in the lists that MeetingTasks has fetched.
func (svc *Service) findMeetingTask(id task.ID) (found task.Task, ok bool) {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	var newest time.Time
	for _, entry := range svc.meetingTasks {
		at := slices.IndexFunc(entry.tasks, func(t task.Task) bool { return t.ID == id })
		if at >= 0 && (!ok || entry.requestedAt.After(newest)) {
			found = entry.tasks[at]
			ok = true
			newest = entry.requestedAt
		}
	}

	return found, ok
}

func (s taskRowContext) buildReadOnlyRow(t task.Task) TaskRow {
	r := s.buildRow(t)
	return TaskRow{
		Task:             r.Task,
		Overdue:          r.Overdue,
		DaysFromDeadline: r.DaysFromDeadline,
		NeedsRevision:    r.NeedsRevision,
		CanEnterResult:   r.CanEnterResult,
		IsReadOnly:       true,
		IsRepeating:      r.IsRepeating,
		Progress:         r.Progress,
	}
}

// tasksOfItem returns the user's and other people's tasks from an item. isLoaded is as in MeetingTasks.
func (svc *Service) tasksOfItem(meetingID string, item meeting.ItemID) (out []task.Task, isLoaded bool) {
	others, isLoaded := svc.otherPeoplesTasks(meetingID)
	for _, list := range [][]task.Task{svc.device.SessionView().Tasks.All(), others} {
		for _, t := range list {
			isOfItem := t.Source.Meeting == meetingID && t.Source.Item == item && t.IsOfMeeting()
			if isOfItem && !slices.ContainsFunc(out, func(o task.Task) bool { return o.ID == t.ID }) {
				out = append(out, t)
			}
		}
	}
	return out, isLoaded
}
