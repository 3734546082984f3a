package api

import (
	"cmp"
	"fmt"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// addSerials adds the next number to a secretary's status, and the question after a restore or its answer.
func (h *OfficialHandler) addSerials(r httpx.Request, o officialRequest, now time.Time, out *protocol.OfficialStatus) {
	issuer := h.issuingOf(o.state, o.ref).Issuer
	year := now.In(workday.VietnamTimeZone).Year()
	out.NextSerial = h.Registry.Register().NextSerial(issuer, o.ref.Type, year)

	out.UnknownSerialYear = h.unknownSerialYear(
		issuer,
		o.ref.Type,
		now,
		cmp.Or(o.state.EarliestOfficialDate(o.ref, o.document.Latest()), now),
	)

	stated, _ := h.Restore.LastSerial(issuer, o.ref.Type, year)
	followsStatedSerial := stated+1 == out.NextSerial || stated+1 == o.document.Latest().Number.Serial
	if stated > 0 && r.Caller.Person.IsSecretary() && followsStatedSerial {
		out.StatedSerial = protocol.LastSerial{Year: year, Serial: stated}
	}
}

// unknownSerialYear returns the year of the first of the times for which the room must ask for a series' last number, or 0.
func (h *OfficialHandler) unknownSerialYear(issuer org.UnitID, kind official.Kind, times ...time.Time) int {
	for _, t := range times {
		year := t.In(workday.VietnamTimeZone).Year()
		if _, isKnown := h.Restore.LastSerial(issuer, kind, year); !isKnown {
			return year
		}
	}
	return 0
}

// saveLastSerial stores a secretary's answer after a restore. Only a room secretary may correct an earlier one.
func (h *OfficialHandler) saveLastSerial(r httpx.Request, issuer org.UnitID, kind official.Kind, last protocol.LastSerial) error {
	if last.Serial < 0 || last.Serial > official.MaxSerial || last.Year < 2000 {
		return httpx.NewBadRequestError("last_serial")
	}
	if old, isKnown := h.Restore.LastSerial(issuer, kind, last.Year); isKnown && (old == last.Serial || !r.Caller.Person.IsSecretary()) {
		return nil
	}
	if err := h.Restore.SetLastSerial(r.Context(), issuer, kind, last.Year, last.Serial); err != nil {
		return err
	}

	return h.AuditLog.Record(r.Context(), audit.Entry{
		Action:   protocol.AuditLastSerialStated,
		Category: protocol.AuditDocuments,
		Object:   fmt.Sprintf("%s/%s", issuer, kind.Series()),
		Detail:   fmt.Sprintf("%d/%d", last.Serial, last.Year),
	})
}
