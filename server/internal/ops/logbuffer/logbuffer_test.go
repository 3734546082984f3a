package logbuffer_test

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"phonghop/server/internal/ops/logbuffer"
	"phonghop/shared/protocol"
)

func TestRecentWarningsAndErrorsAreBuffered(t *testing.T) {
	var out bytes.Buffer
	log := slog.New(logbuffer.New(slog.NewTextHandler(&out, nil)))
	log.Info("backup made")
	log.Warn("no backup is made", "err", errors.New("disk\nfull"))
	log.With("part", "mail").WithGroup("server").Error("a letter was refused", "err", "550 <ha.le@hailam.gov.vn> is unknown")

	got := logbuffer.Entries(log)
	if len(got) != 2 || !got[0].Error || got[1].Error || got[0].At.IsZero() {
		t.Fatalf("Entries() = %+v", got)
	}
	if got[0].Details != "part: mail · server.err: 550 …@… is unknown" || got[1].Details != "err: disk full" {
		t.Errorf("%+v", got)
	}

	for _, want := range []string{"backup made", "disk\\nfull", "ha.le@hailam.gov.vn"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the wrapped handler's output lacks %q: %s", want, out.String())
		}
	}

	if logbuffer.Entries(slog.New(slog.DiscardHandler)) != nil {
		t.Error("Entries of a logger without a buffer is not nil")
	}
}

// The test also checks that the buffer does not exceed its size limit.
func TestRepeatedErrorDoesNotEvictOthers(t *testing.T) {
	log := slog.New(logbuffer.New(slog.DiscardHandler))
	log.Error("the first")
	for range 5 * protocol.MaxLogEntries {
		log.Error("storage is full")
	}

	got := logbuffer.Entries(log)
	if len(got) != 2 || got[0].Count != 5*protocol.MaxLogEntries || got[1].Message != "the first" {
		t.Fatalf("Entries() = %+v", got)
	}

	for i := range 5 * protocol.MaxLogEntries { // one message with different details
		log.Error("a document is damaged", "document", i)
	}

	got = logbuffer.Entries(log)
	if n := len(got); n > 30 || got[0].Details != fmt.Sprint("document: ", 5*protocol.MaxLogEntries-1) || got[n-1].Message != "the first" {
		t.Errorf("%d entries, the oldest %+v", n, got[n-1])
	}

	for i := range 5 * protocol.MaxLogEntries {
		log.Error(fmt.Sprint("trouble ", i), "err", strings.Repeat("ạ", 2_000))
	}

	got = logbuffer.Entries(log)
	if len(got) != protocol.MaxLogEntries ||
		got[0].Message != fmt.Sprint("trouble ", 5*protocol.MaxLogEntries-1) ||
		len([]rune(got[0].Details)) > 1_000 {
		t.Errorf("%d entries, the newest %.100q", len(got), got[0].Message)
	}
}
