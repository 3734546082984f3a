package protocol

import (
	"time"

	"phonghop/shared/domain/org"
)

// Endpoints for the statistics of a period. See [H41] and [H42].
const (
	GetStatistics    Endpoint[None, Statistics] = "GET /v1/statistics{?from,until,body,unit}"
	ExportStatistics Endpoint[None, File]       = "GET /v1/statistics/report{?from,until,body,unit,format}"
)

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
	// Cancelled and Unfinished count the meetings that were called off, and those that were opened but not closed.
	// The other figures leave them out.
	Cancelled       int `json:"cancelled,omitempty"`
	Unfinished      int `json:"unfinished,omitempty"`
	RestrictedItems int `json:"restricted_items,omitempty"`
	// Votes were held during sittings, and Opinions in writing.
	Votes    VoteCounts `json:"votes,omitzero"`
	Opinions VoteCounts `json:"opinions,omitzero"`
	// Total is the sum of Meetings, and UnitTotal is the sum of Units.
	Total     MeetingFigures `json:"total,omitzero"`
	UnitTotal UnitFigures    `json:"unit_total,omitzero"`
	// Months has an entry for each month of the period up to At, and Meetings one for each meeting, oldest first.
	Months   []MonthFigures      `json:"months,omitempty"`
	Meetings []MeetingStatistics `json:"meetings,omitempty"`
	// People are in order of precedence, and Units are sorted by name.
	People []PersonFigures `json:"people,omitempty"`
	Units  []UnitFigures   `json:"units,omitempty"`
}

// MeetingFigures are the figures of one meeting, or their sum over several.
type MeetingFigures struct {
	Meetings int `json:"meetings,omitempty"`
	Sittings int `json:"sittings,omitempty"`
	// Minutes is the length of the sittings without breaks. It is rounded for each meeting.
	Minutes int `json:"minutes,omitempty"`
	// Expected counts each member once for each sitting, and Attended counts those who attended.
	Expected int `json:"expected,omitempty"`
	Attended int `json:"attended,omitempty"`
	Pages    int `json:"pages,omitempty"`
	// PagesNotPrinted is an estimate: each document's pages times the attendees who could read it.
	PagesNotPrinted int `json:"pages_not_printed,omitempty"`
}

// MonthFigures are the figures of the meetings that ended in one month.
type MonthFigures struct {
	Month string `json:"month"` // 2006-01
	MeetingFigures
}

// MeetingStatistics names a meeting and gives its figures.
type MeetingStatistics struct {
	ID    string    `json:"id"`
	Title string    `json:"title"`
	Ended time.Time `json:"ended"`
	MeetingFigures
}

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

// BallotCounts counts one person's answers in the votes for or against a proposal that were recorded by name.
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
	// Sittings counts the sittings in which the person was a member. Attended and Excused are separate parts of it,
	// and Late is a part of Attended.
	Sittings int `json:"sittings,omitempty"`
	Attended int `json:"attended,omitempty"`
	Late     int `json:"late,omitempty"`
	Excused  int `json:"excused,omitempty"`

	Speeches        int          `json:"speeches,omitempty"`
	SpeakingSeconds int          `json:"speaking_seconds,omitempty"`
	Votes           BallotCounts `json:"votes,omitzero"`
	Opinions        BallotCounts `json:"opinions,omitzero"`
}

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
}

// Tasks returns the number of tasks.
func (u UnitFigures) Tasks() int { return u.TasksOnTime + u.TasksLate + u.TasksOverdue + u.TasksOpen }
