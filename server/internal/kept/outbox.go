package kept

import (
	"encoding/json"
	"time"

	"phonghop/server/internal/outbox"
)

// Letter is a letter that waits, with its mailing, as they lie in a database.
type Letter struct {
	mailing, at, until                int64 // times in milliseconds since 1970
	name, meeting, files, about, body string
}

// Fields are where a row goes: of the mailing the row's number, id, meeting, time,
// end and files (JSON), of the letter what it is about (JSON) and itself (JSON).
func (l *Letter) Fields() []any {
	return []any{&l.mailing, &l.name, &l.meeting, &l.at, &l.until, &l.files, &l.about, &l.body}
}

// Mailings are made of letters that come in the order of their mailings.
type Mailings struct {
	All  []outbox.Mailing
	last int64
}

// Add takes the next letter.
func (m *Mailings) Add(l Letter) error {
	if len(m.All) == 0 || l.mailing != m.last {
		next := outbox.Mailing{ID: l.name, Meeting: l.meeting, At: time.UnixMilli(l.at).UTC(), Expires: time.UnixMilli(l.until).UTC()}
		if err := json.Unmarshal([]byte(l.files), &next.Files); err != nil {
			return err
		}
		m.All, m.last = append(m.All, next), l.mailing
	}
	var letter outbox.Email
	if err := json.Unmarshal([]byte(l.body), &letter); err != nil {
		return err
	}
	letter.Metadata = json.RawMessage(l.about)
	to := &m.All[len(m.All)-1]
	to.Emails = append(to.Emails, letter)
	return nil
}

// Mailed is what became of a letter, as it lies in a database.
type Mailed struct {
	record outbox.Delivery
	at     int64
	about  string
}

// Fields are where a row goes: id of the mailing, person, address, state, time,
// code, the mail server's words and what the letter is about (JSON).
func (m *Mailed) Fields() []any {
	r := &m.record
	return []any{&r.Mailing, &r.Person, &r.Address, &r.State, &m.at, &r.Code, &r.ServerReply, &m.about}
}

// Record is what was kept.
func (m *Mailed) Record() outbox.Delivery {
	m.record.At, m.record.Metadata = time.UnixMilli(m.at).UTC(), json.RawMessage(m.about)
	return m.record
}
