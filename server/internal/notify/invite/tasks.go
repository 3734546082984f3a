package invite

import (
	"bytes"
	"fmt"
	"time"

	ics "github.com/arran4/golang-ical"

	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// DeadlineCalendar returns an iCalendar feed with the due dates of a person's open tasks. Each task keeps its UID, and
// its SEQUENCE increases with every step. The feed leaves the system, so like e-mails it omits task content.
func DeadlineCalendar(room string, who task.PersonID, all []task.Task) ([]byte, error) {
	c := ics.NewCalendar()
	c.SetProductId("-//phonghop//phonghop//VI")
	c.SetCalscale("GREGORIAN")
	c.SetMethod(ics.MethodPublish)
	c.SetXWRCalName(sanitizeText("Hạn việc, " + room))
	for _, x := range all {
		day, err := time.Parse(time.DateOnly, x.Due)
		if err != nil || x.IsFinished() || x.State == task.Submitted || x.Assignee.Person != who && !x.IsHelper(who) {
			continue
		}
		v := c.AddEvent(string(x.ID) + "@phonghop")
		v.SetDtStampTime(x.UpdatedAt)
		v.SetSequence(int(x.UpdatedAt.Sub(x.AssignedAt) / time.Second))
		v.SetAllDayStartAt(day)
		v.SetAllDayEndAt(day.AddDate(0, 0, 1))
		v.SetTimeTransparency(ics.TransparencyTransparent) // does not block the day
		v.SetSummary(sanitizeText("Hạn việc: " + taskOrigin(x)))
		v.SetDescription("Nội dung có trong ứng dụng Phòng họp không giấy.")
	}
	var b bytes.Buffer
	if err := c.SerializeTo(&b, ics.WithNewLineWindows); err != nil {
		return nil, fmt.Errorf("task calendar: %w", err)
	}
	return b.Bytes(), nil
}

// taskOrigin describes the source of a task without revealing its content.
func taskOrigin(x task.Task) string {
	if x.Source.Paper != "" {
		return x.Source.Paper
	}
	return x.Assigner.Name + " giao ngày " + x.AssignedAt.In(workday.Zone).Format("02/01/2006")
}
