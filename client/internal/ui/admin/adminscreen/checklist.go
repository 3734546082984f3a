package adminscreen

import (
	"regexp"
	"slices"
	"strings"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/admin/precedence"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/admin/serverstatus"
	"phonghop/client/internal/ui/admin/units"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// facts is everything that the checklist is derived from. A pointer is nil until the server has answered, and for a user
// who may not ask.
type facts struct {
	isAdministrator bool
	alerts          agenda.MaintenanceAlerts
	room            roster.State
	today           org.Date
	checks          []protocol.HealthCheck
	mail            *protocol.MailSettings
	devices         *protocol.AllDevices
	security        *protocol.Security
	backups         *protocol.Backups
}

const failed, toDo, good = section.Failed, section.ToDo, section.Good

// remedy is the action of a row's button. It is the ID of a tab, or one of the constants.
type remedy string

const (
	pastePeople        remedy = "paste people"
	setUpOffice        remedy = "set up office"
	addMembers         remedy = "add members"
	setUpMail          remedy = "set up mail"
	printRecoverySheet remedy = "print recovery sheet"
	backUpNow          remedy = "back up now"
	printInstructions  remedy = "print instructions"
	readSignIns        remedy = "read sign-ins"
	uploadCertificate  remedy = "upload certificate"
	dismissRestore     remedy = "dismiss restore"
	checkClock         remedy = "check clock"
	readAdvice         remedy = "read advice" // shows the row's advice
	readAllChecks      remedy = "read all checks"
)

// row is one line of the checklist. It has no button if remedy is empty.
type row struct {
	state         section.Severity
	title, detail string
	buttonKey     string
	remedy        remedy
	// advice is the whole explanation, which may have commands and paths for an IT officer.
	advice string
}

// checklist returns the rows in this order: failed checks, pending tasks (in setup order), passed checks.
func checklist(f facts) []row {
	rows := append([]row{f.people(), f.office(), f.bodies()}, f.precedenceRows()...)
	if f.isAdministrator {
		rows = slices.Concat(rows, f.mailRows(), f.backupRows(), f.deviceRows(), f.alertRows(), f.healthRows())
	} else { // only an administrator can fix these
		for i, r := range rows {
			rows[i].remedy = ""
			if r.state != good {
				rows[i].detail = i18n.T("admin.ask_administrator")
			}
		}
	}

	if lost := f.alerts.LostTitles; len(lost) > 0 {
		rows = append(rows, row{
			state:     toDo,
			title:     i18n.T("restored.server"),
			detail:    i18n.T("restored.lacks", strings.Join(lost, "; ")),
			buttonKey: "restored.understood",
			remedy:    dismissRestore,
			advice:    "",
		})
	}

	slices.SortStableFunc(rows, func(a, b row) int { return int(a.state - b.state) })
	return rows
}

func step(titleKey, detailKey, buttonKey string, c remedy) row {
	return row{state: toDo, title: i18n.T(titleKey), detail: i18n.T(detailKey), buttonKey: buttonKey, remedy: c}
}

func done(titleKey, detail string, c remedy) row {
	return row{state: good, title: i18n.T(titleKey), detail: detail, buttonKey: "common.open", remedy: c}
}

// people comes before office, whose form asks who signs.
func (f facts) people() row {
	count := 0
	for _, p := range f.room.People {
		if p.Kind == roster.KindPerson {
			count++
		}
	}

	if count < 2 {
		return step("admin.add_people", "admin.add_people_help", "desk.paste_people", pastePeople)
	}

	return done(
		"admin.people",
		i18n.T("admin.people_count", i18n.FormatNumber(count), i18n.FormatNumber(len(deskui.ActiveUnits(f.room.Org, "")))),
		"people",
	)
}

func (f facts) office() row {
	documents := f.room.Org.IssuingBody("").Documents
	notice := documents[org.DocumentKind(official.Notice)]
	switch {
	case len(documents) == 0:
		return step("setup.title", "admin.set_up_office_help", "identity.set_up", setUpOffice)
	case f.room.People[notice.Signer].ID == "":
		return step("admin.choose_signers", "admin.choose_signers_help", "common.open", "documents")
	}

	return done("admin.office", f.room.Org.Units[notice.Issuer].Name, "office")
}

func (f facts) bodies() row {
	var names []string
	for _, b := range f.room.Org.SortedBodies() {
		if count := units.CountMembers(f.room, b.ID, f.today); !b.Dissolved && count > 1 { // the setup adds only the chairman
			names = append(names, b.Name+": "+i18n.N("bodies.members", count))
		}
	}

	if len(names) == 0 {
		return step("admin.add_members", "admin.add_members_help", "bodies.add_members", addMembers)
	}

	return done("bodies.title", i18n.JoinWithDots(names...), "bodies")
}

// precedenceRows waits for the office's setup, because the page adds recipients to its defaults.
func (f facts) precedenceRows() []row {
	count := precedence.CountUnconfirmed(f.room)
	if count == 0 || len(f.room.Org.IssuingBody("").Documents) == 0 {
		return nil
	}

	r := step("precedence.step", "precedence.help", "common.open", "precedence")
	r.detail = i18n.N("precedence.unconfirmed", count)
	return []row{r}
}

func (f facts) check(id string) protocol.HealthCheck {
	if at := slices.IndexFunc(f.checks, func(c protocol.HealthCheck) bool { return c.ID == id }); at >= 0 {
		return f.checks[at]
	}
	return protocol.HealthCheck{}
}

func needsAttention(c protocol.HealthCheck) bool {
	return c.State == protocol.HealthCheckBad || c.State == protocol.HealthCheckWarning
}

func (f facts) mailRows() []row {
	switch c := f.check("mail"); {
	case f.mail == nil:
		return nil
	case f.mail.Host == "":
		return []row{step("mail.set_up", "admin.set_up_mail_help", "identity.set_up", setUpMail)}
	case needsAttention(c):
		return []row{{toDo, c.Summary, c.Advice, "mail.edit", "mail", ""}}
	}

	return []row{done("admin.mail", i18n.JoinWithDots(f.mail.From, f.mail.Host), "mail")}
}

func (f facts) backupRows() (out []row) {
	if f.alerts.RecoverySheet {
		out = append(out, step("backups.store_sheet", "backups.store_sheet_help", "backups.print_sheet", printRecoverySheet))
	}

	switch c := f.check("backup"); {
	case f.alerts.BackupMessageKey != "":
		return append(out, row{
			state:     failed,
			title:     i18n.T(f.alerts.BackupMessageKey),
			detail:    serverstatus.DescribeLastBackup(f.alerts.LastBackup),
			buttonKey: "admin.advice",
			remedy:    "backups",
			advice:    "",
		})
	case needsAttention(c):
		return append(out, healthRow(c))
	case c.State == protocol.HealthCheckGood && f.backups != nil && f.backups.Folder != "" && f.backups.Last.IsZero():
		return append(out, row{
			state:     toDo,
			title:     i18n.T("backups.title"),
			detail:    withoutTechnicalDetails(c).Summary,
			buttonKey: "backups.start",
			remedy:    backUpNow,
			advice:    "",
		})
	case c.State == protocol.HealthCheckGood && f.backups != nil && f.backups.Postgres:
		return append(out, done("backups.title", c.Summary, "backups"))
	case c.State == protocol.HealthCheckGood:
		return append(out, row{
			state:     good,
			title:     i18n.T("backups.title"),
			detail:    withoutTechnicalDetails(c).Summary,
			buttonKey: "backups.start",
			remedy:    backUpNow,
			advice:    "",
		})
	}

	return out
}

func (f facts) deviceRows() (out []row) {
	if f.security != nil && f.security.Profile != security.Standard {
		n := len(slices.DeleteFunc(slices.Clone(f.security.Devices), func(d protocol.DeviceApproval) bool { return d.Approved }))
		if n > 0 {
			out = append(out, row{
				state:     toDo,
				title:     i18n.JoinWithDots(i18n.T("security.pending"), i18n.FormatNumber(n)),
				detail:    i18n.T("security.pending_help"),
				buttonKey: "common.open",
				remedy:    "approvals",
				advice:    "",
			})
		}
	}

	if f.devices == nil {
		return out
	}

	online, signedIn, withProblems := serverstatus.CountDevices(*f.devices)
	counts := i18n.T("server_status.devices_now", i18n.FormatNumber(online), i18n.FormatNumber(signedIn))
	switch {
	case withProblems > 0:
		return append(out, row{
			state:     toDo,
			title:     i18n.T("admin.devices_to_see", i18n.FormatNumber(withProblems)),
			detail:    counts,
			buttonKey: "common.open",
			remedy:    "devices",
			advice:    "",
		})
	case signedIn < 2:
		return append(out, step("admin.connect", "admin.connect_help", "admin.print_instructions", printInstructions))
	}

	return append(out, done("server_status.devices", counts, "devices"))
}

func (f facts) alertRows() (out []row) {
	names := func(key string, names []string) string {
		if len(names) == 0 {
			return ""
		}
		return i18n.T(key, strings.Join(names, "; "))
	}

	a := f.alerts
	if a.PINGuessing {
		detail := i18n.Join(" ", names("maintenance.guessing_names", a.PINGuessingTargets), i18n.T("maintenance.guessing_help"))
		out = append(out, row{
			state:     failed,
			title:     i18n.T("maintenance.guessing"),
			detail:    detail,
			buttonKey: "integrations.log",
			remedy:    readSignIns,
			advice:    "",
		})
	}

	if p := a.Clock.Problem; p.IsDoubt() {
		out = append(out, row{
			state:     failed,
			title:     display.ClockTitle(p),
			detail:    display.ClockHelp(p),
			buttonKey: "clock.check",
			remedy:    checkClock,
			advice:    "",
		})
	} else if p != "" {
		out = append(out, row{
			state:     toDo,
			title:     display.ClockTitle(p),
			detail:    display.ClockHelp(p),
			buttonKey: "clock.check",
			remedy:    checkClock,
			advice:    "",
		})
	}

	if a.LogMismatch {
		out = append(out,
			row{
				state:     failed,
				title:     i18n.T("maintenance.log_mismatch"),
				detail:    i18n.T("maintenance.log_mismatch_detail"),
				buttonKey: "admin.advice",
				remedy:    readAdvice,
				advice:    i18n.T("maintenance.log_mismatch_help"),
			},
		)
	}

	if a.BallotsLost {
		out = append(out, row{
			state:     failed,
			title:     i18n.T("maintenance.ballots"),
			detail:    "",
			buttonKey: "admin.advice",
			remedy:    readAdvice,
			advice:    i18n.T("maintenance.ballots_help"),
		})
	}

	if a.DamagedDocuments > 0 {
		titles := names("maintenance.damaged_names", a.DamagedTitles)
		out = append(out, row{
			state:     failed,
			title:     i18n.N("maintenance.damaged", a.DamagedDocuments),
			detail:    titles,
			buttonKey: "admin.advice",
			remedy:    readAdvice,
			advice:    i18n.Join("\n", titles, i18n.T("maintenance.damaged_help")),
		})
	}

	if !a.CertificateDeadline.IsZero() {
		out = append(out, row{
			state:     toDo,
			title:     i18n.T("maintenance.certificate", i18n.FormatDate(a.CertificateDeadline.Local())),
			detail:    "",
			buttonKey: "maintenance.certificate_upload",
			remedy:    uploadCertificate,
			advice:    "",
		})
	}

	return out
}

// healthRows returns the server's own checks that no other row covers.
func (f facts) healthRows() (out []row) {
	passed := 0
	for _, c := range f.checks {
		hasOwnRow := c.ID == "mail" || c.ID == "backup" || c.ID == "recovery_sheet"
		hasAlertRow := c.ID == "certificate" && !f.alerts.CertificateDeadline.IsZero()
		if c.State == protocol.HealthCheckGood {
			passed++
		} else if needsAttention(c) && !hasOwnRow && !hasAlertRow {
			out = append(out, healthRow(c))
		}
	}

	office := f.check("office")
	scans := f.check("ocr")
	if office.State == protocol.HealthCheckGood && scans.State == protocol.HealthCheckGood {
		out = append(out, done("admin.files", i18n.Join(" ", office.Summary, scans.Summary), readAllChecks))
	}
	if passed > 0 {
		out = append(out, done("audit.server", i18n.N("server_status.good", passed), readAllChecks))
	}

	return out
}

func healthRow(c protocol.HealthCheck) row {
	plain := withoutTechnicalDetails(c)
	r := row{
		state:     toDo,
		title:     plain.Summary,
		detail:    plain.Advice,
		buttonKey: "admin.advice",
		remedy:    readAdvice,
		advice:    i18n.Join("\n", c.Summary, c.Advice),
	}
	if c.State == protocol.HealthCheckBad {
		r.state = failed
	}
	return r
}

// The health checks are those of the server's doctor command, and are written for an IT officer.
var (
	systemPathPattern = regexp.MustCompile(`(^|[ (])(/[^ /]+/[^(),:]*|([A-Za-z]:|\\)\\[^(),:]*)[^ (),:.]`)
	commandPattern    = regexp.MustCompile(`--[a-z]|sudo|phonghop-server|netsh|services\.msc|pg_dump|systemd|LUKS|BitLocker|PHONGHOP_`)
)

// withoutTechnicalDetails returns c without commands, flags and system paths.
func withoutTechnicalDetails(c protocol.HealthCheck) protocol.HealthCheck {
	c.Summary = systemPathPattern.ReplaceAllString(c.Summary, "$1…")
	if systemPathPattern.MatchString(c.Advice) || commandPattern.MatchString(c.Advice) {
		c.Advice = i18n.T("server_status.ask_it")
	}
	return c
}
