package statistics

import (
	"context"
	"crypto/rand"
	"fmt"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/roomclock"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// The people of a test room. The first three are members, and admin takes no part in meetings.
const chair, an, binh, guest, secretary, admin meeting.PersonID = "chair", "an", "binh", "guest", "secretary", "admin"

// room is a real engine with a clock that only the test moves.
type room struct {
	t        *testing.T
	registry *engine.Registry
	service  *Service
	log      *countingLog
	kv       *failingKV
	now      atomic.Int64 // Unix seconds
	meeting  string       // receives the commands of do
}

// countingLog counts how often a meeting's whole log is read, and can fail such reads.
type countingLog struct {
	engine.Log
	replays atomic.Int64
	err     atomic.Pointer[error]
}

func (l *countingLog) Load(ctx context.Context, owner string, reducerVersion int) (engine.LoadResult, error) {
	if reducerVersion < 0 {
		l.replays.Add(1)
		if l.err.Load() != nil {
			return engine.LoadResult{}, *l.err.Load()
		}
	}
	return l.Log.Load(ctx, owner, reducerVersion)
}

// failingKV is a key-value store whose disk can be full.
type failingKV struct {
	kvstore.Store
	isFull atomic.Bool
}

func (s *failingKV) Put(ctx context.Context, f kvstore.File) error {
	if s.isFull.Load() {
		return engine.ErrStorageFull
	}
	return s.Store.Put(ctx, f)
}

// hashFiles has a file for every hash. The hash, read as a decimal number, is the page count.
type hashFiles struct{}

func (hashFiles) File(_ context.Context, hash string) (engine.FileInfo, bool, error) {
	pages, err := strconv.Atoi(hash)
	return engine.FileInfo{PageCount: pages, SizeBytes: 1000}, true, err
}

func (hashFiles) WasUploadedBy(context.Context, string, string) (bool, error) { return true, nil }

func fileWithPages(n int) string { return fmt.Sprintf("%064d", n) }

func newRoom(t *testing.T) *room {
	r := &room{t: t, log: &countingLog{Log: sqlitetest.New(t).Log()}, kv: &failingKV{Store: sqlitetest.New(t).KVStore()}}
	r.at("03-01 08:00").start()
	for i, id := range []meeting.PersonID{chair, an, binh, guest, secretary, admin} {
		r.changeRoster(roster.SetPerson{Person: roster.Person{
			ID:    id,
			Kind:  roster.KindPerson,
			Name:  strings.ToUpper(string(id)),
			Unit:  "Phòng " + string(id),
			Order: i + 1,
			Admin: id == secretary || id == admin,
		}})
	}

	return r
}

func (r *room) start() {
	var err error
	r.registry, err = engine.Open(r.t.Context(), engine.Options{
		Log:   r.log,
		Files: hashFiles{},
		Clock: roomclock.Simulated(func() time.Time { return time.Unix(r.now.Load(), 0) }),
	})

	r.must(err)
	r.t.Cleanup(r.registry.Close)
	r.service = New(r.registry, r.kv, "1.0")
}

func (r *room) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *room) changeRoster(c roster.Command) {
	r.t.Helper()
	r.must(r.registry.Roster().Do(r.t.Context(), roster.Actor{IsOwner: true}, c))
}

// at sets the clock to a time of 2027 in Vietnam, in the form "01-02 15:04". 1 March is a Monday.
func (r *room) at(s string) *room {
	at, err := time.ParseInLocation("2006-01-02 15:04", "2027-"+s, workday.VietnamTimeZone)
	r.must(err)
	r.now.Store(at.Unix())
	return r
}

func (r *room) do(who meeting.PersonID, commands ...meeting.Command) {
	r.t.Helper()
	for _, c := range commands {
		results := make(chan engine.CommandResult, 1)
		r.must(r.registry.Submit(r.t.Context(), r.meeting, engine.Command{
			Key:      engine.CommandKey{PersonID: string(who), ClientID: "test", CommandID: rand.Text()},
			Actor:    meeting.Actor{Person: who},
			Payload:  c,
			OnResult: func(res engine.CommandResult) { results <- res },
		}))
		if res := <-results; res.Code != "" {
			r.t.Fatalf("%s: %s %s", c.Kind(), res.Code, res.RefusalSubject)
		}
	}
}

func (r *room) doTask(who meeting.PersonID, c task.Command) {
	r.t.Helper()
	res, err := r.registry.Tasks().Do(r.t.Context(), engine.TaskCommand{
		Key:     engine.CommandKey{PersonID: string(who), ClientID: "test", CommandID: rand.Text()},
		Payload: c,
	})
	if err != nil || res.Code != "" {
		r.t.Fatalf("%s: %v %s %s", c.Kind(), err, res.Code, res.RefusalSubject)
	}
}

// publish publishes a meeting that starts at 08:00 on 10 March. The guest is invited to the item "road" but not to
// "fee". Only the chair and the secretary may see the item "staff".
func (r *room) publish(id string, description meeting.Description) *room {
	r.t.Helper()
	r.meeting = id
	description.Title = id
	description.Starts = time.Date(2027, 3, 10, 1, 0, 0, 0, time.UTC)

	r.do(secretary, meeting.Create{Description: description},
		meeting.SetParticipant{
			Participant: meeting.Participant{Person: chair, Member: true, Chairman: true, Roles: []meeting.Role{meeting.Chair}},
		},
		meeting.SetParticipant{Participant: meeting.Participant{Person: an, Member: true}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: binh, Member: true}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: guest, Roles: []meeting.Role{meeting.Guest}}},
		meeting.AddItem{ID: "fee", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Phí", Unit: "Phòng an"}},
		meeting.AddItem{
			ID:       "road",
			Type:     meeting.ItemDecide,
			Details:  meeting.ItemDetails{Title: "Đường"},
			Audience: []meeting.PersonID{guest},
		},
		meeting.AddItem{
			ID:         "staff",
			Type:       meeting.ItemDecide,
			Details:    meeting.ItemDetails{Title: "Cán bộ", Unit: "Phòng Nội vụ"},
			Restricted: true,
			Audience:   []meeting.PersonID{chair},
		},
		meeting.Publish{})

	return r
}

// open checks people in and opens a sitting with an item.
func (r *room) open(item meeting.ItemID, present ...meeting.PersonID) {
	r.t.Helper()
	r.do(secretary, meeting.RecordPresence{People: present, As: attendance.Present})
	r.do(chair, meeting.OpenSitting{}, meeting.SetItemState{Item: item, To: meeting.Running})
}

func (r *room) attach(item meeting.ItemID, id meeting.DocumentID, pages int) {
	r.t.Helper()
	r.do(secretary, meeting.AttachDocument{Item: item, Document: id, Title: string(id), Name: "a.pdf", Hash: fileWithPages(pages)})
}

func (r *room) prepareVote(item meeting.ItemID, id meeting.VoteID, template string) {
	r.t.Helper()
	plan, _ := meeting.VoteTemplate(template)
	plan.Question = "Thông qua " + string(id)
	r.do(secretary, meeting.PrepareVote{Item: item, Vote: id, Plan: plan})
}

// runVote opens, closes and announces a prepared vote. marks has the answers of the chair, an and binh: the index of
// an option, or '.' for no ballot.
func (r *room) runVote(runner meeting.PersonID, item meeting.ItemID, id meeting.VoteID, marks string) {
	r.t.Helper()
	r.do(runner, meeting.OpenVote{Item: item, Vote: id})
	for i, mark := range marks {
		if mark != '.' {
			r.do([]meeting.PersonID{chair, an, binh}[i], meeting.CastVote{
				Item:   item,
				Vote:   id,
				Ballot: poll.Ballot{Marks: []int{int(mark - '0')}},
			})
		}
	}

	r.do(runner, meeting.CloseVote{Item: item, Vote: id}, meeting.AnnounceVote{Item: item, Vote: id})
}

var march = protocol.StatisticsQuery{Period: org.Period{From: "2027-03-01", Until: "2027-03-31"}}

func (r *room) compute(who meeting.PersonID, q protocol.StatisticsQuery) protocol.Statistics {
	r.t.Helper()
	out, err := r.service.Compute(r.t.Context(), string(who), q)
	r.must(err)
	stored, err := New(r.registry, r.kv, "1.0").Compute(r.t.Context(), string(who), q)
	r.must(err)
	assertEqual(r.t, "statistics from the stored figures", stored, out)
	return out
}

// assertEqual compares two values by their printed form.
func assertEqual(t *testing.T, what string, got, want any) {
	t.Helper()
	if g, w := fmt.Sprintf("%+v", got), fmt.Sprintf("%+v", want); g != w {
		t.Errorf("%s:\n got %s\nwant %s", what, g, w)
	}
}

// perPerson returns one figure of each person.
func perPerson[T any](s protocol.Statistics, figure func(protocol.PersonFigures) T) map[meeting.PersonID]T {
	out := map[meeting.PersonID]T{}
	for _, p := range s.People {
		out[meeting.PersonID(p.Person)] = figure(p)
	}
	return out
}
