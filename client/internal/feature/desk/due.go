package desk

import (
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// documentDeadline returns the day by which a meeting's documents are due, and the number of working days from that day
// to the meeting. The day is given as midnight in the time zone of the meeting's start time. It is zero if the start
// time is zero.
func documentDeadline(calendar workday.Calendar, kind string, starts time.Time) (day time.Time, days int) {
	if starts.IsZero() {
		return day, 0
	}

	days = meeting.DocumentLeadDays(kind)
	y, m, d := starts.Date()
	for n := days; n > 0; {
		d--
		if calendar.IsWorkingDay(time.Date(y, m, d, 12, 0, 0, 0, workday.VietnamTimeZone)) {
			n--
		}
	}

	return time.Date(y, m, d, 0, 0, 0, 0, starts.Location()), days
}

// proposeSubmissionDeadline returns the deadline for documents if it has not passed. Otherwise it returns the next
// working day if that is before the day of the meeting, and else today.
func proposeSubmissionDeadline(calendar workday.Calendar, deadline, starts, now time.Time) time.Time {
	if !isAfterDay(now, deadline) {
		return deadline
	}

	y, m, d := now.Date()
	for n := 1; ; n++ {
		day := time.Date(y, m, d+n, 0, 0, 0, 0, now.Location())
		if !isAfterDay(starts, day) {
			return time.Date(y, m, d, 0, 0, 0, 0, now.Location())
		}
		if calendar.IsWorkingDay(time.Date(y, m, d+n, 12, 0, 0, 0, workday.VietnamTimeZone)) {
			return day
		}
	}
}

// isAfterDay reports whether t is later than the end of day.
func isAfterDay(t, day time.Time) bool {
	return !day.IsZero() && !t.Before(day.AddDate(0, 0, 1))
}

// checkLateDocuments counts the documents whose latest version arrived after the deadline.
func (c meetingContext) checkLateDocuments(v MeetingEditorView) PublishProblem {
	out := PublishProblem{MessageKey: "desk.late_documents"}
	for _, i := range v.Items {
		n := 0
		for _, d := range c.State.Contents[i.ID].Documents {
			if i.CanReadDocuments && isAfterDay(d.LatestVersion().At, v.DocumentDeadline) {
				n++
			}
		}
		if n > 0 {
			out.Count += n
			out.Items = append(out.Items, i.ID)
		}
	}

	return out
}

// checkMissingReporters counts the agenda items that have not started and have no reporter (the person who reports on
// the item). Items of kind Other, such as conclusions, need no reporter.
func checkMissingReporters(v MeetingEditorView) PublishProblem {
	out := PublishProblem{MessageKey: "desk.lacking_reporter"}
	for _, i := range v.Items {
		if i.CanReadDocuments && i.ReporterID == "" && i.Kind.NeedsPreparation() && i.State == meeting.Waiting {
			out.Count++
			out.Items = append(out.Items, i.ID)
		}
	}
	return out
}

// checkItemsWithoutChair counts the restricted items that no chair of the meeting sees. An item that has no audience
// yet is reported as such.
func (c meetingContext) checkItemsWithoutChair(v MeetingEditorView) PublishProblem {
	out := PublishProblem{MessageKey: "desk.lacking_item_chair"}
	isChair := func(who meeting.PersonID) bool { return c.State.People[who].HasRole(meeting.Chair) }
	for _, i := range v.Items {
		if i.Restricted && i.CanReadDocuments && len(i.Audience) > 1 && !slices.ContainsFunc(i.Audience, isChair) {
			out.Count++
			out.Items = append(out.Items, i.ID)
		}
	}

	return out
}
