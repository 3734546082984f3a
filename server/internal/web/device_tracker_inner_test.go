package web

import (
	"context"
	"crypto/x509"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

func TestProgramsAndSystems(t *testing.T) { // [H37]
	for told, want := range map[string][2]string{
		"phonghop 1.0 (android)": {"phonghop 1.0", protocol.SystemAndroid},
		"phonghop 1.0":           {"phonghop 1.0", ""},
		"viewer (beta)":          {"viewer (beta)", ""},
		"":                       {"", ""},
	} {
		if name, system := parseProgram(told); [2]string{name, system} != want {
			t.Errorf("%q: %q, %q", told, name, system)
		}
	}
	for agent, want := range map[string]string{
		"Mozilla/5.0 (Linux; Android 14; SM-X210) AppleWebKit/537.36": protocol.SystemAndroid,
		"Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit":       protocol.SystemWindows,
		"Mozilla/5.0 (iPad; CPU OS 17_0 like Mac OS X)":               protocol.SystemIOS,
		"curl/8": "",
	} {
		if got := systemOf(agent); got != want {
			t.Errorf("%s: %q, want %q", agent, got, want)
		}
	}
}

func TestALongProgramIsNotRemembered(t *testing.T) { // [H37]
	var to deviceRecord
	for _, n := range []int{maxProgramRunes + 1, 16 * maxProgramRunes} {
		if (&conn{}).recordClientInfo(&to, strings.Repeat("x", n)); to.Program != "" {
			t.Errorf("%d letters of %d are", len(to.Program), n)
		}
	}
}

func TestAutoRenewedCertificateWarning(t *testing.T) {
	told, err := loadTranslator()
	if err != nil {
		t.Fatal(err)
	}
	s := &Server{Config: Config{Now: time.Now}}
	cert := &x509.Certificate{NotBefore: time.Now().AddDate(-1, 0, 0), NotAfter: time.Now().AddDate(0, 0, 5), DNSNames: []string{"localhost"}}
	for _, in := range []string{"vi", "en"} {
		data := certificateData{pageBase: pageBase{table: told.table(in)}, Renews: true}
		if s.describeCertificate(httptest.NewRequest("GET", certificatePath, nil), &data, cert); !data.Soon || !strings.Contains(data.Ends, "443") {
			t.Error(data.Ends)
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
		began := time.Now()
		s := &Server{Config: Config{Log: slog.New(slog.DiscardHandler)}, deviceTracker: newDeviceTracker(hangingStore{}, time.Now)}
		s.deviceTracker.touch("a", nil)
		s.saveDevices(true)
		if took := time.Since(began); took > 10*time.Second {
			t.Errorf("it took %s", took)
		}
	})
}

// Device records are bounded, saved infrequently, and survive a restart.
func TestDevicesAreRemembered(t *testing.T) {
	store := kvstore.NewMemoryStore()
	now := time.Date(2026, 12, 1, 8, 0, 0, 0, time.UTC)
	clock := func() time.Time { return now }
	h := newDeviceTracker(store, clock)
	written := func() bool { f, _, _ := store.Open(t.Context(), deviceFile); return f.At.Equal(now) }
	for i := range maxTrackedDevices + 1 {
		now = now.Add(time.Second)
		h.touch(fmt.Sprint("s", i), nil)
	}
	if _, there := h.bySession["s0"]; there || len(h.bySession) > maxTrackedDevices {
		t.Errorf("%d devices are remembered, the first too: %t", len(h.bySession), there)
	}
	if err := h.save(t.Context(), false); err != nil || !written() {
		t.Error("not written", err)
	}
	h.touch("late", func(c *deviceRecord) { c.System = protocol.SystemLinux })
	now = now.Add(time.Second)
	if err := h.save(t.Context(), false); err != nil || written() {
		t.Error("written again at once", err)
	}
	if err := h.save(t.Context(), true); err != nil || !written() {
		t.Error("not written at the end", err)
	}
	next := newDeviceTracker(store, clock)
	next.touch("s9", nil)
	all, err := next.all(t.Context())
	if err != nil || all["late"].System != protocol.SystemLinux || !all["s9"].Seen.Equal(now) {
		t.Errorf("%d, %+v, %v", len(all), all["late"], err)
	}
}
