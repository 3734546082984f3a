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

	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// Message catalogues. CHECK.KEY describes a finding and CHECK.KEY.do the fix. A suffix such as .windows or .ufw
// selects a variant for that OS or tool. {0}, {1}... are placeholders.
var (
	//go:embed vi.json
	vietnameseCatalogJSON []byte
	//go:embed en.json
	englishCatalogJSON []byte
)

// Language formats findings in one language.
type Language struct {
	name       string
	messages   map[string]string
	dateLayout string
}

// The supported languages.
var (
	Vietnamese = Language{name: "vi", messages: mustParseCatalog(vietnameseCatalogJSON), dateLayout: "02/01/2006"}
	English    = Language{name: "en", messages: mustParseCatalog(englishCatalogJSON), dateLayout: "2 January 2006"}
)

func mustParseCatalog(file []byte) map[string]string {
	table := map[string]string{}
	if err := json.Unmarshal(file, &table); err != nil {
		panic(fmt.Sprintf("invalid message catalogue: %v", err)) // the file is embedded, so this is a bug
	}
	return table
}

// LanguageFor returns the language for a locale name such as en_US.UTF-8. The default is Vietnamese.
func LanguageFor(locale string) Language {
	if name := strings.ToLower(locale); strings.HasPrefix(name, "en") {
		return English
	}
	return Vietnamese
}

// Code returns "vi" or "en".
func (l Language) Code() string { return l.name }

// SystemLanguage returns the language of this machine's locale.
func SystemLanguage() Language { return LanguageFor(systemLocale()) }

// Report converts the result to a report in the given language.
func (r Result) Report(program string, lang Language) protocol.HealthReport {
	out := protocol.HealthReport{Checked: r.At.UTC().Truncate(time.Second), Version: program}
	for _, f := range r.Findings {
		out.Checks = append(out.Checks, protocol.HealthCheck{
			ID:      f.CheckID,
			State:   f.State,
			Summary: lang.translate(f, ""),
			Advice:  lang.translate(f, ".do"),
		})
	}

	return out
}

// translate returns the message for a finding, or "" if there is none. suffix is "" or ".do".
func (l Language) translate(f Finding, suffix string) string {
	key := f.CheckID + "." + f.messageKey + suffix
	text := cmp.Or(l.messages[key+"."+f.messageVariant], l.messages[key+"."+runtime.GOOS], l.messages[key])
	if f.messageKey == messageKeyCheckStuck && text == "" {
		text = strings.ReplaceAll(l.messages[messageKeyCheckStuck+suffix], "{0}", l.messages["check."+f.CheckID])
	}

	pairs := make([]string, 0, 2*len(f.args))
	for i, v := range f.args {
		pairs = append(pairs, "{"+strconv.Itoa(i)+"}", l.formatValue(v))
	}

	return strings.NewReplacer(pairs...).Replace(text)
}

// byteSize is a number of bytes, formatted as MB or GB.
type byteSize uint64

func (l Language) formatValue(v any) string {
	switch v := v.(type) {
	case time.Time:
		if v.IsZero() {
			return l.messages["never"]
		}
		return v.In(workday.VietnamTimeZone).Format("15:04 " + l.dateLayout)
	case dateOnly:
		return time.Time(v).In(workday.VietnamTimeZone).Format(l.dateLayout)
	case byteSize:
		if v >= 10<<30 {
			return fmt.Sprintf("%d GB", v>>30)
		}
		return fmt.Sprintf("%d MB", v>>20)
	case []string:
		return strings.Join(v, ", ")
	}

	return fmt.Sprint(v)
}

// dateOnly is a time that is formatted as a date.
type dateOnly time.Time
