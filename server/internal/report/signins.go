package report

import (
	"encoding/csv"
	"io"
	"strconv"
	"time"

	"phonghop/shared/protocol"
)

// SignIns is the log of sign-ins, or what was asked for of it.
type SignIns struct {
	Room  string
	Made  time.Time
	Lines []protocol.SignInRecord // the newest first
	Head  string
	Zone  *time.Location
	Say   func(key string, values ...any) string
}

// CSV writes it as a table with a byte order mark, so that spreadsheets read
// Vietnamese right.
func (l SignIns) CSV(w io.Writer) error {
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return err
	}
	out := csv.NewWriter(w)
	out.UseCRLF = true
	row := func(cells ...string) {
		for i, c := range cells {
			cells[i] = harmless(c)
		}
		_ = out.Write(cells) // kept by the writer until Error
	}
	row(l.Say("sign_ins.title"), l.Room)
	row(l.Say("sign_ins.made"), l.time(l.Made))
	row(l.Say("sign_ins.head"), l.Head)
	row("")
	row(l.Say("sign_ins.when"), l.Say("sign_ins.name"), l.Say("sign_ins.what"), l.Say("sign_ins.times"), l.Say("sign_ins.device"), l.Say("sign_ins.device_id"), l.Say("sign_ins.from"), l.Say("sign_ins.by"))
	for _, s := range l.Lines {
		times, what := "", l.Say("sign_ins.did."+s.What)
		if s.What == protocol.SignInRefused {
			times, what = strconv.Itoa(s.Times), what+": "+l.Say("sign_ins.code."+s.Code)
		} else if s.Times > 1 {
			times = strconv.Itoa(s.Times)
		}
		from := ""
		if s.From != "" {
			from = l.Say("sign_ins.from." + s.From)
		}
		if s.Unencrypted {
			from += ", " + l.Say("sign_ins.clear")
		}
		name := s.Name
		if name == "" && s.What != protocol.GuessingSeen {
			name = l.Say("sign_ins.nobody")
		}
		row(l.time(s.At), name, what, times, s.Device.Name, s.Device.ID, from, s.By)
	}
	out.Flush()
	return out.Error()
}

func (l SignIns) time(t time.Time) string { return t.In(l.Zone).Format("02/01/2006 15:04:05") }
