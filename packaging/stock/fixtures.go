// Package fixtures provides what the browser tests and the window tests share: the built binaries and data directories
// with the sample meeting.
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

// Cache builds the binaries and the sample data on first use, and gives each test a copy of the data. The working
// directory must be a sibling of this package's, as it is for those tests.
type Cache struct {
	Dir        string // holds phonghop-server and phonghop once they are built
	persistent bool

	buildServer, buildClient func() error
	sampleMu                 sync.Mutex
}

// Open uses the directory named by PHONGHOP_STOCK and trusts its content, which suits consecutive runs on the same
// sources. Without that variable it creates a temporary directory that Close removes.
func Open() (s *Cache, err error) {
	s = &Cache{Dir: os.Getenv("PHONGHOP_STOCK")}
	if s.persistent = s.Dir != ""; s.persistent {
		err = os.MkdirAll(s.Dir, 0o700) //nolint:gosec // chosen by whoever runs the tests
	} else {
		s.Dir, err = os.MkdirTemp("", "stock-")
	}
	server, client := filepath.Join(s.Dir, "phonghop-server"), filepath.Join(s.Dir, "phonghop")
	s.buildServer = sync.OnceValue(func() error {
		return buildIfMissing(server, "CGO_ENABLED=0", "go", "build", "-trimpath", FastLinkFlag, "-o", server, "phonghop/server")
	})
	s.buildClient = sync.OnceValue(func() error {
		return buildIfMissing(client, "CGO_ENABLED=1", "../client.sh", client, "-trimpath", FastLinkFlag, "-tags", "sight")
	})
	return s, err
}

// FastLinkFlag omits debug information, which halves the link time.
const FastLinkFlag = "-ldflags=-w"

func buildIfMissing(program, env, tool string, args ...string) error {
	if _, err := os.Stat(program); err == nil { //nolint:gosec // inside the cache directory
		return nil
	}
	cmd := exec.Command(tool, args...) //nolint:gosec,noctx // fixed programs, shared by all tests
	cmd.Env = append(os.Environ(), env)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", cmd, err, out)
	}
	return nil
}

// Close removes the directory, unless PHONGHOP_STOCK named it.
func (s *Cache) Close() error {
	if s.persistent {
		return nil
	}
	return os.RemoveAll(s.Dir)
}

// Server builds the server if necessary and returns its path.
func (s *Cache) Server() (string, error) {
	return filepath.Join(s.Dir, "phonghop-server"), s.buildServer()
}

// Client builds the client with the "sight" tag if necessary and returns its path.
func (s *Cache) Client() (string, error) { return filepath.Join(s.Dir, "phonghop"), s.buildClient() }

// DocumentSet selects the documents of the sample.
type DocumentSet string

// Every device downloads all documents. The full set has several hundred pages, which takes longer than most tests.
const (
	AllDocuments   DocumentSet = "all"
	ShortDocuments DocumentSet = "short" // the published meeting has only the first pages of its first item's documents
)

// CopySample fills the directory data with the sample, its documents already indexed and rendered, and returns the
// sample users.
func (s *Cache) CopySample(ctx context.Context, documents DocumentSet, data string) ([]stage.Person, error) {
	if err := s.buildServer(); err != nil {
		return nil, err
	}
	s.sampleMu.Lock()
	defer s.sampleMu.Unlock()
	return s.copySample(ctx, documents, data)
}

func (s *Cache) sampleEnv(documents DocumentSet) *stage.Env {
	return &stage.Env{Dir: filepath.Join(s.Dir, string(documents)), BinDir: s.Dir, StepTimeout: 3 * time.Minute}
}

func (s *Cache) copySample(ctx context.Context, documents DocumentSet, data string) (people []stage.Person, err error) {
	sample := s.sampleEnv(documents)
	list := filepath.Join(sample.Dir, "people.json") // written last, to mark the sample as complete
	text, err := os.ReadFile(list)                   //nolint:gosec // inside the cache directory
	if err != nil {
		if err := s.createSample(ctx, documents, sample); err != nil {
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
	return people, copyMissing(sample.DataDir(), data, ".")
}

func (s *Cache) createSample(ctx context.Context, documents DocumentSet, sample *stage.Env) (err error) {
	if err := errors.Join(os.RemoveAll(sample.Dir), os.MkdirAll(sample.Dir, 0o700)); err != nil {
		return err
	}
	if documents == AllDocuments {
		return sample.CreateSample(ctx, "--prepared")
	}
	if sample.People, err = s.copySample(ctx, AllDocuments, sample.DataDir()); err != nil {
		return err
	}
	if err = sample.StartServer(ctx, "127.0.0.1:0", false); err == nil {
		err = shortenDocuments(ctx, sample)
	}
	sample.StopAll()
	// Each test generates its own key and starts without backups.
	return errors.Join(err, os.RemoveAll(filepath.Join(sample.DataDir(), "tls")), os.RemoveAll(filepath.Join(sample.DataDir(), "backups")))
}

// SaveRenderedPages copies the rendered pages of a stopped server into the sample, for later tests to reuse.
func (s *Cache) SaveRenderedPages(documents DocumentSet, data string) error {
	s.sampleMu.Lock()
	defer s.sampleMu.Unlock()
	return copyMissing(data, s.sampleEnv(documents).DataDir(), "cache/pages")
}

// copyMissing copies the files under the subdirectory below from one data directory to another, and skips existing
// ones. Rendered pages and compiled code are immutable, so they are hard-linked if possible.
func copyMissing(from, to, below string) error {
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
		content, err := os.ReadFile(source) //nolint:gosec // test directories
		if err != nil {
			return err
		}
		return os.WriteFile(target, content, 0o600) //nolint:gosec // as above
	})
}
