package doctor

import (
	"cmp"
	_ "embed" // the files below
	"encoding/json"
	"fmt"
	"runtime"
	"strconv"
	"strings"
	"time"

	"phonghop/shared/protocol"
	"phonghop/shared/workday"
)

// The words of the findings: CHECK.WORDS is what is, CHECK.WORDS.do what to do, and
// with .windows or .ufw at its end the same for that system or program. {0}, {1}...
// stand for values.
var (
	//go:embed vi.json
	vietnamese []byte
	//go:embed en.json
	english []byte
)

// Language is one that findings are told in.
type Language struct {
	name  string
	table map[string]string
	date  string
}

// The languages of the room.
var (
	Vietnamese = Language{"vi", read(vietnamese), "02/01/2006"}
	English    = Language{"en", read(english), "2 January 2006"}
)

func read(file []byte) map[string]string {
	table := map[string]string{}
	if err := json.Unmarshal(file, &table); err != nil {
		panic(fmt.Sprintf("words of the doctor: %v", err)) // of this very program
	}
	return table
}

// Speaks is the language for how a system names its own, such as en_US.UTF-8.
func Speaks(system string) Language {
	if name := strings.ToLower(system); strings.HasPrefix(name, "en") {
		return English
	}
	return Vietnamese
}

// Here is the language of this machine.
func Here() Language { return Speaks(speaks()) }

// Report tells an examination in a language.
func (e Examination) Report(program string, in Language) protocol.HealthReport {
	out := protocol.HealthReport{Checked: e.At.UTC().Truncate(time.Second), Version: program}
	for _, f := range e.Findings {
		out.Checks = append(out.Checks, protocol.HealthCheck{ID: f.ID, State: f.State, Summary: in.say(f, ""), Advice: in.say(f, ".do")})
	}
	return out
}

// say is what there is to say of a finding; "": nothing.
func (l Language) say(f Finding, part string) string {
	key := f.ID + "." + f.words + part
	text := cmp.Or(l.table[key+"."+f.by], l.table[key+"."+runtime.GOOS], l.table[key])
	if f.words == stuck && text == "" {
		text = strings.ReplaceAll(l.table[stuck+part], "{0}", l.table["check."+f.ID])
	}
	pairs := make([]string, 0, 2*len(f.with))
	for i, v := range f.with {
		pairs = append(pairs, "{"+strconv.Itoa(i)+"}", l.value(v))
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// size is of a disk, or on it, in bytes.
type size uint64

func (l Language) value(v any) string {
	switch v := v.(type) {
	case time.Time:
		if v.IsZero() {
			return l.table["never"]
		}
		return v.In(workday.Zone).Format("15:04 " + l.date)
	case day:
		return time.Time(v).In(workday.Zone).Format(l.date)
	case size:
		if v >= 10<<30 {
			return fmt.Sprintf("%d GB", v>>30)
		}
		return fmt.Sprintf("%d MB", v>>20)
	case []string:
		return strings.Join(v, ", ")
	}
	return fmt.Sprint(v)
}

// day is a time of which the day matters.
type day time.Time
