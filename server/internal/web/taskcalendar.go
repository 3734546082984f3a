package web

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"net/http"
	"strconv"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/invite"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// calendarKeyPrefix plus a person ID is the storage key of that person's calendar secret.
const calendarKeyPrefix = "calendar/"

func calendarOf(who, key string) protocol.TaskCalendar {
	return protocol.TaskCalendar{Path: "/v1/calendars/" + who + "/" + key}
}

// generationTag is stored as the Title of a calendar key, and ties the key to
// the PIN under which it was made. It is "" for generation 0, as in the keys of
// earlier versions.
func generationTag(generation int64) string {
	if generation == 0 {
		return ""
	}
	return strconv.FormatInt(generation, 10)
}

// calendarKey returns the secret part of a person's calendar address. It is ""
// if there is none, or if the PIN has changed since, in any room.
func (s *Server) calendarKey(ctx context.Context, who roster.PersonID) (string, error) {
	f, ok, err := s.KV.Open(ctx, calendarKeyPrefix+string(who))
	if err != nil || !ok {
		return "", err
	}
	generation, err := s.Accounts.Generation(ctx, who)
	if errors.Is(err, account.ErrNoSecret) {
		return "", nil
	}
	if err != nil || f.Title != generationTag(generation) {
		return "", err
	}
	return string(f.Data), nil
}

// taskCalendar returns the caller's calendar address, if there is one.
func (s *Server) taskCalendar(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	key, err := s.calendarKey(r.Context(), who.person.ID)
	if key == "" {
		return http.StatusOK, protocol.TaskCalendar{}, err
	}
	return http.StatusOK, calendarOf(who.id(), key), nil
}

// newTaskCalendar replaces the caller's calendar address.
func (s *Server) newTaskCalendar(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	generation, err := s.Accounts.SessionGeneration(r.Context(), who.person.ID, who.token)
	if err != nil {
		return 0, nil, err
	}
	key := rand.Text()
	err = s.KV.Put(r.Context(), kvstore.File{Name: calendarKeyPrefix + who.id(), Title: generationTag(generation), By: who.id(), At: s.Now(), Data: []byte(key)})
	return http.StatusOK, calendarOf(who.id(), key), err
}

func (s *Server) deleteTaskCalendar(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	return http.StatusNoContent, nil, s.KV.Delete(r.Context(), calendarKeyPrefix+who.id())
}

// calendarFeed serves task deadlines to calendar apps, which cannot sign in. The secret URL is the only credential.
func (s *Server) calendarFeed(w http.ResponseWriter, r *http.Request) (int, any, error) {
	state := s.Registry.Roster().State()
	who := roster.PersonID(r.PathValue("person"))
	key, err := s.calendarKey(r.Context(), who)
	if err != nil {
		return 0, nil, err
	}
	if _, here := state.People[who]; !here || key == "" || subtle.ConstantTimeCompare([]byte(key), []byte(r.PathValue("key"))) != 1 {
		return 0, nil, errNotFound
	}
	all, err := s.Registry.Tasks().Board(r.Context(), who, engine.TaskQuery{OnlyOwn: true})
	if err != nil {
		return 0, nil, err
	}
	data, err := invite.DeadlineCalendar(state.Name, who, all)
	if err != nil {
		return 0, nil, err
	}
	sendDownload(w, "text/calendar; charset=utf-8", "Hạn việc.ics", data)
	return 0, nil, nil
}
