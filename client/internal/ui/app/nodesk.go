//go:build no_desk

package app

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/shell"
)

// AdministrationSections implements shell.Router. The program for members has none.
func (*App) AdministrationSections(agenda.MeetingsView) []shell.Section { return nil }
