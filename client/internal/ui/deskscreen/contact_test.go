package deskscreen

import (
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// Contact details are shown in the form, autosaved and can be undone.
func TestPersonFormEditsContactDetails(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.r.contacts = map[meeting.PersonID]roster.Contact{"hung": {Mail: "hung@hailam.vn", Phone: "0912345678"}}
		b.s.openRoster()
		b.tapCard("Đỗ Văn Hưng")
		if !b.showsText("hung@hailam.vn") {
			t.Error("his page does not say how he is reached")
		}
		b.press(i18n.T("common.edit"))
		b.field(5).SetText("0987 654 321")
		b.press(i18n.T("common.done"))
		b.r.pending[0]("")
		b.s.Undo()
		b.r.pending[1]("")
		b.wantCalls("contact hung hung@hailam.vn|0987654321", "contact hung hung@hailam.vn|0912345678")
	})
}

func TestUnloadedContactIsNotOverwritten(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.r.code = "network"
		b.s.openRoster()
		b.tapCard("Đỗ Văn Hưng")
		b.press(i18n.T("common.edit"))
		if n := len(findAll[*input.TextField](b.c)); n != 4 {
			t.Errorf("%d fields", n)
		}
		b.field(1).SetText("Phó Giám đốc")
		b.press(i18n.T("common.done"))
		b.r.pending[0]("")
		b.wantCalls("set person hung Đỗ Văn Hưng|Phó Giám đốc|60|false")
	})
}
