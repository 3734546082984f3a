package web_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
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
