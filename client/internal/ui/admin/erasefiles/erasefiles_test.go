package erasefiles

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

type harness = desktest.Harness[*section.View]

var sampleFile = protocol.ErasableFile{
	Hash:     "new",
	Name:     "Bảng lương tháng 11.xlsx",
	At:       desktest.SampleMeetingStartTime,
	Meetings: []string{"Phiên họp thường kỳ tháng 11"},
	Places:   2,
}

var suite = desktest.Suite[*section.View](func(f *desktest.Fake) (*section.View, *pane.Host) {
	at := desktest.SampleMeetingStartTime
	h := desktest.NewHost(f)
	f.Units = admin.OrgView{Me: roster.Actor{Person: "lan"}, Room: roster.State{People: map[roster.PersonID]roster.Person{
		"lan": {ID: "lan", Name: "Đỗ Thị Lan", Admin: true}, "ha": {ID: "ha", Name: "Lê Thu Hà"}}}}
	f.ErasableFiles.Files = []protocol.ErasableFile{sampleFile}

	f.Erasures = protocol.Erasures{BackupsListed: true, Erasures: []protocol.Erasure{
		{Hash: "theirs", Reason: "Tệp có thông tin cá nhân", Places: 3, State: protocol.ErasureWaiting, RequestedBy: "ha", RequestedAt: at},
		{
			Hash:        "mine",
			Name:        "Dự thảo.docx",
			Reason:      "Tải nhầm",
			Places:      1,
			State:       protocol.ErasureWaiting,
			RequestedBy: "lan",
			RequestedAt: at,
		},
		{
			Hash:        "done",
			Name:        "Hồ sơ cán bộ.pdf",
			Reason:      "Tải nhầm",
			State:       protocol.ErasureErased,
			RequestedBy: "lan",
			ApprovedBy:  "ha",
			RequestedAt: at,
			Backups: []protocol.Backup{
				{Name: "room-4tq/20261124-013000.json", Created: at.Add(-time.Hour)},
				{Name: "room-4tq/20261123-013000.json", Created: at.AddDate(0, 0, -1)},
			},
		},
	}}

	view := New(h, f)
	view.Push(h, i18n.T("erase.title"))
	return view, h
})

func run(t *testing.T, test func(harness, *desktest.Fake)) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), desktest.WideWindowSize, func(b harness) { test(b, b.Fake) })
}

func TestErasingNeedsAReasonAndShowsTheResult(t *testing.T) {
	run(t, func(b harness, f *desktest.Fake) {
		b.PressButton(i18n.T("erase.choose"))
		b.TapCard(sampleFile.Name)
		b.PressButton(i18n.T("erase.continue"))
		if slices.Contains(desktest.ButtonLabels(b.Canvas), i18n.T("erase.yes")) || !b.ShowsText(i18n.T("erase.places", 2)) {
			t.Fatalf("no reason is needed, or the other place is not mentioned: %q", f.RecordedCalls)
		}

		b.TextFieldAt(0).SetText("Nhầm")
		b.PressButton(i18n.T("erase.continue"))
		b.PressButton(i18n.T("erase.yes"))
		f.PendingCallbacks[0](device.NewError(protocol.CodeUsedElsewhere))
		if !b.ShowsText(i18n.Refusal(protocol.CodeUsedElsewhere)) {
			t.Error("the refusal is not shown")
		}

		b.PressButton(i18n.T("erase.continue"))
		b.PressButton(i18n.T("erase.yes"))
		f.Erasures = protocol.Erasures{Erasures: []protocol.Erasure{{Hash: "new", Name: sampleFile.Name, State: protocol.ErasureErased}}}
		f.PendingCallbacks[1](nil)

		const erase = "PUT /v1/erasures/new {Reason:Nhầm Places:2}"
		if !slices.Equal(f.RecordedCalls, []string{erase, erase}) || !b.ShowsText(i18n.T("erase.backups_unknown")) {
			t.Errorf("calls: %q, or the result is not shown", f.RecordedCalls)
		}

		b.Host.Back()
		if !b.ShowsText(i18n.T("erase.requester")) || b.Host.Stack.Depth() != 1 {
			t.Error("going back does not lead to the list")
		}
	})
}

func TestOnlyAnotherPersonsRequestCanBeApproved(t *testing.T) {
	run(t, func(b harness, f *desktest.Fake) {
		b.PressCell("Dự thảo.docx", 0)
		if slices.Contains(desktest.ButtonLabels(b.Canvas), i18n.T("erase.approve")) {
			t.Error("the requester is offered to approve")
		}

		b.PressButton(i18n.T("erase.withdraw"))
		b.Host.Back()
		b.TapCard(i18n.T("erase.hidden_name"))
		b.PressButton(i18n.T("erase.approve"))
		b.PressButton(i18n.T("erase.yes"))
		if want := []string{"DELETE /v1/erasures/mine", "POST /v1/erasures/theirs/approval"}; !slices.Equal(f.RecordedCalls, want) {
			t.Errorf("calls: %q, want %q", f.RecordedCalls, want)
		}
	})
}

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	fake := desktest.FakeWithDraftMeeting
	small := fyne.NewSize(1024, 768)
	phone := desktest.PhoneWindowSize
	vi := i18n.Vietnamese
	suite.TakeScreenshot(t, "erase-list", fake, small, vi, desktest.LightTheme, nil)
	suite.TakeScreenshot(t, "erase-choose-phone", fake, phone, vi, desktest.LightTheme, func(b harness) {
		uitest.TapText(b.Canvas, i18n.T("erase.choose"))
	})
	suite.TakeScreenshot(t, "erase-form", fake, small, vi, desktest.LightTheme, func(b harness) {
		(&pages{host: b.Host}).openForm(sampleFile)
	})
	suite.TakeScreenshot(t, "erase-backups-phone-dark", fake, phone, vi, desktest.DarkTheme, func(b harness) {
		b.UI.Register.Table.OnActivated("done")
	})
	suite.TakeScreenshot(t, "erase-waiting-en-200", fake, small, i18n.English, desktest.LargeTextTheme, func(b harness) {
		b.UI.Register.Table.OnActivated("theirs")
	})
}
