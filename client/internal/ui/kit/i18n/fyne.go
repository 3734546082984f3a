package i18n

import (
	"encoding/json"
	"fmt"
	"strings"

	"fyne.io/fyne/v2/lang"
)

const fyneStringKeyPrefix = "fyne."

// InstallFyneTranslations translates Fyne's built-in strings (text field menus, file dialogs) into the current
// language. Fyne looks up strings only by the system locale, so the translations are registered under the system
// locale. Call it on the main goroutine at startup and after each language change.
func InstallFyneTranslations() error {
	strs := map[string]string{}
	for key, text := range translationsByLanguage[CurrentLanguage()]() {
		if name, ok := strings.CutPrefix(key, fyneStringKeyPrefix); ok {
			strs[name] = text
		}
	}

	data, err := json.Marshal(strs)
	if err != nil {
		return fmt.Errorf("i18n: cannot install Fyne translations: %w", err)
	}
	if err := lang.AddTranslationsForLocale(data, lang.SystemLocale()); err != nil {
		return fmt.Errorf("i18n: cannot install Fyne translations: %w", err)
	}

	return nil
}
