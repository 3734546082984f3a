package sqlite

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/sqlcommon"
)

// saveTask inserts or updates a task's row. It also updates the rows that link the task to its people, which are used
// to find tasks by person.
func (c *txn) saveTask(t engine.TaskRow) error {
	people := strings.Join(t.People, " ") // IDs contain no spaces
	var oldPeople string
	if err := c.conn.QueryRowContext(c.ctx, `SELECT ifnull((SELECT people FROM task WHERE id = ?), '')`, t.TaskID).
		Scan(&oldPeople); err != nil {
		return err
	}

	_, err := c.Exec(
		`INSERT INTO task (id, root_task, assigner, meeting, due_date, finished, changed_at, people, body) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
		ON CONFLICT (id) DO UPDATE SET root_task = excluded.root_task, assigner = excluded.assigner, meeting = excluded.meeting, due_date = excluded.due_date,
			finished = excluded.finished, changed_at = excluded.changed_at, people = excluded.people, body = excluded.body`,
		t.TaskID,
		t.RootTaskID,
		t.AssignerID,
		t.MeetingID,
		t.DueDate,
		t.Finished,
		t.ChangedAt.UnixMilli(),
		people,
		sqlcommon.EmptyIfNil(t.Body),
	)
	if err != nil || oldPeople == people {
		return err
	}

	if _, err := c.Exec(`DELETE FROM task_person WHERE task = ?`, t.TaskID); err != nil {
		return err
	}

	for _, person := range t.People {
		if _, err := c.Exec(`INSERT INTO task_person (person, task) VALUES (?, ?)`, person, t.TaskID); err != nil {
			return err
		}
	}

	return nil
}

// Tasks implements engine.Log.
func (l *Log) Tasks(ctx context.Context, filter engine.TaskFilter) ([]engine.TaskRow, error) {
	out, err := queryTasks(ctx, l.db.readDB, filter)
	if err != nil {
		return nil, fmt.Errorf("list tasks: %w", err)
	}
	return out, nil
}

func queryTasks(ctx context.Context, db queryable, filter engine.TaskFilter) ([]engine.TaskRow, error) {
	query, args := tasksQuery(filter)
	type row struct {
		engine.TaskRow
		people string
	}
	var out []engine.TaskRow

	err := sqlcommon.ForEach(queryRows(ctx, db, query, args...), func(r *row) []any {
		return []any{
			&r.TaskID,
			&r.RootTaskID,
			&r.AssignerID,
			&r.MeetingID,
			&r.DueDate,
			&r.Finished,
			(*sqlcommon.UnixMillisTime)(&r.ChangedAt),
			&r.people,
			&r.Body,
		}
	}, func(r row) error {
		r.People = strings.Fields(r.people)
		out = append(out, r.TaskRow)
		return nil
	})

	// The rows are sorted in Go, because ORDER BY would replace the sequential table scan with a slower index scan.
	slices.SortFunc(out, func(a, b engine.TaskRow) int { return strings.Compare(a.TaskID, b.TaskID) })
	return out, err
}

// tasksQuery builds the SQL query for a task filter.
func tasksQuery(filter engine.TaskFilter) (query string, args []any) {
	var b strings.Builder
	b.WriteString(
		`SELECT t.id, t.root_task, t.assigner, t.meeting, t.due_date, t.finished, t.changed_at, t.people, t.body FROM task t WHERE 1`,
	)

	for _, f := range []struct{ text, value string }{
		{` AND t.id = ?`, filter.Task},
		{` AND t.assigner = ?`, filter.Assigner},
		{` AND t.meeting != '' AND t.meeting = ?`, filter.Meeting},
		{` AND t.id IN (SELECT task FROM task_person WHERE person = ?)`, filter.Person},
	} {
		if f.value != "" {
			b.WriteString(f.text)
			args = append(args, f.value)
		}
	}

	if filter.OnlyOpen {
		b.WriteString(` AND t.finished = 0`)
	}
	if !filter.ChangedSince.IsZero() {
		b.WriteString(` AND t.changed_at >= ?`)
		args = append(args, filter.ChangedSince.UnixMilli())
	}

	return b.String(), args
}
