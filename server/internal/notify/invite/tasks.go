package invite

import (
	"bytes"
	"fmt"
	"time"

	ics "github.com/arran4/golang-ical"

	"phonghop/shared/datefmt"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// DeadlineCalendar returns an iCalendar file with the due dates of a person's open tasks. A task's UID never changes,
// and its SEQUENCE increases from minSequence with every step in the task's history. The file omits the content of the tasks, because
// external calendar programs read it.
func DeadlineCalendar(room string, person task.PersonID, tasks []task.Task, minSequence int) ([]byte, error) {
	calendar := ics.NewCalendar()
	calendar.SetProductId("-//phonghop//phonghop//VI")
	calendar.SetCalscale("GREGORIAN")
	calendar.SetMethod(ics.MethodPublish)
	calendar.SetXWRCalName(sanitizeText("Hạn việc, " + room))

	for _, t := range tasks {
		worksOnTask := t.Assignee.Person == person || t.IsHelper(person)
		if !worksOnTask || t.IsFinished() || t.State == task.Submitted {
			continue
		}

		day, err := time.Parse(time.DateOnly, t.Due)
		if err != nil {
			continue
		}

		event := calendar.AddEvent(string(t.ID) + "@phonghop")
		event.SetDtStampTime(t.UpdatedAt)
		event.SetSequence(minSequence + t.Revision)
		event.SetAllDayStartAt(day)
		event.SetAllDayEndAt(day.AddDate(0, 0, 1))
		event.SetTimeTransparency(ics.TransparencyTransparent) // does not block the day
		event.SetSummary(sanitizeText("Hạn việc: " + describeTaskSource(t)))
		event.SetDescription("Nội dung có trong ứng dụng Phòng họp không giấy.")
	}

	var b bytes.Buffer
	if err := calendar.SerializeTo(&b, ics.WithNewLineWindows); err != nil {
		return nil, fmt.Errorf("task calendar: %w", err)
	}

	return b.Bytes(), nil
}

// describeTaskSource describes where a task comes from, without revealing what the task is about.
func describeTaskSource(t task.Task) string {
	if t.Source.Title != "" {
		return t.Source.Title
	}
	return t.Assigner.Name + " giao ngày " + datefmt.Date(t.AssignedAt.In(workday.VietnamTimeZone))
}
