package replica

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// A server that is restored from a backup loses everything that it confirmed after the backup. The user's notes may
// then exist only on this device, so the device submits them again. This file builds and queues the commands that
// re-create those notes. The queue is saved with the meeting until the caller collects it with TakeCommandsToResubmit.

// isRolledBack reports whether the server has lost some of the stream's cached events, for example after a restore from
// a backup.
func (streamSub *subscription) isRolledBack(m protocol.Message) bool {
	if !streamSub.hasCachedState || streamSub.epoch == m.Epoch {
		return false
	}
	return m.PreviousEpochEnd == nil || m.PreviousEpochEnd.Epoch != streamSub.epoch || streamSub.seq > m.PreviousEpochEnd.Seq
}

// applyRollback handles a server that has lost events which this replica has cached. It replaces the cached state with
// the server's snapshot and records what was lost.
func (r *Replica) applyRollback(name protocol.StreamName, sub *meetingSubscription, m protocol.Message, effects *Effects) error {
	written := sub.notes.confirmedNotes
	was := sub.confirmedState
	if err := r.restoreStreamSnapshot(name, sub, m.Snapshot); err != nil {
		return err
	}

	switch {
	case name.Kind == protocol.StreamPrivateNotes:
		sub.notes.commandsToResubmit = append(sub.notes.commandsToResubmit, sub.notes.confirmedNotes.CommandsToRestoreLostNotes(written)...)
	case name.Kind == meeting.StreamSecretariat:
		id := name.Item
		sub.notes.commandsToResubmit = append(sub.notes.commandsToResubmit,
			r.commandsToRestoreLostNotes(id, was.Secretariat[id], sub.confirmedState.Secretariat[id])...,
		)
	case name.HasLimitedReaders() || name.Kind == meeting.StreamInk || !was.People[r.options.Person].HasRole(meeting.Secretary):
		// losses are reported only to secretaries, and only for the meeting and its items
	case name.Kind == meeting.StreamMeeting:
		effects.LostByServerRestore = append(effects.LostByServerRestore, lostMeetingChanges(was, sub.confirmedState)...)
	default:
		id := name.Item
		effects.LostByServerRestore = append(effects.LostByServerRestore,
			lostItemChanges(was.Contents[id], sub.confirmedState.Contents[id])...,
		)
	}

	return nil
}

// commandsToRestoreLostNotes returns commands that re-create the notes that the user took as secretary and the server
// no longer has, or has with an earlier text, speaker or time.
func (r *Replica) commandsToRestoreLostNotes(item meeting.ItemID, before, after secretariat.State) (out []meeting.Command) {
	for _, n := range before.Notes {
		if n.By == r.options.Person {
			out = append(out, commandsToRestoreNote(item, n, after)...)
		}
	}
	return out
}

// commandsToRestoreNote names the speaker in a command of its own: the server may have lost that person too, and must still accept
// the words.
func commandsToRestoreNote(item meeting.ItemID, n secretariat.Note, server secretariat.State) (out []meeting.Command) {
	stored, exists := server.Note(n.ID)
	if !exists {
		stored = secretariat.Note{At: n.At, IsTimeUnknown: n.IsTimeUnknown}
	}
	isStoredNewer := stored.EditedAt.After(n.EditedAt)

	if !exists || stored.Text != n.Text {
		write := meeting.WriteNote{Item: item, Note: n.ID, Placement: meeting.PlacementOf(stored), Text: n.Text}
		if !isStoredNewer { // otherwise the server keeps both texts
			write.Replaces = text.BaseOf(stored.Text)
		}
		out = append(out, write)
	}

	isInPlace := stored.Speaker == n.Speaker && stored.At.Equal(n.At) && stored.IsTimeUnknown == n.IsTimeUnknown
	if !isInPlace && !isStoredNewer {
		out = append(out, meeting.PlaceNote{Item: item, Note: n.ID, Placement: meeting.PlacementOf(n)})
	}
	return out
}

func lostMeetingChanges(before, after meeting.State) (out []string) {
	for _, id := range before.Agenda {
		if _, there := after.Items[id]; !there {
			out = append(out, before.Contents[id].Details.Title)
		}
	}

	for _, id := range slices.Sorted(maps.Keys(before.People)) {
		if _, there := after.People[id]; !there {
			out = append(out, before.People[id].Name)
		}
	}

	return out
}

func lostItemChanges(before, after meeting.Content) (out []string) {
	for _, d := range before.Documents {
		if there, ok := after.Document(d.ID); !ok || len(there.Versions) < len(d.Versions) {
			out = append(out, d.Title)
		}
	}

	for _, v := range before.Votes {
		if !slices.ContainsFunc(after.Votes, func(o meeting.Voting) bool {
			return o.ID == v.ID && (o.Closed.IsZero() == v.Closed.IsZero())
		}) {
			out = append(out, v.Plan.Question)
		}
	}

	return out
}

// MeetingTitle returns the last known title of a meeting, also after the server has denied its stream, or "".
func (r *Replica) MeetingTitle(meetingID string) string {
	sub, ok := r.meetings[meetingID]
	if !ok {
		return ""
	}
	return cmp.Or(sub.confirmedState.Title, sub.title)
}

// TakeCommandsToResubmit removes and returns, in order, up to n commands that re-create notes lost by the server. The
// caller must submit meeting.WriteNote and meeting.PlaceNote on the meeting's stream, and every other command on the
// private notes stream.
func (r *Replica) TakeCommandsToResubmit(meetingID string, n int) []meeting.Command {
	f, ok := r.meetings[meetingID]
	if !ok || !f.notes.isLive {
		return nil
	}
	n = min(max(n, 0), len(f.notes.commandsToResubmit))
	out := f.notes.commandsToResubmit[:n]
	f.notes.commandsToResubmit = f.notes.commandsToResubmit[n:]
	return out
}

func (sub *meetingSubscription) exportResubmissions() (out []json.RawMessage, err error) {
	for _, c := range sub.notes.commandsToResubmit {
		body, err := meeting.EncodeCommand(c)
		if err != nil {
			return nil, fmt.Errorf("cannot export notes of %s: %w", sub.id, err)
		}
		out = append(out, body)
	}
	return out, nil
}

func (sub *meetingSubscription) importResubmissions(all []json.RawMessage) {
	for _, body := range all {
		if c, err := meeting.DecodeCommand(body); err == nil {
			sub.notes.commandsToResubmit = append(sub.notes.commandsToResubmit, c)
		}
	}
}
