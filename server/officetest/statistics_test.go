package officetest

import (
	"bytes"
	"net/http"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30/decree30test"
	"phonghop/shared/protocol"
)

// reportOnQuarter checks the statistics against the earlier steps, and reads the report.
func reportOnQuarter(o *office) (check func()) {
	const quarter = "from=2027-01-01&until=2027-03-31&body=" + committee
	o.setTime(date(time.March, 30, 8, 0))
	return func() {
		var got, forMember protocol.Statistics
		o.call(chair, http.MethodGet, "/v1/statistics?"+quarter, nil, &got)
		got.Total.Minutes = (got.Total.Minutes + 5) / 10 * 10 // the server's clock runs on between the commands

		want := (protocol.MeetingFigures{
			Meetings:             3,
			Sittings:             3,
			Minutes:              360,
			TimedMeetings:        3,
			Speeches:             3,
			MeetingsWithSpeeches: 3,
			Expected:             15,
			Attended:             14,
			Pages:                30,
			PagesNotPrinted:      140,
		})
		if got.Total != want {
			o.t.Errorf("totals: %+v, want %+v", got.Total, want)
		}

		if want := (protocol.UnitFigures{
			Documents:     3,
			LateDocuments: 1,
			TasksOnTime:   1,
			TasksLate:     1,
			TasksOpen:     1,
		}); got.UnitTotal != want || got.RestrictedItems != 3 {
			o.t.Errorf("%d restricted items and %+v, want 3 and %+v", got.RestrictedItems, got.UnitTotal, want)
		}

		var all protocol.Statistics // without the member who left before answering
		o.call(chair, http.MethodGet, "/v1/statistics?from=2027-03-22&until=2027-03-22", nil, &all)
		if all.Opinions.Passed != 1 || len(all.People) != len(members)-1 ||
			all.People[2].Opinions != (protocol.BallotCounts{Against: 1}) {
			o.t.Errorf("written opinions: %+v", all)
		}

		o.call(police, http.MethodGet, "/v1/statistics?"+quarter, nil, &forMember)
		if len(forMember.People) > 0 {
			o.t.Errorf("an ordinary member gets figures: %+v", forMember)
		}

		var docx, pdf, xlsx []byte
		for format, file := range map[string]*[]byte{"docx": &docx, "pdf": &pdf, "xlsx": &xlsx} {
			o.call(secretary, http.MethodGet, "/v1/statistics/report?format="+format+"&"+quarter, nil, file)
		}

		if !bytes.HasPrefix(pdf, []byte("%PDF")) || !bytes.Contains(xlsx, []byte("xl/workbook.xml")) {
			o.t.Error("the PDF or the workbook has the wrong format")
		}

		text := decree30test.DOCXText(o.t, docx)
		for _, want := range []string{
			"XÃ TÂN MINH",
			"quý I năm 2027 của ",
			"dự họp 14/15 lượt",
			"03 vấn đề được biểu quyết công khai",
		} {
			if !strings.Contains(text, want) {
				o.t.Errorf("the report lacks %q:\n%s", want, text)
			}
		}
	}
}
