package postgres

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/sqlcommon"
	"phonghop/shared/protocol"
)

// queueIndexUpdate queues the SQL that adds a meeting to the meeting index shared by all rooms. If the meeting has
// ended, the SQL removes the meeting from the index.
func (c *SharedDirectory) queueIndexUpdate(out *pgx.Batch, s engine.StoredMeetingSummary) error {
	listing, err := engine.ParseMeetingListEntry(s)
	if errors.Is(err, engine.ErrOutdatedRow) {
		return nil // the engine is about to rebuild it
	}
	if err != nil {
		return err
	}

	if listing.IsFinished() {
		out.Queue(`DELETE FROM phonghop.meeting_index WHERE room = $1 AND meeting = $2`, c.room, s.MeetingID)
		return nil
	}

	out.Queue(`INSERT INTO phonghop.meeting_index (room, meeting, changed_at, people, body) VALUES ($1, $2, $3, $4, $5)
		ON CONFLICT (room, meeting) DO UPDATE SET changed_at = excluded.changed_at, people = excluded.people, body = excluded.body`,
		c.room, s.MeetingID, s.ChangedAt.UnixMilli(), append([]string{}, listing.ParticipantIDs()...), s.Body)
	return nil
}

// rebuildMeetingIndex rewrites this room's rows in the meeting index shared by all rooms. This is needed because the
// meetings of a newly imported room are not in the index yet.
func (db *DB) rebuildMeetingIndex(ctx context.Context) error {
	summaries, err := db.Log().Summaries(ctx)
	if err != nil {
		return err
	}

	err = db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		var out pgx.Batch
		out.Queue(`DELETE FROM phonghop.meeting_index WHERE room = $1`, db.room.SharedDirectory.room)
		for _, s := range summaries {
			if err := db.room.SharedDirectory.queueIndexUpdate(&out, s); err != nil {
				return err
			}
		}
		return tx.SendBatch(ctx, &out).Close()
	})
	if err != nil {
		return fmt.Errorf("rebuild the cross-room meeting index: %w", err)
	}

	return nil
}

// RemoteMeeting is a meeting in another room that people of this room take part in.
type RemoteMeeting struct {
	Room    protocol.OtherRoom
	Meeting engine.MeetingListEntry
	People  []string // participants who are members of both rooms
}

// RemoteMeetings returns, in a stable order, the unfinished meetings of other rooms that people of this room take part
// in. It leaves out the rooms that another program version served last.
func (c *SharedDirectory) RemoteMeetings(ctx context.Context) ([]RemoteMeeting, error) {
	type row struct {
		RemoteMeeting
		engine.StoredMeetingSummary
	}

	rows, _ := c.pool.Query(ctx, `
		WITH met AS (SELECT there.room, there.person FROM member here JOIN member there ON there.person = here.person WHERE here.room = $1 AND there.room <> $1)
		SELECT r.id, r.title, coalesce(r.port, 0), coalesce(r.host, ''), r.fingerprint, l.meeting, l.changed_at, l.body, ARRAY(SELECT person FROM met WHERE room = l.room AND person = ANY(l.people) ORDER BY person)
		FROM meeting_index l JOIN room r ON r.name = l.room
		WHERE r.id <> '' AND l.people && ARRAY(SELECT person FROM met) AND EXISTS (SELECT FROM met WHERE room = l.room AND person = ANY(l.people))
		ORDER BY l.room, l.meeting`, c.room)

	var out []RemoteMeeting
	err := sqlcommon.ForEach(rows, func(r *row) []any {
		room := &r.Room
		return []any{
			&room.ID,
			&room.Name,
			&room.Port,
			&room.Host,
			&room.Fingerprint,
			&r.StoredMeetingSummary.MeetingID,
			(*sqlcommon.UnixMillisTime)(&r.ChangedAt),
			&r.Body,
			&r.People,
		}
	}, func(r row) (err error) {
		r.RemoteMeeting.Meeting, err = engine.ParseMeetingListEntry(r.StoredMeetingSummary)
		if errors.Is(err, engine.ErrOutdatedRow) {
			return nil
		}
		out = append(out, r.RemoteMeeting)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the meetings of other rooms: %w", mapPgError(err))
	}

	return out, nil
}
