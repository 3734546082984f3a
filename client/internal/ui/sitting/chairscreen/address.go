package chairscreen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

var honorificKeys = map[roster.Honorific]string{roster.Sir: "address.sir", roster.Madam: "address.madam", roster.Comrade: "address.comrade"}

// addressedName returns a person's name with the form of address, such as "đồng chí Lê Đức Thắng".
func addressedName(form meeting.FormOfAddress, p device.PersonRow) string {
	switch form {
	case meeting.SirMadam:
		if p.Honorific == roster.NoHonorific {
			return p.Name
		}
		return i18n.T(honorificKeys[p.Honorific], p.Name)
	case meeting.Deputy:
		return i18n.T("address.deputy", p.Name)
	default:
		return i18n.T("address.comrade", p.Name)
	}
}
