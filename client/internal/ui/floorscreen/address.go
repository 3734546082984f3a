package floorscreen

import (
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// addressedName returns a person's name with the form of address, such as "đồng chí Lê Đức Thắng".
func addressedName(form meeting.FormOfAddress, name string) string {
	switch form {
	case meeting.SirMadam:
		return i18n.T("address.sir_madam", name)
	case meeting.Deputy:
		return i18n.T("address.deputy", name)
	default:
		return i18n.T("address.comrade", name)
	}
}
