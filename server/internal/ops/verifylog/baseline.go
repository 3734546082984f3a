package verifylog

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/codec"
)

// recordsPerBaselineEntry is the number of record digests that EnsureInitialRecordDigests writes into one event log
// entry. Such an entry is about 150 kB.
const recordsPerBaselineEntry = 1000

// EnsureInitialRecordDigests writes the digest of every existing database record to the hash-chained event log, so
// that later changes can be detected. Later calls do nothing. It also rebuilds the meeting and task lists from the
// events, because earlier versions wrote fewer fields. Nothing else may write during the call. A new room gets an
// empty baseline; otherwise the next start would accept a row inserted in the meantime as genuine.
func EnsureInitialRecordDigests(ctx context.Context, query codec.Query, log engine.Log) error {
	baselines, err := queryColumn(query, `SELECT s.name FROM owner o JOIN stream s ON s.owner = o.id JOIN entry e ON e.stream = s.id
		WHERE o.name = $1 AND s.name = $2 AND e.seq = 1`, codec.RecordDigestStreamOwner, codec.InitialRecordDigestsStream)
	if err != nil || len(baselines) > 0 {
		return err
	}
	if err := rebuildMeetingAndTaskLists(ctx, query, log); err != nil {
		return err
	}
	digests, err := codec.ReadDigests(query, codec.AllRecords())
	if err != nil {
		return err
	}
	chunks := slices.Collect(slices.Chunk(codec.DiffRecordDigests(nil, digests), recordsPerBaselineEntry))
	if len(chunks) == 0 {
		chunks = append(chunks, []codec.RecordChange{})
	}
	batch := engine.LogWriteBatch{Owner: codec.RecordDigestStreamOwner}
	var seq uint64
	for _, changes := range chunks {
		seq++
		e, err := codec.NewChangesEntry(codec.InitialRecordDigestsStream, seq, changes)
		if err != nil {
			return err
		}
		batch.Entries = append(batch.Entries, e)
	}
	return log.Append(ctx, batch)
}

func rebuildMeetingAndTaskLists(ctx context.Context, query codec.Query, log engine.Log) error {
	summaries, err := readSummaries(query)
	if err != nil {
		return err
	}
	owners, err := queryColumn(query, allOwnersSQL)
	if err != nil {
		return err
	}
	for _, owner := range owners {
		batch, err := rebuildListRows(query, owner, summaries)
		if err != nil {
			// One unreadable meeting must not prevent the server from starting. The verify-log command reports the
			// meeting.
			slog.Error("cannot replay events; run phonghop-server verify-log", "owner", owner, "err", err)
			continue
		}
		if batch.Summary == nil && len(batch.Tasks) == 0 {
			continue
		}
		if err := log.Append(ctx, batch); err != nil {
			return fmt.Errorf("rebuild the lists: %w", err)
		}
	}
	return nil
}

// rebuildListRows replays the events of a stream owner (a meeting or a group of tasks) and returns its rows of the
// meeting list or task list. It omits a meeting's row if the stored row is correct.
func rebuildListRows(query codec.Query, owner string, stored map[string]engine.StoredMeetingSummary) (engine.LogWriteBatch, error) {
	batch, replay := engine.LogWriteBatch{Owner: owner}, engine.NewEventReplayer(owner)
	if replay == nil {
		return batch, nil
	}
	var last time.Time
	err := forEachEntry(query, owner, func(e engine.LogEntry) error {
		last = e.At
		return replay.Apply(e)
	})
	if err != nil || last.IsZero() {
		return batch, err
	}
	switch r := replay.(type) {
	case *engine.TasksReplayer:
		batch.Tasks, err = r.Rows()
	case *engine.MeetingReplayer:
		if r.CheckSummary(stored[r.ID].Body) != nil {
			batch.Summary = &engine.StoredMeetingSummary{MeetingID: r.ID, ChangedAt: last}
			batch.Summary.Body, err = r.Summary()
		}
	}
	return batch, err
}
