package web

import "net/http"

// healthReport tells how the server and its machine are: to the room's secretaries,
// and without a session to the machine's own programs, as the metrics.
func (s *Server) healthReport(_ http.ResponseWriter, r *http.Request) (int, any, error) {
	if token(r) != "" || !onThisMachine(r) {
		who, err := s.caller(r)
		if err != nil {
			return 0, nil, err
		}
		if !who.person.Admin {
			return 0, nil, errNotAllowed
		}
	}
	if s.Health == nil {
		return 0, nil, errNotFound
	}
	language := r.URL.Query().Get("lang")
	if language == "" {
		language = r.Header.Get("Accept-Language")
	}
	report, err := s.Health(r.Context(), s.words.language(language))
	return http.StatusOK, report, err
}
