package officialscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/official"
)

// includedConclusionsText tells a chair which conclusions the approval includes. It is "" if there are none.
func (v *document) includedConclusionsText() string {
	numbers := v.view.UnapprovedItemNumbers()
	if len(numbers) == 0 || v.view.Step != official.StepApprove {
		return ""
	}
	return i18n.T("issuing.approves_conclusions", i18n.Join(", ", numbers...))
}

func (v *document) buildConclusionsBanner() []fyne.CanvasObject {
	text := v.includedConclusionsText()
	if text == "" {
		return nil
	}
	return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, text, "", nil)}
}

// buildOpenConclusions lists the conclusions that can still be written or changed before the text is frozen.
func (v *document) buildOpenConclusions() (out []fyne.CanvasObject) {
	for _, i := range v.view.OpenConclusions {
		data := widget.CardData{
			Badge:       widget.Badge{Text: i.Number},
			Title:       i.Title,
			Subtitle:    i18n.T("conclusion.none"),
			Compact:     true,
			ShowChevron: true,
		}
		if i.Conclusion.Text != "" {
			data.Subtitle = i18n.T("issuing.conclusion_unapproved")
		}

		out = append(out, widget.NewCard(data, func() {
			v.reloadWhenShown = true
			v.Shell.Go(route.Conclusion{Meeting: v.meetingID, Item: i.ID})
		}))
	}

	return titled("issuing.open_conclusions", out)
}
