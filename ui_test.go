package phonghop_test

import (
	"os"
	"path/filepath"
	"testing"
)

const uiFolder = "client/internal/ui"

// areaPackages are the parts of the participant's UI. Only package app may import them, and connects them.
var areaPackages = []string{
	"agendascreen", "attendancescreen", "comparescreen", "homescreen", "minutesscreen", "projectorscreen", "readerscreen",
	"reportscreen", "requestscreen", "settingsscreen", "signinscreen", "speakscreen", "taskscreen",
}

func TestOnlyAppImportsAreasAndController(t *testing.T) {
	reserved := []string{module + "client/internal/controller", module + uiFolder + "/app"}
	for _, area := range areaPackages {
		if _, err := os.Stat(filepath.Join(uiFolder, area)); err != nil {
			t.Error(err)
		}
		reserved = append(reserved, module+uiFolder+"/"+area)
	}
	forEachPackage(t, func(t *testing.T, system string, p listedPackage) {
		for _, i := range p.Imports {
			if isUnderAny(i, reserved...) && !isUnder(p.ImportPath, module+uiFolder+"/app") {
				t.Errorf("%s, %s: imports %s; declare an interface or a callback, and connect it in package app", p.ImportPath, system, i)
			}
		}
	}, uiFolder)
}
