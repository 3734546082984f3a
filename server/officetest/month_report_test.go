package officetest

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// secondSecretary runs the small meetings and two more polls. The first secretary takes part in none of them. helper
// is a secretary of the small meetings too, but has no role in the room.
const secondSecretary, helper = "second", "helper"

// smallMeetings took place on every third day from 5 March, and were written up in April.
// The last one has only a restricted item.
var smallMeetings = []string{
	"Họp giao ban lãnh đạo Ủy ban nhân dân xã",
	"Họp về giải phóng mặt bằng tuyến đường liên thôn Đông - Đoài",
	"Họp Ban Chỉ đạo phòng, chống dịch bệnh",
	"Làm việc với Hợp tác xã nông nghiệp Tân Minh về kế hoạch sản xuất vụ hè thu",
	"Họp giao ban với trưởng các thôn",
	"Họp xét duyệt hộ nghèo, hộ cận nghèo",
	"Họp về tiến độ giải ngân vốn đầu tư công quý I",
	"Họp chuẩn bị lễ hội truyền thống",
	"Họp xem xét kỷ luật công chức địa chính",
}

// reportOnMonth fills up the month, and reads the report that the first secretary makes in April. [H90] [H91]
func (m *month) reportOnMonth() {
	second := roster.Person{ID: secondSecretary, Name: "Đinh Thị Mai", Position: "Chuyên viên"}.WithRoles(roster.Secretary)
	for _, p := range []roster.Person{second, {ID: helper, Name: "Vũ Văn Nam", Position: "Chuyên viên"}} {
		m.call(secretary, http.MethodPost, "/v1/people", protocol.CreatePersonRequest{Person: p, PIN: servertest.PIN}, nil)
	}

	m.setTime(march(22, 9, 0))
	m.holdPollOnPaper("rules", "Dự thảo Quy chế quản lý, sử dụng tài sản công của Ủy ban nhân dân xã", 5)
	m.holdPollOnPaper("market", "Phương án sắp xếp chợ trung tâm", 2)

	m.setTime(date(time.April, 1, 8, 0))
	for i := range smallMeetings {
		m.writeUpSmallMeeting(i)
	}

	m.setTime(date(time.April, 6, 8, 0))
	m.announceMeeting("april", date(time.April, 9, 8, 0))
	m.announceMeeting("may", date(time.May, 7, 8, 0))

	const path = "/v1/statistics/report?from=2027-03-01&until=2027-03-31&format="
	var exported []byte
	m.call(secretary, http.MethodGet, path+"pdf", nil, &exported)
	body, _, _ := strings.Cut(m.textOf(exported), " Phụ lục CÁCH TÍNH SỐ LIỆU ")
	m.compare("report", body)
	if pages := bytes.Count(exported, []byte("/Type /Page\n")); pages != 3 {
		m.t.Errorf("the report has %d pages, want two and the annex", pages)
	}

	if dir := os.Getenv("PHONGHOP_PAPERS"); dir != "" {
		var docx []byte
		m.call(secretary, http.MethodGet, path+"docx", nil, &docx)
		name := filepath.Join(dir, "month-"+m.name)
		m.must(errors.Join(os.WriteFile(name+".pdf", exported, 0o600), os.WriteFile(name+".docx", docx, 0o600)))
	}

	m.checkAddedReport(m.textOf(exported))
	m.expectNotAllowed(chair, http.MethodGet, path+"pdf", nil)
	m.expectNotAllowed(chair, http.MethodGet, path+"docx", nil)
	m.call(chair, http.MethodGet, path+"xlsx", nil, &exported)
}

func (m *month) announceMeeting(id string, starts time.Time) {
	m.send(secretary, id,
		meeting.Create{Description: meeting.Description{Title: "Phiên họp thường kỳ", Starts: starts.UTC(), Body: official.CommitteeBody}},
		meeting.AddItem{ID: "report", Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: "Tình hình kinh tế - xã hội"}},
		meeting.Publish{})
}

// checkAddedReport checks that the report that is added to the committee's session has the figures of the exported one, and
// that a meeting's secretary without a role in the room cannot make it.
func (m *month) checkAddedReport(exported string) {
	ref := meeting.OfficialRef{Type: official.Report, Key: "march"}
	path := func(id, step string) string {
		return "/v1/meetings/" + id + "/official/report/" + step + "?key=" + ref.Key
	}
	settings := protocol.ConfigureOfficial{Version: 1, Settings: official.Settings{
		Subject:    protocol.StatisticsSubject,
		Statistics: org.Period{From: "2027-03-01", Until: "2027-03-31"},
	}}

	m.expectNotAllowed(helper, http.MethodPut, path("small-0", "settings"), settings)
	m.call(secondSecretary, http.MethodPut, path("small-0", "settings"), settings, nil)
	m.expectNotAllowed(helper, http.MethodGet, path("small-0", "draft")+"&page=1&width=800", nil)
	m.expectNotAllowed(helper, http.MethodPost, path("small-0", "submit"), protocol.SubmitOfficial{Version: 1})

	var status protocol.OfficialStatus
	var pdf []byte
	m.call(secretary, http.MethodPut, path(sessionID, "settings"), settings, nil)
	m.call(secretary, http.MethodPost, path(sessionID, "submit"), protocol.SubmitOfficial{Version: 1}, &status)
	file := "/v1/meetings/" + sessionID + "/items/" + string(ref.RouteItem()) + "/documents/" + status.Document.Latest().File.Hash
	m.call(secretary, http.MethodGet, file, nil, &pdf)

	body := func(text string) string { return text[strings.Index(text, "BÁO CÁO"):strings.Index(text, "./.")] }
	if got := m.textOf(pdf); body(got) != body(exported) {
		m.t.Errorf("the added report differs from the exported one:\n%s", got)
	}
}

func (m *month) expectNotAllowed(who meeting.PersonID, method, path string, request any) {
	m.t.Helper()
	var response []byte
	err := m.as(who).Call(m.t.Context(), method, path, request, &response)
	if err == nil || !strings.Contains(err.Error(), string(meeting.NotAllowed)) {
		m.t.Errorf("%s %s by %s: %v", method, path, who, err)
	}
}

// holdPollOnPaper asks the six members, of whom the first few answer and agree. The others are not awaited.
func (m *month) holdPollOnPaper(id, title string, answers int) {
	m.send(secondSecretary, id,
		meeting.Create{Description: meeting.Description{Title: title, Purpose: meeting.ForOpinions, Body: official.CommitteeBody}},
		meeting.PlanConsultation{Title: title, Questions: []string{"Thông qua dự thảo"}, Workdays: 3},
		meeting.SubmitConsultation{},
		meeting.SendConsultation{Entered: by(entry.Paper), Submission: 1, OnPaperBy: chair})
	for _, who := range sixMembers[:answers] {
		ballots := []poll.Ballot{{Marks: []int{inFavour}}}
		m.send(secondSecretary, id, meeting.AnswerConsultation{Entered: by(entry.Paper), Person: who, Ballots: ballots})
	}
	for _, who := range sixMembers[answers:] {
		m.send(secondSecretary, id, meeting.RemoveParticipant{Person: who})
	}

	m.send(secondSecretary, id, meeting.CloseConsultation{})
}

// writeUpSmallMeeting enters the nth of smallMeetings, at which the deputy gave one task.
func (m *month) writeUpSmallMeeting(n int) {
	id := fmt.Sprint("small-", n)
	lead := []meeting.PersonID{finance, police, military, headOfOffice}[n%4]
	isRestricted := n == len(smallMeetings)-1
	day := meeting.SittingRecorded{
		Sitting:       1,
		Unnamed:       3 + 2*n,
		Started:       march(5+3*n, 7, 0).UTC(),
		Ended:         march(5+3*n, 17, 0).UTC(),
		IsTimeUnknown: true,
		Chairs:        []meeting.PersonID{deputy},
	}

	item := meeting.AddItem{ID: "item", Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: smallMeetings[n]}}
	if isRestricted {
		item.Restricted = true
		item.Audience = []meeting.PersonID{deputy, lead}
	}

	m.send(secondSecretary, id,
		meeting.Create{Description: meeting.Description{Title: smallMeetings[n], Starts: day.Started, Ends: day.Ended}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: deputy}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: lead}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: helper, Roles: []meeting.Role{meeting.Secretary}}},
		meeting.RecordSitting{Entered: by(entry.Paper), SittingRecorded: day, Closes: true},
		attended(1, lead),
		item)

	m.sendTask(secondSecretary, task.Assign{
		Ref:         task.Ref{Task: task.ID(id)},
		Description: "Báo cáo kết quả thực hiện",
		Due:         fmt.Sprintf("2027-04-%02d", 2+5*n/2),
		Assignee:    task.Party{Person: lead},
		Assigner:    task.Party{Person: deputy},
		Source:      task.Source{Meeting: id, Item: item.ID},
	})
	if n%3 == 0 {
		m.sendTask(secondSecretary, task.Confirm{Ref: task.Ref{Task: task.ID(id)}})
	}
}
