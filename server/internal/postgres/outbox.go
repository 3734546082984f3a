package postgres

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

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
	err = o.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		var id int64
		err := tx.QueryRow(ctx, `INSERT INTO mailing (name, meeting, at, until, files) VALUES ($1, $2, $3, $4, $5) ON CONFLICT (name) DO NOTHING RETURNING id`,
			m.ID, m.Meeting, m.At.UnixMilli(), m.Expires.UnixMilli(), string(files)).Scan(&id)
		if errors.Is(err, pgx.ErrNoRows) {
			return nil // it is there
		}
		if err != nil {
			return err
		}
		if err := addLetters(ctx, tx, id, m); err != nil {
			return err
		}
		return dropFiles(ctx, tx)
	})
	if err != nil {
		return fmt.Errorf("keep letters: %w", err)
	}
	return nil
}

// addLetters puts those of a mailing in the place of earlier ones that still wait.
func addLetters(ctx context.Context, tx pgx.Tx, mailing int64, m outbox.Mailing) error {
	var all pgx.Batch
	for _, l := range m.Emails {
		body, err := json.Marshal(l)
		if err != nil {
			return err
		}
		all.Queue(`UPDATE letter SET state = 'replaced', at = $1, body = '' WHERE state = 'waiting' AND person = $2
			AND mailing IN (SELECT id FROM mailing WHERE meeting = $3)`, m.At.UnixMilli(), l.Person, m.Meeting)
		all.Queue(`INSERT INTO letter (mailing, person, address, state, at, about, body) VALUES ($1, $2, $3, 'waiting', $4, $5, $6)`,
			mailing, l.Person, l.To.Address, m.At.UnixMilli(), string(l.Metadata), string(body))
	}
	return tx.SendBatch(ctx, &all).Close()
}

// dropFiles drops those of mailings that have left.
func dropFiles(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, `UPDATE mailing m SET files = '' WHERE files <> '' AND NOT EXISTS (SELECT 1 FROM letter WHERE mailing = m.id AND state = 'waiting')`)
	return err
}

// ListPending implements outbox.Store.
func (o *Outbox) ListPending(ctx context.Context) ([]outbox.Mailing, error) {
	rows, _ := o.db.read.Query(ctx, `SELECT m.id, m.name, m.meeting, m.at, m.until, m.files, l.about, l.body
		FROM letter l JOIN mailing m ON m.id = l.mailing WHERE l.state = 'waiting' ORDER BY m.id, l.person`)
	var found kept.Mailings
	if err := each(rows, (*kept.Letter).Fields, found.Add); err != nil {
		return nil, fmt.Errorf("read letters: %w", o.db.explain(err))
	}
	return found.All, nil
}

// IsPending implements outbox.Store.
func (o *Outbox) IsPending(ctx context.Context, mailing string, person roster.PersonID) (waits bool, err error) {
	err = o.db.read.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM letter l JOIN mailing m ON m.id = l.mailing
		WHERE m.name = $1 AND l.person = $2 AND l.state = 'waiting')`, mailing, person).Scan(&waits)
	if err != nil {
		return false, fmt.Errorf("read whether a letter waits: %w", o.db.explain(err))
	}
	return waits, nil
}

// SaveOutcome implements outbox.Store.
func (o *Outbox) SaveOutcome(ctx context.Context, r outbox.Delivery) error {
	err := o.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `UPDATE letter SET state = $1, at = $2, code = $3, said = $4, body = ''
			WHERE (state = 'waiting' OR state = 'replaced' AND $1 = 'sent') AND person = $5 AND mailing = (SELECT id FROM mailing WHERE name = $6)`,
			string(r.State), r.At.UnixMilli(), r.Code, clean(r.ServerReply), r.Person, r.Mailing)
		if err != nil {
			return err
		}
		return dropFiles(ctx, tx)
	})
	if err != nil {
		return fmt.Errorf("keep what became of a letter: %w", err)
	}
	return nil
}

// Deliveries implements outbox.Store.
func (o *Outbox) Deliveries(ctx context.Context, meeting string) ([]outbox.Delivery, error) {
	rows, _ := o.db.read.Query(ctx, `SELECT m.name, l.person, l.address, l.state, l.at, l.code, l.said, l.about
		FROM letter l JOIN mailing m ON m.id = l.mailing WHERE m.meeting = $1 ORDER BY m.id, l.person`, meeting)
	var out []outbox.Delivery
	err := each(rows, (*kept.Mailed).Fields, func(m kept.Mailed) error {
		out = append(out, m.Record())
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read what became of letters: %w", o.db.explain(err))
	}
	return out, nil
}

// SetContact implements outbox.Store.
func (o *Outbox) SetContact(ctx context.Context, person roster.PersonID, to roster.Contact) error {
	err := o.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		if to == (roster.Contact{}) {
			_, err := tx.Exec(ctx, `DELETE FROM contact WHERE person = $1`, person)
			return err
		}
		_, err := tx.Exec(ctx, `INSERT INTO contact (person, mail, phone) VALUES ($1, $2, $3)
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
	rows, _ := o.db.read.Query(ctx, `SELECT person, mail, phone FROM contact`)
	out, err := contactsIn(rows)
	return out, o.db.explain(err)
}

func contactsIn(rows pgx.Rows) (map[roster.PersonID]roster.Contact, error) {
	type row struct {
		person roster.PersonID
		roster.Contact
	}
	found, err := collect(rows, func(r *row) []any { return []any{&r.person, &r.Mail, &r.Phone} })
	if err != nil {
		return nil, fmt.Errorf("read how people are reached: %w", explained(err))
	}
	out := make(map[roster.PersonID]roster.Contact, len(found))
	for _, r := range found {
		out[r.person] = r.Contact
	}
	return out, nil
}
