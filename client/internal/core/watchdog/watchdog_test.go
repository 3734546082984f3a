package watchdog

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

func TestHangIsReportedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex // guards state shared with the watchdog goroutine
		var said []string
		var late func()
		stuck := false
		ctx, end := context.WithCancel(t.Context())

		go Watch(ctx, []ResponsivenessProbe{{"well", func(answered func()) { go answered() }}, {"screen", func(answered func()) {
			mu.Lock()
			defer mu.Unlock()
			late = answered
			if !stuck {
				answered()
			}
		}}}, func(part string, stopped bool) {
			mu.Lock()
			defer mu.Unlock()
			said = append(said, map[bool]string{true: "stopped ", false: "again "}[stopped]+part)
		})

		after := func(d time.Duration, want string) {
			t.Helper()
			time.Sleep(d)
			synctest.Wait()
			mu.Lock()
			defer mu.Unlock()
			if got := strings.Join(said, ", "); got != want {
				t.Fatalf("after another %s: reported %q, want %q", d, got, want)
			}
		}

		sticks := func(on bool) {
			mu.Lock()
			defer mu.Unlock()
			stuck = on
		}

		after(time.Minute, "")
		sticks(true)
		after(10*time.Second, "") // a short delay is not a hang
		after(time.Hour, "stopped screen")
		sticks(false)
		mu.Lock()
		answer := late
		mu.Unlock()
		answer()
		after(time.Minute, "stopped screen, again screen")
		end()
	})
}

func blockUntilStopped(started, stop chan struct{}) {
	close(started)
	<-stop
}

func TestReportContainsBlockedGoroutine(t *testing.T) {
	dir := t.TempDir()
	begun := make(chan struct{})
	stop := make(chan struct{})
	defer close(stop)

	go blockUntilStopped(begun, stop)
	<-begun
	at := time.Date(2026, 11, 23, 9, 0, 0, 0, time.UTC)
	var log bytes.Buffer

	report := NewHangReporter(dir, func() time.Time {
		at = at.Add(time.Minute)
		return at
	}, &log)
	for range maxDumpFiles + 3 {
		report("screen", true)
	}

	names, _ := filepath.Glob(filepath.Join(dir, "*"))
	if len(names) != maxDumpFiles || !strings.HasSuffix(names[maxDumpFiles-1], "stuck-2026-11-23T09-08-00.txt") {
		t.Fatalf("kept: %q", names)
	}

	text, err := os.ReadFile(names[0])
	if err != nil || !bytes.Contains(text, []byte("screen does not answer")) || !bytes.Contains(text, []byte("blockUntilStopped")) {
		t.Errorf("the report is %v\n%.300s", err, text)
	}
	if !strings.Contains(log.String(), names[0]) {
		t.Errorf("log = %q, want the name of the dump", log.String())
	}

	log.Reset()
	NewHangReporter("", time.Now, &log)("room", true)
	if !strings.Contains(log.String(), "blockUntilStopped") {
		t.Error("without a directory, the log lacks the dump")
	}
}
