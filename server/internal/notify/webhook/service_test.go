package webhook

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// fixture is the source, the store and the network of a Service.
type fixture struct {
	kvstore.Store
	t       *testing.T
	service *Service
	stop    func()
	changed chan struct{}

	mu         sync.Mutex
	events     []Event
	attempts   []string       // "host id"
	statusByID map[string]int // by event or host; 0 means no response, and the default is 204
	writeErr   error
}

func (f *fixture) locked(do func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	do()
}

func (f *fixture) EventsSince(context.Context, time.Time) (out []Event, _ error) {
	f.locked(func() { out = f.events })
	return out, nil
}

func (f *fixture) Changed() <-chan struct{} { return f.changed }

func (f *fixture) TestEvent() Event { return Event{ID: "test"} }

func (f *fixture) Put(ctx context.Context, file kvstore.File) (err error) {
	f.locked(func() { err = f.writeErr })
	if err != nil {
		return err
	}
	return f.Store.Put(ctx, file)
}

func (f *fixture) RoundTrip(r *http.Request) (*http.Response, error) {
	f.mu.Lock()
	defer f.mu.Unlock()

	id := r.Header.Get("Webhook-Id")
	status := http.StatusNoContent
	f.attempts = append(f.attempts, r.URL.Host+" "+id)

	for _, key := range []string{id, r.URL.Host} {
		if s, ok := f.statusByID[key]; ok {
			status = s
		}
	}

	if status == 0 {
		return nil, &net.OpError{Op: "dial", Err: errors.New("connection refused")}
	}

	return &http.Response{StatusCode: status, Header: http.Header{"Location": {"https://elsewhere"}}, Body: http.NoBody}, nil
}

func (f *fixture) start() {
	client := NewClient()
	client.Transport = f
	var err error

	f.service, err = Open(f.t.Context(), Config{KV: f, Source: f, Client: client, Now: time.Now, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		f.t.Fatal(err)
	}

	ctx, cancel := context.WithCancel(f.t.Context())
	var wg sync.WaitGroup
	wg.Go(func() { new(jobs.Runner).Run(ctx, f.service.Job()) })
	f.stop = func() {
		cancel()
		wg.Wait()
	}
	synctest.Wait()
}

// run starts a service with the webhook "w" at the host "a", which subscribes to published meetings.
func run(t *testing.T, test func(*fixture)) {
	synctest.Test(t, func(t *testing.T) {
		f := &fixture{Store: sqlitetest.New(t).KVStore(), t: t, changed: make(chan struct{}, 1), statusByID: map[string]int{}}
		f.start()
		defer func() { f.stop() }()
		f.emit("before", protocol.EventMeetingPublished)
		f.save("a", protocol.EventMeetingPublished)
		test(f)
	})
}

func (f *fixture) save(host string, events ...protocol.WebhookEventType) {
	_, err := f.service.Save(f.t.Context(), "w", protocol.WebhookSettings{URL: "https://" + host + "/?token=secret", Events: events})
	if err != nil {
		f.t.Fatal(err)
	}
	synctest.Wait()
}

func (f *fixture) emit(id string, t protocol.WebhookEventType) {
	f.locked(func() { f.events = append(f.events, Event{ID: id, Type: t, At: time.Now(), Body: []byte("{}")}) })
	select {
	case f.changed <- struct{}{}:
	default:
	}
	time.Sleep(time.Millisecond)
}

func (f *fixture) respond(key string, status int) { f.locked(func() { f.statusByID[key] = status }) }

// wantAttempts waits, and checks the attempts since its last call.
func (f *fixture) wantAttempts(wait time.Duration, want string) {
	f.t.Helper()
	time.Sleep(wait)
	synctest.Wait()
	var got string
	f.locked(func() {
		got = strings.Join(f.attempts, ", ")
		f.attempts = nil
	})
	if got != want {
		f.t.Errorf("attempts: %q, want %q", got, want)
	}
}

func TestSendsOnlyEventsAfterTheSubscriptionAndOnlyOnce(t *testing.T) { // [I11]
	run(t, func(f *fixture) {
		f.emit("1", protocol.EventMeetingPublished)
		f.emit("2", protocol.EventMeetingClosed)
		f.save("a", protocol.EventMeetingPublished, protocol.EventMeetingClosed)
		f.emit("3", protocol.EventMeetingClosed)
		f.wantAttempts(0, "a 1, a 3")
		f.stop()
		f.emit("4", protocol.EventMeetingClosed) // committed just before a crash
		f.start()
		f.wantAttempts(2*retentionPeriod, "a 4")
		if left, err := f.List(f.t.Context(), string(deliveryPrefix)); len(left) > 0 || err != nil {
			t.Errorf("old deliveries are kept: %v, %v", left, err)
		}
	})
}

func TestRetriesWithBackoffAcrossRestarts(t *testing.T) { // [I11]
	run(t, func(f *fixture) {
		f.respond("a", 0)
		f.emit("1", protocol.EventMeetingPublished)
		f.wantAttempts(4*time.Second, "a 1")
		f.wantAttempts(10*time.Second, "a 1") // after 5 s
		f.wantAttempts(2*time.Second, "a 1")  // after another 10 s
		f.emit("2", protocol.EventMeetingPublished)
		f.wantAttempts(0, "a 1")
		if w := f.service.Webhooks()[0]; w.Pending != 2 || w.LastAttempt.Error != "dial: connection refused" {
			t.Errorf("status: %+v", w)
		}

		f.stop()
		f.locked(func() { f.events = nil }) // only the queue has them now
		f.start()
		f.save("b", protocol.EventMeetingPublished)
		f.wantAttempts(time.Hour, "a 1, b 1, b 2")
	})
}

func TestRejectedMessageBlocksNothingAndExpires(t *testing.T) { // [I11]
	run(t, func(f *fixture) {
		f.respond("1", http.StatusTemporaryRedirect)
		f.emit("1", protocol.EventMeetingPublished)
		f.emit("2", protocol.EventMeetingPublished)
		f.wantAttempts(0, "a 1, a 1, a 2")
		time.Sleep(deliveryPeriod + 2*maxRetryDelay)
		f.locked(func() { f.attempts = nil })
		f.wantAttempts(deliveryPeriod, "")
		if w := f.service.Webhooks()[0]; w.Pending != 0 || w.Expired != 1 || w.LastAttempt.Error != "HTTP 307 Temporary Redirect" {
			t.Errorf("status: %+v", w)
		}
	})
}

func TestSuccessfulTestRetriesAtOnceAndDeleteStops(t *testing.T) { // [I10]
	run(t, func(f *fixture) {
		f.respond("1", http.StatusInternalServerError)
		f.emit("1", protocol.EventMeetingPublished)
		if err := f.service.SendTest(f.t.Context(), "w"); err != nil {
			t.Fatal(err)
		}

		f.wantAttempts(0, "a 1, a test, a 1")
		if err := f.service.Delete(f.t.Context(), "w"); err != nil {
			t.Fatal(err)
		}

		f.wantAttempts(time.Hour, "")
		if left, err := f.List(f.t.Context(), "api/"); len(left) > 0 || err != nil {
			t.Errorf("left in the store: %v, %v", left, err)
		}
	})
}

func TestFullDiskDelaysButLosesNothing(t *testing.T) {
	run(t, func(f *fixture) {
		f.locked(func() { f.writeErr = errors.New("disk full") })
		f.emit("1", protocol.EventMeetingPublished)
		f.wantAttempts(time.Hour, "")
		f.locked(func() { f.writeErr = nil })
		f.wantAttempts(storeRetryDelay, "a 1")
	})
}

func TestSaveChecksSettings(t *testing.T) { // [I10]
	run(t, func(f *fixture) {
		refusal := func(id, url string, events ...protocol.WebhookEventType) string {
			_, err := f.service.Save(f.t.Context(), id, protocol.WebhookSettings{URL: url, Events: events})
			if r, ok := errors.AsType[*roster.Refusal](err); ok {
				return r.What
			}
			return fmt.Sprint(err)
		}

		for _, url := range []string{
			"",
			"example.vn",
			"http://example.vn",
			"http://127.0.0.1.example.vn",
			"https://u:p@example.vn",
			"file:///etc/passwd",
			"https://:443",
			"https://example.vn/" + strings.Repeat("a", protocol.MaxWebhookURL),
		} {
			if got := refusal("x", url, protocol.EventMeetingClosed); got != "url" {
				t.Errorf("%.40q: %s", url, got)
			}
		}

		got := []string{
			refusal("x", "https://a"),
			refusal("x", "https://a", protocol.EventWebhookTest),
			refusal("x/y", "https://a", protocol.EventMeetingClosed),
			"",
		}

		for i := range protocol.MaxWebhooks {
			got[3] = refusal(fmt.Sprint(i), "http://localhost:8080", protocol.EventMeetingClosed)
		}

		if strings.Join(got, " ") != "events events webhook webhooks" {
			t.Errorf("refusals: %q", got)
		}
	})
}
