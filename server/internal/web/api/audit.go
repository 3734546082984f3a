package api

import (
	"context"
	"encoding/hex"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// AuditHandler serves the audit log to auditors and its sign-ins to administrators, and accepts the reports of devices.
type AuditHandler struct {
	*audittrail.Trail
	Gate       *gate.Gate
	Forwarding func() *protocol.AuditForwarding // may be nil
	Translator *httpx.Translator
	Now        func() time.Time

	limiterByPerson sync.Map // of *rate.Limiter
}

const (
	auditPageSize       = 200
	maxExportedRecords  = 200_000
	maxAuditSearchBytes = 200
	maxAuditCategories  = 10
	recentAlertDays     = 7
	// A person's devices may report this many activities at once, and then one per second.
	activityBurst = 5000
)

// Register adds h's routes.
func (h *AuditHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.ReadAuditLog, h.listRecords,
		httpx.Route{
			Summary:  "Read the audit log",
			Produces: "csv",
			Allow:    func(c httpx.Caller) bool { return c.Person.IsAuditor() || c.Person.IsAdmin() },
		})
	httpx.Handle(r, protocol.ReportActivities, h.recordActivities,
		httpx.Route{Summary: "Report the documents opened or printed on this device", Routine: true})
}

// signInCategories are all that an administrator who is no auditor may read.
var signInCategories = []protocol.AuditCategory{protocol.AuditSignIns, protocol.AuditGuessing}

// listRecords returns the audit log, as paged JSON or as one CSV file. A request that cannot be recorded is refused.
func (h *AuditHandler) listRecords(r httpx.Request) error {
	q, err := parseAuditQuery(r.URL.Query())
	if err != nil {
		return err
	}

	isAuditor := r.Caller.Person.IsAuditor()
	if !isAuditor && len(q.Categories) == 0 {
		q.Categories = signInCategories
	}

	if !isAuditor &&
		slices.ContainsFunc(q.Categories, func(c protocol.AuditCategory) bool { return !slices.Contains(signInCategories, c) }) {
		return httpx.ErrNotAllowed
	}

	records, head, err := h.recordAndRead(r, q)
	if err != nil {
		return err
	}

	room := h.Registry.Roster().State()
	if r.Query("format") == "csv" {
		table := generator.AuditLog{
			Room:      room.Name,
			Made:      h.Now(),
			Lines:     records,
			Head:      head,
			Zone:      workday.VietnamTimeZone,
			Translate: h.Translator.FormatVietnamese,
		}
		return sendGenerated(r, "Nhật ký giám sát.csv", table.CSV)
	}

	page := protocol.AuditLog{
		Records:       append([]protocol.AuditRecord{}, records...),
		Head:          head,
		RetentionDays: int(room.Profile.Policy().AuditRetention / (24 * time.Hour)),
	}
	if len(records) == q.Limit {
		page.Next = records[len(records)-1].ID
	}
	if isAuditor {
		err = h.addAlerts(r, &page)
	}
	if err == nil {
		r.WriteJSON(http.StatusOK, page)
	}

	return err
}

// addAlerts adds the fields that only auditors get, and marks the alerts as read by the caller.
func (h *AuditHandler) addAlerts(r httpx.Request, page *protocol.AuditLog) error {
	h.Log.MarkAlertsRead(r.Caller.ID())
	if h.Forwarding != nil {
		page.Forwarding = h.Forwarding()
	}

	alerts, err := h.Log.Find(r.Context(), audit.Query{
		Categories: []protocol.AuditCategory{protocol.AuditAlerts, protocol.AuditGuessing},
		From:       h.Now().AddDate(0, 0, -recentAlertDays),
		Limit:      auditPageSize,
	})

	page.Alerts = len(alerts)
	return err
}

// findWithoutSecretNames is like audit.Log.Find, but hides the name of each file that has a grade, and skips the records
// that match only by that name. This cannot be done when a record is written: a file is uploaded before it is graded.
func (h *AuditHandler) findWithoutSecretNames(ctx context.Context, q audit.Query) (found []protocol.AuditRecord, err error) {
	isSecret := h.Gate.SecretFiles()
	words := q.SearchWords()

	for {
		records, err := h.Log.Find(ctx, q)
		for _, record := range records {
			q.BeforeID = record.ID
			if isSecret[record.Object] {
				record.Title = protocol.AuditSecretTitle
				if slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(audit.SearchText(record), word) }) {
					continue
				}
			}
			found = append(found, record)
		}

		if err != nil || len(records) < q.Limit || len(found) >= q.Limit {
			return found[:min(len(found), q.Limit)], err
		}
	}
}

// recordAndRead records that the caller reads the log, and then returns the matching records and the head of the chain.
// If the request asks for CSV, it returns all matching records instead of one page.
func (h *AuditHandler) recordAndRead(r httpx.Request, q audit.Query) (records []protocol.AuditRecord, head string, err error) {
	filters := r.URL.Query()
	entry := audit.Entry{Action: protocol.AuditLogRead, Object: r.URL.Path}
	switch filters.Get("format") {
	case "csv":
		entry.Action = protocol.AuditLogExported
		q.BeforeID = 0
		q.Limit = maxExportedRecords + 1
	case "", "json":
	default:
		return nil, "", httpx.NewBadRequestError("format")
	}

	filters.Del("format")
	entry.Detail, _ = url.QueryUnescape(filters.Encode()) // cannot fail on the result of Encode
	if err := h.Log.Record(r.Context(), entry); err != nil {
		return nil, "", err
	}
	if records, err = h.findWithoutSecretNames(r.Context(), q); err != nil {
		return nil, "", err
	}
	if len(records) > maxExportedRecords {
		return nil, "", httpx.NewError(http.StatusUnprocessableEntity, protocol.CodeTooMany, "lines: choose fewer days or one person")
	}

	head, err = h.Log.Head(r.Context())
	return records, head, err
}

// parseAuditQuery parses the filter. Days are in the room's time zone, and the last day is inclusive.
func parseAuditQuery(query url.Values) (q audit.Query, err error) {
	q = audit.Query{
		PersonID:    query.Get("person"),
		OnlyRefused: query.Get("refused") == "1",
		Text:        query.Get("text"),
		Limit:       auditPageSize,
	}
	if before := query.Get("before"); before != "" {
		if q.BeforeID, err = strconv.ParseInt(before, 10, 64); err != nil || q.BeforeID <= 0 {
			return q, httpx.NewBadRequestError("before")
		}
	}

	if q.From, err = parseDayParam(query, "from"); err != nil {
		return q, err
	}
	if q.Until, err = parseDayParam(query, "to"); err == nil && !q.Until.IsZero() {
		q.Until = q.Until.AddDate(0, 0, 1)
	}
	if len(q.Text) > maxAuditSearchBytes {
		return q, httpx.NewBadRequestError("text")
	}

	for name := range strings.FieldsFuncSeq(query.Get("category"), func(r rune) bool { return r == ',' }) {
		if !text.ValidID(name) || len(q.Categories) == maxAuditCategories {
			return q, httpx.NewBadRequestError("category")
		}
		if name == protocol.AuditSignInsFilter {
			name = string(protocol.AuditSignIns)
		}
		q.Categories = append(q.Categories, protocol.AuditCategory(name))
	}

	return q, err
}

// recordActivities stores what a device reports about its user. It accepts a report about a document that the person
// may no longer read, because the device may have been offline since then.
func (h *AuditHandler) recordActivities(r httpx.Request, body protocol.DocumentActivities) error {
	if len(body.Activities) > protocol.MaxDocumentActivities {
		return httpx.NewBadRequestError("activities")
	}

	stored, _ := h.limiterByPerson.LoadOrStore(r.Caller.ID(), rate.NewLimiter(1, activityBurst))
	if limiter, _ := stored.(*rate.Limiter); !limiter.AllowN(h.Now(), len(body.Activities)) {
		refusal := httpx.NewError(http.StatusTooManyRequests, protocol.CodeTooManyAttempts, "activities")
		refusal.RetryAfter = protocol.MaxDocumentActivities
		return refusal
	}

	entries := make([]audit.Entry, len(body.Activities))
	for i, a := range body.Activities {
		if !isValidActivity(a) {
			return httpx.NewBadRequestError("activities")
		}
		entries[i] = h.activityEntry(r.Context(), r.Caller, a)
	}

	return h.Log.Record(r.Context(), entries...)
}

func (h *AuditHandler) activityEntry(ctx context.Context, caller httpx.Caller, a protocol.DocumentActivity) audit.Entry {
	e := audit.Entry{Action: a.Action, Object: a.Hash, Title: a.Name}
	if a.Meeting != "" || a.Task != "" {
		e = h.FileEntry(ctx, a.Action, caller.ID(), audittrail.File{
			Meeting: a.Meeting,
			Item:    a.Item,
			Task:    a.Task,
			Hash:    a.Hash,
		})
	}

	e.ReportID = a.ID
	if year := a.At.UTC().Year(); year >= 1970 && year <= 9999 { // JSON cannot hold other years
		e.DeviceTime = a.At.UTC().Truncate(time.Second)
	}

	return e
}

func isValidActivity(a protocol.DocumentActivity) bool {
	const hashBytes, maxNameBytes = 32, 1000
	hash, err := hex.DecodeString(a.Hash)
	isValidHash := err == nil && len(hash) == hashBytes
	isKnownAction := a.Action == protocol.AuditOpened || a.Action == protocol.AuditPrinted
	fitsLimits := max(len(a.Meeting), len(a.Item), len(a.Task)) <= 2*text.MaxID && len(a.Name) <= maxNameBytes
	return isKnownAction && text.ValidID(a.ID) && isValidHash && fitsLimits
}
