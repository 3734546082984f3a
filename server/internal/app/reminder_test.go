package app

import (
	"encoding/json"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/files/sandbox"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/notify/reminder"
	"phonghop/shared/domain/task"
)

func TestReminderIDsAreScopedByRoom(t *testing.T) {
	received := map[string]string{} // by the message's id
	service := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var m struct{ Data struct{ Text string } }
		if err := json.NewDecoder(r.Body).Decode(&m); err != nil {
			t.Error(err)
		}
		received[r.Header.Get("Webhook-Id")] = m.Data.Text
	}))
	defer service.Close()

	hook, err := reminder.NewWebhook(service.URL, "whsec_"+strings.Repeat("AAAA", 8))
	if err != nil {
		t.Fatal(err)
	}

	log := slog.New(slog.DiscardHandler)
	names := []string{"Phòng số 1", "Phòng số 2"}

	tools, err := OpenDocumentTools(t.TempDir(), sandbox.Optional, log)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = tools.Close() }()

	var notifiers []reminder.Notifier
	for _, name := range names {
		f, err := Open(t.Context(), RoomStorageLocation{Dir: t.TempDir(), DocumentTools: tools}, log)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = f.Close() }()
		if _, err := f.CreateRoom(t.Context(), RoomSetup{RoomName: name, SecretaryName: "Trần Thu Vân", PIN: "480263"}); err != nil {
			t.Fatal(err)
		}
		notifiers = append(notifiers, f.newReminderServices(mailqueue.New(mailqueue.Config{Store: f.Mail}), hook)[1].Notifier)
	}

	m := reminder.MorningBatch{ID: "tasks/1", At: time.Date(2027, 1, 18, 0, 30, 0, 0, time.UTC), Tasks: map[task.ID]task.Task{"t": {}}}
	m.Digests = []task.ReminderDigest{
		{To: "tran-thu-van", Reminders: []task.Reminder{{To: "tran-thu-van", Task: "t", Reason: task.DueToday}}},
	}

	for _, notifier := range notifiers {
		if err := notifier.Remind(t.Context(), m); err != nil {
			t.Fatal(err)
		}
	}

	for _, name := range names {
		of := 0
		for _, text := range received {
			if strings.HasSuffix(text, name) {
				of++
			}
		}
		if of != 1 || len(received) != len(names) {
			t.Errorf("%s sent %d reminders, want 1; all: %q", name, of, received)
		}
	}
}
