package serverstatus

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	submissionPort = 587 // RFC 6409
	maxHostName    = 253
)

// mailPage shows the mail settings and the result of the latest test message.
type mailPage struct {
	host     *pane.Host
	settings pane.Remote[protocol.MailSettings]
	test     pane.Remote[protocol.MailTestResult]
	testTo   string
}

// Mail returns the section with the mail settings.
func Mail(h *pane.Host) *section.View { return (&mailPage{host: h}).view() }

// MailSetup is like Mail for an office without a mail server. It also returns a function that opens the settings form.
func MailSetup(h *pane.Host) (view func() *section.View, openForm func()) {
	p := &mailPage{host: h}
	return p.view, p.openSettingsForm
}

func (p *mailPage) view() *section.View {
	p.settings.Load(p.host, protocol.GetMailSettings.At(), nil)
	view := section.NewColumn(func() any { return p.settings.Revision + p.test.Revision }, p.build) // both only increase
	view.Actions = p.actions
	return view
}

func (p *mailPage) actions() (a section.Actions) {
	now := p.settings.Value
	switch {
	case !p.settings.IsLoaded:
		return a
	case now.Host == "":
		return section.Actions{Next: section.Action("mail.set_up", icons.Plus, p.openSettingsForm)}
	case !now.Fixed:
		a.Buttons = []widget.MenuItem{section.Action("mail.edit", icons.Pencil, p.openSettingsForm)}
		a.Menu = []widget.MenuItem{section.Action("mail.turn_off", icons.Trash2, p.confirmTurningOff)}
	}

	a.Next = section.Action("mail.test", icons.Send, p.openTestForm)
	if p.test.IsPending() {
		a.Next.Run = nil
	}

	return a
}

func (p *mailPage) build() []fyne.CanvasObject {
	objects := p.settings.Status()
	now := p.settings.Value
	switch {
	case !p.settings.IsLoaded:
		return objects
	case now.Host == "":
		return append(objects, widget.EmptyState(icons.Send, i18n.T("admin.set_up_mail_help"), i18n.T("mail.none"), nil))
	case now.Fixed:
		objects = append(objects, section.Note(i18n.T("mail.fixed")))
	}

	if now.Failure != "" && !p.test.IsLoaded {
		objects = append(objects, widget.NewBanner(
			widget.BannerNotice,
			i18n.Join(" ", i18n.T("mail.waiting"), mailFailureText(now.Failure)),
			"",
			nil,
		))
	}

	facts := section.Facts("mail.host", now.Host+":"+strconv.Itoa(now.Port), "mail.from", now.From, "mail.user", now.User)
	return append(slices.Concat(objects, p.buildTestResult()), widget.NewPanel(facts))
}

func (p *mailPage) buildTestResult() []fyne.CanvasObject {
	result := p.test.Value
	switch {
	case p.test.IsPending():
		return []fyne.CanvasObject{widget.NewText(i18n.T("mail.testing"), widget.StyleSecondary)}
	case p.test.Err != nil:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.ErrorMessage(p.test.Err), "", nil)}
	case !p.test.IsLoaded:
		return nil
	case result.Code == "":
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerSuccess, i18n.T("mail.test_sent", p.testTo), "", nil)}
	}

	out := []fyne.CanvasObject{widget.NewBanner(widget.BannerError, mailFailureText(result.Code), "", nil)}
	if result.ServerReply != "" {
		out = append(out, widget.NewText(result.ServerReply, widget.StyleSecondary))
	}

	if trusting := p.settings.Value; result.Certificate != "" && !trusting.Fixed {
		trusting.Certificate = result.Certificate
		out = append(out, widget.NewText(i18n.T("mail.trust_help", deskui.FormatFingerprint(result.Certificate)), widget.StyleBody),
			widget.NewWrappingRow(
				theme.Gap,
				widget.NewButton(i18n.T("mail.trust"), widget.ButtonTinted, func() { p.saveAndTest(trusting) }).WithIcon(icons.ShieldCheck),
			))
	}

	return out
}

func mailFailureText(code string) string {
	if !i18n.HasTranslation("mail.failure." + code) {
		code = protocol.MailRefused
	}
	return i18n.T("mail.failure." + code)
}

func (p *mailPage) sendTest() {
	p.test.Load(p.host, protocol.SendTestMail.With(protocol.MailTest{To: p.testTo}), nil)
}

func (p *mailPage) saveAndTest(settings protocol.MailSettings) {
	p.settings.Load(p.host, protocol.SaveMailSettings.With(settings), func(_ protocol.MailSettings, err error) {
		if err == nil {
			p.sendTest()
		}
	})
}

func (p *mailPage) confirmTurningOff() {
	p.host.Confirm(widget.Confirmation{
		Title:       i18n.T("mail.turn_off_ask"),
		HelpText:    i18n.T("mail.turn_off_help"),
		YesLabel:    i18n.T("mail.turn_off"),
		Destructive: true,
	}, func() {
		p.settings.Load(p.host, protocol.SaveMailSettings.With(protocol.MailSettings{}), nil)
	})
}

func addAddressInput(f *form.Form, label, value string) *form.Input {
	in := f.AddInput(label, "", value, true, roster.MaxMail)
	in.Validate = func(address string) string {
		if _, err := (roster.Contact{Mail: address}).Normalize(); err != nil {
			return i18n.T("emails.bad_mail")
		}
		return ""
	}
	return in
}

func (p *mailPage) openTestForm() {
	f := form.New(p.host, "mail-test")
	to := addAddressInput(f, i18n.T("mail.test_to"), p.testTo)
	f.Save = func() error {
		f.BeginRequest(func() {
			p.testTo = to.Value()
			p.sendTest()
		})(nil)
		return nil
	}

	f.Open(i18n.T("mail.title"), i18n.T("mail.test"), to.Field)
}

func (p *mailPage) openSettingsForm() {
	old := p.settings.Value
	f := form.New(p.host, "mail-settings")
	host := f.AddInput(i18n.T("mail.host"), i18n.T("common.example", "smtp.hailam.gov.vn"), old.Host, true, maxHostName)
	port := f.AddInput(i18n.T("mail.port"), "", strconv.Itoa(cmp.Or(old.Port, submissionPort)), true, 5)
	from := addAddressInput(f, i18n.T("mail.from"), old.From)
	user := f.AddInput(i18n.T("mail.user"), "", old.User, false, protocol.MaxMailPassword)

	hint := ""
	if old.User != "" {
		hint = i18n.T("mail.password_kept")
	}

	password := f.AddPasswordInput(i18n.T("mail.password"), hint, protocol.MaxMailPassword)
	greeting := f.AddInput(i18n.T("mail.greeting"), "", old.Greeting, false, maxHostName)
	fields := map[string]*form.Input{"host": host, "port": port, "password": password, "greeting": greeting}

	messages := map[string]string{
		"host":     "mail.bad_host",
		"port":     "mail.bad_port",
		"password": "mail.bad_password",
		"greeting": "mail.bad_host",
	}

	f.Save = func() error {
		in := protocol.MailSettings{
			Host:     host.Value(),
			From:     from.Value(),
			User:     user.Value(),
			Password: password.Field.Text(),
			Greeting: greeting.Value(),
		}

		in.Port, _ = strconv.Atoi(port.Value()) // the server rejects 0
		if in.Host == old.Host {
			in.Certificate = old.Certificate
		}

		done := f.BeginRequest(func() {
			p.test.Clear()
			p.settings.Reload()
		})

		p.host.Send(protocol.SaveMailSettings.With(in).Call, func(err error) {
			if refusal, ok := errors.AsType[*session.Error](err); ok && fields[refusal.Detail] != nil {
				f.SetBusy(false)
				f.ShowFieldError(fields[refusal.Detail], i18n.T(messages[refusal.Detail]))
				return
			}
			done(err)
		})

		return nil
	}

	f.Open(i18n.T("mail.title"), i18n.T("common.save"), host.Field, port.Field, from.Field, user.Field, password.Field, greeting.Field)
}
