package signscreen

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// bindingsPage lists the certificates that the user may confirm or revoke.
type bindingsPage struct {
	pane.DeskPanelView
	shell.Env
	all    pane.Remote[protocol.Bindings]
	scroll *widget.Scroll
}

var _ = shell.Handle(openBindings)

// openBindings shows whose certificates are whose.
func openBindings(env shell.Env, _ route.SigningKeys) {
	v := &bindingsPage{Env: env, scroll: pane.NewScroll()}
	env.Shell.Push(v)
	v.all.Load(env.Shell.Host, protocol.ListBindings.At(), nil)
}

func (v *bindingsPage) Title() string { return i18n.T("bindings.title") }

func (v *bindingsPage) Model() any { return v.all.Revision }

func (v *bindingsPage) Draw() fyne.CanvasObject {
	objects := append(v.all.Status(), helpText(i18n.T("bindings.help")))
	for _, b := range v.all.Value.Bindings {
		stateKey := "bindings.confirmed"
		if b.Proposed {
			stateKey = "bindings.proposed"
		} else if b.Certificate.Revoked {
			stateKey = "bindings.revoked"
		}

		day, _ := time.Parse(time.DateOnly, string(b.Certificate.Day)) // the server sets it
		ask, request := nextChange(b)
		change := widget.NewButton(ask.YesLabel, widget.ButtonTinted, func() {
			v.Shell.Confirm(ask, func() { v.all.Load(v.Shell.Host, request, nil) })
		})
		objects = append(objects, widget.NewPanel(widget.Column(8, widget.NewText(b.HolderName, widget.StyleBody),
			widget.NewText(describeCertificate(b.Certificate), widget.StyleBody), helpText(i18n.T(stateKey, b.ByName, datefmt.Date(day))),
			widget.NewWrappingRow(theme.Gap, change))))
	}

	return v.Shell.ColumnPage(v.Title(), v.scroll, pane.ListWidth, objects...)
}

func describeCertificate(c roster.Certificate) string {
	const shownDigits = 16
	return i18n.T("bindings.certificate", c.Subject, strings.ToUpper(c.Fingerprint[:min(len(c.Fingerprint), shownDigits)]))
}

// nextChange returns the question and the request that revoke a binding in force, or confirm any other.
func nextChange(b protocol.Binding) (widget.Confirmation, protocol.Request[protocol.Bindings]) {
	c := b.Certificate
	change := roster.SetCertificate{
		Fingerprint: c.Fingerprint,
		Subject:     c.Subject,
		Person:      c.Person,
		Unit:        c.Unit,
		Revoked:     !b.Proposed && !c.Revoked,
	}

	ask := widget.Confirmation{
		Title:    i18n.T("bindings.confirm_ask", b.HolderName),
		HelpText: describeCertificate(c),
		YesLabel: i18n.T("bindings.confirm"),
	}
	if change.Revoked {
		ask.Title = i18n.T("bindings.revoke_ask", b.HolderName)
		ask.YesLabel = i18n.T("bindings.revoke")
		ask.Destructive = true
	} else if !roster.SubjectResembles(c.Subject, b.HolderName) && (c.Unit == "" || !signing.NamesUnit(c.Subject, b.HolderName)) {
		ask.HelpText = ask.Title + "\n" + ask.HelpText
		ask.Title = i18n.T("bindings.name_differs")
		ask.Destructive = true
	}

	return ask, protocol.SaveBinding.With(change)
}
