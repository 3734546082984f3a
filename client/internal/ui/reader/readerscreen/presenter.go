package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// presenterActions offers the commands for presenting.
type presenterActions struct {
	*readerCore
	readerService *reader.Service
	chairService  *chair.Service
	commands      device.Submitter
	projector     *viewportSender
}

// panelContent shows who is presenting and the presenter actions available to the user.
func (p *presenterActions) panelContent() []fyne.CanvasObject {
	v := p.position.current()
	var out []fyne.CanvasObject
	switch {
	case v.Presenting.UserIsPresenter:
		out = append(out, widget.NewBanner(widget.BannerInfo, display.PresenterStatusText(*v, maxBarTitleRunes), "", nil))
	case v.Presenting.PresenterName != "":
		out = append(out, widget.NewText(i18n.T("presenter.is", v.Presenting.PresenterName), widget.StyleStrong))
	default:
		out = append(out, widget.NewText(i18n.T("presenter.nobody"), widget.StyleStrong))
	}

	if v.HasFollowerCounts {
		out = append(out, widget.NewText(
			i18n.T("presenter.followers", v.Followers.Following, v.Followers.NotFollowing),
			widget.StyleSecondary,
		))
	}

	if v.CanTurnPageForAll {
		out = append(out, widget.NewText(i18n.T("presenter.wall_help"), widget.StyleSecondary))
	}

	return append(out, p.buttons()...)
}

// buttons returns the presenter actions available to the user.
func (p *presenterActions) buttons() (out []fyne.CanvasObject) {
	v := p.position.current()
	id := p.meetingID

	if v.CanTurnPageForAll {
		out = append(out, p.projector.shareButton())
	}

	submit := func(cmd meeting.Command) func(string) error {
		return func(id string) error { return p.commands.Submit(id, cmd) }
	}

	take := "presenter.take"
	if v.UserPresentedInCurrentItem {
		take = "presenter.take_back"
	}

	for _, w := range []struct {
		live bool
		key  string
		icon icons.Name
		do   func(string) error
	}{
		{
			live: v.CanPresentCurrentPage && (!v.CanTurnPageForAll || v.Presenting.Position.IsZero()),
			key:  "presenter.present_page",
			icon: icons.Presentation,
			do:   p.readerService.PresentCurrentPage,
		},
		{v.CanTakePresenterRole && !v.Presenting.UserIsPresenter, take, icons.UserCheck, p.chairService.TakePresenterRole},
		{v.CanReturnAllToPresenter, "presenter.bring_back", icons.CornerUpLeft, submit(meeting.RecallFollowers{Item: v.CurrentItem})},
		{
			live: v.CanForbidReadingAhead && !v.ReadingAheadForbidden,
			key:  "presenter.hold",
			icon: icons.Users,
			do:   submit(meeting.HoldFollowers{Item: v.CurrentItem, On: true}),
		},
		{
			live: v.CanForbidReadingAhead && v.ReadingAheadForbidden,
			key:  "presenter.let_go",
			icon: icons.Users,
			do:   submit(meeting.HoldFollowers{Item: v.CurrentItem}),
		},
		{v.CanForbidPassages && !v.PassagesForbidden, "presenter.forbid_passages", icons.EyeOff, submit(meeting.ForbidPassages{On: true})},
		{v.CanForbidPassages && v.PassagesForbidden, "presenter.allow_passages", icons.Eye, submit(meeting.ForbidPassages{})},
		{v.CanRequestPresenterRole, "presenter.ask", icons.Hand, submit(meeting.RequestPresenter{Item: v.CurrentItem})},
		{v.CanWithdrawPresenterRequest, "presenter.drop_ask", icons.X, p.chairService.WithdrawPresenterRequest},
	} {
		if w.live {
			out = append(out, widget.NewButton(i18n.T(w.key), widget.ButtonTinted, func() {
				p.panels.dismiss()
				err := w.do(id)
				p.shell.ShowCommandResult(err)
				if err == nil && w.key == "presenter.ask" {
					p.shell.ShowSent(v.Status, "presenter.asked")
				}
				p.shell.Redraw()
			}).WithIcon(w.icon))
		}
	}

	return out
}

func (p *presenterActions) showMenu() {
	if items := menuItems(p.buttons()...); len(items) > 0 {
		widget.ShowMenu(p.shell.Window.Canvas(), items...)
	} else {
		p.shell.ShowToast(i18n.T("chair.between_items"))
	}
}
