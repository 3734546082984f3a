package reportscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// unapprovedConclusionsText names the items whose conclusions are not approved, or returns "" if there are none.
func (v *officialPage) unapprovedConclusionsText() string {
	numbers := v.view.UnapprovedItemNumbers()
	if len(numbers) == 0 {
		return ""
	}
	return i18n.T("issuing.unapproved_items", i18n.Join(", ", numbers...))
}

// buildConclusionsBanner leads the chair to the unapproved conclusions on a narrow screen, where the PDF hides them.
func (v *officialPage) buildConclusionsBanner() []fyne.CanvasObject {
	text := v.unapprovedConclusionsText()
	if text == "" || !v.view.CanApproveConclusions {
		return nil
	}
	return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, text, i18n.T("common.open"), func() { v.showPDF(false) })}
}

// buildOpenConclusions lists the conclusions that can still be written or approved before the text is frozen. The chair
// reads and approves them in place.
func (v *officialPage) buildOpenConclusions() (out []fyne.CanvasObject) {
	if v.view.CanApproveConclusions && v.view.State == official.Submitted && v.unapprovedConclusionsText() != "" {
		out = append(out, widget.NewText(i18n.T("issuing.help_conclude_submitted"), widget.StyleSecondary))
	}
	for _, i := range v.view.OpenConclusions {
		open := func() {
			v.reloadWhenShown = true
			v.OpenConclusion(v.meetingID, i.ID)
		}
		if i.Conclusion.Text != "" && v.view.CanApproveConclusions {
			out = append(out, v.buildConclusionToApprove(i, open))
			continue
		}
		data := widget.CardData{Badge: widget.Badge{Text: i.Number}, Title: i.Title, Subtitle: i18n.T("conclusion.none"), Compact: true, ShowChevron: true}
		if i.Conclusion.Text != "" {
			data.Subtitle = i18n.T("issuing.conclusion_unapproved")
		}
		out = append(out, widget.NewCard(data, open))
	}
	return titled("issuing.open_conclusions", out)
}

func (v *officialPage) buildConclusionToApprove(i agenda.ItemRow, open func()) fyne.CanvasObject {
	kind := widget.ButtonOutlined
	if v.view.Step == official.StepConclude {
		kind = widget.ButtonFilled
	}
	approve := widget.NewButton(i18n.T("conclusion.approve"), kind, func() { v.approveConclusion(i) }).WithIcon(icons.Check)
	return widget.NewPanel(widget.Column(theme.Gap,
		widget.NewText(i18n.JoinWithDots(i18n.T("agenda.item", i.Number), i.Title), widget.StyleSecondary),
		pane.Paragraphs(i.Conclusion.Text, widget.StyleBody),
		widget.NewWrappingRow(8, approve, widget.NewButton(i18n.T("common.open"), widget.ButtonOutlined, open))))
}

// approveConclusion also returns a submitted file, which does not show the conclusion as approved. That tells the
// secretary to submit a new one.
func (v *officialPage) approveConclusion(i agenda.ItemRow) {
	m := v.view
	err := v.Commands.Submit(v.meetingID, meeting.ApproveConclusion{Item: i.ID, Number: i.Conclusion.Revision})
	if err == nil && m.State == official.Submitted {
		err = v.Official.Return(m.Target, i18n.T("issuing.conclusion_approved_reason", i.Number))
	}
	if err == nil {
		v.Shell.ShowSent(m.Status, "issuing.recorded")
	}
	v.Shell.ShowCommandResult(err)
	v.Shell.Update()
}
