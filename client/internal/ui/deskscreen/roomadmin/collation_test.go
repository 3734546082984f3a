package roomadmin

import (
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
)

func TestSortByGivenName(t *testing.T) {
	var people []device.PersonRow
	for _, n := range []string{"Trần Văn Đức", "Nguyễn Thị Ánh", "Lê An", "Phạm Văn Dũng", "Bùi Ân", "Nguyễn Văn Anh", "Nguyễn Thị Hoà", "Đỗ Thị Hòa", "Đinh Hóa", "", "Y"} {
		people = append(people, device.PersonRow{Name: n})
	}
	var got []string
	for _, p := range sortByGivenName(people) {
		got = append(got, p.Name)
	}
	want := []string{"", "Lê An", "Nguyễn Văn Anh", "Nguyễn Thị Ánh", "Bùi Ân", "Phạm Văn Dũng", "Trần Văn Đức"}
	if !slices.Equal(got[:len(want)], want) {
		t.Errorf("%q, want %q first", got, want)
	}
	if people[0].Name != "Trần Văn Đức" {
		t.Error("the input slice was modified")
	}
}
