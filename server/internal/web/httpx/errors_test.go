package httpx

import (
	"bytes"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"testing"
)

func TestFailedBallotIsNotLogged(t *testing.T) {
	var log bytes.Buffer
	s := &Responder{Log: slog.New(slog.NewTextHandler(&log, nil))}
	for _, pattern := range []string{"POST /v1/ballots", "GET /v1/me"} {
		s.ToClientError(&http.Request{Pattern: pattern}, errors.New("disk failure"))
	}
	if strings.Contains(log.String(), "ballots") || !strings.Contains(log.String(), "/v1/me") {
		t.Errorf("the log has:\n%s", &log)
	}
}
