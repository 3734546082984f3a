package obligation

import (
	"slices"
	"time"

	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// Automatic reminders leave from MorningTime until EveningTime. Both are offsets from midnight in Vietnam.
const (
	MorningTime = 7*time.Hour + 30*time.Minute
	EveningTime = 20 * time.Hour
)

// IsDaytime reports whether t is between MorningTime and EveningTime, on any day.
func IsDaytime(t time.Time) bool {
	t = t.In(workday.VietnamTimeZone)
	sinceMidnight := time.Duration(t.Hour())*time.Hour + time.Duration(t.Minute())*time.Minute
	return sinceMidnight >= MorningTime && sinceMidnight < EveningTime
}

// meetingRules are the reminder rules for everything but tasks (SPEC [Z23]).
var meetingRules = task.ReminderRules{Before: []int{1, 0}, Late: 1, Escalate: 3, Wait: 2, Again: 5}

// maxMeetingReminderDays ends the reminders about a draft that the office has given up, in working days.
const maxMeetingReminderDays = 20

// scheduleSpan is how far a Schedule extends before and after its time. A later deadline causes no reminders yet.
const scheduleSpan = 2 * 366 * 24 * time.Hour

// Schedule decides which reminders are due at one time. It numbers the mornings of the working days.
type Schedule struct {
	workdays workday.Index
	now      time.Time
}

// NewSchedule returns the schedule for a time.
func NewSchedule(daysOff workday.Calendar, now time.Time) Schedule {
	return Schedule{daysOff.Index(now.Add(-scheduleSpan), now.Add(scheduleSpan)), now}
}

// morningAt returns the number of the last morning at or before t.
func (s Schedule) morningAt(t time.Time) int { return s.workdays.WorkdayNumberAt(t.Add(-MorningTime)) }

// morningOf returns the number of the morning of a deadline's day, or of the next working day.
func (s Schedule) morningOf(due time.Time) int {
	return s.workdays.WorkdayNumberAt(due.AddDate(0, 0, -1)) + 1
}

// morningsSince returns the mornings after the obligation's occasion and after lastNotice, up to the schedule's time.
func (s Schedule) morningsSince(o Obligation, lastNotice time.Time) mornings {
	if lastNotice.After(s.now) { // the clock was ahead; a repeated reminder is better than none
		lastNotice = s.now.AddDate(0, 0, -1)
	}
	return mornings{from: max(s.morningAt(lastNotice), s.morningAt(o.Occasion.At)) + 1, to: s.morningAt(s.now)}
}

// mornings is an inclusive range of morning numbers. It is empty if from is above to.
type mornings struct{ from, to int }

// contain reports whether the range has first or, unless interval is 0, one of first+interval, first+2*interval and so on.
func (m mornings) contain(first, interval int) bool {
	if first >= m.from || interval <= 0 {
		return first >= m.from && first <= m.to
	}
	return (m.to-first)/interval > (m.from-1-first)/interval
}

// containAfter reports whether the range has a reminder that comes a number of days after start. 0 days mean never.
func (m mornings) containAfter(o Obligation, start, days int) bool {
	isGivenUp := o.Task == "" && m.to-start > maxMeetingReminderDays
	return days > 0 && !isGivenUp && m.contain(start+days, o.reminderRules().Again)
}

func (o Obligation) reminderRules() task.ReminderRules {
	switch {
	case o.rules != nil:
		return *o.rules
	case o.Task != "":
		return task.DefaultReminderRules
	}
	return meetingRules
}

// Reminds reports whether a person who owes o, and was last told of it at lastNotice, is to be reminded now. Mornings that were missed
// cause one reminder together.
func (s Schedule) Reminds(o Obligation, lastNotice time.Time) bool {
	rules := o.reminderRules()
	span := s.morningsSince(o, lastNotice)
	switch due := s.morningOf(o.Due); {
	case o.Kind.IsNews(), o.Kind == TaskReading, o.Kind.IsDueAtMeeting() && !o.Due.IsZero() && s.now.After(o.Due):
		return false
	case o.Due.IsZero(): // work without a deadline may take any time, but a response may not
		isResponse := o.Kind != TaskResult && o.Kind != TaskHelp && !o.Lapses
		return isResponse && span.containAfter(o, s.morningAt(o.Occasion.At), rules.Wait)
	case span.to <= due:
		return slices.ContainsFunc(rules.Before, func(days int) bool { return span.contain(due-days, 0) })
	default:
		return o.Kind != TaskHelp && span.containAfter(o, due, rules.Late)
	}
}

// Escalates is like Reminds for a person of OwedTo. If those who owe o have no account, that person also gets their reminders.
func (s Schedule) Escalates(o Obligation, lastNotice time.Time) bool {
	if o.Due.IsZero() || o.Lapses {
		return false
	}
	if len(o.OwedBy) == 0 && s.Reminds(o, lastNotice) {
		return true
	}
	return len(o.OwedBy) > 0 && s.morningsSince(o, lastNotice).containAfter(o, s.morningOf(o.Due), o.reminderRules().Escalate)
}
