package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// broadcastServerUnderTest is a server under test with many connected devices, all of which receive each message.
type broadcastServerUnderTest struct {
	name               string
	expectedDeliveries int // deliveries that one send causes, over all devices
	counter            *deliveryCounter
	send               func(i int) error
	latencies          latencies
	bytesPerDevice     float64 // server memory per device
	close              func()
}

// measureInterleaved measures the broadcasters in turn, once each per round, so that changes in machine load affect all
// of them equally.
func measureInterleaved(targets []*broadcastServerUnderTest, rounds int) error {
	for i := range rounds {
		for _, f := range targets {
			r := f.counter.startCountdown(f.expectedDeliveries)
			if err := f.send(i); err != nil {
				return fmt.Errorf("%s: %w", f.name, err)
			}

			elapsed, err := r.wait(stepTimeout)
			if err != nil {
				return fmt.Errorf("%s: %w", f.name, err)
			}
			if i >= rounds/10 { // the first rounds are a warm-up
				f.latencies = append(f.latencies, elapsed)
			}
		}
	}

	return nil
}

// newBroadcaster starts a comparison server and connects n devices to it. Only received messages that contain marker
// are counted.
func (t *comparisonServerSet) newBroadcaster(
	ctx context.Context,
	p *comparisonServer,
	n int,
	marker string,
	payload []byte,
	messagesPerSend int,
) (*broadcastServerUnderTest, error) {
	if err := t.start(ctx, p); err != nil {
		return nil, err
	}

	f := &broadcastServerUnderTest{name: p.name, expectedDeliveries: n * messagesPerSend, counter: &deliveryCounter{}}
	before := p.residentBytes()

	onMessage := f.counter.countingHandler(marker)
	for range n {
		ws, err := t.dial(ctx, p)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", p.name, err)
		}

		go func() {
			for {
				_, data, err := ws.ReadMessage()
				if err != nil {
					return
				}
				onMessage(data)
			}
		}()
	}

	f.bytesPerDevice = (p.residentBytes() - before) / float64(n)
	publisher, err := t.dial(ctx, p)
	if err != nil {
		return nil, err
	}

	go func() { // drain the sender's own copies without counting them
		for {
			if _, _, err := publisher.ReadMessage(); err != nil {
				return
			}
		}
	}()

	f.send = func(int) error {
		for range messagesPerSend {
			kind := 1
			data := []byte(nil)
			switch m := p.encode(payload).(type) {
			case string:
				data = []byte(m)
			case []byte:
				kind = 2
				data = m
			}

			if err := publisher.WriteMessage(kind, data); err != nil {
				return err
			}
		}

		return nil
	}

	f.close = p.process.Kill
	return f, nil
}

// subscribeAll connects the first n people and subscribes them to the streams.
func (r *benchRun) subscribeAll(ctx context.Context, n int, onMessage func([]byte), streams ...string) ([]*device, error) {
	all := make([]*device, n)
	err := forEachParallel(n, func(i int) (err error) {
		if all[i], err = r.room.connect(ctx, r.room.people[i], onMessage, streams...); err != nil {
			return err
		}
		return all[i].waitReady()
	})
	return all, err
}

func closeAll(devices []*device) {
	for _, d := range devices {
		if d != nil {
			d.close()
		}
	}
}

func showPageCommand(i int) meeting.ShowPage {
	return meeting.ShowPage{Item: itemID, PageRef: meeting.PageRef{Document: documentID, Version: 1, Page: i%pageCount + 1}}
}

// newBroadcaster connects n devices and a presenter to a meeting. Each message that the returned broadcaster sends is a
// page turn.
func (r *benchRun) newBroadcaster(ctx context.Context, meetingID string, n int) (*broadcastServerUnderTest, error) {
	f := &broadcastServerUnderTest{name: "phonghop", expectedDeliveries: n, counter: &deliveryCounter{}}
	all, err := r.subscribeAll(
		ctx,
		n,
		f.counter.countingHandler(`"page.shown"`, `"vote.opened"`, `"floor.requested"`),
		protocol.MeetingStream(meetingID),
		protocol.ItemStream(meetingID, itemID),
	)
	if err != nil {
		return nil, err
	}

	presenter, err := r.room.connect(ctx, r.room.people[0], nil)
	if err != nil {
		return nil, err
	}

	turned := 0 // always turn to a different page
	f.send = func(int) error {
		turned++
		_, err := presenter.sendAndWait(protocol.MeetingStream(meetingID), showPageCommand(turned))
		return err
	}

	f.close = func() { closeAll(append(all, presenter)) }
	return f, nil
}

// newBroadcasterWithMemory is like newBroadcaster, and also measures the server's memory per device, as the growth
// of its resident size. It first restarts the server, like the comparison servers, because free heap from earlier work would hide
// that growth. For a server that it did not start, the figure may be too low.
func (r *benchRun) newBroadcasterWithMemory(ctx context.Context, meetingID string, n int) (*broadcastServerUnderTest, error) {
	if env := r.room.env; env != nil && n == r.deviceCount {
		env.Server.Kill()
		if err := errors.Join(env.RestartServer(ctx), r.room.loadStreamsAndDisconnect(ctx, protocol.MeetingStream(meetingID))); err != nil {
			return nil, err
		}
		waitForIdle()
	}

	before, err := r.room.fetchMetrics(ctx)
	if err != nil {
		return nil, err
	}

	f, err := r.newBroadcaster(ctx, meetingID, n)
	if err != nil {
		return nil, err
	}

	after, err := r.room.fetchMetrics(ctx)
	f.bytesPerDevice = (after[metricMemory] - before[metricMemory]) / float64(n)
	return f, err
}

// comparisonServersFor returns the installed programs that our server is compared with in the benchmark with the given
// name. The baseline server is first.
func (r *benchRun) comparisonServersFor(name string) []*comparisonServer {
	out := []*comparisonServer{newBaselineServerSpec(r.comparisonServers.dir)}
	switch {
	case name == "turns":
		if r.isInstalledByServerName["centrifuge"] {
			out = append(out, r.comparisonServers.centrifugeServer())
		}
		if r.isInstalledByServerName["node"] {
			out = append(out, r.comparisonServers.socketIOServer())
		}
	case r.isInstalledByServerName["node"]:
		out = append(out, r.comparisonServers.yjsServer())
	}

	return out
}

// callEvenlyOverPeriod calls the function do n times, at even intervals over the period. It starts each call without
// waiting for earlier calls to finish (open-loop load).
func callEvenlyOverPeriod(n int, period time.Duration, do func(i int) (time.Duration, error)) (latencies, error) {
	elapsed := make(latencies, n)
	failed := make([]error, n)
	var all sync.WaitGroup
	begin := time.Now()
	for i := range n {
		time.Sleep(time.Until(begin.Add(period * time.Duration(i) / time.Duration(n))))
		all.Go(func() { elapsed[i], failed[i] = do(i) })
	}

	all.Wait()
	return elapsed, errors.Join(failed...)
}

// measure calls the function do once per round. It returns the time from each call until the last device has received
// the resulting message. The function undo reverts the effect of do and is not timed.
func (f *broadcastServerUnderTest) measure(rounds int, do, undo func(i int) error) (elapsed latencies, err error) {
	for i := range rounds {
		r := f.counter.startCountdown(f.expectedDeliveries)
		if err := do(i); err != nil {
			return nil, err
		}

		t, err := r.wait(stepTimeout)
		if err != nil {
			return nil, err
		}

		elapsed = append(elapsed, t)
		if err := undo(i); err != nil {
			return nil, err
		}
	}

	return elapsed, nil
}
