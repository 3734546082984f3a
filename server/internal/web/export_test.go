package web

import "net/http"

// HandlerWithoutAudit returns the server's routes without the audit trail, as the baseline of a benchmark.
func (s *Server) HandlerWithoutAudit() http.Handler { return s.routes }
