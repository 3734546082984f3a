package officetest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

const untidySessionID, untidyPollID = "untidy", "untidy-poll"

// untidyGuests are in the order in which they were imported.
var untidyGuests = []struct {
	roster.Person
	sector roster.Sector
}{
	{roster.Person{ID: "militia", Name: "Vi Văn Lực", Position: "Trung đội trưởng dân quân"}, roster.DepartmentSector},
	{roster.Person{ID: "east", Name: "Bùi Văn Tâm", Position: "Trưởng thôn Đông"}, roster.HamletSector},
	{roster.Person{ID: "west", Name: "Hà Thị Sen", Position: "Trưởng thôn Tây"}, roster.HamletSector},
	{roster.Person{ID: "director", Name: "Mai Văn Phú", Position: "Giám đốc", Unit: "Công ty An Phú"}, roster.PrivateSector},
	{roster.Person{ID: "inspector", Name: "Tạ Văn Minh", Position: "Thanh tra viên", Unit: "Thanh tra tỉnh"}, roster.DepartmentSector},
	{roster.Person{ID: "front", Name: "Đinh Thị Nga", Position: "CT", Unit: "Ủy ban MTTQ Việt Nam xã"}, roster.FrontSector},
	{roster.Person{ID: "council", Name: "Cao Văn Đức", Position: "PCT", Unit: "HĐND xã Tân Minh"}, roster.CouncilSector},
	{roster.Person{ID: "party", Name: "Nguyễn Văn Quang", Position: "Bí thư Đảng ủy, Chủ tịch HĐND xã"}, roster.PartySector},
}

// TestUntidyCommune confirms an untidy staff list once, and compares the whole text of each document with testdata/month.
func TestUntidyCommune(t *testing.T) {
	prereq.RequirePrograms(t, "pdftotext")
	m := &month{name: "all", users: sixMembers, office: startOffice(t, march(1, 7, 0), openCommune)}
	m.setUpCommune()
	m.confirmUntidyStaff()

	m.callUntidySession()
	m.users = nil // the head of the office approves the invitation on paper
	m.issue(untidySessionID, official.Invitation, headOfOffice)
	m.users = sixMembers

	m.holdUntidySession()
	m.stateAbsenceReason()
	m.issue(untidySessionID, official.Minutes, chair)

	m.sendTask(secretary, task.Assign{
		Ref:         task.Ref{Task: "health"},
		Description: untidyTask,
		Due:         "2027-03-12",
		Assignee:    task.Party{Person: "doctor"},
		Helpers:     []task.Party{{Person: "militia"}},
		Assigner:    task.Party{Person: chair},
		Source:      task.Source{Meeting: untidySessionID, Item: "road", Conclusion: 1},
	})
	m.issue(untidySessionID, official.Notice, chair)
	m.expectNoticeReaders("doctor", "nurse", "party", "party-deputy", "council")

	m.holdUntidyPoll()
}

func (m *month) confirmUntidyStaff() {
	confirm := roster.ConfirmPrecedence{People: []roster.PersonSector{
		{Person: chair, Sector: roster.CommitteeSector},
		{Person: deputy, Sector: roster.CommitteeSector},
	}}
	for _, who := range []meeting.PersonID{police, military, finance, headOfOffice, secretary} {
		confirm.People = append(confirm.People, roster.PersonSector{Person: who, Sector: roster.DepartmentSector})
	}

	add := func(p roster.Person) {
		m.call(secretary, http.MethodPost, "/v1/people", protocol.CreatePersonRequest{Person: p, PIN: servertest.PIN}, nil)
	}
	for i, g := range untidyGuests {
		g.Order = 20 + i
		g.Honorific = roster.Sir
		add(g.Person)
		confirm.People = append(confirm.People, roster.PersonSector{Person: g.ID, Sector: g.sector})
	}

	confirm.Titles = []roster.WrittenTitle{
		{Position: org.Position{Person: chair, Title: "Chủ tịch"}, Title: "Chủ tịch UBND xã"},
		{Position: org.Position{Person: deputy, Title: "Phó Chủ tịch"}, Title: "Phó Chủ tịch UBND xã"},
		{Position: org.Position{Person: headOfOffice, Title: "Chánh Văn phòng"}, Title: "Chánh Văn phòng HĐND và UBND xã"},
		{Position: org.Position{Person: secretary, Title: "Chuyên viên"}, Title: "Chuyên viên Văn phòng HĐND và UBND xã"},
		{Position: m.positionOf("front", "CT", "Ủy ban MTTQ Việt Nam xã"), Title: "Chủ tịch"},
		{Position: org.Position{Person: "council", Title: "PCT", Unit: official.CouncilUnit}, Title: "Phó Chủ tịch"},
	}

	add(roster.Person{ID: "party-deputy", Name: "Lý Thị Hà", Position: "Phó Bí thư", Unit: "Đảng ủy xã"})
	group := func(id roster.GroupID, name string, people ...meeting.PersonID) roster.Group {
		g := roster.Group{ID: id, Name: name, IsOfficial: true}
		for _, who := range people {
			g.Members = append(g.Members, roster.GroupMember{Person: who})
		}
		return g
	}

	confirm.People = append(confirm.People, roster.PersonSector{Person: "party-deputy", Sector: roster.PartySector})
	confirm.Groups = []roster.Group{
		group("party", "Thường trực Đảng ủy", "party", "party-deputy"),
		group("council", "Thường trực HĐND", "party", "council"),
		group("hamlets", "Trưởng các thôn", "east", "west"),
	}
	confirm.NoticeRecipients = []org.Recipient{{Group: "party", Note: "để báo cáo"}, {Group: "council", Note: "để báo cáo"}}
	m.call(secretary, http.MethodPut, "/v1/precedence", confirm, nil)

	add(roster.Person{ID: "doctor", Name: "Phan Thị Yến", Position: "Trạm trưởng", Unit: "Trạm Y tế xã", Sector: roster.DepartmentSector})
	add(roster.Person{ID: "nurse", Name: "Lò Thị Mai", Position: "Y sĩ", Unit: "Trạm Y tế xã", Sector: roster.DepartmentSector})
}

// positionOf returns a first position in a top-level unit, whose ID depends only on its name.
func (m *month) positionOf(who meeting.PersonID, title, unit string) org.Position {
	found, _, err := org.State{}.ResolveUnit([]string{unit})
	m.must(err)
	return org.Position{Person: who, Title: title, Unit: found.ID}
}

func (m *month) callUntidySession() {
	m.send(secretary, untidySessionID, meeting.Create{Description: meeting.Description{
		Title:  "Phiên họp thường kỳ tháng 3 năm 2027",
		Place:  "Phòng họp số 1",
		Starts: march(8, 8, 0).UTC(),
		Body:   official.CommitteeBody,
	}})
	for _, g := range untidyGuests {
		p := meeting.Participant{Person: g.ID, WholeMeetingGuest: true}
		if g.ID == "inspector" {
			p.Roles = []meeting.Role{meeting.Guest}
		}
		m.send(secretary, untidySessionID, meeting.SetParticipant{Participant: p})
	}

	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = roadQuestion
	m.send(secretary, untidySessionID,
		meeting.SetParticipant{Participant: meeting.Participant{Person: "party-deputy", WholeMeetingGuest: true}},
		meeting.AddItem{
			ID:      "road",
			Type:    meeting.ItemDecide,
			Details: meeting.ItemDetails{Title: road.title, Unit: "Phòng Kinh tế", Reporter: finance},
		},
		meeting.AddItem{
			ID:         "complaint",
			Type:       meeting.ItemDiscuss,
			Details:    meeting.ItemDetails{Title: "Đơn tố cáo cán bộ"},
			Restricted: true,
			Audience:   []meeting.PersonID{chair, secretary, police, "inspector"},
		},
		meeting.RequestSubmission{Item: "road", From: finance, Due: "2027-03-03"},
		meeting.RequestSubmission{Item: "complaint", From: police, Due: "2027-03-04"},
		meeting.PrepareVote{Item: "road", Vote: "vote", Plan: plan},
		meeting.Publish{})
	m.act(military, untidySessionID, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Đi tập huấn tại tỉnh"})

	issuing := official.Office{Level: official.Commune, HeadOfOffice: headOfOffice}.Propose(org.State{}).Bodies[0].Documents["invitation"]
	issuing.Phone = "0213 385 1234"
	settings := protocol.ConfigureOfficial{Version: 1, Settings: official.Settings{Issuing: issuing}}
	m.call(secretary, http.MethodPut, "/v1/meetings/"+untidySessionID+"/official/invitation/settings", settings, nil)
}

const untidyTask = "Giao Trạm Y tế xã bố trí điểm sơ cứu trong thời gian thi công, xong trước ngày 12/3/2027."

func (m *month) holdUntidySession() {
	present := []meeting.PersonID{deputy, police, finance, headOfOffice}
	for _, g := range untidyGuests {
		if g.ID != "inspector" {
			present = append(present, g.ID)
		}
	}

	m.setTime(march(8, 7, 55))
	m.send(secretary, untidySessionID, meeting.RecordPresence{People: present, As: attendance.Present})
	m.setTime(march(8, 8, 0))
	m.act(chair, untidySessionID, meeting.OpenSitting{}, meeting.SetItemState{Item: "road", To: meeting.Running})
	for n, x := range []turn{
		{speaker: finance, words: "Tuyến đường dài 2,4 km, dự toán 850 triệu đồng."},
		{speaker: "party", words: "Cần làm xong trước mùa mưa."},
		{speaker: "director", words: "Công ty hỗ trợ 50 tấn xi măng."},
	} {
		m.setTime(march(8, 8, 10+10*n))
		at := meeting.Placement{Speaker: x.speaker, At: m.now.UTC()}
		note := meeting.WriteNote{Item: "road", Note: secretariat.NoteID(fmt.Sprint(n)), Placement: at, Text: x.words}
		m.send(secretary, untidySessionID, note)
	}

	m.act(chair, untidySessionID, meeting.OpenVote{Item: "road", Vote: "vote"})
	for who, mark := range roadBallots {
		m.act(who, untidySessionID, meeting.CastVote{Item: "road", Vote: "vote", Ballot: poll.Ballot{Marks: []int{mark}}})
	}

	m.act(chair, untidySessionID, meeting.CloseVote{Item: "road", Vote: "vote"}, meeting.AnnounceVote{Item: "road", Vote: "vote"})
	m.send(secretary, untidySessionID, meeting.RecordConclusion{Item: "road", Text: untidyTask})
	m.setTime(march(8, 10, 0))
	m.act(chair, untidySessionID,
		meeting.SetItemState{Item: "complaint", To: meeting.Running},
		meeting.SetGuestPresence{Item: "complaint", People: []meeting.PersonID{"inspector"}, As: attendance.Present})
	m.setTime(march(8, 11, 0))
	m.act(chair, untidySessionID, meeting.SetItemState{Item: "complaint", To: meeting.Done}, meeting.Close{})
}

// stateAbsenceReason checks that the private reason is only proposed, and only to the secretary. She then adopts it.
func (m *month) stateAbsenceReason() {
	path := "/v1/meetings/" + untidySessionID + "/reports/minutes/text"
	var ofChair, ofSecretary protocol.OfficialText
	m.call(chair, http.MethodGet, path, nil, &ofChair)
	m.call(secretary, http.MethodGet, path, nil, &ofSecretary)
	if strings.Contains(fmt.Sprint(ofChair), "tập huấn") {
		m.t.Errorf("the draft has the private reason: %+v", ofChair)
	}

	for _, p := range ofSecretary.Passages {
		if p.WithReasons != "" {
			m.call(secretary, http.MethodPut, path, protocol.PassageChange{ID: p.ID, ETag: p.ETag, Text: p.WithReasons}, nil)
		}
	}
}

func (m *month) expectNoticeReaders(want ...meeting.PersonID) {
	issued, _ := m.state(secretary, untidySessionID).OfficialDocument(meeting.OfficialRef{Type: official.Notice}).InForce()
	for _, who := range want {
		if !slices.Contains(issued.Readers, who) {
			m.t.Errorf("the notice does not reach %s: %v", who, issued.Readers)
		}
		m.call(who, http.MethodGet, "/v1/meetings/"+untidySessionID+"/official/notice", nil, nil)
	}

	if slices.Contains(issued.Readers, "inspector") {
		m.t.Error("the notice reaches the guest of a restricted item")
	}
}

func (m *month) holdUntidyPoll() {
	m.setTime(pollSent)
	questions := []string{pollQuestion, "Bố trí 350 triệu đồng từ nguồn dự phòng"}
	m.send(secretary, untidyPollID,
		meeting.Create{Description: meeting.Description{Title: pollTitle, Purpose: meeting.ForOpinions, Body: official.CommitteeBody}},
		meeting.PlanConsultation{Title: pollTitle, Questions: questions, Workdays: 3},
		meeting.SubmitConsultation{})
	m.act(chair, untidyPollID, meeting.SendConsultation{Submission: 1})
	m.issue(untidyPollID, official.OpinionRequest, chair)

	m.setTime(pollAnswered)
	for i, who := range sixMembers {
		ballots := []poll.Ballot{{Marks: []int{pollAnswers[who]}, Remark: pollRemarks[who]}, {Marks: []int{inFavour}}}
		if i > 1 {
			ballots[1] = poll.Ballot{Marks: []int{against}, Remark: "Chưa cần thiết."}
		}
		m.act(who, untidyPollID, meeting.AnswerConsultation{Ballots: ballots})
	}

	m.send(secretary, untidyPollID, meeting.CloseConsultation{})
	m.issue(untidyPollID, official.OpinionSummary, chair)
}
