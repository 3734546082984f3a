package api

import (
	"fmt"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// unknownSerialYear returns the year of the first of the times for which the room must ask for a series' last number, or 0.
func (h *ReportHandler) unknownSerialYear(issuer org.UnitID, kind official.Kind, times ...time.Time) int {
	for _, t := range times {
		year := t.In(workday.VietnamTimeZone).Year()
		if _, isKnown := h.Restore.LastSerial(issuer, kind, year); !isKnown {
			return year
		}
	}
	return 0
}

// saveLastSerial stores a secretary's answer after a restore. Only a room secretary may correct an earlier one.
func (h *ReportHandler) saveLastSerial(r httpx.Request, issuer org.UnitID, kind official.Kind, last protocol.LastSerial) error {
	if last.Serial < 0 || last.Serial > official.MaxSerial || last.Year < 2000 {
		return httpx.NewBadRequestError("last_serial")
	}
	if old, isKnown := h.Restore.LastSerial(issuer, kind, last.Year); isKnown && (old == last.Serial || !r.Caller.Person.IsSecretary()) {
		return nil
	}
	if err := h.Restore.SetLastSerial(r.Context(), issuer, kind, last.Year, last.Serial); err != nil {
		return err
	}
	return h.AuditLog.Record(r.Context(), audit.Entry{Action: protocol.AuditLastSerialStated, Category: protocol.AuditDocuments,
		Object: fmt.Sprintf("%s/%s", issuer, kind.Series()), Detail: fmt.Sprintf("%d/%d", last.Serial, last.Year)})
}
