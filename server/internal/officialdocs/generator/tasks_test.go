package generator

import (
	"bytes"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// sampleTasks returns tasks in every state, as of a Wednesday.
func sampleTasks() TaskList {
	now := time.Date(2027, 3, 10, 9, 0, 0, 0, workday.VietnamTimeZone)
	x := func(what, due string, state task.State) task.Task {
		return task.Task{
			ID:          task.ID(what),
			Description: what,
			Due:         due,
			State:       state,
			AssignedAt:  now.AddDate(0, -1, 0),
			Assigner:    task.Party{Name: "Nguyễn Văn Minh"},
			Assignee:    task.Party{Name: "Lê Quốc Bình", Unit: "Sở Tài chính"},
			Source:      task.Source{Title: "Thông báo kết luận số 45/TB-VP"},
		}
	}

	wished := x(
		"Xây dựng kế hoạch đầu tư công trung hạn giai đoạn 2026-2030, trình Ủy ban nhân dân thành phố xem xét",
		"2027-03-12",
		task.Accepted,
	)

	wished.Extension = task.RequestToAssigner{ID: "w", Due: "2027-03-26"}
	wished.Helpers = []task.Party{{Name: "Sở Nội vụ", Unit: "Sở Nội vụ"}}
	return TaskList{
		Office: MeetingData{Office: sampleOffice(official.City, "Hải Lam"), Zone: workday.VietnamTimeZone},
		Now:    now,
		All: []task.Task{
			x("Rà soát quỹ đất", "2027-02-26", task.Confirmed),
			x("=Tham mưu văn bản", "", task.Open),
			wished,
			x("Hoàn thiện phương án sắp xếp trụ sở làm việc của các cơ quan, đơn vị", "2027-03-05", task.Accepted),
			x("Báo cáo tiến độ giải ngân", "2027-03-04", task.Submitted),
			x("Tổ chức lễ công bố", "2027-03-01", task.Withdrawn),
		},
	}
}

func TestTasksAsAWorkbook(t *testing.T) {
	var out bytes.Buffer
	if err := sampleTasks().XLSX(&out); err != nil {
		t.Fatal(err)
	}

	f, err := excelize.OpenReader(&out)
	if err != nil {
		t.Fatal(err)
	}

	rows, err := f.GetRows("Nhiệm vụ")
	if err != nil {
		t.Fatal(err)
	}

	var all []string
	for _, r := range rows {
		all = append(all, strings.Join(r, "|"))
	}

	got := strings.Join(all, "\n")
	last := -1
	for _, want := range []string{
		"có 4 việc chưa kết thúc, trong đó 1 việc quá hạn và 1 việc đã báo cáo hoàn thành, chờ xác nhận. Ngoài ra, 2 việc đã kết thúc.",
		"1|Hoàn thiện phương án", "05/03/2027|Quá hạn 3 ngày làm việc|",
		"2|Báo cáo tiến độ giải ngân|Lê Quốc Bình|Sở Tài chính||Nguyễn Văn Minh|10/02/2027|04/03/2027|Đã báo cáo hoàn thành, chờ xác nhận|Thông báo kết luận số 45/TB-VP",
		"3|Xây dựng kế hoạch", "|Sở Nội vụ|", "|12/03/2027|Đang thực hiện; xin gia hạn đến 26/03/2027|",
		"4|=Tham mưu văn bản", "||Đang thực hiện|",
		"5|Rà soát quỹ đất", "|Đã hoàn thành|", "6|Tổ chức", "|Không thực hiện nữa|",
	} {
		at := strings.Index(got, want)
		if at <= last {
			t.Errorf("the workbook lacks %q there:\n%s", want, got)
		}
		last = at
	}

	if formula, err := f.GetCellFormula("Nhiệm vụ", "B8"); err != nil || formula != "" {
		t.Errorf("what is to be done is the formula %q, %v", formula, err)
	}
}

func TestTaskListPDF(t *testing.T) {
	list := sampleTasks()
	list.Reports = map[task.ID]task.HistoryStep{list.All[3].ID: {At: list.Now, Text: strings.Repeat("Đã khảo sát 12 trụ sở. ", 30)}}

	var out, again bytes.Buffer
	if err := list.Document().PDF(&out); err != nil {
		t.Fatal(err)
	}
	if err := list.Document().PDF(&again); err != nil || !bytes.Equal(out.Bytes(), again.Bytes()) {
		t.Errorf("the same list gives other bytes: %v", err)
	}

	if dir := os.Getenv("PHONGHOP_PAPERS"); dir != "" {
		if err := os.WriteFile(dir+"/tasks.pdf", out.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func TestReportThatIsOnlyAFile(t *testing.T) {
	list := sampleTasks()
	list.Reports = map[task.ID]task.HistoryStep{"t": {At: list.Now, Files: []task.File{{Name: "a.pdf"}}}}
	if got := list.reportText("t"); got != ". Báo cáo ngày 10/03/2027: gửi bằng tệp đính kèm." {
		t.Error(got)
	}
}

func TestSubmittedTasksAreCountedAmongTheOpenOnes(t *testing.T) {
	list := sampleTasks()
	list.All = slices.DeleteFunc(list.All, func(x task.Task) bool { return x.State != task.Submitted })
	if got := list.summary(list.rows()); !strings.Contains(got, "có 1 việc chưa kết thúc, trong đó 1 việc đã báo cáo") {
		t.Error(got)
	}
}

func TestGroupIsOneRowOfTheDocument(t *testing.T) {
	list := sampleTasks()
	list.All = nil
	for i, state := range []task.State{task.Submitted, task.Confirmed, task.Open, task.Withdrawn, task.Accepted} {
		name := "Thôn " + strconv.Itoa(i+1)
		member := task.Task{ID: task.ID(name), Group: "g", Due: "2027-03-09", State: state, Assignee: task.Party{Name: name}}
		list.All = append(list.All, member)
	}

	body := list.Document().Body
	want := [][]string{{"1", "", "4 đơn vị, cá nhân", "09/03/2027", "Quá hạn 1 ngày làm việc. 2/4 đã nộp. Chưa nộp: Thôn 3; Thôn 5."}}
	if got := body[1].(decree30.Table).Rows; !reflect.DeepEqual(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}
