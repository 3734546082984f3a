package syslog_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"regexp"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/auth/audit/syslog"
	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/protocol"
)

func newForwarder(t *testing.T, config syslog.Config) *syslog.Forwarder {
	return &syslog.Forwarder{
		Config: config,
		Log:    audit.New(sqlitetest.New(t).AuditLog(), time.Now),
		KV:     sqlitetest.New(t).KVStore(),
		RoomID: "room-1",
	}
}

// receiver is an in-memory syslog server that keeps the IDs of the records it gets.
type receiver struct {
	mu     sync.Mutex
	isDown bool
	conn   net.Conn
	ids    []string
}

func (r *receiver) dial(context.Context) (net.Conn, error) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if r.isDown {
		return nil, errors.New("connection refused")
	}

	client, server := net.Pipe()
	r.conn = server
	go func() {
		for in := bufio.NewReader(server); ; {
			var length int
			if _, err := fmt.Fscanf(in, "%d ", &length); err != nil {
				return
			}
			message, _ := io.ReadAll(io.LimitReader(in, int64(length)))
			r.mu.Lock()
			r.ids = append(r.ids, regexp.MustCompile(` id=(\d+)`).FindStringSubmatch(string(message))[1])
			r.mu.Unlock()
		}
	}()

	return client, nil
}

func (r *receiver) setDown(isDown bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.isDown = isDown
	if isDown {
		_ = r.conn.Close()
	}
}

func TestForwardingContinuesAfterAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var server receiver
		f := newForwarder(t, syslog.Config{Address: "siem:6514", Dial: server.dial})
		recordAndWait := func(wait time.Duration) {
			f.Log.Enqueue(t.Context(), audit.Entry{Action: protocol.AuditOpened})
			time.Sleep(wait)
		}
		go new(jobs.Runner).Run(t.Context(), f.Job())
		recordAndWait(time.Hour)
		recordAndWait(5 * time.Second) // the receiver may have lost this one
		server.setDown(true)
		recordAndWait(time.Hour)
		if got := f.Status().Error; got != "connection refused" {
			t.Errorf("error during the outage = %q", got)
		}

		server.setDown(false)
		recordAndWait(time.Hour)
		server.mu.Lock()
		defer server.mu.Unlock()

		if got := strings.Join(server.ids, " "); got != "1 2 2 3 4" || f.Status().Error != "" {
			t.Errorf("received the records %s, want 1 2 2 3 4; status: %+v", got, f.Status())
		}
	})
}

func TestFormatOmitsTitlesAndEscapesValues(t *testing.T) {
	r := protocol.AuditRecord{
		ID:       7,
		At:       time.Date(2026, 3, 5, 12, 0, 0, 0, time.UTC),
		What:     protocol.AuditOpened,
		Category: protocol.AuditDocuments,
		Person:   "p1",
		Address:  "10.0.0.9",
		Device:   protocol.Device{ID: "a\" x=\n1"},
		Object:   "9f86",
		Title:    "title",
		Detail:   "detail",
		Hash:     "6030",
	}

	want := `<110>1 2026-03-05T12:00:00.000Z myhost phonghop - opened - id=7 room="r" action="opened" category="document" account="p1" src="10.0.0.9" device="a\" x=\n1" object="9f86" hash="6030"`
	if got := syslog.Format(r, "my host", "r"); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
