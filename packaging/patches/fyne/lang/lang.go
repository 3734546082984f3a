//go:build go1.22

// Package lang replaces Fyne's lang package in the web client. Fyne's version uses templates, which look up methods by
// name at run time and so force the linker to keep every exported method of the program. This version only looks up
// texts, which is all that Fyne's widgets and ours need.
package lang

import (
	"encoding/json"
	"strings"
	"sync"

	"github.com/jeandeaual/go-locale"

	"fyne.io/fyne/v2"
)

// L and X are short aliases of Localize and LocalizeKey, as in Fyne's lang package.
var (
	L = Localize
	X = LocalizeKey
)

var (
	mu               sync.RWMutex
	translationByKey = map[string]string{} // by key; the latest addition wins
)

// Localize returns the translation of an English text, or the text itself if there is none. Template data is ignored.
func Localize(in string, _ ...any) string { return LocalizeKey(in, in) }

// LocalizeKey returns the text for a key, or fallback if there is none.
func LocalizeKey(key, fallback string, _ ...any) string {
	mu.RLock()
	defer mu.RUnlock()
	if text, ok := translationByKey[key]; ok {
		return text
	}
	return fallback
}

// AddTranslationsForLocale adds the translations in data, a JSON object. Each one replaces any existing translation
// that has the same key. The locale is ignored, because the client uses one language at a time. The function fails only
// on invalid JSON.
func AddTranslationsForLocale(data []byte, _ fyne.Locale) error {
	more := map[string]string{}
	if err := json.Unmarshal(data, &more); err != nil {
		return err
	}

	mu.Lock()
	defer mu.Unlock()

	for key, text := range more {
		translationByKey[key] = text
	}

	return nil
}

// SystemLocale returns the browser's preferred language, such as "vi", "en-US" or "zh-CN-Hans", or "en" if it is
// unknown.
func SystemLocale() fyne.Locale {
	tag, err := locale.GetLocale()
	if err != nil || len(tag) < 2 {
		return "en"
	}
	return localeFromTag(tag)
}

// localeFromTag converts a BCP 47 tag to Fyne's order: language, region, script.
func localeFromTag(tag string) fyne.Locale {
	parts := strings.FieldsFunc(tag, func(r rune) bool { return r == '-' || r == '_' })
	if len(parts) == 0 {
		return "en"
	}

	out, script := strings.ToLower(parts[0]), ""
	for _, p := range parts[1:] {
		switch {
		case len(p) == 1: // the rest is an extension
			return fyne.Locale(out + script)
		case len(p) == 4 && script == "" && p[0] > '9':
			script = "-" + strings.ToUpper(p[:1]) + strings.ToLower(p[1:])
		case out == strings.ToLower(parts[0]) && (len(p) == 2 || len(p) == 3 && p[0] <= '9'):
			out += "-" + strings.ToUpper(p)
		}
	}

	if out == strings.ToLower(parts[0]) { // Fyne omits the script if there is no region
		script = ""
	}

	return fyne.Locale(out + script)
}
