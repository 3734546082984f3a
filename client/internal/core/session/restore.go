package session

import (
	"encoding/json"
	"slices"
	"time"

	"phonghop/client/internal/core/cache"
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

const restoreReportRecordName = "restore-report"

// savedRestoreReport is the cache record that stores two values: the report of data lost in a restore from backup, and
// the server's epoch. The epoch is an ID that changes whenever the server is restored from a backup.
type savedRestoreReport struct {
	Epoch string `json:"epoch"`
	RestoreReport
}

// RestoreTracker builds the RestoreReport.
type RestoreTracker struct {
	replica   *localReplica
	update    updateFunc
	onChanged func() // called with the session lock held, when the report needs saving

	// The session lock guards the following fields.
	report RestoreReport
	epoch  string // of the meeting list; changes when the server is restored from a backup
}

// DismissReport clears the restore report after the user has read it.
func (rt *RestoreTracker) DismissReport() {
	rt.update(func(*followUpActions) {
		rt.report = RestoreReport{}
		rt.onChanged()
	})
}

// recordLostTitles adds titles to the restore report. The caller holds the session lock.
func (rt *RestoreTracker) recordLostTitles(titles ...string) {
	for _, t := range titles {
		if t == "" || slices.Contains(rt.report.MissingTitles, t) || len(rt.report.MissingTitles) >= maxLostTitlesInReport {
			continue
		}
		rt.report.MissingTitles = append(slices.Clip(rt.report.MissingTitles), t)
		rt.onChanged()
	}
}

// recordLostMeetings adds to the restore report the time of a restored backup, and the meetings that it
// lacks. The caller holds the session lock.
func (rt *RestoreTracker) recordLostMeetings(previous, current protocol.Meetings) {
	if rt.epoch != "" && current.Epoch != "" && rt.epoch != current.Epoch {
		exists := listedMeetingIDs(current)
		for _, m := range slices.Concat(previous.Meetings, previous.NonMeetings) {
			if !exists[m.ID] && slices.Contains(m.Roles, string(meeting.Secretary)) {
				rt.recordLostTitles(m.Title)
			}
		}

		for id := range rt.replica.knownMeetingIDs() {
			// The meeting's state may already be gone, if the server denied its stream before the list arrived.
			if written, _ := rt.replica.Notes(id); !exists[id] && written.HasWriting() {
				rt.recordLostTitles(rt.replica.MeetingTitle(id))
			}
		}
	}

	if rt.epoch != current.Epoch && !current.RestoredTo.IsZero() {
		rt.report.BackupAt = current.RestoredTo
	}

	rt.epoch = current.Epoch
}

// recordResentNote counts a note that the session has sent again. The caller holds the session lock.
func (rt *RestoreTracker) recordResentNote() {
	rt.report.ResentNoteCount++
	rt.onChanged()
}

// addToView fills in the report. The caller holds the session lock.
func (rt *RestoreTracker) addToView(v *View) { v.RestoreReport = rt.report }

// loadRecords loads what encodeRecords saved.
func (rt *RestoreTracker) loadRecords(area *cache.Area) {
	var saved savedRestoreReport
	if area.LoadJSON(restoreReportRecordName, &saved) {
		rt.epoch = saved.Epoch
		rt.report = saved.RestoreReport
	}
}

// encodeRecords adds the report's cache record to records. The caller holds the session lock.
func (rt *RestoreTracker) encodeRecords(records map[string][]byte) (err error) {
	records[restoreReportRecordName], err = json.Marshal(savedRestoreReport{rt.epoch, rt.report})
	return err
}
