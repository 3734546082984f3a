package protocol

import (
	"time"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// Endpoints for the statistics of a period. See [H41] and [H42].
const (
	GetStatistics    Endpoint[None, Statistics] = "GET /v1/statistics{?from,until,body,unit}"
	ExportStatistics Endpoint[None, File]       = "GET /v1/statistics/report{?from,until,body,unit,format}"
)

// StatisticsSubject is the subject of the office's report, without its period.
const StatisticsSubject = "Kết quả tổ chức họp, lấy ý kiến và thực hiện nhiệm vụ"

// GetsOfficeStatistics reports whether a person gets the figures of the whole office, and may make its report ([H90]).
func GetsOfficeStatistics(p roster.Person) bool { return p.IsSecretary() || p.Has(roster.Leader) }

// MaxStatisticsYears limits the length of a statistics period.
const MaxStatisticsYears = 10

// IsStatisticsPeriod reports whether p has two valid ends that are less than MaxStatisticsYears apart.
func IsStatisticsPeriod(p org.Period) bool {
	from, _ := time.Parse(time.DateOnly, string(p.From))
	until, _ := time.Parse(time.DateOnly, string(p.Until))
	return p.From != "" && p.Until != "" && p.IsValid() && until.Before(from.AddDate(MaxStatisticsYears, 0, 0))
}

// StatisticsQuery selects the meetings and written opinions that statistics cover.
type StatisticsQuery struct {
	// Period must satisfy IsStatisticsPeriod.
	org.Period
	// Body is the standing body that met. Unit is the host, or a unit above it. Empty values match everything.
	Body org.BodyID `json:"body,omitempty"`
	Unit org.UnitID `json:"unit,omitempty"`
}

// FileName returns the name of the exported file, such as "thong-ke_2027-01-01_2027-03-31.pdf".
func (q StatisticsQuery) FileName(extension string) string {
	return "thong-ke_" + string(q.From) + "_" + string(q.Until) + "." + extension
}

// Statistics is the response of GET /v1/statistics. SPEC [H41] defines how each figure is counted. Restricted items
// add nothing to any figure except RestrictedItems.
type Statistics struct {
	StatisticsQuery
	// At is when the figures were computed.
	At time.Time `json:"at"`
	// WholeOffice is true if the figures cover all meetings, and not only those that the requester chaired or prepared.
	WholeOffice bool `json:"whole_office,omitempty"`
	// BodyName and UnitName name what the query selects, or are empty.
	BodyName string `json:"body_name,omitempty"`
	UnitName string `json:"unit_name,omitempty"`
	// Cancelled counts the meetings that were called off. Unfinished counts those that were opened but not closed, and
	// those whose day has passed without any record. The other figures leave them out.
	Cancelled       int `json:"cancelled,omitempty"`
	Unfinished      int `json:"unfinished,omitempty"`
	RestrictedItems int `json:"restricted_items,omitempty"`
	// Votes were held during sittings, and Opinions in writing.
	Votes    VoteCounts `json:"votes,omitzero"`
	Opinions VoteCounts `json:"opinions,omitzero"`
	// Total is the sum of Meetings, and UnitTotal is the sum of Units.
	Total     MeetingFigures `json:"total,omitzero"`
	UnitTotal UnitFigures    `json:"unit_total,omitzero"`
	// OtherTasks counts the unfinished tasks that were given until the end of the period, and are not in UnitTotal: those of other
	// meetings and, for the whole office without a selection, those given outside meetings.
	OtherTasks UnitFigures `json:"other_tasks,omitzero"`
	// Months has an entry for each month of the period up to At, and Meetings one for each meeting, oldest first.
	Months   []MonthFigures      `json:"months,omitempty"`
	Meetings []MeetingStatistics `json:"meetings,omitempty"`
	// Bodies has an entry for each body that met, by name, and a last one for the meetings without a body.
	Bodies []BodyFigures `json:"bodies,omitempty"`
	// Polls has an entry for each request for written opinions that is not restricted, oldest first.
	Polls []PollStatistics `json:"polls,omitempty"`
	// People are in order of precedence, and Units are sorted by name.
	People []PersonFigures `json:"people,omitempty"`
	Units  []UnitFigures   `json:"units,omitempty"`
}

// Share is a part of a whole. Without a whole there is no figure, which is not the same as 0 %.
type Share struct{ Part, Whole int }

// IsKnown reports whether there is a figure.
func (s Share) IsKnown() bool { return s.Whole > 0 }

// Rounded returns a known share on a scale from 0 to full, such as 100. It gives 0 or full only if that is exact.
func (s Share) Rounded(full int) int {
	n := (2*full*s.Part + s.Whole) / (2 * s.Whole)
	if s.Part > 0 && s.Part < s.Whole {
		return min(max(n, 1), full-1)
	}
	return n
}

// MeetingFigures are the figures of one meeting, or their sum over several.
type MeetingFigures struct {
	Meetings int `json:"meetings,omitempty"`
	Sittings int `json:"sittings,omitempty"`
	// Minutes is the length of the sittings without breaks. It is rounded for each meeting, and covers only the
	// TimedMeetings: those that were opened and closed while they took place.
	Minutes       int `json:"minutes,omitempty"`
	TimedMeetings int `json:"timed_meetings,omitempty"`
	// Speeches covers only the MeetingsWithSpeeches: those in which the chair gave the floor in the program.
	Speeches             int `json:"speeches,omitempty"`
	MeetingsWithSpeeches int `json:"meetings_with_speeches,omitempty"`
	// Each member of each sitting is in Expected if their presence or absence was recorded, and otherwise in Unrecorded.
	Unrecorded int `json:"unrecorded,omitempty"`
	Expected   int `json:"expected,omitempty"`
	Attended   int `json:"attended,omitempty"`
	// Excused counts the absences that have a reason.
	Excused int `json:"excused,omitempty"`
	Pages   int `json:"pages,omitempty"`
	// PagesNotPrinted is an estimate: each document's pages times the attendees who could read it. It leaves out the
	// meetings whose Attendance is not known.
	PagesNotPrinted int `json:"pages_not_printed,omitempty"`
}

// Attendance returns the share of the members who attended. It is known only if most members' attendance was recorded.
func (f MeetingFigures) Attendance() Share {
	if f.Expected <= f.Unrecorded {
		return Share{}
	}
	return Share{f.Attended, f.Expected}
}

// HasMembers reports whether any member was due to attend. A working meeting often has only other participants.
func (f MeetingFigures) HasMembers() bool { return f.Expected+f.Unrecorded > 0 }

// BodyFigures are the figures of the meetings of one standing body. Name is empty for the meetings without a body.
type BodyFigures struct {
	Name      string `json:"name,omitempty"`
	IsCouncil bool   `json:"is_council,omitempty"`
	MeetingFigures
}

// MonthFigures are the figures of the meetings that ended in one month.
type MonthFigures struct {
	Month string `json:"month"` // 2006-01
	MeetingFigures
}

// MeetingStatistics names a meeting and gives its figures. ID and Title are empty if all its items are restricted.
type MeetingStatistics struct {
	ID      string    `json:"id,omitempty"`
	Title   string    `json:"title,omitempty"`
	Started time.Time `json:"started,omitzero"`
	Ended   time.Time `json:"ended"`
	// Headcount counts everybody who attended, also those who are not named. It is 0 if the roll was not called.
	Headcount int `json:"headcount,omitempty"`
	MeetingFigures
}

// PollStatistics names a request for written opinions and gives its figures.
type PollStatistics struct {
	ID    string    `json:"id"`
	Title string    `json:"title"`
	Ended time.Time `json:"ended"`
	Replies
	Questions VoteCounts `json:"questions,omitzero"`
	// Answers adds up the members' answers to the questions for or against a proposal.
	Answers BallotCounts `json:"answers,omitzero"`
}

// Replies counts the forms for written opinions that were sent, and those that were answered in time.
type Replies struct {
	Asked    int `json:"asked,omitempty"`
	Answered int `json:"answered,omitempty"`
}

// ReplyRate returns the share of the forms that were answered.
func (r Replies) ReplyRate() Share { return Share{r.Answered, r.Asked} }

// VoteCounts counts announced votes. A secret ballot is counted only in Secret, whatever its result.
type VoteCounts struct {
	Passed int `json:"passed,omitempty"`
	// NotPassed includes undecided votes.
	NotPassed  int `json:"not_passed,omitempty"`
	NonBinding int `json:"non_binding,omitempty"`
	Secret     int `json:"secret,omitempty"`
}

// Open returns the number of votes that were not secret.
func (c VoteCounts) Open() int { return c.Passed + c.NotPassed + c.NonBinding }

// BallotCounts counts the answers in the votes for or against a proposal that were recorded by name.
type BallotCounts struct {
	For     int `json:"for,omitempty"`
	Against int `json:"against,omitempty"`
	// Other counts abstentions, blank ballots and other opinions.
	Other int `json:"other,omitempty"`
	// NotCast counts the votes in which the person could vote but did not, present or not.
	NotCast int `json:"not_cast,omitempty"`
}

// Total returns the number of votes in which the person could vote.
func (c BallotCounts) Total() int { return c.For + c.Against + c.Other + c.NotCast }

// PersonFigures are the figures of one person, with the name and position that they had in the latest meeting.
type PersonFigures struct {
	Person   string `json:"person"`
	Name     string `json:"name"`
	Position string `json:"position,omitempty"`
	// Sittings counts the sittings in which the person was a member and their presence or absence was recorded, and
	// Unrecorded the others. Attended and Excused are separate parts of Sittings, and Late is a part of Attended.
	Unrecorded int `json:"unrecorded,omitempty"`
	Sittings   int `json:"sittings,omitempty"`
	Attended   int `json:"attended,omitempty"`
	Late       int `json:"late,omitempty"`
	Excused    int `json:"excused,omitempty"`

	// MeetingsWithSpeeches counts the person's meetings in which speeches were recorded. If it is 0, Speeches is not known.
	MeetingsWithSpeeches int          `json:"meetings_with_speeches,omitempty"`
	Speeches             int          `json:"speeches,omitempty"`
	SpeakingSeconds      int          `json:"speaking_seconds,omitempty"`
	Votes                BallotCounts `json:"votes,omitzero"`
	Opinions             BallotCounts `json:"opinions,omitzero"`
	Replies
}

// Attendance returns the share of the recorded sittings that the member attended.
func (p PersonFigures) Attendance() Share { return Share{p.Attended, p.Sittings} }

// OtherAbsences returns the number of sittings that the member missed without a recorded reason.
func (p PersonFigures) OtherAbsences() int { return p.Sittings - p.Attended - p.Excused }

// UnitFigures counts the documents of a unit's agenda items, and the tasks that its people lead.
type UnitFigures struct {
	// Unit is the name that was entered for the item or the person. It may be empty.
	Unit          string `json:"unit,omitempty"`
	Documents     int    `json:"documents,omitempty"`
	LateDocuments int    `json:"late_documents,omitempty"`
	// The task counts have the meanings of task.Stats.
	TasksOnTime  int `json:"tasks_on_time,omitempty"`
	TasksLate    int `json:"tasks_late,omitempty"`
	TasksOverdue int `json:"tasks_overdue,omitempty"`
	TasksOpen    int `json:"tasks_open,omitempty"`
	TasksUndated int `json:"tasks_undated,omitempty"`
}

// Plus returns the entry with the counts of another added.
func (u UnitFigures) Plus(other UnitFigures) UnitFigures {
	u.Documents += other.Documents
	u.LateDocuments += other.LateDocuments
	u.TasksOnTime += other.TasksOnTime
	u.TasksLate += other.TasksLate
	u.TasksOverdue += other.TasksOverdue
	u.TasksOpen += other.TasksOpen
	u.TasksUndated += other.TasksUndated
	return u
}

// Tasks returns the number of tasks.
func (u UnitFigures) Tasks() int { return u.OnTime().Whole + u.TasksOpen + u.TasksUndated }

// OnTime returns the share of the tasks that were done on time, among those that are done or overdue and have a due date.
func (u UnitFigures) OnTime() Share {
	return Share{u.TasksOnTime, u.TasksOnTime + u.TasksLate + u.TasksOverdue}
}
