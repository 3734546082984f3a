// Package stock has what the tests of browsers and of windows share: the programs, and rooms with the sample meeting.
package stock

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"phonghop/packaging/stage"
)

// Stock is what the houses of tests have in common, each part made when it is first asked for: the programs, and a room with the
// sample, of which every house gets a copy. It is used from a folder beside this one, as tests are run.
type Stock struct {
	Dir  string // has phonghop-server and phonghop, once they were asked for
	kept bool

	server, client func() error
	room           sync.Mutex
}

// Open takes the folder that PHONGHOP_STOCK names, and all that is there already as it is: that is for runs one after the other
// on the same sources. Without it, the folder is a new one that Close removes.
func Open() (s *Stock, err error) {
	s = &Stock{Dir: os.Getenv("PHONGHOP_STOCK")}
	if s.kept = s.Dir != ""; s.kept {
		err = os.MkdirAll(s.Dir, 0o700) //nolint:gosec // named by who runs the tests
	} else {
		s.Dir, err = os.MkdirTemp("", "stock-")
	}
	server, client := filepath.Join(s.Dir, "phonghop-server"), filepath.Join(s.Dir, "phonghop")
	s.server = sync.OnceValue(func() error {
		return build(server, "CGO_ENABLED=0", "go", "build", "-trimpath", Quickly, "-o", server, "phonghop/server")
	})
	s.client = sync.OnceValue(func() error {
		return build(client, "CGO_ENABLED=1", "../client.sh", client, "-trimpath", Quickly, "-tags", "sight")
	})
	return s, err
}

// Quickly has a program linked without what only a debugger reads, in half the time.
const Quickly = "-ldflags=-w"

func build(program, env, tool string, args ...string) error {
	if _, err := os.Stat(program); err == nil { //nolint:gosec // in the stock
		return nil
	}
	cmd := exec.Command(tool, args...) //nolint:gosec,noctx // fixed programs, for all tests at once
	cmd.Env = append(os.Environ(), env)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", cmd, err, out)
	}
	return nil
}

// Close removes what was made, unless it is kept for the next run.
func (s *Stock) Close() error {
	if s.kept {
		return nil
	}
	return os.RemoveAll(s.Dir)
}

// Server gives the server's program.
func (s *Stock) Server() (string, error) { return filepath.Join(s.Dir, "phonghop-server"), s.server() }

// Client gives the client that tells what it shows.
func (s *Stock) Client() (string, error) { return filepath.Join(s.Dir, "phonghop"), s.client() }

// Papers says which of its papers the sample has.
type Papers string

// Each device fetches all papers that there are, some hundred pages, which takes longer than most of what is tried with it.
const (
	AllPapers   Papers = "all"
	ShortPapers Papers = "short" // the meeting that waits has the first pages of the papers of its first item, and no others
)

// Furnish makes a data folder that has the sample, its papers read and drawn, and gives its people.
func (s *Stock) Furnish(ctx context.Context, papers Papers, data string) ([]stage.Person, error) {
	if err := s.server(); err != nil {
		return nil, err
	}
	s.room.Lock()
	defer s.room.Unlock()
	return s.furnish(ctx, papers, data)
}

func (s *Stock) sample(papers Papers) *stage.House {
	return &stage.House{Dir: filepath.Join(s.Dir, string(papers)), Programs: s.Dir, Within: 3 * time.Minute}
}

func (s *Stock) furnish(ctx context.Context, papers Papers, data string) (people []stage.Person, err error) {
	sample := s.sample(papers)
	list := filepath.Join(sample.Dir, "people.json") // written last: a sample without it is not whole
	text, err := os.ReadFile(list)                   //nolint:gosec // the stock's own
	if err != nil {
		if err := s.fill(ctx, papers, sample); err != nil {
			return nil, err
		}
		text, err = json.Marshal(sample.People)
		if err := errors.Join(err, os.WriteFile(list, text, 0o600)); err != nil {
			return nil, err
		}
	}
	if err := json.Unmarshal(text, &people); err != nil {
		return nil, err
	}
	return people, copyBelow(sample.Data(), data, ".")
}

func (s *Stock) fill(ctx context.Context, papers Papers, sample *stage.House) (err error) {
	if err := errors.Join(os.RemoveAll(sample.Dir), os.MkdirAll(sample.Dir, 0o700)); err != nil {
		return err
	}
	if papers == AllPapers {
		return sample.Fill(ctx, "--prepared")
	}
	if sample.People, err = s.furnish(ctx, AllPapers, sample.Data()); err != nil {
		return err
	}
	if err = sample.Serve(ctx, "127.0.0.1:0", false); err == nil {
		err = shorten(ctx, sample)
	}
	sample.End()
	// Each house makes a key of its own, and has no backups yet.
	return errors.Join(err, os.RemoveAll(filepath.Join(sample.Data(), "tls")), os.RemoveAll(filepath.Join(sample.Data(), "backups")))
}

// KeepPages has the next houses find the pages that were drawn for one whose server has ended.
func (s *Stock) KeepPages(papers Papers, data string) error {
	s.room.Lock()
	defer s.room.Unlock()
	return copyBelow(data, s.sample(papers).Data(), "cache/pages")
}

// copyBelow gives one data folder the files below a place of another, where it has them not. Drawn pages and compiled code are
// never written twice, and are shared if the disk can.
func copyBelow(from, to, below string) error {
	return fs.WalkDir(os.DirFS(from), below, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		source, target := filepath.Join(from, name), filepath.Join(to, name)
		if d.IsDir() {
			return os.MkdirAll(target, 0o700)
		}
		shared := strings.HasPrefix(name, "cache/pages/") || strings.HasPrefix(name, "cache/code/")
		if _, err := os.Stat(target); err == nil || shared && os.Link(source, target) == nil {
			return nil
		}
		content, err := os.ReadFile(source) //nolint:gosec // folders of tests
		if err != nil {
			return err
		}
		return os.WriteFile(target, content, 0o600) //nolint:gosec // as above
	})
}
