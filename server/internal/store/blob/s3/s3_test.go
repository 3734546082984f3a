package s3

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/blob/s3/s3test"
	"phonghop/server/internal/store/storetest"
)

func open(t testing.TB, address, folder string) *blob.Cache {
	t.Helper()
	s, err := Open(t.Context(), address, folder, "ours", func(err error) error { return err })
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// withEmptyCache returns a function that reopens the store with an empty cache. This simulates a second server that
// uses the bucket.
func withEmptyCache(t *testing.T, address string) func() document.BlobStore {
	cacheDir := t.TempDir()
	return func() document.BlobStore {
		if err := os.RemoveAll(filepath.Join(cacheDir, "aa")); err != nil {
			t.Fatal(err)
		}

		found, err := filepath.Glob(filepath.Join(cacheDir, "??"))
		for _, folder := range found {
			err = errors.Join(err, os.RemoveAll(folder))
		}

		if err != nil {
			t.Fatal(err)
		}

		return open(t, address, cacheDir)
	}
}

func TestStore(t *testing.T) {
	storetest.RunBlobStoreTests(t, func(t *testing.T) func() document.BlobStore {
		return withEmptyCache(t, s3test.New(t).Address)
	})
}

// s3AddressEnvVar names the variable with the address (http://HOST) of a real S3 store. The credentials in the
// environment must allow creating buckets.
const s3AddressEnvVar = "PHONGHOP_TEST_S3"

func TestAgainstRealS3Server(t *testing.T) {
	endpoint := os.Getenv(s3AddressEnvVar)
	if endpoint == "" {
		t.Skipf("set %s=http://HOST, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY to test a real store", s3AddressEnvVar)
	}

	storetest.RunBlobStoreTests(t, func(t *testing.T) func() document.BlobStore {
		address := fmt.Sprintf("s3://phonghop-%s/of/ours?endpoint=%s", strings.ToLower(rand.Text()), endpoint)
		remote, err := newClient(address, os.Getenv)
		if err != nil {
			t.Fatal(err)
		}
		if err := remote.MakeBucket(t.Context(), remote.bucket, minio.MakeBucketOptions{}); err != nil {
			t.Fatal(err)
		}
		return withEmptyCache(t, address)
	})
}

func put(t *testing.T, s *blob.Cache, content string) string {
	t.Helper()
	info, err := s.Put(t.Context(), strings.NewReader(content), 100)
	if err != nil {
		t.Fatal(err)
	}
	return info.Hash
}

// During an outage cached files stay readable, and uploads fail without leaving a file.
func TestStoreUnavailable(t *testing.T) {
	remote := s3test.New(t)
	s := open(t, remote.Address, t.TempDir())
	cached := put(t, s, "tờ trình")
	uncached := put(t, open(t, remote.Address, t.TempDir()), "báo cáo")
	remote.SetUnavailable(true)
	if _, err := s.Path(cached); err != nil {
		t.Errorf("Path of a cached file: %v", err)
	}
	if _, err := s.Path(uncached); err == nil || errors.Is(err, fs.ErrNotExist) || errors.Is(err, blob.ErrDamaged) {
		t.Errorf("Path of an uncached file: %v, want an outage error", err)
	}

	for _, content := range []string{"mới", "tờ trình"} {
		if info, err := s.Put(t.Context(), strings.NewReader(content), 100); err == nil {
			t.Errorf("Put(%q) = %v during an outage, want an error", content, info)
		}
	}

	remote.SetUnavailable(false)
	sum := sha256.Sum256([]byte("mới"))
	if _, err := s.Path(hex.EncodeToString(sum[:])); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("Path of a failed upload: %v", err)
	}

	for _, hash := range []string{cached, uncached} {
		if _, err := s.Path(hash); err != nil {
			t.Errorf("Path after the outage: %v", err)
		}
	}
}

// A corrupt remote file is never served; a corrupt cached file is downloaded again.
func TestCorruptCopies(t *testing.T) {
	remote := s3test.New(t)
	s := open(t, remote.Address, t.TempDir())
	hash := put(t, s, "tờ trình")

	path, err := s.Path(hash)
	if err != nil {
		t.Fatal(err)
	}

	corruptCache := func() {
		t.Helper()
		if err := os.WriteFile(path, []byte("tờ"), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	corruptCache()
	if again, err := s.Path(hash); err != nil || again != path {
		t.Errorf("Path() = %q, %v", again, err)
	}
	if data, err := os.ReadFile(path); string(data) != "tờ trình" || err != nil {
		t.Errorf("cached content = %q, %v", data, err)
	}

	remote.Corrupt(hash[:2]+"/"+hash, "tờ trìnH")
	corruptCache()
	if _, err := s.Path(hash); !errors.Is(err, blob.ErrDamaged) {
		t.Errorf("damaged in both places: %v", err)
	}

	put(t, s, "tờ trình") // the same file, uploaded again
	if _, err := open(t, remote.Address, t.TempDir()).Path(hash); err != nil {
		t.Errorf("uploaded again: %v", err)
	}
}

func TestOpenErrors(t *testing.T) {
	address := s3test.New(t).Address
	open(t, address, t.TempDir())
	for _, c := range []struct {
		address, key, room string
		want               error
	}{
		{"", "key", "ours", ErrInvalidAddress},
		{"http://room", "key", "ours", ErrInvalidAddress},
		{"s3://", "key", "ours", ErrInvalidAddress},
		{"s3://room?endpoint=ftp://x", "key", "ours", ErrInvalidAddress},
		{"s3://room?endpoint=http://x/path", "key", "ours", ErrInvalidAddress},
		{address, "", "ours", ErrNoCredentials},
		{address, "other", "ours", ErrRefused},
		{strings.Replace(address, "room", "hall", 1), "key", "ours", ErrRefused},
		{address, "key", "theirs", ErrOtherRoom},
	} {
		t.Setenv("AWS_ACCESS_KEY_ID", c.key)
		if s, err := Open(t.Context(), c.address, t.TempDir(), c.room, func(error) error { return nil }); !errors.Is(err, c.want) {
			t.Errorf("%s as %q: %v, %v, want %v", c.address, c.key, s, err, c.want)
		}
	}
}
