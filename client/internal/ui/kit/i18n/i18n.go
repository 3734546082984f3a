// Package i18n translates and formats UI text in the selected language, Vietnamese (the default) or English.
//
// The language can change at any time, so code that displays text should register with OnLanguageChange and rebuild.
// All functions are safe for concurrent use.
package i18n

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"phonghop/assets/translations"
	"phonghop/client/internal/core/device"
)

// Language is a UI language, identified by its ISO 639-1 code.
type Language string

// Supported languages. The zero value means Vietnamese.
const (
	Vietnamese Language = "vi"
	English    Language = "en"
)

// translationsByLanguage maps each language to a function that loads its translations on first use. Most users need
// only one language, so loading on demand makes the browser client start faster.
var translationsByLanguage = map[Language]func() map[string]string{
	Vietnamese: sync.OnceValue(func() map[string]string { return parseTranslationFile(translations.Vietnamese) }),
	English:    sync.OnceValue(func() map[string]string { return parseTranslationFile(translations.English) }),
}

// parseTranslationFile decodes an embedded translation file. It panics if the file is invalid. The tests check that
// the embedded files are valid.
func parseTranslationFile(file []byte) map[string]string {
	var table map[string]string
	if err := json.Unmarshal(file, &table); err != nil {
		panic("i18n: embedded translations: " + err.Error())
	}
	return table
}

var state = struct {
	sync.RWMutex
	language  Language
	listeners []*func()
}{language: Vietnamese}

// ParseLanguage returns the language for a code or locale ("vi", "en", "en-US", "vi_VN.UTF-8"). The default is
// Vietnamese.
func ParseLanguage(code string) Language {
	if strings.HasPrefix(strings.ToLower(code), string(English)) {
		return English
	}
	return Vietnamese
}

// CurrentLanguage returns the selected language.
func CurrentLanguage() Language {
	state.RLock()
	defer state.RUnlock()
	return state.language
}

// SetLanguage changes the language and calls the listeners in registration order on the calling goroutine, which
// should be the main one. It does not call them if the language is unchanged.
func SetLanguage(l Language) {
	if l != English {
		l = Vietnamese
	}

	state.Lock()
	same := state.language == l
	state.language = l
	listeners := slices.Clone(state.listeners)
	state.Unlock()

	if same {
		return
	}

	for _, f := range listeners {
		(*f)()
	}
}

// OnLanguageChange calls f after each change of language until cancel is called.
func OnLanguageChange(f func()) (cancel func()) {
	entry := &f
	state.Lock()
	defer state.Unlock()

	state.listeners = append(state.listeners, entry)
	return func() {
		state.Lock()
		defer state.Unlock()
		state.listeners = slices.DeleteFunc(state.listeners, func(e *func()) bool { return e == entry })
	}
}

// T returns the translation of key, with {0}, {1}, ... replaced by values. An unknown key is returned unchanged so
// that it gets noticed; a test checks for missing keys.
func T(key string, values ...any) string {
	text, ok := lookupTranslation(key)
	if !ok {
		return key
	}
	return substitutePlaceholders(text, values)
}

// N is like T for texts with a plural form. It uses key+".one" if n is 1 and key+".other" otherwise. The placeholder
// {0} is replaced by n, and {1}, {2}, ... are replaced by values.
func N(key string, n int, values ...any) string {
	form := key + ".other"
	if n == 1 {
		form = key + ".one"
	}

	text, ok := lookupTranslation(form)
	if !ok {
		return key
	}

	return substitutePlaceholders(text, append([]any{FormatNumber(n)}, values...))
}

// HasTranslation reports whether key has a translation. Use it for keys built from data, such as codes from a newer
// server.
func HasTranslation(key string) bool {
	_, ok := lookupTranslation(key)
	return ok
}

// Refusal returns the user message for the error code in a view model or notice, or a generic message for an unknown
// code.
func Refusal(code string) string {
	if key := "refusal." + code; HasTranslation(key) {
		return T(key)
	}
	return T("refusal.other")
}

// ErrorMessage returns the user message for an error of the device or a feature service. Other errors get the generic
// message.
func ErrorMessage(err error) string { return Refusal(device.ErrorCode(err)) }

func lookupTranslation(key string) (string, bool) {
	text, ok := translationsByLanguage[CurrentLanguage()]()[key]
	return text, ok
}

// substitutePlaceholders replaces placeholders in a single pass, so a value that contains "{0}" is left as it is.
func substitutePlaceholders(text string, values []any) string {
	if len(values) == 0 || !strings.Contains(text, "{") {
		return text
	}

	var b strings.Builder
	for {
		open := strings.IndexByte(text, '{')
		if open < 0 {
			break
		}

		length := strings.IndexByte(text[open:], '}')
		if length < 0 {
			break
		}

		b.WriteString(text[:open])
		placeholder := text[open : open+length+1]
		if i, err := strconv.Atoi(placeholder[1:length]); err == nil && i >= 0 && i < len(values) {
			fmt.Fprint(&b, values[i])
		} else {
			b.WriteString(placeholder)
		}

		text = text[open+length+1:]
	}

	b.WriteString(text)
	return b.String()
}
