package engine

import (
	"context"
	"log/slog"
	"sync/atomic"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Snapshots are a cache of the log. They are encoded and saved in the background, and only for streams that have
// changed.

const (
	eventsBetweenSnapshotChecks = 500 // events between checks for due snapshots
	// A stream's snapshot is saved again when the events after it total 1/snapshotGrowthDivisor of the snapshot's size.
	// A few new strokes therefore do not cause a large annotation layer to be saved again.
	snapshotGrowthDivisor = 4
	// maxSnapshotWriteBytes limits the snapshot data in one database write. Commands must wait while snapshots are
	// written, and the limit keeps that wait short. A single snapshot that is larger than the limit is still written in
	// one piece.
	maxSnapshotWriteBytes = 256 << 10
)

// storedSnapshot describes a stream's stored snapshot.
type storedSnapshot struct {
	seq                     uint64 // 0 if there is none or it is unknown
	eventBytesSinceSnapshot int64  // size of the events since the snapshot
}

// snapshotSaver tracks the background save. Only one runs at a time.
type snapshotSaver struct {
	eventsSinceCheck  int           // events since the last check
	streamsBeingSaved []string      // streams being saved
	done              chan struct{} // signalled when the save ends
	failed            atomic.Bool
}

// saveSnapshots starts saving the snapshots that are due.
func (a *MeetingActor) saveSnapshots() {
	if a.snapshotSaver.eventsSinceCheck < eventsBetweenSnapshotChecks || a.snapshotSaver.streamsBeingSaved != nil {
		return
	}

	snapshots := a.snapshotsToSave(snapshotGrowthDivisor)
	a.snapshotSaver.eventsSinceCheck = 0
	if len(snapshots) == 0 {
		return
	}

	for _, s := range snapshots {
		a.snapshotSaver.streamsBeingSaved = append(a.snapshotSaver.streamsBeingSaved, s.stream)
	}

	go func() {
		a.snapshotSaver.failed.Store(!a.writeSnapshots(snapshots))
		a.snapshotSaver.done <- struct{}{}
	}()
}

// onSnapshotsSaved is called when a background save ends.
func (a *MeetingActor) onSnapshotsSaved() {
	if a.snapshotSaver.failed.Load() {
		for _, name := range a.snapshotSaver.streamsBeingSaved {
			a.feedByStream[name].storedSnapshot.seq = 0 // retried at the next check
		}
	}
	a.snapshotSaver.streamsBeingSaved = nil
}

// saveAllSnapshots saves the snapshots of all changed streams and waits.
func (a *MeetingActor) saveAllSnapshots() {
	if a.snapshotSaver.streamsBeingSaved != nil {
		<-a.snapshotSaver.done
		a.onSnapshotsSaved()
	}
	a.writeSnapshots(a.snapshotsToSave(0))
}

// pendingSnapshot is a snapshot waiting to be encoded and saved.
type pendingSnapshot struct {
	stream string
	seq    uint64
	encode func() ([]byte, error)
}

// snapshotsToSave lists the streams whose new events total at least 1/divisor of the size of the stored snapshot. If
// divisor is 0, it lists every stream that has changed.
func (a *MeetingActor) snapshotsToSave(divisor int64) (out []pendingSnapshot) {
	for name, f := range a.feedByStream {
		stored := f.storedSnapshot
		if f.seq == stored.seq {
			continue
		}

		hasChangedLittle := stored.seq > 0 && stored.eventBytesSinceSnapshot*divisor < f.snapshotBytes.Load()
		if divisor > 0 && hasChangedLittle {
			continue
		}

		out = append(out, pendingSnapshot{stream: name, seq: f.seq, encode: f.cachedSnapshot(a.snapshotEncoder(name))})
		f.storedSnapshot = storedSnapshot{seq: f.seq}
	}

	return out
}

// writeSnapshots encodes and saves snapshots in chunks. It may run on any goroutine.
func (a *MeetingActor) writeSnapshots(snapshots []pendingSnapshot) (ok bool) {
	var group []Snapshot
	size := 0
	for i, s := range snapshots {
		state, err := s.encode()
		if err != nil {
			slog.Error("cannot encode snapshot", "stream", s.stream, "err", err)
			return false
		}

		group = append(group, Snapshot{Stream: s.stream, Seq: s.seq, State: state})
		size += len(state)
		if size < maxSnapshotWriteBytes && i < len(snapshots)-1 {
			continue
		}

		ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
		err = a.options.Log.SaveSnapshots(ctx, a.streamGroupName, meeting.ReducerVersion, group)
		cancel()

		if err != nil {
			slog.Warn("cannot save snapshots", "owner", a.streamGroupName, "err", err)
			return false
		}

		group = nil
		size = 0
	}

	return true
}

// snapshotEncoder returns a function that encodes the stream's current snapshot. The returned function may run on any
// goroutine, because the state that it reads is immutable.
func (a *MeetingActor) snapshotEncoder(stream string) func() ([]byte, error) {
	s := a.state
	return func() ([]byte, error) {
		name, _ := protocol.ParseStoredStream(stream)
		return s.Snapshot(name.Stream)
	}
}
