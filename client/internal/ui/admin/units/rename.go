package units

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/org"
)

// renamings describes the names and letterheads that a change replaces.
func renamings(s org.State, c org.Change) (out []fyne.CanvasObject) {
	add := func(old, name string) {
		out = append(out, widget.NewCard(widget.CardData{Title: name, Subtitle: i18n.T("renaming.old", old)}, nil))
	}

	for _, u := range c.Units {
		switch old := s.Units[u.ID]; {
		case !old.IsRenamedBy(u):
		case old.Name != u.Name:
			add(old.Name, u.Name)
		default:
			add(letterheadText(old.Letterhead), letterheadText(u.Letterhead))
		}
	}

	for _, b := range c.Bodies {
		if old := s.Bodies[b.ID]; old.ID != "" && old.Name != b.Name {
			add(old.Name, b.Name)
		}
	}

	return out
}

// askWhyRenamed opens a form that asks why a change replaces names, and then sends it. If it replaces none, askWhyRenamed does nothing
// and returns false.
func (up *Pages) askWhyRenamed(c org.Change, onSaved func()) bool {
	v := up.service.Org()
	objects := renamings(v.Room.Org, c)
	if len(objects) == 0 {
		return false
	}

	f := form.New(up.host)
	question := deskui.AddRenamingFields(f, v.Me.Today)
	titles := v.Room.Org.ProposeTitles(c, v.Me.Today)
	retitles := form.NewOptionGroup(true, []string{i18n.T("renaming.titles")}, 0)
	if len(titles.RemovedPositions) > 0 {
		objects = append(objects, widget.NewWrappingRow(0, retitles.Buttons[0]))
	}
	for i, old := range titles.RemovedPositions {
		objects = append(objects, widget.NewText(old.Title+" › "+titles.Positions[i].Title, widget.StyleSecondary))
	}

	f.Save = func() (err error) {
		change := c
		if change.Renaming, err = question.Value(); err != nil {
			return err
		}

		if retitles.SelectedIndex() == 0 {
			titles := v.Room.Org.ProposeTitles(change, v.Me.Today)
			change.Positions = titles.Positions
			change.RemovedPositions = titles.RemovedPositions
		}

		up.service.ChangeOrg(change, f.BeginRequest(onSaved))
		return nil
	}

	f.Open(i18n.T("renaming.title"), i18n.T("common.save"), append([]fyne.CanvasObject{question.Object}, objects...)...)
	return true
}

// saveNames sends the change of a form that can replace names, and closes the form when it is saved.
func (up *Pages) saveNames(f *form.Form, c org.Change) {
	if !up.askWhyRenamed(c, f.Close) {
		up.service.ChangeOrg(c, f.BeginRequest(nil))
	}
}
