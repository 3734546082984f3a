package session

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// Health checks that the server responds and returns its room ID.
func (s *Server) Health(ctx context.Context) (h protocol.Health, err error) {
	return h, s.callJSON(ctx, http.MethodGet, "/healthz", nil, &h)
}

// RoomInfo returns the room details that are public before sign-in. It fails if the server's protocol version differs
// from the client's.
func (s *Server) RoomInfo(ctx context.Context) (info protocol.RoomInfo, err error) {
	if err := s.callJSON(ctx, http.MethodGet, "/v1/room", nil, &info); err != nil {
		return info, err
	}
	switch what := strconv.Itoa(info.Protocol); {
	case info.Protocol > protocol.Version:
		return info, &Error{Code: CodeClientTooOld, Detail: what}
	case info.Protocol < protocol.Version:
		return info, &Error{Code: CodeServerTooOld, Detail: what}
	}
	return info, nil
}

// SignIn authenticates a user and uses the returned token for later requests.
func (s *Server) SignIn(ctx context.Context, request protocol.SignInRequest) (protocol.Session, error) {
	var out protocol.Session
	if err := s.callJSON(ctx, http.MethodPost, "/v1/sessions", request, &out); err != nil {
		return out, err
	}
	s.SetToken(out.Token)
	return out, nil
}

// SignOut ends the current sign-in on the server.
func (s *Server) SignOut(ctx context.Context) error {
	return s.callJSON(ctx, http.MethodDelete, "/v1/sessions/current", nil, nil)
}

// CacheKey returns the key for the signed-in user's cache on this shared device.
func (s *Server) CacheKey(ctx context.Context) ([]byte, error) {
	var out protocol.CacheKey
	err := s.callJSON(ctx, http.MethodPost, "/v1/sessions/current/cache-key", nil, &out)
	return out.Key, err
}

// SignedInUser returns the signed-in user.
func (s *Server) SignedInUser(ctx context.Context) (p roster.Person, err error) {
	return p, s.callJSON(ctx, http.MethodGet, "/v1/me", nil, &p)
}

// Meetings lists the signed-in user's meetings.
func (s *Server) Meetings(ctx context.Context) (out protocol.Meetings, err error) {
	return out, s.callJSON(ctx, http.MethodGet, "/v1/meetings", nil, &out)
}

// SearchDocuments searches a meeting's documents, optionally limited to one agenda item or one document hash. Results
// come in batches: offset is 0 for the first batch, and otherwise the Next value of the previous response.
func (s *Server) SearchDocuments(ctx context.Context, meetingID, item, hash, phrase string, offset int) (found protocol.SearchResponse, err error) {
	query := url.Values{"q": {phrase}}
	for name, value := range map[string]string{"item": item, "hash": hash} {
		if value != "" {
			query.Set(name, value)
		}
	}
	if offset > 0 {
		query.Set("from", strconv.Itoa(offset))
	}
	return found, s.callJSON(ctx, http.MethodGet, "/v1/meetings/"+url.PathEscape(meetingID)+"/search?"+query.Encode(), nil, &found)
}

// MeetingSearchQuery is a search across all meetings. Kind, Unit (the unit of an agenda item) and the planned start
// range [After, Before) are optional filters.
type MeetingSearchQuery struct {
	Phrase, Kind, Unit string
	After, Before      time.Time
}

// FindMeetings searches the library and all meetings. Results come in batches: offset is 0 for the first batch, and otherwise the Next
// value of the previous response.
func (s *Server) FindMeetings(ctx context.Context, search MeetingSearchQuery, offset int) (found protocol.MeetingSearchResponse, err error) {
	query := url.Values{"library": {"1"}}
	for name, word := range map[string]string{"q": search.Phrase, "kind": search.Kind, "unit": search.Unit} {
		if word != "" {
			query.Set(name, word)
		}
	}
	for name, at := range map[string]time.Time{"after": search.After, "before": search.Before} {
		if !at.IsZero() {
			query.Set(name, at.UTC().Format(time.RFC3339))
		}
	}
	if offset > 0 {
		query.Set("from", strconv.Itoa(offset))
	}
	return found, s.callJSON(ctx, http.MethodGet, "/v1/search?"+query.Encode(), nil, &found)
}

// AddPerson adds a person to the roster. The caller chooses the ID, which makes retries idempotent.
func (s *Server) AddPerson(ctx context.Context, p protocol.CreatePersonRequest) error {
	return s.callJSON(ctx, http.MethodPost, "/v1/people", p, nil)
}

// SearchDirectory searches for people in all rooms of the installation.
func (s *Server) SearchDirectory(ctx context.Context, phrase string) ([]protocol.DirectoryPerson, error) {
	var out protocol.Directory
	err := s.callJSON(ctx, http.MethodGet, "/v1/directory?"+url.Values{"q": {phrase}}.Encode(), nil, &out)
	return out.People, err
}

// SetPerson updates a person's roster entry.
func (s *Server) SetPerson(ctx context.Context, p roster.Person) error {
	return s.callJSON(ctx, http.MethodPut, personPath(p.ID), p, nil)
}

// SetRule creates or updates a committee rule.
func (s *Server) SetRule(ctx context.Context, r roster.Rule) error {
	return s.callJSON(ctx, http.MethodPut, "/v1/rules/"+url.PathEscape(string(r.ID)), r, nil)
}

// RemoveRule deletes a committee rule.
func (s *Server) RemoveRule(ctx context.Context, id roster.RuleID) error {
	return s.callJSON(ctx, http.MethodDelete, "/v1/rules/"+url.PathEscape(string(id)), nil, nil)
}

// SetGroup creates or replaces a saved group of participants.
func (s *Server) SetGroup(ctx context.Context, g roster.Group) error {
	return s.callJSON(ctx, http.MethodPut, "/v1/groups/"+url.PathEscape(string(g.ID)), g, nil)
}

// RemoveGroup deletes a saved group of participants.
func (s *Server) RemoveGroup(ctx context.Context, id roster.GroupID) error {
	return s.callJSON(ctx, http.MethodDelete, "/v1/groups/"+url.PathEscape(string(id)), nil, nil)
}

// SetDaysOff stores the official list of days off for a year.
func (s *Server) SetDaysOff(ctx context.Context, year int, schedule workday.HolidaySchedule) error {
	return s.callJSON(ctx, http.MethodPut, "/v1/days-off/"+strconv.Itoa(year), schedule, nil)
}

// RemoveDaysOff deletes the list of days off for a year.
func (s *Server) RemoveDaysOff(ctx context.Context, year int) error {
	return s.callJSON(ctx, http.MethodDelete, "/v1/days-off/"+strconv.Itoa(year), nil, nil)
}

// RemovePerson removes a person from the roster.
func (s *Server) RemovePerson(ctx context.Context, id roster.PersonID) error {
	return s.callJSON(ctx, http.MethodDelete, personPath(id), nil, nil)
}

// SetPIN sets a person's PIN. The old PIN is required when users change their own.
func (s *Server) SetPIN(ctx context.Context, id roster.PersonID, oldPIN, newPIN string) error {
	return s.callJSON(ctx, http.MethodPut, personPath(id)+"/pin", protocol.ChangePINRequest{Old: oldPIN, New: newPIN}, nil)
}

// SetRoomName renames the room.
func (s *Server) SetRoomName(ctx context.Context, name string) error {
	return s.callJSON(ctx, http.MethodPut, "/v1/room", struct {
		Name string `json:"name"`
	}{name}, nil)
}

// PINHandouts generates a printable document with newly set PINs.
func (s *Server) PINHandouts(ctx context.Context, request protocol.PINHandoutRequest) ([]byte, error) {
	return s.post(ctx, "/v1/slips", request, maxReportBytes)
}

// SetEmblem replaces the office's emblem with a PNG image, or removes it if png is empty.
func (s *Server) SetEmblem(ctx context.Context, png []byte) error {
	return s.callJSON(ctx, http.MethodPut, "/v1/emblem", roster.SetEmblem{PNG: png}, nil)
}

// SetSuggestionList replaces one of the room's suggestion lists.
func (s *Server) SetSuggestionList(ctx context.Context, list roster.ListName, suggestions protocol.SuggestionList) error {
	return s.callJSON(ctx, http.MethodPut, "/v1/lists/"+url.PathEscape(string(list)), suggestions, nil)
}

func personPath(id roster.PersonID) string { return "/v1/people/" + url.PathEscape(string(id)) }
