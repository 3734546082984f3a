package screen

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
)

// takeoverPage lists the meetings of other secretaries, so that the user can take over one whose secretary is absent.
type takeoverPage struct {
	baseView
	shell   *Shell
	rows    []admin.TakeoverCandidate
	pending bool // a request is in flight
	scroll  *widget.Scroll
}

type takeoverModel struct {
	Rows   []admin.TakeoverCandidate
	Asking bool
}

func (v *takeoverPage) model() any {
	v.rows = v.shell.actions.TakeoverCandidates()
	return takeoverModel{v.rows, v.pending}
}

func (v *takeoverPage) name() string { return i18n.T("takeover.title") }

func (v *takeoverPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("meetings.title"), v.shell.pop, i18n.T("takeover.title"))
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("takeover.help"), widget.StyleSecondary)}
	for _, m := range v.rows {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: m.Title,
			Subtitle: joinWithDots(formatSchedule(m.Starts, time.Time{}), i18n.T(m.PhaseKey), i18n.T("takeover.kept_by", strings.Join(m.Secretaries, ", "))), Chevron: true},
			func() { v.confirmTakeover(m) }))
	}
	if len(v.rows) == 0 {
		objects = append(objects, widget.EmptyState(icons.Check, i18n.T("takeover.none"), "", nil))
	}
	return widget.Frame(top, scrollBody(v.scroll, listWidth, objects...), nil)
}

// takenOverChips returns a chip that tells a secretary who took over their meeting.
func takenOverChips(m agenda.MeetingRow) []*widget.Chip {
	if m.TakenOver.Name == "" {
		return nil
	}
	return []*widget.Chip{widget.NewChip(i18n.T("takeover.told", m.TakenOver.Name, i18n.ShortDate(m.TakenOver.At.Local())), widget.ChipNotice)}
}

func (v *takeoverPage) confirmTakeover(m admin.TakeoverCandidate) {
	if v.pending {
		return
	}
	v.shell.confirm(widget.Confirmation{Title: i18n.T("takeover.ask", m.Title), Help: i18n.T("takeover.ask_help"), Yes: i18n.T("takeover.yes"), No: i18n.T("common.cancel")}, func() {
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
