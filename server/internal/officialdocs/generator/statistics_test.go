package generator

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/decree30/decree30test"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

func emptyStatistics() Statistics {
	s := Statistics{
		Requester: "Đỗ Thị Lan",
		Office: MeetingData{
			Room:   "Ủy ban nhân dân xã Tân Minh",
			Office: sampleOffice(official.Commune, "Tân Minh"),
			Zone:   workday.VietnamTimeZone,
		},
	}

	s.Period = org.Period{From: "2027-01-01", Until: "2027-02-28"}
	s.At = time.Date(2027, 3, 2, 2, 5, 0, 0, time.UTC)
	return s
}

func sampleStatistics() Statistics {
	s := emptyStatistics()
	s.WholeOffice = true
	s.Cancelled = 1
	s.Unfinished = 1
	s.RestrictedItems = 2

	january := protocol.MeetingFigures{
		Meetings:        1,
		Sittings:        2,
		Minutes:         365,
		TimedMeetings:   1,
		Expected:        6,
		Attended:        5,
		Pages:           310,
		PagesNotPrinted: 1240,
	}

	february := protocol.MeetingFigures{
		Meetings:        1,
		Sittings:        1,
		Minutes:         120,
		TimedMeetings:   1,
		Expected:        3,
		Attended:        2,
		Pages:           20,
		PagesNotPrinted: 60,
	}

	s.Total = protocol.MeetingFigures{
		Meetings:             2,
		Sittings:             3,
		Minutes:              485,
		TimedMeetings:        2,
		MeetingsWithSpeeches: 1,
		Expected:             9,
		Attended:             7,
		Pages:                330,
		PagesNotPrinted:      1300,
	}

	s.Total.Excused = 1
	s.Bodies = []protocol.BodyFigures{{Name: "Ủy ban nhân dân xã Tân Minh", MeetingFigures: s.Total}}
	s.Months = []protocol.MonthFigures{{Month: "2027-01", MeetingFigures: january}, {Month: "2027-02", MeetingFigures: february}}
	s.Meetings = []protocol.MeetingStatistics{
		{Title: "Phiên họp thường kỳ tháng 1", Ended: time.Date(2027, 1, 20, 9, 0, 0, 0, time.UTC), MeetingFigures: january},
		{Title: "=Phiên họp tháng 2", Ended: time.Date(2027, 2, 23, 18, 0, 0, 0, time.UTC), MeetingFigures: february},
	}
	s.Votes = protocol.VoteCounts{Passed: 3, NotPassed: 1, Secret: 1}
	s.Meetings[0].Started = s.Meetings[0].Ended.AddDate(0, 0, -1)
	s.Meetings[0].Headcount = 14
	s.Opinions = protocol.VoteCounts{Passed: 2}
	s.Polls = []protocol.PollStatistics{{
		Title:     "Kế hoạch cải cách hành chính",
		Ended:     s.Meetings[0].Ended,
		Replies:   protocol.Replies{Asked: 3, Answered: 2},
		Questions: protocol.VoteCounts{Passed: 1},
	}}

	s.People = []protocol.PersonFigures{
		{
			Name:            "Nguyễn Văn Hùng",
			Position:        "Chủ tịch UBND xã",
			Sittings:        3,
			Attended:        3,
			Speeches:        4,
			SpeakingSeconds: 3720,
			Votes:           protocol.BallotCounts{For: 4},
			Opinions:        protocol.BallotCounts{For: 1},
		},
		{
			Name:     "Trần Thị An",
			Position: "Phó Chủ tịch",
			Sittings: 3,
			Attended: 3,
			Late:     1,
			Votes:    protocol.BallotCounts{For: 3, Against: 1},
			Opinions: protocol.BallotCounts{For: 1},
		},
		{
			Name:     "Lê Quốc Bình",
			Position: "Chỉ huy trưởng Ban Chỉ huy quân sự",
			Sittings: 3,
			Attended: 1,
			Excused:  1,
			Votes:    protocol.BallotCounts{Other: 1, NotCast: 3},
			Opinions: protocol.BallotCounts{NotCast: 1},
		},
		{Name: "Vũ Thị Mời", Position: "Trưởng thôn", Speeches: 1, SpeakingSeconds: 290},
	}

	s.Units = []protocol.UnitFigures{
		{Unit: "Phòng Kinh tế", Documents: 9, LateDocuments: 2, TasksOnTime: 4, TasksLate: 1, TasksOverdue: 1, TasksOpen: 2},
		{Documents: 3},
	}
	s.UnitTotal = s.Units[0]
	s.UnitTotal.Documents = 12

	return s
}

func sampleStatisticsReport() (decree30.Document, error) { return sampleStatistics().Document(), nil }

func TestStatisticsWithoutFiguresClaimNothing(t *testing.T) {
	s := emptyStatistics()
	s.Office.Room = "Phòng họp số 1"

	text := plainText(s.Document())
	if strings.ContainsAny(text, "%") || strings.Contains(text, "CHỦ TỌA") {
		t.Errorf("the empty report has shares or a chair:\n%s", text)
	}

	var out bytes.Buffer
	if err := s.XLSX(&out); err != nil {
		t.Error(err)
	}
}

func TestStatisticsComputeNothingFromWhatWasNotRecorded(t *testing.T) { // [H42]
	s := emptyStatistics()
	s.WholeOffice = true
	s.Total = protocol.MeetingFigures{Meetings: 1, Sittings: 1, Expected: 1, Attended: 1, Unrecorded: 8}
	s.Meetings = []protocol.MeetingStatistics{{Ended: s.At, MeetingFigures: s.Total}}
	s.Bodies = []protocol.BodyFigures{{MeetingFigures: s.Total}}
	s.UnitTotal = protocol.UnitFigures{TasksOpen: 4, TasksUndated: 1}
	s.Units = []protocol.UnitFigures{s.UnitTotal}

	text := plainText(s.Document())
	if strings.Contains(text, "%") || strings.Contains(text, "0 phút") || strings.Contains(text, s.Requester) {
		t.Errorf("the report has a share, a length or the requester:\n%s", text)
	}

	wantInDocument(t, text, true, "8/9 lượt chưa được điểm danh", "Cuộc họp có thành phần hạn chế")
	if got := fmt.Sprint(totalsRow("Cộng", s.Total)); got != "[Cộng 1 1 – – – 0 –]" {
		t.Errorf("the workbook's total is %s", got)
	}
}

func TestPercentIsZeroOrHundredOnlyIfExact(t *testing.T) {
	for in, want := range map[[2]int]string{
		{0, 7}:         "0%",
		{7, 7}:         "100%",
		{2, 3}:         "66,7%",
		{1, 2}:         "50%",
		{9999, 10_000}: "99,9%",
		{1, 10_000}:    "0,1%",
	} {
		if got := percentOf(in[0], in[1]).String(); got != want {
			t.Errorf("%d of %d is %s, want %s", in[0], in[1], got, want)
		}
	}
}

func TestStatisticsAsAWorkbook(t *testing.T) { // [H42]
	var out bytes.Buffer
	if err := sampleStatistics().XLSX(&out); err != nil {
		t.Fatal(err)
	}

	f, err := excelize.OpenReader(&out)
	if err != nil {
		t.Fatal(err)
	}

	for sheet, want := range map[string]string{
		"Tổng hợp":       "Cộng|2|3|485|9|7|330|1300",
		"Phiên họp":      "2|=Phiên họp tháng 2|24/02/2027|1|120|–",
		"Dự họp":         "3|Lê Quốc Bình|Chỉ huy trưởng Ban Chỉ huy quân sự|3|1|0|1|1|0|33.3%",
		"Phát biểu":      "2|Vũ Thị Mời|Trưởng thôn|1|5",
		"Biểu quyết":     "2|Trần Thị An|Phó Chủ tịch|3|1|0|0",
		"Lấy ý kiến":     "1|Nguyễn Văn Hùng|Chủ tịch UBND xã|1|0|0|0",
		"Tài liệu":       "2|Chưa ghi đơn vị|3|0|0.0%",
		"Nhiệm vụ":       "1|Phòng Kinh tế|8|4|1|0|1|2|66.7%",
		"Đợt lấy ý kiến": "1|Kế hoạch cải cách hành chính|20/01/2027|3|2|Thông qua",
	} {
		rows, err := f.GetRows(sheet)
		got := "\n"
		for _, r := range rows {
			got += strings.Join(r, "|") + "\n"
		}
		if err != nil || !strings.Contains(got, "\n"+want+"\n") {
			t.Errorf("sheet %s lacks the row %q: %v%s", sheet, want, err, got)
		}
	}
}

func TestWorkbookOfOwnMeetingsIsNotUnderTheOfficesName(t *testing.T) { // [H90]
	s := sampleStatistics()
	s.WholeOffice = false
	var out bytes.Buffer
	if err := s.XLSX(&out); err != nil {
		t.Fatal(err)
	}

	f, err := excelize.OpenReader(&out)
	if err != nil {
		t.Fatal(err)
	}

	for _, sheet := range f.GetSheetList() {
		owner, err := f.GetCellValue(sheet, "A2")
		if err != nil || !strings.Contains(owner, s.Requester) {
			t.Errorf("sheet %s is headed %q: %v", sheet, owner, err)
		}
	}
}

func TestPeriodIsNamedAsAClerkNamesIt(t *testing.T) { // [H91]
	for period, want := range map[org.Period]string{
		{From: "2027-02-01", Until: "2027-02-28"}: "tháng 02 năm 2027 như",
		{From: "2027-03-01", Until: "2027-03-31"}: "tháng 3 năm 2027 (tính đến ngày 02/03/2027) như",
		{From: "2026-10-01", Until: "2026-12-31"}: "quý IV năm 2026 như",
		{From: "2026-01-01", Until: "2026-06-30"}: "6 tháng đầu năm 2026 như",
		{From: "2026-01-01", Until: "2026-12-31"}: "năm 2026 như",
		{From: "2026-02-01", Until: "2026-04-30"}: "từ ngày 01/02/2026 đến ngày 30/04/2026 như",
		{From: "2027-02-15", Until: "2027-03-14"}: "từ ngày 15/02/2027 đến ngày 02/03/2027 như",
	} {
		s := emptyStatistics()
		s.Period = period
		wantInDocument(t, plainText(s.Document()), true, "nhiệm vụ "+want)
	}
}

func TestReportOnOneBodyOrUnitSaysSoInItsSubject(t *testing.T) { // [H90]
	s := sampleStatistics()
	s.BodyName = "Hội đồng nhân dân xã"
	s.UnitName = "Ban Pháp chế"
	wantInDocument(t, strings.Join(s.Document().Subject, " "), true, "của Hội đồng nhân dân xã", "do Ban Pháp chế")
}

// provinceStatistics returns the figures of an office that holds 30 meetings and 6 polls in each month, and has 25 departments.
func provinceStatistics(months int) Statistics {
	s := sampleStatistics()
	s.Office.Office = sampleOffice(official.Province, "Hải Lam")
	s.Period = org.Period{From: "2026-01-01", Until: org.DateOf(time.Date(2026, time.Month(months+1), 0, 0, 0, 0, 0, time.UTC))}
	s.Months = nil
	s.Meetings = nil
	s.Total.Meetings = 30 * months
	s.Bodies[0].Meetings = s.Total.Meetings

	for month := range months {
		figures := protocol.MeetingFigures{Meetings: 30, Expected: 40, Attended: 37}
		s.Months = append(s.Months, protocol.MonthFigures{Month: fmt.Sprintf("2026-%02d", month+1), MeetingFigures: figures})
		for day := range 30 {
			s.Meetings = append(s.Meetings, protocol.MeetingStatistics{
				Title:     "Họp nghe báo cáo tiến độ giải phóng mặt bằng các dự án trọng điểm trên địa bàn tỉnh",
				Ended:     time.Date(2026, time.Month(month+1), day+1, 3, 0, 0, 0, time.UTC),
				Headcount: 20 + day,
			})
		}
	}

	s.Polls = slices.Repeat(s.Polls, 6*months)
	s.Units = slices.Repeat([]protocol.UnitFigures{{Unit: "Sở Nông nghiệp và Môi trường", TasksOnTime: 9, TasksOpen: 3}}, 25)
	return s
}

func TestLongTablesMoveToAnAnnex(t *testing.T) { // [H91]
	for months, want := range map[int]string{1: "Các cuộc họp", 12: "Số cuộc họp theo tháng"} {
		report := provinceStatistics(months).Document()
		var pdf, docx bytes.Buffer
		pages, err := report.PDFWithPageCount(&pdf)
		if err != nil || pages > 6 || len(report.Annexes) != 2 {
			t.Fatalf("%d months: %d pages with %d annexes: %v", months, pages, len(report.Annexes), err)
		}

		if err := report.DOCX(&docx); err != nil {
			t.Fatal(err)
		}
		wantInDocument(t, decree30test.DOCXText(t, docx.Bytes()), true, "tại Phụ lục I,", "\n1. "+want+"\n", "\nPhụ lục II\n")

		if dir := os.Getenv("PHONGHOP_PAPERS"); dir != "" {
			if err := os.WriteFile(filepath.Join(dir, fmt.Sprint("province-", months, ".pdf")), pdf.Bytes(), 0o600); err != nil {
				t.Fatal(err)
			}
		}

		report.Annexes = nil
		if pages, err := report.PDFWithPageCount(io.Discard); err != nil || pages > maxReportPages {
			t.Errorf("%d months: %d pages before the annexes: %v", months, pages, err)
		}
	}
}
