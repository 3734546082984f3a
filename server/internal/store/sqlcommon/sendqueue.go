package sqlcommon

import (
	"context"
	"encoding/json"
	"strings"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// MailQueue implements sendqueue.Store.
type MailQueue struct{ db Backend }

// MailQueue returns the store for outgoing e-mail.
func (s Stores) MailQueue() *MailQueue { return &MailQueue{s.db} }

// clearAttachmentsSQL clears the attachments of mailings that have no pending e-mail.
const clearAttachmentsSQL = `UPDATE mailing SET attachments = '' WHERE attachments <> '' AND id NOT IN (SELECT mailing FROM email WHERE state = 'waiting')`

// recipientKey returns the value of the column email.person: the person's ID, followed by a slash and the channel unless that is e-mail.
func recipientKey(person roster.PersonID, channel protocol.Channel) string {
	return strings.TrimSuffix(string(person)+"/"+string(channel), "/")
}

// Add implements sendqueue.Store.
func (q *MailQueue) Add(ctx context.Context, m sendqueue.Mailing) error {
	files, err := json.Marshal(m.Attachments)
	if err != nil {
		return err
	}

	return wrapError("queue e-mails", q.db.Update(ctx, func(tx Tx) error {
		var rowID int64
		inserted, err := scanOptional(
			tx.Query(`INSERT INTO mailing (name, meeting, queued_at, expires_at, attachments) VALUES ($1, $2, $3, $4, $5)
			ON CONFLICT (name) DO NOTHING RETURNING id`, m.ID, m.MeetingID, m.QueuedAt.UnixMilli(), m.Expires.UnixMilli(), string(files)),
			&rowID,
		)
		if !inserted {
			return err // nil if the mailing is already queued
		}

		var batch []Statement
		for _, email := range m.Messages {
			body, err := json.Marshal(email)
			if err != nil {
				return err
			}

			recipient := recipientKey(email.Person, email.Channel)
			batch = append(batch,
				statement(`UPDATE email SET state = 'replaced', at = $1, body = '' WHERE state = 'waiting' AND person = $2
					AND mailing IN (SELECT id FROM mailing WHERE meeting = $3)`, m.QueuedAt.UnixMilli(), recipient, m.MeetingID),
				statement(
					`INSERT INTO email (mailing, person, address, state, at, metadata, body) VALUES ($1, $2, $3, 'waiting', $4, $5, $6)`,
					rowID,
					recipient,
					email.To.Address,
					m.QueuedAt.UnixMilli(),
					string(email.Metadata),
					string(body),
				))
		}

		return tx.ExecBatch(append(batch, statement(clearAttachmentsSQL)))
	}))
}

// ListPending implements sendqueue.Store.
func (q *MailQueue) ListPending(ctx context.Context) ([]sendqueue.Mailing, error) {
	type row struct {
		sendqueue.Mailing
		files, metadata, body string // JSON
	}
	rows := q.db.Query(ctx, `SELECT m.name, m.meeting, m.queued_at, m.expires_at, m.attachments, l.metadata, l.body
		FROM email l JOIN mailing m ON m.id = l.mailing WHERE l.state = 'waiting' ORDER BY m.id, l.person`)
	var out []sendqueue.Mailing

	err := ForEach(rows, func(r *row) []any {
		return []any{&r.ID, &r.MeetingID, (*UnixMillisTime)(&r.QueuedAt), (*UnixMillisTime)(&r.Expires), &r.files, &r.metadata, &r.body}
	}, func(r row) error {
		if len(out) == 0 || out[len(out)-1].ID != r.ID {
			if err := json.Unmarshal([]byte(r.files), &r.Attachments); err != nil {
				return err
			}
			out = append(out, r.Mailing)
		}

		var email sendqueue.Message
		err := json.Unmarshal([]byte(r.body), &email)
		email.Metadata = json.RawMessage(r.metadata)
		mailing := &out[len(out)-1]
		mailing.Messages = append(mailing.Messages, email)

		return err
	})
	if err != nil {
		return nil, wrapError("read pending e-mails", err)
	}

	return out, nil
}

// IsPending implements sendqueue.Store.
func (q *MailQueue) IsPending(ctx context.Context, mailing string, person roster.PersonID, channel protocol.Channel) (bool, error) {
	pending, err := scanOptional(q.db.Query(ctx, `SELECT 1 FROM email l JOIN mailing m ON m.id = l.mailing
		WHERE m.name = $1 AND l.person = $2 AND l.state = 'waiting'`, mailing, recipientKey(person, channel)), new(int))
	return pending, wrapError("check for pending e-mail", err)
}

// SaveOutcome implements sendqueue.Store.
func (q *MailQueue) SaveOutcome(ctx context.Context, d sendqueue.Delivery) error {
	return wrapError("save e-mail delivery status", q.db.Update(ctx, func(tx Tx) error {
		return tx.ExecBatch([]Statement{
			statement(`UPDATE email SET state = $1, at = $2, code = $3, server_reply = $4, body = ''
				WHERE (state = 'waiting' OR state = 'replaced' AND $1 = 'sent') AND person = $5 AND mailing = (SELECT id FROM mailing WHERE name = $6)`,
				string(d.State), d.At.UnixMilli(), d.Code, q.db.SanitizeText(d.ServerReply),
				recipientKey(d.Person, d.Channel), d.MailingID),
			statement(clearAttachmentsSQL),
		})
	}))
}

// Deliveries implements sendqueue.Store.
func (q *MailQueue) Deliveries(ctx context.Context, meeting string) ([]sendqueue.Delivery, error) {
	rows := q.db.Query(ctx, `SELECT m.name, l.person, l.address, l.state, l.at, l.code, l.server_reply, l.metadata
		FROM email l JOIN mailing m ON m.id = l.mailing WHERE m.meeting = $1 ORDER BY m.id, l.person`, meeting)
	deliveries, err := Collect(rows, func(d *sendqueue.Delivery) []any {
		return []any{
			&d.MailingID,
			&d.Person,
			&d.Address,
			&d.State,
			(*UnixMillisTime)(&d.At),
			&d.Code,
			&d.ServerReply,
			(*[]byte)(&d.Metadata),
		}
	})

	for i, d := range deliveries {
		person, channel, _ := strings.Cut(string(d.Person), "/")
		deliveries[i].Person = roster.PersonID(person)
		deliveries[i].Channel = protocol.Channel(channel)
	}

	return deliveries, wrapError("read e-mail delivery status", err)
}

// ForgetAddresses implements sendqueue.Store.
func (q *MailQueue) ForgetAddresses(ctx context.Context, person roster.PersonID) error {
	return wrapError("delete e-mail addresses", q.db.Update(ctx, func(tx Tx) error {
		_, err := tx.Exec(`UPDATE email SET address = '', server_reply = '' WHERE person IN ($1, $2, $3) AND state <> 'waiting'`,
			person, recipientKey(person, protocol.BySMS), recipientKey(person, protocol.ByWebhook))
		return err
	}))
}

// SetContact implements sendqueue.Store.
func (q *MailQueue) SetContact(ctx context.Context, person roster.PersonID, contact roster.Contact) error {
	return wrapError("save contact details", q.db.Update(ctx, func(tx Tx) error {
		if contact == (roster.Contact{}) {
			_, err := tx.Exec(`DELETE FROM contact WHERE person = $1`, person)
			return err
		}
		_, err := tx.Exec(`INSERT INTO contact (person, mail, phone) VALUES ($1, $2, $3)
			ON CONFLICT (person) DO UPDATE SET mail = excluded.mail, phone = excluded.phone`, person, contact.Mail, contact.Phone)
		return err
	}))
}

// Contacts implements sendqueue.Store.
func (q *MailQueue) Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error) {
	return CollectContacts(q.db.Query(ctx, `SELECT person, mail, phone FROM contact`))
}

// CollectContacts reads rows of person ID, e-mail address and phone number, and closes them.
func CollectContacts(rows Rows) (map[roster.PersonID]roster.Contact, error) {
	type row struct {
		person roster.PersonID
		roster.Contact
	}
	out := map[roster.PersonID]roster.Contact{}

	err := ForEach(rows, func(r *row) []any { return []any{&r.person, &r.Mail, &r.Phone} }, func(r row) error {
		out[r.person] = r.Contact
		return nil
	})
	if err != nil {
		return nil, wrapError("read contact details", err)
	}

	return out, nil
}
