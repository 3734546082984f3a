package session

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
)

// An upload resumes only if the partial data on the server equals the beginning of the local file.
func TestUploadResumes(t *testing.T) {
	whole := bytes.Repeat([]byte("0123456789"), 1000)
	sum := func(b []byte) string {
		s := sha256.Sum256(b)
		return hex.EncodeToString(s[:])
	}
	for name, c := range map[string]struct {
		again bool
		bytes int
		hash  string
		from  int
	}{
		"the first try":          {false, 4000, sum(whole[:4000]), 0},
		"after a cut":            {true, 4000, sum(whole[:4000]), 4000},
		"nothing came":           {true, 0, sum(nil), 0},
		"the file was changed":   {true, 4000, sum([]byte("another")), 0},
		"more than the file has": {true, 20_000, sum(whole), 0},
	} {
		t.Run(name, func(t *testing.T) {
			var query string
			var got []byte
			s := newTestServer(t, func(w http.ResponseWriter, r *http.Request) {
				if r.Method == http.MethodGet {
					_, _ = fmt.Fprintf(w, `{"bytes":%d,"hash":%q}`, c.bytes, c.hash)
					return
				}
				query = r.URL.RawQuery
				got, _ = io.ReadAll(r.Body)
				_, _ = io.WriteString(w, `{"hash":"h","name":"a.pdf","pages":1,"bytes":10000}`)
			})

			var last int64
			_, err := s.Upload(context.Background(), UploadFile{
				ID:         "u-1",
				Name:       "a.pdf",
				Size:       10_000,
				Resume:     c.again,
				Open:       func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(whole)), nil },
				OnProgress: func(n int64) { last = n },
			})
			if err != nil {
				t.Fatal(err)
			}

			if !bytes.Equal(got, whole[c.from:]) ||
				!strings.Contains(query, fmt.Sprintf("name=a.pdf&upload=u-1&from=%d&size=10000", c.from)) ||
				last != 10_000 {
				t.Errorf("%d bytes, %s, progress reported %d", len(got), query, last)
			}
		})
	}
}

func TestUploadOfAChangedFileIsNoNetworkFault(t *testing.T) {
	s := newTestServer(t, func(w http.ResponseWriter, r *http.Request) {
		if _, err := io.ReadAll(r.Body); err == nil {
			_, _ = io.WriteString(w, `{"hash":"h"}`)
		}
	})

	for _, size := range []int{0, 99, 101} {
		_, err := s.Upload(t.Context(), UploadFile{
			Name: "a.pdf",
			Size: 100,
			Open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(make([]byte, size))), nil },
		})
		if CodeOf(err) != CodeFileUnreadable {
			t.Errorf("%d bytes instead of 100: %v", size, err)
		}
	}
}

// net/http reads only the declared length before the server can answer.
func TestGrownFileFailsBeforeItsDeclaredLengthIsRead(t *testing.T) {
	r := &progressReader{source: bytes.NewReader(make([]byte, 101)), size: 100}
	r.startStallTimer(uploadStallTimeout, func() {})
	defer r.stop()
	if n, err := io.ReadFull(r, make([]byte, 100)); err == nil {
		t.Errorf("read %d bytes, which the server would take for the whole file", n)
	}
}
