package deskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
)

// review puts on the agenda what came of earlier conclusions. A room without open tasks shows nothing of it.
type review struct {
	desk  *desk
	asked bool   // since there is a connection
	kind  string // of the meeting, for which it was asked: each goes through its own kind's
	open  int    // tasks that are not done
	under bool   // the list is being fetched
}

// follow asks how many tasks are open, once for each connection and kind of meeting.
func (r *review) follow() {
	s, v := r.desk.screen, r.desk.view
	live, kind := v.Status.Link == session.Live, v.Form.Kind
	if asks := live && (!r.asked || r.kind != kind) && r.offered(); !asks {
		r.asked = r.asked && live
		return
	}
	r.asked, r.kind = true, kind
	s.actions.TaskStatistics(session.TaskFilter{Review: true, Kind: kind}, func(all []task.Stats, code string) {
		s.life.Post(func() {
			if code != "" || kind != r.kind {
				return
			}
			r.open = 0
			for _, f := range all {
				r.open += f.Open + f.Overdue
			}
			s.Refresh()
		})
	})
}

func (r *review) offered() bool {
	v := r.desk.view
	return v.Exists && v.CanEdit && v.Phase != meeting.Closed
}

// listed tells whether the agenda has the item.
func (r *review) listed() bool {
	return slices.ContainsFunc(r.desk.view.Items, func(i agenda.ItemRow) bool { return i.Title == task.ReviewTitle })
}

func (r *review) model() any {
	return []any{r.offered(), r.open, r.under, r.listed(), r.desk.view.Status.Link == session.Live}
}

// button adds the item with its list, and later brings the list up to date.
func (r *review) button() []fyne.CanvasObject {
	there := r.listed()
	if !r.offered() || r.open == 0 && !there {
		return nil
	}
	label, icon := words.N("desk.review", r.open), icons.Plus
	if there {
		label, icon = words.T("desk.review_again"), icons.RefreshCw
	}
	b := widget.NewButton(label, widget.Outlined, r.do).WithIcon(icon)
	b.SetEnabled(!r.under && r.desk.view.Status.Link == session.Live)
	return []fyne.CanvasObject{widget.Flow(8, b)}
}

func (r *review) do() {
	d := r.desk
	if r.under {
		return
	}
	there := r.listed()
	r.under = true
	d.screen.actions.AddTaskReviewItem(d.id, func(item meeting.ItemID, code string) {
		d.screen.life.Post(func() {
			r.under = false
			if code == "" {
				r.did(item, there)
			}
			d.took(code)
		})
	})
	d.screen.Refresh()
}

// did tells what was done. An item that is new can be taken back, as every other.
func (r *review) did(item meeting.ItemID, there bool) {
	d := r.desk
	if there {
		d.tell(words.T("desk.did_replace", task.ReviewTitle))
		return
	}
	d.selected = item
	s := step{what: words.T("desk.did_add", task.ReviewTitle)}
	if d.view.Phase == meeting.Draft {
		before := meeting.ItemID("")
		if len(d.view.Items) > 0 {
			before = d.view.Items[0].ID
		}
		s.undo = func() string { return d.screen.actions.RemoveItem(d.id, item) }
		s.redo = func() string { return d.screen.actions.RestoreItem(d.id, item, "", before) }
	}
	d.did(s)
}
