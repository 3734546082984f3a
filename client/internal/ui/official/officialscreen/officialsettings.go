package officialscreen

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/official/issuingform"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// buildSettings says, until the approval, which text is submitted, and who issues, signs and receives it.
func (v *document) buildSettings() []fyne.CanvasObject {
	m := v.view
	source := ""
	switch period := m.Settings.Statistics; {
	case !m.Viewer.IsSecretary && !m.Viewer.IsChair, !m.Approved.At.IsZero():
		return nil
	case m.AdoptedVersion > 0 && m.Settings.Source.Hash == "":
		source = i18n.T("issuing.text_adopted", m.AdoptedVersion)
	case m.Settings.Source.Hash != "":
		source = i18n.T("issuing.text_own", m.Settings.Source.Pages)
	case m.Settings.UseTemplate:
		source = i18n.T("issuing.text_template")
	case period.From != "":
		source = i18n.T("issuing.text_statistics", datefmt.Day(string(period.From)), datefmt.Day(string(period.Until)))
	}

	if m.AdoptedVersion > 0 || m.Settings.Source.Hash != "" {
		source = i18n.Join("\n", source, i18n.T("issuing.recipients_not_printed"))
	}
	if len(m.Settings.Fills) > 0 && m.Hash == "" { // the preview of a draft is the file as it was uploaded
		source = i18n.Join("\n", source, i18n.T("issuing.fills", strings.Join(m.Settings.Fills, "; ")))
	}
	if m.Ref.Type == official.Resolution {
		source = i18n.Join("\n", source, i18n.T("issuing.listed_as", m.Subject))
	}

	summary := cmp.Or(issuingform.Summary(v.Official.Office(), m.Issuing), i18n.T("issuer.not_set"))
	settings := titled("issuing.settings", []fyne.CanvasObject{widget.NewText(i18n.Join("\n", summary, source), widget.StyleBody)})
	return append(display.UploadBanner(desk.Upload{}.Finished(m.Source)), settings...)
}

// settingsWithoutText returns the settings that still apply when the text is replaced.
func (v *document) settingsWithoutText() official.Settings {
	return official.Settings{Subject: v.view.Settings.Subject, Issuing: v.view.Settings.Issuing}
}

func (v *document) uploadText() {
	v.pickAndUpload(func(t officialdocs.Target, file session.UploadFile, done func(error)) {
		v.Official.Configure(t, v.settingsWithoutText(), &file, done)
	})
}

func (v *document) resetText(useTemplate bool) {
	t := v.view.Target
	settings := v.settingsWithoutText()
	settings.UseTemplate = useTemplate
	v.Official.Configure(t, settings, nil, v.startRequest("issuing.busy"))
}

func (v *document) remove() {
	question := widget.Confirmation{
		Title:       i18n.T("issuing.remove_ask"),
		HelpText:    v.Title(),
		YesLabel:    i18n.T("issuing.remove"),
		Destructive: true,
	}

	v.Shell.Confirm(question, func() {
		err := v.Device.Submit(v.meetingID, meeting.RemoveOfficial{OfficialRef: v.ref})
		v.Shell.ShowCommandResult(err)
		if err == nil {
			v.onRemoved()
		}
	})
}

// linkCard returns a card that leads to another screen.
func linkCard(icon icons.Name, titleKey, subtitleKey string, open func()) fyne.CanvasObject {
	return widget.NewCard(widget.CardData{
		Badge:       widget.Badge{Icon: icon},
		Title:       i18n.T(titleKey),
		Subtitle:    i18n.T(subtitleKey),
		ShowChevron: true,
	}, open)
}
