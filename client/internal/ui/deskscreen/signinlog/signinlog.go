// Package signinlog is the page with a room's sign-in log, which can be filtered and exported. Open shows it.
package signinlog

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// Service is implemented by admin.RoomService.
type Service interface {
	People() admin.PeopleView
	SignIns(q admin.SignInQuery, done func(found protocol.SignInLog, err error))
	SignInsCSV(q admin.SignInQuery, done func(data []byte, err error))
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

	records             []protocol.SignInRecord
	nextPageCursor      int64
	latestRequestNumber int // used to ignore stale responses
	requestPending      bool
	lastErr             error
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
	l.refresh()
	h.Stack.Push(pane.Page{Object: l.component.Object(), Refresh: l.refresh})
}

func (l *signInLogPage) buildQuery() admin.SignInQuery {
	q := admin.SignInQuery{Person: string(l.personFilter), Refused: l.refusedOnlyOption.Selected[0], Before: l.nextPageCursor}
	if days := selectablePeriodsInDays[l.periodOptions.SelectedIndex()]; days > 0 {
		q.From = l.host.Now().In(workday.VietnamTimeZone).AddDate(0, 0, 1-days).Format(time.DateOnly)
	}
	return q
}

// reload fetches the log again, starting from the newest record.
func (l *signInLogPage) reload() {
	l.records, l.nextPageCursor = nil, 0
	l.fetchNextPage()
	l.refresh()
}

// fetchNextPage loads the next page of records.
func (l *signInLogPage) fetchNextPage() {
	l.latestRequestNumber++
	seq := l.latestRequestNumber
	l.requestPending, l.lastErr = true, nil
	l.service.SignIns(l.buildQuery(), func(found protocol.SignInLog, err error) {
		l.host.Lifecycle.RunOnMainThread(func() {
			if seq != l.latestRequestNumber {
				return
			}
			l.requestPending, l.lastErr = false, err
			if err == nil {
				l.records, l.nextPageCursor = append(slices.Clip(l.records), found.SignIns...), found.Next
			}
			l.host.Stack.Refresh()
		})
	})
}

func (l *signInLogPage) refresh() bool {
	cards := make([]sortable.Row, len(l.records))
	for i, r := range l.records {
		cards[i] = sortable.Row{ID: strconv.FormatInt(r.ID, 10), Card: signInRow(r)}
	}
	l.recordList.SetRows(cards, false, true)
	l.footer.RebuildIfChanged([]any{len(l.records), l.latestRequestNumber, l.requestPending, device.ErrorCode(l.lastErr)}, l.buildFooter)
	whole := l.component.RebuildIfChanged([]any{l.personFilter, i18n.CurrentLanguage()}, func() fyne.CanvasObject {
		of := cmp.Or(l.filterName, i18n.T("sign_ins.everybody"))
		if p, ok := l.service.People().Person(l.personFilter); ok {
			of = p.Name
		}
		var footer fyne.CanvasObject
		if l.host.Save != nil {
			footer = widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("sign_ins.save"), widget.ButtonOutlined, l.export).WithIcon(icons.Download))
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
	all := widget.NewButton(i18n.T("sign_ins.everybody"), widget.ButtonOutlined, func() { p.OnPick("") })
	h.Stack.Push(p.Page(i18n.T("sign_ins.whose"), h.Back, all, i18n.T("desk.roster_empty")))
}

// buildFooter builds the "more" button or a loading, error or empty message.
func (l *signInLogPage) buildFooter() fyne.CanvasObject {
	switch {
	case l.lastErr != nil:
		return widget.NewBanner(widget.BannerError, i18n.ErrorMessage(l.lastErr), i18n.T("common.retry"), func() { l.fetchNextPage(); l.refresh() })
	case l.requestPending:
		return widget.NewText(i18n.T("common.loading"), widget.StyleSecondary)
	case len(l.records) == 0:
		return widget.NewText(i18n.T("sign_ins.none"), widget.StyleSecondary)
	case l.nextPageCursor > 0:
		return widget.NewButton(i18n.T("sign_ins.more"), widget.ButtonOutlined, func() { l.fetchNextPage(); l.refresh() })
	}
	return nil
}

// signInRow returns the card of one record: person, outcome, time and device.
func signInRow(r protocol.SignInRecord) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.LogIn}, Title: r.Name}
	if r.Name == "" {
		data.Title = i18n.T("sign_ins.nobody")
	}
	at := r.At.In(workday.VietnamTimeZone)
	when := at.Format("15:04:05") + ", " + i18n.FormatDate(at)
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
		data.Chips = append(data.Chips, widget.NewChip(chip, widget.ChipNotice))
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
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("sign_ins.repeated", i18n.FormatNumber(r.Times)), widget.ChipNotice))
	}
	if r.What == protocol.PINGuessingDetected && r.Name == "" {
		data.Title, where = i18n.T("sign_ins.did.guessing"), ""
	}
	data.Subtitle = i18n.Join("\n", when, where)
	return data
}

// export saves the log, with the current filters, as a table on the device.
func (l *signInLogPage) export() {
	q := l.buildQuery()
	q.Before = 0
	l.service.SignInsCSV(q, func(data []byte, err error) {
		l.host.Lifecycle.RunOnMainThread(func() {
			if err != nil {
				l.lastErr = err
				l.host.Stack.Refresh()
				return
			}
			l.host.Save(i18n.T("sign_ins.file"), data, l.host.Lifecycle.MainThreadCallback(func(err error) {
				l.lastErr = err
				l.host.Stack.Refresh()
			}))
		})
	})
}
