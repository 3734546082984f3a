package attendancescreen

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

func fakeWithRecusal() *screentest.Fake {
	f := screentest.SignedInFake()
	an := rollcall.RecusalRow{PersonRow: device.PersonRow{ID: "an", Name: "Trần Thị An"}, Reason: "Có người thân dự thầu"}
	f.RecusalItems = []rollcall.RecusalItem{{ID: "i2", Number: "2", Title: "Chọn nhà thầu", People: []rollcall.RecusalRow{an}}}
	return f
}

func openRecusals(s *screentest.Harness) {
	s.OpenAgenda("m")
	s.TapInMenu(i18n.T("recusal.title"))
}

func TestRecusalNeedsAReasonAndCanBeWithdrawn(t *testing.T) {
	f := fakeWithRecusal()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	openRecusals(s)
	f.RecordedCommands = nil
	s.Tap(i18n.T("recusal.declare"))
	s.ExpectCommands()
	s.TopView().(*recusalsPage).reason.SetText("Có góp vốn")
	s.Tap(i18n.T("recusal.declare"))
	s.Tap(i18n.T("recusal.withdraw"))
	s.ExpectCommands(
		meeting.DeclareRecusal{Item: "i2", Person: "an", Reason: "Có góp vốn"},
		meeting.WithdrawRecusal{Item: "i2", Person: "an"},
	)
}
