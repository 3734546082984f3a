// Package notice tells people of what they owe, reminds them, and knows who was reached (SPEC [Z21] to [Z26]).
//
// It compares the current obligations with its ledger, which has the contacts made for each. So a crash loses no notice: what is owed and
// was not told is found again. A message is queued before the ledger is written, under a key that its cause determines, and nobody is
// queued twice under one key. The queue holds only references, and the texts are written just before sending, from the facts of that time.
package notice

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/mail"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/jobs"
	"phonghop/server/internal/notify/replylink"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

const (
	// pollInterval is how often the job looks for what no signal announces: the morning, and changes of the roster.
	pollInterval = 5 * time.Minute
	// deliveryPeriod is how long the queue tries to send a notice.
	deliveryPeriod = 7 * 24 * time.Hour
)

// lastMorningKey has the day of the last automatic reminders. It is absent until the first Update in a room.
const lastMorningKey kvstore.Key[string] = "last-reminder-day"

// Config holds a Service's dependencies. All fields are required.
type Config struct {
	RoomID   string
	Registry *engine.Registry
	Gate     *gate.Gate
	Queue    *sendqueue.Service
	Links    *replylink.Service
	KV       kvstore.Store
}

// Service is safe for concurrent use. A room has one.
type Service struct {
	Config
	ledger *ledger

	// mu is held while notices are queued and the ledger is changed.
	mu          sync.Mutex
	lastMorning string
}

// Open loads the ledger. Call it before the jobs of c.Queue start, because it writes the texts that they send.
func Open(ctx context.Context, c Config) (*Service, error) {
	s := &Service{Config: c}

	var err error
	if s.ledger, err = openLedger(ctx, c.KV, c.Registry.Now); err != nil {
		return nil, fmt.Errorf("read the ledger of notices: %w", err)
	}
	if s.lastMorning, _, err = lastMorningKey.Get(ctx, c.KV); err != nil {
		return nil, fmt.Errorf("read the day of the last reminders: %w", err)
	}
	if s.lastMorning == "" {
		if err := s.adoptExisting(ctx); err != nil {
			return nil, fmt.Errorf("start the ledger of notices: %w", err)
		}
	}

	c.Queue.BeforeSending(s.write)
	return s, nil
}

// adoptExisting enters what is owed already, without notices, so that an upgrade does not announce old work as new.
func (s *Service) adoptExisting(ctx context.Context) error {
	all, err := s.all(ctx)
	if err != nil {
		return err
	}

	for _, o := range all {
		r := record{Version: o.Version(), People: map[roster.PersonID]contact{}}
		for _, who := range o.OwedBy {
			r.People[who] = contact{}
		}
		if err := s.ledger.put(ctx, o.ID(), r); err != nil {
			return err
		}
	}

	return s.saveMorning(ctx, org.DateOf(s.Registry.Now().Add(-obligation.MorningTime)))
}

func (s *Service) saveMorning(ctx context.Context, day org.Date) error {
	if err := lastMorningKey.Put(ctx, s.KV, string(day), kvstore.Metadata{At: s.Registry.Now()}); err != nil {
		return err
	}
	s.lastMorning = string(day)
	return nil
}

// Job returns the job that calls Update.
func (s *Service) Job() jobs.Job {
	changed := s.Registry.Signals().ObligationsChanged()
	return jobs.Job{Name: "notices", Every: pollInterval, Retry: time.Minute, Wake: []<-chan struct{}{changed}, Run: s.Update}
}

func (s *Service) all(ctx context.Context) ([]obligation.Obligation, error) {
	ofTasks, err := s.Registry.Tasks().Obligations(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the tasks: %w", err)
	}
	return append(s.Registry.Obligations(func(obligation.Obligation) bool { return true }), ofTasks...), nil
}

// Update queues the notices of new obligations. Once on each working day, in the daytime, it also assigns the tasks that repeat and
// queues the automatic reminders.
func (s *Service) Update(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	now := s.Registry.Now()
	isMorningDue := s.lastMorning != string(org.DateOf(now)) && obligation.IsDaytime(now) &&
		s.Registry.Tasks().DaysOff().IsWorkingDay(now) && !s.Registry.Clock().IsInDoubt()

	var errs []error
	if isMorningDue {
		errs = append(errs, s.Registry.Tasks().Recur(ctx))
	}

	all, err := s.all(ctx)
	if err != nil {
		return err
	}

	isOwed := map[obligation.ID]bool{}
	for _, o := range all {
		isOwed[o.ID()] = true
		errs = append(errs, s.announce(ctx, o))
	}
	errs = append(errs, s.ledger.keepOnly(ctx, isOwed))
	if err := errors.Join(errs...); err != nil || !isMorningDue {
		return err
	}

	if err := s.remindAutomatically(ctx, all, now); err != nil {
		return err
	}
	return s.saveMorning(ctx, org.DateOf(now))
}

// announce tells those who owe o of its latest occasion, unless they were told. s.mu must be held.
func (s *Service) announce(ctx context.Context, o obligation.Obligation) error {
	r, isCurrent := s.ledger.recordOf(o)
	isKnown := func(who roster.PersonID) bool {
		_, ok := r.People[who]
		return ok
	}
	newcomers := slices.DeleteFunc(slices.Clone(o.OwedBy), isKnown)
	if isCurrent && len(newcomers) == 0 {
		return nil
	}

	r = r.clone()
	occasion := o.Occasion
	if isCurrent { // a reminder or a message was for those who owed it then
		occasion.Cause = obligation.Requested
	}

	key := s.keyOf(string(o.ID()), o.Version())
	isReminder := occasion.Cause == obligation.Reminded
	contents := map[roster.PersonID]content{}
	for _, who := range newcomers {
		isInvitation := o.Kind == obligation.Reply && !isReminder
		if isInvitation || who == occasion.By || who == occasion.For || occasion.WaitsForMorning {
			r.People[who] = contact{IsUntold: occasion.WaitsForMorning && who != occasion.By}
			continue
		}

		r.People[who] = contact{NoticeAt: s.Registry.Now(), Key: key, IsReminder: isReminder}
		contents[who] = content{Entries: []entry{entryOf(o, occasion.Cause)}, From: cmp.Or(occasion.For, occasion.By)}
	}

	if err := s.queue(ctx, key, contents); err != nil {
		return err
	}
	if isReminder {
		defer s.Registry.Roster().NotifyMeetingListChanged()
	}
	return s.ledger.put(ctx, o.ID(), r)
}

// remindAutomatically queues one message for each person who is to be reminded of anything this morning.
func (s *Service) remindAutomatically(ctx context.Context, all []obligation.Obligation, now time.Time) error {
	schedule := obligation.NewSchedule(s.Registry.Tasks().DaysOff(), now)
	slices.SortStableFunc(all, compareUrgency)

	var due []reminder
	for _, o := range all {
		r, _ := s.ledger.recordOf(o)
		for _, who := range o.OwedBy {
			if c := r.People[who]; c.IsUntold {
				due = append(due, reminder{o, who, entryOf(o, o.Occasion.Cause)})
			} else if schedule.Reminds(o, c.NoticeAt) {
				due = append(due, reminder{o, who, entryOf(o, obligation.Reminded)})
			}
		}
		for _, who := range o.OwedTo {
			if !o.IsOwedBy(who) && schedule.Escalates(o, r.People[who].NoticeAt) {
				due = append(due, reminder{o, who, entry{Kind: o.Kind, Subject: o.Subject, IsEscalation: true}})
			}
		}
	}

	return s.remind(ctx, s.keyOf("morning", string(org.DateOf(now))), "", due)
}

// reminder is one line of a message to a person.
type reminder struct {
	obligation obligation.Obligation
	to         roster.PersonID
	entry      entry
}

// remind queues one message for each person, and enters it in the ledger. from is "" for automatic reminders. s.mu must be held.
func (s *Service) remind(ctx context.Context, key string, from roster.PersonID, due []reminder) error {
	if len(due) == 0 {
		return nil
	}

	contents := map[roster.PersonID]content{}
	changes := s.ledger.newChanges()
	now := s.Registry.Now()
	for _, r := range due {
		contents[r.to] = content{Entries: append(contents[r.to].Entries, r.entry), From: from, IsAutomatic: from == "", Key: key, At: now}
		changes.edit(r.obligation, r.to, func(c *contact) {
			c.NoticeAt = now
			c.Key = key
			c.IsReminder = r.entry.Cause == obligation.Reminded
			c.IsManual = from != ""
			c.IsUntold = false
		})
	}

	if err := s.queue(ctx, key, contents); err != nil {
		return err
	}
	defer s.Registry.Roster().NotifyMeetingListChanged()
	return changes.save(ctx)
}

// keyOf returns the key under which the messages for a cause are queued. It includes the room, because a mailbox drops a second message
// with the same ID.
func (s *Service) keyOf(cause ...string) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %q", s.RoomID, cause))
	return fmt.Sprintf("notice-%x", sum[:16])
}

// queue queues a message for each person who has none under the key yet.
func (s *Service) queue(ctx context.Context, key string, contents map[roster.PersonID]content) error {
	if len(contents) == 0 {
		return nil
	}

	earlier, err := s.Queue.Store.Deliveries(ctx, key)
	if err != nil {
		return err
	}
	contacts, err := s.Queue.Store.Contacts(ctx)
	if err != nil {
		return err
	}

	hasMessage := map[roster.PersonID]bool{}
	for _, d := range earlier {
		hasMessage[d.Person] = hasMessage[d.Person] || d.State != sendqueue.Replaced
	}

	now := s.Registry.Now()
	out := sendqueue.Mailing{ID: fmt.Sprint(key, "-", len(earlier)), MeetingID: key, QueuedAt: now, Expires: now.Add(deliveryPeriod)}
	for _, who := range slices.Sorted(maps.Keys(contents)) {
		if hasMessage[who] || !s.mayWriteTo(who) {
			continue
		}

		data, err := json.Marshal(metadata{Notice: contents[who]})
		if err != nil {
			return err
		}
		out.Messages = append(out.Messages, sendqueue.Message{
			Person:     who,
			To:         mail.Address{Address: s.Queue.AddressOf(who, contacts[who])},
			IsDeferred: true,
			IsReminder: contents[who].isReminder(),
			Metadata:   data,
		})
	}

	return s.Queue.Send(ctx, out)
}

// mayWriteTo is false for a locked account, whose mailbox or phone may be in other hands.
func (s *Service) mayWriteTo(who roster.PersonID) bool {
	return s.Registry.Roster().State().StandingOn(who, org.DateOf(s.Registry.Clock().Earliest())).MaySignIn()
}

// compareUrgency puts the earliest deadline first, and obligations without one last.
func compareUrgency(a, b obligation.Obligation) int {
	if a.Due.IsZero() != b.Due.IsZero() {
		return b.Due.Compare(a.Due)
	}
	return cmp.Or(a.Due.Compare(b.Due), a.Occasion.At.Compare(b.Occasion.At), cmp.Compare(a.ID(), b.ID()))
}
