package invite

import (
	"bytes"
	"fmt"
	"time"

	ics "github.com/arran4/golang-ical"

	"phonghop/shared/task"
	"phonghop/shared/workday"
)

// Deadlines has the last days of what somebody still has to do, for calendars that
// fetch it again and again: a task keeps its UID, and its SEQUENCE rises with every
// step. It leaves the room, so that it says no more of a task than a letter.
func Deadlines(room string, who task.PersonID, all []task.Task) ([]byte, error) {
	c := ics.NewCalendar()
	c.SetProductId("-//phonghop//phonghop//VI")
	c.SetCalscale("GREGORIAN")
	c.SetMethod(ics.MethodPublish)
	c.SetXWRCalName(said("Hạn việc, " + room))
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
		v.SetTimeTransparency(ics.TransparencyTransparent) // he is free on that day
		v.SetSummary(said("Hạn việc: " + origin(x)))
		v.SetDescription("Nội dung có trong ứng dụng Phòng họp không giấy.")
	}
	var b bytes.Buffer
	if err := c.SerializeTo(&b, ics.WithNewLineWindows); err != nil {
		return nil, fmt.Errorf("calendar of tasks: %w", err)
	}
	return b.Bytes(), nil
}

// origin says where a task comes from, without what it is about.
func origin(x task.Task) string {
	if x.Source.Paper != "" {
		return x.Source.Paper
	}
	return x.Assigner.Name + " giao ngày " + x.AssignedAt.In(workday.Zone).Format("02/01/2006")
}
