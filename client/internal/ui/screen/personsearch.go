package screen

import (
	"phonghop/client/internal/core/device"
)

// personSearchText returns the text against which a search for a person is matched.
func personSearchText(p device.PersonRow) string { return p.Name + " " + p.Position + " " + p.Unit }
