package homescreen

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/home/inbox"
	"phonghop/client/internal/feature/home/owed"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/protocol"
)

// waitingSection shows what others owe the user ("Đang chờ người khác"). It keeps its selection while the page is drawn again.
type waitingSection struct {
	shell.Env
	table *table.Table
	// rowsByID has the server's rows for each row of the table. Only that of a group of tasks has several.
	rowsByID map[string][]protocol.WaitingRow
	all      []protocol.WaitingRow
}

func waitingColumns() []table.Column {
	return []table.Column{
		{Title: i18n.T("waiting.who"), Width: 150, Stretch: 1, Wraps: true},
		{Title: i18n.T("waiting.unit"), Width: 110, Stretch: 1, WideOnly: true},
		{Title: i18n.T("waiting.what"), Width: 200, Stretch: 5},
		{Title: i18n.T("waiting.due"), Width: 132},
		{Title: i18n.T("waiting.contact"), Width: 205},
		{Title: i18n.T("waiting.phone"), Width: 140, Wraps: true},
	}
}

func newWaitingSection(env shell.Env, scroll *widget.Scroll) *waitingSection {
	w := &waitingSection{Env: env, table: table.New(waitingColumns()...)}
	w.table.IsSortable = true
	w.table.OnSelectionChanged = w.Shell.Redraw
	w.table.OnDoubleClick = func(id string) { w.open(w.rowsByID[id], false) }
	w.table.Menu = w.contextMenu
	w.table.SetParentScroll(scroll)
	return w
}

func rowID(r protocol.WaitingRow) string {
	if r.Group != "" {
		return string(r.Obligation.Kind) + "/" + r.Group
	}
	return string(r.Obligation.ID()) + "/" + string(r.Person)
}

// build returns the heading with the actions, and the table. It returns nil if there are no rows.
func (w *waitingSection) build(all []protocol.WaitingRow, today time.Time) []fyne.CanvasObject {
	w.all = all
	w.rowsByID = map[string][]protocol.WaitingRow{}
	var ids []string
	for _, r := range all {
		id := rowID(r)
		if w.rowsByID[id] == nil {
			ids = append(ids, id)
		}
		w.rowsByID[id] = append(w.rowsByID[id], r)
	}

	rows := make([]table.Row, len(ids))
	for i, id := range ids {
		rows[i] = table.Row{ID: id, Cells: waitingCells(w.rowsByID[id], today)}
	}

	w.table.SetColumns(waitingColumns()...)
	w.table.SetRows(rows)
	if len(rows) == 0 {
		return nil
	}

	heading := widget.NewText(i18n.T("waiting.title", len(rows)), widget.StyleCardTitle)
	actions := w.buildActions()
	if !w.Shell.ShowsTables() {
		return []fyne.CanvasObject{widget.Column(6, widget.Column(0), heading), widget.NewWrappingRow(8, actions...), w.table}
	}
	return []fyne.CanvasObject{widget.Row(8, 0, append([]fyne.CanvasObject{heading}, actions...)...), w.table}
}

// verbKeys names the obligations that have no kind of row in the inbox, or whose row there is too long for a table.
var verbKeys = map[obligation.Kind]string{
	obligation.Comment:    "inbox.comment_on_official",
	obligation.Approval:   "inbox.approve_official",
	obligation.Correction: "inbox.submit_official",
	obligation.Signature:  "inbox.sign_official",
	obligation.TaskResult: "task.title",
}

// waitingCells describes the first of the rows, and counts the others.
func waitingCells(rows []protocol.WaitingRow, today time.Time) []table.Cell {
	r := rows[0]
	o := r.Obligation
	what := i18n.Join(": ", i18n.T(cmp.Or(verbKeys[o.Kind], inbox.KindOf(o).VerbKey)), o.Title)
	switch {
	case r.Group != "":
		what = i18n.JoinWithDots(i18n.T("waiting.progress", r.Progress.Done, r.Progress.Total), what)
	case o.Official.Type != "":
		what = i18n.JoinWithDots(what, o.MeetingTitle)
	}

	phone := formatPhone(r.Phone)
	switch {
	case len(rows) > 1: // "Đã gọi điện" and the result of a reminder have each number
		phone = ""
	case r.GetsNoSMS:
		phone = i18n.Join("\n", phone, i18n.T("waiting.no_sms"))
	}

	return []table.Cell{
		{Text: namesOf(rows, 1)},
		{Text: r.Unit, Color: theme.SecondaryTextColor},
		{Text: what},
		dueCell(r, today),
		groupContactCell(rows, today),
		{Text: phone},
	}
}

// namesOf names at most limit people of the rows, and counts the others.
func namesOf(rows []protocol.WaitingRow, limit int) string {
	var names []string
	for _, r := range (owed.Outcome{Rows: rows}).People() {
		names = append(names, r.Name)
	}
	return joinNames(names, limit)
}

func joinNames(names []string, limit int) string {
	if len(names) > limit {
		return i18n.T("waiting.and_others", strings.Join(names[:limit], ", "), len(names)-limit)
	}
	return strings.Join(names, ", ")
}

// formatPhone groups the digits of a mobile number, so that it is easy to dial. The spaces do not break.
func formatPhone(number string) string {
	if len(number) != 10 || number[0] != '0' {
		return number
	}
	return number[:4] + "\u00a0" + number[4:7] + "\u00a0" + number[7:]
}

func dueCell(r protocol.WaitingRow, today time.Time) table.Cell {
	due := r.Obligation.Due.Local()
	cell := table.ChipCell(datefmt.DayAndMonth(due), widget.ChipNeutral)
	switch {
	case r.IsLate:
		cell = table.ChipCell(i18n.T("waiting.late", daysLate(due, today)), widget.ChipNegative)
	case datefmt.Date(due) == datefmt.Date(today):
		cell.Text = i18n.T("waiting.today")
	case datefmt.Date(due) == datefmt.Date(today.AddDate(0, 0, 1)):
		cell.Text = i18n.T("waiting.tomorrow")
	}

	cell.SortKey = table.TimeKey(due)
	return cell
}

var contactKeys = map[protocol.ContactState]string{
	protocol.NotNotified:  "waiting.not_notified",
	protocol.NotReachable: "waiting.not_reachable",
	protocol.NoticeFailed: "waiting.failed",
	protocol.NoticeQueued: "waiting.queued",
	protocol.NoticeSeen:   "waiting.seen",
	protocol.Called:       "waiting.called",
}

// groupContactCell claims nothing that is true of only some of the rows' people.
func groupContactCell(rows []protocol.WaitingRow, today time.Time) table.Cell {
	all := owed.Outcome{Rows: rows}
	people := len(all.People())
	if reached := people - len(owed.Outcome{Rows: all.Unreached()}.People()); reached > 0 && reached < people {
		return table.Cell{Text: i18n.T("waiting.partly_reached", reached, people), Color: theme.SecondaryTextColor}
	}
	return contactCell(slices.MinFunc(rows, owed.CompareContacts).Contact, today)
}

// askWhichPerson calls then with the rows of one person, or with all. It asks only if the rows have several people.
func askWhichPerson(anchor fyne.CanvasObject, rows []protocol.WaitingRow, then func(owed.Outcome)) {
	all := owed.Outcome{Rows: rows}
	people := all.People()
	if len(people) == 1 {
		then(all)
		return
	}

	menu := input.Menu{OnPicked: func(i int) {
		if i < len(people) {
			then(all.Of(people[i]))
		} else {
			then(all)
		}
	}}
	for _, r := range people {
		menu.Options = append(menu.Options, input.MenuOption{Label: r.Name, Detail: formatPhone(r.Phone)})
	}
	menu.Options = append(menu.Options, input.MenuOption{Label: i18n.T("waiting.called_all", len(people))})
	menu.ShowBelow(anchor)
}

// newCalledButton returns the button that records a call. onRecorded may be nil.
func newCalledButton(env shell.Env, rows []protocol.WaitingRow, onRecorded func()) (button *widget.Button) {
	button = widget.NewButton(i18n.T("waiting.called"), widget.ButtonPlain, func() {
		askWhichPerson(button, rows, func(called owed.Outcome) {
			recordCalls(env, called.Rows)
			if onRecorded != nil {
				onRecorded()
			}
		})
	})
	return button
}

func recordCalls(env shell.Env, rows []protocol.WaitingRow) {
	env.Owed.RecordCalls(rows, env.Shell.Host.Lifecycle.MainThreadCallback(env.Shell.ShowCommandResult))
}

func newCopyButton(env shell.Env, rows []protocol.WaitingRow) (button *widget.Button) {
	button = widget.NewButton(i18n.T("waiting.copy"), widget.ButtonTinted, func() {
		askWhichPerson(button, rows, func(chosen owed.Outcome) {
			input.CopyText(chosen.TextForChat())
			env.Shell.ShowToast(i18n.T("desk.copied"))
		})
	}).WithIcon(icons.Copy)
	return button
}

// contactCell describes the latest notice. If that is only in the app, an earlier call or sighting says more.
func contactCell(c protocol.Contact, today time.Time) table.Cell {
	state, at, channel := c.State()
	if state == protocol.NotReachable && !(c.SeenAt.IsZero() && c.CalledAt.IsZero()) {
		state, at, channel = protocol.Contact{SeenAt: c.SeenAt, CalledAt: c.CalledAt}.State()
	}

	cell := table.Cell{Text: contactText(state, channel), Color: theme.SecondaryTextColor}
	switch at = at.Local(); {
	case state == protocol.NoticeFailed:
		cell.Color = theme.NegativeColor
	case !state.IsReached():
	case datefmt.Date(at) == datefmt.Date(today):
		cell.Text += " " + datefmt.Time(at)
	default:
		cell.Text += " " + datefmt.DayAndMonth(at)
	}
	return cell
}

var handedOverKeys = map[protocol.Channel]string{
	protocol.ByEmail:   "waiting.sent_email",
	protocol.BySMS:     "waiting.sent_sms",
	protocol.ByWebhook: "waiting.sent_webhook",
}

func contactText(state protocol.ContactState, channel protocol.Channel) string {
	return i18n.T(cmp.Or(contactKeys[state], handedOverKeys[channel]))
}

func (w *waitingSection) rowsOf(ids []string) (out []protocol.WaitingRow) {
	for _, id := range ids {
		out = append(out, w.rowsByID[id]...)
	}
	return out
}

// clearSelection follows each action, so that the next one does not include a row that is scrolled out of view.
func (w *waitingSection) clearSelection() {
	w.table.SetSelection()
	w.Shell.Redraw()
}

// contextMenu has the actions where the buttons are scrolled out of view.
func (w *waitingSection) contextMenu(ids []string) []widget.MenuItem {
	rows := w.rowsOf(ids)
	out := []widget.MenuItem{{Icon: icons.Bell, Label: i18n.T("waiting.remind"), Run: func() { w.remind(rows) }}}
	if len(owed.Outcome{Rows: rows}.People()) == 1 {
		out = append(out, widget.MenuItem{Icon: icons.Check, Label: i18n.T("waiting.called"), Run: func() {
			recordCalls(w.Env, rows)
			w.clearSelection()
		}})
	}
	if len(ids) == 1 {
		out = append(out, widget.MenuItem{Icon: icons.Pencil, Label: openLabel(rows), Run: func() { w.open(rows, true) }})
	}
	return out
}

// openLabel names the action that open takes for one row of the table.
func openLabel(rows []protocol.WaitingRow) string {
	if len(rows) == 1 && rows[0].Obligation.Kind == obligation.TaskResult {
		return i18n.T("waiting.record")
	}
	return i18n.T("waiting.open")
}

// buildActions returns the buttons for the selected rows. Without a selection, one button reminds all who are late, or else all.
func (w *waitingSection) buildActions() []fyne.CanvasObject {
	remind := func(label string, rows []protocol.WaitingRow) fyne.CanvasObject {
		return widget.NewButton(label, widget.ButtonTinted, func() { w.remind(rows) }).WithIcon(icons.Bell)
	}

	selected := w.rowsOf(w.table.Selection())
	if len(selected) == 0 {
		late := slices.DeleteFunc(slices.Clone(w.all), func(r protocol.WaitingRow) bool { return !r.IsLate })
		if len(late) > 0 {
			return []fyne.CanvasObject{remind(i18n.N("waiting.remind_late", len(owed.Outcome{Rows: late}.People())), late)}
		}
		return []fyne.CanvasObject{remind(i18n.N("waiting.remind_all", len(owed.Outcome{Rows: w.all}.People())), w.all)}
	}

	out := []fyne.CanvasObject{
		widget.NewButton(i18n.T("waiting.selected", len(w.table.Selection())), widget.ButtonPlain, w.clearSelection).WithIcon(icons.X),
		remind(i18n.T("waiting.remind"), selected),
		newCalledButton(w.Env, selected, w.clearSelection),
	}

	isOther := func(r protocol.WaitingRow) bool { return r.Obligation.Kind != obligation.Reply }
	switch {
	case !slices.ContainsFunc(selected, isOther):
		var record *widget.Button
		record = widget.NewButton(i18n.T("waiting.record"), widget.ButtonPlain, func() { w.askForReply(record, selected) })
		out = append(out, record)
	case len(w.table.Selection()) == 1:
		out = append(out, widget.NewButton(openLabel(selected), widget.ButtonPlain, func() { w.open(selected, true) }))
	}
	return out
}

func (w *waitingSection) remind(rows []protocol.WaitingRow) {
	isChosen := map[protocol.Debtor]bool{}
	for _, r := range rows {
		isChosen[r.Debtor()] = true
	}
	done := w.Shell.Host.Lifecycle.MainThreadCallback(w.Shell.ShowCommandResult)
	w.Owed.Remind(func(r protocol.WaitingRow) bool { return isChosen[r.Debtor()] }, done)
	w.clearSelection()
}

// askForReply records one reply to an invitation for all the rows. The meeting's page has the form with a reason and a stand-in.
func (w *waitingSection) askForReply(anchor fyne.CanvasObject, rows []protocol.WaitingRow) {
	replies := []meeting.RSVPReply{meeting.Coming, meeting.Absent}
	who := namesOf(rows, 2)
	menu := input.Menu{Options: []input.MenuOption{
		{Label: i18n.T("rsvp.coming"), Detail: who},
		{Label: i18n.T("rsvp.absent"), Detail: who},
	}}
	menu.OnPicked = func(i int) {
		w.clearSelection()
		for _, r := range rows {
			give := meeting.GiveRSVP{Person: r.Person, Reply: replies[i], ExpectedStart: r.Obligation.Due}
			w.Shell.Host.Send(session.Command(r.Obligation.Meeting, give), func(err error) {
				if err != nil {
					w.Shell.ShowCommandResult(err)
				}
				w.Owed.Reload()
			})
		}
	}
	menu.ShowBelow(anchor)
}

// open goes to the place where the answer to a row of the table is recorded.
func (w *waitingSection) open(rows []protocol.WaitingRow, entersResult bool) {
	w.table.SetSelection()
	switch o := rows[0].Obligation; o.Kind {
	case obligation.TaskResult, obligation.TaskReview, obligation.TaskDecision:
		if _, isInvolved := w.Device.SessionView().Tasks.Task(o.Task); isInvolved && len(rows) > 1 {
			w.Shell.Go(route.TaskGroup{Task: o.Task})
		} else {
			w.Shell.Go(route.Task{ID: o.Task, EntersResult: entersResult && o.Kind == obligation.TaskResult})
		}
	case obligation.PollAnswer, obligation.PollApproval, obligation.PollCorrection:
		w.Shell.Go(route.Poll{ID: o.Meeting})
	case obligation.Comment, obligation.Approval, obligation.Correction, obligation.Signature:
		w.Shell.Go(route.ListedOfficialDocument{Meeting: o.Meeting, Ref: o.Official})
	case obligation.DocumentsReview:
		openSubmission(w.Env, o.Meeting, string(o.Item))
	case obligation.Documents, obligation.AdvanceVote:
		w.Shell.Go(route.Meeting{ID: o.Meeting, Item: o.Item})
	default:
		w.Shell.Go(route.Meeting{ID: o.Meeting, Tab: "people"})
	}
}

// AddReminderPrompt registers the panel that says whom the user's latest reminder has reached.
func AddReminderPrompt(env shell.Env) {
	shell.AddPrompt(env.Shell, func() int { return env.Owed.Outcome().Revision }, func(int, func()) fyne.CanvasObject {
		return buildOutcome(env, env.Owed.Outcome())
	})
}

// maxNamesInOutcome limits each line of the outcome. The table has all people.
const maxNamesInOutcome = 6

func buildOutcome(env shell.Env, outcome owed.Outcome) fyne.CanvasObject {
	var labels []string
	namesByLabel := map[string][]string{}
	isReached := map[string]bool{}
	reached := 0
	people := outcome.People()
	for _, r := range people {
		state, _, channel := r.Contact.State()
		label := contactText(state, channel)
		isNew := func(x protocol.WaitingRow) bool { return !x.WasJustReminded }
		switch {
		case state == protocol.NotReachable:
			label = i18n.T("waiting.only_in_app")
		case state.IsReached() && !slices.ContainsFunc(outcome.Of(r).Rows, isNew):
			label = i18n.T("waiting.just_reminded", datefmt.Time(r.Contact.NoticeAt.Local()))
		}
		if namesByLabel[label] == nil {
			labels = append(labels, label)
		}

		name := r.Name
		isReached[label] = state.IsReached()
		if state.IsReached() {
			reached++
		} else if r.Phone != "" {
			name += " (" + formatPhone(r.Phone) + ")"
		}
		namesByLabel[label] = append(namesByLabel[label], name)
	}

	title := i18n.T("waiting.outcome", reached, len(people))
	closeButton := widget.NewIconButton(icons.X, i18n.T("common.close"), env.Owed.DismissOutcome).WithoutLabel()
	column := widget.Column(8, widget.Row(8, 0, widget.NewText(title, widget.StyleStrong), closeButton))
	for _, label := range labels {
		if text := i18n.Join(": ", label, joinNames(namesByLabel[label], maxNamesInOutcome)); isReached[label] {
			column.Add(widget.Row(8, 1, widget.NewIcon(icons.Check, theme.PositiveColor, 20), widget.NewText(text, widget.StyleBody)))
		} else {
			column.Add(widget.NewText(text, widget.StyleSecondary))
		}
	}

	if unreached := outcome.Unreached(); len(unreached) > 0 {
		buttons := widget.NewWrappingRow(8, newCalledButton(env, unreached, nil))
		if outcome.TextForChat() != "" {
			buttons.Add(newCopyButton(env, unreached))
		}
		column.Add(buttons)
	}

	return widget.NewPanel(column)
}
