package windowtest

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/assets/translations"
	"phonghop/packaging/stage"
)

// within is how long one step may take: generous, for slow machines.
const within = 90 * time.Second

// open is openFull with the papers of the first item alone.
func open(t testing.TB) *stage.House {
	t.Helper()
	h := openFull(t)
	secretary, err := h.Who(stage.Seat{Role: "secretary"})
	if err == nil {
		err = h.Room.KeepFirstPapers(t.Context(), secretary)
	}
	if err != nil {
		t.Fatal(err)
	}
	return h
}

// openFull fills a room with the sample and starts its server, or skips the test
// where there is nothing to show windows on.
func openFull(t testing.TB) *stage.House {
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
		keepPages(t, h)
		for _, p := range h.Crashed() {
			t.Errorf("%s broke down:\n%s", p.Name, p.Tail())
		}
		if err := os.RemoveAll(dir); err != nil {
			t.Error(err)
		}
	})
	h.People = furnish(t, h)
	if err := h.Serve(t.Context(), "127.0.0.1:0", false); err != nil {
		t.Fatal(err)
	}
	return h
}

// made is the folder of what the tests share, each made once: the programs,
// and a room with the sample meeting, of which every house has a copy.
var made struct {
	folder string
	people []stage.Person
	room   sync.Mutex // the sample's, with the pages that were drawn for it
}

// build makes the programs once for all tests.
var build = sync.OnceValue(func() error {
	server := exec.Command("go", "build", "-trimpath", "-o", filepath.Join(made.folder, "phonghop-server"), "phonghop/server") //nolint:gosec // a fixed program
	server.Env = append(os.Environ(), "CGO_ENABLED=0")
	client := exec.Command("../client.sh", filepath.Join(made.folder, "phonghop"), "-trimpath", "-tags", "sight") //nolint:gosec // a fixed program
	for _, build := range []*exec.Cmd{server, client} {
		if out, err := build.CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w\n%s", build, err, out)
		}
	}
	return nil
})

func TestMain(m *testing.M) {
	var err error
	if made.folder, err = os.MkdirTemp("", "programs-"); err != nil {
		panic(err)
	}
	code := m.Run()
	_ = os.RemoveAll(made.folder)
	os.Exit(code)
}

// furnish copies the sample into a house and gives its people. What is drawn
// there need not be drawn for the next.
func furnish(t testing.TB, h *stage.House) []stage.Person {
	t.Helper()
	made.room.Lock()
	defer made.room.Unlock()
	sample := &stage.House{Dir: made.folder, Programs: h.Programs, Within: within, People: made.people}
	if made.people == nil {
		if err := sample.Fill(t.Context(), "--prepared"); err != nil {
			t.Fatal(err)
		}
		made.people = sample.People
	}
	copied(t, sample.Data(), h.Dir)
	return sample.People
}

// keepPages has the next houses find the pages that were drawn for one whose server has ended.
func keepPages(t testing.TB, h *stage.House) {
	t.Helper()
	made.room.Lock()
	defer made.room.Unlock()
	sample := &stage.House{Dir: made.folder}
	copied(t, filepath.Join(h.Data(), "cache", "pages"), filepath.Join(sample.Data(), "cache"))
}

func copied(t testing.TB, from, to string) {
	t.Helper()
	if out, err := exec.Command("cp", "-a", from, to).CombinedOutput(); err != nil { //nolint:gosec // folders of this test
		t.Errorf("copy %s: %v\n%s", from, err, out)
	}
}

// programs gives the folder of the server, and of the client that tells what it shows.
func programs(t testing.TB) string {
	t.Helper()
	if ready := os.Getenv("PHONGHOP_SIGHT_PROGRAMS"); ready != "" {
		return ready
	}
	if err := build(); err != nil {
		t.Fatal(err)
	}
	return made.folder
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
