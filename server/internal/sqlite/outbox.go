package sqlite

import (
	"context"
	"encoding/json"
	"fmt"

	"phonghop/server/internal/kept"
	"phonghop/server/internal/outbox"
	"phonghop/shared/roster"
)

// Outbox implements outbox.Store.
type Outbox struct{ db *DB }

// Outbox returns the store of what leaves the room by mail.
func (db *DB) Outbox() *Outbox { return &Outbox{db} }

// Add implements outbox.Store.
func (o *Outbox) Add(ctx context.Context, m outbox.Mailing) error {
	files, err := json.Marshal(m.Files)
	if err != nil {
		return err
	}
	err = o.db.update(ctx, func(c *change) error {
		r, err := c.run(`INSERT INTO mailing (name, meeting, at, until, files) VALUES (?, ?, ?, ?, ?) ON CONFLICT (name) DO NOTHING`,
			m.ID, m.Meeting, m.At.UnixMilli(), m.Expires.UnixMilli(), string(files))
		if err != nil {
			return err
		}
		if n, err := r.RowsAffected(); err != nil || n == 0 {
			return err
		}
		id, err := r.LastInsertId()
		if err != nil {
			return err
		}
		for _, l := range m.Emails {
			body, err := json.Marshal(l)
			if err != nil {
				return err
			}
			_, err = c.run(`UPDATE letter SET state = 'replaced', at = ?, body = '' WHERE state = 'waiting' AND person = ?
				AND mailing IN (SELECT id FROM mailing WHERE meeting = ?)`, m.At.UnixMilli(), l.Person, m.Meeting)
			if err != nil {
				return err
			}
			_, err = c.run(`INSERT INTO letter (mailing, person, address, state, at, about, body) VALUES (?, ?, ?, 'waiting', ?, ?, ?)`,
				id, l.Person, l.To.Address, m.At.UnixMilli(), string(l.Metadata), string(body))
			if err != nil {
				return err
			}
		}
		return c.dropFiles()
	})
	if err != nil {
		return fmt.Errorf("keep letters: %w", err)
	}
	return nil
}

// dropFiles drops those of mailings that have left.
func (c *change) dropFiles() error {
	_, err := c.run(`UPDATE mailing SET files = '' WHERE files != '' AND id NOT IN (SELECT mailing FROM letter WHERE state = 'waiting')`)
	return err
}

// ListPending implements outbox.Store.
func (o *Outbox) ListPending(ctx context.Context) ([]outbox.Mailing, error) {
	rows, err := o.db.read.QueryContext(ctx, `SELECT m.id, m.name, m.meeting, m.at, m.until, m.files, l.about, l.body
		FROM letter l JOIN mailing m ON m.id = l.mailing WHERE l.state = 'waiting' ORDER BY m.id, l.person`)
	var found kept.Mailings
	if err == nil {
		err = each(rows, (*kept.Letter).Fields, found.Add)
	}
	if err != nil {
		return nil, fmt.Errorf("read letters: %w", o.db.closed(err))
	}
	return found.All, nil
}

// IsPending implements outbox.Store.
func (o *Outbox) IsPending(ctx context.Context, mailing string, person roster.PersonID) (waits bool, err error) {
	err = o.db.read.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM letter l JOIN mailing m ON m.id = l.mailing
		WHERE m.name = ? AND l.person = ? AND l.state = 'waiting')`, mailing, person).Scan(&waits)
	if err != nil {
		return false, fmt.Errorf("read whether a letter waits: %w", o.db.closed(err))
	}
	return waits, nil
}

// SaveOutcome implements outbox.Store.
func (o *Outbox) SaveOutcome(ctx context.Context, r outbox.Delivery) error {
	err := o.db.update(ctx, func(c *change) error {
		_, err := c.run(`UPDATE letter SET state = ?, at = ?, code = ?, said = ?, body = ''
			WHERE (state = 'waiting' OR state = 'replaced' AND ? = 'sent') AND person = ? AND mailing = (SELECT id FROM mailing WHERE name = ?)`,
			string(r.State), r.At.UnixMilli(), r.Code, r.ServerReply, string(r.State), r.Person, r.Mailing)
		if err != nil {
			return err
		}
		return c.dropFiles()
	})
	if err != nil {
		return fmt.Errorf("keep what became of a letter: %w", err)
	}
	return nil
}

// Deliveries implements outbox.Store.
func (o *Outbox) Deliveries(ctx context.Context, meeting string) ([]outbox.Delivery, error) {
	rows, err := o.db.read.QueryContext(ctx, `SELECT m.name, l.person, l.address, l.state, l.at, l.code, l.said, l.about
		FROM letter l JOIN mailing m ON m.id = l.mailing WHERE m.meeting = ? ORDER BY m.id, l.person`, meeting)
	var out []outbox.Delivery
	if err == nil {
		err = each(rows, (*kept.Mailed).Fields, func(m kept.Mailed) error {
			out = append(out, m.Record())
			return nil
		})
	}
	if err != nil {
		return nil, fmt.Errorf("read what became of letters: %w", o.db.closed(err))
	}
	return out, nil
}

// SetContact implements outbox.Store.
func (o *Outbox) SetContact(ctx context.Context, person roster.PersonID, to roster.Contact) error {
	err := o.db.update(ctx, func(c *change) error {
		if to == (roster.Contact{}) {
			_, err := c.run(`DELETE FROM contact WHERE person = ?`, person)
			return err
		}
		_, err := c.run(`INSERT INTO contact (person, mail, phone) VALUES (?, ?, ?)
			ON CONFLICT (person) DO UPDATE SET mail = excluded.mail, phone = excluded.phone`, person, to.Mail, to.Phone)
		return err
	})
	if err != nil {
		return fmt.Errorf("keep how somebody is reached: %w", err)
	}
	return nil
}

// Contacts implements outbox.Store.
func (o *Outbox) Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error) {
	type row struct {
		person roster.PersonID
		roster.Contact
	}
	out := map[roster.PersonID]roster.Contact{}
	rows, err := o.db.read.QueryContext(ctx, `SELECT person, mail, phone FROM contact`)
	if err == nil {
		err = each(rows, func(r *row) []any { return []any{&r.person, &r.Mail, &r.Phone} }, func(r row) error {
			out[r.person] = r.Contact
			return nil
		})
	}
	if err != nil {
		return nil, fmt.Errorf("read how people are reached: %w", o.db.closed(err))
	}
	return out, nil
}
