package screen

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// colleagueList are the meetings that other secretaries keep: one whose secretary is away is taken over with a tap and a yes.
type colleagueList struct {
	still
	shell  *Shell
	rows   []preparing.TakeoverCandidate
	asking bool // the server is asked
	scroll *widget.Scroll
}

type colleagueModel struct {
	Rows   []preparing.TakeoverCandidate
	Asking bool
}

func (v *colleagueList) model() any {
	v.rows = v.shell.act.TakeoverCandidates()
	return colleagueModel{v.rows, v.asking}
}

func (v *colleagueList) name() string { return words.T("takeover.title") }

func (v *colleagueList) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("meetings.title"), v.shell.pop, words.T("takeover.title"))
	objects := []fyne.CanvasObject{widget.NewText(words.T("takeover.help"), widget.StyleSecondary)}
	for _, m := range v.rows {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: m.Title,
			Subtitle: dotted(when(m.Starts, time.Time{}), words.T(m.PhaseKey), words.T("takeover.kept_by", strings.Join(m.Secretaries, ", "))), Chevron: true},
			func() { v.ask(m) }))
	}
	if len(v.rows) == 0 {
		objects = append(objects, widget.EmptyState(icons.Check, words.T("takeover.none"), "", nil))
	}
	return widget.Frame(top, body(v.scroll, listWidth, objects...), nil)
}

// takenOverChips tell a meeting's secretary who has taken it over.
func takenOverChips(m agenda.MeetingRow) []*widget.Chip {
	if m.TakenOver.Name == "" {
		return nil
	}
	return []*widget.Chip{widget.NewChip(words.T("takeover.told", m.TakenOver.Name, words.ShortDate(m.TakenOver.At.Local())), widget.ChipNotice)}
}

func (v *colleagueList) ask(m preparing.TakeoverCandidate) {
	if v.asking {
		return
	}
	v.shell.confirm(widget.Confirmation{Title: words.T("takeover.ask", m.Title), Help: words.T("takeover.ask_help"), Yes: words.T("takeover.yes"), No: words.T("common.cancel")}, func() {
		v.asking = true
		v.shell.act.TakeOverMeeting(m.ID, func(code string) {
			mainthread.Do(func() { v.taken(m.ID, code) })
		})
	})
}

// taken leads to the desk of the meeting.
func (v *colleagueList) taken(id, code string) {
	v.asking = false
	if code != "" || v.shell.top() != view(v) {
		v.shell.refused(code)
		return
	}
	v.shell.pop()
	v.shell.openDesk(id)
}
