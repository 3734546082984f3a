package sqlcommon

import (
	"context"
	"crypto/rand"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/codec"
	"phonghop/shared/protocol"
)

// Log implements the methods of engine.Log that neither append nor load events: receipts, summaries and epochs.
type Log struct{ db Backend }

// NewLog returns the shared part of the event log of db.
func NewLog(db Backend) Log { return Log{db} }

// Receipt implements engine.Log.
func (l Log) Receipt(ctx context.Context, owner string, key engine.CommandKey) (engine.Receipt, bool, error) {
	var encoded string
	found, err := scanOptional(l.db.Query(ctx, `SELECT positions FROM receipt
		WHERE owner = (SELECT id FROM owner WHERE name = $1) AND person = $2 AND client = $3 AND command = $4`,
		owner, key.PersonID, key.ClientID, key.CommandID), &encoded)
	receipt := engine.Receipt{CommandKey: key}
	if found {
		err = codec.DecodeReceipt(encoded, &receipt)
	}
	if err != nil || !found {
		return engine.Receipt{}, false, wrap("receipt of "+owner, err)
	}
	return receipt, true, nil
}

// Summaries implements engine.Log. The summaries are ordered by meeting ID.
func (l Log) Summaries(ctx context.Context) ([]engine.Summary, error) {
	rows := l.db.Query(ctx, `SELECT meeting, changed, body FROM summary ORDER BY meeting`)
	summaries, err := Collect(rows, func(s *engine.Summary) []any { return []any{&s.MeetingID, (*Millis)(&s.ChangedAt), &s.Body} })
	return summaries, wrap("list meetings", err)
}

// Epoch implements engine.Log.
func (l Log) Epoch(ctx context.Context) (string, error) {
	return NewStores(l.db).requiredSetting(ctx, settingEpoch)
}

// streamHeadsSQL selects every stream with its last sequence number.
const streamHeadsSQL = `SELECT '' AS person, s.name AS stream, max(e.seq) AS seq FROM entry e JOIN stream s ON s.id = e.stream GROUP BY s.id
	UNION ALL
	SELECT b.person, 'person/' || b.meeting, max(e.seq) FROM note_entry e JOIN note_book b ON b.id = e.book GROUP BY b.id`

// RenewEpoch implements engine.Log. Data that devices cached in the previous epoch stays valid only up to the
// positions saved in the table named inherited. An epoch without writes does not replace the previous epoch.
func (l Log) RenewEpoch(ctx context.Context) (string, error) {
	epoch := rand.Text()
	err := l.db.Update(ctx, func(tx Tx) error {
		var hasWrites bool
		_, err := scanOptional(tx.Query(`SELECT EXISTS (SELECT 1 FROM (`+streamHeadsSQL+`) n
			LEFT JOIN inherited i ON i.person = n.person AND i.stream = n.stream WHERE n.seq > coalesce(i.seq, 0))`), &hasWrites)
		if err != nil {
			return err
		}
		var batch []Statement
		if hasWrites {
			batch = []Statement{
				statement(`DELETE FROM inherited`),
				statement(`INSERT INTO inherited (person, stream, seq) ` + streamHeadsSQL),
				statement(`INSERT INTO setting (name, value) SELECT $1, value FROM setting WHERE name = $2
					ON CONFLICT (name) DO UPDATE SET value = excluded.value`, settingPreviousEpoch, settingEpoch),
			}
		}
		return tx.ExecBatch(append(batch, statement(`UPDATE setting SET value = $1 WHERE name = $2`, epoch, settingEpoch)))
	})
	if err != nil {
		return "", wrap("begin a new epoch", err)
	}
	return epoch, nil
}

// PreviousEpoch implements engine.Log.
func (l Log) PreviousEpoch(ctx context.Context, person, stream string) (protocol.Position, error) {
	position := protocol.Position{Stream: stream}
	rows := l.db.Query(ctx, `SELECT coalesce((`+getSettingSQL+`), ''),
		coalesce((SELECT seq FROM inherited WHERE person = $2 AND stream = $3), 0)`, settingPreviousEpoch, person, stream)
	_, err := scanOptional(rows, &position.Epoch, &position.Seq)
	return position, wrap("read previous epoch", err)
}
