package room

import (
	"context"
	"log/slog"
	"sync/atomic"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// Snapshots are a cache: the log has everything. They are encoded and stored
// beside the meeting's goroutine, so that nobody waits for them, and only those
// of streams that have moved on.

const (
	snapshotEvery = 500 // events between two looks at what is to be stored
	// A snapshot is stored anew once the events since are a part of its size: a
	// layer with thousands of strokes is not written again for some more.
	snapshotPart = 4
	// saveAtOnce is how many bytes are written together; commands wait for one
	// such write at most, or for one large snapshot.
	saveAtOnce = 256 << 10
)

// keep is what is stored of a stream.
type keep struct {
	seq   uint64 // of the snapshot; 0: there is none, or nobody knows
	bytes int64  // of the events since
}

// saver stores snapshots, one group after the other.
type saver struct {
	unsaved int           // events since the last look
	busy    []string      // the streams of the group under way
	done    chan struct{} // told when it is stored, or was not
	failed  atomic.Bool
}

// saveSnapshots has the snapshots stored that are due.
func (l *Live) saveSnapshots() {
	if l.saver.unsaved < snapshotEvery || l.saver.busy != nil {
		return
	}
	all := l.snapshotsDue(snapshotPart)
	if l.saver.unsaved = 0; len(all) == 0 {
		return
	}
	for _, s := range all {
		l.saver.busy = append(l.saver.busy, s.stream)
	}
	go func() {
		l.saver.failed.Store(!l.store(all))
		l.saver.done <- struct{}{}
	}()
}

// snapshotsSaved is called after a group was stored, or could not be.
func (l *Live) snapshotsSaved() {
	if l.saver.failed.Load() {
		for _, name := range l.saver.busy {
			l.feeds[name].keep.seq = 0 // tried again at the next look
		}
	}
	l.saver.busy = nil
}

// saveAll stores the snapshots of all streams that have moved on, and waits.
func (l *Live) saveAll() {
	if l.saver.busy != nil {
		<-l.saver.done
		l.snapshotsSaved()
	}
	l.store(l.snapshotsDue(0))
}

// shot is a stream's snapshot that is to be stored.
type shot struct {
	stream string
	seq    uint64
	state  func() ([]byte, error)
}

// snapshotsDue lists the snapshots of streams that have moved on since theirs was
// stored, by a part of its size; with 0, by anything.
func (l *Live) snapshotsDue(part int64) (out []shot) {
	for name, f := range l.feeds {
		if f.seq == f.keep.seq || f.keep.seq > 0 && f.keep.bytes*part < f.size.Load() && part > 0 {
			continue
		}
		if name == protocol.MeetingStream(l.id) && len(l.state.UnmigratedReasons()) > 0 {
			continue // the snapshot has no reasons, so the next load must replay them
		}
		out = append(out, shot{name, f.seq, f.kept(l.snapshotOf(name))})
		f.keep = keep{seq: f.seq}
	}
	return out
}

// store encodes and stores snapshots, some at a time. It may run in any
// goroutine.
func (l *Live) store(all []shot) (ok bool) {
	var group []Snapshot
	size := 0
	for i, s := range all {
		state, err := s.state()
		if err != nil {
			slog.Error("snapshot not made", "stream", s.stream, "err", err)
			return false
		}
		group = append(group, Snapshot{Stream: s.stream, Seq: s.seq, State: state})
		if size += len(state); size < saveAtOnce && i < len(all)-1 {
			continue
		}
		ctx, cancel := context.WithTimeout(context.Background(), commitWithin)
		err = l.opt.Log.SaveSnapshots(ctx, l.owner, meeting.ReducerVersion, group)
		cancel()
		if err != nil {
			slog.Warn("snapshots not stored", "owner", l.owner, "err", err)
			return false
		}
		group, size = nil, 0
	}
	return true
}

// snapshotOf returns what encodes a stream's snapshot as it is now, from any
// goroutine: a state never changes.
func (l *Live) snapshotOf(stream string) func() ([]byte, error) {
	s := l.state
	return func() ([]byte, error) { return snapshotOf(s, stream) }
}

func snapshotOf(s meeting.State, stream string) ([]byte, error) {
	name, sealed, _ := parseKept(stream)
	switch {
	case sealed:
		return s.SealedSnapshot(meeting.ItemID(name.Item))
	case name.Person != "":
		return s.InboxSnapshot(meeting.PersonID(name.Person))
	case name.Absence:
		return s.AbsenceSnapshot()
	case name.Desk:
		return s.SecretariatSnapshot(meeting.ItemID(name.Item))
	case name.Document != "":
		return s.LayerSnapshot(sheetOf(name))
	case name.Item == "":
		return s.Snapshot()
	}
	return s.ItemSnapshot(meeting.ItemID(name.Item))
}

// restored is a meeting with the snapshot of one of its streams in it.
func restored(s meeting.State, name protocol.StreamName, sealed bool, snapshot []byte) (meeting.State, error) {
	switch {
	case name.Person != "":
		return s.RestoreInbox(meeting.PersonID(name.Person), snapshot)
	case name.Absence:
		return s.RestoreAbsences(snapshot)
	case name.Desk:
		return s.RestoreSecretariat(meeting.ItemID(name.Item), snapshot)
	case sealed:
		return s.RestoreSealed(meeting.ItemID(name.Item), snapshot)
	case name.Document != "":
		return s.RestoreLayer(sheetOf(name), snapshot)
	case name.Item == "":
		return s.RestoreMeeting(snapshot)
	}
	return s.RestoreItem(meeting.ItemID(name.Item), snapshot)
}
