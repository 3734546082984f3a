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
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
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
		return i18n.T("integrations.failed", datefmt.TimeAndDate(w.LastAttempt.At.In(workday.VietnamTimeZone)))
	}
	return i18n.T("integrations.sent", datefmt.TimeAndDate(w.LastAttempt.At.In(workday.VietnamTimeZone)))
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

func webhookCard(w protocol.Webhook) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Send}, Title: hostOf(w), ShowChevron: true,
		Subtitle: i18n.Join("\n", append([]string{lastAttempt(w)}, queueLines(w)...)...)}
	if w.LastAttempt.Error != "" {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("integrations.failing"), widget.ChipNegative))
	}
	return data
}

func (p *pages) openWebhook(id string) {
	find := func() int {
		return slices.IndexFunc(p.all.Value.Webhooks, func(w protocol.Webhook) bool { return w.ID == id })
	}
	p.host.Push(func() (any, bool) { return p.all.Revision, find() >= 0 }, func() fyne.CanvasObject { return p.buildWebhook(p.all.Value.Webhooks[find()]) })
}

func (p *pages) buildWebhook(w protocol.Webhook) fyne.CanvasObject {
	objects := []fyne.CanvasObject{heading(w.URL)}
	switch {
	case w.LastAttempt.Error != "":
		objects = append(objects, widget.NewBanner(widget.BannerError, lastAttempt(w), "", nil), secondary(i18n.T("integrations.failed_help", w.LastAttempt.Error)))
	case w.LastAttempt.At.IsZero():
		objects = append(objects, secondary(lastAttempt(w)))
	default:
		objects = append(objects, widget.NewBanner(widget.BannerSuccess, lastAttempt(w), "", nil))
	}
	for _, line := range queueLines(w) {
		objects = append(objects, widget.NewText(line, widget.StyleBody))
	}
	replaceSecret := func() {
		p.confirm(i18n.T("integrations.replace_secret_ask"), i18n.T("integrations.replace_secret_help"), i18n.T("integrations.replace_secret"), func() {
			p.send(protocol.ReplaceWebhookSecret.At(w.ID), p.showWebhookSecret)
		})
	}
	objects = slices.Concat(objects, []fyne.CanvasObject{widget.Divider(), form.NewControlLabel(i18n.T("integrations.events"))}, checkedLines(labels(eventKeyPrefix, w.Events)))
	objects = append(objects, row(button("common.edit", icons.Pencil, func() { p.openWebhookForm(w) }), button("integrations.replace_secret", icons.KeyRound, replaceSecret),
		p.deleteButton(hostOf(w), i18n.T("integrations.delete_webhook_help"), protocol.DeleteWebhook.At(w.ID))))
	test := button("integrations.test", icons.Send, func() { p.send(protocol.TestWebhook.At(w.ID), nil) })
	return p.layout(i18n.T("integrations.webhook"), []fyne.CanvasObject{test}, objects...)
}

func (p *pages) showWebhookSecret(secret string) {
	p.showSecret(i18n.T("integrations.new_secret"), secret)
}

// openWebhookForm edits a webhook. For the zero webhook, it creates one.
func (p *pages) openWebhookForm(old protocol.Webhook) {
	id, f := cmp.Or(old.ID, uuid.NewString()), form.New(p.host, "webhook", old.ID)
	if old.ID == "" {
		old.Events = protocol.WebhookEventTypes()
	}
	address := f.AddInput(i18n.T("integrations.url"), "https://qlvb.example.gov.vn/phong-hop", old.URL, true, protocol.MaxWebhookURL)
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
			if p.openWebhook(id); secret != "" {
				p.showWebhookSecret(secret)
			} else { // an earlier attempt created the webhook, but its response was lost
				p.send(protocol.ReplaceWebhookSecret.At(id), p.showWebhookSecret)
			}
		})
		return nil
	}
	f.Open(i18n.T("integrations.webhook"), i18n.T("common.save"), address.Field, events.column(i18n.T("integrations.events")))
}
