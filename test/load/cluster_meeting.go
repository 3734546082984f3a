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

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// liveMeeting is one of many simultaneous meetings. A device that loses its connection reconnects to the next server.
type liveMeeting struct {
	roomViaEachServer []*testRoom // the room as reached through each server
	meetingID         string
	pageTurnTracker   pageTurnTracker
	presenter         *commandSender
	pageTurnLatencies latencies // time until the last device had the page
	annotators        []*annotator
}

// annotator is a person who annotates the document.
type annotator struct {
	*commandSender
	firstStrokeID int
	ackLatencies  []time.Duration // latency of each acknowledged stroke
}

const (
	maxAnnotators    = 4
	strokeInterval   = 2 * time.Second
	pageTurnInterval = time.Second
	// reconnectDelay is how long a device waits after a failed connection attempt before it tries again.
	reconnectDelay = 100 * time.Millisecond
)

// newLiveMeeting creates a meeting with the given number of people.
func newLiveMeeting(ctx context.Context, endpoints []*testRoom, people int) (*liveMeeting, error) {
	id, err := endpoints[0].createMeeting(ctx, people)
	if err != nil {
		return nil, err
	}

	h := &liveMeeting{
		roomViaEachServer: endpoints,
		meetingID:         id,
		pageTurnTracker:   pageTurnTracker{lastSeenTurnByDevice: make([]int, people)},
	}

	all := endpoints[0].people[:people]
	h.presenter = h.newSender(all[0], 0)
	for i := range min(maxAnnotators, people) {
		h.annotators = append(h.annotators, &annotator{commandSender: h.newSender(all[people-1-i], i), firstStrokeID: i * 1e6})
	}

	return h, nil
}

// connectAll connects one device per person and spreads the devices evenly over the servers. The devices stay connected
// until ctx ends.
func (h *liveMeeting) connectAll(ctx context.Context) error {
	for i := range h.pageTurnTracker.lastSeenTurnByDevice {
		go h.runDevice(ctx, h.roomViaEachServer[0].people[i], i)
	}
	_, err := h.turnPage(ctx, time.Now()) // once all have seen this turn, all are connected
	return err
}

// runDevice runs a device that tracks the presented page until ctx ends.
func (h *liveMeeting) runDevice(ctx context.Context, p person, device int) {
	onMessage := func(data []byte) {
		if page, ok := parseShownPage(data); ok {
			h.pageTurnTracker.recordPage(device, page)
		}
	}

	for endpoint := device; ctx.Err() == nil; endpoint++ {
		d, err := h.roomViaEachServer[endpoint%len(h.roomViaEachServer)].connect(
			ctx,
			p,
			onMessage,
			protocol.MeetingStream(h.meetingID),
			protocol.ItemStream(h.meetingID, itemID),
		)
		if err != nil {
			sleep(ctx, reconnectDelay)
			continue
		}

		select {
		case <-d.readLoopResult: //nolint:errcheck // reconnect whatever the error was
		case <-ctx.Done():
		}

		d.close()
	}
}

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// parseShownPage returns the last presented page in a snapshot or in events.
func parseShownPage(data []byte) (page int, ok bool) {
	const place = `"document":"` + documentID + `","version":1,"page":`
	i := bytes.LastIndex(data, []byte(place))
	if i < 0 {
		return 0, false
	}

	rest := data[i+len(place):]
	end := bytes.IndexFunc(rest, func(r rune) bool { return r < '0' || r > '9' })
	page, err := strconv.Atoi(string(rest[:max(end, 0)]))
	return page, err == nil
}

// pageTurnTracker records which page turn each device has seen. Turns are numbered from 1.
type pageTurnTracker struct {
	mu                   sync.Mutex
	currentTurn          int   // the latest turn
	lastSeenTurnByDevice []int // by device
	pendingDeviceCount   int   // devices that have not seen the latest turn
	turnSeenByAllDevices chan time.Time
}

// beginTurn starts the next turn. The channel receives the time at which the last device saw it.
func (b *pageTurnTracker) beginTurn() (turn int, allSeen <-chan time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.currentTurn++
	b.pendingDeviceCount = len(b.lastSeenTurnByDevice)
	b.turnSeenByAllDevices = make(chan time.Time, 1)
	return b.currentTurn, b.turnSeenByAllDevices
}

// recordPage records that a device saw a page. Several page turns may show one page, so the device is counted for the
// most recent turn that showed it.
func (b *pageTurnTracker) recordPage(device, page int) {
	b.mu.Lock()
	defer b.mu.Unlock()

	turn := b.currentTurn - (b.currentTurn-page+1+pageCount)%pageCount
	if turn <= b.lastSeenTurnByDevice[device] {
		return
	}

	b.lastSeenTurnByDevice[device] = turn
	if turn != b.currentTurn {
		return
	}

	b.pendingDeviceCount--
	if b.pendingDeviceCount == 0 {
		b.turnSeenByAllDevices <- time.Now()
	}
}

// turnPage presents the next page. It returns the time at which the last device saw that page, as a duration measured
// from the parameter since.
func (h *liveMeeting) turnPage(ctx context.Context, since time.Time) (time.Duration, error) {
	turn, all := h.pageTurnTracker.beginTurn()
	if err := h.presenter.sendWithRetries(ctx, protocol.MeetingStream(h.meetingID), showPageCommand(turn)); err != nil {
		return 0, fmt.Errorf("page turn %d: %w", turn, err)
	}

	select {
	case at := <-all:
		return at.Sub(since), nil
	case <-ctx.Done():
		return 0, ctx.Err()
	case <-time.After(stepTimeout):
		h.pageTurnTracker.mu.Lock()
		defer h.pageTurnTracker.mu.Unlock()
		return 0, fmt.Errorf("%d devices did not see page turn %d within %v", h.pageTurnTracker.pendingDeviceCount, turn, stepTimeout)
	}
}

// run turns pages while people annotate. The first tenth of the rounds is a warm-up.
func (h *liveMeeting) run(ctx context.Context, rounds int) (err error) {
	stopWriters := h.startAnnotators(ctx)
	for i := 0; i < rounds && err == nil; i++ {
		var elapsed time.Duration
		elapsed, err = h.turnPage(ctx, time.Now())
		if i >= rounds/10 {
			h.pageTurnLatencies = append(h.pageTurnLatencies, elapsed)
		}
		sleep(ctx, pageTurnInterval-elapsed)
	}

	return errors.Join(err, stopWriters())
}

// startAnnotators makes people annotate until stopWriters is called. Each person adds at least one stroke. stopWriters
// waits until the server has acknowledged all strokes.
func (h *liveMeeting) startAnnotators(ctx context.Context) (stopWriters func() error) {
	writing, stop := context.WithCancel(ctx)
	var wg sync.WaitGroup
	failed := make([]error, len(h.annotators))
	for i, w := range h.annotators {
		wg.Go(func() {
			for failed[i] == nil && (writing.Err() == nil || len(w.ackLatencies) == 0) {
				failed[i] = w.addStroke(ctx, protocol.InkStream(h.meetingID, itemID, documentID))
				sleep(writing, strokeInterval)
			}
		})
	}

	return func() error {
		stop()
		wg.Wait()
		return errors.Join(failed...)
	}
}

// addStroke adds one stroke.
func (w *annotator) addStroke(ctx context.Context, layer string) error {
	stroke, err := sampleStroke(w.firstStrokeID + len(w.ackLatencies))
	if err != nil {
		return err
	}

	begin := time.Now()
	if err := w.sendWithRetries(ctx, layer, stroke); err != nil {
		return err
	}

	w.ackLatencies = append(w.ackLatencies, time.Since(begin))
	return nil
}

// strokeLatencies returns the latencies of all acknowledged strokes.
func (h *liveMeeting) strokeLatencies() (all latencies) {
	for _, w := range h.annotators {
		all = append(all, w.ackLatencies...)
	}
	return all
}

// countMissingOrDuplicateStrokes counts the acknowledged strokes that are missing or duplicated.
func (h *liveMeeting) countMissingOrDuplicateStrokes(ctx context.Context) (n int, err error) {
	has, err := h.fetchStrokes(ctx)
	for _, w := range h.annotators {
		for i := range w.ackLatencies {
			if strings.Count(has, fmt.Sprintf(`"id":"s-%d"`, w.firstStrokeID+i)) != 1 {
				n++
			}
		}
	}

	return n, err
}

// fetchStrokes returns the raw snapshot of the document's strokes from the first server that answers.
func (h *liveMeeting) fetchStrokes(ctx context.Context) (string, error) {
	var last error
	for _, c := range h.roomViaEachServer {
		var has strings.Builder
		d, err := c.connect(ctx, c.people[0], func(data []byte) { has.Write(data) }, protocol.InkStream(h.meetingID, itemID, documentID))
		if err != nil {
			last = err
			continue
		}

		if err := d.waitReady(); err != nil {
			return "", err
		}

		d.close()
		<-d.readLoopResult //nolint:errcheck // wait until the handler has stopped
		return has.String(), nil
	}

	return "", last
}

// commandSender sends commands one at a time. It resends each command, reconnecting if necessary, until the server
// confirms that the command is stored durably.
type commandSender struct {
	meeting       *liveMeeting
	person        person
	endpointIndex int
	device        *device
}

func (h *liveMeeting) newSender(p person, endpoint int) *commandSender {
	p.clientID = uuid.NewString() // a stable client ID lets the server deduplicate retries
	return &commandSender{meeting: h, person: p, endpointIndex: endpoint}
}

// sendWithRetries sends a command and resends it, with the ID unchanged, until the server gives a final answer.
func (s *commandSender) sendWithRetries(ctx context.Context, stream string, c meeting.Command) error {
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()

	m, err := commandMessage(stream, c)
	if err != nil {
		return err
	}

	for ctx.Err() == nil {
		answer, err := s.sendOnce(ctx, m)
		switch {
		case err != nil: // try the next server, which may own the room
			if s.device == nil {
				sleep(ctx, reconnectDelay)
			}
			s.disconnect()
			s.endpointIndex++
			continue
		case answer.Type == protocol.TypeCommandDone:
			return nil
		case !protocol.IsTransient(answer.Code):
			return fmt.Errorf("refused: %s %s", answer.Code, answer.What)
		}

		sleep(ctx, reconnectDelay)
	}

	return fmt.Errorf("no answer to a command: %w", ctx.Err())
}

func (s *commandSender) sendOnce(ctx context.Context, m protocol.Message) (answer protocol.Message, err error) {
	if s.device == nil {
		s.device, err = s.meeting.roomViaEachServer[s.endpointIndex%len(s.meeting.roomViaEachServer)].connect(ctx, s.person, nil)
		if err != nil {
			return answer, err
		}
	}

	if err := s.device.ws.WriteJSON(m); err != nil {
		return answer, err
	}

	select {
	case data := <-s.device.responses:
		err := json.Unmarshal(data, &answer)
		return answer, err
	case err := <-s.device.readLoopResult:
		return answer, errors.Join(errors.New("connection closed"), err)
	case <-ctx.Done():
		return answer, ctx.Err()
	}
}

func (s *commandSender) disconnect() {
	if s.device != nil {
		s.device.close()
		s.device = nil
	}
}
