package audit

import (
	"cmp"
	"context"
	"maps"
	"strings"
	"sync/atomic"
	"time"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Entry describes an action to record. Only Action is required. Texts are cut to maxFieldRunes.
type Entry struct {
	// Action is a name such as protocol.AuditOpened. Its text is "audit.did.ACTION" in the translations.
	Action string
	// Category defaults to the category of a known action, and otherwise to protocol.AuditSettings.
	Category protocol.AuditCategory
	// Account is the ID of the person who acted, and Address is the client's address, with or without a port. Both
	// default to the context's Source. An entry without an account is an action of the server.
	Account, Address string
	// Object is a file's SHA-256, or the ID of whatever else the action concerned. Title is its name.
	Object, Title string
	Meeting       string // meeting ID
	Detail        string // never a secret or a document's content
	// ReportID and DeviceTime are set for an action that a device reported.
	ReportID   string
	DeviceTime time.Time
}

const maxFieldRunes = 2000

var categoryByAction = map[string]protocol.AuditCategory{
	protocol.AuditUploaded:           protocol.AuditDocuments,
	protocol.AuditAttached:           protocol.AuditDocuments,
	protocol.AuditDetached:           protocol.AuditDocuments,
	protocol.AuditOpened:             protocol.AuditDocuments,
	protocol.AuditDownloaded:         protocol.AuditDocuments,
	protocol.AuditExported:           protocol.AuditDocuments,
	protocol.AuditIncluded:           protocol.AuditDocuments,
	protocol.AuditPrinted:            protocol.AuditDocuments,
	protocol.AuditMailed:             protocol.AuditDocuments,
	protocol.AuditExcerptShown:       protocol.AuditDocuments,
	protocol.AuditDelivered:          protocol.AuditDelivery,
	protocol.AuditCertificateBound:   protocol.AuditRights,
	protocol.AuditCertificateUnbound: protocol.AuditRights,
	protocol.AuditRightGranted:       protocol.AuditRights,
	protocol.AuditRightRevoked:       protocol.AuditRights,
	protocol.AuditPersonAdded:        protocol.AuditRights,
	protocol.AuditPersonRemoved:      protocol.AuditRights,
	protocol.AuditParticipantSet:     protocol.AuditRights,
	protocol.AuditParticipantRemoved: protocol.AuditRights,
	protocol.AuditAudienceSet:        protocol.AuditRights,
	protocol.AuditPersonLocked:       protocol.AuditRights,
	protocol.AuditPersonUnlocked:     protocol.AuditRights,
	protocol.AuditItemRestricted:     protocol.AuditRights,
	protocol.AuditLogRead:            protocol.AuditLogAccess,
	protocol.AuditLogExported:        protocol.AuditLogAccess,
	protocol.AuditLogPruned:          protocol.AuditLogAccess,
	protocol.AuditBulkDownload:       protocol.AuditAlerts,
}

// Source describes the origin of a request. Only the request's goroutine may set its fields.
type Source struct {
	Address     string // with or without a port
	Unencrypted bool
	// Account, Name and Device are set once the request is authenticated.
	Account, Name string
	Device        protocol.Device

	recorded atomic.Bool
}

type sourceKey struct{}

// WithSource returns a context whose entries are attributed to s.
func WithSource(ctx context.Context, s *Source) context.Context {
	return context.WithValue(ctx, sourceKey{}, s)
}

// SourceOf returns the Source of ctx, or an empty one.
func SourceOf(ctx context.Context) *Source {
	if s, ok := ctx.Value(sourceKey{}).(*Source); ok {
		return s
	}
	return &Source{}
}

// SetAccount sets the account, its name and the device, unless they are set already.
func (s *Source) SetAccount(id, name string, device protocol.Device) {
	if s.Account == "" {
		s.Account = id
		s.Name = name
		s.Device = device
	}
}

// WasRecorded reports whether anything was recorded for this request.
func (s *Source) WasRecorded() bool { return s.recorded.Load() }

// newRecord completes an entry with the time and the context's Source.
func (l *Log) newRecord(ctx context.Context, e Entry) protocol.AuditRecord {
	source := SourceOf(ctx)
	source.recorded.Store(true)

	r := protocol.AuditRecord{
		At:          l.timestamp(),
		What:        e.Action,
		Category:    cmp.Or(e.Category, categoryByAction[e.Action], protocol.AuditSettings),
		Person:      cmp.Or(e.Account, source.Account),
		Unencrypted: source.Unencrypted,
		Object:      cleanField(e.Object),
		Title:       cleanField(e.Title),
		Meeting:     cleanField(e.Meeting),
		Detail:      cleanField(e.Detail),
		ReportID:    e.ReportID,
		DeviceTime:  e.DeviceTime,
	}
	if r.Person == source.Account {
		r.Name = source.Name
		r.Device = source.Device
	}

	if r.Name == "" && r.Person != "" { // the server may act before NameOf is set
		r.Name = l.NameOf(r.Person)
	}

	setAddress(&r, parseAddress(cmp.Or(e.Address, source.Address)))
	return r
}

// cleanField returns s as one line of valid text, of at most maxFieldRunes.
func cleanField(s string) string {
	if runes := []rune(s); len(runes) > maxFieldRunes {
		s = string(runes[:maxFieldRunes-1]) + "…"
	}
	s, _ = text.CleanLine(strings.ToValidUTF8(s, "?"), 0, maxFieldRunes)
	return s
}

// SearchText returns the text of a record that Query.Text is compared with.
func SearchText(r protocol.AuditRecord) string {
	return text.LowerWithoutAccents(strings.Join(
		[]string{r.Name, r.By, r.Address, r.Device.Name, r.Object, r.Title, r.Meeting, r.Detail},
		" ",
	))
}

// SearchWords returns the words of q.Text in the form of SearchText.
func (q Query) SearchWords() []string { return strings.Fields(text.LowerWithoutAccents(q.Text)) }

// RepeatKey identifies actions that count as repeats of each other.
type RepeatKey struct{ Action, Account, Device, Address, Meeting, Object string }

// maxRepeatKeys bounds the memory of IsRepeat. Above it, a repeat may be recorded again.
const maxRepeatKeys = 100_000

// IsRepeat reports whether it was called with the same key, and returned false, less than window ago.
func (l *Log) IsRepeat(key RepeatKey, window time.Duration) bool {
	now := l.now()
	l.mu.Lock()
	defer l.mu.Unlock()

	if left := l.repeatUntil[key].Sub(now); left > 0 && left <= window { // more: the clock was set back
		return true
	}

	if len(l.repeatUntil) >= maxRepeatKeys {
		maps.DeleteFunc(l.repeatUntil, func(_ RepeatKey, until time.Time) bool { return !now.Before(until) })
		if len(l.repeatUntil) > maxRepeatKeys/2 {
			clear(l.repeatUntil)
		}
	}

	l.repeatUntil[key] = now.Add(window)
	return false
}
