package audit

import (
	"cmp"
	"maps"
	"strconv"
	"time"

	"phonghop/shared/protocol"
)

// An account causes a bulk download alert when it reaches one of these numbers of different files within bulkWindow.
const (
	// BulkDownloadFiles counts files that were downloaded, exported or printed one by one.
	BulkDownloadFiles = 30
	// BulkExportFiles counts the files inside packs and other exports. One pack stays below it.
	BulkExportFiles = 100
	// BulkDeliveryFiles counts delivered files. It is higher, because a new device prefetches all current meetings.
	BulkDeliveryFiles = 500

	bulkWindow = time.Hour
)

// bulkDetector counts the files that each account took recently. It is not safe for concurrent use.
type bulkDetector map[bulkKey]*bulkCounter

type bulkKey struct {
	account string
	limit   int
}

type bulkCounter struct {
	timeByFile map[string]time.Time
	lastAlert  time.Time
}

// observe counts a record, and returns an alert if its account has reached a limit. It returns at most one alert per
// account, limit and bulkWindow.
func (d bulkDetector) observe(r protocol.AuditRecord) (alert protocol.AuditRecord, ok bool) {
	key := bulkKey{r.Person, BulkDownloadFiles}
	switch r.What {
	case protocol.AuditDelivered:
		key.limit = BulkDeliveryFiles
	case protocol.AuditIncluded:
		key.limit = BulkExportFiles
	case protocol.AuditDownloaded, protocol.AuditExported, protocol.AuditPrinted:
	default:
		return alert, false
	}

	c := d[key]
	if c == nil {
		c = &bulkCounter{timeByFile: map[string]time.Time{}}
		d[key] = c
	}

	if r.At.Sub(c.lastAlert).Abs() < bulkWindow {
		return alert, false
	}

	c.timeByFile[cmp.Or(r.Object, r.Title)] = r.At
	if len(c.timeByFile) < key.limit {
		return alert, false
	}

	maps.DeleteFunc(c.timeByFile, func(_ string, at time.Time) bool { return r.At.Sub(at).Abs() >= bulkWindow })
	if len(c.timeByFile) < key.limit {
		return alert, false
	}

	c.lastAlert = r.At
	clear(c.timeByFile)
	return protocol.AuditRecord{
		At:       r.At,
		What:     protocol.AuditBulkDownload,
		Category: protocol.AuditAlerts,
		Person:   r.Person,
		Name:     r.Name,
		Device:   r.Device,
		Address:  r.Address,
		From:     r.From,
		Detail:   strconv.Itoa(key.limit),
	}, true
}

// noteAlert makes an alert unread for everyone. The caller must not hold l.mu.
func (l *Log) noteAlert() {
	l.mu.Lock()
	l.alertReaders = map[string]bool{}
	l.mu.Unlock()
	l.OnAlert()
}

// HasUnreadAlert reports whether there was an alert since the server started and since the person's last call of
// MarkAlertsRead.
func (l *Log) HasUnreadAlert(personID string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.alertReaders != nil && !l.alertReaders[personID]
}

// MarkAlertsRead notes that a person has seen the alerts so far.
func (l *Log) MarkAlertsRead(personID string) {
	if !l.HasUnreadAlert(personID) {
		return
	}
	l.mu.Lock()
	l.alertReaders[personID] = true
	l.mu.Unlock()
	l.OnAlert()
}
