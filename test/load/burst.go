package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Parameters of the benchmark in which all devices join at once.
const (
	arrivalBurstDuration = 3 * time.Second
	maxArrivalBursts     = 5                      // enough samples that p99 is not just the slowest page turn
	fastPageTurnInterval = 100 * time.Millisecond // as fast as a user can turn pages
)

// arrivalBurstResults collects the measurements of all bursts. In one burst, all devices join a meeting almost at once.
type arrivalBurstResults struct{ joinLatencies, baselineJoinLatencies, idlePageTurnLatencies, burstPageTurnLatencies latencies }

// benchArrivalBurst makes all devices join within three seconds. Meanwhile the presenter turns pages for the devices
// that are already connected.
func (r *benchRun) benchArrivalBurst(ctx context.Context) ([]ResultRow, error) {
	var w arrivalBurstResults
	for range min(maxArrivalBursts, max(1, r.repetitionsPerMeasurement/40)) {
		if err := r.runArrivalBurst(ctx, &w); err != nil {
			return nil, err
		}
	}

	label := fmt.Sprintf("%d new devices arrive within 3 s, until the last has the meeting: median of %d runs",
		r.deviceCount, len(w.joinLatencies))
	elapsed := millis(w.joinLatencies.quantile(0.5))

	return []ResultRow{
		newRow(label, elapsed, "the arrival period", millis(arrivalBurstDuration), 1.2),
		newRow(label, elapsed, "the same connections to the baseline server", millis(w.baselineJoinLatencies.quantile(0.5)), 0),
		newRow(
			"ten page turns a second while they arrive: median",
			millis(w.burstPageTurnLatencies.quantile(0.5)),
			"when idle",
			millis(w.idlePageTurnLatencies.quantile(0.5)),
			0,
		),
		newRow(
			"ten page turns a second while they arrive: p99",
			millis(w.burstPageTurnLatencies.quantile(0.99)),
			"when idle",
			millis(w.idlePageTurnLatencies.quantile(0.99)),
			5,
		),
	}, nil
}

// runArrivalBurst makes all devices join a new meeting, for which the server has nothing cached.
func (r *benchRun) runArrivalBurst(ctx context.Context, w *arrivalBurstResults) error {
	id, err := r.room.createMeeting(ctx, r.deviceCount)
	if err != nil {
		return err
	}

	baseline, err := r.measureBaselineConnectTime(ctx, arrivalBurstDuration)
	if err != nil {
		return err
	}

	early, err := r.newBroadcaster(ctx, id, min(50, r.deviceCount))
	if err != nil {
		return err
	}
	defer early.close()

	if err := measureInterleaved([]*broadcastServerUnderTest{early}, pageCount); err != nil { // warm-up
		return err
	}

	idleDone := make(chan deviceJoinResult, 1)
	time.AfterFunc(arrivalBurstDuration, func() { idleDone <- deviceJoinResult{} })

	idleTurns, _, err := early.turnPagesUntil(idleDone)
	if err != nil {
		return err
	}

	r.logf("%d devices arrive within %v", r.deviceCount, arrivalBurstDuration)
	done, leave, err := r.startArrivalsProcess(ctx, deviceJoinPlan{
		ServerAddr: r.room.api.Address.URL(),
		MeetingID:  id,
		Duration:   arrivalBurstDuration,
	})
	if err != nil {
		return err
	}
	defer leave()

	burstTurns, elapsed, err := early.turnPagesUntil(done)
	w.joinLatencies = append(w.joinLatencies, elapsed)
	w.baselineJoinLatencies = append(w.baselineJoinLatencies, baseline)
	w.idlePageTurnLatencies = append(w.idlePageTurnLatencies, idleTurns...)
	w.burstPageTurnLatencies = append(w.burstPageTurnLatencies, burstTurns...)

	return err
}

// turnPagesUntil turns pages until all new devices have joined. It returns the page turn latencies and the time that
// joining took.
func (f *broadcastServerUnderTest) turnPagesUntil(
	arrivalsDone <-chan deviceJoinResult,
) (turns latencies, arrival time.Duration, err error) {
	f.latencies = nil
	next := time.NewTicker(fastPageTurnInterval)
	defer next.Stop()

	for {
		select {
		case all := <-arrivalsDone:
			arrival, err = all.elapsedOrError()
			return f.latencies, arrival, err
		case <-next.C:
			if err := measureInterleaved([]*broadcastServerUnderTest{f}, 1); err != nil {
				return nil, 0, err
			}
		}
	}
}

// sampleStroke returns a stroke of 60 points, about one handwritten word.
func sampleStroke(i int) (meeting.AddStroke, error) {
	var points []ink.Point
	for p := range 60 {
		points = append(points, ink.Point{X: 100 + float64(p)*0.8, Y: 200 + float64(p%9)*0.7, Millis: p * 16})
	}

	packed, err := ink.Pack(points, false)
	return meeting.AddStroke{Item: itemID, Document: documentID, Stroke: ink.Stroke{
		ID:      fmt.Sprint("s-", i),
		Page:    i%pageCount + 1,
		Version: 1,
		Tool:    ink.Pen,
		Ink:     packed,
	}}, err
}

// benchAnnotations makes ten people add a stroke at the same moment. It measures the time until all 100 devices have
// received the ten strokes.
func (r *benchRun) benchAnnotations(ctx context.Context) ([]ResultRow, error) {
	viewers := min(100, r.deviceCount)
	writers := min(10, r.deviceCount)

	id, err := r.room.createMeeting(ctx, viewers)
	if err != nil {
		return nil, err
	}

	layer := protocol.InkStream(id, itemID, documentID)
	ours := &broadcastServerUnderTest{name: "phonghop", expectedDeliveries: viewers * writers, counter: &deliveryCounter{}}
	all, err := r.subscribeAll(ctx, viewers, ours.counter.countingHandler(`"stroke.added"`), layer)
	defer closeAll(all)

	if err != nil {
		return nil, err
	}

	written := 0
	ours.send = func(int) error {
		for _, d := range all[:writers] {
			written++
			w, err := sampleStroke(written)
			if err = errors.Join(err, d.send(layer, w)); err != nil {
				return err
			}
		}

		for _, d := range all[:writers] {
			if err := d.waitAnswer(); err != nil {
				return err
			}
		}

		return nil
	}

	sample, err := sampleStroke(0)
	if err != nil {
		return nil, err
	}

	payload := []byte(
		`{"kind":"stroke.added","v":1,"data":{"stroke":{"id":"s-1000","page":4,"version":1,"tool":"pen","ink":"` +
			sample.Stroke.Ink + `"}}}`,
	)
	targets := []*broadcastServerUnderTest{ours}
	for _, p := range r.comparisonServersFor("strokes") {
		f, err := r.comparisonServers.newBroadcaster(ctx, p, viewers, `"stroke.added"`, payload, writers)
		if err != nil {
			return nil, err
		}
		defer f.close()
		targets = append(targets, f)
	}

	r.logf("%d people draw, %d devices watch", writers, viewers)
	if err := measureInterleaved(targets, r.repetitionsPerMeasurement); err != nil {
		return nil, err
	}

	var rows []ResultRow
	for _, f := range targets[1:] {
		rows = append(rows, newRow(
			fmt.Sprintf("%d people add a stroke at once, until the last of %d devices has all: median", writers, viewers),
			millis(ours.latencies.quantile(0.5)),
			f.name,
			millis(f.latencies.quantile(0.5)),
			0,
		))
	}

	return rows, nil
}

// writeStrokes adds the given number of strokes to a layer, as fast as the server accepts them.
func writeStrokes(devices []*device, layer string, strokes int) error {
	_, err := callEvenlyOverPeriod(len(devices), 0, func(i int) (time.Duration, error) {
		for s := i; s < strokes; s += len(devices) {
			w, err := sampleStroke(s)
			if err != nil {
				return 0, err
			}
			if _, err := devices[i].sendAndWait(layer, w); err != nil {
				return 0, err
			}
		}
		return 0, nil
	})

	return err
}

// benchLongMeeting measures command latency in a meeting that has as many annotations as several days of work would
// produce.
func (r *benchRun) benchLongMeeting(ctx context.Context) ([]ResultRow, error) {
	elapsed, err := r.measureStrokes(ctx)
	if err != nil {
		return nil, err
	}

	label := fmt.Sprintf("a command in a meeting with %d strokes: p99.9", 20*r.deviceCount)
	rows := []ResultRow{newRow(label, millis(elapsed.quantile(0.999)), "median", millis(elapsed.quantile(0.5)), 3)}

	baseline, err := r.measureBaselineLatencies(ctx, len(elapsed))
	if err != nil {
		return rows, err
	}

	return append(rows, newRow(
		label,
		millis(elapsed.quantile(0.999)),
		"one durable write and its response: p99.9",
		millis(baseline.quantile(0.999)),
		0,
	)), nil
}

// measureStrokes first fills two documents with 20 strokes per device (20,000 strokes by default). It then measures the
// latency of additional strokes, which the people send in turn, one at a time.
func (r *benchRun) measureStrokes(ctx context.Context) (latencies, error) {
	half := 10 * r.deviceCount
	commands := 10 * r.repetitionsPerMeasurement
	writers := min(100, r.deviceCount)

	id, err := r.room.createMeeting(ctx, writers)
	if err != nil {
		return nil, err
	}

	all, err := r.subscribeAll(ctx, writers, nil)
	defer closeAll(all)

	if err != nil {
		return nil, err
	}

	r.logf("%d strokes, and %d commands after them", 2*half, commands)
	first := protocol.InkStream(id, itemID, documentID)

	second := protocol.InkStream(id, itemID, otherDocumentID)
	if err := errors.Join(writeStrokes(all, first, half), writeStrokes(all, second, half)); err != nil {
		return nil, err
	}

	waitForIdle()
	var elapsed latencies
	for i := range commands {
		w, err := sampleStroke(half + i)
		if err != nil {
			return nil, err
		}
		t, err := all[i%writers].sendAndWait(first, w)
		if err != nil {
			return nil, err
		}
		elapsed = append(elapsed, t)
	}

	return elapsed, nil
}
