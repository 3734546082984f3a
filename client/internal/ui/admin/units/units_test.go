package units

import (
	"fmt"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

type harness = desktest.Harness[*Pages]

var suite = desktest.Suite[*Pages](func(f *desktest.Fake) (*Pages, *pane.Host) {
	if f.Units.Me.Person == "" {
		f.Units = desktest.FakeWithUnits().Units
	}

	host := desktest.NewHost(f)
	host.Save = func(name string, _ []byte, _ func(error)) { f.RecordedCalls = append(f.RecordedCalls, "save "+name) }
	return New(host, f, Links{
		PickWorkbook: func(onChosen func([]desk.File)) { onChosen([]desk.File{{}}) },
		AddPeople: func(p []protocol.CreatePersonRequest) {
			f.RecordedCalls = append(f.RecordedCalls, fmt.Sprint("add ", len(p)))
		},
	}), host
})

func asUnitAdmin() *desktest.Fake {
	f := desktest.FakeWithUnits()
	f.Units.Me.Person = "hanh"
	return f
}

func run(t *testing.T, f *desktest.Fake, test func(harness)) {
	suite.RunWithFake(t, f, desktest.WideWindowSize, func(b harness) {
		b.UI.Tree().Push(b.Host, i18n.T("units.title"))
		test(b)
	})
}

// answer checks the last change, and answers its request.
func answer(b harness, want org.Change, err error) {
	b.T.Helper()
	if diff := cmp.Diff(want, b.Fake.OrgChanges[len(b.Fake.OrgChanges)-1]); diff != "" {
		b.T.Error(diff)
	}
	b.Fake.PendingCallbacks[len(b.Fake.PendingCallbacks)-1](err)
}

func TestDeletingAUnitInUseShowsWhy(t *testing.T) {
	run(t, desktest.FakeWithUnits(), func(b harness) {
		b.PressCell("Phòng Kinh tế", 0)
		b.PressButton(i18n.T("common.edit"))
		b.PressButton(i18n.T("common.delete"))
		b.PressButton(i18n.T("common.delete"))
		answer(b, org.Change{RemovedUnits: []org.UnitID{"economy"}}, device.NewError("org_in_use"))
		if !b.ShowsText("Không xóa được") {
			t.Error("no error is shown")
		}

		b.TapIconButton(i18n.T("units.dissolved"))
		b.PressButton(i18n.T("common.save"))
		answer(
			b,
			org.Change{
				Units: []org.Unit{
					{ID: "economy", Parent: "commune", Name: "Phòng Kinh tế", Admins: []org.PersonID{"hanh"}, Dissolved: true},
				},
			},
			nil,
		)
	})
}

func TestEditingAPositionKeepsAnOldFirstDay(t *testing.T) {
	run(t, desktest.FakeWithUnits(), func(b harness) {
		b.PressCell("Phòng Kinh tế", 0)
		b.PressCell("Nguyễn Văn An", 0)
		b.TextFieldAt(2).SetText("31/5/25")
		b.PressButton(i18n.T("common.save"))

		old := org.Position{
			Person: "an",
			Unit:   "economy",
			Title:  "Trưởng phòng",
			Period: org.Period{From: "1998-03-02", Until: "2025-06-30"},
		}

		want := old
		want.Until = "2025-05-31"
		answer(b, org.Change{RemovedPositions: []org.Position{old}, Positions: []org.Position{want}}, nil)
	})
}

func TestUnitAdministratorSeesOnlyOwnUnits(t *testing.T) {
	run(t, asUnitAdmin(), func(b harness) {
		if b.ShowsText("Văn phòng") || b.ShowsText(i18n.T("units.add")) || !b.ShowsText("Tổ Địa chính") {
			t.Errorf("buttons: %v", desktest.ButtonLabels(b.Canvas))
		}

		b.PressCell("Phòng Kinh tế", 0)
		b.PressCell("Đỗ Văn Em", 0)
		b.TextFieldAt(0).SetText("Phó phòng")
		b.PressButton(i18n.T("accounts.unlock"))
		b.AssertCalls("PUT /v1/people/em/lock {}")
		b.Fake.PendingCallbacks[0](nil)
		synctest.Wait()
		if !b.ShowsText(i18n.T("accounts.title")) || b.ShowsText(i18n.T("accounts.unlock")) {
			t.Error("the form closed without saving its input")
		}
	})
}

func TestNewMemberStartsAfterTheLastTerm(t *testing.T) {
	run(t, desktest.FakeWithUnits(), func(b harness) {
		b.UI.Bodies().Push(b.Host, "")
		b.TapCard("Ủy ban nhân dân xã")
		b.PressButton(i18n.T("bodies.add_members"))
		b.TickRows("Ngô Thị Hạnh", "Vũ Thị Chi")
		b.PressButton(i18n.T("common.done"))
		want := desktest.FakeWithUnits().Units.Room.Org.Bodies["committee"]
		want.Members = append(want.Members,
			org.Membership{Person: "hanh", Period: org.Period{From: "2031-07-01"}},
			org.Membership{Person: "chi", Period: org.Period{From: b.Fake.Units.Me.Today}},
		)
		answer(b, org.Change{Bodies: []org.Body{want}}, nil)
	})
}

func TestUnitAnswersAnInvitationAndFiltersItsCalendar(t *testing.T) {
	f := asUnitAdmin()
	f.Units.UnitInvitations = 1
	run(t, f, func(b harness) {
		b.UI.OpenInvitation()
		b.TickRows("Vũ Thị Chi")
		b.PressButton(i18n.T("common.done"))
		f.PendingCallbacks[0](nil)
		if b.ShowsText(i18n.T("units.not_named")) || !b.ShowsText("Giao ban phòng") {
			t.Error("the answer or the list is not shown")
		}

		b.OpenDropDown(i18n.T("bodies.title"))
		b.PickOption("Ủy ban nhân dân xã")
		if b.ShowsText("Giao ban phòng") {
			t.Error("the filter has no effect")
		}

		b.OpenDropDown(i18n.T("units.role"))
		b.PickOption(i18n.T("units.hosts"))
		b.AssertCalls(
			`meetings of economy as ""`,
			"POST /v1/meetings/next/commands NameAttendees{Unit:economy People:[chi]}",
			`meetings of economy as "hosts"`,
		)
	})
}

func fakeWithPreview(newPeople int) *desktest.Fake {
	f := desktest.FakeWithUnits()
	f.ImportPreview.Rows = []protocol.ImportRow{{Number: 2, Person: roster.Person{Name: "Nguyễn Văn An", Position: "Chủ tịch"}},
		{Number: 3, Person: roster.Person{Name: "Vũ Thị Chi", Unit: "Trạm Y tế"}, Error: "ambiguous_person"}}
	for i := range newPeople {
		f.ImportPreview.Rows = append(f.ImportPreview.Rows, protocol.ImportRow{
			Number:    4 + i,
			NewPerson: true,
			Person:    roster.Person{ID: roster.PersonID(fmt.Sprint(i)), Name: "Lê Thị Hoa", Position: "Y sĩ", Unit: "Trạm Y tế"},
		})
	}

	return f
}

func TestImportAddsPeopleInBatches(t *testing.T) {
	run(t, fakeWithPreview(protocol.MaxPINHandouts+1), func(b harness) {
		b.PressButton(i18n.T("units.import"))
		b.AssertCalls()
		b.PressButton(i18n.N("units.import_rows", protocol.MaxPINHandouts+1))
		b.PressButton(i18n.N("units.import_more", 1))
		b.PressButton(i18n.T("units.export"))
		b.AssertCalls("apply import", "add 500", "add 1", "save don-vi-va-nhan-su.xlsx")
	})
}

var pages = map[string]func(harness){
	"tree": func(b harness) { b.UI.Tree().Push(b.Host, i18n.T("units.title")) },
	"unit": func(b harness) { b.UI.openUnit("economy") },
	"position": func(b harness) {
		b.UI.openUnit("economy")
		b.PressCell("Ngô Thị Hạnh", 0)
	},
	"body": func(b harness) { b.UI.openBody("committee") },
	"bodyform": func(b harness) {
		b.UI.editBody(org.Body{ID: "committee", Name: "Ủy ban", Unit: "office", Rules: []string{"r"}})
	},
	"setup": func(b harness) { b.UI.OpenSetup() },
	"default": func(b harness) {
		b.UI.editDefault(
			b.Fake.Units.Room,
			org.Body{Documents: map[org.DocumentKind]org.Issuing{"notice": {Recipients: []org.Recipient{{Body: "committee"}}}}},
			"notice",
		)
	},
	"calendar": func(b harness) { b.UI.openCalendar("economy", false) },
	"preview":  func(b harness) { b.UI.openPreview(fakeWithPreview(2).ImportPreview) },
}

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	for _, name := range []string{"tree", "unit", "calendar", "preview"} {
		suite.TakeScreenshot(t, name, desktest.FakeWithUnits, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, pages[name])
	}

	suite.TakeScreenshot(
		t, "body-phone-en-dark", desktest.FakeWithUnits, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme,
		pages["body"],
	)

	suite.TakeScreenshot(
		t,
		"body-form-200",
		desktest.FakeWithUnits,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LargeTextTheme,
		pages["bodyform"],
	)

	suite.TakeScreenshot(
		t,
		"position",
		desktest.FakeWithUnits,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		pages["position"],
	)
}

func TestPagesFitSmallPhone(t *testing.T) { suite.AssertFitsPhone(t, pages) }
