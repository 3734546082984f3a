// Package s3test provides a fake S3 server with fault injection.
package s3test

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"
)

// Store is a fake S3 server with one bucket.
type Store struct {
	Address string // for s3.Open; New sets the credentials in the environment

	mu          sync.Mutex
	objects     map[string][]byte
	unavailable bool
}

// New starts a server that is closed when the test ends.
func New(t testing.TB) *Store {
	t.Helper()
	t.Setenv("AWS_ACCESS_KEY_ID", "key")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "secret-of-a-test")
	t.Setenv("AWS_SESSION_TOKEN", "")
	s := &Store{objects: map[string][]byte{}}
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	s.Address = "s3://room?region=x&endpoint=" + server.URL

	return s
}

// SetUnavailable sets whether all requests fail.
func (s *Store) SetUnavailable(unavailable bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unavailable = unavailable
}

// Corrupt overwrites the content of an object.
func (s *Store) Corrupt(name, content string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.objects[name] = []byte(content)
}

// ObjectsContaining returns the names of the objects whose content includes text.
func (s *Store) ObjectsContaining(text string) (names []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, data := range s.objects {
		if strings.Contains(string(data), text) {
			names = append(names, name)
		}
	}
	return names
}

// ServeHTTP implements http.Handler.
func (s *Store) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return // the sender is gone
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	name, inBucket := strings.CutPrefix(r.URL.Path, "/room/")
	data, exists := s.objects[name]
	sum := sha256.Sum256(body)
	switch {
	case s.unavailable:
		writeError(w, http.StatusNotImplemented, "NotImplemented") // a status that clients do not retry
	case !strings.Contains(r.Header.Get("Authorization"), "Credential=key/"):
		writeError(w, http.StatusForbidden, "InvalidAccessKeyId")
	case !inBucket:
		writeError(w, http.StatusNotFound, "NoSuchBucket")
	case r.Method == http.MethodPut && r.Header.Get("X-Amz-Content-Sha256") != hex.EncodeToString(sum[:]):
		writeError(w, http.StatusBadRequest, "XAmzContentSHA256Mismatch")
	case r.Method == http.MethodPut:
		s.objects[name] = body
	case r.Method == http.MethodDelete:
		delete(s.objects, name)
		w.WriteHeader(http.StatusNoContent)
	case !exists:
		writeError(w, http.StatusNotFound, "NoSuchKey")
	default:
		w.Header().Set("Last-Modified", time.Unix(0, 0).UTC().Format(http.TimeFormat))
		_, _ = w.Write(data)
	}
}

func writeError(w http.ResponseWriter, status int, code string) {
	w.WriteHeader(status)
	_, _ = fmt.Fprintf(w, "<Error><Code>%s</Code></Error>", code)
}
