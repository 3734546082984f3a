package windowtest

import (
	"encoding/json"
	"os"
	"strings"
	"testing"
	"time"

	"phonghop/assets/translations"
	"phonghop/packaging/stage"
	"phonghop/packaging/stock"
)

// within is how long one step may take: generous, for slow machines.
const within = 90 * time.Second

func open(t testing.TB) *stage.House     { t.Helper(); return openWith(t, stock.ShortPapers) }
func openFull(t testing.TB) *stage.House { t.Helper(); return openWith(t, stock.AllPapers) }

// openWith fills a room with the sample and starts its server, or skips the test
// where there is nothing to show windows on.
func openWith(t testing.TB, papers stock.Papers) *stage.House {
	t.Helper()
	if testing.Short() {
		t.Skip("whole windows take minutes")
	}
	if err := stage.Tools(); err != nil {
		t.Skip(err)
	}
	// Sockets have short names, which folders of tests do not.
	dir, err := os.MkdirTemp("", "windows-")
	if err != nil {
		t.Fatal(err)
	}
	h := &stage.House{Dir: dir, Programs: programs(t), Within: within, Say: t.Logf}
	t.Cleanup(func() {
		h.End()
		if err := made.KeepPages(papers, h.Data()); err != nil {
			t.Error(err)
		}
		for _, p := range h.Crashed() {
			t.Errorf("%s broke down:\n%s", p.Name, p.Tail())
		}
		if err := os.RemoveAll(dir); err != nil {
			t.Error(err)
		}
	})
	if h.People, err = made.Furnish(t.Context(), papers, h.Data()); err != nil {
		t.Fatal(err)
	}
	if err := h.Serve(t.Context(), "127.0.0.1:0", false); err != nil {
		t.Fatal(err)
	}
	return h
}

// made is what the tests share.
var made *stock.Stock

func TestMain(m *testing.M) {
	var err error
	if made, err = stock.Open(); err != nil {
		panic(err)
	}
	code := m.Run()
	_ = made.Close()
	os.Exit(code)
}

// programs gives the folder of the server, and of the client that tells what it shows.
func programs(t testing.TB) string {
	t.Helper()
	for _, build := range []func() (string, error){made.Server, made.Client} {
		if _, err := build(); err != nil {
			t.Fatal(err)
		}
	}
	return made.Dir
}

// words gives the words of the screens in the first language. What stands for
// values is put in its place.
func words(t testing.TB) func(key string, values ...string) string {
	t.Helper()
	var all map[string]string
	if err := json.Unmarshal(translations.Vietnamese, &all); err != nil {
		t.Fatal(err)
	}
	return func(key string, values ...string) string {
		t.Helper()
		text, ok := all[key]
		if !ok {
			t.Fatalf("the screens have no words %q", key)
		}
		for i, v := range values {
			text = strings.ReplaceAll(text, "{"+string(rune('0'+i))+"}", v)
		}
		return text
	}
}
