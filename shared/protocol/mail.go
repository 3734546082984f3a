package protocol

import "time"

// Endpoints for the mail settings, for administrators. See [H34b].
const (
	GetMailSettings  Endpoint[None, MailSettings]         = "GET /v1/mail"
	SaveMailSettings Endpoint[MailSettings, MailSettings] = "PUT /v1/mail"
	SendTestMail     Endpoint[MailTest, MailTestResult]   = "POST /v1/mail/test"
	ReleaseMail      Endpoint[MailRelease, None]          = "POST /v1/mail/release"
)

// HeldMail describes the e-mails that wait for ReleaseMail after a restore (SPEC [E17]).
type HeldMail struct {
	Count    int       `json:"count"`
	BackupAt time.Time `json:"backup_at"`
}

// MailRelease is the body of ReleaseMail. If Send is false, the waiting e-mails are discarded.
type MailRelease struct {
	Send bool `json:"send"`
}

// MaxMailPassword limits MailSettings.Password, in bytes.
const MaxMailPassword = 256

// Bodies of the routes under /v1/mail. See [H34b].
type (
	// MailSettings says how the room sends e-mail. An empty Host means that it sends none.
	MailSettings struct {
		Host string `json:"host,omitempty"` // name or IP address of the SMTP server
		Port int    `json:"port,omitempty"` // 1 to 65535; 465 uses TLS from the start
		From string `json:"from,omitempty"` // the sender's address, which also receives replies
		User string `json:"user,omitempty"` // empty if the mail server needs no login
		// Password is never in a response. If it is empty in a request, the stored password is kept, provided that Host,
		// Port and User are unchanged.
		Password string `json:"password,omitempty"`
		// Greeting is the host name to send in EHLO. If it is empty, the server finds its own name.
		Greeting string `json:"greeting,omitempty"`
		// Certificate is the SHA-256 of a mail server's certificate, in hexadecimal. That certificate is accepted
		// although no known authority issued it.
		Certificate string `json:"certificate,omitempty"`
		// Fixed is set in a response if the settings come from the server's configuration and cannot be changed.
		Fixed bool `json:"fixed,omitempty"`
		// Failure is set in a response while queued e-mails wait because of the mail server: a code such as MailNoServer.
		Failure string `json:"failure,omitempty"`
	}

	// MailTest is the body of POST /v1/mail/test and /v1/sms/test.
	MailTest struct {
		To string `json:"to"` // e-mail address or mobile number
	}

	// MailTestResult is the response of POST /v1/mail/test. It is empty if the mail server accepted the message.
	MailTestResult struct {
		Code        string `json:"code,omitempty"` // such as MailNoServer
		ServerReply string `json:"server_reply,omitempty"`
		// Certificate identifies the certificate that was not trusted, as in MailSettings.
		Certificate string `json:"certificate,omitempty"`
	}
)
