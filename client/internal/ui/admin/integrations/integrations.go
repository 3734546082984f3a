// Package integrations has the administrator's sections for other systems: service accounts with their API keys, and
// webhooks. Pages is the main type.
package integrations

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// Pages creates the sections. Use it only on the main goroutine.
type Pages struct {
	openLog func(id, name string)
	host    *pane.Host
	service *admin.RoomService
	all     pane.Remote[protocol.Integrations] // without a secret
}

// New requests the accounts and the webhooks. openLog shows the audit log's records of one account.
func New(h *pane.Host, service *admin.RoomService, openLog func(id, name string)) *Pages {
	p := &Pages{host: h, service: service, openLog: openLog}
	p.send(protocol.ListIntegrations.At(), nil)
	return p
}

// send sends a request. onSuccess, which may be nil, gets the secret of the response.
func (p *Pages) send(r protocol.Request[protocol.Integrations], onSuccess func(secret string)) {
	p.all.Load(p.host, r, func(all protocol.Integrations, err error) {
		p.all.Value.Secret = ""
		if err == nil && onSuccess != nil {
			onSuccess(all.Secret)
		}
	})
}

// submit sends a form's request, and closes the form if it succeeds. onFailure reports whether it has shown the error.
func (p *Pages) submit(f *form.Form, r protocol.Request[protocol.Integrations], onFailure func(error) bool, onSuccess func(secret string)) {
	var secret string
	done := f.BeginRequest(func() { onSuccess(secret) })
	pane.Fetch(p.host, r, func(all protocol.Integrations, err error) {
		if err == nil {
			secret = all.Secret
			all.Secret = ""
			p.all.Set(all)
		}
		if err == nil || onFailure == nil || !onFailure(err) {
			done(err)
		}
	})
}

// layout returns a page. The state of the latest request is shown above the buttons, where it is always in view.
func (p *Pages) layout(title string, buttons []fyne.CanvasObject, objects ...fyne.CanvasObject) fyne.CanvasObject {
	var footer fyne.CanvasObject
	if len(buttons) > 0 {
		footer = section.Row(buttons...)
	}
	return pane.FormLayout(title, p.host.Back, pane.FooterWithNotices(footer, p.all.Notices()...), objects...)
}

// showSecret shows a key or a signing secret, which the server never sends again.
func (p *Pages) showSecret(title, secret string) {
	h := p.host
	copied := false
	h.Push(&pane.Page{
		IsPanel: true,
		Load:    func() (any, bool) { return copied, true },
		Build: func() fyne.CanvasObject {
			objects := []fyne.CanvasObject{
				widget.NewBanner(widget.BannerNotice, i18n.T("integrations.secret_help"), "", nil),
				section.Heading(secret),
			}
			if copied {
				objects = append(objects, widget.NewBanner(widget.BannerSuccess, i18n.T("integrations.copied"), "", nil))
			}

			copySecret := widget.NewButton(i18n.T("integrations.copy"), widget.ButtonFilled, func() {
				input.CopyText(secret)
				copied = true
				h.Refresh()
			}).WithIcon(icons.Copy)

			return pane.FormLayout(
				title,
				h.Back,
				section.Row(copySecret, widget.NewButton(i18n.T("common.done"), widget.ButtonTinted, h.Back)),
				objects...,
			)
		},
	})
}

// confirm asks before a change that cannot be undone.
func (p *Pages) confirm(title, help, yes string, onYes func()) {
	p.host.Confirm(widget.Confirmation{
		Title:       title,
		HelpText:    help,
		YesLabel:    yes,
		Destructive: true,
	}, onYes)
}

// deleteButton returns a button that deletes what the page shows. The page then closes, because its model is gone.
func (p *Pages) deleteButton(name, help string, r protocol.Request[protocol.Integrations]) fyne.CanvasObject {
	return widget.NewButton(i18n.T("common.delete"), widget.ButtonDestructive, func() {
		p.confirm(i18n.T("integrations.delete_ask", name), help, i18n.T("integrations.delete_forever"), func() { p.send(r, nil) })
	}).WithIcon(icons.Trash2)
}

// choices is a group of check boxes for scopes or event types.
type choices[T ~string] struct {
	*form.OptionGroup
	all []T
}

func newChoices[T ~string](f *form.Form, keyPrefix string, all, selected []T) *choices[T] {
	c := &choices[T]{OptionGroup: form.NewOptionGroup(true, labels(keyPrefix, all)), all: all}
	for i, value := range all {
		c.Set(i, slices.Contains(selected, value))
	}
	f.NonTextControlValues = func() any { return c.values() }
	return c
}

// column shows one check box per line, so that none is overlooked.
func (c *choices[T]) column(label string) fyne.CanvasObject {
	objects := []fyne.CanvasObject{form.NewControlLabel(label)}
	for _, b := range c.Buttons {
		objects = append(objects, section.Row(b))
	}
	return widget.Column(4, objects...)
}

func (c *choices[T]) values() (out []T) {
	for i, value := range c.all {
		if c.Selected[i] {
			out = append(out, value)
		}
	}
	return out
}

// labels translates scopes or event types. The key of "tasks:read" is the prefix and "tasks_read".
func labels[T ~string](keyPrefix string, values []T) (out []string) {
	for _, value := range values {
		out = append(out, i18n.T(keyPrefix+strings.NewReplacer(":", "_", ".", "_").Replace(string(value))))
	}
	return out
}

func checkedLines(lines []string) (out []fyne.CanvasObject) {
	for _, line := range lines {
		out = append(out, deskui.TextLineWithIcon(icons.Check, line))
	}
	return out
}
