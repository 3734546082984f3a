package web_test

import (
	"encoding/json"
	"net"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func roomWithoutMail(t *testing.T) (*servertest.Room, protocol.MailSettings) {
	t.Helper()
	r := servertest.New(t)
	r.Stop()
	r.WithoutMail = true
	r.Start()
	host, port, _ := net.SplitHostPort(r.SMTPServer.Listen(t))
	settings := protocol.MailSettings{Host: host, From: "vp@hailam.gov.vn"}
	settings.Port, _ = strconv.Atoi(port)

	return r, settings
}

func TestMailSettingsApplyAtOnceAndSurviveRestart(t *testing.T) { // [H34b]
	r, settings := roomWithoutMail(t)
	d := setUpInvitations(t, r)
	d.runCommand(testMeetingID, meeting.Publish{})
	d.expectError("POST", "/v1/mail/test", protocol.MailTest{To: "an@hailam.gov.vn"}, http.StatusConflict, string(meeting.BadState))
	d.callJSON("PUT", "/v1/mail", settings, nil)

	got := sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s1"})
	if formatDeliveryStates(got) != "chair:sent delegate:sent guest:" {
		t.Errorf("invitations: %s", formatDeliveryStates(got))
	}

	r.Stop()
	r.Start()
	d = newSignedInDevice(t, r, servertest.Secretary)
	var result protocol.MailTestResult
	status := d.callJSON("POST", "/v1/mail/test", protocol.MailTest{To: "an@hailam.gov.vn"}, &result)
	sent := r.SMTPServer.Messages()

	last := sent[len(sent)-1]
	if status != http.StatusOK ||
		result.Code != "" ||
		last.To != "an@hailam.gov.vn" ||
		!strings.Contains(last.Header.Get("From"), settings.From) {
		t.Errorf("test message: %d, %+v, %+v", status, result, last)
	}

	var after protocol.Invitations
	d.callJSON("PUT", "/v1/mail", protocol.MailSettings{}, nil)
	d.callJSON("GET", invitationsPath, nil, &after)
	if after.Mail {
		t.Error("e-mail was not turned off")
	}
}

func TestMailPasswordStaysOnServer(t *testing.T) { // [H34b]
	r, settings := roomWithoutMail(t)
	d := newSignedInDevice(t, r, servertest.Secretary)
	if err := json.Unmarshal([]byte(specExamplesWithLabel(t, "MailSettings")[0].body), &settings); err != nil {
		t.Fatal(err)
	}

	settings.Password = "secret"
	var saved, read protocol.MailSettings
	d.callJSON("PUT", "/v1/mail", settings, &saved)
	d.callJSON("GET", "/v1/mail", nil, &read)
	if saved.User == "" || saved.Password != "" || read != saved {
		t.Errorf("saved %+v, read %+v", saved, read)
	}
	if status := d.callJSON("PUT", "/v1/mail", read, nil); status != http.StatusOK {
		t.Errorf("saving without the password: %d", status)
	}

	for _, change := range []func(*protocol.MailSettings){
		func(s *protocol.MailSettings) { s.Host = "other.example.vn" }, // would get the stored password
		func(s *protocol.MailSettings) { s.Port++ },
		func(s *protocol.MailSettings) { s.Host, s.Password = "smtp://mail.example.vn", "1" },
		func(s *protocol.MailSettings) {
			s.Port = 0
			s.Password = "1"
		},
		func(s *protocol.MailSettings) { s.From = "Văn phòng" },
		func(s *protocol.MailSettings) { s.Greeting = "localhost" },
		func(s *protocol.MailSettings) { s.Certificate = "00" },
		func(s *protocol.MailSettings) { s.Password = strings.Repeat("x", protocol.MaxMailPassword+1) },
	} {
		wrong := read
		change(&wrong)
		d.expectError("PUT", "/v1/mail", wrong, http.StatusBadRequest, protocol.CodeInvalid)
	}
}

func TestConfiguredMailServerCannotBeChanged(t *testing.T) { // [H34b]
	d := newSignedInDevice(t, servertest.New(t), servertest.Secretary)
	var got protocol.MailSettings
	d.callJSON("GET", "/v1/mail", nil, &got)
	if !got.Fixed || got.Host != "mail.test" {
		t.Errorf("%+v", got)
	}
	d.expectError("PUT", "/v1/mail", protocol.MailSettings{}, http.StatusConflict, string(meeting.BadState))
}
