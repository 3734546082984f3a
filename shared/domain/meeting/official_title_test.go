package meeting

import "testing"

func TestAdoptedTitle(t *testing.T) {
	for draft, want := range map[string]string{
		"Dự thảo nghị quyết":                "",
		"DỰ THẢO  NGHỊ QUYẾT":               "",
		"Dự thảo":                           "",
		"dự thảo đề án vị trí việc làm":     "Đề án vị trí việc làm",
		"Nghị quyết về dự toán":             "Nghị quyết về dự toán",
		"Dự thảo Nghị quyết về phí, lệ phí": "Nghị quyết về phí, lệ phí",
	} {
		if got := adoptedTitle(draft); got != want {
			t.Errorf("adoptedTitle(%q) = %q, want %q", draft, got, want)
		}
	}
}
