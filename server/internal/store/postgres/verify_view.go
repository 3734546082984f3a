package postgres

import (
	"context"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
)

// newSnapshotForVerification returns a codec.View that reads a room's data inside tx. name is the room's name in a
// cluster, and "" otherwise.
func newSnapshotForVerification(ctx context.Context, tx pgx.Tx, name string, chains codec.HashChainReports) codec.View {
	return codec.View{
		Chains: chains,
		Query:  sqlcommon.ToCodecQuery(querier{ctx, tx}.Query),
		LoadSnapshots: func(owner string, reducer int) ([]engine.Snapshot, error) {
			rows, _ := tx.Query(ctx, loadSnapshotsSQL, owner, reducer)
			return sqlcommon.Collect(rows, func(s *engine.Snapshot) []any { return []any{&s.Stream, &s.Seq, &s.State} })
		},
		Tasks: func() ([]engine.TaskRow, error) { return queryTasks(ctx, tx, engine.TaskFilter{}) },
		ListCorruptIndexes: func() ([]string, error) {
			bad, err := findEntriesWithWrongFileHash(ctx, tx)
			if err != nil || name == "" {
				return bad, err
			}
			listings, err := findWrongMeetingIndexRows(ctx, tx, name)
			return append(bad, listings...), err
		},
		Ballots: func(vote string) ([]ballotbox.Ballot, error) { return readBallotsOfClosedVote(ctx, tx, vote) },
	}
}

// findEntriesWithWrongFileHash describes the log entries whose file column does not match their event. That column
// determines who may reuse a document.
func findEntriesWithWrongFileHash(ctx context.Context, tx pgx.Tx) (bad []string, err error) {
	var id int64
	var body []byte
	var file *string

	rows, _ := tx.Query(
		ctx,
		`SELECT id, body, file FROM entry WHERE file IS NOT NULL OR substr(body, 1, $1) = $2 ORDER BY id`,
		len(documentEventPrefix),
		documentEventPrefix,
	)

	_, err = pgx.ForEachRow(rows, []any{&id, &body, &file}, func() error {
		if want := attachedDocumentHash(body); (want == nil) != (file == nil) || (want != nil && *want != *file) {
			bad = append(bad, fmt.Sprintf("entry %d is indexed under the wrong file", id))
		}
		return nil
	})

	return bad, err
}

// findWrongMeetingIndexRows compares this room's rows in the cross-room meeting index with its own meeting list, and
// describes the differences. It does not report missing rows, because the rows are written only when a node opens the
// room.
func findWrongMeetingIndexRows(ctx context.Context, tx pgx.Tx, name string) (bad []string, err error) {
	var s engine.StoredMeetingSummary
	var people []string
	var same bool
	rows, _ := tx.Query(ctx, `SELECT l.meeting, l.body, l.people, coalesce(s.body = l.body AND s.changed_at = l.changed_at, false)
		FROM phonghop.meeting_index l LEFT JOIN meeting_summary s ON s.meeting = l.meeting WHERE l.room = $1 ORDER BY l.meeting`, name)

	_, err = pgx.ForEachRow(rows, []any{&s.MeetingID, &s.Body, &people, &same}, func() error {
		entry, err := engine.ParseMeetingListEntry(s)
		hasRightPeople := err == nil && slices.Equal(people, entry.ParticipantIDs())
		if !same || (engine.IsCurrentRow(s.Body) && !hasRightPeople) {
			bad = append(bad, fmt.Sprintf("meeting list of the cluster: %q differs from the room's own list", s.MeetingID))
		}
		return nil
	})

	return bad, err
}
