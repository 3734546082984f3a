package webhook_test

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/mail"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/webhook"
	"phonghop/shared/domain/roster"
)

const reminderSecret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"

// Uses the example from the Standard Webhooks specification.
func TestSignatureMatchesStandardWebhooks(t *testing.T) {
	w, err := webhook.NewReminders("https://tin-nhan.example.vn/nhac-viec", reminderSecret)
	if err != nil {
		t.Fatal(err)
	}
	got := webhook.Sign(w.Secret, "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", []byte(`{"test": 2432232314}`))
	if got != "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=" {
		t.Error(got)
	}
}

func TestNewRemindersRejectsInvalidSettings(t *testing.T) {
	for _, c := range [][2]string{
		{"tin-nhan.example.vn", reminderSecret},
		{"ftp://tin-nhan.example.vn", reminderSecret},
		{"http://tin-nhan.example.vn", reminderSecret},
		{"https://u:p@tin-nhan.example.vn", reminderSecret},
		{"https://tin-nhan.example.vn", ""},
		{"https://tin-nhan.example.vn", "whsec_c2hvcnQ="},
		{"https://tin-nhan.example.vn", "whsec_" + strings.Repeat("A", 400)},
	} {
		if _, err := webhook.NewReminders(c[0], c[1]); err == nil {
			t.Errorf("webhook.NewReminders accepted %q", c)
		}
	}
}

var sampleReminder = sendqueue.Outgoing{
	Message:  sendqueue.Message{Person: "an", To: mail.Address{Name: "An"}, Subject: "Nhắc việc", Text: "Báo cáo quý"},
	ID:       "tasks/1/an",
	QueuedAt: time.Date(2027, 1, 18, 0, 30, 0, 0, time.UTC),
}

func newReminders(t *testing.T, service http.HandlerFunc) *webhook.Reminders {
	t.Helper()
	server := httptest.NewServer(service)
	t.Cleanup(server.Close)

	w, err := webhook.NewReminders(server.URL, reminderSecret)
	if err != nil {
		t.Fatal(err)
	}

	w.Contacts = func(context.Context) (map[roster.PersonID]roster.Contact, error) {
		return map[roster.PersonID]roster.Contact{"an": {Phone: "0912345678"}}, nil
	}
	return w
}

func TestReminderIsSignedAndKeepsItsID(t *testing.T) {
	const want = `{"type":"tasks.reminded","timestamp":"2027-01-18T00:30:00Z",` +
		`"data":{"person":"an","name":"An","phone":"0912345678","subject":"Nhắc việc","text":"Báo cáo quý"}}`

	var w *webhook.Reminders
	w = newReminders(t, func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		signature := webhook.Sign(w.Secret, sampleReminder.ID, r.Header.Get("Webhook-Timestamp"), body)
		if string(body) != want || r.Header.Get("Webhook-Id") != sampleReminder.ID || r.Header.Get("Webhook-Signature") != signature {
			t.Errorf("%v\n%s", r.Header, body)
		}
	})

	for range 2 {
		if err := w.Send(t.Context(), sampleReminder); err != nil {
			t.Error(err)
		}
	}
}

func TestReminderFailuresAreClassified(t *testing.T) {
	for status, want := range map[int]string{204: "sent", 307: "all wait", 400: "refused", 422: "refused", 500: "waits", 503: "all wait"} {
		w := newReminders(t, func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path != "/elsewhere" {
				w.Header().Set("Location", "/elsewhere")
				w.WriteHeader(status)
			}
		})

		err := w.Send(t.Context(), sampleReminder)
		got := "refused"
		switch f, isSendFailure := errors.AsType[*sendqueue.SendFailure](err); {
		case err == nil:
			got = "sent"
		case !isSendFailure || f.AffectsAll:
			got = "all wait"
		case f.Temporary:
			got = "waits"
		}
		if got != want {
			t.Errorf("status %d: %s, want %s", status, got, want)
		}
	}
}

// Many messaging services have an API key in the webhook URL, and errors are written to a log that secretaries can read.
func TestReminderErrorOmitsURL(t *testing.T) {
	w := newReminders(t, func(http.ResponseWriter, *http.Request) {})
	w.URL += "/bot-KEY1?key=KEY2"
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := w.Send(ctx, sampleReminder); err == nil || strings.Contains(err.Error(), "KEY") {
		t.Error(err)
	}
}
