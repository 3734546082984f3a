package office

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// profileSettings selects the Vietnamese locale, disables macros, blocks linked resources, and makes the
// export PDF/A-2b, which archives require (Circular 05/2025/TT-BNV).
var profileSettings = []struct{ path, name, value string }{
	{"/org.openoffice.Setup/L10N", "ooSetupSystemLocale", "vi-VN"},
	{"/org.openoffice.Office.Common/Security/Scripting", "BlockUntrustedRefererLinks", "true"},
	{"/org.openoffice.Office.Common/Security/Scripting", "DisableMacrosExecution", "true"},
	{"/org.openoffice.Office.Common/Security/Scripting", "MacroSecurityLevel", "3"},
	{"/org.openoffice.Office.Common/Misc", "FirstRun", "false"},
	{"/org.openoffice.Office.Common/Filter/PDF/Export", "SelectPdfVersion", "2"},
}

func writeProfile(dir string) error {
	var b strings.Builder
	b.WriteString(`<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry" xmlns:xs="http://www.w3.org/2001/XMLSchema" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
`)

	for _, s := range profileSettings {
		fmt.Fprintf(
			&b,
			`<item oor:path="%s"><prop oor:name="%s" oor:op="fuse"><value>%s</value></prop></item>`+"\n",
			s.path,
			s.name,
			s.value,
		)
	}

	b.WriteString("</oor:items>\n")
	return writeFile(filepath.Join(dir, "user", "registrymodifications.xcu"), []byte(b.String()))
}

func writeFile(path string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o600)
}
