package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/assets/paper"
	"phonghop/server/internal/official"
	"phonghop/shared/task"
	"phonghop/shared/workday"
)

// Tasks is a list of tasks: as a paper for a meeting that goes through what came
// of its conclusions, or as a workbook for whoever works on with it.
type Tasks struct {
	Room    string
	All     []task.Task // without steps
	DaysOff workday.Calendar
	Now     time.Time
}

// entry is one line of the list.
type entry struct {
	task.Task
	left  int // working days until the last one
	due   bool
	state string
}

func (e entry) late() bool {
	return e.due && e.left < 0 && e.State != task.Submitted && !e.IsFinished()
}

// entries lists what is late first, then by the last day; what is over comes last.
func (t Tasks) entries() []entry {
	count := t.DaysOff.Index(t.Now.AddDate(-3, 0, 0), t.Now.AddDate(3, 0, 0))
	out := make([]entry, len(t.All))
	for i, x := range t.All {
		e := entry{Task: x}
		e.left, e.due = task.WorkdaysLeft(x, count, t.Now)
		e.state = e.says()
		out[i] = e
	}
	slices.SortStableFunc(out, func(a, b entry) int {
		last := func(e entry) string { return cmp.Or(e.Due, "9999") }
		rank := func(e entry) int {
			switch {
			case e.late():
				return 0
			case e.IsFinished():
				return 2
			}
			return 1
		}
		return cmp.Or(rank(a)-rank(b), cmp.Compare(last(a), last(b)), a.AssignedAt.Compare(b.AssignedAt))
	})
	return out
}

// says is how far a task has come, for people who were not there.
func (e entry) says() string {
	var out []string
	switch {
	case e.State == task.Confirmed:
		return "Đã hoàn thành"
	case e.State == task.Withdrawn:
		return "Không thực hiện nữa"
	case e.State == task.Submitted:
		return "Đã báo cáo hoàn thành, chờ xác nhận"
	case e.late():
		out = append(out, fmt.Sprintf("Quá hạn %d ngày làm việc", -e.left))
	case e.State == task.Open:
		out = append(out, "Chưa tiếp nhận")
	default:
		out = append(out, "Đang thực hiện")
	}
	if !e.Extension.IsZero() {
		out = append(out, "xin gia hạn đến "+shortDay(e.Extension.Due))
	}
	return strings.Join(out, "; ")
}

// shortDay is a date as tables have it; one that cannot be read stays as it is.
func shortDay(date string) string {
	day, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return date
	}
	return day.Format("02/01/2006")
}

// does names who leads a task: a unit by its own name, people with it.
func does(p task.Party) string {
	if p.Unit == "" || p.Unit == p.Name {
		return p.Name
	}
	return p.Unit + " (" + p.Name + ")"
}

// summary says how many there are of each sort.
func (t Tasks) summary(all []entry) string {
	open, late, judge := 0, 0, 0
	for _, e := range all {
		switch {
		case e.IsFinished():
			continue
		case e.State == task.Submitted:
			judge++
		case e.late():
			late++
		}
		open++
	}
	out := fmt.Sprintf("Đến %s, có %d việc chưa kết thúc", paper.LongDate(t.Now.In(workday.Zone)), open)
	if late > 0 {
		out += fmt.Sprintf(", trong đó %d việc quá hạn", late)
	}
	if judge > 0 {
		out += fmt.Sprintf("; %d việc đã báo cáo hoàn thành, chờ xác nhận", judge)
	}
	return out + "."
}

// Paper is the list in the form of Decree 30/2020.
func (t Tasks) Paper() official.Paper {
	day, all := t.Now.In(workday.Zone), t.entries()
	out := official.Paper{Title: task.ReviewTitle, Author: t.Room, Made: day, Size: 13,
		Head: official.Head{Issuer: issuer(body(t.Room, "")), When: town(t.Room, "") + ", " + paper.LongDate(day)},
		Kind: "DANH MỤC NHIỆM VỤ", About: []string{task.ReviewTitle}, Body: []official.Block{official.Say(t.summary(all))}}
	list := official.Table{Columns: []official.Column{
		{Title: "STT", Width: 11, Center: true}, {Title: "Nội dung", Width: 66}, {Title: "Chủ trì", Width: 36}, {Title: "Hạn", Width: 23, Center: true}, {Title: "Tình trạng", Width: 32},
	}}
	for i, e := range all {
		list.Rows = append(list.Rows, []string{strconv.Itoa(i + 1), e.Description, does(e.Assignee), shortDay(e.Due), e.state})
	}
	if len(all) > 0 {
		out.Body = append(out.Body, list)
	}
	return out
}

var tasksHead = []string{"STT", "Nội dung", "Chủ trì", "Đơn vị", "Phối hợp", "Người giao", "Ngày giao", "Hạn", "Tình trạng", "Theo văn bản"}

// XLSX writes the list as a workbook. Every cell is text: none is taken for a
// formula.
func (t Tasks) XLSX(w io.Writer) error {
	out, bold, err := newWorkbook("Nhiệm vụ")
	if err != nil {
		return err
	}
	defer out.close()
	all := t.entries()
	out.row(bold, "DANH MỤC NHIỆM VỤ")
	out.row(0, t.summary(all))
	out.row(0)
	out.row(bold, tasksHead...)
	for i, e := range all {
		var helpers []string
		for _, p := range e.Helpers {
			helpers = append(helpers, does(p))
		}
		out.row(0, strconv.Itoa(i+1), e.Description, e.Assignee.Name, e.Assignee.Unit, strings.Join(helpers, "; "), e.Assigner.Name, e.AssignedAt.In(workday.Zone).Format("02/01/2006"), shortDay(e.Due), e.state, e.Source.Paper)
	}
	out.widths(6, 60, 28, 28, 40, 28, 12, 12, 36, 40)
	if out.err != nil {
		return fmt.Errorf("list of tasks: %w", out.err)
	}
	return out.f.Write(w)
}
