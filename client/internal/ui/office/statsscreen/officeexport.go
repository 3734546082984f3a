package statsscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// openOfficeExport explains the export, and shows the requests for a second person's approval.
func (s *Screen) openOfficeExport() {
	s.approvals.Load(s.host, protocol.ListExportApprovals.At(), nil)
	s.host.Push(&pane.Page{
		IsPanel: true,
		Load:    func() (any, bool) { return s.approvals.Revision, true },
		Build:   s.buildApprovals,
	})
}

func (s *Screen) buildApprovals() fyne.CanvasObject {
	all := s.approvals.Value
	me := s.me
	objects := append(s.approvals.Status(), widget.NewText(i18n.T("export.whole_office_help"), widget.StyleBody))
	var own protocol.ExportApproval

	if all.SecondPerson && me.IsSecretary() {
		objects = append(objects, widget.NewText(i18n.T("office_export.second_person"), widget.StyleBody))
	}

	for _, r := range all.Requests {
		objects = append(objects, s.buildRequest(r, me))
		if r.RequestedBy == string(me.ID) {
			own = r
		}
	}

	var footer fyne.CanvasObject
	switch {
	case !s.approvals.IsLoaded: // the next step is not known yet
	case !me.IsSecretary():
		if len(all.Requests) == 0 {
			objects = append(objects, widget.NewText(i18n.T("office_export.no_requests"), widget.StyleSecondary))
		}
	case !all.SecondPerson || own.ApprovedBy != "":
		footer = widget.DialogButtons(widget.NewButton(i18n.T("office_export.continue"), widget.ButtonFilled, func() {
			s.host.Back()
			s.env.Shell.Go(route.OfficeExport{})
		}))
	case own.RequestedBy == "":
		footer = widget.DialogButtons(s.sendButton("office_export.request", widget.ButtonFilled, protocol.RequestExportApproval.At()))
	}

	return pane.PageLayout(i18n.T("export.whole_office"), s.host.Back, footer, pane.ScrollColumn(objects...))
}

func (s *Screen) buildRequest(r protocol.ExportApproval, me roster.Person) fyne.CanvasObject {
	people := s.env.RoomAdmin.Org().Room.People
	state := i18n.T("office_export.waiting")

	buttons := widget.NewWrappingRow(8)
	if until := r.Expires.In(workday.VietnamTimeZone); r.ApprovedBy != "" {
		state = i18n.T("office_export.approved", people[roster.PersonID(r.ApprovedBy)].Name, until.Format("15:04 ")+datefmt.Date(until))
	} else if r.RequestedBy != string(me.ID) {
		buttons.Add(s.sendButton("office_export.approve", widget.ButtonTinted, protocol.ApproveExport.At(r.RequestedBy)))
	}

	buttons.Add(s.sendButton("office_export.withdraw", widget.ButtonPlain, protocol.WithdrawExportApproval.At(r.RequestedBy)))
	title := i18n.T("office_export.requested", people[roster.PersonID(r.RequestedBy)].Name)
	return widget.NewPanel(widget.Column(
		theme.Gap,
		widget.NewText(title, widget.StyleStrong),
		widget.NewText(state, widget.StyleBody),
		buttons,
	))
}

func (s *Screen) sendButton(labelKey string, kind widget.ButtonKind, request protocol.Request[protocol.ExportApprovals]) fyne.CanvasObject {
	return widget.NewButton(i18n.T(labelKey), kind, func() { s.approvals.Load(s.host, request, nil) })
}
