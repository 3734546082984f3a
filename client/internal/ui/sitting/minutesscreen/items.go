//go:build !no_desk

package minutesscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// itemMenu returns the actions on the page's item, and then those on the meeting.
func (v *tab) itemMenu() (out []widget.MenuItem) {
	add := func(icon icons.Name, key string, run func()) {
		out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
	}

	if v.page.CanWrite && v.page.Item.ID != "" {
		add(icons.Vote, "proceedings.vote", v.recordVote)
		out = append(out, v.itemActions()...)
	}

	if v.page.CanWrite {
		add(icons.Plus, "proceedings.add_item", v.addItem)
		add(icons.Clock, "proceedings.times", v.chooseSitting)
	}
	if v.page.CanWrite && len(v.page.Sittings) > 0 && v.page.Phase != meeting.Closed {
		last := len(v.page.Sittings)
		add(icons.LogOut, "proceedings.end_sitting", func() { openSittingForm(v.Env, v.meetingID, last, true) })
	}
	if v.page.CanWrite && len(v.page.Sittings) > 0 {
		add(icons.ListChecks, "record_review.title", v.openReview)
	}

	add(icons.UserCheck, "attendance.title", v.openAttendance)
	if v.page.Item.ID != "" {
		add(icons.NotebookPen, "proceedings.no_item", func() { v.selectItem("") })
	}
	return out
}

// itemActions returns the ways to change what is recorded about the page's item.
func (v *tab) itemActions() (out []widget.MenuItem) {
	item := v.page.Item
	s := v.Minutes.State(v.meetingID)
	add := func(isOffered bool, icon icons.Name, key string, run func()) {
		if isOffered {
			out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
		}
	}
	record := func(state meeting.ItemState) func() { return func() { recordItem(v.Env, v.meetingID, item.ID, state) } }

	hasSitting := len(v.page.Sittings) > 0
	isSetAside := item.Outcome == meeting.WasPostponed || item.Outcome == meeting.WasWithdrawn
	add(agenda.IsSittingInProgress(v.page.Phase) && !item.IsRunning, icons.Play, "proceedings.item_running", record(meeting.Running))
	add(hasSitting && item.Outcome != meeting.Finished, icons.Check, "proceedings.item_done", record(meeting.Done))
	add(item.Outcome == meeting.Finished, icons.Pause, "proceedings.item_unfinished", record(meeting.Suspended))
	add(isSetAside || (item.Outcome != meeting.NotOpened && !s.HasProceedings(item.ID)),
		icons.RotateCcw, "proceedings.item_not_taken", record(meeting.Waiting))
	add(hasSitting && !isSetAside, icons.Calendar, "chair.postpone", record(meeting.Postponed))
	add(hasSitting && !isSetAside, icons.Minus, "chair.withdraw", record(meeting.Withdrawn))

	add(v.Minutes.CanTakeEarlier(v.meetingID, item.ID), icons.ArrowUp, "proceedings.item_earlier", func() {
		v.Shell.ShowCommandResult(v.Minutes.TakeEarlier(v.meetingID, item.ID))
		v.Shell.ShowToast(i18n.T("proceedings.now_number", v.Minutes.Page(v.meetingID, item.ID).NumberInMinutes))
	})

	add(true, icons.Pencil, "proceedings.rename_item", func() {
		askForLine(v.Env, "proceedings.rename_item", "proceedings.item_title", item.Title, func(title string) error {
			return v.Minutes.ChangeItem(v.meetingID, item.ID, func(d *meeting.ItemDetails) { d.Title = title })
		})
	})
	add(true, icons.User, "proceedings.change_reporter", func() {
		v.speakerPicker(func(who meeting.PersonID) {
			v.Shell.ShowCommandResult(v.Minutes.ChangeItem(v.meetingID, item.ID, func(d *meeting.ItemDetails) { d.Reporter = who }))
		}).ShowBelow(v.heading.Object())
	})
	add(v.page.Phase == meeting.Closed && v.Minutes.CanRemoveItem(v.meetingID, item.ID), icons.Trash2, "proceedings.remove_item", func() {
		v.Shell.ShowCommandResult(v.Device.Submit(v.meetingID, meeting.RemoveItem{ID: item.ID}))
	})
	return out
}

// recordItem records the state of an item. It asks for the reason of a postponement or a withdrawal.
func recordItem(env shell.Env, meetingID string, item meeting.ItemID, state meeting.ItemState) {
	submit := func(reason string) error {
		env.Minutes.SaveTexts(meetingID)
		c := meeting.RecordItem{Entered: env.Minutes.Entered(meetingID), Item: item, State: state, Reason: reason}
		return env.Device.Submit(meetingID, c)
	}

	switch state {
	case meeting.Postponed:
		askForLine(env, "chair.postpone", "proceedings.reason", "", submit)
	case meeting.Withdrawn:
		askForLine(env, "chair.withdraw", "proceedings.reason", "", submit)
	default:
		env.Shell.ShowCommandResult(submit(""))
	}
}

func (v *tab) addItem() {
	askForLine(v.Env, "proceedings.add_item", "proceedings.item_title", "", func(title string) error {
		id, err := v.Minutes.AddItem(v.meetingID, title)
		if err == nil {
			v.Shell.Host.Lifecycle.RunOnMainThread(func() { v.selectItem(id) })
		}
		return err
	})
}

// correctConclusion makes an approved conclusion editable. The new text needs the chair's approval again.
func (v *tab) correctConclusion() {
	item := v.page.Item.ID
	askForLine(v.Env, "proceedings.correct_conclusion", "proceedings.correction_reason", "", func(reason string) error {
		text := v.Minutes.ConclusionText(v.meetingID, item)
		v.Minutes.TypeConclusion(v.meetingID, item, text, text, reason)
		v.reload()
		v.goToConclusion()
		return nil
	})
}

// askForLine shows a dialog with one required field. The error of submit appears below the field.
func askForLine(env shell.Env, titleKey, labelKey, initial string, submit func(string) error) {
	field := input.NewTextField(i18n.T(labelKey), "")
	field.SetTextAndMoveToEnd(initial)
	env.Shell.ShowForm(shell.FormDialog{
		Title:       trimEllipsis(i18n.T(titleKey)),
		SubmitLabel: i18n.T("common.save"),
		Objects:     []fyne.CanvasObject{field},
		Submit:      func() bool { return submitField(env, field, submit) },
	})
}
