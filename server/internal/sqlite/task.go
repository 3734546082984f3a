package sqlite

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"phonghop/server/internal/room"
)

// task keeps the line of a task.
func (c *change) task(t room.TaskRow) error {
	people := strings.Join(t.People, " ") // ids have no blanks
	var was string
	if err := c.db.QueryRowContext(c.ctx, `SELECT ifnull((SELECT people FROM task WHERE id = ?), '')`, t.Task).Scan(&was); err != nil {
		return err
	}
	_, err := c.run(`INSERT INTO task (id, top, giver, meeting, due, over, changed, people, body) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
		ON CONFLICT (id) DO UPDATE SET top = excluded.top, giver = excluded.giver, meeting = excluded.meeting, due = excluded.due,
			over = excluded.over, changed = excluded.changed, people = excluded.people, body = excluded.body`,
		t.Task, t.Root, t.Assigner, t.Meeting, t.Due, t.Finished, t.Changed.UnixMilli(), people, bytesOf(t.Body))
	if err != nil || was == people {
		return err
	}
	if _, err := c.run(`DELETE FROM task_person WHERE task = ?`, t.Task); err != nil {
		return err
	}
	for _, who := range t.People {
		if _, err := c.run(`INSERT INTO task_person (person, task) VALUES (?, ?)`, who, t.Task); err != nil {
			return err
		}
	}
	return nil
}

// Tasks implements room.Log.
func (l *Log) Tasks(ctx context.Context, of room.TaskFilter) ([]room.TaskRow, error) {
	out, err := tasks(ctx, l.db.read, of)
	if err != nil {
		return nil, fmt.Errorf("list tasks: %w", l.db.closed(err))
	}
	return out, nil
}

func tasks(ctx context.Context, db rowsQuerier, of room.TaskFilter) ([]room.TaskRow, error) {
	query, args := tasksQuery(of)
	type row struct {
		room.TaskRow
		people string
	}
	rows, err := db.QueryContext(ctx, query, args...)
	var out []room.TaskRow
	if err == nil {
		err = each(rows, func(r *row) []any {
			return []any{&r.Task, &r.Root, &r.Assigner, &r.Meeting, &r.Due, &r.Finished, (*millis)(&r.Changed), &r.people, &r.Body}
		}, func(r row) error {
			r.People = strings.Fields(r.people)
			out = append(out, r.TaskRow)
			return nil
		})
	}
	// In the order of the file they are read in one go, which an index would not be.
	slices.SortFunc(out, func(a, b room.TaskRow) int { return strings.Compare(a.Task, b.Task) })
	return out, err
}

// tasksQuery asks for the lines that a filter means.
func tasksQuery(of room.TaskFilter) (query string, args []any) {
	var b strings.Builder
	b.WriteString(`SELECT t.id, t.top, t.giver, t.meeting, t.due, t.over, t.changed, t.people, t.body FROM task t WHERE 1`)
	for _, f := range []struct{ text, value string }{
		{` AND t.id = ?`, of.Task},
		{` AND t.giver = ?`, of.Assigner},
		{` AND t.meeting != '' AND t.meeting = ?`, of.Meeting},
		{` AND t.id IN (SELECT task FROM task_person WHERE person = ?)`, of.Person},
	} {
		if f.value != "" {
			b.WriteString(f.text)
			args = append(args, f.value)
		}
	}
	if of.Open {
		b.WriteString(` AND t.over = 0`)
	}
	return b.String(), args
}
