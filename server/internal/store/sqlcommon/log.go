package sqlcommon

import (
	"context"
	"crypto/rand"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/store/codec"
	"phonghop/shared/protocol"
)

// Log implements the methods of engine.Log that read command results, meeting summaries and epochs (history IDs). It
// does not append or load events.
type Log struct{ db Backend }

// NewLog returns the part of the event log that SQLite and PostgreSQL have in common.
func NewLog(db Backend) Log { return Log{db} }

// Receipt implements engine.Log.
func (l Log) Receipt(ctx context.Context, owner string, key engine.CommandKey) (engine.Receipt, bool, error) {
	var encoded string
	found, err := scanOptional(l.db.Query(ctx, `SELECT result FROM receipt
		WHERE owner = (SELECT id FROM owner WHERE name = $1) AND person = $2 AND client = $3 AND command = $4`,
		owner, key.PersonID, key.ClientID, key.CommandID), &encoded)

	receipt := engine.Receipt{CommandKey: key}
	if found {
		err = codec.DecodeReceipt(encoded, &receipt)
	}
	if err != nil || !found {
		return engine.Receipt{}, false, wrapError("receipt of "+owner, err)
	}

	return receipt, true, nil
}

// Length implements engine.Log. A stream has no gaps, so its last sequence number is its length.
func (l Log) Length(ctx context.Context, owner string) (n int64, err error) {
	_, err = scanOptional(l.db.Query(ctx, `SELECT CAST(coalesce(sum((SELECT max(e.seq) FROM entry e WHERE e.stream = s.id)), 0) AS bigint)
		FROM stream s WHERE s.owner = (SELECT id FROM owner WHERE name = $1)`, owner), &n)
	return n, wrapError("length of "+owner, err)
}

// Summaries implements engine.Log. The summaries are ordered by meeting ID.
func (l Log) Summaries(ctx context.Context) ([]engine.StoredMeetingSummary, error) {
	rows := l.db.Query(ctx, `SELECT meeting, changed_at, body FROM meeting_summary ORDER BY meeting`)
	summaries, err := Collect(rows, func(s *engine.StoredMeetingSummary) []any {
		return []any{&s.MeetingID, (*UnixMillisTime)(&s.ChangedAt), &s.Body}
	})
	return summaries, wrapError("list meetings", err)
}

// Epoch implements engine.Log.
func (l Log) Epoch(ctx context.Context) (string, error) {
	return NewStores(l.db).requiredSetting(ctx, settingEpoch)
}

// lastSeqOfEachStreamSQL selects every stream with its last sequence number.
const lastSeqOfEachStreamSQL = `SELECT '' AS person, s.name AS stream, max(e.seq) AS seq FROM entry e JOIN stream s ON s.id = e.stream GROUP BY s.id
	UNION ALL
	SELECT b.person, 'private_notes/' || b.meeting, max(e.seq) FROM note_entry e JOIN notebook b ON b.id = e.notebook GROUP BY b.id`

// RenewEpoch implements engine.Log: it gives the event history a new ID. It saves the last position of each stream in
// previous_epoch_position; data that devices cached earlier stays valid only up to these positions. If nothing was
// written in the current epoch, the saved previous epoch is kept.
func (l Log) RenewEpoch(ctx context.Context) (string, error) {
	epoch := rand.Text()
	err := l.db.Update(ctx, func(tx Tx) error {
		var hasWrites bool
		_, err := scanOptional(
			tx.Query(`SELECT EXISTS (SELECT 1 FROM (`+lastSeqOfEachStreamSQL+`) n
			LEFT JOIN previous_epoch_position i ON i.person = n.person AND i.stream = n.stream WHERE n.seq > coalesce(i.seq, 0))`),
			&hasWrites,
		)
		if err != nil {
			return err
		}

		var batch []Statement
		if hasWrites {
			batch = []Statement{
				statement(`DELETE FROM previous_epoch_position`),
				statement(`INSERT INTO previous_epoch_position (person, stream, seq) ` + lastSeqOfEachStreamSQL),
				statement(`INSERT INTO setting (name, value) SELECT $1, value FROM setting WHERE name = $2
					ON CONFLICT (name) DO UPDATE SET value = excluded.value`, settingPreviousEpoch, settingEpoch),
			}
		}

		return tx.ExecBatch(append(batch, statement(`UPDATE setting SET value = $1 WHERE name = $2`, epoch, settingEpoch)))
	})
	if err != nil {
		return "", wrapError("begin a new epoch", err)
	}

	return epoch, nil
}

// RecordRestore makes the room ask what left it after its last event; see package restorestate.
func (s Stores) RecordRestore(ctx context.Context) error {
	var lastEventAt int64
	if _, err := scanOptional(s.db.Query(ctx, `SELECT at FROM entry ORDER BY id DESC LIMIT 1`), &lastEventAt); err != nil {
		return wrapError("read the time of the last event", err)
	}
	return restorestate.Begin(ctx, s.KVStore(), time.UnixMilli(lastEventAt), time.Now())
}

// PreviousEpoch implements engine.Log.
func (l Log) PreviousEpoch(ctx context.Context, person, stream string) (protocol.Position, error) {
	position := protocol.Position{Stream: stream}
	rows := l.db.Query(ctx, `SELECT coalesce((`+getSettingSQL+`), ''),
		coalesce((SELECT seq FROM previous_epoch_position WHERE person = $2 AND stream = $3), 0)`, settingPreviousEpoch, person, stream)
	_, err := scanOptional(rows, &position.Epoch, &position.Seq)
	return position, wrapError("read previous epoch", err)
}

// EntriesWhereSQL returns the query of EntriesWhere.
func EntriesWhereSQL(condition string) string {
	return `SELECT s.name, e.seq, e.command, e.at, e.by, e."for", e.body FROM entry e CROSS JOIN stream s
		WHERE s.id = e.stream AND s.name <> $1 AND ` + condition + ` ORDER BY e.id`
}

// EntriesWhere returns the events that match an SQL condition on e.body, whose args start at $2. The two databases have
// different functions for searching bytes.
func (l Log) EntriesWhere(ctx context.Context, condition string, args ...any) ([]engine.LogEntry, error) {
	rows := l.db.Query(ctx, EntriesWhereSQL(condition), append([]any{codec.RecordChangesStream}, args...)...)
	entries, err := Collect(rows, func(e *engine.LogEntry) []any {
		return []any{&e.Stream, &e.Seq, &e.CommandID, (*UnixMillisTime)(&e.At), &e.By, &e.For, &e.Body}
	})
	return entries, wrapError("search the log", err)
}
