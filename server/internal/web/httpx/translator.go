package httpx

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"sync"

	"golang.org/x/text/language"

	"phonghop/assets/translations"
)

// Translator holds the UI texts in all supported languages.
type Translator struct {
	matcher         language.Matcher
	textsByLanguage []map[string]string // in the order of the matcher's languages
}

// LoadTranslator loads the translations once for all rooms.
var LoadTranslator = sync.OnceValues(func() (*Translator, error) {
	t := &Translator{matcher: language.NewMatcher([]language.Tag{language.Vietnamese, language.English})}
	for _, file := range [][]byte{translations.Vietnamese, translations.English} {
		var table map[string]string
		if err := json.Unmarshal(file, &table); err != nil {
			return nil, fmt.Errorf("translations: %w", err)
		}
		t.textsByLanguage = append(t.textsByLanguage, table)
	}
	return t, nil
})

// TextsFor returns the texts that best match an Accept-Language header. The default is Vietnamese.
func (t *Translator) TextsFor(acceptLanguage string) map[string]string {
	return t.textsByLanguage[t.languageIndex(acceptLanguage)]
}

func (t *Translator) languageIndex(acceptLanguage string) int {
	if len(acceptLanguage) > 200 {
		acceptLanguage = ""
	}
	_, index := language.MatchStrings(t.matcher, acceptLanguage)
	return index
}

// Language returns the best matching language: "vi" or "en".
func (t *Translator) Language(acceptLanguage string) string {
	return [...]string{"vi", "en"}[t.languageIndex(acceptLanguage)]
}

// RefusalText returns the user-facing explanation of a refusal code.
func (t *Translator) RefusalText(acceptLanguage, code string) string {
	texts := t.TextsFor(acceptLanguage)
	if text, ok := texts["refusal."+code]; ok {
		return text
	}
	return texts["refusal.other"]
}

// FormatVietnamese returns the Vietnamese text for key, with values filled in.
func (t *Translator) FormatVietnamese(key string, values ...any) string {
	text, ok := t.textsByLanguage[0][key]
	if !ok {
		return key
	}

	pairs := make([]string, 0, 2*len(values))
	for i, v := range values {
		pairs = append(pairs, "{"+strconv.Itoa(i)+"}", fmt.Sprint(v))
	}

	return strings.NewReplacer(pairs...).Replace(text)
}
