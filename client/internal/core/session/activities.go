package session

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"phonghop/shared/protocol"
)

// ActivityRecordPrefix starts the name of each cache record with an activity that the server has not stored yet. Each
// activity has its own record, so that browser tabs do not overwrite each other's.
const ActivityRecordPrefix = "activity-"

// fileNameRecordPrefix, followed by the name of an activity's record, names the record with that activity's file name.
// An activity must outlive a sign-out, so a shared device cannot encrypt it. The file name is encrypted like other data.
const fileNameRecordPrefix = "file-name-of-"

// Delays before the next attempt to send activities.
const (
	activityOfflineDelay = time.Second // costs no request
	activityRetryDelay   = 10 * time.Second
)

// ReportOpened reports to the audit log that the device showed a document to the user. It saves the report before it
// returns, and sends it when the server is reachable.
func (s *Session) ReportOpened(r DocumentRef) {
	s.saveActivity(protocol.DocumentActivity{
		Action:  protocol.AuditOpened,
		Hash:    r.Hash,
		Meeting: r.Meeting,
		Item:    string(r.Item),
		Task:    string(r.Task),
	})
}

// ReportPrinted is like ReportOpened, for a file that the user sent to a printer.
func (s *Session) ReportPrinted(name string, file []byte) {
	const maxNameRunes = 200
	hash := sha256.Sum256(file)
	runes := []rune(name)
	s.saveActivity(protocol.DocumentActivity{
		Action: protocol.AuditPrinted,
		Hash:   hex.EncodeToString(hash[:]),
		Name:   string(runes[:min(len(runes), maxNameRunes)]),
	})
}

func (s *Session) saveActivity(a protocol.DocumentActivity) {
	a.ID = rand.Text()
	a.At = s.opt.Now()
	record := ActivityRecordPrefix + a.ID
	withoutName := a
	withoutName.Name = ""

	data, err := json.Marshal(withoutName)
	if err == nil && a.Name != "" {
		err = s.opt.UserCache.SaveRecord(fileNameRecordPrefix+record, []byte(a.Name))
	}
	if err == nil {
		err = s.opt.UserCache.SaveRecord(record, data)
	}

	if err != nil { // the disk is full, which the session reports elsewhere
		s.mu.Lock()
		s.unsavedActivities = append(s.unsavedActivities, a)
		s.mu.Unlock()
	}

	trySignal(s.wakeActivityLoop)
}

// activityLoop sends the saved activities whenever there are some and the session is connected.
func (s *Session) activityLoop() {
	for {
		var retry <-chan time.Time
		if delay := s.sendActivities(); delay > 0 {
			retry = time.After(delay)
		}
		select {
		case <-s.ctx.Done():
			return
		case <-s.wakeActivityLoop:
		case <-retry:
		}
	}
}

// sendActivities sends all activities and deletes them. It returns the delay before the next attempt, or 0 if none is
// needed.
func (s *Session) sendActivities() time.Duration {
	for {
		names := s.opt.UserCache.RecordNames(ActivityRecordPrefix)
		s.mu.Lock()
		batch := slices.Clone(s.unsavedActivities[:min(len(s.unsavedActivities), protocol.MaxDocumentActivities)])
		isLive := s.replica.IsReady()
		s.mu.Unlock()
		unsavedCount := len(batch)

		names = names[:min(len(names), protocol.MaxDocumentActivities-unsavedCount)]
		if len(names)+unsavedCount == 0 {
			return 0
		}
		if !isLive {
			return activityOfflineDelay
		}

		for _, name := range names {
			var a protocol.DocumentActivity
			if data, ok := s.opt.UserCache.LoadRecord(name); ok && json.Unmarshal(data, &a) == nil {
				if fileName, ok := s.opt.UserCache.LoadRecord(fileNameRecordPrefix + name); ok {
					a.Name = string(fileName)
				}
				batch = append(batch, a)
			}
		}

		err := s.opt.Server.Send(s.ctx, protocol.ReportActivities.With(protocol.DocumentActivities{Activities: batch}).Call, nil)
		// Sending an invalid batch again would only block the later ones.
		if err != nil && CodeOf(err) != protocol.CodeInvalid {
			return activityRetryDelay
		}

		s.mu.Lock()
		s.unsavedActivities = s.unsavedActivities[unsavedCount:]
		s.mu.Unlock()

		for _, name := range names {
			if errors.Join(s.opt.UserCache.DeleteRecord(fileNameRecordPrefix+name), s.opt.UserCache.DeleteRecord(name)) != nil {
				return activityRetryDelay // the server ignores a repeated activity
			}
		}
	}
}
