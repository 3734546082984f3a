package web

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/docgen/report"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Lines of the sign-in log in one JSON page, and in one CSV export.
const (
	signInsPageSize    = 200
	maxExportedSignIns = 200_000
)

// signInAndLog signs a person in. The sign-in or the refusal is logged before the client gets its answer.
func (s *Server) signInAndLog(r *http.Request, in protocol.SignInRequest) (caller, error) {
	t, session, err := s.Accounts.SignInWithKey(r.Context(), in, hostOf(r.RemoteAddr))
	var who caller
	if err == nil {
		if who, err = s.callerFor(t, session); err != nil {
			err = account.ErrInvalidCredentials // the PIN of a removed person
		}
	}
	if err != nil {
		s.logRefusal(r, in.Person, in.Device, err)
		return caller{}, err
	}
	line := protocol.SignInRecord{What: protocol.SignedIn, Person: in.Person, Name: who.person.Name, Device: session.Device, Unencrypted: isPlainHTTP(r)}
	if err := s.SignIns.Record(r.Context(), line, r.RemoteAddr); err != nil {
		return caller{}, errors.Join(err, s.Accounts.SignOut(context.WithoutCancel(r.Context()), t))
	}
	return who, nil
}

// logRefusal logs a wrong PIN, a rate limit or a used admission code, and ignores
// other errors. An unknown person id is left out: people type their PIN there too.
func (s *Server) logRefusal(r *http.Request, person string, device protocol.Device, err error) {
	line := protocol.SignInRecord{Device: device, Unencrypted: isPlainHTTP(r)}
	line.Device.Name, _ = text.CleanLine(device.Name, 0, account.MaxDeviceName)
	if p, ok := s.Registry.Roster().State().People[roster.PersonID(person)]; ok {
		line.Person, line.Name = person, p.Name
	}
	// Hanging up must not keep an attempt out of the log.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), commandTimeout)
	defer cancel()
	var slow *account.RateLimitError
	switch {
	case errors.Is(err, account.ErrAdmitted):
		line.What = protocol.DeviceAdmitted
		err = s.SignIns.Record(ctx, line, r.RemoteAddr)
	case errors.Is(err, account.ErrInvalidCredentials), errors.As(err, &slow):
		line.Code = s.problemOf(r, err).Code
		err = s.SignIns.RecordRefusal(ctx, line, r.RemoteAddr)
	default:
		return
	}
	if err != nil {
		s.Log.Error("cannot write a refusal to the sign-in log", "err", err)
	}
}

// signIns returns the sign-in log to administrators, as paged JSON or as one CSV file.
func (s *Server) signIns(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !who.person.Admin {
		return 0, nil, errNotAllowed
	}
	q, err := signInQuery(r.URL.Query())
	if err != nil {
		return 0, nil, err
	}
	form := r.URL.Query().Get("form")
	if form == "csv" {
		q.Before, q.Limit = 0, maxExportedSignIns+1
	} else if form != "" && form != "json" {
		return 0, nil, invalid("form")
	}
	lines, err := s.SignIns.Find(r.Context(), q)
	if err != nil {
		return 0, nil, err
	}
	if len(lines) > maxExportedSignIns {
		return 0, nil, newProblem(http.StatusUnprocessableEntity, protocol.CodeTooMany, "lines: choose fewer days or one person")
	}
	head, err := s.SignIns.Head(r.Context())
	if err != nil {
		return 0, nil, err
	}
	if form == "csv" {
		var out bytes.Buffer
		table := report.SignIns{Room: s.Registry.Roster().State().Name, Made: s.Now(), Lines: lines, Head: head, Zone: workday.Zone, Translate: s.translator.formatVietnamese}
		if err := table.CSV(&out); err != nil {
			return 0, nil, err
		}
		sendDownload(w, "text/csv; charset=utf-8", "Nhật ký đăng nhập.csv", out.Bytes())
		return 0, nil, nil
	}
	answer := protocol.SignInLog{SignIns: lines, Head: head}
	if len(lines) == q.Limit {
		answer.Next = lines[len(lines)-1].ID
	}
	return http.StatusOK, answer, nil
}

// signInQuery parses the filter. Days are in the room's time zone, and the last day is inclusive.
func signInQuery(asked url.Values) (q audit.Query, err error) {
	q = audit.Query{Person: asked.Get("person"), Refused: asked.Get("refused") == "1", Limit: signInsPageSize}
	if before := asked.Get("before"); before != "" {
		if q.Before, err = strconv.ParseInt(before, 10, 64); err != nil || q.Before <= 0 {
			return q, invalid("before")
		}
	}
	if q.From, err = dayOf(asked, "from"); err != nil {
		return q, err
	}
	if q.Until, err = dayOf(asked, "to"); err == nil && !q.Until.IsZero() {
		q.Until = q.Until.AddDate(0, 0, 1)
	}
	return q, err
}

func dayOf(asked url.Values, name string) (time.Time, error) {
	if asked.Get(name) == "" {
		return time.Time{}, nil
	}
	day, err := time.ParseInLocation(time.DateOnly, asked.Get(name), workday.Zone)
	if err != nil {
		return time.Time{}, invalid(name)
	}
	return day, nil
}
