package officialscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/official"
)

// buildOfficeBanners says that a signer has left or that the issuer has another name, and offers the secretary the choice.
func (v *document) buildOfficeBanners() (out []fyne.CanvasObject) {
	m := v.view
	add := func(text, action string, run func()) {
		out = append(out, widget.NewBanner(widget.BannerNotice, text, action, run))
	}

	hasLeft := i18n.T("issuing.signer_left", m.Office.DepartedSigner)
	switch {
	case m.Office.DepartedSigner == "":
	case !m.Viewer.IsSecretary:
		add(hasLeft, "", nil)
	case m.State == official.Approved:
		add(hasLeft+" "+i18n.T("issuing.signer_left_approved"), "", nil)
	default:
		add(hasLeft, i18n.T("issuing.replace_signer"), v.openIssuingForm)
	}

	switch {
	case m.Office.NewIssuerName == "":
	case m.Issuing.UsesPresentName:
		add(i18n.T("issuing.has_new_name", m.Office.NewIssuerName, m.Office.OldIssuerName), i18n.T("issuing.use_old_name"), v.switchNames)
	default:
		add(i18n.T("issuing.has_old_name", m.Office.OldIssuerName, m.Office.NewIssuerName), i18n.T("issuing.use_new_name"), v.switchNames)
	}

	return out
}

// switchNames heads the document with the issuer's other name: today's, or that of the meeting's day.
func (v *document) switchNames() {
	settings := v.view.Settings
	settings.Issuing = v.view.Issuing
	settings.Issuing.UsesPresentName = !settings.Issuing.UsesPresentName
	v.Official.Configure(v.view.Target, settings, nil, v.startRequest("issuing.busy"))
}

// replaceSigner starts the version that gets the new signer. The secretary is then asked for one.
func (v *document) replaceSigner() {
	m := v.view
	question := widget.Confirmation{
		Title:    i18n.T("issuing.replace_signer"),
		HelpText: i18n.T("issuing.correct_help_approved"),
		YesLabel: i18n.T("issuing.correct"),
	}

	v.Shell.ScreenHost().Confirm(question, func() {
		v.Shell.ShowErrorToast(v.Official.StartCorrection(m.Target, i18n.T("issuing.signer_left", m.Office.DepartedSigner)))
	})
}
