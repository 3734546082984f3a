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

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

const hookSecret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"

// Uses the example from the Standard Webhooks specification.
func TestSignatureMatchesStandardWebhooks(t *testing.T) {
	w, err := NewWebhook("https://tin-nhan.example.vn/nhac-viec", hookSecret)
	if err != nil {
		t.Fatal(err)
	}
	got := sign(w.Secret, "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", []byte(`{"test": 2432232314}`))
	if got != "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=" {
		t.Error(got)
	}
}

func TestNewWebhookRejectsInvalidSettings(t *testing.T) {
	for _, c := range [][2]string{
		{"tin-nhan.example.vn", hookSecret}, {"ftp://tin-nhan.example.vn", hookSecret}, {"http://tin-nhan.example.vn", hookSecret}, {"https://u:p@tin-nhan.example.vn", hookSecret},
		{"https://tin-nhan.example.vn", ""}, {"https://tin-nhan.example.vn", "whsec_c2hvcnQ="}, {"https://tin-nhan.example.vn", "whsec_" + strings.Repeat("A", 400)},
	} {
		if _, err := NewWebhook(c[0], c[1]); err == nil {
			t.Errorf("%q is taken", c)
		}
	}
}

// fakeMessagingService answers each message with the next status code.
type fakeMessagingService struct {
	answers []int
	ids     []string // all received
	taken   []string // from accepted messages
	bad     []string
}

func (i *fakeMessagingService) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	key, _ := NewWebhook("https://a.vn", hookSecret)
	h := r.Header
	if h.Get("Webhook-Signature") != sign(key.Secret, h.Get("Webhook-Id"), h.Get("Webhook-Timestamp"), body) || strings.Contains(string(body), "BÍ MẬT") {
		i.bad = append(i.bad, string(body))
	}
	i.ids = append(i.ids, h.Get("Webhook-Id"))
	status := http.StatusNoContent
	if len(i.answers) > 0 {
		status, i.answers = i.answers[0], i.answers[1:]
	}
	var m webhookPayload
	if err := json.Unmarshal(body, &m); err != nil {
		i.bad = append(i.bad, err.Error())
	}
	if status < 300 {
		i.taken = append(i.taken, m.Data.Name+" "+m.Data.Phone+" "+m.Data.Subject)
	}
	w.Header().Set("Location", "/elsewhere")
	w.WriteHeader(status)
}

// setupWebhook returns a Webhook constructor for the service and a batch for three people.
func setupWebhook(t *testing.T, in *fakeMessagingService) (hook func() *Webhook, m Batch) {
	t.Helper()
	server := httptest.NewServer(in)
	t.Cleanup(server.Close)
	hook = func() *Webhook {
		w, err := NewWebhook(server.URL, hookSecret)
		if err != nil {
			t.Fatal(err)
		}
		w.Room = func() roster.State {
			return roster.State{People: map[roster.PersonID]roster.Person{"an": {Name: "An"}, "binh": {Name: "Bình"}, "chi": {Name: "Chi"}}}
		}
		w.Contacts = func(context.Context) (map[roster.PersonID]roster.Contact, error) {
			return map[roster.PersonID]roster.Contact{"an": {Phone: "0912345678"}}, nil
		}
		return w
	}
	m = Batch{ID: "tasks/1", At: time.Date(2027, 1, 18, 0, 30, 0, 0, time.UTC), Tasks: map[task.ID]task.Task{"t1": {Description: "BÍ MẬT", Due: "2027-01-13"}}}
	for _, who := range []task.PersonID{"an", "binh", "chi", "gone"} {
		m.Digests = append(m.Digests, task.Digest{To: who, Reminders: []task.Reminder{{To: who, Task: "t1", Reason: task.PastDue, Days: 3}}})
	}
	return hook, m
}

// A failing message does not delay the others, and is dropped when it expires.
func TestFailingMessageDoesNotBlockOthers(t *testing.T) {
	in := &fakeMessagingService{answers: []int{204, 500, 204, 500, 500}}
	hook, m := setupWebhook(t, in)
	w := hook()
	for i, after := range []time.Duration{time.Minute, time.Hour, 13 * time.Hour} {
		w.Now = func() time.Time { return m.At.Add(after) }
		if err := w.Remind(t.Context(), m); err == nil {
			t.Errorf("try %d: nobody is told of the failure", i)
		}
	}
	if err := w.Remind(t.Context(), m); err != nil || len(in.taken) != 2 || len(in.ids) != 5 {
		t.Errorf("%v; taken %q of %q", err, in.taken, in.ids)
	}
}

// Many services put their key in the URL. It must not reach the log, which secretaries can read.
func TestErrorOmitsWebhookURL(t *testing.T) {
	hook, m := setupWebhook(t, &fakeMessagingService{})
	w := hook()
	w.URL += "/bot-KEY1?key=KEY2"
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := w.Remind(ctx, m); err == nil || strings.Contains(err.Error(), "KEY") {
		t.Error(err)
	}
}

func TestWebhookNotifiesEachPersonOnce(t *testing.T) {
	in := &fakeMessagingService{answers: []int{204, 503, 307, 422}}
	hook, m := setupWebhook(t, in)
	w := hook()
	for i, want := range []bool{false, false, false, true} { // down, redirect, one rejection, all delivered
		if err := w.Remind(t.Context(), m); (err == nil) != want {
			t.Errorf("try %d: %v", i, err)
		}
	}
	want := []string{"tasks/1/an", "tasks/1/binh", "tasks/1/binh", "tasks/1/binh", "tasks/1/chi"}
	if !slices.Equal(in.ids, want) {
		t.Errorf("there came %q", in.ids)
	}
	if err := hook().Remind(t.Context(), m); err != nil { // a restart reuses the IDs
		t.Error(err)
	}
	if again := in.ids[len(want):]; !slices.Equal(again, []string{"tasks/1/an", "tasks/1/binh", "tasks/1/chi"}) {
		t.Errorf("after a restart there came %q", again)
	}
	if len(in.bad) != 0 || in.taken[0] != "An 0912345678 Nhắc việc ngày 18/01/2027: 1 việc, 1 việc quá hạn" {
		t.Errorf("%q, %q", in.bad, in.taken)
	}
}
