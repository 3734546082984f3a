package window

import (
	"encoding/json"
	"os"
	"strings"
	"testing"
	"time"

	"phonghop/assets/translations"
	"phonghop/test/fixtures"
	"phonghop/test/harness"
	"phonghop/test/prereq"
)

// stepTimeout limits each test step. It is long so that tests also pass on slow machines.
const stepTimeout = 90 * time.Second

func startServer(t testing.TB) *harness.Env {
	t.Helper()
	return startServerWith(t, fixtures.ShortDocuments)
}
func startServerWithAllDocuments(t testing.TB) *harness.Env {
	t.Helper()
	return startServerWith(t, fixtures.AllDocuments)
}

// newEnv returns an environment without a server or data, or skips the test if the X11 tools are missing.
func newEnv(t testing.TB) *harness.Env {
	t.Helper()
	if testing.Short() {
		t.Skip("tests in real windows take minutes")
	}

	prereq.SkipOrFailIfMissing(t, harness.CheckScreenTools())

	// The path from t.TempDir would be too long for a Unix socket.
	dir, err := os.MkdirTemp("", "windows-")
	if err != nil {
		t.Fatal(err)
	}

	h := &harness.Env{Dir: dir, BinDir: binDir(t), StepTimeout: stepTimeout, Logf: t.Logf}
	t.Cleanup(func() {
		h.StopAll()
		for _, p := range h.CrashedProcesses() {
			t.Errorf("%s crashed:\n%s", p.Name, p.LogTail())
		}
		if err := os.RemoveAll(dir); err != nil {
			t.Error(err)
		}
	})

	return h
}

// startServerWith starts a server with the sample data.
func startServerWith(t testing.TB, documents fixtures.DocumentSet) *harness.Env {
	t.Helper()
	h := newEnv(t)
	t.Cleanup(func() {
		h.StopAll()
		if err := sharedFixtures.SaveRenderedPages(documents, h.DataDir()); err != nil {
			t.Error(err)
		}
	})

	var err error
	if h.People, err = sharedFixtures.CopySampleData(t.Context(), documents, h.DataDir()); err != nil {
		t.Fatal(err)
	}
	if err := h.StartServer(t.Context(), "127.0.0.1:0", false); err != nil {
		t.Fatal(err)
	}

	return h
}

var sharedFixtures *fixtures.Cache

func TestMain(m *testing.M) {
	var err error
	if sharedFixtures, err = fixtures.Open(); err != nil {
		panic(err)
	}
	code := m.Run()
	_ = sharedFixtures.Close()
	os.Exit(code)
}

// binDir builds the server and the client, and returns the directory of both binaries. The client is built with the tag
// "inspect", so that it reports its visible elements.
func binDir(t testing.TB) string {
	t.Helper()
	for _, build := range []func() (string, error){sharedFixtures.Server, sharedFixtures.Client} {
		if _, err := build(); err != nil {
			t.Fatal(err)
		}
	}
	return sharedFixtures.Dir
}

// labelLookup returns a function that looks up a Vietnamese UI text and fills in its placeholders.
func labelLookup(t testing.TB) func(key string, values ...string) string {
	t.Helper()
	var all map[string]string
	if err := json.Unmarshal(translations.Vietnamese, &all); err != nil {
		t.Fatal(err)
	}

	return func(key string, values ...string) string {
		t.Helper()
		text, ok := all[key]
		if !ok {
			t.Fatalf("no translation has the key %q", key)
		}
		for i, v := range values {
			text = strings.ReplaceAll(text, "{"+string(rune('0'+i))+"}", v)
		}
		return text
	}
}
