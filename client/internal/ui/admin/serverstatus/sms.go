package serverstatus

import (
	"errors"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

const maxTestNumber = 30

// smsPage shows the settings of the SMS gateway and the result of the latest test message.
type smsPage struct {
	host     *pane.Host
	settings pane.Remote[protocol.SMSSettings]
	test     pane.Remote[protocol.MailTestResult]
	testTo   string
}

// SMS returns the section with the settings of the SMS gateway.
func SMS(h *pane.Host) *section.View {
	p := &smsPage{host: h}
	p.settings.Load(h, protocol.GetSMSSettings.At(), nil)
	view := section.NewColumn(func() any { return p.settings.Revision + p.test.Revision }, p.build) // both only increase
	view.Actions = p.actions
	return view
}

func (p *smsPage) actions() (a section.Actions) {
	switch {
	case !p.settings.IsLoaded:
		return a
	case p.settings.Value.URL == "":
		return section.Actions{Next: section.Action("sms.set_up", icons.Plus, p.openSettingsForm)}
	}

	a.Buttons = []widget.MenuItem{section.Action("mail.edit", icons.Pencil, p.openSettingsForm)}
	a.Menu = []widget.MenuItem{section.Action("sms.turn_off", icons.Trash2, p.confirmTurningOff)}
	a.Next = section.Action("sms.test", icons.Send, p.openTestForm)
	if p.test.IsPending() {
		a.Next.Run = nil
	}

	return a
}

func (p *smsPage) build() []fyne.CanvasObject {
	objects := p.settings.Status()
	now := p.settings.Value
	limits := section.Note(i18n.T("sms.limits"))
	switch {
	case !p.settings.IsLoaded:
		return objects
	case now.URL == "":
		return append(objects, widget.NewText(i18n.T("sms.none"), widget.StyleBody), limits)
	case now.Failure != "" && !p.test.IsLoaded:
		message := i18n.Join(" ", deskui.DescribeSMSFailure(now.Failure), i18n.T("sms.waiting"))
		objects = append(objects, widget.NewBanner(widget.BannerNotice, message, "", nil))
	}

	return append(slices.Concat(objects, p.buildTestResult()), widget.NewPanel(section.Facts("sms.url", now.URL)), limits)
}

func (p *smsPage) buildTestResult() []fyne.CanvasObject {
	banner := func(kind widget.BannerKind, message string) []fyne.CanvasObject {
		return []fyne.CanvasObject{widget.NewBanner(kind, message, "", nil)}
	}

	result := p.test.Value
	switch {
	case p.test.IsPending():
		return nil
	case refusedField(p.test.Err) == "to":
		return banner(widget.BannerError, i18n.T("sms.not_mobile"))
	case p.test.Err != nil:
		return banner(widget.BannerError, i18n.ErrorMessage(p.test.Err))
	case !p.test.IsLoaded:
		return nil
	case result.Code == "":
		return banner(widget.BannerSuccess, i18n.T("sms.test_sent", p.testTo))
	}

	return banner(widget.BannerError, i18n.Join(" ", deskui.DescribeSMSFailure(result.Code), result.ServerReply))
}

// refusedField returns the field that the server's refusal names, or "".
func refusedField(err error) string {
	if refusal, ok := errors.AsType[*session.Error](err); ok {
		return refusal.Detail
	}
	return ""
}

func (p *smsPage) confirmTurningOff() {
	p.host.Confirm(widget.Confirmation{Title: i18n.T("sms.turn_off") + "?", YesLabel: i18n.T("sms.turn_off"), Destructive: true}, func() {
		p.settings.Load(p.host, protocol.SaveSMSSettings.With(protocol.SMSSettings{}), nil)
	})
}

func (p *smsPage) openTestForm() {
	f := form.New(p.host, "sms-test")
	to := f.AddInput(i18n.T("emails.phone"), "", p.testTo, true, maxTestNumber)
	f.Save = func() error {
		f.BeginRequest(func() {
			p.testTo = to.Value()
			p.test.Load(p.host, protocol.SendTestSMS.With(protocol.MailTest{To: p.testTo}), nil)
		})(nil)
		return nil
	}

	f.Open(i18n.T("sms.title"), i18n.T("sms.test"), to.Field)
}

func (p *smsPage) openSettingsForm() {
	old := p.settings.Value
	f := form.New(p.host, "sms-settings")
	address := f.AddInput(i18n.T("sms.url"), "https://…?to={to}&text={text}", old.URL, true, protocol.MaxSMSSetting)
	body := f.AddInput(i18n.T("sms.body"), "", old.Body, false, protocol.MaxSMSSetting)
	header := f.AddInput(i18n.T("sms.header"), "Authorization: Bearer {secret}", old.Header, false, protocol.MaxSMSSetting)
	secret := f.AddPasswordInput(i18n.T("mail.password"), "", protocol.MaxSMSSetting)
	success := f.AddInput(i18n.T("sms.success"), "", old.Success, false, protocol.MaxSMSSetting)
	fields := map[string]*form.Input{"url": address, "body": body, "header": header, "secret": secret, "success": success}

	f.Save = func() error {
		in := protocol.SMSSettings{
			URL:     address.Value(),
			Body:    body.Value(),
			Header:  header.Value(),
			Secret:  secret.Field.Text(),
			Success: success.Value(),
		}

		done := f.BeginRequest(func() {
			p.test.Clear()
			p.settings.Reload()
		})

		p.host.Send(protocol.SaveSMSSettings.With(in).Call, func(err error) {
			field := fields[refusedField(err)]
			if field == nil {
				done(err)
				return
			}

			message := i18n.T("sms.invalid")
			if field == secret {
				message = i18n.T("sms.bad_secret")
			}
			f.SetBusy(false)
			f.ShowFieldError(field, message)
		})

		return nil
	}

	help := section.Note(i18n.T("sms.help"))
	f.Open(i18n.T("sms.title"), i18n.T("common.save"), help, address.Field, body.Field, header.Field, secret.Field, success.Field)
}
