package officialdocs

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// NumberRegister lists the document numbers of a year to those who prepare meetings. period is a year in digits,
// protocol.AllYears, or "" for this year. If kind is not "", only its series is listed.
func (s *Service) NumberRegister(caller meeting.PersonID, period string, kind official.Kind) (out protocol.NumberRegister, err error) {
	if !s.Registry.Catalog().MayPrepareMeetings(string(caller)) {
		return out, errNotAllowed
	}

	year := s.Registry.Now().In(workday.VietnamTimeZone).Year()
	if period == protocol.AllYears {
		year = 0
	} else if period != "" {
		if year, err = strconv.Atoi(period); err != nil {
			return out, invalid("year")
		}
	}

	takesPart := map[string]bool{}
	seesDrafts := map[string]bool{}
	for _, m := range s.Registry.Catalog().List(string(caller), meeting.ForMeeting, meeting.ForOpinions) {
		takesPart[m.ID] = true
		seesDrafts[m.ID] = slices.Contains(m.Roles, string(meeting.Secretary)) || slices.Contains(m.Roles, string(meeting.Chair))
	}

	out = protocol.NumberRegister{Year: year, Entries: []protocol.RegisterEntry{}}
	for _, e := range s.Registry.Register().NumberRegister(year) {
		if e.Serial == 0 && !seesDrafts[e.Meeting] {
			continue
		}

		if !takesPart[e.Meeting] {
			e.Meeting = ""
			e.Title = ""
			e.Item = ""
			e.Key = ""
			e.Version = 0
		}

		if !seesDrafts[e.Meeting] {
			e.Subject = ""
		}

		if kind == "" || kind.NumberedAs() == e.Kind.NumberedAs() {
			out.Entries = append(out.Entries, e)
		}
	}

	return out, nil
}

// addSerials adds the next number to a secretary's status, and the question after a restore or its answer.
func (s *Service) addSerials(o openedDocument, now time.Time, out *protocol.OfficialStatus) {
	issuing := s.issuingOf(o.state, o.Ref)
	series := official.SeriesOf(o.Ref.Type, issuing.Issuer, issuing.Symbol)
	year := cmp.Or(official.YearOfSymbol(issuing.Symbol), now.In(workday.VietnamTimeZone).Year())
	out.NextSerial = s.Registry.Register().NextSerial(series, year)

	out.UnknownSerialYear = s.unknownSerialYear(series, now, cmp.Or(o.state.EarliestOfficialDate(o.Ref, o.document.Latest()), now))

	stated, _ := s.Restore.LastSerial(series, year)
	followsStatedSerial := stated+1 == out.NextSerial || stated+1 == o.document.Latest().Number.Serial
	if stated > 0 && s.isRoomSecretary(o.caller) && followsStatedSerial {
		out.StatedSerial = protocol.LastSerial{Year: year, Serial: stated}
	}
}

// unknownSerialYear returns the year of the first of the times for which the room must ask for a series' last number, or 0.
func (s *Service) unknownSerialYear(series official.Series, times ...time.Time) int {
	for _, t := range times {
		year := t.In(workday.VietnamTimeZone).Year()
		if _, isKnown := s.Restore.LastSerial(series, year); !isKnown {
			return year
		}
	}
	return 0
}

// saveLastSerial stores a secretary's answer after a restore. Only a room secretary may correct an earlier one.
func (s *Service) saveLastSerial(ctx context.Context, caller meeting.PersonID, series official.Series, last protocol.LastSerial) error {
	if last.Serial < 0 || last.Serial > official.MaxSerial || last.Year < 2000 {
		return invalid("last_serial")
	}
	if old, isKnown := s.Restore.LastSerial(series, last.Year); isKnown && (old == last.Serial || !s.isRoomSecretary(caller)) {
		return nil
	}
	if err := s.Restore.SetLastSerial(ctx, series, last.Year, last.Serial); err != nil {
		return err
	}

	return s.AuditLog.Record(ctx, audit.Entry{
		Action:   protocol.AuditLastSerialStated,
		Category: protocol.AuditDocuments,
		Object:   series.String(),
		Detail:   fmt.Sprintf("%d/%d", last.Serial, last.Year),
	})
}
