package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// hall is one of many meetings that go on at the same time. Its devices come back
// when their connection ends, to the next server that has the room.
type hall struct {
	doors   []*crowd // the room at each of its servers
	meeting string
	board   board
	turner  *speaker // who presents
	turns   times    // until the last device had the page
	writers []*writer
}

// writer is somebody who writes on the document.
type writer struct {
	*speaker
	first int             // of its strokes
	kept  []time.Duration // until each was durable
}

const (
	writersMost = 4
	writesEvery = 2 * time.Second
	turnsEvery  = time.Second
	// comesAgain is how long a device waits that reached nobody.
	comesAgain = 100 * time.Millisecond
)

// open makes a meeting of so many people.
func open(ctx context.Context, doors []*crowd, people int) (*hall, error) {
	id, err := doors[0].meet(ctx, people)
	if err != nil {
		return nil, err
	}
	h := &hall{doors: doors, meeting: id, board: board{known: make([]int, people)}}
	all := doors[0].people[:people]
	h.turner = h.speaker(all[0], 0)
	for i := range min(writersMost, people) {
		h.writers = append(h.writers, &writer{speaker: h.speaker(all[people-1-i], i), first: i * 1e6})
	}
	return h, nil
}

// gather has all come, each with a device, evenly to all doors. They stay until the
// context ends.
func (h *hall) gather(ctx context.Context) error {
	for i := range h.board.known {
		go h.follow(ctx, h.doors[0].people[i], i)
	}
	_, err := h.turn(ctx, time.Now()) // all are there who know of it
	return err
}

// follow is a device that hears which page is shown, until the context ends.
func (h *hall) follow(ctx context.Context, p person, device int) {
	hear := func(data []byte) {
		if page, ok := shownIn(data); ok {
			h.board.sees(device, page)
		}
	}
	for door := device; ctx.Err() == nil; door++ {
		d, err := h.doors[door%len(h.doors)].connect(ctx, p, hear, protocol.MeetingStream(h.meeting), protocol.ItemStream(h.meeting, theItem))
		if err != nil {
			pause(ctx, comesAgain)
			continue
		}
		select {
		case <-d.ended: //nolint:errcheck // it comes back, however it ended
		case <-ctx.Done():
		}
		d.close()
	}
}

func pause(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// shownIn finds the page that is shown last, in a state as in events.
func shownIn(data []byte) (page int, ok bool) {
	const place = `"document":"` + theDocument + `","version":1,"page":`
	i := bytes.LastIndex(data, []byte(place))
	if i < 0 {
		return 0, false
	}
	rest := data[i+len(place):]
	end := bytes.IndexFunc(rest, func(r rune) bool { return r < '0' || r > '9' })
	page, err := strconv.Atoi(string(rest[:max(end, 0)]))
	return page, err == nil
}

// board notes which page turn each device knows of. The first is number 1.
type board struct {
	mu    sync.Mutex
	turn  int   // the last one
	known []int // by each device
	late  int   // devices that do not know it yet
	all   chan time.Time
}

// turned begins the next turn. When the last device knows of it, the time comes.
func (b *board) turned() (turn int, all <-chan time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.turn++
	b.late, b.all = len(b.known), make(chan time.Time, 1)
	return b.turn, b.all
}

// sees has a device know of a page, which is that of the last turn that led there.
func (b *board) sees(device, page int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	turn := b.turn - (b.turn-page+1+pages)%pages
	if turn <= b.known[device] {
		return
	}
	b.known[device] = turn
	if turn != b.turn {
		return
	}
	if b.late--; b.late == 0 {
		b.all <- time.Now()
	}
}

// turn shows the next page, and tells how long after a moment the last device
// knew of it.
func (h *hall) turn(ctx context.Context, since time.Time) (time.Duration, error) {
	turn, all := h.board.turned()
	if err := h.turner.do(ctx, protocol.MeetingStream(h.meeting), page(turn)); err != nil {
		return 0, fmt.Errorf("page turn %d: %w", turn, err)
	}
	select {
	case at := <-all:
		return at.Sub(since), nil
	case <-ctx.Done():
		return 0, ctx.Err()
	case <-time.After(within):
		h.board.mu.Lock()
		defer h.board.mu.Unlock()
		return 0, fmt.Errorf("%d devices do not know of page turn %d within %v", h.board.late, turn, within)
	}
}

// play turns so many pages, while people write. The first turns wake everything up,
// and do not count.
func (h *hall) play(ctx context.Context, rounds int) (err error) {
	rest := h.write(ctx)
	for i := 0; i < rounds && err == nil; i++ {
		var took time.Duration
		if took, err = h.turn(ctx, time.Now()); i >= rounds/10 {
			h.turns = append(h.turns, took)
		}
		pause(ctx, turnsEvery-took)
	}
	return errors.Join(err, rest())
}

// write has people write, until rest is called. That returns when everything has
// been acknowledged.
func (h *hall) write(ctx context.Context) (rest func() error) {
	writing, stop := context.WithCancel(ctx)
	var hands sync.WaitGroup
	failed := make([]error, len(h.writers))
	for i, w := range h.writers {
		hands.Go(func() {
			for failed[i] == nil && writing.Err() == nil {
				failed[i] = w.write(ctx, protocol.InkStream(h.meeting, theItem, theDocument))
				pause(writing, writesEvery)
			}
		})
	}
	return func() error {
		stop()
		hands.Wait()
		return errors.Join(failed...)
	}
}

// write writes a word.
func (w *writer) write(ctx context.Context, layer string) error {
	stroke, err := word(w.first + len(w.kept))
	if err != nil {
		return err
	}
	begin := time.Now()
	if err := w.do(ctx, layer, stroke); err != nil {
		return err
	}
	w.kept = append(w.kept, time.Since(begin))
	return nil
}

// kept are the times of all strokes that were acknowledged.
func (h *hall) kept() (all times) {
	for _, w := range h.writers {
		all = append(all, w.kept...)
	}
	return all
}

// wrong counts the acknowledged strokes that the room does not have just once.
func (h *hall) wrong(ctx context.Context) (n int, err error) {
	has, err := h.written(ctx)
	for _, w := range h.writers {
		for i := range w.kept {
			if strings.Count(has, fmt.Sprintf(`"id":"s-%d"`, w.first+i)) != 1 {
				n++
			}
		}
	}
	return n, err
}

// written is the state of the document's strokes, from the first server that answers.
func (h *hall) written(ctx context.Context) (string, error) {
	var last error
	for _, c := range h.doors {
		var has strings.Builder
		d, err := c.connect(ctx, c.people[0], func(data []byte) { has.Write(data) }, protocol.InkStream(h.meeting, theItem, theDocument))
		if err != nil {
			last = err
			continue
		}
		if err := d.current(); err != nil {
			return "", err
		}
		d.close()
		<-d.ended //nolint:errcheck // nothing is heard any more
		return has.String(), nil
	}
	return "", last
}

// speaker is a device that gives commands one after the other, each until it is
// durable, whatever becomes of its connection.
type speaker struct {
	hall   *hall
	person person
	door   int
	device *device
}

func (h *hall) speaker(p person, door int) *speaker {
	p.client = uuid.NewString() // by which the room knows what it has done already
	return &speaker{hall: h, person: p, door: door}
}

// do gives a command under one id until it has an answer that stays.
func (s *speaker) do(ctx context.Context, stream string, c meeting.Command) error {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	m, err := command(stream, c)
	if err != nil {
		return err
	}
	for ctx.Err() == nil {
		answer, err := s.ask(ctx, m)
		switch {
		case err != nil: // at once to the next server, which may have the room
			if s.device == nil {
				pause(ctx, comesAgain)
			}
			s.leave()
			s.door++
			continue
		case answer.Type == protocol.TypeDone:
			return nil
		case !protocol.IsTransient(answer.Code):
			return fmt.Errorf("refused: %s %s", answer.Code, answer.What)
		}
		pause(ctx, comesAgain)
	}
	return fmt.Errorf("a command has no answer: %w", ctx.Err())
}

func (s *speaker) ask(ctx context.Context, m protocol.Message) (answer protocol.Message, err error) {
	if s.device == nil {
		if s.device, err = s.hall.doors[s.door%len(s.hall.doors)].connect(ctx, s.person, nil); err != nil {
			return answer, err
		}
	}
	if err := s.device.ws.WriteJSON(m); err != nil {
		return answer, err
	}
	select {
	case data := <-s.device.answers:
		return answer, json.Unmarshal(data, &answer)
	case err := <-s.device.ended:
		return answer, errors.Join(errors.New("the connection has ended"), err)
	case <-ctx.Done():
		return answer, ctx.Err()
	}
}

func (s *speaker) leave() {
	if s.device != nil {
		s.device.close()
		s.device = nil
	}
}
