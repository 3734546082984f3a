package web

import (
	"context"
	"errors"
	"net/http"
	"time"

	"phonghop/shared/protocol"
)

// carriedWithin is how long a request waits for a map between two versions.
// What was read by then is kept: the next request goes on from there.
const carriedWithin = 10 * time.Second

// carried says where the places of another version of a document are on this
// one.
func (s *Server) carried(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	hash, _, err := s.mayRead(r, who)
	if err != nil {
		return 0, nil, err
	}
	from := r.URL.Query().Get("from")
	_, ok, err := s.Hall.MayRead(r.Context(), who.id(), r.PathValue("meeting"), r.PathValue("item"), from)
	if err == nil && !ok {
		err = errNotFound
	}
	if err != nil {
		return 0, nil, err
	}
	limitTime(w, carriedWithin+answerWithin, 0)
	ctx, cancel := context.WithTimeout(r.Context(), carriedWithin)
	defer cancel()
	m, err := s.Documents.ReanchorMap(ctx, from, hash)
	if errors.Is(err, context.DeadlineExceeded) && r.Context().Err() == nil {
		p := trouble(http.StatusServiceUnavailable, protocol.CodeUnavailable, "the pages are still being read")
		p.RetryAfter = 5
		err = p
	}
	if err != nil {
		return 0, nil, err
	}
	limitTime(w, answerWithin, 0)
	return http.StatusOK, m, nil
}
