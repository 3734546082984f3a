package storetest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/iotest"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/blob"
)

// RunBlobStoreTests tests an implementation of document.BlobStore. The parameter setup is described at
// RunEventLogTests.
func RunBlobStoreTests(t *testing.T, setup func(t *testing.T) (open func() document.BlobStore)) {
	for _, c := range []struct {
		name string
		test func(t *testing.T, open func() document.BlobStore)
	}{
		{"Read", testBlobsRead},
		{"Deduplicate", testBlobsDeduplicate},
		{"Delete", testBlobsDelete},
		{"Failures", testBlobsFailures},
		{"BadHashes", testBlobsBadHashes},
		{"ResumeUpload", testBlobsResumeUpload},
		{"UploadLimits", testBlobsUploadLimits},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(t, setup(t)) })
	}
}

func sha256Hex(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}

func putBlob(t *testing.T, s document.BlobStore, data []byte) string {
	t.Helper()
	info, err := s.Put(t.Context(), iotest.HalfReader(bytes.NewReader(data)), int64(len(data)))
	if want := (blob.HashAndSize{Hash: sha256Hex(data), SizeBytes: int64(len(data))}); err != nil || info != want {
		t.Fatalf("put: %+v, %v, want %+v", info, err, want)
	}
	return info.Hash
}

// wantBlob reads a file from several offsets and checks its content.
func wantBlob(t *testing.T, s document.BlobStore, data []byte) {
	t.Helper()
	f, err := s.Open(sha256Hex(data))
	if err != nil {
		t.Fatalf("open: %v", err)
	}
	defer func() { _ = f.Close() }()

	for _, from := range []int{0, len(data) / 3, len(data)} {
		if _, err := f.Seek(int64(from), io.SeekStart); err != nil {
			t.Fatal(err)
		}
		if got, err := io.ReadAll(f); err != nil || !bytes.Equal(got, data[from:]) {
			t.Errorf("read %d bytes from offset %d, %v, want %d", len(got), from, err, len(data)-from)
		}
	}
}

func testBlobsRead(t *testing.T, open func() document.BlobStore) {
	s := open()
	all := [][]byte{{}, []byte("tờ trình"), bytes.Repeat([]byte("phòng họp "), 100_000)}
	for _, data := range all {
		putBlob(t, s, data)
	}

	for range 2 {
		for _, data := range all {
			wantBlob(t, s, data)
			if path, err := s.Path(sha256Hex(data)); err != nil || path == "" {
				t.Errorf("path: %q, %v", path, err)
			}
			s.MarkUnverified(sha256Hex(data)) // verified again, and intact
		}
		s = open()
	}
}

func testBlobsDeduplicate(t *testing.T, open func() document.BlobStore) {
	s := open()
	data := []byte("the same")
	var wg sync.WaitGroup
	for range 20 {
		wg.Go(func() {
			if _, err := s.Put(t.Context(), bytes.NewReader(data), 100); err != nil {
				t.Error(err)
			}
		})
	}

	wg.Wait()
	wantBlob(t, open(), data)
}

func testBlobsDelete(t *testing.T, open func() document.BlobStore) {
	s := open()
	hash := putBlob(t, s, []byte("content"))
	putBlob(t, s, []byte("other"))

	for range 2 {
		if err := s.Delete(hash); err != nil {
			t.Fatal(err)
		}
	}

	for range 2 {
		if _, err := s.Open(hash); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("open: %v", err)
		}
		if _, err := s.Path(hash); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("path: %v", err)
		}
		wantBlob(t, s, []byte("other"))
		s = open()
	}

	putBlob(t, s, []byte("content"))
	wantBlob(t, s, []byte("content"))
}

var errConnectionLost = errors.New("connection lost")

// readerFailingAfter returns a reader that yields data and then fails.
func readerFailingAfter(data []byte) io.Reader {
	return io.MultiReader(bytes.NewReader(data), iotest.ErrReader(errConnectionLost))
}

func testBlobsFailures(t *testing.T, open func() document.BlobStore) {
	s := open()
	cancelled, cancel := context.WithCancelCause(t.Context())
	cancel(errConnectionLost)

	for name, c := range map[string]struct {
		ctx  context.Context
		r    io.Reader
		want error
	}{
		"one byte too many": {t.Context(), strings.NewReader("12345678901"), blob.ErrTooLarge},
		"cut off":           {t.Context(), readerFailingAfter([]byte("12345")), errConnectionLost},
		"cut off by HTTP": {
			ctx:  t.Context(),
			r:    io.MultiReader(strings.NewReader("12345"), iotest.ErrReader(io.ErrUnexpectedEOF)),
			want: io.ErrUnexpectedEOF,
		},
		"cancelled context": {cancelled, strings.NewReader("12345"), errConnectionLost},
	} {
		if _, err := s.Put(c.ctx, c.r, 10); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}

	for _, content := range []string{"12345", "1234567890", "12345678901"} {
		if _, err := s.Open(sha256Hex([]byte(content))); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("Open(%q) after a failed Put: %v", content, err)
		}
	}
}

func testBlobsBadHashes(t *testing.T, open func() document.BlobStore) {
	s := open()
	for _, hash := range []string{
		"",
		"ab",
		"../../../etc/passwd",
		strings.Repeat("A", 64),
		strings.Repeat("g", 64),
		strings.Repeat("a", 63) + "/",
		strings.Repeat("a", 65),
	} {
		if _, err := s.Open(hash); !errors.Is(err, blob.ErrBadHash) {
			t.Errorf("open %q: %v", hash, err)
		}
		if _, err := s.Path(hash); !errors.Is(err, blob.ErrBadHash) {
			t.Errorf("path %q: %v", hash, err)
		}
		if err := s.Delete(hash); !errors.Is(err, blob.ErrBadHash) {
			t.Errorf("delete %q: %v", hash, err)
		}
	}
}

// testBlobsResumeUpload checks that a file is intact after any number of interruptions and restarts.
func testBlobsResumeUpload(t *testing.T, open func() document.BlobStore) {
	content := bytes.Repeat([]byte("biên bản "), 5_000)
	for _, size := range []int64{-1, int64(len(content))} {
		s := open()
		key := fmt.Sprint("of ", size)
		for _, cutAt := range []int{0, 1, 30_000, 30_000} {
			progress, err := s.UploadProgress(t.Context(), key)
			if err != nil || progress.Hash != sha256Hex(content[:progress.SizeBytes]) {
				t.Fatalf("UploadProgress() = %+v, %v", progress, err)
			}

			_, err = s.ResumeUpload(
				t.Context(),
				key,
				progress.SizeBytes,
				size,
				readerFailingAfter(content[progress.SizeBytes:max(cutAt, int(progress.SizeBytes))]),
				1<<20,
				nil,
			)
			if !errors.Is(err, errConnectionLost) {
				t.Fatal(err)
			}

			s = open()
		}

		got, err := s.ResumeUpload(t.Context(), key, 30_000, size, bytes.NewReader(content[30_000:]), 1<<20, nil)
		if err != nil || got != (blob.HashAndSize{Hash: sha256Hex(content), SizeBytes: int64(len(content))}) {
			t.Fatalf("ResumeUpload() = %+v, %v", got, err)
		}
		if progress, err := s.UploadProgress(t.Context(), key); progress.SizeBytes != 0 || err != nil {
			t.Errorf("UploadProgress after completion = %+v, %v", progress, err)
		}

		wantBlob(t, open(), content)
	}
}

func testBlobsUploadLimits(t *testing.T, open func() document.BlobStore) {
	s := open()
	_, _ = s.ResumeUpload(t.Context(), "a", 0, 10, readerFailingAfter([]byte("01234")), 100, nil)
	for name, c := range map[string]struct {
		from, size int64
		body       []byte
		want       error
	}{
		"offset too high":              {6, 10, []byte("6789"), blob.ErrWrongResumeOffset},
		"offset too low":               {4, 10, []byte("456789"), blob.ErrWrongResumeOffset},
		"declared size over the limit": {0, 200, nil, blob.ErrTooLarge},
	} {
		if _, err := s.ResumeUpload(t.Context(), "a", c.from, c.size, bytes.NewReader(c.body), 100, nil); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}

	if _, err := s.ResumeUpload(t.Context(), "b", 0, 10, strings.NewReader("01234"), 100, nil); !errors.Is(err, blob.ErrIncomplete) {
		t.Errorf("incomplete upload: %v", err)
	}
	if err := s.AbortUpload(t.Context(), "b"); err != nil {
		t.Fatal(err)
	}
	if progress, err := s.UploadProgress(t.Context(), "b"); progress.SizeBytes != 0 || err != nil {
		t.Errorf("UploadProgress after AbortUpload = %+v, %v", progress, err)
	}
	if data := slices.Repeat([]byte{1}, 100); putBlob(t, s, data) != sha256Hex(data) { // exactly the limit
		t.Error("Put at the size limit returned the wrong hash")
	}
}
