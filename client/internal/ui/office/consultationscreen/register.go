package consultationscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// maxRegisterRows is how many consultations the register shows at a time. The user searches for the others.
const maxRegisterRows = 50

func stageChip(stage meeting.ConsultationStage, waitsForUser bool) *widget.Chip {
	if waitsForUser {
		return widget.NewChip(i18n.T(consultations.StageTranslationKey(stage)), widget.ChipWaiting)
	}
	return widget.NewChip(i18n.T(consultations.StageTranslationKey(stage)), widget.ChipNeutral)
}

func heading(text string) fyne.CanvasObject {
	return widget.WithPadding(0, 6, widget.NewText(text, widget.StyleCardTitle))
}

func secondaryText(text string) fyne.CanvasObject {
	return widget.NewText(text, widget.StyleSecondary)
}

// Card shows a consultation in a list, and leads to it.
func Card(env shell.Env, r consultations.Row) fyne.CanvasObject {
	stage := meeting.ConsultationStage(r.Stage)
	data := widget.CardData{Badge: widget.Badge{Icon: icons.MessageSquareText}, Title: r.Title, ShowChevron: true}
	if stage != meeting.StageOpen || !r.NeedsAction {
		data.Chips = append(data.Chips, stageChip(stage, r.NeedsAction))
	}

	switch stage {
	case meeting.StageOpen:
		data.Subtitle = display.JoinWithDots(
			i18n.T("consultation.deadline", display.FormatDateTime(r.Deadline)),
			i18n.T("consultation.answered_count", r.Answered, r.Asked),
		)
	case meeting.StageClosed:
		data.Subtitle = display.JoinWithDots(i18n.T("consultation.sent_on", datefmt.Date(r.Sent.Local())),
			i18n.T("consultation.answered_count", r.Answered, r.Asked))
		if !r.IsAdvisory {
			data.Subtitle = display.JoinWithDots(data.Subtitle, i18n.T("consultation.passed_count", r.Passed, r.Questions))
		}
	}

	switch {
	case r.IsUnsent:
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("state.unsent"), widget.ChipOffline))
	case r.Answer == protocol.AnswerGiven:
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("consultation.answered"), widget.ChipPositive).WithIcon(icons.Check))
	case r.Answer == protocol.AnswerLate:
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("consultation.late"), widget.ChipNegative))
	case r.NeedsAction && stage == meeting.StageOpen:
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("consultation.needs_answer"), widget.ChipWaiting))
	}

	return widget.NewCard(data, func() { env.Shell.Go(route.Poll{ID: r.ID}) })
}

// OpenRegister shows all of the user's consultations.
func OpenRegister(env shell.Env) {
	v := &registerPage{Env: env, scroll: pane.NewScroll(), search: input.NewSearchField("consultation.search")}
	v.table = env.Shell.NewRegister(v.Title(), func(id string) { env.Shell.Go(route.Poll{ID: id}) })
	v.search.OnChanged = func(string) { env.Shell.Update() }
	v.search.OnCancelled = env.Shell.GoBack
	env.Shell.Push(v)
}

// registerPage lists consultations, with a search by title and a filter by stage.
type registerPage struct {
	pane.BaseView
	shell.Env
	model  registerModel
	search *input.TextField
	scroll *widget.Scroll
	table  *table.Register
}

type registerModel struct {
	register consultations.Register // only the rows that pass the search and the filter
	filter   int                    // index into registerFilters
}

var registerFilters = []struct {
	labelKey string
	stages   []meeting.ConsultationStage // nil means all
}{
	{"consultation.filter_all", nil},
	{"consultation.stage_open", []meeting.ConsultationStage{meeting.StageOpen}},
	{"consultation.stage_closed", []meeting.ConsultationStage{meeting.StageClosed, meeting.StageCancelled}},
	// for secretaries
	{"consultation.filter_drafts", []meeting.ConsultationStage{meeting.StageDraft, meeting.StageReturned, meeting.StageSubmitted}},
}

func (v *registerPage) Title() string { return i18n.T("place.opinions") }

func (v *registerPage) Model() any {
	v.model.register = v.Consultations.Register()
	stages := registerFilters[v.model.filter].stages
	v.model.register.Rows = slices.DeleteFunc(
		text.FilterByName(v.model.register.Rows, v.search.Text(), func(r consultations.Row) string { return r.Title }),
		func(r consultations.Row) bool {
			return stages != nil && !slices.Contains(stages, meeting.ConsultationStage(r.Stage))
		},
	)

	return v.model
}

// StartSearch implements shell.SearchShortcutHandler.
func (v *registerPage) StartSearch() {
	if v.Shell.ShowsTables() && len(v.model.register.Rows) > 0 {
		v.table.StartSearch()
	} else {
		v.Shell.Window.Canvas().Focus(v.search.Focusable())
	}
}

func (v *registerPage) Draw() fyne.CanvasObject {
	h := widget.PageHeader{Title: v.Title(), SelectedTab: v.model.filter, OnTab: func(i int) {
		v.model.filter = i
		v.Shell.Update()
	}}
	if v.model.register.CanCreate {
		h.Actions = append(h.Actions, widget.NewButton(i18n.T("consultation.new"), widget.ButtonFilled, func() {
			v.Shell.Go(route.PollEditor{ID: ""})
		}).WithIcon(icons.Plus))
	}

	for _, f := range registerFilters {
		h.Tabs = append(h.Tabs, i18n.T(f.labelKey))
	}

	if !v.model.register.CanCreate {
		h.Tabs = h.Tabs[:len(h.Tabs)-1]
	}

	objects := []fyne.CanvasObject{v.search}
	rows := v.model.register.Rows
	if v.Shell.ShowsTables() {
		objects = nil // the table has its own search
	}

	if v.Shell.ShowsTables() && len(rows) > 0 {
		v.table.Set(pollTable(rows))
		return v.Shell.TablePage(h, v.model.register.Status, v.table)
	}

	for _, r := range rows[:min(len(rows), maxRegisterRows)] {
		objects = append(objects, Card(v.Env, r))
	}

	switch {
	case len(rows) == 0:
		objects = append(objects, widget.EmptyState(
			icons.MessageSquareText,
			i18n.T("consultation.none"),
			i18n.T("consultation.none_help"),
			nil,
		))
	case len(rows) > maxRegisterRows:
		objects = append(objects, secondaryText(i18n.T("consultation.more", len(rows)-maxRegisterRows)))
	}

	return v.Shell.ListPage(h, v.model.register.Status, v.scroll, objects...)
}

func pollTable(polls []consultations.Row) ([]table.Column, []table.Row) {
	rows := make([]table.Row, len(polls))
	for i, r := range polls {
		stage := meeting.ConsultationStage(r.Stage)
		answers := ""
		passed := ""

		state := table.ChipCell(i18n.T(consultations.StageTranslationKey(stage)), widget.ChipNeutral)
		if r.NeedsAction {
			state.Chip = widget.ChipWaiting
		}
		if r.NeedsAction && stage == meeting.StageOpen {
			state.Text = i18n.T("consultation.needs_answer")
		}
		if !r.Sent.IsZero() {
			answers = i18n.T("table.part_of", r.Answered, r.Asked)
		}
		if stage == meeting.StageClosed && !r.IsAdvisory {
			passed = i18n.T("table.part_of", r.Passed, r.Questions)
		}

		rows[i] = table.Row{
			ID: r.ID,
			Cells: []table.Cell{
				{Text: r.Title},
				table.DateCell(r.Sent),
				table.DateCell(r.Deadline),
				{Text: answers},
				{Text: passed},
				state,
			},
		}
	}

	return []table.Column{
		{Title: i18n.T("consultation.title"), Width: 150, Stretch: 1},
		{Title: i18n.T("consultation.column_sent"), Width: 130},
		{Title: i18n.T("consultation.column_deadline"), Width: 140},
		{Title: i18n.T("consultation.column_answers"), Width: 140},
		{Title: i18n.T("consultation.column_passed"), Width: 140},
		{Title: i18n.T("schedule.state"), Width: 190, IsFilter: true},
	}, rows
}
