package notice

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"phonghop/server/internal/notify/invite"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// minReminderInterval keeps a double click, two secretaries or an impatient colleague from sending a person one reminder after another.
const minReminderInterval = time.Hour

// Owed returns the values of protocol.Meetings.Owed and Reminded for a person.
func (s *Service) Owed(who roster.PersonID) (owed []obligation.Obligation, reminded map[obligation.ID]time.Time) {
	for _, o := range s.owedInMeetings(who) {
		owed = append(owed, withoutPeople(o))
	}
	slices.SortFunc(owed, compareUrgency)

	// The record of an obligation remains while others owe it. That of a task ends with its own step.
	reminded = s.ledger.unseenReminders(who)
	maps.DeleteFunc(reminded, func(id obligation.ID, _ time.Time) bool {
		return !id.IsOfTask() && !slices.ContainsFunc(owed, func(o obligation.Obligation) bool { return o.ID() == id })
	})
	return owed, reminded
}

func (s *Service) owedInMeetings(who roster.PersonID) []obligation.Obligation {
	mayOwe := func(o obligation.Obligation) bool { return o.Kind == obligation.Attendees || o.IsOwedBy(who) }
	return slices.DeleteFunc(s.Registry.Obligations(mayOwe), func(o obligation.Obligation) bool { return !o.IsOwedBy(who) })
}

func withoutPeople(o obligation.Obligation) obligation.Obligation {
	o.OwedBy = nil
	o.OwedTo = nil
	o.Secretaries = nil
	o.Occasion.By = ""
	o.Occasion.For = ""
	return o
}

// MarkSeen records that a person has opened what they owe in the app. It ignores IDs of anything else.
func (s *Service) MarkSeen(ctx context.Context, who roster.PersonID, ids []obligation.ID) error {
	if len(ids) > protocol.MaxWaitingRows {
		return &meeting.Refusal{Code: meeting.TooMany, What: "obligations"}
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	owed, err := s.Registry.Tasks().OwedBy(ctx, who)
	if err != nil {
		return err
	}

	changes := s.ledger.newChanges()
	for _, o := range append(owed, s.owedInMeetings(who)...) {
		if !slices.Contains(ids, o.ID()) {
			continue
		}
		if err := s.announce(ctx, o); err != nil {
			return err
		}

		r, _ := s.ledger.recordOf(o)
		if c := r.People[who]; c.SeenAt.IsZero() || c.SeenAt.Before(c.NoticeAt) || org.DateOf(c.SeenAt) != org.DateOf(s.Registry.Now()) {
			changes.edit(o, who, func(c *contact) { c.SeenAt = roomclock.NotBefore(s.Registry.Now(), c.NoticeAt) })
		}
	}

	return changes.save(ctx)
}

// debt is one person's part in an obligation.
type debt struct {
	obligation.Obligation
	person   roster.PersonID // "" for a unit or a person without an account
	progress task.Progress
}

// debtsAwaitedBy returns what a person waits for or follows, most urgent first.
func (s *Service) debtsAwaitedBy(ctx context.Context, caller roster.PersonID) (out []debt, err error) {
	all, progress, err := s.Registry.Tasks().AwaitedBy(ctx, caller)
	if err != nil {
		return nil, err
	}

	all = append(all, s.Registry.Obligations(func(o obligation.Obligation) bool { return o.IsAwaitedBy(caller) })...)
	slices.SortFunc(all, compareUrgency)
	for _, o := range all {
		people := o.OwedBy
		switch {
		case !o.IsAwaitedBy(caller): // they have left, or administer the invited unit
			continue
		case len(people) == 0:
			people = []roster.PersonID{""}
		case o.IsShared:
			people = people[:1]
		}

		for _, who := range people {
			if who != caller {
				out = append(out, debt{o, who, progress[o.Group]})
			}
		}
	}

	return out, nil
}

// Waiting returns what others owe a person, or a person whose secretary they are.
func (s *Service) Waiting(ctx context.Context, caller roster.PersonID) (protocol.Waiting, error) {
	debts, err := s.debtsAwaitedBy(ctx, caller)
	if err != nil {
		return protocol.Waiting{}, err
	}
	return s.describe(ctx, debts[:min(len(debts), protocol.MaxWaitingRows)])
}

// selectDebts returns those of the requested debts that the caller still waits for, and makes sure that their first notice has left. s.mu
// must be held.
func (s *Service) selectDebts(ctx context.Context, caller roster.PersonID, request protocol.ContactRequest) ([]debt, error) {
	switch {
	case !text.ValidID(request.ID):
		return nil, &meeting.Refusal{Code: meeting.Invalid, What: "id"}
	case len(request.Debtors) > protocol.MaxWaitingRows:
		return nil, &meeting.Refusal{Code: meeting.TooMany, What: "debtors"}
	}

	isRequested := map[protocol.Debtor]bool{}
	for _, d := range request.Debtors {
		isRequested[d] = true
	}

	debts, err := s.debtsAwaitedBy(ctx, caller)
	debts = slices.DeleteFunc(debts, func(d debt) bool { return !isRequested[protocol.Debtor{Obligation: d.ID(), Person: d.person}] })
	for i := 0; i < len(debts) && err == nil; i++ {
		err = s.announce(ctx, debts[i].Obligation)
	}
	return debts, err
}

// Remind queues one message for each person of the request, about all that it names for them. It ignores what is no longer owed, and what
// the caller does not wait for. The messages are durable when it returns. An invalid request is refused with a *meeting.Refusal.
func (s *Service) Remind(ctx context.Context, caller roster.PersonID, request protocol.ContactRequest) (protocol.Waiting, error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	debts, err := s.selectDebts(ctx, caller, request)
	if err != nil {
		return protocol.Waiting{}, err
	}

	key := s.keyOf("reminder", string(caller), request.ID)
	deliveries := s.newDeliveryCache()
	var due []reminder
	wasJustReminded := make([]bool, len(debts))
	for i, d := range debts {
		r, _ := s.ledger.recordOf(d.Obligation)
		last := r.People[d.person]
		sent, err := deliveries.latest(ctx, last.Key, d.person)
		if err != nil {
			return protocol.Waiting{}, err
		}

		// A reminder that could not leave may be repeated at once, for example with a corrected address.
		hasLeft := slices.ContainsFunc(sent, func(x sendqueue.Delivery) bool { return x.State != sendqueue.Refused })
		wasJustReminded[i] = last.Key != key && hasLeft && last.IsManual && s.Registry.Now().Sub(last.NoticeAt).Abs() < minReminderInterval
		if last.Key != key && !wasJustReminded[i] {
			due = append(due, reminder{d.Obligation, d.person, entryOf(d.Obligation, obligation.Reminded)})
		}
	}
	if err := s.remind(ctx, key, caller, due); err != nil {
		return protocol.Waiting{}, err
	}

	out, err := s.describe(ctx, debts)
	for i := range out.Rows {
		out.Rows[i].WasJustReminded = wasJustReminded[i]
	}
	if err != nil || s.Gate.LAN.IsActive() {
		return out, err
	}
	return out, s.addTextsForChat(ctx, caller, out.Rows, debts)
}

// RecordCalls is like Remind, but records that the caller has spoken to the people.
func (s *Service) RecordCalls(ctx context.Context, caller roster.PersonID, request protocol.ContactRequest) (protocol.Waiting, error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	debts, err := s.selectDebts(ctx, caller, request)
	if err != nil {
		return protocol.Waiting{}, err
	}

	changes := s.ledger.newChanges()
	for _, d := range debts {
		changes.edit(d.Obligation, d.person, func(c *contact) {
			c.CalledAt = roomclock.NotBefore(s.Registry.Now(), c.NoticeAt)
			c.CalledBy = caller
		})
	}
	if err := changes.save(ctx); err != nil {
		return protocol.Waiting{}, err
	}
	return s.describe(ctx, debts)
}

// describe returns one row for each debt.
func (s *Service) describe(ctx context.Context, debts []debt) (out protocol.Waiting, err error) {
	out.Rows = []protocol.WaitingRow{}
	if len(debts) == 0 {
		return out, nil
	}

	contacts, err := s.Queue.Store.Contacts(ctx)
	if err != nil {
		return out, err
	}

	room := s.Registry.Roster().State()
	now := s.Registry.Now()
	sendsSMS := s.Queue.HasChannel(protocol.BySMS)
	deliveries := s.newDeliveryCache()
	for _, d := range debts {
		person := room.People[d.person]
		row := protocol.WaitingRow{
			Person:     d.person,
			Obligation: withoutPeople(d.Obligation),
			IsLate:     d.IsLate(room.DaysOff, now),
			Name:       cmp.Or(person.Name, d.OwedByName),
			Unit:       cmp.Or(person.Unit, person.Position),
			Phone:      contacts[d.person].Phone,
		}
		row.GetsNoSMS = sendsSMS && row.Phone != "" && s.Queue.AddressIn(protocol.BySMS, d.person, contacts[d.person]) == ""
		if d.Kind == obligation.TaskResult || d.Kind == obligation.TaskReview {
			row.Group = d.Group
			row.Progress = d.progress
		}
		if row.Contact, err = s.contactOf(ctx, d, deliveries); err != nil {
			return out, err
		}
		out.Rows = append(out.Rows, row)
	}

	return out, nil
}

func (s *Service) contactOf(ctx context.Context, d debt, cache deliveryCache) (protocol.Contact, error) {
	r, _ := s.ledger.recordOf(d.Obligation)
	c := r.People[d.person]
	out := protocol.Contact{NoticeAt: c.NoticeAt, SeenAt: c.SeenAt, CalledAt: c.CalledAt}

	deliveries, err := cache.latest(ctx, c.Key, d.person)
	if err == nil && d.Kind == obligation.Reply && len(deliveries) == 0 {
		deliveries, err = cache.latest(ctx, d.Meeting, d.person)
		deliveries = slices.DeleteFunc(deliveries, func(invitation sendqueue.Delivery) bool {
			return !invite.IsFor(invitation, d.Due) || (invitation.State != sendqueue.Waiting && invitation.At.Before(c.NoticeAt))
		})
		if len(deliveries) > 0 && out.NoticeAt.IsZero() {
			out.NoticeAt = deliveries[0].At
		}
	}

	for _, delivery := range deliveries {
		out.Deliveries = append(out.Deliveries, protocol.NoticeDelivery{
			Channel: cmp.Or(delivery.Channel, protocol.ByEmail),
			State:   string(delivery.State),
			At:      delivery.At,
			Code:    delivery.Code,
		})
	}
	return out, err
}

// deliveryCache reads the deliveries of each key once.
type deliveryCache struct {
	queue *sendqueue.Service
	byKey map[string]map[roster.PersonID][]sendqueue.Delivery
}

func (s *Service) newDeliveryCache() deliveryCache {
	return deliveryCache{queue: s.Queue, byKey: map[string]map[roster.PersonID][]sendqueue.Delivery{}}
}

// latest returns the deliveries of a person's latest message under a key that was not replaced. The key may be "".
func (c deliveryCache) latest(ctx context.Context, key string, who roster.PersonID) ([]sendqueue.Delivery, error) {
	if key == "" || c.byKey[key] != nil {
		return slices.Clone(c.byKey[key][who]), nil
	}

	all, err := c.queue.Deliveries(ctx, key)
	byPerson := map[roster.PersonID][]sendqueue.Delivery{}
	for _, d := range all {
		earlier := byPerson[d.Person]
		if len(earlier) > 0 && earlier[0].MailingID != d.MailingID {
			earlier = nil
		}
		if d.State != sendqueue.Replaced {
			byPerson[d.Person] = append(earlier, d)
		}
	}

	c.byKey[key] = byPerson
	return slices.Clone(byPerson[who]), err
}
