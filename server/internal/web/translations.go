package web

import (
	"encoding/json"
	"fmt"
	"math"
	"sync"
	"time"

	"golang.org/x/text/language"

	"phonghop/assets/translations"
)

// translator holds the UI texts in all supported languages.
type translator struct {
	matcher language.Matcher
	tables  []map[string]string // in the order of the matcher's languages
}

// loadTranslator loads the translations once for all rooms.
var loadTranslator = sync.OnceValues(func() (*translator, error) {
	w := &translator{matcher: language.NewMatcher([]language.Tag{language.Vietnamese, language.English})}
	for _, file := range [][]byte{translations.Vietnamese, translations.English} {
		var table map[string]string
		if err := json.Unmarshal(file, &table); err != nil {
			return nil, fmt.Errorf("translations: %w", err)
		}
		w.tables = append(w.tables, table)
	}
	return w, nil
})

// table returns the texts that best match an Accept-Language header. The default is Vietnamese.
func (w *translator) table(accept string) map[string]string { return w.tables[w.index(accept)] }

func (w *translator) index(accept string) int {
	if len(accept) > 200 {
		accept = ""
	}
	_, index := language.MatchStrings(w.matcher, accept)
	return index
}

// language returns the best matching language: "vi" or "en".
func (w *translator) language(accept string) string { return [...]string{"vi", "en"}[w.index(accept)] }

// refusalText returns the user-facing explanation of a refusal code.
func (w *translator) refusalText(accept, code string) string {
	t := w.table(accept)
	if text, ok := t["refusal."+code]; ok {
		return text
	}
	return t["refusal.other"]
}

// wholeSeconds rounds up, so that a client never retries too early.
func wholeSeconds(d time.Duration) int { return int(math.Ceil(d.Seconds())) }
