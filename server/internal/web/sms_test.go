package web_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// startSMSGateway returns the settings for a gateway, and a function that waits for the number and the text of its next message.
func startSMSGateway(t *testing.T) (protocol.SMSSettings, func() (to, text string)) {
	messages := make(chan [2]string, 100)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.FormValue("password") != "m4t-kh4u" {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		messages <- [2]string{r.FormValue("to"), r.FormValue("text")}
	}))
	t.Cleanup(server.Close)

	settings := protocol.SMSSettings{URL: server.URL + "/?password={secret}&to={to}&text={text}", Secret: "m4t-kh4u"}
	return settings, func() (to, text string) {
		t.Helper()
		select {
		case m := <-messages:
			return m[0], m[1]
		case <-time.After(emailWaitTimeout):
			t.Fatal("no SMS arrived")
			return "", ""
		}
	}
}

func TestInviteeWithOnlyAPhoneIsToldBySMS(t *testing.T) { // [H34] [H34c]
	const firstPart = 67 // letters

	r := servertest.New(t)
	r.Stop()
	r.WithoutMail = true
	r.PublicURL = "https://hop.hailam.gov.vn"
	r.Start()
	settings, next := startSMSGateway(t)
	d := setUpInvitations(t, r)
	d.expectStatus("PUT", "/v1/people/delegate/contact", roster.Contact{Phone: "0912 345 678"}, http.StatusOK)
	d.expectStatus("PUT", "/v1/people/guest/contact", roster.Contact{Phone: "024 3825 1234"}, http.StatusOK)
	d.expectStatus("PUT", "/v1/sms", settings, http.StatusOK)
	d.runCommand(testMeetingID, meeting.Publish{})

	expectSMS := func(start, rest string) {
		t.Helper()
		to, text := next()
		if to != "84912345678" || !strings.HasPrefix(text, start) || len([]rune(start)) > firstPart || !strings.Contains(text, rest) {
			t.Errorf("to %s: %s\nwant %s … %s", to, text, start, rest)
		}
		sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "nothing-due"})
	}

	got := sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s1"})
	if p := got.People[1]; formatDeliveryStates(got) != "chair: delegate:sent guest:" || p.Channel != protocol.BySMS || got.Due != 0 {
		t.Errorf("%+v", got)
	}
	expectSMS("Mời họp 08:00 24/11: Phiên họp thường kỳ", r.PublicURL+"/reply/")

	d.runCommand(testMeetingID, meeting.Reschedule{Starts: descriptionWithStartHour(14).Starts, Reason: "Trùng lịch"})
	expectSMS("Đổi lịch, họp 14:00 24/11: Phiên họp thường kỳ", r.PublicURL+"/reply/")
	d.runCommand(testMeetingID, meeting.Cancel{Reason: "Bão số 9"})
	expectSMS("Hủy họp 14:00 24/11: Phiên họp thường kỳ", "Lý do: Bão số 9.")
}

func TestSMSSettingsApplyAtOnceAndSurviveRestart(t *testing.T) { // [H34c]
	r := servertest.New(t)
	settings, next := startSMSGateway(t)
	d := setUpInvitations(t, r)
	test := protocol.MailTest{To: "0362 345 678"}
	d.expectError("POST", "/v1/sms/test", test, http.StatusConflict, string(meeting.BadState))
	d.expectError("PUT", "/v1/sms", protocol.SMSSettings{URL: settings.URL}, http.StatusBadRequest, protocol.CodeInvalid)
	d.expectStatus("PUT", "/v1/sms", protocol.SMSSettings{URL: settings.URL, Secret: "wrong"}, http.StatusOK)
	d.expectError("POST", "/v1/sms/test", protocol.MailTest{To: "02438251234"}, http.StatusBadRequest, protocol.CodeInvalid)

	d.runCommand(testMeetingID, meeting.Publish{})
	sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s1"}) // waits only for the e-mails
	var read protocol.SMSSettings
	for deadline := time.Now().Add(emailWaitTimeout); read.Failure == "" && time.Now().Before(deadline); time.Sleep(5 * time.Millisecond) {
		d.callJSON("GET", "/v1/sms", nil, &read)
	}
	if want := (protocol.SMSSettings{URL: settings.URL, Failure: protocol.MailSignInFailed}); read != want {
		t.Errorf("settings = %+v, want %+v", read, want)
	}

	d.expectStatus("PUT", "/v1/sms", settings, http.StatusOK)
	if to, _ := next(); to != "84912345678" {
		t.Errorf("the queued SMS went to %s", to)
	}

	r.Stop()
	r.Start()
	var result protocol.MailTestResult
	newSignedInDevice(t, r, servertest.Secretary).callJSON("POST", "/v1/sms/test", test, &result)
	if to, _ := next(); to != "84362345678" || result.Code != "" {
		t.Errorf("the test went to %s: %+v", to, result)
	}
}
