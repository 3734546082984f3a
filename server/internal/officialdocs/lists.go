package officialdocs

import (
	"context"
	"slices"
	"strconv"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// AttendanceList returns a sitting's attendance list to the meeting's secretaries and chairs. number is the sitting's 1-based
// number in digits, or "" for the last one. format is "xlsx", "pdf", or "" for PDF.
func (s *Service) AttendanceList(ctx context.Context, caller meeting.PersonID, meetingID, number, format string) (File, error) {
	state, err := s.Registry.Meetings().StateForSecretaryOrChair(ctx, caller, meetingID)
	if err == nil && state.Purpose != meeting.ForMeeting {
		err = errNotFound
	}
	if err != nil {
		return File{}, err
	}

	data, err := s.MeetingData(ctx, meetingID)
	if err != nil {
		return File{}, err
	}

	sitting, err := requestedSitting(data.Meeting.Sittings, number, state.Phase)
	if err != nil {
		return File{}, err
	}

	list := data.Attendance(sitting)
	file := protocol.FileNameParts{Kind: protocol.DraftAttendance, Date: sitting.Started}
	if len(data.Meeting.Sittings) > 1 {
		file.Part = "buổi " + strconv.Itoa(sitting.Number)
	}

	switch format {
	case "", "pdf":
		return File{Name: file.Name("pdf"), Write: list.PDF}, nil
	case "xlsx":
		return File{Name: file.Name("xlsx"), Write: list.XLSX}, nil
	}

	return File{}, invalid("format")
}

// requestedSitting returns the sitting with the 1-based number in param, or the last one if param is "".
func requestedSitting(sittings []record.Sitting, param string, phase meeting.Phase) (record.Sitting, error) {
	number := len(sittings)
	if param != "" {
		n, err := strconv.Atoi(param)
		if err != nil || n < 1 {
			return record.Sitting{}, invalid("sitting")
		}
		number = n
	}

	switch {
	case len(sittings) == 0:
		return record.Sitting{}, refuse(meeting.BadState, string(phase))
	case number > len(sittings):
		return record.Sitting{}, errNotFound
	}

	return sittings[number-1], nil
}

// TaskList returns the tasks that the caller may browse, in the format "pdf", "docx" or "xlsx". See [Z8].
func (s *Service) TaskList(ctx context.Context, caller meeting.PersonID, query engine.TaskQuery, format string) (File, error) {
	tasks, err := s.Registry.Tasks().ListForBoard(ctx, caller, query)
	if err != nil {
		return File{}, err
	}

	state := s.Registry.Roster().State()
	list := generator.TaskList{
		Office:  s.withOffice(record.Meeting{}),
		All:     tasks,
		DaysOff: state.DaysOff,
		Now:     s.Now(),
	}
	if query.ForPublicReview {
		if list.Reports, err = s.Registry.Tasks().LatestReports(ctx, tasks); err != nil {
			return File{}, err
		}
	}

	if format != "xlsx" { // a document with a letterhead is passed on
		list.All = slices.DeleteFunc(tasks, func(t task.Task) bool { return s.Registry.Tasks().IsRestricted(ctx, t.Source) })
		list.RestrictedCount = len(tasks) - len(list.All)
	}

	write := list.XLSX
	switch format {
	case "xlsx":
	case "pdf":
		write = list.Document().PDF
	case "docx":
		write = list.Document().DOCX
	default:
		return File{}, invalid("format")
	}

	return File{Name: task.TaskReviewItemTitle + "." + format, Write: write, IsLarge: true}, nil
}
