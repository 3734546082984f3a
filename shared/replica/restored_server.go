package replica

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// A server restored from a backup starts a new epoch and lacks everything confirmed after the backup. Nobody else has
// the user's own notes, so they are submitted again. They are queued here, and exported with the meeting, until the
// caller takes them.

// isRolledBack reports whether the server's new epoch lacks some of the stream's cached events.
func (l *subscription) isRolledBack(m protocol.Message) bool {
	if !l.cached || l.epoch == m.Epoch {
		return false
	}
	return m.Before == nil || m.Before.Epoch != l.epoch || l.seq > m.Before.Seq
}

// applyRollback applies a snapshot that lacks some cached events, and records what was lost.
func (r *Replica) applyRollback(name protocol.StreamName, f *meetingSub, m protocol.Message, e *Effects) error {
	written, was := f.notes.confirmed, f.confirmed
	if err := r.restore(name, f, m.Snapshot); err != nil {
		return err
	}
	switch {
	case name.Private:
		f.notes.toResubmit = append(f.notes.toResubmit, f.notes.confirmed.RecoveryCommands(written)...)
	case name.Desk:
		id := meeting.ItemID(name.Item)
		f.notes.toResubmit = append(f.notes.toResubmit, r.lostSecretaryNotes(id, was.Secretariat[id], f.confirmed.Secretariat[id])...)
	case isSideStream(name) || name.Document != "" || !was.People[r.opt.Person].Has(meeting.Secretary):
	case name.Item == "":
		e.Missing = append(e.Missing, missingOfMeeting(was, f.confirmed)...)
	default:
		id := meeting.ItemID(name.Item)
		e.Missing = append(e.Missing, missingOfItem(was.Contents[id], f.confirmed.Contents[id])...)
	}
	return nil
}

// lostSecretaryNotes returns commands that re-create the notes that the user took as secretary and the server no
// longer has.
func (r *Replica) lostSecretaryNotes(item meeting.ItemID, was, now secretariat.State) (out []meeting.Command) {
	for _, n := range was.Notes {
		if _, there := now.Note(n.ID); !there && n.By == r.opt.Person {
			out = append(out, meeting.TakeNote{Item: item, Note: n.ID, At: n.At, Text: n.Text})
		}
	}
	return out
}

func missingOfMeeting(was, now meeting.State) (out []string) {
	for _, id := range was.Agenda {
		if _, there := now.Items[id]; !there {
			out = append(out, was.Contents[id].Details.Title)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(was.People)) {
		if _, there := now.People[id]; !there {
			out = append(out, was.People[id].Name)
		}
	}
	return out
}

func missingOfItem(was, now meeting.Content) (out []string) {
	for _, d := range was.Documents {
		if there, ok := now.Document(d.ID); !ok || len(there.Versions) < len(d.Versions) {
			out = append(out, d.Title)
		}
	}
	for _, v := range was.Votes {
		if !slices.ContainsFunc(now.Votes, func(o meeting.Voting) bool { return o.ID == v.ID && (o.Closed.IsZero() == v.Closed.IsZero()) }) {
			out = append(out, v.Plan.Question)
		}
	}
	return out
}

// TakeResubmissions removes and returns, in order, up to n commands that must be submitted again. A meeting.TakeNote
// belongs on the meeting stream, and all others on the private notes stream.
func (r *Replica) TakeResubmissions(id string, n int) []meeting.Command {
	f, ok := r.meetings[id]
	if !ok || !f.notes.live {
		return nil
	}
	n = min(max(n, 0), len(f.notes.toResubmit))
	out := f.notes.toResubmit[:n]
	f.notes.toResubmit = f.notes.toResubmit[n:]
	return out
}

func (f *meetingSub) exportResubmissions() (out []json.RawMessage, err error) {
	for _, c := range f.notes.toResubmit {
		body, err := meeting.EncodeCommand(c)
		if err != nil {
			return nil, fmt.Errorf("cannot export notes of %s: %w", f.id, err)
		}
		out = append(out, body)
	}
	return out, nil
}

func (f *meetingSub) importResubmissions(all []json.RawMessage) {
	for _, body := range all {
		if c, err := meeting.DecodeCommand(body); err == nil {
			f.notes.toResubmit = append(f.notes.toResubmit, c)
		}
	}
}
