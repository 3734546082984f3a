package web

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
)

type fakeLease struct {
	Lease
	expired bool
}

func (l *fakeLease) WaitUntilValid(context.Context) bool { return !l.expired }

func TestLeaseExpiresDuringRequest(t *testing.T) {
	lease := &fakeLease{}
	mux := http.NewServeMux()
	w := httptest.NewRecorder()
	mux.HandleFunc("GET /state", func(w http.ResponseWriter, _ *http.Request) {
		lease.expired = true
		_, _ = w.Write([]byte("stale"))
	})
	defer func() {
		if err, _ := recover().(error); !errors.Is(err, http.ErrAbortHandler) || w.Body.Len() > 0 {
			t.Errorf("the client gets %q, %v", w.Body, err)
		}
	}()

	requireLease(mux, lease, nil, nil).ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), "GET", "/state", nil))
}
