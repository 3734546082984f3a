package generator

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/server/internal/officialdocs/decree30"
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
	s.BodyName = "Ủy ban nhân dân xã"
	s.UnitName = "Văn phòng"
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

	s.Months = []protocol.MonthFigures{{Month: "2027-01", MeetingFigures: january}, {Month: "2027-02", MeetingFigures: february}}
	s.Meetings = []protocol.MeetingStatistics{
		{Title: "Phiên họp thường kỳ tháng 1", Ended: time.Date(2027, 1, 20, 9, 0, 0, 0, time.UTC), MeetingFigures: january},
		{Title: "=Phiên họp tháng 2", Ended: time.Date(2027, 2, 23, 18, 0, 0, 0, time.UTC), MeetingFigures: february},
	}
	s.Votes = protocol.VoteCounts{Passed: 3, NotPassed: 1, Secret: 1}
	s.Opinions = protocol.VoteCounts{Passed: 1}
	s.Polls = []protocol.PollStatistics{
		{Title: "Kế hoạch cải cách hành chính", Ended: s.Meetings[0].Ended, Replies: protocol.Replies{Asked: 3, Answered: 2}},
	}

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
	if strings.ContainsAny(text, "%") || strings.Contains(text, "Cách tính") || strings.Contains(text, "CHỦ TỌA") {
		t.Errorf("the empty report has shares, methods or a chair:\n%s", text)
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
	s.People = []protocol.PersonFigures{{Name: "Trần Thị An", Unrecorded: 1}}
	s.UnitTotal = protocol.UnitFigures{TasksOpen: 4, TasksUndated: 1}
	s.Units = []protocol.UnitFigures{s.UnitTotal}

	text := plainText(s.Document())
	if strings.Contains(text, "%") || strings.Contains(text, "0 phút") || strings.Contains(text, s.Requester) {
		t.Errorf("the report has a share, a length or the requester:\n%s", text)
	}

	for _, reason := range []string{
		"8/9 lượt thành viên chưa được điểm danh",
		"Chưa tính tỷ lệ đúng hạn",
		"1 phiên họp không ghi được thời gian",
		"toàn cơ quan",
	} {
		if !strings.Contains(text, reason) {
			t.Errorf("the report lacks %q", reason)
		}
	}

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
		"Phiên họp":      "2|=Phiên họp tháng 2|24/02/2027|1|120",
		"Dự họp":         "3|Lê Quốc Bình|Chỉ huy trưởng Ban Chỉ huy quân sự|3|1|0|1|1|0|33.3%",
		"Phát biểu":      "2|Vũ Thị Mời|Trưởng thôn|1|5",
		"Biểu quyết":     "2|Trần Thị An|Phó Chủ tịch|3|1|0|0",
		"Lấy ý kiến":     "1|Nguyễn Văn Hùng|Chủ tịch UBND xã|1|0|0|0",
		"Tài liệu":       "2|Chưa ghi đơn vị|3|0|0.0%",
		"Nhiệm vụ":       "1|Phòng Kinh tế|8|4|1|0|1|2|66.7%",
		"Đợt lấy ý kiến": "1|Kế hoạch cải cách hành chính|20/01/2027|3|2",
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

func TestRunningPeriodEndsOnTheDayOfTheReport(t *testing.T) {
	var s Statistics
	s.From = "2027-01-01"
	s.Until = "2027-12-31"
	s.At = time.Date(2027, 2, 3, 8, 0, 0, 0, time.UTC)
	s.Office.Zone = time.UTC
	if got := s.periodText(); got != "từ ngày 01/01/2027 đến ngày 03/02/2027" {
		t.Error(got)
	}
}
