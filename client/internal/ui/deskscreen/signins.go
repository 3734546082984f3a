package deskscreen

import (
	"slices"
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// signInDays lists the selectable periods, in days up to today; 0 means all.
var signInDays = []int{1, 7, 30, 0}

// signInLogPage shows the audit log of successful and refused sign-ins, with times and devices.
type signInLogPage struct {
	screen      *Screen
	person      meeting.PersonID
	days        *optionGroup
	refusedOnly *optionGroup
	rows        *sortableList
	header      *pane.Component // shows the result of the export
	footer      *pane.Component
	part        *pane.Component

	records     []protocol.SignInRecord
	cursor      int64
	requestSeq  int // used to ignore stale responses
	pending     bool
	refusalCode string
	saved       bool
}

// openSignIns shows the sign-in log, initially for the last seven days. If who is not "", it shows only that person.
func (s *Screen) openSignIns(who meeting.PersonID) {
	l := &signInLogPage{screen: s, person: who, header: pane.NewComponent(), footer: pane.NewComponent(), part: pane.NewFillComponent(), rows: newSortableList(s.lifecycle, func() *widget.Scroll { return nil })}
	l.days = newOptionGroup(false, []string{i18n.T("sign_ins.today"), i18n.T("sign_ins.week"), i18n.T("sign_ins.month"), i18n.T("sign_ins.all")}, 1)
	l.refusedOnly = newOptionGroup(true, []string{i18n.T("sign_ins.only_refused")})
	l.days.onChange, l.refusedOnly.onChange = l.reload, l.reload
	l.fetchNext()
	l.refresh()
	s.stack.Push(pane.Page{Object: l.part.Object(), Refresh: l.refresh})
}

func (l *signInLogPage) query() admin.SignInQuery {
	q := admin.SignInQuery{Person: string(l.person), Refused: l.refusedOnly.chosen[0], Before: l.cursor}
	if days := signInDays[l.days.index()]; days > 0 {
		q.From = l.screen.now().In(workday.Zone).AddDate(0, 0, 1-days).Format(time.DateOnly)
	}
	return q
}

// reload fetches the log again, starting from the newest record.
func (l *signInLogPage) reload() {
	l.records, l.cursor, l.saved = nil, 0, false
	l.fetchNext()
	l.refresh()
}

// fetchNext loads the next page of records.
func (l *signInLogPage) fetchNext() {
	l.requestSeq++
	now := l.requestSeq
	l.pending, l.refusalCode = true, ""
	l.screen.actions.SignIns(l.query(), func(found protocol.SignInLog, code string) {
		l.screen.lifecycle.Post(func() {
			if now != l.requestSeq {
				return
			}
			l.pending, l.refusalCode = false, code
			if code == "" {
				l.records, l.cursor = append(slices.Clip(l.records), found.SignIns...), found.Next
			}
			l.screen.stack.Refresh()
		})
	})
}

func (l *signInLogPage) refresh() bool {
	cards := make([]listRow, len(l.records))
	for i, r := range l.records {
		cards[i] = listRow{treeNode: treeNode{id: strconv.FormatInt(r.ID, 10)}, card: signInRow(r)}
	}
	l.rows.setRows(cards, false, true)
	l.header.Show(l.saved, l.buildHeader)
	l.footer.Show([]any{len(l.records), l.requestSeq, l.pending, l.refusalCode}, l.buildFooter)
	whole := l.part.Show([]any{l.person, i18n.Current()}, func() fyne.CanvasObject {
		of := i18n.T("sign_ins.everybody")
		if p, ok := l.screen.rosterPerson(l.person); ok {
			of = p.Name
		}
		var footer fyne.CanvasObject
		if l.screen.callbacks.Save != nil {
			footer = widget.Flow(theme.Gap, widget.NewButton(i18n.T("sign_ins.save"), widget.Outlined, l.export).WithIcon(icons.Download))
		}
		return pane.FormLayout(i18n.T("sign_ins.title"), l.screen.back, footer, widget.NewText(i18n.T("sign_ins.help"), widget.StyleSecondary),
			widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: of, Chevron: true}, l.pickPerson), l.days.object(i18n.T("sign_ins.days")), l.refusedOnly.object(""), l.header.Object(), l.rows, l.footer.Object())
	})
	if !whole {
		l.part.Object().Refresh()
	}
	return true
}

// pickPerson lets the user select whose sign-ins are shown.
func (l *signInLogPage) pickPerson() {
	s := l.screen
	p := newPersonPicker(s.actions.People().People, []meeting.PersonID{l.person})
	p.onPick = func(id meeting.PersonID) {
		l.person = id
		s.back()
		l.reload()
	}
	all := widget.NewButton(i18n.T("sign_ins.everybody"), widget.Outlined, func() { p.onPick("") })
	s.stack.Push(p.page(i18n.T("sign_ins.whose"), s.back, all, i18n.T("desk.roster_empty")))
}

func (l *signInLogPage) buildHeader() fyne.CanvasObject {
	if !l.saved {
		return nil
	}
	return widget.NewBanner(widget.BannerNotice, i18n.T("vote.chair.saved"), "", nil)
}

// buildFooter builds the "more" button or a loading, error or empty message.
func (l *signInLogPage) buildFooter() fyne.CanvasObject {
	switch {
	case l.refusalCode != "":
		return widget.NewBanner(widget.BannerError, i18n.Refusal(l.refusalCode), i18n.T("common.retry"), func() { l.fetchNext(); l.refresh() })
	case l.pending:
		return widget.NewText(i18n.T("common.loading"), widget.StyleSecondary)
	case len(l.records) == 0:
		return widget.NewText(i18n.T("sign_ins.none"), widget.StyleSecondary)
	case l.cursor > 0:
		return widget.NewButton(i18n.T("sign_ins.more"), widget.Outlined, func() { l.fetchNext(); l.refresh() })
	}
	return nil
}

// signInRow returns the card of one record: person, outcome, time and device.
func signInRow(r protocol.SignInRecord) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.LogIn}, Title: r.Name}
	if r.Name == "" {
		data.Title = i18n.T("sign_ins.nobody")
	}
	at := r.At.In(workday.Zone)
	when := at.Format("15:04:05") + ", " + i18n.Date(at)
	where := r.Device.Name
	if r.From != "" {
		where = joinWithDot(where, i18n.T("sign_ins.from."+r.From))
	}
	if r.Unencrypted {
		where = joinWithDot(where, i18n.T("sign_ins.clear"))
	}
	switch r.What {
	case protocol.SignInRefused:
		data.Badge.Icon = icons.X
		chip := i18n.T("sign_ins.did.refused")
		if r.Times > 1 {
			chip = i18n.T("sign_ins.refused_times", i18n.Number(r.Times))
		}
		data.Chips = append(data.Chips, widget.NewChip(chip, widget.ChipNotice))
		where = joinWithDot(i18n.T("sign_ins.code."+r.Code), where)
	case protocol.SignedIn:
	case protocol.SignedOut:
		data.Badge.Icon = icons.LogOut
		if r.By != "" {
			where = joinWithDot(where, i18n.T("sign_ins.done_by", r.By))
		}
		where = joinWithDot(i18n.T("sign_ins.did."+r.What), where)
	default:
		data.Badge.Icon = icons.KeyRound
		if r.By != "" { // otherwise the device itself did it
			where = joinWithDot(r.Device.Name, i18n.T("sign_ins.done_by", r.By))
		}
		where = joinWithDot(i18n.T("sign_ins.did."+r.What), where)
	}
	if r.Times > 1 && r.What != protocol.SignInRefused {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("sign_ins.repeated", i18n.Number(r.Times)), widget.ChipNotice))
	}
	if r.What == protocol.GuessingSeen && r.Name == "" {
		data.Title, where = i18n.T("sign_ins.did.guessing"), ""
	}
	data.Subtitle = joinNonEmpty("\n", when, where)
	return data
}

// export saves the log, with the current filters, as a table on the device.
func (l *signInLogPage) export() {
	q := l.query()
	q.Before = 0
	l.screen.actions.SignInsCSV(q, func(data []byte, code string) {
		l.screen.lifecycle.Post(func() {
			if code != "" {
				l.refusalCode = code
				l.screen.stack.Refresh()
				return
			}
			l.screen.callbacks.Save(i18n.T("sign_ins.file"), data, l.screen.lifecycle.Callback(func(code string) {
				l.saved, l.refusalCode = code == "", code
				l.screen.stack.Refresh()
			}))
		})
	})
}
