package homescreen

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// takeoverPage lists the meetings that other secretaries manage. If the secretary of a meeting is absent, the user can
// take over the meeting from this page.
type takeoverPage struct {
	pane.DeskPanelView
	searchable
	candidateMeetings []desk.MeetingToTakeOver
	requestPending    bool // a request is in flight
	scroll            *widget.Scroll
}

func openTakeover(env shell.Env) {
	env.Shell.Push(&takeoverPage{searchable: searchable{env}, scroll: pane.NewScroll()})
}

type takeoverModel struct {
	Rows           []desk.MeetingToTakeOver
	RequestPending bool
}

func (v *takeoverPage) Model() any {
	v.candidateMeetings = v.MeetingAdmin.TakeoverCandidates()
	return takeoverModel{v.candidateMeetings, v.requestPending}
}

func (v *takeoverPage) Title() string { return i18n.T("takeover.title") }

func (v *takeoverPage) Draw() fyne.CanvasObject {
	top := v.Shell.Header(widget.PageHeader{Title: i18n.T("takeover.title")})
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("takeover.help"), widget.StyleSecondary)}
	for _, m := range v.candidateMeetings {
		objects = append(objects, widget.NewCard(widget.CardData{
			Badge: widget.Badge{Icon: icons.Calendar},
			Title: m.Title,
			Subtitle: display.JoinWithDots(
				display.FormatSchedule(m.Starts, time.Time{}),
				i18n.T(m.PhaseTranslationKey),
				i18n.T("takeover.kept_by", strings.Join(m.SecretaryNames, ", ")),
			),
			ShowChevron: true,
		},
			func() { v.confirmTakeover(m) }))
	}

	if len(v.candidateMeetings) == 0 {
		objects = append(objects, widget.EmptyState(icons.Check, i18n.T("takeover.none"), "", nil))
	}

	return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), nil)
}

// buildMeetingTakenOverChips returns a chip that tells a secretary who took over their meeting.
func buildMeetingTakenOverChips(m agenda.MeetingRow) []*widget.Chip {
	if m.TakenOver.Name == "" {
		return nil
	}
	label := i18n.T("takeover.told", m.TakenOver.Name, datefmt.Date(m.TakenOver.At.Local()))
	return []*widget.Chip{widget.NewChip(label, widget.ChipNeutral)}
}

func (v *takeoverPage) confirmTakeover(m desk.MeetingToTakeOver) {
	if v.requestPending {
		return
	}

	help := i18n.T("takeover.ask_help")
	if m.IsUnitDraft {
		help = i18n.T("takeover.unit_draft")
	}

	v.Shell.Confirm(widget.Confirmation{
		Title:    i18n.T("takeover.ask", m.Title),
		HelpText: help,
		YesLabel: i18n.T("takeover.yes"),
	}, func() {
		v.requestPending = true
		v.Shell.Host.Send(session.Command(m.ID, meeting.TakeOver{}), func(err error) { v.showTakeoverResult(m, err) })
	})
}

// showTakeoverResult opens the secretary's console after a successful takeover, or shows the refusal.
func (v *takeoverPage) showTakeoverResult(m desk.MeetingToTakeOver, err error) {
	v.requestPending = false
	if err != nil || v.Shell.TopView() != pane.View(v) {
		v.Shell.ShowCommandResult(err)
		return
	}

	v.Shell.Pop()
	if m.IsConsultation {
		v.Shell.Go(route.Poll{ID: m.ID})
	} else {
		v.Shell.Go(route.Meeting{ID: m.ID})
	}
}
