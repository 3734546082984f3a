package app

import (
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"phonghop/server/internal/web/httpx"
)

func TestRequestAfterASlowOneIsNotCancelled(t *testing.T) {
	server := httptest.NewUnstartedServer(nil)
	configureHTTP(server.Config, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/slow":
			httpx.SetDeadlines(w, time.Millisecond, time.Minute)
			<-r.Context().Done()
			return
		case "/download":
			httpx.SetDeadlines(w, time.Second, time.Minute)
			httpx.AllowSlowDownload(w, r)
			time.Sleep(1200 * time.Millisecond)
		}

		if r.Context().Err() != nil {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}), slog.New(slog.DiscardHandler))

	server.Start()
	defer server.Close()

	for _, path := range []string{"/slow", "/next", "/download"} {
		resp, err := server.Client().Get(server.URL + path)
		if err != nil {
			t.Fatal(err)
		}
		_, _ = io.Copy(io.Discard, resp.Body)
		_ = resp.Body.Close()
		if resp.StatusCode != http.StatusOK {
			t.Errorf("%s: %s", path, resp.Status)
		}
	}
}
