package adminscreen

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/admin/auditlog"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/admin/serverstatus"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/discovery"
	"phonghop/shared/protocol"
)

// overview is the checklist, beside the code with which devices connect.
type overview struct {
	*Screen
	health     pane.Remote[protocol.HealthReport]
	language   i18n.Language // of health
	mail       pane.Remote[protocol.MailSettings]
	devices    pane.Remote[protocol.AllDevices]
	security   pane.Remote[protocol.Security]
	backups    pane.Remote[protocol.Backups]
	actionErr  error
	wasOffline bool

	shown overviewModel
}

type overviewModel struct {
	rows []row
	join device.RoomJoinDetails
	err  error
}

// Lengths at 100 % scale.
const minChecklistWidth, joinWidth, codeSide = 560, 320, 200

func newOverview(s *Screen) *section.View {
	o := &overview{Screen: s}
	view := section.NewColumn(o.model, o.build)
	if s.access()&administrator != 0 {
		o.fetch()
		view.Actions = func() section.Actions {
			again := section.Action("server_status.check_again", icons.RefreshCw, o.fetch)
			if o.health.IsPending() {
				again = section.Action("server_status.checking", icons.RefreshCw, nil)
			}
			return section.Actions{Buttons: []widget.MenuItem{again}}
		}
	}

	return view
}

func (o *overview) fetch() {
	o.language = i18n.CurrentLanguage()
	o.health.Load(o.host, protocol.GetHealthReport.At().Query("lang", string(o.language)), nil)
	o.mail.Load(o.host, protocol.GetMailSettings.At(), nil)
	o.devices.Load(o.host, protocol.ListDevices.At(), nil)
	o.security.Load(o.host, protocol.GetSecurity.At(), nil)
	o.backups.Load(o.host, protocol.GetBackups.At(), nil)
	o.host.Refresh()
}

func loaded[T any](r *pane.Remote[T]) *T {
	if !r.IsLoaded {
		return nil
	}
	return &r.Value
}

// err returns one error for all requests, because they fail together when the server is unreachable.
func (o *overview) err() error {
	return cmp.Or(o.actionErr, o.health.Err, o.mail.Err, o.devices.Err, o.security.Err)
}

func (o *overview) model() any {
	meetings := o.env.Agenda.Meetings()
	isOffline := meetings.Status.ConnState.IsDisconnected()
	isBackOnline := o.wasOffline && !isOffline
	o.wasOffline = isOffline

	hasFetched := o.language != ""
	if hasFetched && (o.language != i18n.CurrentLanguage() || isBackOnline) {
		o.fetch()
	}

	structure := o.env.RoomAdmin.Org()
	rows := checklist(facts{
		isAdministrator: meetings.CanAdminister,
		alerts:          meetings.Maintenance,
		room:            structure.Room,
		today:           structure.Me.Today,
		checks:          o.health.Value.Checks,
		mail:            loaded(&o.mail),
		devices:         loaded(&o.devices),
		security:        loaded(&o.security),
		backups:         loaded(&o.backups),
	})

	o.shown = overviewModel{rows: rows, join: o.env.Device.JoinInfo(), err: o.err()}
	return o.shown
}

func (o *overview) build() []fyne.CanvasObject {
	m := o.shown
	main := widget.Column(8)
	if m.err != nil {
		main.Add(widget.NewBanner(widget.BannerError, i18n.ErrorMessage(m.err), "", nil))
	}

	open := len(slices.DeleteFunc(slices.Clone(m.rows), func(r row) bool { return r.state == good }))
	if open > 0 {
		main.Add(widget.Column(
			8,
			section.Heading(i18n.JoinWithDots(i18n.T("admin.to_do"), i18n.FormatNumber(open))),
			o.buildRows(m.rows[:open]),
			widget.Column(0),
		))
	}

	if open < len(m.rows) {
		heading := section.Heading(i18n.T("admin.working"))
		main.Add(widget.Column(8, heading, o.buildRows(m.rows[open:])))
	}

	return []fyne.CanvasObject{pane.WithSideColumn(main, o.buildJoinCard(m.join), minChecklistWidth, joinWidth)}
}

func (o *overview) buildRows(rows []row) fyne.CanvasObject {
	out := make([]section.Status, len(rows))
	for i, r := range rows {
		out[i] = section.Status{Severity: r.state, Title: r.title, Detail: r.detail}
		if r.remedy != "" {
			out[i].Button = i18n.T(r.buttonKey)
			out[i].Run = func() { o.apply(r) }
		}
	}

	return section.StatusList(out...)
}

func (o *overview) buildJoinCard(join device.RoomJoinDetails) fyne.CanvasObject {
	card := widget.Column(8)
	if code, err := discovery.QRImage(join.QRLink, 4); err == nil && join.QRLink != "" {
		picture := &canvas.Image{Image: code, FillMode: canvas.ImageFillContain, ScaleMode: canvas.ImageScalePixels}
		picture.SetMinSize(fyne.NewSquareSize(min(theme.Scaled(codeSide), codeSide)))
		card.Add(picture)
	}

	card.Add(widget.NewText(join.URL, widget.StyleStrong.Centered()))
	if join.KeyCode != "" { // a browser does not learn it
		card.Add(widget.NewText(i18n.T("admin.room_code", join.KeyCode), widget.StyleSecondary.Centered()))
	}
	card.Add(section.Button("admin.print_instructions", icons.QRCode, o.printInstructions))

	return widget.Column(8, section.Heading(i18n.T("admin.connect")), widget.NewPanel(card))
}

func (o *overview) printInstructions() {
	address := strings.TrimPrefix(o.env.Device.JoinInfo().URL, "https://")
	section.Print(o.host, protocol.GetJoinSheet.At().Query("address", address), func(err error) {
		o.actionErr = err
		o.host.Refresh()
	})
}

// apply takes the user to the remedy of a row.
func (o *overview) apply(r row) {
	switch r.remedy {
	case pastePeople:
		o.room.OpenPeopleImportPage()
	case setUpOffice:
		o.units.OpenSetup()
	case addMembers:
		o.addMembers()
	case setUpMail:
		view, openForm := serverstatus.MailSetup(o.host)
		o.showAs("mail", func(*Screen) *section.View { return view() })
		openForm()
	case printRecoverySheet:
		o.backupSection().OpenRecoverySheet()
	case backUpNow:
		backups := o.backupSection()
		o.showAs("backups", func(*Screen) *section.View { return backups.View() })
		backups.Start()
	case printInstructions:
		o.printInstructions()
	case readSignIns:
		o.showLog(auditlog.Filter{OnlyRefused: true})
	case uploadCertificate:
		if page, err := url.Parse(o.env.Device.JoinInfo().URL + "/certificate"); err == nil {
			_ = fyne.CurrentApp().OpenURL(page) // the browser reports its own errors
		}
	case dismissRestore:
		o.env.Agenda.DismissRestoreReport()
	case checkClock:
		o.openClock()
	case readAdvice:
		o.openReport(i18n.T("admin.advice"), r.advice)
	case readAllChecks:
		lines := []string{o.health.Value.Version}
		for _, c := range o.health.Value.Checks {
			lines = append(lines, i18n.Join(" ", c.Summary, c.Advice))
		}
		o.openReport(i18n.T("audit.server"), strings.Join(lines, "\n"))
	default:
		o.Show(string(r.remedy))
	}
}

// openReport shows a text that the user may have to pass on to an IT officer.
func (o *overview) openReport(title, text string) {
	var button *widget.Button
	button = section.Button("server_status.copy", icons.Copy, func() {
		input.CopyText(text)
		button.SetIcon(icons.Check)
	})
	page := pane.FormLayout(title, o.host.Back, widget.DialogButtons(button), pane.Paragraphs(text, widget.StyleBody))
	o.host.Push(&pane.Page{Object: page, IsPanel: true})
}

// openClock lets the administrator compare the room's time with the device's, and confirm or correct it.
func (o *overview) openClock() {
	alert := o.env.Agenda.Meetings().Maintenance.Clock
	buttons := display.ClockButtons(alert, o.host.Confirm, func(call protocol.Call) {
		o.host.Back()
		o.host.Send(call, func(err error) {
			o.actionErr = err
			o.host.Refresh()
		})
	})

	text := i18n.Join("\n", display.ClockTimes(alert, clock.Now()), display.ClockHelp(alert.Problem))
	page := pane.FormLayout(
		display.ClockTitle(alert.Problem),
		o.host.Back,
		widget.DialogButtons(buttons...),
		pane.Paragraphs(text, widget.StyleBody),
	)

	o.host.Push(&pane.Page{Object: page, IsPanel: true})
}

// addMembers leads to the members of the Committee, or to the office's setup, which creates that body.
func (o *overview) addMembers() {
	office := o.env.RoomAdmin.Org().Room.Org
	switch body := office.IssuingBody(""); {
	case body.ID != "":
		o.units.AddMembers(body.ID)
	case len(office.Bodies) == 0:
		o.units.OpenSetup()
	default:
		o.Show("bodies")
	}
}
