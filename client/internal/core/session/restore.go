package session

import (
	"slices"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// RestoreReport describes data that this device had but that the server lost when the server was restored from a
// backup. The device keeps the report until the user dismisses it.
type RestoreReport struct {
	// BackupAt is when the backup was made. It is zero if the server has not said so.
	BackupAt        time.Time `json:"backup_at,omitzero"`
	ResentNoteCount int       `json:"resent_note_count,omitempty"` // number of the user's own notes that were resent
	// MissingTitles lists the titles of the content that the server lost. The list covers content that a secretary had
	// prepared, and lost meetings in which the user had notes.
	MissingTitles []string `json:"missing_titles,omitempty"`
}

// maxLostTitlesInReport limits the number of titles in a restore report.
const maxLostTitlesInReport = 100

// recordLostTitles adds titles to the restore report. The caller holds s.mu.
func (s *Session) recordLostTitles(titles ...string) {
	for _, t := range titles {
		if t == "" || slices.Contains(s.restoreReport.MissingTitles, t) || len(s.restoreReport.MissingTitles) >= maxLostTitlesInReport {
			continue
		}
		s.restoreReport.MissingTitles = append(slices.Clip(s.restoreReport.MissingTitles), t)
		s.cacheSaveState.meetingListDirty = true
		trySignal(s.wakePersistLoop)
	}
}

// recordLostMeetings adds to the restore report the time of a restored backup, and the meetings that it
// lacks. The caller holds s.mu.
func (s *Session) recordLostMeetings(current protocol.Meetings) {
	if s.meetingListEpoch != "" && current.Epoch != "" && s.meetingListEpoch != current.Epoch {
		exists := map[string]bool{}
		for _, m := range slices.Concat(current.Meetings, current.NonMeetings) {
			exists[m.ID] = true
		}

		for _, m := range slices.Concat(s.meetingList, s.nonMeetings) {
			if !exists[m.ID] && slices.Contains(m.Roles, string(meeting.Secretary)) {
				s.recordLostTitles(m.Title)
			}
		}

		for id := range s.knownMeetingIDs {
			// The meeting's state may already be gone, if the server denied its stream before the list arrived.
			if written, _ := s.replica.Notes(id); !exists[id] && written.HasWriting() {
				s.recordLostTitles(s.replica.MeetingTitle(id))
			}
		}
	}

	if s.meetingListEpoch != current.Epoch && !current.RestoredTo.IsZero() {
		s.restoreReport.BackupAt = current.RestoredTo
	}

	s.meetingListEpoch = current.Epoch
}

// DismissRestoreReport clears the restore report after the user has read it.
func (s *Session) DismissRestoreReport() {
	s.update(func(*followUpActions) {
		s.restoreReport = RestoreReport{}
		s.cacheSaveState.meetingListDirty = true
		trySignal(s.wakePersistLoop)
	})
}

// reservedOutboxSlots is the number of places in the queue of pending commands that stay free for the user's new
// commands. The limit applies while the session resends notes that the server lost in a restore from backup.
const reservedOutboxSlots = replica.MaxPendingCommands / 2

// resendLostNotes resubmits the notes that the server lost in a restore from backup. The caller holds s.mu.
func (s *Session) resendLostNotes(e *followUpActions) {
	for id := range s.subscribedMeetingIDs {
		all := s.replica.TakeCommandsToResubmit(id, reservedOutboxSlots-s.replica.PendingCount())
		if len(all) == 0 {
			continue
		}

		stream := protocol.PrivateStream(id)
		for _, c := range all {
			to := stream
			if _, ofDesk := c.(meeting.TakeNote); ofDesk {
				to = protocol.MeetingStream(id)
			}
			if err := s.enqueueCommand(e, id, to, c); err != nil {
				continue // it was valid before, so only another client version can reject it
			}

			if _, place := c.(meeting.SaveReadingPosition); !place {
				s.restoreReport.ResentNoteCount++
				s.cacheSaveState.meetingListDirty = true
			}
		}

		if !slices.Contains(e.ChangedStreams, stream) {
			e.ChangedStreams = append(e.ChangedStreams, stream) // save the remaining notes again
		}
	}
}
