package units

import (
	"maps"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
)

var office = official.Office{Level: official.Commune, Place: "Tân Minh", Chairman: "an"}

func TestSetupSavesOnlyWhatWasConfirmed(t *testing.T) {
	run(t, desktest.FakeWithUnits(), func(b harness) {
		b.UI.Office(nil).Push(b.Host, "")
		b.PressButton(i18n.T("setup.title"))
		b.TextFieldAt(0).SetText("Xã Tân Minh")
		b.OpenDropDown(i18n.T("setup.chairman"))
		b.PickOption("Nguyễn Văn An")
		b.PressButton(i18n.T("setup.propose"))
		if len(b.Fake.OrgChanges) > 0 || !b.ShowsText("TM. ỦY BAN NHÂN DÂN · CHỦ TỊCH · Nguyễn Văn An") {
			t.Errorf("the proposal is not shown, or is saved already: %+v", b.Fake.OrgChanges)
		}

		b.PressButton(i18n.T("setup.confirm"))
		answer(b, office.Propose(b.Fake.Units.Room.Org), nil)
		if b.Host.Stack.Depth() != 2 {
			t.Error("the form or the proposal stays open")
		}
	})
}

func TestEditingADefault(t *testing.T) {
	f := desktest.FakeWithUnits()
	structure := &f.Units.Room.Org
	*structure = org.Apply(*structure, office.Propose(*structure))

	run(t, f, func(b harness) {
		b.UI.Issuing().Push(b.Host, "")
		desktest.FindAll[*table.Table](b.Canvas)[0].OnActivated("notice committee")
		b.OpenDropDown(i18n.T("issuer.signer"))
		b.PickOption("Ngô Thị Hạnh")
		b.PressButton(i18n.T("common.save"))
		if len(f.OrgChanges) > 0 {
			t.Fatal("a signer was saved without a title")
		}

		b.TextFieldAt(1).SetText("Ủy ban nhân dân")
		b.TextFieldAt(3).SetText("Phó Chủ tịch")
		for range 3 {
			b.PressButton(i18n.T("issuer.remove_recipient"))
		}

		b.OpenDropDown(i18n.T("issuer.add_recipient"))
		b.PickOption("Phòng Kinh tế")
		b.TextFieldAt(4).SetText("để thực hiện")
		b.PressButton(i18n.T("common.save"))
		want := structure.Bodies["committee"]
		want.Documents = maps.Clone(want.Documents)

		want.Documents["notice"] = org.Issuing{
			Issuer:     "commune",
			Symbol:     "TB-UBND",
			Signer:     "hanh",
			Recipients: []org.Recipient{{Unit: "economy", Note: "để thực hiện"}},
			Capacity:   []org.CapacityLine{{Authority: org.OnBehalfOf, Title: "Ủy ban nhân dân"}, {Title: "Phó Chủ tịch"}},
		}

		answer(b, org.Change{Bodies: []org.Body{want}}, nil)
	})
}

func TestEditingALetterhead(t *testing.T) {
	run(t, desktest.FakeWithUnits(), func(b harness) {
		b.UI.openUnit("economy")
		b.PressButton(i18n.T("letterhead.title"))
		b.TextFieldAt(0).SetText("UBND xã Tân Minh")
		b.TextFieldAt(2).SetText("Phòng Kinh tế")
		b.TextFieldAt(4).SetText("Tân Minh")
		b.PressButton(i18n.T("common.save"))
		want := b.Fake.Units.Room.Org.Units["economy"]
		want.Letterhead = org.Letterhead{Superior: []string{"UBND xã Tân Minh"}, Name: []string{"Phòng Kinh tế"}, Place: "Tân Minh"}
		answer(b, org.Change{Units: []org.Unit{want}}, nil)
	})
}

func TestNewSignerDoesNotInheritTheTitle(t *testing.T) {
	f := desktest.FakeWithUnits()
	f.Units.Room.Org = org.Apply(f.Units.Room.Org, office.Propose(f.Units.Room.Org))
	run(t, f, func(b harness) {
		b.UI.OpenIssuing("")
		b.TapCard(official.Resolution.Title())
		b.OpenDropDown(i18n.T("issuer.signer"))
		b.PickOption("Ngô Thị Hạnh")
		b.PressButton(i18n.T("common.save"))
		if len(f.OrgChanges) > 0 {
			t.Error("she was saved as the Chairman")
		}
	})
}

func TestRepeatedSetupWarnsOfReplacedDefaultsAndMissingSigners(t *testing.T) {
	f := desktest.FakeWithUnits()
	f.Units.Room.Org = org.Apply(f.Units.Room.Org, office.Propose(f.Units.Room.Org))
	run(t, f, func(b harness) {
		b.UI.OpenIssuing("")
		b.PressButton(i18n.T("setup.again"))
		b.TextFieldAt(0).SetText("Tân Minh")
		b.PressButton(i18n.T("setup.propose"))
		if !b.ShowsText(i18n.T("setup.replaces")) || !b.ShowsText(i18n.T("setup.council_chairman")+", "+i18n.T("setup.head_of_office")) {
			t.Error("a warning is missing")
		}
	})
}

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

func TestSymbolAndCapacityFollowTheIssuer(t *testing.T) {
	f := desktest.FakeWithUnits()
	office := office
	structure := &f.Units.Room.Org
	office.HeadOfOffice = "hanh"
	*structure = org.Apply(*structure, office.Propose(*structure))

	run(t, f, func(b harness) {
		b.UI.Issuing().Push(b.Host, "")
		desktest.FindAll[*table.Table](b.Canvas)[0].OnActivated("opinions committee")
		b.OpenDropDown(i18n.T("issuer.issuer"))
		b.PickOption("UBND xã Tân Minh")
		b.PressButton(i18n.T("common.save"))
		if got := f.OrgChanges[0].Bodies[0].Documents["opinions"]; got.Symbol != "BC-UBND" || got.Capacity[0].String() != "TL. CHỦ TỊCH" {
			t.Errorf("saved %+v", got)
		}
	})
}

func TestSetupTakesTheLevelFromTheName(t *testing.T) {
	run(t, desktest.FakeWithUnits(), func(b harness) {
		b.UI.OpenSetup()
		b.TextFieldAt(0).SetText("phường An Hòa")
		b.PressButton(i18n.T("setup.propose"))
		b.PressButton(i18n.T("setup.confirm"))
		answer(b, official.Office{Level: official.Ward, Place: "An Hòa"}.Propose(b.Fake.Units.Room.Org), nil)
	})
}
