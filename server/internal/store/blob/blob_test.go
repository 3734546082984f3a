package blob

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/iotest"
	"time"

	"pgregory.net/rapid"
)

func open(t testing.TB) *Store {
	t.Helper()
	s, err := Open(filepath.Join(t.TempDir(), "blobs"))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// listFiles returns the names of all files in the store, including partial ones.
func listFiles(t testing.TB, s *Store) []string {
	t.Helper()
	var names []string

	err := filepath.WalkDir(s.root, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			names = append(names, filepath.Base(path))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	return names
}

func TestPutAndRead(t *testing.T) {
	t.Parallel()
	s := open(t)
	rapid.Check(t, func(t *rapid.T) {
		data := rapid.SliceOfN(rapid.Byte(), 0, 100_000).Draw(t, "data")
		info, err := s.Put(context.Background(), iotest.HalfReader(bytes.NewReader(data)), 100_000)
		if err != nil {
			t.Fatal(err)
		}

		sum := sha256.Sum256(data)
		if want := (HashAndSize{Hash: hex.EncodeToString(sum[:]), SizeBytes: int64(len(data))}); info != want {
			t.Fatalf("got %+v, want %+v", info, want)
		}
		if again, err := s.Stat(info.Hash); err != nil || again != info {
			t.Fatalf("stat: %+v, %v", again, err)
		}

		f, err := s.Open(info.Hash)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()

		from := rapid.IntRange(0, len(data)).Draw(t, "from")
		if _, err := f.Seek(int64(from), io.SeekStart); err != nil {
			t.Fatal(err)
		}
		if got, err := io.ReadAll(f); err != nil || !bytes.Equal(got, data[from:]) {
			t.Fatalf("read %d bytes from %d, %v", len(got), from, err)
		}
	})
}

func TestContentIsDeduplicated(t *testing.T) {
	t.Parallel()
	s := open(t)
	var wg sync.WaitGroup
	for range 20 {
		wg.Go(func() {
			if _, err := s.Put(t.Context(), strings.NewReader("the same"), 100); err != nil {
				t.Error(err)
			}
		})
	}

	wg.Wait()
	if got := listFiles(t, s); len(got) != 1 {
		t.Errorf("stored files = %v, want exactly one", got)
	}
}

func TestPutFailures(t *testing.T) {
	t.Parallel()
	errBroken := errors.New("connection lost")
	cancelled, cancel := context.WithCancelCause(t.Context())
	cancel(errBroken)

	for _, c := range []struct {
		name string
		ctx  context.Context
		r    io.Reader
		want error
	}{
		{"one byte too many", t.Context(), strings.NewReader("12345678901"), ErrTooLarge},
		{"endless", t.Context(), endlessReader{}, ErrTooLarge},
		{"read error midway", t.Context(), io.MultiReader(strings.NewReader("12345"), iotest.ErrReader(errBroken)), errBroken},
		{
			"truncated request body",
			t.Context(),
			io.MultiReader(strings.NewReader("12345"), iotest.ErrReader(io.ErrUnexpectedEOF)),
			io.ErrUnexpectedEOF,
		},
		{"cancelled context", cancelled, strings.NewReader("12345"), errBroken},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := open(t)
			if _, err := s.Put(c.ctx, c.r, 10); !errors.Is(err, c.want) {
				t.Errorf("got %v, want %v", err, c.want)
			}
			if left := listFiles(t, s); len(left) > 0 {
				t.Errorf("files left behind = %v, want none", left)
			}
		})
	}
}

type endlessReader struct{}

func (endlessReader) Read(p []byte) (int, error) { return len(p), nil }

func TestOpenRemovesTemporaryFiles(t *testing.T) {
	t.Parallel()
	s := open(t)

	info, err := s.Put(t.Context(), strings.NewReader("kept"), 100)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(s.tempDir, "1.part"), []byte("half"), 0o600); err != nil {
		t.Fatal(err)
	}

	s, err = Open(s.root)
	if err != nil {
		t.Fatal(err)
	}
	if got := listFiles(t, s); len(got) != 1 || got[0] != info.Hash {
		t.Errorf("stored files = %v, want exactly one", got)
	}
}

// A truncated file is replaced by the next upload of the same content.
func TestDamagedFileIsReplaced(t *testing.T) {
	t.Parallel()
	s := open(t)
	for range 2 {
		info, err := s.Put(t.Context(), strings.NewReader("content"), 100)
		if err != nil {
			t.Fatal(err)
		}
		if stat, err := s.Stat(info.Hash); err != nil || stat.SizeBytes != 7 {
			t.Fatalf("Stat() = %+v, %v", stat, err)
		}
		if err := os.Truncate(s.filePath(info.Hash), 3); err != nil {
			t.Fatal(err)
		}
	}
}

// A modified file is never served, and storing the same content repairs it.
func TestDamagedFiles(t *testing.T) {
	s := open(t)
	put := func() (info HashAndSize) {
		t.Helper()
		info, err := s.Put(t.Context(), strings.NewReader("tờ trình"), 100)
		if err != nil {
			t.Fatal(err)
		}
		return info
	}

	info := put()
	path, err := s.Path(info.Hash)
	if err != nil {
		t.Fatal(err)
	}

	for name, content := range map[string]string{"a byte flipped": "tờ trìnH", "cut off": "tờ", "empty": ""} {
		if err := os.Chmod(path, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}

		later := time.Now().Add(time.Hour) // works with any timestamp resolution
		if err := os.Chtimes(path, later, later); err != nil {
			t.Fatal(err)
		}
		if f, err := s.Open(info.Hash); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s: Open = %v, %v", name, f, err)
		}
		if _, err := s.Path(info.Hash); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s: Path: %v", name, err)
		}

		put()
		f, err := s.Open(info.Hash)
		if err != nil {
			t.Fatalf("%s: Open after repair: %v", name, err)
		}
		if data, err := io.ReadAll(f); string(data) != "tờ trình" || err != nil {
			t.Errorf("%s: content after repair = %q, %v", name, data, err)
		}

		_ = f.Close()
	}
}
