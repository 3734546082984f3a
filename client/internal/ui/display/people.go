package display

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/dropdown"
)

// PersonOptions returns a menu option for each person.
func PersonOptions(people []device.PersonRow) []dropdown.Option {
	options := make([]dropdown.Option, len(people))
	for i, p := range people {
		options[i] = dropdown.Option{Label: p.Name, Detail: p.FullPosition()}
	}
	return options
}
