// Package signinlog is the page with a room's sign-in log, which can be filtered and exported. Open shows it.
package signinlog

import (
	"cmp"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Service is implemented by admin.RoomService.
type Service interface {
	People() admin.PeopleView
}

// selectablePeriodsInDays lists the time periods by which the log can be filtered. Each period is a number of days
// ending today; 0 means the whole log.
var selectablePeriodsInDays = []int{1, 7, 30, 0}

// signInLogPage shows the audit log of successful and refused sign-ins, with times and devices.
type signInLogPage struct {
	host              *pane.Host
	service           Service
	personFilter      meeting.PersonID
	filterName        string // for a personFilter that is not on the roster
	periodOptions     *form.OptionGroup
	refusedOnlyOption *form.OptionGroup
	recordList        *sortable.List
	footer            *pane.Component
	component         *pane.Component

	records []protocol.SignInRecord         // of all pages so far
	log     pane.Remote[protocol.SignInLog] // the latest page
	saveErr error
}

// Open shows the sign-in log, initially for the last seven days.
func Open(h *pane.Host, service Service) { OpenFor(h, service, "", "") }

// OpenFor is like Open, but starts with the records whose Person field is id. name is shown as the filter.
func OpenFor(h *pane.Host, service Service, id, name string) {
	l := &signInLogPage{host: h, service: service, personFilter: meeting.PersonID(id), filterName: name, footer: pane.NewComponent(), component: pane.NewSpaceFillingComponent(), recordList: sortable.NewList(h.Lifecycle, nil)}
	l.periodOptions = form.NewOptionGroup(false, []string{i18n.T("sign_ins.today"), i18n.T("sign_ins.week"), i18n.T("sign_ins.month"), i18n.T("sign_ins.all")}, 1)
	l.refusedOnlyOption = form.NewOptionGroup(true, []string{i18n.T("sign_ins.only_refused")})
	l.periodOptions.OnChange, l.refusedOnlyOption.OnChange = l.reload, l.reload
	l.fetchNextPage()
	h.Stack.Push(pane.Page{Object: l.component.Object(), Refresh: l.refresh})
}

func (l *signInLogPage) query() protocol.Request[protocol.SignInLog] {
	return protocol.ListSignIns.At().Query("person", string(l.personFilter)).Flag("refused", l.refusedOnlyOption.Selected[0]).
		Query("from", deskui.FirstOfLastDays(l.host.Now(), selectablePeriodsInDays[l.periodOptions.SelectedIndex()]))
}

// reload fetches the log again, starting from the newest record.
func (l *signInLogPage) reload() {
	l.records, l.log.Value.Next = nil, 0
	l.fetchNextPage()
}

// fetchNextPage loads the next page of records.
func (l *signInLogPage) fetchNextPage() {
	l.saveErr = nil
	l.log.Load(l.host, l.query().Number("before", l.log.Value.Next), func(page protocol.SignInLog, _ error) {
		l.records = append(l.records, page.SignIns...)
	})
	l.refresh()
}

func (l *signInLogPage) refresh() bool {
	cards := make([]sortable.Row, len(l.records))
	for i, r := range l.records {
		cards[i] = sortable.Row{ID: strconv.FormatInt(r.ID, 10), Card: signInRow(r)}
	}
	l.recordList.SetRows(cards, false, true)
	l.footer.RebuildIfChanged([]any{len(l.records), l.log.Revision, l.saveErr}, l.buildFooter)
	whole := l.component.RebuildIfChanged([]any{l.personFilter, i18n.CurrentLanguage()}, func() fyne.CanvasObject {
		of := cmp.Or(l.filterName, i18n.T("sign_ins.everybody"))
		if p, ok := l.service.People().Person(l.personFilter); ok {
			of = p.Name
		}
		var footer fyne.CanvasObject
		if l.host.Save != nil {
			footer = widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("sign_ins.save"), widget.ButtonTinted, l.export).WithIcon(icons.Download))
		}
		return pane.FormLayout(i18n.T("sign_ins.title"), l.host.Back, footer, widget.NewText(i18n.T("sign_ins.help"), widget.StyleSecondary),
			widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: of, ShowChevron: true}, l.pickPerson), l.periodOptions.Object(i18n.T("sign_ins.days")), l.refusedOnlyOption.Object(""), l.recordList, l.footer.Object())
	})
	if !whole {
		l.component.Object().Refresh()
	}
	return true
}

// pickPerson lets the user select whose sign-ins are shown.
func (l *signInLogPage) pickPerson() {
	h := l.host
	p := deskui.NewPersonPicker(l.service.People().People, []meeting.PersonID{l.personFilter})
	p.OnPick = func(id meeting.PersonID) {
		l.personFilter, l.filterName = id, ""
		h.Back()
		l.reload()
	}
	all := widget.NewButton(i18n.T("sign_ins.everybody"), widget.ButtonTinted, func() { p.OnPick("") })
	h.Stack.Push(p.Page(i18n.T("sign_ins.whose"), h.Back, all, i18n.T("desk.roster_empty")))
}

// buildFooter builds the "more" button or a loading, error or empty message.
func (l *signInLogPage) buildFooter() fyne.CanvasObject {
	switch {
	case l.saveErr != nil:
		return widget.NewBanner(widget.BannerError, i18n.ErrorMessage(l.saveErr), i18n.T("common.retry"), l.export)
	case l.log.Err != nil:
		return l.log.Status()[0]
	case l.log.IsPending():
		return widget.NewText(i18n.T("common.loading"), widget.StyleSecondary)
	case len(l.records) == 0:
		return widget.NewText(i18n.T("sign_ins.none"), widget.StyleSecondary)
	case l.log.Value.Next > 0:
		return widget.NewButton(i18n.T("sign_ins.more"), widget.ButtonTinted, l.fetchNextPage)
	}
	return nil
}

// signInRow returns the card of one record: person, outcome, time and device.
func signInRow(r protocol.SignInRecord) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.LogIn}, Title: r.Name}
	if r.Name == "" {
		data.Title = i18n.T("sign_ins.nobody")
	}
	when := i18n.FormatLogTime(r.At)
	where := r.Device.Name
	if r.From != "" {
		where = i18n.JoinWithDots(where, i18n.T("sign_ins.from."+r.From))
	}
	if r.Unencrypted {
		where = i18n.JoinWithDots(where, i18n.T("sign_ins.clear"))
	}
	switch r.What {
	case protocol.SignInRefused:
		data.Badge.Icon = icons.X
		chip := i18n.T("sign_ins.did.refused")
		if r.Times > 1 {
			chip = i18n.T("sign_ins.refused_times", i18n.FormatNumber(r.Times))
		}
		data.Chips = append(data.Chips, widget.NewChip(chip, widget.ChipNegative))
		where = i18n.JoinWithDots(i18n.T("sign_ins.code."+r.Code), where)
	case protocol.SignedIn:
	case protocol.SignedOut:
		data.Badge.Icon = icons.LogOut
		if r.By != "" {
			where = i18n.JoinWithDots(where, i18n.T("sign_ins.done_by", r.By))
		}
		where = i18n.JoinWithDots(i18n.T("sign_ins.did."+r.What), where)
	default:
		data.Badge.Icon = icons.KeyRound
		if r.By != "" { // otherwise the device itself did it
			where = i18n.JoinWithDots(r.Device.Name, i18n.T("sign_ins.done_by", r.By))
		}
		where = i18n.JoinWithDots(i18n.T("sign_ins.did."+r.What), where)
	}
	if r.Times > 1 && r.What != protocol.SignInRefused {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("sign_ins.repeated", i18n.FormatNumber(r.Times)), widget.ChipNeutral))
	}
	if r.What == protocol.PINGuessingDetected && r.Name == "" {
		data.Title, where = i18n.T("sign_ins.did.guessing"), ""
	}
	data.Subtitle = i18n.Join("\n", when, where)
	return data
}

// export saves the log, with the current filters, as a table on the device.
func (l *signInLogPage) export() {
	l.host.Download(l.query().AsCSV(), i18n.T("sign_ins.file"), func(err error) {
		l.saveErr = err
		l.refresh()
	})
}
