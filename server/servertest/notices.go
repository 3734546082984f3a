package servertest

import (
	"bytes"
	"context"
	"io"
	"mime"
	"mime/quotedprintable"
	"strings"
	"time"

	"phonghop/server/internal/app"
	"phonghop/server/internal/notify/sendqueue/smtptest"
	"phonghop/shared/domain/roster"
)

// SetAddresses gives each person the e-mail address ID@hailam.gov.vn, and no phone number.
func (r *Room) SetAddresses() {
	r.t.Helper()
	for id := range r.services.Registry.Roster().State().People {
		if err := r.services.Mail.SetContact(context.Background(), id, roster.Contact{Mail: string(id) + "@hailam.gov.vn"}); err != nil {
			r.t.Fatal(err)
		}
	}
}

// Messaging returns the services that write to people. A restart replaces them.
func (r *Room) Messaging() *app.Messaging { return r.messaging }

// DeliverNotices queues the notices and reminders that are due, and waits until the queue is empty. It returns the e-mails that arrived
// meanwhile, as EmailText gives them, joined by the part of their address before the @.
func (r *Room) DeliverNotices() map[string]string {
	r.t.Helper()
	ctx := context.Background()
	before := len(r.SMTPServer.Messages())
	if err := r.messaging.Notices.Update(ctx); err != nil {
		r.t.Fatal(err)
	}

	for start := time.Now(); ; time.Sleep(5 * time.Millisecond) {
		pending, err := r.services.Mail.ListPending(ctx)
		if err != nil || time.Since(start) > time.Minute {
			r.t.Fatalf("%d mailings stay queued: %v", len(pending), err)
		}
		if len(pending) == 0 {
			break
		}
	}

	out := map[string]string{}
	for _, m := range r.SMTPServer.Messages()[before:] {
		name, _, _ := strings.Cut(m.To, "@")
		out[name] += EmailText(m) + "\n"
	}
	return out
}

// EmailText returns the subject of an e-mail without attachments, followed by a line feed and its text.
func EmailText(m smtptest.Message) string {
	subject, _ := new(mime.WordDecoder).DecodeHeader(m.Header.Get("Subject"))
	body, _ := io.ReadAll(quotedprintable.NewReader(bytes.NewReader(m.Body)))
	return subject + "\n" + strings.ReplaceAll(string(body), "\r\n", "\n")
}
