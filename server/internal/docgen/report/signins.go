package report

import (
	"encoding/csv"
	"io"
	"strconv"
	"time"

	"phonghop/shared/protocol"
)

// SignIns contains the entries of the sign-in audit log that a user asked to export.
type SignIns struct {
	Room      string
	Made      time.Time
	Lines     []protocol.SignInRecord // newest first
	Head      string
	Zone      *time.Location
	Translate func(key string, values ...any) string
}

// CSV writes the log with a byte order mark, so that spreadsheets read it as UTF-8.
func (l SignIns) CSV(w io.Writer) error {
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
	row(l.Translate("sign_ins.title"), l.Room)
	row(l.Translate("sign_ins.made"), l.time(l.Made))
	row(l.Translate("sign_ins.head"), l.Head)
	row("")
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
	out.Flush()
	return out.Error()
}

func (l SignIns) time(t time.Time) string { return t.In(l.Zone).Format("02/01/2006 15:04:05") }
