package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"phonghop/shared/protocol"
)

// errExternalServer means that a benchmark cannot run, because it needs to kill the server and this program did not
// start that server.
var errExternalServer = errors.New("cannot kill an external server")

// benchLargeDataSet measures two things in a room with much stored data. The first is the time from a simulated power
// cut until a device has reloaded its meeting. The second is the server memory that old meetings use after they were
// opened once.
func (r *benchRun) benchLargeDataSet(ctx context.Context) ([]ResultRow, error) {
	if r.room.env == nil {
		return nil, errExternalServer
	}

	var old []string
	for range max(1, r.oldMeetingCount) {
		id, err := r.room.createMeeting(ctx, 10)
		if err != nil {
			return nil, err
		}
		if err := r.addStrokes(ctx, id); err != nil {
			return nil, err
		}
		old = append(old, id)
	}

	start, err := r.measureRestart(ctx, old[0])
	if err != nil {
		return nil, err
	}

	rows, err := r.measureOldMeetings(ctx, old)
	return append([]ResultRow{start}, rows...), err
}

// addStrokes makes ten people annotate the meeting's document.
func (r *benchRun) addStrokes(ctx context.Context, meetingID string) error {
	writers, err := r.subscribeAll(ctx, 10, nil)
	defer closeAll(writers)
	if err != nil {
		return err
	}
	return writeStrokes(writers, protocol.InkStream(meetingID, itemID, documentID), r.deviceCount)
}

// loadStreamsAndDisconnect subscribes to streams, waits until they have arrived, and disconnects.
func (c *testRoom) loadStreamsAndDisconnect(ctx context.Context, streams ...string) error {
	d, err := c.connect(ctx, c.people[0], nil, streams...)
	if err != nil {
		return err
	}
	defer d.close()
	return d.waitReady()
}

// measureRestart kills and restarts the server while a device keeps trying to load its meeting.
func (r *benchRun) measureRestart(ctx context.Context, meetingID string) (ResultRow, error) {
	c := r.room
	c.env.Server.Kill()

	size, err := dropPageCacheAll(c.env.DataDir())
	if err != nil {
		return ResultRow{}, err
	}

	r.logf("restarting with %.0f MB of data", size)
	begin := time.Now()
	back := make(chan error, 1)
	var elapsed time.Duration

	go func() {
		streams := []string{protocol.MeetingStream(meetingID), protocol.ItemStream(meetingID, itemID)}
		err := c.loadStreamsAndDisconnect(ctx, streams...)
		for ; err != nil && time.Since(begin) < stepTimeout; err = c.loadStreamsAndDisconnect(ctx, streams...) {
			time.Sleep(2 * time.Millisecond)
		}
		elapsed = time.Since(begin)
		back <- err
	}()

	if err := errors.Join(c.env.RestartServer(ctx), <-back); err != nil {
		return ResultRow{}, err
	}

	return newRow(
		fmt.Sprintf("cold start with %.0f MB of data, until a device has its meeting", size),
		millis(elapsed),
		"target",
		Measurement{1000, "ms"},
		1,
	), nil
}

// measureOldMeetings measures the server's memory after old meetings were opened, and again after
// waitBeforeIdleMemoryCheck.
func (r *benchRun) measureOldMeetings(ctx context.Context, meetingIDs []string) (rows []ResultRow, err error) {
	waitForIdle()
	before, err := r.room.fetchMetrics(ctx)
	if err != nil {
		return nil, err
	}

	addMemoryRow := func(label string) error {
		now, err := r.room.fetchMetrics(ctx)
		if err == nil {
			rows = append(rows, newRow(
				label,
				Measurement{now[metricMemory] / 1e6, "MB"},
				"before",
				Measurement{before[metricMemory] / 1e6, "MB"},
				0,
			))
		}

		return err
	}

	for _, id := range meetingIDs {
		if err := r.room.loadStreamsAndDisconnect(ctx, protocol.MeetingStream(id), protocol.InkStream(id, itemID, documentID)); err != nil {
			return nil, err
		}
	}

	label := fmt.Sprintf("memory after %d old meetings were opened once", len(meetingIDs))
	if err := addMemoryRow(label); err != nil || r.waitBeforeIdleMemoryCheck <= 0 {
		return rows, err
	}

	r.logf("idling for %v", r.waitBeforeIdleMemoryCheck)
	select {
	case <-ctx.Done():
	case <-time.After(r.waitBeforeIdleMemoryCheck):
	}

	err = addMemoryRow(fmt.Sprintf("%s, %.0f minutes later", label, r.waitBeforeIdleMemoryCheck.Minutes()))
	return rows, err
}

// dropPageCacheAll evicts a directory's files from the page cache and returns their size in MB.
func dropPageCacheAll(folder string) (sizeMB float64, err error) {
	err = filepath.WalkDir(folder, func(path string, e os.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() || strings.HasSuffix(path, "-shm") {
			return err
		}

		f, err := os.OpenFile(path, os.O_RDWR, 0) //nolint:gosec // inside its own temporary directory
		if err != nil {
			return err
		}
		if info, err := f.Stat(); err == nil {
			sizeMB += float64(info.Size()) / 1e6
		}

		return errors.Join(dropPageCache(f), f.Close())
	})

	return sizeMB, err
}
