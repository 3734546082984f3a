package web_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// The test server looks for e-mails to send when it starts.
func TestConsultationIsMailedOncePerOccasion(t *testing.T) { // [Y2]
	const id = "plan"
	r := servertest.New(t)
	f := &officialFixture{
		t:         t,
		room:      r,
		secretary: newSignedInDevice(t, r, servertest.Secretary),
		chair:     newSignedInDevice(t, r, servertest.Chair),
	}

	f.setAddresses()
	for _, cmd := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Kế hoạch", Purpose: meeting.ForOpinions}},
		meeting.PlanConsultation{Title: "Kế hoạch", Questions: []string{"Thông qua", "Bố trí kinh phí"}, Workdays: 2},
		meeting.SetParticipant{
			Participant: meeting.Participant{Person: servertest.Chair, Member: true, Roles: []meeting.Role{meeting.Chair}},
		},
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: true}},
		meeting.SubmitConsultation{},
	} {
		f.secretary.runCommand(id, cmd)
	}

	f.chair.runCommand(id, meeting.SendConsultation{Submission: 1})
	for _, path := range []string{"invitations", "calendar", "attendance", "reports/minutes.pdf", "reports/invitation.pdf"} {
		if code := f.secretary.callJSON("GET", "/v1/meetings/"+id+"/"+path, nil, nil); code != http.StatusNotFound {
			t.Errorf("%s: %d", path, code)
		}
	}

	delegate := newSignedInDevice(t, r, servertest.Delegate)
	response := httptest.NewRecorder()
	request := httptest.NewRequestWithContext(t.Context(), "POST", r.URL+"/v1/documents?name=a.pdf", http.NoBody)
	request.Header.Set("Authorization", "Bearer "+delegate.token)
	request.ContentLength = meeting.MaxPrivateShelfBytes + 1
	r.Handler().ServeHTTP(response, request)
	if !strings.Contains(response.Body.String(), protocol.CodeUploadLimit) {
		t.Errorf("a member who is asked has no daily upload limit: %d %s", response.Code, response.Body)
	}

	entry := func() protocol.MeetingSummary {
		return r.Services().Registry.Catalog().List(servertest.Delegate, meeting.ForOpinions)[0]
	}
	restartAt := func(at time.Time) {
		r.Stop()
		r.AdvanceClock(at.Sub(r.Now()))
		r.Start()
	}

	restartAt(r.Now())
	f.wantEmails("chair", "delegate")
	f.chair.runCommand(id, meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}, {Marks: []int{0}}}})
	restartAt(r.Now())
	f.wantEmails("chair", "delegate")
	f.chair.runCommand(id, meeting.RemindConsulted{})
	restartAt(r.Now())
	f.wantEmails("chair", "delegate", "delegate")
	deadline := entry().Ends
	restartAt(deadline.Add(-time.Hour))
	f.wantEmails("chair", "delegate", "delegate", "delegate")
}

func TestBlankAnswerForm(t *testing.T) { // [Y6]
	r := servertest.New(t)
	r.AddOffice()
	secretary := newSignedInDevice(t, r, servertest.Secretary)
	chair := newSignedInDevice(t, r, servertest.Chair)

	const title = "Dự thảo Kế hoạch chuyển đổi số năm 2027"
	questions := []string{"Thông qua dự thảo Kế hoạch", "Bố trí 350 triệu đồng từ nguồn dự phòng"}
	for _, cmd := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: title, Purpose: meeting.ForOpinions}},
		meeting.PlanConsultation{Title: title, Questions: questions, Workdays: 2},
		meeting.SetParticipant{
			Participant: meeting.Participant{Person: servertest.Chair, Member: true, Roles: []meeting.Role{meeting.Chair}},
		},
		meeting.SubmitConsultation{},
	} {
		secretary.runCommand("plan", cmd)
	}

	const path = "/v1/meetings/plan/answer-form"
	secretary.expectError("GET", path, nil, http.StatusConflict, string(meeting.BadState))
	chair.runCommand("plan", meeting.SendConsultation{Submission: 1})
	chair.runCommand("plan", meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{1}, Remark: "Riêng tư"}, {Marks: []int{0}}}})
	newSignedInDevice(t, r, servertest.Delegate).expectError("GET", path, nil, http.StatusNotFound, protocol.CodeNotFound)

	for _, reader := range []*testDevice{secretary, chair} {
		text := pdfText(t, "blank answer form", reader.getPDF(path))
		if !strings.Contains(text, questions[1]) || strings.Count(text, "Không đồng ý") != 2 || strings.Contains(text, "Riêng tư") {
			t.Errorf("unexpected form:\n%s", text)
		}
	}
}

func TestPollOfRestrictedItemRevealsNothing(t *testing.T) { // [Y9]
	const id, secret = "poll", "bổ nhiệm"
	r := servertest.New(t)
	r.AddOffice()
	f := &officialFixture{t: t, room: r, meetingID: id}
	f.secretary = newSignedInDevice(t, r, servertest.Secretary)
	f.chair = newSignedInDevice(t, r, servertest.Chair)
	f.setAddresses()

	leader := meeting.Participant{Person: servertest.Chair, Member: true, Chairman: true, Roles: []meeting.Role{meeting.Chair}}
	for _, cmd := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Phiên họp"}},
		meeting.SetParticipant{Participant: leader},
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: true}},
		meeting.AddItem{
			ID:         "closed",
			Type:       meeting.ItemDecide,
			Details:    meeting.ItemDetails{Title: "Việc " + secret},
			Restricted: true,
			Audience:   []meeting.PersonID{servertest.Chair},
		},
		meeting.Publish{},
	} {
		f.secretary.runCommand(testMeetingID, cmd)
	}

	f.secretary.runCommand(id, meeting.Create{
		Description: meeting.Description{Purpose: meeting.ForOpinions},
		Subject:     meeting.Subject{Meeting: testMeetingID, Item: "closed"},
	})
	f.secretary.runCommand(id, meeting.PlanConsultation{Title: "Việc " + secret, Questions: []string{"Đồng ý " + secret}, Workdays: 1})
	f.secretary.runCommand(id, meeting.SubmitConsultation{})
	f.chair.runCommand(id, meeting.SendConsultation{Submission: 1})
	f.restart(true)
	f.wantEmails("chair")
	f.wantLastEmail("xem trong ứng dụng", secret)

	f.chair.runCommand(id, meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}}})
	f.chair.runCommand(id, meeting.CloseConsultation{})

	summary := meeting.OfficialRef{Type: official.OpinionSummary}
	v := f.step(f.secretary, summary, "/submit", protocol.SubmitOfficial{Version: 1})
	v = f.step(f.chair, summary, "/approve", protocol.OfficialFile{Version: 1, Hash: v.File.Hash})
	if to := v.Issuing.Recipients; len(to) != 1 || !to[0].Participants {
		t.Errorf("the summary goes to %+v", to)
	}

	lists := []string{"/v1/meetings", protocol.GetNumberRegister.At().Query("year", protocol.AllYears).Path}
	for reader, paths := range map[*testDevice][]string{
		newSignedInDevice(t, r, servertest.Delegate): {"/v1/meetings", "/v1/meetings/" + testMeetingID},
		addPersonWithRole(t, r, roster.Secretary):    lists,
		addPersonWithRole(t, r, roster.Auditor):      {"/v1/audit"},
	} {
		reader.expectError("GET", "/v1/meetings/"+id, nil, http.StatusNotFound, protocol.CodeNotFound)
		for _, path := range paths {
			if body := reader.fetchBody(path); strings.Contains(body, secret) {
				t.Errorf("%s reveals the poll: %s", path, body)
			}
		}
	}
}
