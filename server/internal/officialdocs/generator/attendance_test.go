package generator

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

func sampleAttendance(t *testing.T) Attendance {
	data := sampleMeeting(t)
	return data.Attendance(data.Meeting.Sittings[0])
}

func TestAttendanceListAsAWorkbook(t *testing.T) {
	var out bytes.Buffer
	if err := sampleAttendance(t).XLSX(&out); err != nil {
		t.Fatal(err)
	}

	f, err := excelize.OpenReader(&out)
	if err != nil {
		t.Fatal(err)
	}

	rows, err := f.GetRows("Điểm danh")
	if err != nil {
		t.Fatal(err)
	}

	var all []string
	for _, r := range rows {
		all = append(all, strings.Join(r, "|"))
	}

	got := strings.Join(all, "\n")
	for _, want := range []string{
		"Khi khai mạc có 1/4 thành viên có mặt (cần ít nhất 3 thành viên); đến 08 giờ 43 có 3/4 thành viên, đủ điều kiện",
		"1|Nguyễn Văn Minh|Chủ tịch|07:52",
		"2|Trần Thị An|Phó Chủ tịch|08:43||Đến muộn; Dự một phần qua điện thoại",
		"3|Lê Quốc Bình|Giám đốc Sở Tài chính|08:17|11:00|Đến muộn; Ra 09:00, vào 09:30",
		"4|Phạm Thị Chi|Giám đốc Sở Nội vụ|||Vắng có lý do: Đi công tác",
		"5|=Hoàng Thay|Phó Giám đốc|07:55||Dự thay Phạm Thị Chi",
		"6|Vũ Thị Mời|Chủ tịch phường Lam Sơn|08:43|10:30|Đại biểu mời; Nội dung 1: vào 08:43, ra 09:05; Nội dung 2: vào 10:00, ra 10:30",
		"7|Đỗ Văn Chờ|Phó Giám đốc|||Đại biểu mời; Nội dung 1: được mời lúc 08:40",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("the workbook lacks %q:\n%s", want, got)
		}
	}

	if strings.Contains(got, "Màn hình") {
		t.Error("the room's screen is a person")
	}
	if formula, err := f.GetCellFormula("Điểm danh", "B12"); err != nil || formula != "" {
		t.Errorf("a name is the formula %q, %v", formula, err)
	}
}

func TestAttendanceListPDF(t *testing.T) {
	var out, again bytes.Buffer
	if err := sampleAttendance(t).PDF(&out); err != nil {
		t.Fatal(err)
	}
	if err := sampleAttendance(t).PDF(&again); err != nil || !bytes.Equal(out.Bytes(), again.Bytes()) {
		t.Errorf("the same list gives other bytes: %v", err)
	}

	if dir := os.Getenv("PHONGHOP_PAPERS"); dir != "" {
		if err := os.WriteFile(dir+"/attendance.pdf", out.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}
