package meetingform

import (
	"testing"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

func TestChoosingABodyProposesItsUnit(t *testing.T) {
	open := func(b harness) *meetingFields {
		x := newMeetingFields(b.UI.forms, "new", desk.MeetingForm{})
		x.form.Open("", i18n.T("desk.create"), x.objects()...)
		return x
	}

	suite.RunWithFake(t, desktest.FakeWithUnits(), desktest.WideWindowSize, func(b harness) {
		x := open(b)
		b.OpenDropDown(i18n.T("bodies.title"))
		b.PickOption("Ủy ban nhân dân xã")
		if m, _ := x.readFormValues(); m.Body != "committee" || m.HostUnit != "office" {
			t.Errorf("%+v", m)
		}
	})

	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		if open(b).organizerFields() != nil {
			t.Error("an office without units has additional fields")
		}
	})

	suite.TakeScreenshot(
		t,
		"details-with-body",
		desktest.FakeWithUnits,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.Open() },
	)
}

func TestOnlyTheUserRemovesTheBody(t *testing.T) {
	suite.RunWithFake(t, desktest.FakeWithUnits(), desktest.WideWindowSize, func(b harness) {
		base := desk.MeetingForm{Title: "Hội ý", Body: "committee"}
		x := newMeetingFields(b.UI.forms, "m", base)
		x.form.Open("", i18n.T("common.done"), x.objects()...)

		unlisted := desk.MeetingForm{Title: "Hội ý", Body: "created meanwhile"}
		x.applyRemoteChanges(base, unlisted)
		if got := x.readValidValues(unlisted).Body; got != unlisted.Body {
			t.Errorf("after a colleague's change, the body is %q", got)
		}

		x.applyRemoteChanges(desk.MeetingForm{}, base)
		b.OpenDropDown(i18n.T("bodies.title"))
		b.PickOption(i18n.T("bodies.none_meets"))
		if got := x.readValidValues(base).Body; got != "" {
			t.Errorf("after the user removed it, the body is %q", got)
		}
	})
}

func TestNewMeetingProposesTheCommittee(t *testing.T) {
	v := desktest.FakeWithUnits().Units
	v.Room.Org.Bodies = map[org.BodyID]org.Body{
		"council":   {ID: "council", IsCouncil: true},
		"committee": {ID: "committee", Unit: "office", IssuesForOtherMeetings: true},
	}
	if m := proposedOrganizers(v); m.Body != "committee" || m.HostUnit != "office" {
		t.Errorf("proposed %+v", m)
	}

	v.Me.Person = "hanh"
	if m := proposedOrganizers(v); m.Body != "" {
		t.Errorf("proposed %q to a unit's administrator", m.Body)
	}
}

func TestChoosingACouncilProposesItsKindAndFormOfAddress(t *testing.T) {
	f := desktest.FakeWithUnits()
	f.Units.Room.Org.Bodies = map[org.BodyID]org.Body{"council": {ID: "council", Name: "Hội đồng nhân dân xã", IsCouncil: true},
		"committee": {ID: "committee", Name: "Ủy ban nhân dân xã"}}

	suite.RunWithFake(t, f, desktest.WideWindowSize, func(b harness) {
		x := newMeetingFields(b.UI.forms, "new", desk.MeetingForm{})
		x.form.Open("", i18n.T("desk.create"), x.objects()...)
		b.OpenDropDown(i18n.T("bodies.title"))
		b.PickOption("Hội đồng nhân dân xã")
		if m := x.readValidValues(desk.MeetingForm{}); m.Kind != councilSessionKind || m.FormOfAddress != meeting.Deputy {
			t.Errorf("%+v", m)
		}

		b.OpenDropDown(i18n.T("bodies.title"))
		b.PickOption("Ủy ban nhân dân xã")
		if m := x.readValidValues(desk.MeetingForm{}); m.Kind != "" || m.FormOfAddress == meeting.Deputy {
			t.Errorf("after correcting the body: %+v", m)
		}
	})
}

func TestUnitAdministratorChoosesOnlyAmongOwnUnits(t *testing.T) {
	f := desktest.FakeWithUnits()
	f.Units.Me.Person = "hanh"
	suite.RunWithFake(t, f, desktest.WideWindowSize, func(b harness) {
		x := newMeetingFields(b.UI.forms, "new", desk.MeetingForm{})
		x.form.Open("", i18n.T("desk.create"), x.objects()...)
		if x.body.HasChoice() || x.hostUnit.Selected() != "economy" {
			t.Errorf("bodies are offered: %v; the host is %q", x.body.HasChoice(), x.hostUnit.Selected())
		}
		x.hostUnit.Select("office")
		if x.hostUnit.Selected() == "office" {
			t.Error("another unit is offered")
		}
	})
}
