package generator

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// TaskList contains the data for a list of tasks. The list can be written as an Excel workbook, or as an official
// document for a review of progress.
type TaskList struct {
	Office MeetingData // supplies the letterhead
	All    []task.Task // without steps
	// RestrictedCount is the number of tasks from restricted items that All leaves out.
	RestrictedCount int
	// Reports holds the latest report on each task. The document prints them if it is not nil.
	Reports map[task.ID]task.HistoryStep
	DaysOff workday.Calendar
	Now     time.Time
}

// taskRow is one row of the task list.
type taskRow struct {
	task.Task
	daysLeft   int // working days until the due date
	hasDueDate bool
	state      string
}

func (e taskRow) isOverdue() bool {
	return e.hasDueDate && e.daysLeft < 0 && e.State != task.Submitted && !e.IsFinished()
}

// rows returns overdue tasks first and finished tasks last, each group sorted by due date.
func (t TaskList) rows() []taskRow {
	count := t.DaysOff.Index(t.Now.AddDate(-3, 0, 0), t.Now.AddDate(3, 0, 0))
	out := make([]taskRow, len(t.All))
	for i, x := range t.All {
		e := taskRow{Task: x}
		e.daysLeft, e.hasDueDate = task.WorkdaysLeft(x, count, t.Now)
		e.state = e.statusText()
		out[i] = e
	}

	slices.SortStableFunc(out, func(a, b taskRow) int {
		last := func(e taskRow) string { return cmp.Or(e.Due, "9999") }
		rank := func(e taskRow) int {
			switch {
			case e.isOverdue():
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

// statusText describes the task's progress for outside readers.
func (e taskRow) statusText() string {
	var out []string
	switch {
	case e.State == task.Confirmed:
		return "Đã hoàn thành"
	case e.State == task.Withdrawn:
		return "Không thực hiện nữa"
	case e.State == task.Submitted:
		return "Đã báo cáo hoàn thành, chờ xác nhận"
	case e.isOverdue():
		out = append(out, fmt.Sprintf("Quá hạn %d ngày làm việc", -e.daysLeft))
	default:
		out = append(out, "Đang thực hiện")
	}

	if !e.Extension.IsZero() {
		out = append(out, "xin gia hạn đến "+datefmt.Day(e.Extension.Due))
	}

	return strings.Join(out, "; ")
}

// maxMissingNames keeps the row of a group within one page.
const maxMissingNames = 30

// documentRows returns the rows with their reports. A group has only its first row, which is the most urgent, with its progress.
func (t TaskList) documentRows() (out []taskRow) {
	all := t.rows()
	progress := task.ProgressByGroup(t.All)
	missing := map[string][]string{}
	for _, e := range all {
		if e.Group != "" && e.State != task.Submitted && !e.IsFinished() {
			missing[e.GroupKey()] = append(missing[e.GroupKey()], e.Assignee.Label())
		}
	}

	isListed := map[string]bool{}
	for _, e := range all {
		key := e.GroupKey()
		switch {
		case progress[key].Total == 0:
			e.state += t.reportText(e.ID)
		case isListed[key], e.State == task.Withdrawn, e.State == task.Submitted && len(missing[key]) > 0:
			continue
		default:
			isListed[key] = true
			e.Assignee = task.Party{Name: fmt.Sprintf("%d đơn vị, cá nhân", progress[key].Total)}
			e.state += fmt.Sprintf(". %d/%d đã nộp.", progress[key].Done, progress[key].Total) + missingText(missing[key])
		}
		out = append(out, e)
	}
	return out
}

func missingText(names []string) string {
	switch more := len(names) - maxMissingNames; {
	case len(names) == 0:
		return ""
	case more > 0:
		return fmt.Sprintf(" Chưa nộp: %s và %d nơi khác.", strings.Join(names[:maxMissingNames], "; "), more)
	}
	return " Chưa nộp: " + strings.Join(names, "; ") + "."
}

// summary states how many tasks are open, overdue and awaiting confirmation.
func (t TaskList) summary(all []taskRow) string {
	open := 0
	late := 0
	submitted := 0
	for _, e := range all {
		switch {
		case e.IsFinished():
			continue
		case e.State == task.Submitted:
			submitted++
		case e.isOverdue():
			late++
		}
		open++
	}

	today := datefmt.LongDate(t.Now.In(workday.VietnamTimeZone))
	if open == 0 && len(all) > 0 {
		return fmt.Sprintf("Đến %s, các việc đều đã kết thúc (%d việc).", today, len(all))
	}

	out := fmt.Sprintf("Đến %s, có %d việc chưa kết thúc", today, open)
	var subsets []string
	if late > 0 {
		subsets = append(subsets, fmt.Sprintf("%d việc quá hạn", late))
	}
	if submitted > 0 {
		subsets = append(subsets, fmt.Sprintf("%d việc đã báo cáo hoàn thành, chờ xác nhận", submitted))
	}
	if len(subsets) > 0 {
		out += ", trong đó " + strings.Join(subsets, " và ")
	}
	if finished := len(all) - open; finished > 0 {
		out += fmt.Sprintf(". Ngoài ra, %d việc đã kết thúc", finished)
	}

	return out + "."
}

// Document returns the list in the Decree 30/2020 format.
func (t TaskList) Document() decree30.Document {
	day := t.Now.In(workday.VietnamTimeZone)
	all := t.documentRows()
	out := decree30.Document{
		Title:    task.TaskReviewItemTitle,
		Author:   t.Office.Room,
		Created:  day,
		FontSize: 13,
		Head:     t.Office.unissuedHead(day),
		Kind:     "DANH MỤC NHIỆM VỤ",
		Subject:  []string{task.TaskReviewItemTitle},
		Body:     []decree30.Block{decree30.Paragraph(t.summary(all))},
	}

	list := decree30.Table{Columns: []decree30.Column{
		{Title: "STT", Width: 11, Center: true},
		{Title: "Nội dung", Width: 66},
		{Title: "Chủ trì", Width: 36},
		{Title: "Hạn", Width: 23, Center: true},
		{Title: "Tình trạng", Width: 32},
	}}
	if t.Reports != nil {
		list.Columns[1].Width = 48
		list.Columns[2].Width = 30
		list.Columns[4] = decree30.Column{Title: "Tình trạng và báo cáo gần nhất", Width: 56}
	}

	for i, e := range all {
		list.Rows = append(list.Rows, []string{
			strconv.Itoa(i + 1),
			e.Description,
			e.Assignee.Label(),
			datefmt.Day(e.Due),
			e.state,
		})
	}

	if len(all) > 0 {
		out.Body = append(out.Body, list)
	}

	if t.RestrictedCount > 0 {
		out.Body = append(out.Body, decree30.Paragraph(fmt.Sprintf("Danh mục không gồm %d việc thuộc nội dung có thành phần hạn chế.",
			t.RestrictedCount)))
	}

	return out
}

// reportText returns the text that follows a task's status in the document.
func (t TaskList) reportText(id task.ID) string {
	step, reported := t.Reports[id]
	switch {
	case t.Reports == nil:
		return ""
	case !reported:
		return ". Chưa có nội dung báo cáo."
	}

	words := strings.Fields(cmp.Or(step.Text, "gửi bằng tệp đính kèm."))
	if len(words) > maxReportWords {
		words = append(words[:maxReportWords], "… (xem tiếp trong ứng dụng)")
	}

	day := datefmt.Date(step.At.In(workday.VietnamTimeZone))
	if doneAt := step.Entry.At; !doneAt.IsZero() {
		day += " (do người khác ghi thay; hoàn thành ngày " + datefmt.Date(doneAt.In(workday.VietnamTimeZone)) + ")"
	}

	return ". Báo cáo ngày " + day + ": " + strings.Join(words, " ")
}

// maxReportWords keeps a row of the table well within one page.
const maxReportWords = 120

var tasksColumns = []string{
	"STT", "Nội dung", "Chủ trì", "Đơn vị", "Phối hợp", "Người giao", "Ngày giao", "Hạn", "Tình trạng", "Theo văn bản",
}

// XLSX writes the list as a workbook. No cell is treated as a formula.
func (t TaskList) XLSX(w io.Writer) error {
	out := newWorkbook("Nhiệm vụ", 5, 40, 18, 18, 20, 18, 12, 12, 22, 22)
	all := t.rows()
	out.addTitles("DANH MỤC NHIỆM VỤ", t.summary(all))
	out.addHeader(tasksColumns)

	for i, e := range all {
		var helpers []string
		for _, p := range e.Helpers {
			helpers = append(helpers, p.Label())
		}

		due, _ := time.Parse(time.DateOnly, e.Due) // zero if the task has no deadline
		out.addRow(
			i+1,
			e.Description,
			e.Assignee.Name,
			e.Assignee.Unit,
			strings.Join(helpers, "; "),
			e.Assigner.Name,
			e.AssignedAt.In(workday.VietnamTimeZone),
			due,
			e.state,
			e.Source.Title,
		)
	}

	if err := out.write(w); err != nil {
		return fmt.Errorf("task list: %w", err)
	}

	return nil
}
