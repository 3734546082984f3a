package api

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/invite"
	"phonghop/server/internal/officialdocs"
	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// TaskHandler serves task statistics, the task list as a file, and the calendar feed of task deadlines.
type TaskHandler struct {
	Restore   *restorestate.State
	Registry  *engine.Registry
	Accounts  *account.Service
	KV        kvstore.Store
	Official  *officialdocs.Service
	Admission *admission.Controller
	Now       func() time.Time
}

// Register adds h's routes.
func (h *TaskHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.GetTaskStats, h.serveTaskStats, httpx.Route{Summary: "Count tasks"})
	httpx.Handle(r, protocol.ExportTasks, download(h.Admission, h.serveTaskList),
		httpx.Route{Summary: "Export the task list", Produces: "xlsx pdf docx"})
	httpx.Handle(r, protocol.ListMeetingTasks, h.listMeetingTasks, httpx.Route{
		Summary: "List other people's tasks from the caller's meetings",
	})
	httpx.Handle(r, protocol.GetTaskCalendar, h.serveCalendarAddress,
		httpx.Route{Summary: "Get the address of the deadline calendar"})
	httpx.Handle(r, protocol.ReplaceTaskCalendar, h.replaceCalendarAddress,
		httpx.Route{Summary: "Replace the address of the deadline calendar"})
	httpx.Handle(r, protocol.DeleteTaskCalendar, h.deleteCalendarAddress,
		httpx.Route{Summary: "Delete the address of the deadline calendar"})
	httpx.Handle(r, protocol.GetCalendarFeed, h.serveCalendarFeed,
		httpx.Route{Summary: "Get the deadline calendar", Public: true, Produces: "ics"})
}

const maxChairsInQuery = 50

// parseTaskQuery reads the task query from the URL.
func parseTaskQuery(r httpx.Request) engine.TaskQuery {
	q := r.URL.Query()
	var chairs []roster.PersonID
	for id := range strings.SplitSeq(q.Get("chairs"), ",") {
		if len(chairs) < maxChairsInQuery {
			chairs = append(chairs, roster.PersonID(id))
		}
	}

	return engine.TaskQuery{
		Chairs:          chairs,
		MeetingID:       q.Get("meeting"),
		IncludeFinished: q.Has("finished"),
		ForPublicReview: q.Has("review"),
		MeetingKind:     q.Get("kind"),
	}
}

// serveTaskStats returns task counts for charts.
func (h *TaskHandler) serveTaskStats(r httpx.Request) (out protocol.TaskStats, err error) {
	query := parseTaskQuery(r)
	query.IncludeFinished = true
	tasks, err := h.Registry.Tasks().ListForBoard(r.Context(), r.Caller.Person.ID, query)
	if err != nil {
		return out, err
	}
	return protocol.TaskStats{Stats: append([]task.Stats{}, task.ComputeStats(tasks, h.Registry.Roster().State().DaysOff, h.Now())...)}, nil
}

func (h *TaskHandler) serveTaskList(r httpx.Request) (officialdocs.File, error) {
	return h.Official.TaskList(r.Context(), r.Caller.Person.ID, parseTaskQuery(r), r.Query("format"))
}

// listMeetingTasks returns only the fields that the export of tasks also has.
func (h *TaskHandler) listMeetingTasks(r httpx.Request) (protocol.MeetingTasks, error) {
	me := r.Caller.Person.ID
	out := []task.Task{}
	tasks, err := h.Registry.Tasks().ListForBoard(r.Context(), me, engine.TaskQuery{MeetingID: r.Query("meeting"), IncludeFinished: true})
	for _, t := range tasks {
		if t.Parent == "" && !t.Involves(me) {
			out = append(out, task.Task{
				ID:          t.ID,
				Description: t.Description,
				Assigner:    t.Assigner,
				Assignee:    t.Assignee,
				Helpers:     t.Helpers,
				Due:         t.Due,
				State:       t.State,
				Source:      t.Source,
				Excerpt:     t.Excerpt, // a row has only its box
				Group:       t.Group,
				Repeat:      t.Repeat,
				AssignedAt:  t.AssignedAt,
				Since:       t.Since,
				Result:      task.HistoryStep{ID: t.Result.ID, Kind: t.Result.Kind}, // for task.EnterResult
			})
		}
	}

	return protocol.MeetingTasks{Tasks: out[max(len(out)-protocol.MaxMeetingTasks, 0):]}, err
}

// calendarStorageKeyPrefix, followed by a person ID, is the storage key of the secret token in that person's calendar
// feed URL.
const calendarStorageKeyPrefix kvstore.Prefix[string] = "calendar/"

func calendarAddress(person, key string) protocol.TaskCalendar {
	return protocol.TaskCalendar{Path: protocol.GetCalendarFeed.At(person, key).Path}
}

// loadCalendarSecret returns the secret part of a person's calendar address. It returns "" if there is none, or if the
// person's PIN was changed in any room after the secret was created.
func (h *TaskHandler) loadCalendarSecret(ctx context.Context, person roster.PersonID) (string, error) {
	secret, ok, err := calendarStorageKeyPrefix.Key(string(person)).Record(ctx, h.KV)
	if err != nil || !ok {
		return "", err
	}

	generation, err := h.Accounts.SecretGeneration(ctx, person)
	if errors.Is(err, account.ErrNoPINOrPassword) {
		return "", nil
	}
	if err != nil || secret.Title != strconv.FormatInt(generation, 10) {
		return "", err
	}

	return secret.Value, nil
}

// serveCalendarAddress returns the secret URL of the caller's calendar feed, if the caller has one.
func (h *TaskHandler) serveCalendarAddress(r httpx.Request) (protocol.TaskCalendar, error) {
	key, err := h.loadCalendarSecret(r.Context(), r.Caller.Person.ID)
	if key == "" {
		return protocol.TaskCalendar{}, err
	}
	return calendarAddress(r.Caller.ID(), key), nil
}

// replaceCalendarAddress gives the caller's calendar feed a new secret URL. The previous URL stops working.
func (h *TaskHandler) replaceCalendarAddress(r httpx.Request) (out protocol.TaskCalendar, err error) {
	generation, err := h.Accounts.SecretGenerationForSession(r.Context(), r.Caller.Person.ID, r.Caller.Token)
	if err != nil {
		return out, err
	}

	key := rand.Text()
	// The title ties the token to the current PIN: the generation increases with every change of the PIN.
	err = calendarStorageKeyPrefix.Key(r.Caller.ID()).Put(r.Context(), h.KV, key, kvstore.Metadata{
		Title: strconv.FormatInt(generation, 10),
		By:    r.Caller.ID(),
		At:    h.Now(),
	})

	return calendarAddress(r.Caller.ID(), key), err
}

func (h *TaskHandler) deleteCalendarAddress(r httpx.Request) error {
	return calendarStorageKeyPrefix.Key(r.Caller.ID()).Delete(r.Context(), h.KV)
}

// serveCalendarFeed serves task deadlines to calendar apps, which cannot sign in. The secret URL is the only
// credential.
func (h *TaskHandler) serveCalendarFeed(r httpx.Request) error {
	state := h.Registry.Roster().State()
	person := roster.PersonID(r.PathValue("person"))

	key, err := h.loadCalendarSecret(r.Context(), person)
	if err != nil {
		return err
	}

	maySignIn := state.StandingOn(person, org.DateOf(h.Registry.Clock().Earliest())).MaySignIn()
	if !maySignIn || key == "" || subtle.ConstantTimeCompare([]byte(key), []byte(r.PathValue("key"))) != 1 {
		return httpx.ErrNotFound
	}

	tasks, err := h.Registry.Tasks().ListForBoard(r.Context(), person, engine.TaskQuery{OnlyOwn: true})
	if err != nil {
		return err
	}

	data, err := invite.DeadlineCalendar(state.Name, person, tasks, h.Restore.MinCalendarSequence())
	if err != nil {
		return err
	}

	sendDownload(r, "Hạn việc.ics", data)
	return nil
}
