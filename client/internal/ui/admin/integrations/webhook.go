package integrations

import (
	"cmp"
	"errors"
	"net/url"
	"slices"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

const eventKeyPrefix = "integrations.event."

func hostOf(w protocol.Webhook) string {
	if u, err := url.Parse(w.URL); err == nil {
		return u.Host
	}
	return w.URL
}

func lastAttempt(w protocol.Webhook) string {
	switch {
	case w.LastAttempt.At.IsZero():
		return i18n.T("integrations.never_sent")
	case w.LastAttempt.Error != "":
		return i18n.T("integrations.failed", section.FormatTime(w.LastAttempt.At))
	}
	return i18n.T("integrations.sent", section.FormatTime(w.LastAttempt.At))
}

func queueLines(w protocol.Webhook) (out []string) {
	if w.Pending > 0 {
		out = append(out, i18n.T("integrations.pending", i18n.FormatNumber(w.Pending)))
	}
	if w.Expired > 0 {
		out = append(out, i18n.T("integrations.expired", i18n.FormatNumber(w.Expired)))
	}
	return out
}

// Webhooks returns the table of webhooks.
func (p *Pages) Webhooks() *section.View {
	view := section.NewRemoteTable(&p.all, p.listWebhooks, p.openWebhook)
	view.Actions = func() section.Actions {
		return section.Actions{
			Next: section.Action("integrations.add_webhook", icons.Plus, func() { p.openWebhookForm(protocol.Webhook{}) }),
		}
	}
	return view
}

func (p *Pages) listWebhooks() section.Listing {
	l := section.Listing{
		Columns: []table.Column{
			section.Column("integrations.url", 240, 1),
			section.Column("audit.column.detail", 240, 1),
			section.Column("schedule.state", 130, 0),
		},
		Empty: section.Note(i18n.T("integrations.webhooks_help")),
	}

	for _, w := range p.all.Value.Webhooks {
		cells := []table.Cell{{Text: w.URL}, {Text: i18n.JoinWithDots(append([]string{lastAttempt(w)}, queueLines(w)...)...)}}
		if w.LastAttempt.Error != "" {
			cells = append(cells, table.ChipCell(i18n.T("integrations.failing"), widget.ChipNegative))
		}
		l.Rows = append(l.Rows, table.Row{ID: w.ID, Cells: cells})
	}

	return l
}

func (p *Pages) openWebhook(id string) {
	find := func() int {
		return slices.IndexFunc(p.all.Value.Webhooks, func(w protocol.Webhook) bool { return w.ID == id })
	}
	p.host.Push(&pane.Page{
		IsPanel: true,
		Load:    func() (any, bool) { return p.all.Revision, find() >= 0 },
		Build: func() fyne.CanvasObject {
			return p.buildWebhook(p.all.Value.Webhooks[find()])
		},
	})
}

func (p *Pages) buildWebhook(w protocol.Webhook) fyne.CanvasObject {
	objects := []fyne.CanvasObject{section.Heading(w.URL)}
	switch {
	case w.LastAttempt.Error != "":
		objects = append(objects,
			widget.NewBanner(widget.BannerError, lastAttempt(w), "", nil),
			section.Note(i18n.T("integrations.failed_help", w.LastAttempt.Error)),
		)
	case w.LastAttempt.At.IsZero():
		objects = append(objects, section.Note(lastAttempt(w)))
	default:
		objects = append(objects, widget.NewBanner(widget.BannerSuccess, lastAttempt(w), "", nil))
	}

	for _, line := range queueLines(w) {
		objects = append(objects, widget.NewText(line, widget.StyleBody))
	}

	replaceSecret := func() {
		p.confirm(
			i18n.T("integrations.replace_secret_ask"),
			i18n.T("integrations.replace_secret_help"),
			i18n.T("integrations.replace_secret"),
			func() {
				p.send(protocol.ReplaceWebhookSecret.At(w.ID), p.showWebhookSecret)
			},
		)
	}

	objects = slices.Concat(
		objects,
		[]fyne.CanvasObject{widget.Divider(), form.NewControlLabel(i18n.T("integrations.events"))},
		checkedLines(labels(eventKeyPrefix, w.Events)),
	)

	objects = append(objects,
		section.Row(
			section.Button("common.edit", icons.Pencil, func() { p.openWebhookForm(w) }),
			section.Button("integrations.replace_secret", icons.KeyRound, replaceSecret),
			p.deleteButton(hostOf(w), i18n.T("integrations.delete_webhook_help"), protocol.DeleteWebhook.At(w.ID)),
		),
	)

	test := section.Button("integrations.test", icons.Send, func() { p.send(protocol.TestWebhook.At(w.ID), nil) })
	return p.layout(i18n.T("integrations.webhook"), []fyne.CanvasObject{test}, objects...)
}

func (p *Pages) showWebhookSecret(secret string) {
	p.showSecret(i18n.T("integrations.new_secret"), secret)
}

// openWebhookForm edits a webhook. For the zero webhook, it creates one.
func (p *Pages) openWebhookForm(old protocol.Webhook) {
	id := cmp.Or(old.ID, uuid.NewString())
	f := form.New(p.host, "webhook", old.ID)
	if old.ID == "" {
		old.Events = protocol.WebhookEventTypes()
	}

	address := f.AddInput(
		i18n.T("integrations.url"),
		i18n.T("common.example", "https://qlvb.example.gov.vn/phong-hop"),
		old.URL,
		true,
		protocol.MaxWebhookURL,
	)

	events := newChoices(f, eventKeyPrefix, protocol.WebhookEventTypes(), old.Events)
	showURLError := func(err error) bool {
		refusal, ok := errors.AsType[*session.Error](err)
		if ok = ok && refusal.Detail == "url"; ok {
			f.SetBusy(false)
			f.ShowFieldError(address, i18n.T("integrations.bad_url"))
		}
		return ok
	}

	f.Save = func() error {
		settings := protocol.WebhookSettings{URL: address.Value(), Events: events.values()}
		if len(settings.Events) == 0 {
			return errNothingSelected
		}

		p.submit(f, protocol.SaveWebhook.With(settings, id), showURLError, func(secret string) {
			if old.ID != "" {
				return
			}
			p.openWebhook(id)
			if secret != "" {
				p.showWebhookSecret(secret)
			} else { // an earlier attempt created the webhook, but its response was lost
				p.send(protocol.ReplaceWebhookSecret.At(id), p.showWebhookSecret)
			}
		})

		return nil
	}

	f.Open(i18n.T("integrations.webhook"), i18n.T("common.save"), address.Field, events.column(i18n.T("integrations.events")))
}
