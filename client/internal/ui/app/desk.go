//go:build !no_desk

package app

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/admin/adminscreen"
	_ "phonghop/client/internal/ui/desk/consultation"  // for its route
	_ "phonghop/client/internal/ui/office/statsscreen" // for its route
	"phonghop/client/internal/ui/shell"
)

// AdministrationSections implements shell.Router.
func (*App) AdministrationSections(user agenda.MeetingsView) []shell.Section {
	return adminscreen.Sections(user)
}
