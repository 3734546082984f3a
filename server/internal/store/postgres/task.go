package postgres

import (
	"context"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/sqlcommon"
)

// queueTask queues the upsert of a task's row.
func queueTask(batch *pgx.Batch, t engine.TaskRow) {
	batch.Queue(
		`INSERT INTO task (id, root_task, assigner, meeting, due_date, finished, changed_at, people, body) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)
		ON CONFLICT (id) DO UPDATE SET root_task = excluded.root_task, assigner = excluded.assigner, meeting = excluded.meeting, due_date = excluded.due_date,
			finished = excluded.finished, changed_at = excluded.changed_at, people = excluded.people, body = excluded.body`,
		t.TaskID,
		t.RootTaskID,
		t.AssignerID,
		t.MeetingID,
		t.DueDate,
		t.Finished,
		t.ChangedAt.UnixMilli(),
		append([]string{}, t.People...),
		sqlcommon.EmptyIfNil(t.Body),
	)
}

// Tasks implements engine.Log.
func (l *Log) Tasks(ctx context.Context, filter engine.TaskFilter) ([]engine.TaskRow, error) {
	tasks, err := queryTasks(ctx, l.db.reader, filter)
	if err != nil {
		return nil, fmt.Errorf("list tasks: %w", l.db.mapError(err))
	}
	return tasks, nil
}

func queryTasks(ctx context.Context, db queryable, filter engine.TaskFilter) ([]engine.TaskRow, error) {
	query, args := tasksQuery(filter)
	rows, _ := db.Query(ctx, query, args...)
	return sqlcommon.Collect(rows, func(t *engine.TaskRow) []any {
		return []any{
			&t.TaskID,
			&t.RootTaskID,
			&t.AssignerID,
			&t.MeetingID,
			&t.DueDate,
			&t.Finished,
			(*sqlcommon.UnixMillisTime)(&t.ChangedAt),
			&t.People,
			&t.Body,
		}
	})
}

// tasksQuery builds the SQL query for a task filter.
func tasksQuery(filter engine.TaskFilter) (query string, args []any) {
	var b strings.Builder
	b.WriteString(`SELECT id, root_task, assigner, meeting, due_date, finished, changed_at, people, body FROM task WHERE true`)
	for _, f := range []struct{ text, value string }{
		{` AND id = $%d`, filter.Task},
		{` AND assigner = $%d`, filter.Assigner},
		{` AND meeting <> '' AND meeting = $%d`, filter.Meeting},
		{` AND people @> ARRAY[$%d]`, filter.Person},
	} {
		if f.value != "" {
			// A filter may come from a URL. No ID has U+FFFD, so text that PostgreSQL would refuse matches nothing.
			args = append(args, sanitizeText(strings.ReplaceAll(f.value, "\x00", "\uFFFD")))
			fmt.Fprintf(&b, f.text, len(args))
		}
	}

	if filter.OnlyOpen {
		b.WriteString(` AND NOT finished`)
	}
	if !filter.ChangedSince.IsZero() {
		args = append(args, filter.ChangedSince.UnixMilli())
		fmt.Fprintf(&b, ` AND changed_at >= $%d`, len(args))
	}

	b.WriteString(` ORDER BY id`)
	return b.String(), args
}
