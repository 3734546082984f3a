package invite

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/mail"
	"slices"
	"time"

	"phonghop/server/internal/outbox"
	"phonghop/shared/meeting"
	"phonghop/shared/roster"
)

// Standing is what somebody knows outside the room of a meeting.
type Standing struct {
	Guest // Address is empty where he has none
	Asked bool
	Last  outbox.Record // the last letter to him; its State is empty where there is none
	Says  Edition       // what it says
	where string        // the address that took the last one
}

// about is what the record of a letter keeps.
type about struct {
	Edition      // as its reader has it
	Alone   bool `json:"alone,omitempty"` // it is withdrawn from him, and holds for the others
}

// Standings tells of everybody who is asked to come, by precedence, and then of
// those who were. last is the edition that was sent last.
func Standings(m meeting.State, contacts map[roster.PersonID]roster.Contact, letters []outbox.Record) (all []Standing, last Edition, err error) {
	known := map[roster.PersonID]*Standing{}
	for _, r := range letters {
		var a about
		if err := json.Unmarshal(r.About, &a); err != nil {
			return nil, last, fmt.Errorf("letter to %s: %w", r.Person, err)
		}
		e, general := a.Edition, a.Edition
		general.Cancelled = e.Cancelled && !a.Alone
		if general.Sequence > last.Sequence || general.Sequence == last.Sequence && !general.Cancelled {
			last = general
		}
		if r.State == outbox.Replaced {
			continue
		}
		s := known[r.Person]
		if s == nil {
			s = &Standing{}
			known[r.Person] = s
		}
		s.Last, s.Says = r, e
		if r.State == outbox.Sent {
			s.Had, s.where = e, r.Address
		}
	}
	for _, id := range m.Precedence() {
		p := m.People[id]
		if !p.ExpectsRSVP() {
			continue
		}
		s := Standing{Asked: true}
		if old := known[id]; old != nil {
			s.Guest, s.Last, s.Says, s.where = old.Guest, old.Last, old.Says, old.where
			delete(known, id)
		}
		s.Participant, s.Address = p, contacts[id].Mail
		all = append(all, s)
	}
	for _, id := range slices.Sorted(maps.Keys(known)) {
		s := known[id]
		s.Participant, _ = m.Person(id)
		s.Person, s.Address = id, s.Last.Address
		all = append(all, *s)
	}
	return all, last, nil
}

// Invited reports whether he has, or will have, an invitation that holds. A newer
// one that was refused leaves him the one before.
func (s Standing) Invited() bool {
	return !s.Says.Cancelled && (s.Last.State == outbox.Waiting || s.Had.Sequence > 0 && !s.Had.Cancelled)
}

// Reach is where a letter about an edition goes, empty for nowhere. An invitation
// is taken back where it is, whatever his address is now.
func (s Standing) Reach(now Edition) string {
	if now.Cancelled || !s.Asked {
		return cmp.Or(s.where, s.Last.Address)
	}
	return s.Address
}

// Due reports whether a letter is to go to him, so that he knows of an edition:
// also where he has another address than the one to which the last one went.
func (s Standing) Due(now Edition) bool {
	switch {
	case now.Cancelled, !s.Asked:
		return s.Invited()
	case s.Address == "":
		return false
	}
	return s.Last.State == "" || s.Says.Cancelled || s.Says.Sequence != now.Sequence || s.Last.Address != s.Address
}

// tooLate is how long letters are tried where the meeting has no time, or has begun.
const tooLate = 48 * time.Hour

// Mailing is what some are sent.
func (o Occasion) Mailing(id string, from mail.Address, to []Standing) (outbox.Mailing, error) {
	out := outbox.Mailing{ID: id, Meeting: o.Meeting, At: o.At, Until: o.Edition.Starts}
	if !out.Until.After(o.At) {
		out.Until = o.At.Add(tooLate)
	}
	paper := false
	for _, s := range to {
		s.Address = s.Reach(o.Edition)
		l, err := o.Letter(from, s.Guest)
		if err != nil {
			return out, err
		}
		says := about{Edition: o.Edition, Alone: l.Bare && !o.Edition.Cancelled}
		says.Cancelled = l.Bare
		if l.About, err = json.Marshal(says); err != nil {
			return out, err
		}
		paper = paper || !l.Bare
		out.Letters = append(out.Letters, l)
	}
	if paper {
		f, err := o.Paper()
		if err != nil {
			return out, err
		}
		out.Files = []outbox.File{f}
	}
	return out, nil
}
