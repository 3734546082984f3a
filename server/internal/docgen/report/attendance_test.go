package report

import (
	"bytes"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// sampleAttendance returns a sitting with every kind of attendance.
func sampleAttendance() Attendance {
	at := func(h, m int) time.Time { return time.Date(2026, 11, 24, h-7, m, 0, 0, time.UTC) }
	mark := func(as attendance.Presence, t time.Time) attendance.Entry { return attendance.Entry{As: as, At: t} }
	people := map[meeting.PersonID]meeting.Participant{}
	for i, p := range []meeting.Participant{
		{Person: "minh", Name: "Nguyễn Văn Minh", Position: "Chủ tịch", Member: true, Roles: []meeting.Role{meeting.Chair}},
		{Person: "an", Name: "Trần Thị An", Position: "Phó Chủ tịch", Member: true},
		{Person: "binh", Name: "Lê Quốc Bình", Position: "Giám đốc Sở Tài chính", Member: true},
		{Person: "chi", Name: "Phạm Thị Chi", Position: "Giám đốc Sở Nội vụ", Member: true},
		{Person: "thay", Name: "=Hoàng Thay", Position: "Phó Giám đốc", StandInFor: "chi"},
		{Person: "moi", Name: "Vũ Thị Mời", Position: "Chủ tịch phường Lam Sơn", Roles: []meeting.Role{meeting.Guest}},
		{Person: "cho", Name: "Đỗ Văn Chờ", Position: "Phó Giám đốc", Roles: []meeting.Role{meeting.Guest}},
		{Person: "man", Name: "Màn hình", Roles: []meeting.Role{meeting.Projector}},
	} {
		p.Order = i + 1
		people[p.Person] = p
	}
	return Attendance{Room: "Ủy ban nhân dân thành phố Hải Lam", Zone: workday.Zone,
		Meeting: meeting.State{Description: meeting.Description{Title: "Phiên họp thường kỳ tháng 11", Place: "Phòng họp số 1"}, People: people,
			Agenda: []meeting.ItemID{"a", "b"}, Items: map[meeting.ItemID]meeting.AgendaItem{
				"a": {ID: "a", Number: "2", Guests: attendance.Register{
					"moi": {mark(attendance.Called, at(8, 40)), mark(attendance.Present, at(8, 43)), mark(attendance.Left, at(9, 5))},
					"cho": {mark(attendance.Called, at(8, 40)), mark(attendance.Left, at(9, 5))}}},
				"b": {ID: "b", Number: "7a", Guests: attendance.Register{
					"moi": {mark(attendance.Present, at(10, 0)), mark(attendance.Left, at(10, 30)), mark(attendance.Present, at(14, 0))}}}},
			RSVPs: map[meeting.PersonID]meeting.RSVP{"chi": {Reply: meeting.StandsIn, Reason: "Đi công tác"}}},
		Sitting: meeting.Sitting{Started: at(8, 0), Ended: at(11, 30), Presided: []meeting.PersonID{"minh"},
			Quorum: attendance.Quorum{Members: 4, Present: 2, Needed: 3},
			Attendance: attendance.Register{"minh": {mark(attendance.Present, at(7, 52))}, "an": {mark(attendance.Phone, at(8, 0))},
				"binh": {mark(attendance.Present, at(8, 17)), mark(attendance.Left, at(9, 0)), mark(attendance.Present, at(9, 30)), mark(attendance.Left, at(11, 0))},
				"chi":  {mark(attendance.Absent, at(8, 5))},
				"thay": {mark(attendance.Present, at(7, 55))}}}}
}

func TestAttendanceListAsAWorkbook(t *testing.T) {
	var out bytes.Buffer
	if err := sampleAttendance().XLSX(&out); err != nil {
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
		"Khi khai mạc có 2/4 thành viên có mặt; cần ít nhất 3.",
		"1|Nguyễn Văn Minh|Chủ tịch|07:52",
		"2|Trần Thị An|Phó Chủ tịch|||Dự qua điện thoại",
		"3|Lê Quốc Bình|Giám đốc Sở Tài chính|08:17|11:00|Đến muộn; Ra 09:00, vào 09:30",
		"4|Phạm Thị Chi|Giám đốc Sở Nội vụ|||Vắng mặt có lý do",
		"5|=Hoàng Thay|Phó Giám đốc|07:55||Dự thay Phạm Thị Chi",
		"6|Vũ Thị Mời|Chủ tịch phường Lam Sơn|08:43|10:30|Nội dung 2: vào 08:43, ra 09:05; Nội dung 7a: vào 10:00, ra 10:30",
		"7|Đỗ Văn Chờ|Phó Giám đốc|||Nội dung 2: được mời lúc 08:40",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("the workbook lacks %q:\n%s", want, got)
		}
	}
	if strings.Contains(got, "công tác") {
		t.Error("why somebody is absent is for the secretaries")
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
	if err := sampleAttendance().PDF(&out); err != nil {
		t.Fatal(err)
	}
	if err := sampleAttendance().PDF(&again); err != nil || !bytes.Equal(out.Bytes(), again.Bytes()) {
		t.Errorf("the same list gives other bytes: %v", err)
	}
	if dir := os.Getenv("PHONGHOP_PAPERS"); dir != "" {
		if err := os.WriteFile(dir+"/attendance.pdf", out.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// A voter who never checked in appears in the list and the minutes, without an arrival time.
func TestVoterWithoutCheckInIsListed(t *testing.T) {
	s := sampleMeeting(t)
	sat := &s.Meeting.Sittings[0]
	voted := s.Meeting.Contents["a"].Votes[0]
	voted.Opened, voted.Closed, voted.Voted = sat.Started.Add(time.Hour), sat.Started.Add(2*time.Hour), meeting.NewPersonSet("binh", "chi", "minh")
	s.Meeting.Contents["a"].Votes[0] = voted
	sat.Attendance = attendance.Register{"binh": {{As: attendance.Present, At: sat.Started}, {As: attendance.Left, At: sat.Started.Add(time.Minute)}}}
	var got []string
	for _, a := range s.participations() {
		if a.present && a.Member && len(a.notes) > 0 {
			got = append(got, string(a.Person)+"("+strings.Join(a.notes, "; ")+")")
		} else if a.present && a.Member {
			got = append(got, string(a.Person))
		}
	}
	if want := "minh binh(vắng một lúc từ 08 giờ 01) chi"; strings.Join(got, " ") != want {
		t.Errorf("the minutes have %q, want %q", got, want)
	}
	list, got := s.sittingAttendance(0), nil
	for _, l := range list.rows()[:4] {
		got = append(got, l.arrived+"|"+l.left+"|"+l.note)
	}
	if want := "||Có mặt khi biểu quyết, ||, 08:00||Ra 08:01, sau đó vào lại, ||Có mặt khi biểu quyết"; strings.Join(got, ", ") != want {
		t.Errorf("the list has %q", got)
	}
}
