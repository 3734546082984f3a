package deskscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// "All" does not include guests, so the preview lists what each guest receives.
func TestPublishPreviewListsGuestAccess(t *testing.T) {
	view := completeView()
	withDesk(t, "m", view, func(b harness) {
		b.press(i18n.T("desk.publish"))
		if !b.showsText(i18n.T("desk.for_all")) || !b.showsText(i18n.T("desk.guest_sees_none")) {
			t.Error("a guest who is invited to nothing is promised something")
		}
		v := completeView()
		v.Items[1].Audience, v.Items[2].Audience = []meeting.PersonID{"bao"}, []meeting.PersonID{"bao"}
		b.r.view = v
		b.s.Refresh()
		if !b.showsText(i18n.T("desk.guest_sees", "2, 3")) || b.showsText(i18n.T("desk.guest_sees_none")) {
			t.Error("the items a guest is invited to are not told")
		}
	})
}

func TestChecksOpenTheChooser(t *testing.T) {
	view := draftView()
	view.Checks = append(view.Checks, admin.PublishCheck{Key: "desk.lacking_invitation", N: 1})
	withDesk(t, "m", view, func(b harness) {
		b.tapCard(i18n.N("desk.lacking_audience", 1))
		b.tapCard("Trần Anh Tuấn")
		b.press(i18n.T("common.done"))
		b.tapCard(i18n.N("desk.lacking_invitation", 1))
		b.tapCard("Quy hoạch khu đô thị ven sông")
		b.tapCard("Nguyễn Quốc Bảo")
		b.press(i18n.T("common.done"))
		b.wantCalls("audience i5: true [tuan lan]", "audience i3: false [bao]")
	})
}

func TestAudienceIsVisibleWithoutScrolling(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.press(i18n.T("desk.add_item"))
		for _, x := range findAll[*widget.Card](b.c) {
			if x.Data().Title == i18n.T("desk.invited") {
				at := fyne.CurrentApp().Driver().AbsolutePositionForObject(x)
				if below := at.Y + x.Size().Height; below > 800-76 {
					t.Errorf("its lower edge is at %.0f", below)
				}
				return
			}
		}
		t.Error("not there")
	})
}

func TestDeskShowsConnectionState(t *testing.T) {
	offline := draftView()
	offline.Status.Link = session.Offline
	withDesk(t, "m", offline, func(b harness) {
		if !b.showsText(i18n.T("desk.offline")) {
			t.Error("not on a meeting's desk")
		}
	})
	withDesk(t, "", draftView(), func(b harness) {
		if b.showsText(i18n.T("desk.offline")) {
			t.Error("told although all is well")
		}
		b.r.list.Status.Link = session.Offline
		b.r.people.Status.Link = session.Offline
		b.s.Refresh()
		if !b.showsText(i18n.T("desk.offline")) {
			t.Error("not on the list of meetings")
		}
		b.press(i18n.T("desk.roster"))
		if !b.showsText(i18n.T("desk.offline")) {
			t.Error("not on the people of the room")
		}
	})
}

func TestWeakPINErrorIsVisibleAtField(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.press(i18n.T("desk.roster"))
		b.press(i18n.T("desk.add_person"))
		b.field(0).SetText("Vũ Thị Mai")
		b.press(i18n.T("common.add"))
		b.r.pending[0]("weak_pin")
		f := b.field(4)
		at := fyne.CurrentApp().Driver().AbsolutePositionForObject(f)
		if at.Y < 64 || at.Y+f.Size().Height > 800-72 {
			t.Errorf("the field is from %.0f to %.0f", at.Y, at.Y+f.Size().Height)
		}
		if len(findAll[*widget.Banner](b.c)) != 0 || !b.showsText(i18n.Refusal("weak_pin")) {
			t.Error("not told at the field")
		}
	})
}

func TestProjectorCannotBeRoomAdmin(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.press(i18n.T("desk.roster"))
		b.press(i18n.T("desk.add_person"))
		if !b.showsText(i18n.T("desk.room_secretary_help")) {
			t.Fatal("a person is not offered the right")
		}
		b.tapIconButton(i18n.T("role.projector"))
		if b.showsText(i18n.T("desk.room_secretary_help")) {
			t.Error("a screen is offered the right to keep the roster")
		}
	})
}
