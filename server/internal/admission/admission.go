package admission

import (
	"context"
	"errors"
	"slices"
	"sync"
)

// Kind is a kind of work.
type Kind int

// The kinds of work.
const (
	Upload     Kind = iota // inspecting and converting a received file
	Generate               // typesetting a document, such as minutes or paper ballots
	Invitation             // building a meeting's e-mails; the single slot also prevents duplicates
	Rewrite                // writing an annotated or rotated copy, with the workers that also render pages
	PDFExport              // writing a meeting pack, likewise
	ZIPExport              // writing an archive package or a data export
	Workbook               // reading or writing the workbook of units and people
	FileSearch             // reading every use of every file, to list those that may be erased
	kindCount
)

// limits are the limits of one kind of work.
type limits struct {
	slots            int // in the room
	slotsPerPerson   int
	ticketsPerPerson int
}

var limitsByKind = [kindCount]limits{
	Upload: {8, 2, MaxTickets}, Generate: {1, 1, MaxTickets}, Invitation: {1, 1, MaxTickets}, Workbook: {1, 1, MaxTickets},
	PDFExport: {1, 1, MaxTickets}, ZIPExport: {2, 1, MaxTickets}, FileSearch: {1, 1, MaxTickets},
	Rewrite: {1, 1, 3}, // each copy stays on the disk while it is sent
}

// MaxTickets is how many requests a person may have at a time, for each kind but Rewrite.
const MaxTickets = 16

// ErrBusy reports that the person has too many requests of the kind. They may try again when one has ended.
var ErrBusy = errors.New("too many requests of one person at a time")

// Controller admits the work of one room. The zero value is ready to use, and it is safe for concurrent use.
type Controller struct {
	mu      sync.Mutex
	queues  [kindCount]queue
	uploads dailyCounts
}

// queue is the state of one kind of work.
type queue struct {
	shares    map[string]*share // by person, for those who have a ticket
	waiting   []*Ticket         // oldest first
	usedSlots int
	turnCount uint64 // slots granted so far
}

// share is one person's use of a queue.
type share struct {
	tickets, usedSlots int
	lastTurn           uint64 // queue.turnCount when the person last got a slot
}

// Ticket is one request's claim to a kind of work. It is not safe for concurrent use.
type Ticket struct {
	controller *Controller
	kind       Kind
	person     string
	share      *share        // nil after Close
	granted    chan struct{} // closed when a waiting ticket gets its slot
	hasSlot    bool
}

// Open returns a ticket without a slot, or ErrBusy. person is "" for the server itself. The caller must call Close.
func (c *Controller) Open(kind Kind, person string) (*Ticket, error) {
	c.mu.Lock()
	defer c.mu.Unlock()

	q := &c.queues[kind]
	if q.shares == nil {
		q.shares = map[string]*share{}
	}
	if q.shares[person] == nil {
		q.shares[person] = &share{}
	}

	s := q.shares[person]
	if s.tickets >= limitsByKind[kind].ticketsPerPerson {
		return nil, ErrBusy
	}

	s.tickets++
	return &Ticket{controller: c, kind: kind, person: person, share: s}, nil
}

// Enter is Open followed by Acquire. After an error there is no ticket to close.
func (c *Controller) Enter(ctx context.Context, kind Kind, person string) (*Ticket, error) {
	t, err := c.Open(kind, person)
	if err != nil {
		return nil, err
	}

	if err := t.Acquire(ctx); err != nil {
		t.Close()
		return nil, err
	}

	return t, nil
}

// Acquire waits for a slot, unless the ticket has one. It returns the error of ctx if that ends first.
func (t *Ticket) Acquire(ctx context.Context) error {
	c := t.controller
	q := &t.controller.queues[t.kind]
	c.mu.Lock()

	if t.hasSlot {
		c.mu.Unlock()
		return nil
	}

	q.waiting = append(q.waiting, t)
	t.granted = make(chan struct{})
	q.grantFreeSlots(limitsByKind[t.kind])
	c.mu.Unlock()

	select {
	case <-t.granted:
		return nil
	case <-ctx.Done():
		t.Release()
		return ctx.Err()
	}
}

// Release gives up the ticket's slot, if it has one. Call it before waiting for the client.
func (t *Ticket) Release() {
	c := t.controller
	q := &t.controller.queues[t.kind]
	c.mu.Lock()
	defer c.mu.Unlock()

	if !t.hasSlot {
		q.waiting = slices.DeleteFunc(q.waiting, func(other *Ticket) bool { return other == t })
		return
	}

	t.hasSlot = false
	t.share.usedSlots--
	q.usedSlots--
	q.grantFreeSlots(limitsByKind[t.kind])
}

// Yield gives others a turn: it releases the slot, calls wait unless that is nil, and acquires a slot again.
func (t *Ticket) Yield(ctx context.Context, wait func()) error {
	t.Release()
	if wait != nil {
		wait()
	}
	return t.Acquire(ctx)
}

// Close releases the slot and ends the ticket. Further calls do nothing.
func (t *Ticket) Close() {
	if t.share == nil {
		return
	}

	t.Release()
	t.controller.mu.Lock()
	defer t.controller.mu.Unlock()

	t.share.tickets--
	if t.share.tickets == 0 {
		delete(t.controller.queues[t.kind].shares, t.person)
	}

	t.share = nil
}

// grantFreeSlots gives each free slot to the oldest ticket of the person who was served least recently.
func (q *queue) grantFreeSlots(limit limits) {
	for q.usedSlots < limit.slots {
		next := -1
		for i, t := range q.waiting {
			if t.share.usedSlots < limit.slotsPerPerson && (next < 0 || t.share.lastTurn < q.waiting[next].share.lastTurn) {
				next = i
			}
		}

		if next < 0 {
			return
		}

		t := q.waiting[next]
		q.waiting = slices.Delete(q.waiting, next, next+1)
		q.usedSlots++
		q.turnCount++
		t.hasSlot = true
		t.share.usedSlots++
		t.share.lastTurn = q.turnCount
		close(t.granted)
	}
}
