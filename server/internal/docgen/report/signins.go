package report

import (
	"encoding/csv"
	"io"
	"strconv"
	"time"

	"phonghop/shared/datefmt"
	"phonghop/shared/protocol"
)

// SignIns contains the entries of the sign-in log or the audit log that a user asked to export.
type SignIns struct {
	Room      string
	Made      time.Time
	Lines     []protocol.SignInRecord // newest first
	Head      string
	Zone      *time.Location
	Translate func(key string, values ...any) string
}

// writeCSV writes a heading and then the rows, with a byte order mark, so that spreadsheets read them as UTF-8.
func (l SignIns) writeCSV(w io.Writer, title string, writeRows func(row func(cells ...string))) error {
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return err
	}
	out := csv.NewWriter(w)
	out.UseCRLF = true
	row := func(cells ...string) {
		for i, c := range cells {
			cells[i] = escapeFormula(c)
		}
		_ = out.Write(cells) // reported by Error
	}
	row(title, l.Room)
	row(l.Translate("sign_ins.made"), l.time(l.Made))
	row(l.Translate("sign_ins.head"), l.Head)
	row("")
	writeRows(row)
	out.Flush()
	return out.Error()
}

// AuditCSV writes the records with the columns of the audit log.
func (l SignIns) AuditCSV(w io.Writer) error {
	return l.writeCSV(w, l.Translate("audit.title"), func(row func(...string)) {
		t := l.Translate
		row(t("audit.column.number"), t("sign_ins.when"), t("sign_ins.name"), t("audit.column.account"), t("audit.column.action"), t("audit.column.object"), t("audit.column.detail"),
			t("sign_ins.times"), t("sign_ins.by"), t("audit.column.address"), t("sign_ins.device"), t("sign_ins.device_id"), t("audit.column.device_time"),
			t("audit.column.object_id"), t("audit.column.meeting"), t("sign_ins.head"))
		for _, r := range l.Lines {
			action, object, detail := r.Describe(t)
			deviceTime := ""
			if !r.DeviceTime.IsZero() {
				deviceTime = l.time(r.DeviceTime)
			}
			row(strconv.FormatInt(r.ID, 10), l.time(r.At), r.Name, r.Person, action, object, detail,
				strconv.Itoa(max(r.Times, 1)), r.By, r.Address, r.Device.Name, r.Device.ID, deviceTime, r.Object, r.Meeting, r.Hash)
		}
	})
}

// CSV writes the records with the columns of the sign-in log.
func (l SignIns) CSV(w io.Writer) error {
	return l.writeCSV(w, l.Translate("sign_ins.title"), l.writeSignInRows)
}

func (l SignIns) writeSignInRows(row func(...string)) {
	row(l.Translate("sign_ins.when"), l.Translate("sign_ins.name"), l.Translate("sign_ins.what"), l.Translate("sign_ins.times"), l.Translate("sign_ins.device"), l.Translate("sign_ins.device_id"), l.Translate("sign_ins.from"), l.Translate("sign_ins.by"))
	for _, s := range l.Lines {
		times, what := "", l.Translate("sign_ins.did."+s.What)
		if s.What == protocol.SignInRefused {
			times, what = strconv.Itoa(s.Times), what+": "+l.Translate("sign_ins.code."+s.Code)
		} else if s.Times > 1 {
			times = strconv.Itoa(s.Times)
		}
		from := ""
		if s.From != "" {
			from = l.Translate("sign_ins.from." + s.From)
		}
		if s.Unencrypted {
			from += ", " + l.Translate("sign_ins.clear")
		}
		name := s.Name
		if name == "" && s.What != protocol.PINGuessingDetected {
			name = l.Translate("sign_ins.nobody")
		}
		row(l.time(s.At), name, what, times, s.Device.Name, s.Device.ID, from, s.By)
	}
}

func (l SignIns) time(t time.Time) string {
	return datefmt.Date(t.In(l.Zone)) + " " + datefmt.TimeWithSeconds(t.In(l.Zone))
}
