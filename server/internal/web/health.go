package web

import "net/http"

// healthReport reports the health of the server and its host to administrators, and without a session to local
// programs.
func (s *Server) healthReport(_ http.ResponseWriter, r *http.Request) (int, any, error) {
	if token(r) != "" || !onThisMachine(r) {
		who, err := s.authenticate(r)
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
	report, err := s.Health(r.Context(), s.translator.language(language))
	return http.StatusOK, report, err
}
