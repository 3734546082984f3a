package ws

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

func TestParseProgramAndOperatingSystem(t *testing.T) { // [H37]
	for program, want := range map[string][2]string{
		"phonghop 1.0 (android)": {"phonghop 1.0", protocol.SystemAndroid},
		"phonghop 1.0":           {"phonghop 1.0", ""},
		"viewer (beta)":          {"viewer (beta)", ""},
		"":                       {"", ""},
	} {
		if name, system := parseProgramAndOS(program); [2]string{name, system} != want {
			t.Errorf("%q: %q, %q", program, name, system)
		}
	}

	for userAgent, want := range map[string]string{
		"Mozilla/5.0 (Linux; Android 14; SM-X210) AppleWebKit/537.36": protocol.SystemAndroid,
		"Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit":       protocol.SystemWindows,
		"Mozilla/5.0 (iPad; CPU OS 17_0 like Mac OS X)":               protocol.SystemIOS,
		"curl/8": "",
	} {
		if got := operatingSystemOf(userAgent); got != want {
			t.Errorf("%s: %q, want %q", userAgent, got, want)
		}
	}
}

func TestOverlongProgramNameIsNotStored(t *testing.T) { // [H37]
	var to DeviceRecord
	for _, n := range []int{maxProgramNameRunes + 1, 16 * maxProgramNameRunes} {
		(&conn{}).recordClientInfo(&to, strings.Repeat("x", n))
		if to.ProgramVersion != "" {
			t.Errorf("stored %d characters of a program name of %d, want none", len(to.ProgramVersion), n)
		}
	}
}

// hangingStore is a store whose database is unreachable.
type hangingStore struct{ kvstore.Store }

func (hangingStore) Open(ctx context.Context, _ string) (kvstore.File, bool, error) {
	<-ctx.Done()
	return kvstore.File{}, false, ctx.Err()
}

func TestDeviceSaveTimesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		s := &Handler{
			Responder: &httpx.Responder{Log: slog.New(slog.DiscardHandler)},
			Config:    Config{Devices: NewDeviceTracker(hangingStore{}, time.Now)},
		}
		s.Devices.MarkSeen("a", nil)
		s.saveDevices(true)
		if took := time.Since(start); took > 10*time.Second {
			t.Errorf("it took %s", took)
		}
	})
}

// The tracker limits the number of device records and saves them only occasionally. Saved records survive a restart.
func TestDevicesAreRemembered(t *testing.T) {
	store := sqlitetest.New(t).KVStore()
	now := time.Date(2026, 12, 1, 8, 0, 0, 0, time.UTC)
	clock := func() time.Time { return now }
	h := NewDeviceTracker(store, clock)
	written := func() bool {
		f, _, _ := store.Open(t.Context(), string(deviceRecordsStoreKey))
		return f.At.Equal(now)
	}

	for i := range maxTrackedDevices + 1 {
		now = now.Add(time.Second)
		h.MarkSeen(fmt.Sprint("s", i), nil)
	}

	if _, hasOldest := h.recordsBySessionID["s0"]; hasOldest || len(h.recordsBySessionID) > maxTrackedDevices {
		t.Errorf("%d devices are remembered, the first too: %t", len(h.recordsBySessionID), hasOldest)
	}
	if err := h.save(t.Context(), false); err != nil || !written() {
		t.Error("not written", err)
	}

	h.MarkSeen("late", func(c *DeviceRecord) { c.OperatingSystem = protocol.SystemLinux })
	now = now.Add(time.Second)
	if err := h.save(t.Context(), false); err != nil || written() {
		t.Error("written again at once", err)
	}
	if err := h.save(t.Context(), true); err != nil || !written() {
		t.Error("not written at the end", err)
	}

	next := NewDeviceTracker(store, clock)
	next.MarkSeen("s9", nil)

	all, err := next.All(t.Context())
	if err != nil || all["late"].OperatingSystem != protocol.SystemLinux || !all["s9"].LastSeen.Equal(now) {
		t.Errorf("%d, %+v, %v", len(all), all["late"], err)
	}
}
