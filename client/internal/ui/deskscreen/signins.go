package deskscreen

import (
	"slices"
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/workday"
)

// signInDays are the spans that are offered, in days up to today; 0 is all.
var signInDays = []int{1, 7, 30, 0}

// signIns shows who signed in, when and on which device, and who was refused.
type signIns struct {
	screen *Screen
	person meeting.PersonID
	days   *options
	only   *options
	rows   *sortable
	head   *pane.Component // above the rows: what became of saving them
	tail   *pane.Component
	part   *pane.Component

	lines  []protocol.SignInRecord
	next   int64
	asked  int // counts questions, so that a late answer does not overtake a newer one
	under  bool
	failed string
	saved  bool
}

// openSignIns shows the log, at first of the last seven days; of one person, where who is not "".
func (s *Screen) openSignIns(who meeting.PersonID) {
	l := &signIns{screen: s, person: who, head: pane.NewComponent(), tail: pane.NewComponent(), part: pane.NewFillComponent(), rows: newSortable(s.life, func() *widget.Scroll { return nil })}
	l.days = newOptions(false, []string{words.T("sign_ins.today"), words.T("sign_ins.week"), words.T("sign_ins.month"), words.T("sign_ins.all")}, 1)
	l.only = newOptions(true, []string{words.T("sign_ins.only_refused")})
	l.days.onChange, l.only.onChange = l.afresh, l.afresh
	l.ask()
	l.refresh()
	s.stack.Push(pane.Page{Object: l.part.Object(), Refresh: l.refresh})
}

func (l *signIns) query() preparing.SignInQuery {
	q := preparing.SignInQuery{Person: string(l.person), Refused: l.only.chosen[0], Before: l.next}
	if days := signInDays[l.days.index()]; days > 0 {
		q.From = l.screen.now().In(workday.Zone).AddDate(0, 0, 1-days).Format(time.DateOnly)
	}
	return q
}

// afresh asks anew, from the newest line on.
func (l *signIns) afresh() {
	l.lines, l.next, l.saved = nil, 0, false
	l.ask()
	l.refresh()
}

// ask fetches the next part.
func (l *signIns) ask() {
	l.asked++
	now := l.asked
	l.under, l.failed = true, ""
	l.screen.actions.SignIns(l.query(), func(found protocol.SignInLog, code string) {
		l.screen.life.Post(func() {
			if now != l.asked {
				return
			}
			l.under, l.failed = false, code
			if code == "" {
				l.lines, l.next = append(slices.Clip(l.lines), found.SignIns...), found.Next
			}
			l.screen.stack.Refresh()
		})
	})
}

func (l *signIns) refresh() bool {
	cards := make([]sortRow, len(l.lines))
	for i, r := range l.lines {
		cards[i] = sortRow{branch: branch{id: strconv.FormatInt(r.ID, 10)}, card: signInRow(r)}
	}
	l.rows.set(cards, false, true)
	l.head.Show(l.saved, l.buildHead)
	l.tail.Show([]any{len(l.lines), l.asked, l.under, l.failed}, l.buildTail)
	whole := l.part.Show([]any{l.person, words.Current()}, func() fyne.CanvasObject {
		of := words.T("sign_ins.everybody")
		if p, ok := l.screen.rosterPerson(l.person); ok {
			of = p.Name
		}
		var foot fyne.CanvasObject
		if l.screen.leads.Save != nil {
			foot = widget.Flow(theme.Gap, widget.NewButton(words.T("sign_ins.save"), widget.Outlined, l.save).WithIcon(icons.Download))
		}
		return pane.FormLayout(words.T("sign_ins.title"), l.screen.back, foot, widget.NewText(words.T("sign_ins.help"), widget.StyleSecondary),
			widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: of, Chevron: true}, l.choose), l.days.object(words.T("sign_ins.days")), l.only.object(""), l.head.Object(), l.rows, l.tail.Object())
	})
	if !whole {
		l.part.Object().Refresh()
	}
	return true
}

// choose lets the person be chosen whose sign-ins are shown.
func (l *signIns) choose() {
	s := l.screen
	p := newPicker(s.actions.People().People, []meeting.PersonID{l.person})
	p.onPick = func(id meeting.PersonID) {
		l.person = id
		s.back()
		l.afresh()
	}
	all := widget.NewButton(words.T("sign_ins.everybody"), widget.Outlined, func() { p.onPick("") })
	s.stack.Push(p.page(words.T("sign_ins.whose"), s.back, all, words.T("desk.roster_empty")))
}

func (l *signIns) buildHead() fyne.CanvasObject {
	if !l.saved {
		return nil
	}
	return widget.NewBanner(widget.BannerNotice, words.T("vote.chair.saved"), "", nil)
}

// buildTail is what stands below the lines: how to get more, or why there are none.
func (l *signIns) buildTail() fyne.CanvasObject {
	switch {
	case l.failed != "":
		return widget.NewBanner(widget.BannerError, words.Refusal(l.failed), words.T("common.retry"), func() { l.ask(); l.refresh() })
	case l.under:
		return widget.NewText(words.T("common.loading"), widget.StyleSecondary)
	case len(l.lines) == 0:
		return widget.NewText(words.T("sign_ins.none"), widget.StyleSecondary)
	case l.next > 0:
		return widget.NewButton(words.T("sign_ins.more"), widget.Outlined, func() { l.ask(); l.refresh() })
	}
	return nil
}

// signInRow is one line: who, what came of it, when, where.
func signInRow(r protocol.SignInRecord) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.LogIn}, Title: r.Name}
	if r.Name == "" {
		data.Title = words.T("sign_ins.nobody")
	}
	at := r.At.In(workday.Zone)
	when := at.Format("15:04:05") + ", " + words.Date(at)
	where := r.Device.Name
	if r.From != "" {
		where = joined(where, words.T("sign_ins.from."+r.From))
	}
	if r.Unencrypted {
		where = joined(where, words.T("sign_ins.clear"))
	}
	switch r.What {
	case protocol.SignInRefused:
		data.Badge.Icon = icons.X
		chip := words.T("sign_ins.did.refused")
		if r.Times > 1 {
			chip = words.T("sign_ins.refused_times", words.Number(r.Times))
		}
		data.Chips = append(data.Chips, widget.NewChip(chip, widget.ChipNotice))
		where = joined(words.T("sign_ins.code."+r.Code), where)
	case protocol.SignedIn:
	case protocol.SignedOut:
		data.Badge.Icon = icons.LogOut
		if r.By != "" {
			where = joined(where, words.T("sign_ins.done_by", r.By))
		}
		where = joined(words.T("sign_ins.did."+r.What), where)
	default:
		data.Badge.Icon = icons.KeyRound
		if r.By != "" { // else the device itself
			where = joined(r.Device.Name, words.T("sign_ins.done_by", r.By))
		}
		where = joined(words.T("sign_ins.did."+r.What), where)
	}
	if r.Times > 1 && r.What != protocol.SignInRefused {
		data.Chips = append(data.Chips, widget.NewChip(words.T("sign_ins.repeated", words.Number(r.Times)), widget.ChipNotice))
	}
	if r.What == protocol.GuessingSeen && r.Name == "" {
		data.Title, where = words.T("sign_ins.did.guessing"), ""
	}
	data.Subtitle = joinedBy("\n", when, where)
	return data
}

// save puts the log, as it is asked for here, on the device as a table.
func (l *signIns) save() {
	q := l.query()
	q.Before = 0
	l.screen.actions.SignInsCSV(q, func(data []byte, code string) {
		l.screen.life.Post(func() {
			if code != "" {
				l.failed = code
				l.screen.stack.Refresh()
				return
			}
			l.screen.leads.Save(words.T("sign_ins.file"), data, l.screen.life.Callback(func(code string) {
				l.saved, l.failed = code == "", code
				l.screen.stack.Refresh()
			}))
		})
	})
}
