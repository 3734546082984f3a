package doctor

import "golang.org/x/sys/windows"

// systemLocale returns the user's preferred Windows display language.
func systemLocale() string {
	all, err := windows.GetUserPreferredUILanguages(windows.MUI_LANGUAGE_NAME)
	if err != nil || len(all) == 0 {
		return ""
	}
	return all[0]
}
