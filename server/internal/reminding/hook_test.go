package reminding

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

	"phonghop/shared/roster"
	"phonghop/shared/task"
)

const hookSecret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"

// The example of the specification of Standard Webhooks.
func TestTheSignatureIsTheUsualOne(t *testing.T) {
	w, err := NewHook("https://tin-nhan.example.vn/nhac-viec", hookSecret)
	if err != nil {
		t.Fatal(err)
	}
	got := sign(w.Secret, "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", []byte(`{"test": 2432232314}`))
	if got != "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=" {
		t.Error(got)
	}
}

func TestHooksThatAreNone(t *testing.T) {
	for _, c := range [][2]string{
		{"tin-nhan.example.vn", hookSecret}, {"ftp://tin-nhan.example.vn", hookSecret}, {"http://tin-nhan.example.vn", hookSecret}, {"https://u:p@tin-nhan.example.vn", hookSecret},
		{"https://tin-nhan.example.vn", ""}, {"https://tin-nhan.example.vn", "whsec_c2hvcnQ="}, {"https://tin-nhan.example.vn", "whsec_" + strings.Repeat("A", 400)},
	} {
		if _, err := NewHook(c[0], c[1]); err == nil {
			t.Errorf("%q is taken", c)
		}
	}
}

// inbox is a messaging service that answers each message with the next status.
type inbox struct {
	answers []int
	ids     []string // that came
	taken   []string // in what was taken
	bad     []string
}

func (i *inbox) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	key, _ := NewHook("https://a.vn", hookSecret)
	h := r.Header
	if h.Get("Webhook-Signature") != sign(key.Secret, h.Get("Webhook-Id"), h.Get("Webhook-Timestamp"), body) || strings.Contains(string(body), "BÍ MẬT") {
		i.bad = append(i.bad, string(body))
	}
	i.ids = append(i.ids, h.Get("Webhook-Id"))
	status := http.StatusNoContent
	if len(i.answers) > 0 {
		status, i.answers = i.answers[0], i.answers[1:]
	}
	var m message
	if err := json.Unmarshal(body, &m); err != nil {
		i.bad = append(i.bad, err.Error())
	}
	if status < 300 {
		i.taken = append(i.taken, m.Data.Name+" "+m.Data.Phone+" "+m.Data.Subject)
	}
	w.Header().Set("Location", "/elsewhere")
	w.WriteHeader(status)
}

// hooked gives hooks to a service, and a morning on which three people are told.
func hooked(t *testing.T, in *inbox) (hook func() *Hook, m Morning) {
	t.Helper()
	server := httptest.NewServer(in)
	t.Cleanup(server.Close)
	hook = func() *Hook {
		w, err := NewHook(server.URL, hookSecret)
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
	m = Morning{ID: "tasks/1", At: time.Date(2027, 1, 18, 0, 30, 0, 0, time.UTC), Tasks: map[task.ID]task.Task{"t1": {Description: "BÍ MẬT", Due: "2027-01-13"}}}
	for _, who := range []task.PersonID{"an", "binh", "chi", "gone"} {
		m.Digests = append(m.Digests, task.Digest{To: who, Reminders: []task.Reminder{{To: who, Task: "t1", Reason: task.PastDue, Days: 3}}})
	}
	return hook, m
}

// A message over which the service fails keeps nobody else waiting, and is let go
// when it makes no sense any more.
func TestOneIllMessageKeepsNobodyWaiting(t *testing.T) {
	in := &inbox{answers: []int{204, 500, 204, 500, 500}}
	hook, m := hooked(t, in)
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

// Many services have their key in the address: it must not come into the log,
// which the room's secretaries read.
func TestTheAddressOfAHookIsNotTold(t *testing.T) {
	hook, m := hooked(t, &inbox{})
	w := hook()
	w.URL += "/bot-KEY1?key=KEY2"
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := w.Remind(ctx, m); err == nil || strings.Contains(err.Error(), "KEY") {
		t.Error(err)
	}
}

func TestAHookTellsEachOnce(t *testing.T) {
	in := &inbox{answers: []int{204, 503, 307, 422}}
	hook, m := hooked(t, in)
	w := hook()
	for i, want := range []bool{false, false, false, true} { // it is down, leads elsewhere, refuses one message, and has all
		if err := w.Remind(t.Context(), m); (err == nil) != want {
			t.Errorf("try %d: %v", i, err)
		}
	}
	want := []string{"tasks/1/an", "tasks/1/binh", "tasks/1/binh", "tasks/1/binh", "tasks/1/chi"}
	if !slices.Equal(in.ids, want) {
		t.Errorf("there came %q", in.ids)
	}
	if err := hook().Remind(t.Context(), m); err != nil { // after a restart, by the same names
		t.Error(err)
	}
	if again := in.ids[len(want):]; !slices.Equal(again, []string{"tasks/1/an", "tasks/1/binh", "tasks/1/chi"}) {
		t.Errorf("after a restart there came %q", again)
	}
	if len(in.bad) != 0 || in.taken[0] != "An 0912345678 Nhắc việc ngày 18/01/2027: 1 việc, 1 việc quá hạn" {
		t.Errorf("%q, %q", in.bad, in.taken)
	}
}
