package main

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// runSoakTest runs one long meeting in which pages are turned, people annotate and vote, and devices leave and return.
// Annotations are cleared regularly to keep the meeting's data small. Any steady growth in the server's resource use is
// therefore a leak.
func runSoakTest(ctx context.Context, c *testRoom, o *options) error {
	r := &benchRun{room: c, deviceCount: o.devices, logf: logf}
	id, err := c.createMeeting(ctx, o.devices)
	if err != nil {
		return err
	}

	f, err := r.newBroadcaster(ctx, id, o.devices)
	if err != nil {
		return err
	}
	defer f.close()

	ctx, cancel := context.WithTimeout(ctx, o.soakDuration)
	defer cancel()

	background := &backgroundLoad{run: r, meetingID: id}
	done := make(chan error, 1)
	go func() {
		err := background.loop(ctx)
		cancel() // stop sampling too
		done <- err
	}()

	logf("%d devices for %v", o.devices, o.soakDuration)
	all, err := collectSamples(ctx, c, f, max(time.Second, o.soakDuration/360))
	if err = errors.Join(err, <-done); err != nil {
		return err
	}

	folder := o.outputDir
	if folder == "" {
		folder = "."
	}

	err = errors.Join(
		os.MkdirAll(folder, 0o750),
		writeCSV(filepath.Join(folder, "soak.csv"), all),
		os.WriteFile(filepath.Join(folder, "soak.svg"), []byte(drawChart(all)), 0o600),
	)
	if err != nil {
		return err
	}

	logf("soak.csv and soak.svg are in %s", folder)
	text, passed := checkResourceGrowth(all)
	fmt.Println(text)

	if !passed {
		return errors.New("the server's resource use grows")
	}

	return nil
}

// collectSamples turns a page twice a second and samples the server's metrics at the given interval.
func collectSamples(
	ctx context.Context,
	c *testRoom,
	f *broadcastServerUnderTest,
	interval time.Duration,
) (samples []ServerMetricsSample, err error) {
	begin := time.Now()
	next := begin.Add(interval)
	for ctx.Err() == nil {
		if err := measureInterleaved([]*broadcastServerUnderTest{f}, 1); err != nil {
			return samples, err
		}

		time.Sleep(500 * time.Millisecond)
		if time.Now().Before(next) {
			continue
		}

		next = next.Add(interval)
		is, err := c.fetchMetrics(context.WithoutCancel(ctx))
		if err != nil {
			return samples, err
		}

		samples = append(samples, ServerMetricsSample{
			Elapsed:    time.Since(begin),
			Memory:     is[metricMemory] / 1e6,
			Heap:       is[metricHeap] / 1e6,
			Goroutines: is[metricGoroutines],
			OpenFiles:  is[metricOpenFiles],
			Median:     millis(f.latencies.quantile(0.5)).Value,
			P99:        millis(f.latencies.quantile(0.99)).Value,
		})

		f.latencies = nil
	}

	return samples, nil
}

// backgroundLoad is the soak test's activity other than page turns.
type backgroundLoad struct {
	run       *benchRun
	meetingID string
	voteCount int
}

// loop calls tick every second until ctx ends.
func (l *backgroundLoad) loop(ctx context.Context) error {
	for i := 1; ; i++ {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(time.Second):
		}
		if err := l.tick(context.WithoutCancel(ctx), i); err != nil {
			return err
		}
	}
}

func (l *backgroundLoad) tick(ctx context.Context, i int) error {
	c := l.run.room
	d, err := c.join(ctx, c.people[i%len(c.people)], l.meetingID, nil)
	if err != nil {
		return err
	}
	defer d.close()

	w, err := sampleStroke(i)
	if err != nil {
		return err
	}

	for _, stream := range []string{protocol.InkStream(l.meetingID, itemID, documentID), protocol.PrivateStream(l.meetingID)} {
		if _, err := d.sendAndWait(stream, w); err != nil {
			return err
		}
	}

	if _, err := d.sendAndWait(protocol.PrivateStream(l.meetingID), meeting.ClearLayer{Item: itemID, Document: documentID}); err != nil {
		return err
	}

	if i%30 == 0 {
		if err := c.doAsChair(ctx, l.meetingID, meeting.ClearLayer{Item: itemID, Document: documentID}); err != nil {
			return err
		}
	}

	if i%120 == 0 && l.voteCount < meeting.MaxVotes {
		return l.runVote(ctx)
	}

	return nil
}

// runVote runs one vote in which everybody casts a ballot.
func (l *backgroundLoad) runVote(ctx context.Context) error {
	l.voteCount++
	vote := meeting.VoteID(fmt.Sprint("v-", l.voteCount))

	c := l.run.room
	if err := c.doAsChair(
		ctx,
		l.meetingID,
		meeting.PrepareVote{Item: itemID, Vote: vote, Plan: newNonSecretVotePlan(false)},
		meeting.OpenVote{Item: itemID, Vote: vote},
	); err != nil {
		return err
	}

	err := forEachParallel(len(c.people), func(i int) error {
		d, err := c.connect(ctx, c.people[i], nil)
		if err != nil {
			return err
		}
		defer d.close()
		_, err = d.sendAndWait(protocol.ItemStream(l.meetingID, itemID), voteForFirstOptionCommand(itemID, vote))
		return err
	})
	if err != nil {
		return err
	}

	return c.doAsChair(ctx, l.meetingID, meeting.CloseVote{Item: itemID, Vote: vote})
}

func writeCSV(name string, samples []ServerMetricsSample) error {
	f, err := os.Create(name) //nolint:gosec // the path comes from the command line
	if err != nil {
		return err
	}

	w := csv.NewWriter(f)
	var names []string
	for _, c := range metricColumns {
		names = append(names, c.name)
	}

	err = w.Write(names)
	for _, s := range samples {
		var line []string
		for _, c := range metricColumns {
			line = append(line, strconv.FormatFloat(c.value(s), 'f', 1, 64))
		}
		err = errors.Join(err, w.Write(line))
	}

	w.Flush()
	return errors.Join(err, w.Error(), f.Close())
}
