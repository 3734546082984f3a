package integration

import (
	"context"
	"crypto/rand"
	"sync/atomic"
	"testing"
	"time"

	"phonghop/server/internal/auth/apikey"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/roomclock"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

// countingLog counts the calls of Load. Starting a meeting's actor needs one.
type countingLog struct {
	engine.Log
	loads atomic.Int64
}

func (l *countingLog) Load(ctx context.Context, owner string, reducerVersion int) (engine.LoadResult, error) {
	l.loads.Add(1)
	return l.Log.Load(ctx, owner, reducerVersion)
}

func TestListingTasksStartsNoActor(t *testing.T) {
	const secretary = "secretary"
	ctx := t.Context()
	log := &countingLog{Log: sqlitetest.New(t).Log()}

	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}

	open := func() *Service {
		registry, err := engine.Open(ctx, engine.Options{Log: log, Clock: roomclock.Simulated(time.Now)})
		must(err)
		t.Cleanup(registry.Close)
		return &Service{Registry: registry}
	}

	s := open()
	caller := apikey.Caller{Owner: secretary}
	must(s.Registry.Roster().Do(ctx, roster.Actor{IsOwner: true}, roster.SetPerson{
		Person: roster.Person{ID: secretary, Kind: roster.KindPerson, Name: "Vân", Admin: true},
	}))

	for _, c := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Họp"}},
		meeting.SetParticipant{
			Participant: meeting.Participant{Person: secretary, Roles: []meeting.Role{meeting.Secretary, meeting.Chair}},
		},
		meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}},
		meeting.Publish{},
		meeting.OpenSitting{},
	} {
		must(s.execute(ctx, caller, "m", c))
	}

	_, err := s.Registry.Tasks().Do(ctx, engine.TaskCommand{
		Key: engine.CommandKey{PersonID: secretary, ClientID: "test", CommandID: rand.Text()},
		Payload: task.Assign{
			Ref:         task.Ref{Task: "t"},
			Description: "Việc",
			Assignee:    task.Party{Person: secretary},
			Source:      task.Source{Meeting: "m", Item: "i"},
		},
	})

	must(err)
	s.Registry.Close()

	s = open()
	s.Registry.SearchIndex().WarmSearchCache(ctx)
	log.loads.Store(0)
	if page, err := s.ListTasks(ctx, caller, TaskQuery{}); err != nil || len(page.Tasks) != 1 || log.loads.Load() != 0 {
		t.Errorf("got %d tasks and %v after loading %d meetings", len(page.Tasks), err, log.loads.Load())
	}

	must(s.execute(ctx, caller, "m", meeting.SetAudience{ID: "i", Restricted: true, Audience: []meeting.PersonID{secretary}}))
	if page, err := s.ListTasks(ctx, caller, TaskQuery{}); err != nil || len(page.Tasks) != 0 {
		t.Errorf("after the item was restricted: %+v, %v", page, err)
	}
}
