package units

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
)

func TestSetupSuggestsASignerOnlyIfOnePersonHasTheTitle(t *testing.T) {
	people := []device.PersonRow{
		{ID: "vice", Position: "Phó Chủ tịch UBND xã"},
		{ID: "head", Position: "Phó Bí thư, Chủ tịch", Unit: "UBND xã"},
		{ID: "deputy", Position: "Phó Chánh Văn phòng"},
		{ID: "a", Position: "Chủ tịch HĐND"},
		{ID: "b", Position: "CT HĐND xã"},
	}

	for i, want := range []meeting.PersonID{"head", "", ""} {
		if got := onlyHolder(people, setupSigners[i].title); got != want {
			t.Errorf("%s: %q, want %q", setupSigners[i].labelKey, got, want)
		}
	}
}
