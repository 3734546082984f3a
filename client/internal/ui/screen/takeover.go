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

// takeoverPage lists the meetings of other secretaries, so that the user can take over one whose secretary is absent.
type takeoverPage struct {
	baseView
	shell   *Shell
	rows    []preparing.TakeoverCandidate
	pending bool // a request is in flight
	scroll  *widget.Scroll
}

type takeoverModel struct {
	Rows   []preparing.TakeoverCandidate
	Asking bool
}

func (v *takeoverPage) model() any {
	v.rows = v.shell.actions.TakeoverCandidates()
	return takeoverModel{v.rows, v.pending}
}

func (v *takeoverPage) name() string { return words.T("takeover.title") }

func (v *takeoverPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("meetings.title"), v.shell.pop, words.T("takeover.title"))
	objects := []fyne.CanvasObject{widget.NewText(words.T("takeover.help"), widget.StyleSecondary)}
	for _, m := range v.rows {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: m.Title,
			Subtitle: joinWithDots(formatSchedule(m.Starts, time.Time{}), words.T(m.PhaseKey), words.T("takeover.kept_by", strings.Join(m.Secretaries, ", "))), Chevron: true},
			func() { v.confirmTakeover(m) }))
	}
	if len(v.rows) == 0 {
		objects = append(objects, widget.EmptyState(icons.Check, words.T("takeover.none"), "", nil))
	}
	return widget.Frame(top, scrollBody(v.scroll, listWidth, objects...), nil)
}

// takenOverChips returns a chip that tells a secretary who took over their meeting.
func takenOverChips(m agenda.MeetingRow) []*widget.Chip {
	if m.TakenOver.Name == "" {
		return nil
	}
	return []*widget.Chip{widget.NewChip(words.T("takeover.told", m.TakenOver.Name, words.ShortDate(m.TakenOver.At.Local())), widget.ChipNotice)}
}

func (v *takeoverPage) confirmTakeover(m preparing.TakeoverCandidate) {
	if v.pending {
		return
	}
	v.shell.confirm(widget.Confirmation{Title: words.T("takeover.ask", m.Title), Help: words.T("takeover.ask_help"), Yes: words.T("takeover.yes"), No: words.T("common.cancel")}, func() {
		v.pending = true
		v.shell.actions.TakeOverMeeting(m.ID, func(code string) {
			mainthread.Do(func() { v.handleResult(m.ID, code) })
		})
	})
}

// handleResult opens the secretary's console after a successful takeover, or shows the refusal.
func (v *takeoverPage) handleResult(id, code string) {
	v.pending = false
	if code != "" || v.shell.top() != view(v) {
		v.shell.showResult(code)
		return
	}
	v.shell.pop()
	v.shell.openSecretaryConsole(id)
}
