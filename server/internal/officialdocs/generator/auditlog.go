package generator

import (
	"io"
	"strconv"
	"time"

	"phonghop/shared/datefmt"
	"phonghop/shared/protocol"
)

// AuditLog contains the records of the audit log that a user asked to export.
type AuditLog struct {
	Room      string
	Made      time.Time
	Lines     []protocol.AuditRecord // newest first
	Head      string
	Zone      *time.Location
	Translate func(key string, values ...any) string
}

// writeCSV writes a heading and then the rows.
func (l AuditLog) writeCSV(w io.Writer, title string, writeRows func(row func(cells ...string))) error {
	return writeCSV(w, func(row func(...string)) {
		row(title, l.Room)
		row(l.Translate("sign_ins.made"), l.time(l.Made))
		row(l.Translate("sign_ins.head"), l.Head)
		row("")
		writeRows(row)
	})
}

// CSV writes the records with the columns of the audit log.
func (l AuditLog) CSV(w io.Writer) error {
	return l.writeCSV(w, l.Translate("audit.title"), func(row func(...string)) {
		t := l.Translate
		row(
			t("audit.column.number"),
			t("sign_ins.when"),
			t("sign_ins.name"),
			t("audit.column.account"),
			t("audit.column.action"),
			t("audit.column.object"),
			t("audit.column.detail"),
			t("sign_ins.times"),
			t("sign_ins.by"),
			t("audit.column.address"),
			t("sign_ins.device"),
			t("sign_ins.device_id"),
			t("audit.column.device_time"),
			t("audit.column.object_id"),
			t("audit.column.meeting"),
			t("sign_ins.head"),
			t("sign_ins.from"),
		)

		for _, r := range l.Lines {
			action, object, detail := r.Describe(t)
			deviceTime := ""
			if !r.DeviceTime.IsZero() {
				deviceTime = l.time(r.DeviceTime)
			}

			row(
				strconv.FormatInt(r.ID, 10),
				l.time(r.At),
				r.Name,
				r.Person,
				action,
				object,
				detail,
				strconv.Itoa(max(r.Times, 1)),
				r.By,
				r.Address,
				r.Device.Name,
				r.Device.ID,
				deviceTime,
				r.Object,
				r.Meeting,
				r.Hash,
				r.DescribeOrigin(t),
			)
		}
	})
}

func (l AuditLog) time(t time.Time) string {
	return datefmt.Date(t.In(l.Zone)) + " " + datefmt.TimeWithSeconds(t.In(l.Zone))
}
