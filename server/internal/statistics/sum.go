package statistics

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const monthLayout = "2006-01"

// sum adds up the figures of meetings, which must be added oldest first.
type sum struct {
	out      protocol.Statistics
	calendar workday.Calendar
	respell  func(person roster.PersonID, name string) string
	names    org.State // the only source of the names of units and bodies
	bodies   map[org.BodyID]*protocol.BodyFigures
	people   map[meeting.PersonID]*personFigures
	units    map[string]*protocol.UnitFigures // by org.NameKey
	tasks    []task.Task
}

// newSum starts the statistics for a valid query, with an empty entry for each month.
func newSum(q protocol.StatisticsQuery, names org.State, calendar workday.Calendar, now time.Time) *sum {
	s := &sum{
		out:      protocol.Statistics{StatisticsQuery: q, At: now.UTC().Truncate(time.Second)},
		calendar: calendar,
		names:    names,
		respell:  roster.State{}.RespellName,
		bodies:   map[org.BodyID]*protocol.BodyFigures{},
		people:   map[meeting.PersonID]*personFigures{},
		units:    map[string]*protocol.UnitFigures{},
	}

	s.out.BodyName = names.Bodies[q.Body].Name
	s.out.UnitName = names.Units[q.Unit].Name

	month, _ := time.Parse(monthLayout, string(q.From[:len(monthLayout)]))
	for last := string(min(q.Until, org.DateOf(now))); month.Format(monthLayout) <= last; month = month.AddDate(0, 1, 0) {
		s.out.Months = append(s.out.Months, protocol.MonthFigures{Month: month.Format(monthLayout)})
	}

	return s
}

// add adds a meeting or a request for written opinions, with the tasks that come from it.
func (s *sum) add(m protocol.MeetingSummary, f *figures, tasks []task.Task) {
	s.out.RestrictedItems += f.RestrictedItems
	addVoteCounts(&s.out.Votes, f.Votes)
	addVoteCounts(&s.out.Opinions, f.Opinions)

	for id, p := range f.People {
		if s.people[id] == nil {
			s.people[id] = &personFigures{}
		}
		s.people[id].add(p)
	}

	for _, t := range tasks {
		if f.countsTask(t) {
			s.tasks = append(s.tasks, t.AsOf(roster.State{Org: s.names}, s.out.Until))
		}
	}

	if f.isRestricted() {
		m.ID = ""
		m.Title = ""
	} else if m.Purpose == string(meeting.ForOpinions) {
		s.out.Polls = append(s.out.Polls,
			protocol.PollStatistics{
				ID:        m.ID,
				Title:     m.Title,
				Ended:     f.LastVoteClosed,
				Replies:   f.Replies,
				Questions: f.Opinions,
				Answers:   f.Answers,
			})
	}

	if f.Totals.Meetings == 0 {
		return
	}

	s.out.Meetings = append(s.out.Meetings, protocol.MeetingStatistics{
		ID:             m.ID,
		Title:          m.Title,
		Started:        f.Started,
		Ended:          m.Since,
		Headcount:      f.Headcount,
		MeetingFigures: f.Totals,
	})

	addMeetingFigures(&s.out.Total, f.Totals)
	s.addToBody(s.names.Bodies[m.Body], f.Totals)
	month := m.Since.In(workday.VietnamTimeZone).Format(monthLayout)
	if i := slices.IndexFunc(s.out.Months, func(x protocol.MonthFigures) bool { return x.Month == month }); i >= 0 {
		addMeetingFigures(&s.out.Months[i].MeetingFigures, f.Totals)
	}

	deadline := org.DateOf(s.calendar.SubtractWorkdays(f.Started, meeting.DocumentLeadDays(f.Kind)))
	for _, d := range f.Documents {
		counts := protocol.UnitFigures{Unit: cmp.Or(s.names.Units[d.UnitID].Name, d.Unit), Documents: 1}
		if org.DateOf(d.Attached) > deadline {
			counts.LateDocuments = 1
		}
		s.addToUnit(counts)
	}
}

// countsTask is false for a subtask, and for a task of a restricted item.
func (f *figures) countsTask(t task.Task) bool {
	return t.Parent == "" && (t.Source.Item == "" || slices.Contains(f.OpenItems, t.Source.Item))
}

func (s *sum) addToBody(body org.Body, f protocol.MeetingFigures) {
	if s.bodies[body.ID] == nil {
		s.bodies[body.ID] = &protocol.BodyFigures{Name: body.Name, IsCouncil: body.IsCouncil}
	}
	addMeetingFigures(&s.bodies[body.ID].MeetingFigures, f)
}

// addToUnit adds to a unit and to the total. Names that differ only in case or spacing are the same unit.
func (s *sum) addToUnit(u protocol.UnitFigures) {
	key := org.NameKey(u.Unit)
	if s.units[key] == nil {
		s.units[key] = &protocol.UnitFigures{Unit: u.Unit}
	}

	*s.units[key] = s.units[key].Plus(u)
	s.out.UnitTotal = s.out.UnitTotal.Plus(u)
}

// taskFigures counts tasks by unit. A unit may have several entries.
func (s *sum) taskFigures(tasks []task.Task) (out []protocol.UnitFigures) {
	for _, t := range task.ComputeStats(tasks, s.calendar, s.out.At) {
		out = append(out, protocol.UnitFigures{
			Unit:         t.Unit,
			TasksOnTime:  t.CompletedOnTimeCount,
			TasksLate:    t.CompletedLateCount,
			TasksOverdue: t.OverdueCount,
			TasksOpen:    t.OpenCount,
			TasksUndated: t.CompletedUndatedCount,
		})
	}

	return out
}

func (s *sum) finish() protocol.Statistics {
	for _, u := range s.taskFigures(s.tasks) {
		s.addToUnit(u)
	}

	for _, body := range append(s.names.SortedBodies(), org.Body{}) {
		if figures := s.bodies[body.ID]; figures != nil {
			s.out.Bodies = append(s.out.Bodies, *figures)
		}
	}

	slices.SortStableFunc(s.out.Polls, func(a, b protocol.PollStatistics) int { return a.Ended.Compare(b.Ended) })
	sortKeys := map[string]string{"": "\U0010FFFF"} // the entry without a name comes last
	for _, u := range s.units {
		s.out.Units = append(s.out.Units, *u)
		if u.Unit != "" {
			sortKeys[u.Unit] = text.SortKey(u.Unit)
		}
	}

	slices.SortFunc(s.out.Units, func(a, b protocol.UnitFigures) int {
		return cmp.Or(cmp.Compare(sortKeys[a.Unit], sortKeys[b.Unit]), cmp.Compare(a.Unit, b.Unit))
	})

	for id, p := range s.people {
		p.Name = s.respell(id, p.Name)
	}

	people := slices.Collect(maps.Values(s.people))
	text.SortPeople(people, func(p *personFigures) (int, string, string) { return p.Order, p.Name, p.Person })

	for _, p := range people {
		s.out.People = append(s.out.People, p.PersonFigures)
	}

	return s.out
}

// add adds the figures of a later meeting, and takes the person's details from it.
func (p *personFigures) add(later *personFigures) {
	p.Person = later.Person
	p.Name = later.Name
	p.Position = later.Position
	p.Order = later.Order
	p.Sittings += later.Sittings
	p.Attended += later.Attended
	p.Late += later.Late
	p.Excused += later.Excused
	p.Unrecorded += later.Unrecorded
	p.Asked += later.Asked
	p.Answered += later.Answered
	p.MeetingsWithSpeeches += later.MeetingsWithSpeeches
	p.Speeches += later.Speeches
	p.SpeakingSeconds += later.SpeakingSeconds
	addBallotCounts(&p.Votes, later.Votes)
	addBallotCounts(&p.Opinions, later.Opinions)
}

func addBallotCounts(total *protocol.BallotCounts, c protocol.BallotCounts) {
	total.For += c.For
	total.Against += c.Against
	total.Other += c.Other
	total.NotCast += c.NotCast
}

func addVoteCounts(total *protocol.VoteCounts, c protocol.VoteCounts) {
	total.Passed += c.Passed
	total.NotPassed += c.NotPassed
	total.NonBinding += c.NonBinding
	total.Secret += c.Secret
}

func addMeetingFigures(total *protocol.MeetingFigures, f protocol.MeetingFigures) {
	total.Meetings += f.Meetings
	total.Sittings += f.Sittings
	total.Minutes += f.Minutes
	total.TimedMeetings += f.TimedMeetings
	total.Speeches += f.Speeches
	total.MeetingsWithSpeeches += f.MeetingsWithSpeeches
	total.Unrecorded += f.Unrecorded
	total.Expected += f.Expected
	total.Attended += f.Attended
	total.Excused += f.Excused
	total.Pages += f.Pages
	total.PagesNotPrinted += f.PagesNotPrinted
}
