package deskui

import (
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/roster"
)

// SectorLabel returns the name of a sector.
func SectorLabel(sector roster.Sector) string {
	if sector == roster.NoSector {
		return i18n.T("units.not_chosen")
	}
	return i18n.T("precedence.sector." + string(sector))
}

// NewSectorDropDown creates the choice of a person's sector. One that is confirmed can only be replaced.
func NewSectorDropDown(selected roster.Sector) *IDDropDown[roster.Sector] {
	sectors := roster.Sectors()
	if selected == roster.NoSector {
		sectors = append([]roster.Sector{roster.NoSector}, sectors...)
	}

	return NewIDDropDown(i18n.T("precedence.sector"), sectors, selected, func(sector roster.Sector) input.MenuOption {
		return input.MenuOption{Label: SectorLabel(sector)}
	})
}
