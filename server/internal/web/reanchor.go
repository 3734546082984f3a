package web

import (
	"context"
	"errors"
	"net/http"
	"time"

	"phonghop/shared/protocol"
)

// reanchorTimeout is how long a request waits for the map between two versions. Progress is cached, so a retry
// continues from there.
const reanchorTimeout = 10 * time.Second

// reanchorMap returns the map from positions in another version of a document to this one.
func (s *Server) reanchorMap(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	hash, _, err := s.authorizeDocument(r, who)
	if err != nil {
		return 0, nil, err
	}
	from := r.URL.Query().Get("from")
	_, ok, err := s.Registry.MayRead(r.Context(), who.id(), r.PathValue("meeting"), r.PathValue("item"), from)
	if err == nil && !ok {
		err = errNotFound
	}
	if err != nil {
		return 0, nil, err
	}
	setDeadlines(w, reanchorTimeout+responseTimeout, 0)
	ctx, cancel := context.WithTimeout(r.Context(), reanchorTimeout)
	defer cancel()
	m, err := s.Documents.ReanchorMap(ctx, from, hash)
	if errors.Is(err, context.DeadlineExceeded) && r.Context().Err() == nil {
		p := newProblem(http.StatusServiceUnavailable, protocol.CodeUnavailable, "the pages are still being read")
		p.RetryAfter = 5
		err = p
	}
	if err != nil {
		return 0, nil, err
	}
	setDeadlines(w, responseTimeout, 0)
	return http.StatusOK, m, nil
}
