// Package s3test gives tests a store that answers as S3 does, and that they can
// make fail.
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

// Store has one bucket.
type Store struct {
	Address string // for package s3; the keys are in the test's environment

	mu      sync.Mutex
	objects map[string][]byte
	away    bool
}

// New starts a store that ends with the test.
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

// Away has the store refuse everything, or not any more.
func (s *Store) Away(away bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.away = away
}

// Spoil puts something else in the place of an object.
func (s *Store) Spoil(name, content string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.objects[name] = []byte(content)
}

// ServeHTTP implements http.Handler.
func (s *Store) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	sent, err := io.ReadAll(r.Body)
	if err != nil {
		return // the sender is gone
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	name, object := strings.CutPrefix(r.URL.Path, "/room/")
	data, there := s.objects[name]
	sum := sha256.Sum256(sent)
	switch {
	case s.away:
		refuse(w, http.StatusNotImplemented, "NotImplemented") // what nobody asks for again
	case !strings.Contains(r.Header.Get("Authorization"), "Credential=key/"):
		refuse(w, http.StatusForbidden, "InvalidAccessKeyId")
	case !object:
		refuse(w, http.StatusNotFound, "NoSuchBucket")
	case r.Method == http.MethodPut && r.Header.Get("X-Amz-Content-Sha256") != hex.EncodeToString(sum[:]):
		refuse(w, http.StatusBadRequest, "XAmzContentSHA256Mismatch")
	case r.Method == http.MethodPut:
		s.objects[name] = sent
	case r.Method == http.MethodDelete:
		delete(s.objects, name)
		w.WriteHeader(http.StatusNoContent)
	case !there:
		refuse(w, http.StatusNotFound, "NoSuchKey")
	default:
		w.Header().Set("Last-Modified", time.Unix(0, 0).UTC().Format(http.TimeFormat))
		_, _ = w.Write(data)
	}
}

func refuse(w http.ResponseWriter, status int, code string) {
	w.WriteHeader(status)
	_, _ = fmt.Fprintf(w, "<Error><Code>%s</Code></Error>", code)
}
