package deskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// taskReview adds an agenda item that reviews the tasks from earlier conclusions. It is hidden if the room has no open
// tasks.
type taskReview struct {
	desk      *desk
	fetched   bool   // during the current connection
	kind      string // meeting kind of the last request; a meeting reviews the tasks of its own kind
	openTasks int
	pending   bool // the list is being fetched
}

// fetchIfNeeded fetches the number of open tasks, once per connection and meeting kind.
func (r *taskReview) fetchIfNeeded() {
	s, v := r.desk.screen, r.desk.view
	live, kind := v.Status.Link == session.Live, v.Form.Kind
	if asks := live && (!r.fetched || r.kind != kind) && r.isAvailable(); !asks {
		r.fetched = r.fetched && live
		return
	}
	r.fetched, r.kind = true, kind
	s.actions.TaskStatistics(session.TaskFilter{Review: true, Kind: kind}, func(all []task.Stats, code string) {
		s.lifecycle.Post(func() {
			if code != "" || kind != r.kind {
				return
			}
			r.openTasks = 0
			for _, f := range all {
				r.openTasks += f.Open + f.Overdue
			}
			s.Refresh()
		})
	})
}

func (r *taskReview) isAvailable() bool {
	v := r.desk.view
	return v.Exists && v.CanEdit && v.Phase != meeting.Closed
}

// isOnAgenda reports whether the agenda has the review item.
func (r *taskReview) isOnAgenda() bool {
	return slices.ContainsFunc(r.desk.view.Items, func(i agenda.ItemRow) bool { return i.Title == task.ReviewTitle })
}

func (r *taskReview) model() any {
	return []any{r.isAvailable(), r.openTasks, r.pending, r.isOnAgenda(), r.desk.view.Status.Link == session.Live}
}

// button returns the button that adds the review item or updates its task list.
func (r *taskReview) button() []fyne.CanvasObject {
	there := r.isOnAgenda()
	if !r.isAvailable() || r.openTasks == 0 && !there {
		return nil
	}
	label, icon := i18n.N("desk.review", r.openTasks), icons.Plus
	if there {
		label, icon = i18n.T("desk.review_again"), icons.RefreshCw
	}
	b := widget.NewButton(label, widget.Outlined, r.addToAgenda).WithIcon(icon)
	b.SetEnabled(!r.pending && r.desk.view.Status.Link == session.Live)
	return []fyne.CanvasObject{widget.Flow(8, b)}
}

func (r *taskReview) addToAgenda() {
	d := r.desk
	if r.pending {
		return
	}
	there := r.isOnAgenda()
	r.pending = true
	d.screen.actions.AddTaskReviewItem(d.id, func(item meeting.ItemID, code string) {
		d.screen.lifecycle.Post(func() {
			r.pending = false
			if code == "" {
				r.recordStep(item, there)
			}
			d.showResult(code)
		})
	})
	d.screen.Refresh()
}

// recordStep shows what was done. Adding a new item can be undone like any other item.
func (r *taskReview) recordStep(item meeting.ItemID, there bool) {
	d := r.desk
	if there {
		d.showUndoNotice(i18n.T("desk.did_replace", task.ReviewTitle))
		return
	}
	d.selected = item
	s := undoStep{description: i18n.T("desk.did_add", task.ReviewTitle)}
	if d.view.Phase == meeting.Draft {
		before := meeting.ItemID("")
		if len(d.view.Items) > 0 {
			before = d.view.Items[0].ID
		}
		s.undo = func() string { return d.screen.actions.RemoveItem(d.id, item) }
		s.redo = func() string { return d.screen.actions.RestoreItem(d.id, item, "", before) }
	}
	d.recordStep(s)
}
