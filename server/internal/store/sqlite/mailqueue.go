package sqlite

import (
	"context"
	"encoding/json"
	"fmt"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/store/codec"
	"phonghop/shared/domain/roster"
)

// MailQueue implements mailqueue.Store.
type MailQueue struct{ db *DB }

// MailQueue returns the store for outgoing e-mail.
func (db *DB) MailQueue() *MailQueue { return &MailQueue{db} }

// Add implements mailqueue.Store.
func (o *MailQueue) Add(ctx context.Context, m mailqueue.Mailing) error {
	files, err := json.Marshal(m.Files)
	if err != nil {
		return err
	}
	err = o.db.update(ctx, func(c *txn) error {
		r, err := c.exec(`INSERT INTO mailing (name, meeting, at, until, files) VALUES (?, ?, ?, ?, ?) ON CONFLICT (name) DO NOTHING`,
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
			_, err = c.exec(`UPDATE letter SET state = 'replaced', at = ?, body = '' WHERE state = 'waiting' AND person = ?
				AND mailing IN (SELECT id FROM mailing WHERE meeting = ?)`, m.At.UnixMilli(), l.Person, m.Meeting)
			if err != nil {
				return err
			}
			_, err = c.exec(`INSERT INTO letter (mailing, person, address, state, at, about, body) VALUES (?, ?, ?, 'waiting', ?, ?, ?)`,
				id, l.Person, l.To.Address, m.At.UnixMilli(), string(l.Metadata), string(body))
			if err != nil {
				return err
			}
		}
		return c.clearSentAttachments()
	})
	if err != nil {
		return fmt.Errorf("queue e-mails: %w", err)
	}
	return nil
}

// clearSentAttachments clears the attachments of mailings that have no pending e-mail.
func (c *txn) clearSentAttachments() error {
	_, err := c.exec(`UPDATE mailing SET files = '' WHERE files != '' AND id NOT IN (SELECT mailing FROM letter WHERE state = 'waiting')`)
	return err
}

// ListPending implements mailqueue.Store.
func (o *MailQueue) ListPending(ctx context.Context) ([]mailqueue.Mailing, error) {
	rows, err := o.db.read.QueryContext(ctx, `SELECT m.id, m.name, m.meeting, m.at, m.until, m.files, l.about, l.body
		FROM letter l JOIN mailing m ON m.id = l.mailing WHERE l.state = 'waiting' ORDER BY m.id, l.person`)
	var found codec.MailingCollector
	if err == nil {
		err = forEachRow(rows, (*codec.PendingEmailRow).Fields, found.Add)
	}
	if err != nil {
		return nil, fmt.Errorf("read pending e-mails: %w", o.db.mapError(err))
	}
	return found.All, nil
}

// IsPending implements mailqueue.Store.
func (o *MailQueue) IsPending(ctx context.Context, mailing string, person roster.PersonID) (waits bool, err error) {
	err = o.db.read.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM letter l JOIN mailing m ON m.id = l.mailing
		WHERE m.name = ? AND l.person = ? AND l.state = 'waiting')`, mailing, person).Scan(&waits)
	if err != nil {
		return false, fmt.Errorf("check for pending e-mail: %w", o.db.mapError(err))
	}
	return waits, nil
}

// SaveOutcome implements mailqueue.Store.
func (o *MailQueue) SaveOutcome(ctx context.Context, r mailqueue.Delivery) error {
	err := o.db.update(ctx, func(c *txn) error {
		_, err := c.exec(`UPDATE letter SET state = ?, at = ?, code = ?, said = ?, body = ''
			WHERE (state = 'waiting' OR state = 'replaced' AND ? = 'sent') AND person = ? AND mailing = (SELECT id FROM mailing WHERE name = ?)`,
			string(r.State), r.At.UnixMilli(), r.Code, r.ServerReply, string(r.State), r.Person, r.Mailing)
		if err != nil {
			return err
		}
		return c.clearSentAttachments()
	})
	if err != nil {
		return fmt.Errorf("save e-mail delivery status: %w", err)
	}
	return nil
}

// Deliveries implements mailqueue.Store.
func (o *MailQueue) Deliveries(ctx context.Context, meeting string) ([]mailqueue.Delivery, error) {
	rows, err := o.db.read.QueryContext(ctx, `SELECT m.name, l.person, l.address, l.state, l.at, l.code, l.said, l.about
		FROM letter l JOIN mailing m ON m.id = l.mailing WHERE m.meeting = ? ORDER BY m.id, l.person`, meeting)
	var out []mailqueue.Delivery
	if err == nil {
		err = forEachRow(rows, (*codec.DeliveryRow).Fields, func(m codec.DeliveryRow) error {
			out = append(out, m.Record())
			return nil
		})
	}
	if err != nil {
		return nil, fmt.Errorf("read e-mail delivery status: %w", o.db.mapError(err))
	}
	return out, nil
}

// SetContact implements mailqueue.Store.
func (o *MailQueue) SetContact(ctx context.Context, person roster.PersonID, to roster.Contact) error {
	err := o.db.update(ctx, func(c *txn) error {
		if to == (roster.Contact{}) {
			_, err := c.exec(`DELETE FROM contact WHERE person = ?`, person)
			return err
		}
		_, err := c.exec(`INSERT INTO contact (person, mail, phone) VALUES (?, ?, ?)
			ON CONFLICT (person) DO UPDATE SET mail = excluded.mail, phone = excluded.phone`, person, to.Mail, to.Phone)
		return err
	})
	if err != nil {
		return fmt.Errorf("save contact details: %w", err)
	}
	return nil
}

// Contacts implements mailqueue.Store.
func (o *MailQueue) Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error) {
	type row struct {
		person roster.PersonID
		roster.Contact
	}
	out := map[roster.PersonID]roster.Contact{}
	rows, err := o.db.read.QueryContext(ctx, `SELECT person, mail, phone FROM contact`)
	if err == nil {
		err = forEachRow(rows, func(r *row) []any { return []any{&r.person, &r.Mail, &r.Phone} }, func(r row) error {
			out[r.person] = r.Contact
			return nil
		})
	}
	if err != nil {
		return nil, fmt.Errorf("read contact details: %w", o.db.mapError(err))
	}
	return out, nil
}
