package attendancescreen

import (
	"slices"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

var _ = shell.Handle(openRecusals)

// openRecusals shows the page on which recusals are recorded and withdrawn.
func openRecusals(env shell.Env, r route.Recusals) {
	v := &recusalsPage{
		Env:       env,
		meetingID: r.Meeting,
		scroll:    pane.NewScroll(),
		reason:    input.NewTextField(i18n.T("chair.reason"), ""),
	}

	v.draft = pane.NewDraft(env.Drafts, "recusal/"+r.Meeting, v.reason)
	v.reason.OnCancelled = env.Shell.Pop
	env.Shell.Push(v)
}

type recusalsPage struct {
	pane.PanelView
	shell.Env
	meetingID string
	scroll    *widget.Scroll
	reason    *input.TextField
	draft     *pane.Draft
	model     recusalsModel
}

type recusalsModel struct {
	items  []rollcall.RecusalItem
	item   meeting.ItemID   // selected
	person meeting.PersonID // selected
}

func (v *recusalsPage) Model() any {
	v.model.items = v.RollCall.Recusals(v.meetingID)
	if len(v.model.items) == 1 {
		v.model.item = v.model.items[0].ID
	}
	if _, people := v.selectedItem(); len(people) == 1 {
		v.model.person = people[0].ID
	}
	return v.model
}

func (v *recusalsPage) selectedItem() (index int, people []rollcall.RecusalRow) {
	index = slices.IndexFunc(v.model.items, func(i rollcall.RecusalItem) bool { return i.ID == v.model.item })
	if index >= 0 {
		people = v.model.items[index].People
	}
	return index, people
}

func (v *recusalsPage) Title() string { return i18n.T("recusal.title") }

func (v *recusalsPage) Draw() fyne.CanvasObject {
	objects := v.formObjects()
	for _, item := range v.model.items {
		for _, p := range item.People {
			if p.Reason == "" {
				continue
			}
			withdraw := widget.NewButton(i18n.T("recusal.withdraw"), widget.ButtonTinted, func() {
				v.Shell.ShowCommandResult(v.Device.Submit(v.meetingID, meeting.WithdrawRecusal{Item: item.ID, Person: p.ID}))
			})
			title := widget.NewText(display.JoinWithDots(i18n.T("agenda.item", item.Number), p.Name), widget.StyleBody)
			objects = append(objects,
				widget.NewPanel(widget.Column(8, title, widget.NewText(p.Reason, widget.StyleBody), widget.NewWrappingRow(8, withdraw))))
		}
	}

	top := v.Shell.Header(widget.PageHeader{Title: v.Title()})
	return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), nil)
}

func (v *recusalsPage) formObjects() []fyne.CanvasObject {
	var itemOptions, personOptions []input.MenuOption
	items := v.model.items
	for _, i := range items {
		itemOptions = append(itemOptions, input.MenuOption{Label: i.Number + ". " + i.Title})
	}

	item, people := v.selectedItem()
	for _, p := range people {
		personOptions = append(personOptions, input.MenuOption{Label: p.Name, Detail: p.FullPosition()})
	}

	person := slices.IndexFunc(people, func(p rollcall.RecusalRow) bool { return p.ID == v.model.person })
	declare := widget.NewButton(i18n.T("recusal.declare"), widget.ButtonFilled, v.declare)
	declare.SetEnabled(person >= 0)

	return []fyne.CanvasObject{widget.NewText(i18n.T("recusal.help"), widget.StyleSecondary),
		input.NewDropDown(i18n.T("recusal.item"), itemOptions, item, func(i int) {
			v.model.item = items[i].ID
			v.Shell.Refresh()
		}),
		input.NewDropDown(i18n.T("desk.person_name"), personOptions, person, func(i int) {
			v.model.person = people[i].ID
			v.Shell.Refresh()
		}),
		v.reason, widget.DialogButtons(declare)}
}

func (v *recusalsPage) declare() {
	reason := strings.TrimSpace(v.reason.Text())
	declaration := meeting.DeclareRecusal{Item: v.model.item, Person: v.model.person, Reason: reason}
	problem := ""
	if n := utf8.RuneCountInString(reason); n == 0 || n > meeting.MaxRecusalReason {
		problem = i18n.T("recusal.reason_needed", meeting.MaxRecusalReason)
	} else if err := v.Device.Submit(v.meetingID, declaration); err != nil {
		problem = i18n.ErrorMessage(err)
	} else {
		v.reason.SetText("")
		v.draft.Discard()
		v.draft = pane.NewDraft(v.Drafts, "recusal/"+v.meetingID, v.reason)
	}

	v.reason.SetError(problem)
	v.scroll.Refresh()
	v.Shell.Refresh()
}
