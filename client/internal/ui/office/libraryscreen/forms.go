package libraryscreen

import (
	"maps"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// titleForm asks for the title of a folder or document.
type titleForm struct {
	pane.PanelView
	shell.TextFieldWithDraft // without a draft, because a title is short
	shell.Env
	titleKey string
	save     func(title string) error
	audience *audiencePicker // nil if there is no audience to choose
	scroll   *widget.Scroll
}

func newTitleForm(env shell.Env, titleKey, title string, save func(title string) error) *titleForm {
	v := &titleForm{Env: env, titleKey: titleKey, save: save, scroll: pane.NewScroll()}
	v.Field = input.NewTextField(i18n.T("library.name"), "")
	v.Field.SetText(title)
	v.Field.OnSubmitted = func(string) { v.submit() }
	v.Field.OnCancelled = env.Shell.Pop
	return v
}

// openFolderForm opens the form that changes a folder, or adds it if its ID is empty.
func openFolderForm(env shell.Env, s library.Shelf, f library.Folder) {
	titleKey := "library.edit_folder"
	if f.ID == "" {
		titleKey = "library.new_folder"
	}

	v := newTitleForm(env, titleKey, f.Title, nil)
	if !s.IsPrivate && f.Parent == "" {
		v.audience = newAudiencePicker(env, f.Audience)
	}

	v.save = func(title string) error {
		if f.ID == "" {
			_, err := env.Library.AddFolder(s.ID, f.Parent, title, v.audience.value())
			return err
		}

		// Change the audience first, so that a new title does not reach those who lose access.
		if v.audience != nil && v.audience.isChanged {
			audience := v.audience.value()
			err := env.Device.Submit(meeting.SharedShelfID, meeting.SetAudience{
				ID:         f.ID,
				Restricted: audience.Restricted,
				Audience:   audience.People,
			})
			if err != nil {
				return err
			}
		}

		return env.Device.Submit(s.ID, meeting.ChangeItem{
			ID:       f.ID,
			Type:     meeting.ItemOther,
			Details:  meeting.ItemDetails{Title: title},
			Replaces: meeting.DigestOfItem(meeting.ItemDetails{Title: f.Title}),
		})
	}

	env.Shell.Push(v)
	if f.ID == "" {
		env.Shell.Window.Canvas().Focus(v.Field.Focusable())
	}
}

func (v *titleForm) Model() any { return nil }

func (v *titleForm) Title() string { return i18n.T(v.titleKey) }

func (v *titleForm) Draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{v.Field}
	if v.audience != nil {
		objects = append(objects, v.audience.draw()...)
	}
	save := widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, v.submit).WithIcon(icons.Check)
	return v.Shell.ActionPage(widget.PageHeader{Title: v.Title(), Actions: []fyne.CanvasObject{save}},
		pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...))
}

func (v *titleForm) submit() {
	if v.SubmitText(meeting.MaxTitle, v.save) {
		v.Shell.Pop()
		return
	}
	v.scroll.ScrollToTop()
	v.scroll.Refresh() // the error text under the field changes the layout
}

// maxListedPeople limits the people that the audience picker lists at once. The others are found by searching.
const maxListedPeople = 40

// audiencePicker chooses who may read a folder: everyone, or the selected people.
type audiencePicker struct {
	shell      *shell.Shell
	people     []device.PersonRow // the original audience first
	groups     []library.PeopleGroup
	query      *input.TextField
	restricted bool
	selected   map[meeting.PersonID]bool
	isChanged  bool
}

func newAudiencePicker(env shell.Env, original library.Audience) *audiencePicker {
	p := &audiencePicker{
		shell:      env.Shell,
		restricted: original.Restricted,
		selected:   map[meeting.PersonID]bool{},
		query:      input.NewSearchField("library.find_person"),
	}

	for _, id := range original.People {
		p.selected[id] = true
	}

	var all, others []device.PersonRow
	all, p.groups = env.Library.AudienceChoices()
	for _, person := range all {
		if p.selected[person.ID] {
			p.people = append(p.people, person)
		} else {
			others = append(others, person)
		}
	}

	p.people = append(p.people, others...)
	p.query.OnChanged = func(string) { env.Shell.Redraw() }
	return p
}

// value returns the chosen audience. For a nil picker it is zero.
func (p *audiencePicker) value() library.Audience {
	if p == nil || !p.restricted {
		return library.Audience{}
	}
	return library.Audience{Restricted: true, People: slices.Sorted(maps.Keys(p.selected))}
}

func (p *audiencePicker) set(selected bool, people ...meeting.PersonID) {
	for _, id := range people {
		delete(p.selected, id)
		if selected {
			p.selected[id] = true
		}
	}
	p.isChanged = true
	p.shell.Redraw()
}

func (p *audiencePicker) draw() []fyne.CanvasObject {
	mode := form.NewOptionGroup(false, []string{i18n.T("library.everyone"), i18n.T("library.chosen")}, map[bool]int{true: 1}[p.restricted])
	mode.OnChange = func() {
		p.restricted = mode.SelectedIndex() == 1
		p.set(true)
	}

	objects := []fyne.CanvasObject{mode.Object(i18n.T("library.audience"))}
	if !p.restricted {
		return append(objects, widget.NewText(i18n.T("library.everyone_help"), widget.StyleSecondary))
	}

	objects = append(objects, widget.NewText(i18n.T("library.chosen_help", len(p.selected)), widget.StyleSecondary))
	var groups []fyne.CanvasObject
	for _, g := range p.groups {
		groups = append(groups, widget.NewButton(g.Name, widget.ButtonTinted, func() { p.set(true, g.People...) }).WithIcon(icons.Users))
	}

	if len(groups) > 0 {
		objects = append(objects, widget.NewWrappingRow(8, groups...))
	}

	return append(append(objects, p.query), p.personCards()...)
}

func (p *audiencePicker) personCards() (out []fyne.CanvasObject) {
	phrase := text.FoldedForm(p.query.Text())
	for _, person := range p.people {
		details := person.FullPosition()
		isSelected := p.selected[person.ID]
		if !strings.Contains(text.FoldedForm(person.Name+" "+details), phrase) {
			continue
		}
		if len(out) == maxListedPeople {
			return append(out, widget.NewText(i18n.T("library.more_people"), widget.StyleSecondary))
		}

		out = append(out, widget.NewCard(widget.CardData{
			Badge:    widget.Badge{Icon: icons.User, ShowsCheckMark: isSelected},
			Title:    person.Name,
			Subtitle: details,
			Compact:  true,
		},
			func() { p.set(!isSelected, person.ID) }))
	}

	return out
}
