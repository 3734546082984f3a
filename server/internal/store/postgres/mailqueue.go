package postgres

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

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
	err = o.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		var id int64
		err := tx.QueryRow(ctx, `INSERT INTO mailing (name, meeting, at, until, files) VALUES ($1, $2, $3, $4, $5) ON CONFLICT (name) DO NOTHING RETURNING id`,
			m.ID, m.Meeting, m.At.UnixMilli(), m.Expires.UnixMilli(), string(files)).Scan(&id)
		if errors.Is(err, pgx.ErrNoRows) {
			return nil // already queued
		}
		if err != nil {
			return err
		}
		if err := insertEmails(ctx, tx, id, m); err != nil {
			return err
		}
		return clearSentAttachments(ctx, tx)
	})
	if err != nil {
		return fmt.Errorf("queue e-mails: %w", err)
	}
	return nil
}

// insertEmails inserts the e-mails of a mailing, replacing pending ones for the same person and meeting.
func insertEmails(ctx context.Context, tx pgx.Tx, mailing int64, m mailqueue.Mailing) error {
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

// clearSentAttachments clears the attachments of mailings that have no pending e-mail.
func clearSentAttachments(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, `UPDATE mailing m SET files = '' WHERE files <> '' AND NOT EXISTS (SELECT 1 FROM letter WHERE mailing = m.id AND state = 'waiting')`)
	return err
}

// ListPending implements mailqueue.Store.
func (o *MailQueue) ListPending(ctx context.Context) ([]mailqueue.Mailing, error) {
	rows, _ := o.db.read.Query(ctx, `SELECT m.id, m.name, m.meeting, m.at, m.until, m.files, l.about, l.body
		FROM letter l JOIN mailing m ON m.id = l.mailing WHERE l.state = 'waiting' ORDER BY m.id, l.person`)
	var found codec.MailingCollector
	if err := forEachRow(rows, (*codec.PendingEmailRow).Fields, found.Add); err != nil {
		return nil, fmt.Errorf("read pending e-mails: %w", o.db.mapError(err))
	}
	return found.All, nil
}

// IsPending implements mailqueue.Store.
func (o *MailQueue) IsPending(ctx context.Context, mailing string, person roster.PersonID) (waits bool, err error) {
	err = o.db.read.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM letter l JOIN mailing m ON m.id = l.mailing
		WHERE m.name = $1 AND l.person = $2 AND l.state = 'waiting')`, mailing, person).Scan(&waits)
	if err != nil {
		return false, fmt.Errorf("check for pending e-mail: %w", o.db.mapError(err))
	}
	return waits, nil
}

// SaveOutcome implements mailqueue.Store.
func (o *MailQueue) SaveOutcome(ctx context.Context, r mailqueue.Delivery) error {
	err := o.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `UPDATE letter SET state = $1, at = $2, code = $3, said = $4, body = ''
			WHERE (state = 'waiting' OR state = 'replaced' AND $1 = 'sent') AND person = $5 AND mailing = (SELECT id FROM mailing WHERE name = $6)`,
			string(r.State), r.At.UnixMilli(), r.Code, sanitizeText(r.ServerReply), r.Person, r.Mailing)
		if err != nil {
			return err
		}
		return clearSentAttachments(ctx, tx)
	})
	if err != nil {
		return fmt.Errorf("save e-mail delivery status: %w", err)
	}
	return nil
}

// Deliveries implements mailqueue.Store.
func (o *MailQueue) Deliveries(ctx context.Context, meeting string) ([]mailqueue.Delivery, error) {
	rows, _ := o.db.read.Query(ctx, `SELECT m.name, l.person, l.address, l.state, l.at, l.code, l.said, l.about
		FROM letter l JOIN mailing m ON m.id = l.mailing WHERE m.meeting = $1 ORDER BY m.id, l.person`, meeting)
	var out []mailqueue.Delivery
	err := forEachRow(rows, (*codec.DeliveryRow).Fields, func(m codec.DeliveryRow) error {
		out = append(out, m.Record())
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read e-mail delivery status: %w", o.db.mapError(err))
	}
	return out, nil
}

// SetContact implements mailqueue.Store.
func (o *MailQueue) SetContact(ctx context.Context, person roster.PersonID, to roster.Contact) error {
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
		return fmt.Errorf("save contact details: %w", err)
	}
	return nil
}

// Contacts implements mailqueue.Store.
func (o *MailQueue) Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error) {
	rows, _ := o.db.read.Query(ctx, `SELECT person, mail, phone FROM contact`)
	out, err := collectContacts(rows)
	return out, o.db.mapError(err)
}

func collectContacts(rows pgx.Rows) (map[roster.PersonID]roster.Contact, error) {
	type row struct {
		person roster.PersonID
		roster.Contact
	}
	found, err := collect(rows, func(r *row) []any { return []any{&r.person, &r.Mail, &r.Phone} })
	if err != nil {
		return nil, fmt.Errorf("read contact details: %w", mapPgError(err))
	}
	out := make(map[roster.PersonID]roster.Contact, len(found))
	for _, r := range found {
		out[r.person] = r.Contact
	}
	return out, nil
}
