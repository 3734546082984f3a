package reminder

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/notify/webhook"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

const webhookSecret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"

// Uses the example from the Standard Webhooks specification.
func TestSignatureMatchesStandardWebhooks(t *testing.T) {
	w, err := NewWebhook("https://tin-nhan.example.vn/nhac-viec", webhookSecret)
	if err != nil {
		t.Fatal(err)
	}
	got := webhook.Sign(w.Secret, "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", []byte(`{"test": 2432232314}`))
	if got != "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=" {
		t.Error(got)
	}
}

func TestNewWebhookRejectsInvalidSettings(t *testing.T) {
	for _, c := range [][2]string{
		{"tin-nhan.example.vn", webhookSecret},
		{"ftp://tin-nhan.example.vn", webhookSecret},
		{"http://tin-nhan.example.vn", webhookSecret},
		{"https://u:p@tin-nhan.example.vn", webhookSecret},
		{"https://tin-nhan.example.vn", ""},
		{"https://tin-nhan.example.vn", "whsec_c2hvcnQ="},
		{"https://tin-nhan.example.vn", "whsec_" + strings.Repeat("A", 400)},
	} {
		if _, err := NewWebhook(c[0], c[1]); err == nil {
			t.Errorf("NewWebhook accepted %q", c)
		}
	}
}

// fakeMessagingService answers each incoming message with the next HTTP status code from a list that the test provides.
type fakeMessagingService struct {
	responseStatuses []int
	webhookIDs       []string // all received
	accepted         []string // from accepted messages
	invalid          []string
}

func (s *fakeMessagingService) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	key, _ := NewWebhook("https://a.vn", webhookSecret)

	h := r.Header
	if h.Get("Webhook-Signature") != webhook.Sign(key.Secret, h.Get("Webhook-Id"), h.Get("Webhook-Timestamp"), body) ||
		strings.Contains(string(body), "BÍ MẬT") {
		s.invalid = append(s.invalid, string(body))
	}

	s.webhookIDs = append(s.webhookIDs, h.Get("Webhook-Id"))
	status := http.StatusNoContent
	if len(s.responseStatuses) > 0 {
		status = s.responseStatuses[0]
		s.responseStatuses = s.responseStatuses[1:]
	}

	var payload webhookPayload
	if err := json.Unmarshal(body, &payload); err != nil {
		s.invalid = append(s.invalid, err.Error())
	}
	if status < 300 {
		s.accepted = append(s.accepted, payload.Data.Name+" "+payload.Data.Phone+" "+payload.Data.Subject)
	}

	w.Header().Set("Location", "/elsewhere")
	w.WriteHeader(status)
}

// setupWebhook returns a function that creates a Webhook connected to the fake service. It also returns a batch of
// reminders for three people.
func setupWebhook(t *testing.T, service *fakeMessagingService) (newWebhook func() *Webhook, batch MorningBatch) {
	t.Helper()
	server := httptest.NewServer(service)
	t.Cleanup(server.Close)

	newWebhook = func() *Webhook {
		w, err := NewWebhook(server.URL, webhookSecret)
		if err != nil {
			t.Fatal(err)
		}

		w.Roster = func() roster.State {
			return roster.State{People: map[roster.PersonID]roster.Person{"an": {Name: "An"}, "binh": {Name: "Bình"}, "chi": {Name: "Chi"}}}
		}
		w.Contacts = func(context.Context) (map[roster.PersonID]roster.Contact, error) {
			return map[roster.PersonID]roster.Contact{"an": {Phone: "0912345678"}}, nil
		}

		return w
	}

	batch = MorningBatch{
		ID:    "tasks/1",
		At:    time.Date(2027, 1, 18, 0, 30, 0, 0, time.UTC),
		Tasks: map[task.ID]task.Task{"t1": {Description: "BÍ MẬT", Due: "2027-01-13"}},
	}

	for _, person := range []task.PersonID{"an", "binh", "chi", "gone"} {
		batch.Digests = append(batch.Digests, task.ReminderDigest{
			To:        person,
			Reminders: []task.Reminder{{To: person, Task: "t1", Reason: task.PastDue, Days: 3}},
		})
	}

	return newWebhook, batch
}

// A failing message does not delay the others, and is dropped when it expires.
func TestFailingMessageDoesNotBlockOthers(t *testing.T) {
	service := &fakeMessagingService{responseStatuses: []int{204, 500, 204, 500, 500}}
	newWebhook, batch := setupWebhook(t, service)
	w := newWebhook()
	for i, after := range []time.Duration{time.Minute, time.Hour, 13 * time.Hour} {
		w.Now = func() time.Time { return batch.At.Add(after) }
		if err := w.Remind(t.Context(), batch); err == nil {
			t.Errorf("attempt %d: Remind = nil, want an error", i)
		}
	}

	if err := w.Remind(t.Context(), batch); err != nil || len(service.accepted) != 2 || len(service.webhookIDs) != 5 {
		t.Errorf("Remind = %v; accepted %q of %q", err, service.accepted, service.webhookIDs)
	}
}

// Many messaging services have an API key in the webhook URL. Errors must therefore omit the URL, because they are
// written to a log that secretaries can read.
func TestErrorOmitsWebhookURL(t *testing.T) {
	newWebhook, batch := setupWebhook(t, &fakeMessagingService{})
	w := newWebhook()
	w.URL += "/bot-KEY1?key=KEY2"
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := w.Remind(ctx, batch); err == nil || strings.Contains(err.Error(), "KEY") {
		t.Error(err)
	}
}

func TestWebhookNotifiesEachPersonOnce(t *testing.T) {
	service := &fakeMessagingService{responseStatuses: []int{204, 503, 307, 422}}
	newWebhook, batch := setupWebhook(t, service)
	w := newWebhook()
	for i, want := range []bool{false, false, false, true} { // down, redirect, one rejection, all delivered
		if err := w.Remind(t.Context(), batch); (err == nil) != want {
			t.Errorf("try %d: %v", i, err)
		}
	}

	want := []string{"tasks/1/an", "tasks/1/binh", "tasks/1/binh", "tasks/1/binh", "tasks/1/chi"}
	if !slices.Equal(service.webhookIDs, want) {
		t.Errorf("webhook IDs = %q", service.webhookIDs)
	}
	if err := newWebhook().Remind(t.Context(), batch); err != nil { // a restart reuses the IDs
		t.Error(err)
	}
	if again := service.webhookIDs[len(want):]; !slices.Equal(again, []string{"tasks/1/an", "tasks/1/binh", "tasks/1/chi"}) {
		t.Errorf("webhook IDs after a restart = %q", again)
	}
	if len(service.invalid) != 0 || service.accepted[0] != "An 0912345678 Nhắc việc ngày 18/01/2027: 1 việc, 1 việc quá hạn" {
		t.Errorf("service.invalid = %q, service.accepted = %q", service.invalid, service.accepted)
	}
}
