package screen

import (
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/attending"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
)

// checkInPanel asks whether the person is there, and then says that it is noted. nil where it is of no use.
func (v *agendaPage) checkInPanel() fyne.CanvasObject {
	in := v.seen.CheckIn
	if in.IsPending() {
		kind := widget.Filled
		if len(v.enter()) > 0 || v.mainConsole() != "" {
			kind = widget.Outlined // one button of a screen is filled
		}
		here := widget.NewButton(words.T("attendance.i_am_here"), kind, func() {
			if code := v.shell.act.CheckIn(v.id); code != "" {
				v.shell.refused(code)
			}
			v.shell.Update()
		}).WithIcon(icons.UserCheck).WithHeight(widget.HeightLarge)
		return widget.NewPanel(widget.Column(theme.Gap, widget.NewText(words.T("attendance.ask"), widget.StyleHeading), widget.Flow(theme.Gap, here))).Colored(theme.Surface, theme.Accent)
	}
	if in.Presence != attendance.Present || !in.CanCheckIn || in.Since.IsZero() {
		return nil
	}
	return widget.Row(10, 1, widget.NewIcon(icons.UserCheck, theme.Accent, 24),
		widget.NewText(words.T("attendance.noted", words.Clock(in.Since.Local())), widget.StyleBody))
}

// attendanceCard leads those who run or prepare the meeting to the list of who is there.
func (v *agendaPage) attendanceCard() fyne.CanvasObject {
	if !v.seen.IsSecretary && !v.seen.IsChair || v.seen.Phase == meeting.Draft {
		return nil
	}
	a := v.shell.act.Attendance(v.id)
	return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.UserCheck}, Title: words.T("attendance.title"), Subtitle: words.Quorum(a.Quorum.Present, a.Quorum.Members, a.Quorum.Needed), Chevron: true},
		func() { v.shell.openAttendance(v.id) })
}

func (s *Shell) openAttendance(id string) { s.push(&rollCall{shell: s, id: id, scroll: newScroll()}) }

// rollCall is the list of who is there. The secretary notes down others with a tap; the chair reads it.
type rollCall struct {
	still
	shell  *Shell
	id     string
	scroll *widget.Scroll
	seen   attending.AttendanceView
}

type rollCallModel struct {
	Seen     attending.AttendanceView
	Language words.Language
}

func (v *rollCall) model() any {
	v.seen = v.shell.act.Attendance(v.id)
	return rollCallModel{v.seen, words.Current()}
}

func (v *rollCall) name() string { return words.T("attendance.title") }

func (v *rollCall) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name())
	a := v.seen
	if !a.Exists {
		return widget.Frame(top, body(v.scroll, listWidth, widget.EmptyState(icons.Calendar, words.T("agenda.gone"), "", nil)), nil)
	}
	objects := append(v.shell.stateBanners(a.Status), v.figures(), v.shell.seatsCard(v.id))
	if a.CanRecord {
		objects = append(objects, widget.NewText(words.T("attendance.tap"), widget.StyleSecondary))
	}
	for _, r := range a.Rows {
		objects = append(objects, v.row(r))
	}
	if a.HasSitting && v.shell.options.Consoles.Save != nil {
		get := func(key, form string) fyne.CanvasObject {
			return widget.NewButton(words.T(key), widget.Outlined, func() { v.keep(form) }).WithIcon(icons.Download)
		}
		objects = append(objects, widget.Inset(0, 10, widget.Flow(theme.Gap, get("attendance.paper", "pdf"), get("attendance.table", "xlsx"))))
	}
	var foot fyne.CanvasObject
	if a.CanRecord && v.unnoted() > 0 {
		foot = inFoot([]fyne.CanvasObject{widget.NewButton(words.T("attendance.all"), widget.Filled, func() { v.took(v.shell.act.MarkAllPresent(v.id)) }).
			WithHeight(widget.HeightLarge).WithIcon(icons.Users)})
	}
	return widget.Frame(top, body(v.scroll, listWidth, objects...), foot)
}

// figures are for one glance: how many members, how many are needed, by which rule, and who else is there.
func (v *rollCall) figures() fyne.CanvasObject {
	q := v.seen.Quorum
	if q.Members == 0 {
		return widget.NewPanel(widget.NewText(words.T("attendance.present")+": "+strconv.Itoa(v.seen.StandIns+v.seen.Others), widget.StyleTitle))
	}
	objects := []fyne.CanvasObject{widget.NewText(words.T("attendance.members", q.Present, q.Members), widget.StyleTitle)}
	if q.Needed > 0 {
		chip := widget.NewChip(words.T("attendance.met"), widget.ChipLive).WithIcon(icons.Check)
		if !q.Met() {
			chip = widget.NewChip(words.T("attendance.needed", q.Needed), widget.ChipNotice).WithIcon(icons.Clock)
		}
		source := words.T("attendance.no_rule")
		if q.Source != "" {
			source = words.T("attendance.rule", q.Source)
		}
		objects = append(objects, widget.Flow(8, chip), widget.NewText(source, widget.StyleSecondary))
	}
	if v.seen.StandIns+v.seen.Others > 0 {
		objects = append(objects, widget.NewText(words.T("attendance.beside", v.seen.StandIns, v.seen.Others), widget.StyleBody))
	}
	return widget.NewPanel(widget.Column(8, objects...))
}

// unnoted is how many would be noted down as there by the one button.
func (v *rollCall) unnoted() (n int) {
	for _, r := range v.seen.Rows {
		if r.IsExpected() {
			n++
		}
	}
	return n
}

func (v *rollCall) row(r attending.Attendee) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.User, Done: r.Presence == attendance.Present}, Title: r.Name, Subtitle: r.Position, Chips: presenceChips(r)}
	if r.StandInFor != "" {
		data.Subtitle = dotted(r.Position, words.T("answer.account_for", r.StandInFor))
	}
	if r.Answer.Reason != "" && r.Presence != attendance.Present {
		data.Subtitle = dotted(data.Subtitle, words.T("answer.because", r.Answer.Reason))
	}
	if !v.seen.CanRecord {
		return widget.NewCard(data, nil)
	}
	return widget.NewCard(data, func() {
		if r.Presence == "" {
			v.took(v.shell.act.RecordPresence(v.id, r.ID, attendance.Present))
			return
		}
		v.choose(r)
	})
}

// presenceWords are the words of each presence, in the order in which they are offered.
var presenceWords = []struct {
	as   attendance.Presence
	key  string
	kind widget.ChipKind
}{
	{attendance.Present, "attendance.present", widget.ChipLive},
	{attendance.Absent, "attendance.absent", widget.ChipNeutral},
	{attendance.Phone, "attendance.phone", widget.ChipNeutral},
	{attendance.Left, "attendance.left", widget.ChipNeutral},
}

func presenceChips(r attending.Attendee) []*widget.Chip {
	for _, p := range presenceWords {
		if p.as != r.Presence {
			continue
		}
		word := words.T(p.key)
		if r.Presence != attendance.Absent && !r.Since.IsZero() {
			word = dotted(word, words.Clock(r.Since.Local()))
		}
		out := []*widget.Chip{widget.NewChip(word, p.kind)}
		if r.Late {
			out = append(out, widget.NewChip(words.T("attendance.late"), widget.ChipNotice))
		}
		return out
	}
	if r.Answer.Reply == meeting.Absent || r.Answer.Reply == meeting.StandsIn {
		return []*widget.Chip{widget.NewChip(words.T("attendance.said_absent"), widget.ChipNotice)}
	}
	return []*widget.Chip{widget.NewChip(words.T("attendance.unknown"), widget.ChipNeutral)}
}

// choose corrects what was noted of somebody.
func (v *rollCall) choose(r attending.Attendee) {
	objects := []fyne.CanvasObject{widget.NewText(r.Name, widget.StyleHeading)}
	var sheet *widget.Dialog
	for _, p := range presenceWords {
		kind := widget.Outlined
		if p.as == r.Presence {
			kind = widget.Filled
		}
		objects = append(objects, widget.NewButton(words.T(p.key), kind, func() {
			sheet.Hide()
			v.took(v.shell.act.RecordPresence(v.id, r.ID, p.as))
		}).WithHeight(widget.HeightLarge))
	}
	sheet = widget.NewDialog(widget.Column(theme.Gap, objects...), 420)
	sheet.ShowOn(v.shell.window.Canvas())
}

// keep fetches the list as a file and lets the person put it somewhere.
func (v *rollCall) keep(form string) {
	v.shell.savePaper("diem-danh."+form, func(done func([]byte, string)) { v.shell.act.AttendanceReport(v.id, form, done) }, v.took)
}

func (v *rollCall) took(code string) {
	if code != "" {
		v.shell.refused(code)
	}
	v.shell.Update()
}
