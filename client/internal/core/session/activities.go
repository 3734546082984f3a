package session

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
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

// ActivityLog delivers what the user did with documents to the server's audit log, also after a time offline.
type ActivityLog struct {
	area   *cache.Area
	server *Server
	now    func() time.Time
	isLive func() bool // reports whether the server has accepted the connection
	wake   signal

	mu      sync.Mutex
	unsaved []protocol.DocumentActivity // those that the cache could not store
}

func newActivityLog(area *cache.Area, server *Server, now func() time.Time, isLive func() bool) *ActivityLog {
	return &ActivityLog{area: area, server: server, now: now, isLive: isLive, wake: newSignal()}
}

// ReportOpened reports to the audit log that the device showed a document to the user. It saves the report before it
// returns, and sends it when the server is reachable.
func (l *ActivityLog) ReportOpened(r DocumentRef) {
	l.saveActivity(protocol.DocumentActivity{
		Action:  protocol.AuditOpened,
		Hash:    r.Hash,
		Meeting: r.Meeting,
		Item:    string(r.Item),
		Task:    string(r.Task),
	})
}

// ReportPrinted is like ReportOpened, for a file that the user sent to a printer.
func (l *ActivityLog) ReportPrinted(name string, file []byte) {
	const maxNameRunes = 200
	hash := sha256.Sum256(file)
	l.saveActivity(protocol.DocumentActivity{
		Action: protocol.AuditPrinted,
		Hash:   hex.EncodeToString(hash[:]),
		Name:   text.Truncate(name, maxNameRunes),
	})
}

func (l *ActivityLog) saveActivity(a protocol.DocumentActivity) {
	a.ID = rand.Text()
	a.At = l.now()
	if err := l.writeActivity(a); err != nil { // the disk is full, which the session reports elsewhere
		l.mu.Lock()
		l.unsaved = append(l.unsaved, a)
		l.mu.Unlock()
	}

	l.wake.send()
}

// writeActivity stores an activity, with its file name in a separate record.
func (l *ActivityLog) writeActivity(a protocol.DocumentActivity) error {
	withoutName := a
	withoutName.Name = ""
	data, err := json.Marshal(withoutName)
	if err != nil {
		return err
	}

	record := ActivityRecordPrefix + a.ID
	if a.Name != "" {
		if err := l.area.SaveRecord(fileNameRecordPrefix+record, []byte(a.Name)); err != nil {
			return err
		}
	}

	return l.area.SaveRecord(record, data)
}

// run sends the saved activities whenever there are some and the session is connected.
func (l *ActivityLog) run(ctx context.Context) {
	for {
		var retry <-chan time.Time
		if delay := l.sendActivities(ctx); delay > 0 {
			retry = time.After(delay)
		}
		select {
		case <-ctx.Done():
			return
		case <-l.wake:
		case <-retry:
		}
	}
}

// sendActivities sends all activities and deletes them. It returns the delay before the next attempt, or 0 if none is
// needed.
func (l *ActivityLog) sendActivities(ctx context.Context) time.Duration {
	for {
		names := l.area.RecordNames(ActivityRecordPrefix)
		l.mu.Lock()
		batch := slices.Clone(l.unsaved[:min(len(l.unsaved), protocol.MaxDocumentActivities)])
		l.mu.Unlock()
		unsavedCount := len(batch)

		names = names[:min(len(names), protocol.MaxDocumentActivities-unsavedCount)]
		if len(names)+unsavedCount == 0 {
			return 0
		}
		if !l.isLive() {
			return activityOfflineDelay
		}

		for _, name := range names {
			var a protocol.DocumentActivity
			if data, ok := l.area.LoadRecord(name); ok && json.Unmarshal(data, &a) == nil {
				if fileName, ok := l.area.LoadRecord(fileNameRecordPrefix + name); ok {
					a.Name = string(fileName)
				}
				batch = append(batch, a)
			}
		}

		err := l.server.Send(ctx, protocol.ReportActivities.With(protocol.DocumentActivities{Activities: batch}).Call, nil)
		// Sending an invalid batch again would only block the later ones.
		if err != nil && CodeOf(err) != protocol.CodeInvalid {
			return activityRetryDelay
		}

		l.mu.Lock()
		l.unsaved = l.unsaved[unsavedCount:]
		l.mu.Unlock()

		for _, name := range names {
			if errors.Join(l.area.DeleteRecord(fileNameRecordPrefix+name), l.area.DeleteRecord(name)) != nil {
				return activityRetryDelay // the server ignores a repeated activity
			}
		}
	}
}
