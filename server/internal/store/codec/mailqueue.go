package codec

import (
	"encoding/json"
	"time"

	"phonghop/server/internal/notify/mailqueue"
)

// PendingEmailRow is the database row of a pending e-mail, joined with its mailing.
type PendingEmailRow struct {
	mailing, at, until                int64 // times in Unix milliseconds
	name, meeting, files, about, body string
}

// Fields returns the scan destinations: the mailing's row ID, ID, meeting, time, expiry and attachments (JSON), then
// the e-mail's about and body columns (JSON).
func (l *PendingEmailRow) Fields() []any {
	return []any{&l.mailing, &l.name, &l.meeting, &l.at, &l.until, &l.files, &l.about, &l.body}
}

// MailingCollector groups e-mail rows into mailings. The rows must be ordered by mailing.
type MailingCollector struct {
	All  []mailqueue.Mailing
	last int64
}

// Add adds the next row.
func (m *MailingCollector) Add(l PendingEmailRow) error {
	if len(m.All) == 0 || l.mailing != m.last {
		next := mailqueue.Mailing{ID: l.name, Meeting: l.meeting, At: time.UnixMilli(l.at).UTC(), Expires: time.UnixMilli(l.until).UTC()}
		if err := json.Unmarshal([]byte(l.files), &next.Files); err != nil {
			return err
		}
		m.All, m.last = append(m.All, next), l.mailing
	}
	var letter mailqueue.Email
	if err := json.Unmarshal([]byte(l.body), &letter); err != nil {
		return err
	}
	letter.Metadata = json.RawMessage(l.about)
	to := &m.All[len(m.All)-1]
	to.Emails = append(to.Emails, letter)
	return nil
}

// DeliveryRow is the database row of an e-mail's delivery status.
type DeliveryRow struct {
	record mailqueue.Delivery
	at     int64
	about  string
}

// Fields returns the scan destinations: mailing ID, person, address, state, time, code, the mail server's reply and
// the about column (JSON).
func (m *DeliveryRow) Fields() []any {
	r := &m.record
	return []any{&r.Mailing, &r.Person, &r.Address, &r.State, &m.at, &r.Code, &r.ServerReply, &m.about}
}

// Record converts the row to an mailqueue.Delivery.
func (m *DeliveryRow) Record() mailqueue.Delivery {
	m.record.At, m.record.Metadata = time.UnixMilli(m.at).UTC(), json.RawMessage(m.about)
	return m.record
}
