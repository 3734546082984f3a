package editor

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// taskReviewControl is the control that adds an agenda item for reviewing the tasks assigned in earlier meetings'
// conclusions. The control is hidden if the room has no open tasks.
type taskReviewControl struct {
	editor         *Editor
	statsFetched   bool   // the tasks were fetched during the current connection
	query          string // of the last request; it has the meeting's kind and chairs
	openTaskCount  int
	requestPending bool // the list is being fetched
}

// fetchIfNeeded fetches the number of open tasks. It fetches again only after a reconnection or when the meeting's kind
// or chairs change.
func (r *taskReviewControl) fetchIfNeeded() {
	h := r.editor.host
	v := r.editor.Meeting.View
	live := v.Status.ConnState == session.ConnLive

	request := r.editor.env.MeetingAdmin.TasksToReview(r.editor.Meeting.ID)
	isUpToDate := r.statsFetched && r.query == request.Path
	if !live || isUpToDate || !r.isAvailable() {
		r.statsFetched = r.statsFetched && live
		return
	}

	r.statsFetched = true
	r.query = request.Path
	pane.Fetch(h, request, func(all protocol.TaskStats, err error) {
		if err != nil || request.Path != r.query {
			return
		}
		r.openTaskCount = 0
		for _, f := range all.Stats {
			r.openTaskCount += f.OpenCount + f.OverdueCount
		}
		h.Refresh()
	})
}

func (r *taskReviewControl) isAvailable() bool {
	v := r.editor.Meeting.View
	return v.Exists && v.CanEdit && v.Phase != meeting.Closed
}

// isOnAgenda reports whether the agenda already has the item that reviews open tasks.
func (r *taskReviewControl) isOnAgenda() bool {
	return slices.ContainsFunc(r.editor.Meeting.View.Items, func(i agenda.ItemRow) bool { return i.Title == task.TaskReviewItemTitle })
}

type taskReviewModel struct {
	isAvailable, isOnAgenda, isEnabled bool
	openTaskCount                      int
}

func (r *taskReviewControl) model() taskReviewModel {
	return taskReviewModel{
		isAvailable:   r.isAvailable(),
		isOnAgenda:    r.isOnAgenda(),
		isEnabled:     !r.requestPending && r.editor.Meeting.View.Status.ConnState == session.ConnLive,
		openTaskCount: r.openTaskCount,
	}
}

// button returns the button that adds the review item or updates its task list.
func (r *taskReviewControl) button(m taskReviewModel) []fyne.CanvasObject {
	if !m.isAvailable || (m.openTaskCount == 0 && !m.isOnAgenda) {
		return nil
	}

	label := i18n.N("desk.review", m.openTaskCount)
	icon := icons.Plus
	if m.isOnAgenda {
		label = i18n.T("desk.review_again")
		icon = icons.RefreshCw
	}

	b := widget.NewButton(label, widget.ButtonTinted, r.addToAgenda).WithIcon(icon)
	b.SetEnabled(m.isEnabled)
	return []fyne.CanvasObject{widget.NewWrappingRow(8, b)}
}

func (r *taskReviewControl) addToAgenda() {
	ed := r.editor
	if r.requestPending {
		return
	}

	exists := r.isOnAgenda()
	r.requestPending = true
	r.editor.env.MeetingAdmin.AddTaskReviewItem(ed.Meeting.ID, func(item meeting.ItemID, err error) {
		ed.host.Lifecycle.RunOnMainThread(func() {
			r.requestPending = false
			if err == nil {
				r.showResultAndRecordUndo(item, exists)
			}
			ed.Meeting.ShowCommandResult(err)
		})
	})

	ed.host.Refresh()
}

// showResultAndRecordUndo tells the user that the review item was added or updated. If the item is new, it also
// records an undo step.
func (r *taskReviewControl) showResultAndRecordUndo(item meeting.ItemID, exists bool) {
	ed := r.editor
	if exists {
		ed.Meeting.ShowUndoNotice(i18n.T("desk.did_replace", task.TaskReviewItemTitle))
		return
	}

	ed.Meeting.SelectedItemID = item
	s := meetingedit.UndoStep{Description: i18n.T("desk.did_add", task.TaskReviewItemTitle)}
	if ed.Meeting.View.Phase == meeting.Draft {
		// The new item comes first. The view may or may not have it yet.
		var before meeting.ItemID
		for _, other := range ed.Meeting.View.Items {
			if other.ID != item {
				before = other.ID
				break
			}
		}
		s.Undo = func() error { return ed.Meeting.Submit(meeting.RemoveItem{ID: item}) }
		s.Redo = func() error { return ed.Meeting.Submit(meeting.RestoreItem{ID: item, Before: before}) }
	}

	ed.Meeting.RecordUndoStep(s)
}
