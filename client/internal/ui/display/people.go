package display

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/input"
)

// PersonOptions returns a menu option for each person.
func PersonOptions(people []device.PersonRow) []input.MenuOption {
	options := make([]input.MenuOption, len(people))
	for i, p := range people {
		options[i] = input.MenuOption{Label: p.Name, Detail: p.FullPosition()}
	}
	return options
}
