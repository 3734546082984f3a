package editor_test

import (
	"fmt"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// The titles of the agenda of draftMeeting, in order.
const (
	report      = "Báo cáo tình hình kinh tế - xã hội tháng 11"
	budget      = "Dự toán ngân sách nhà nước năm 2027"
	personnel   = "Công tác cán bộ"
	digitalPlan = "Đề án chuyển đổi số"
)

const digitalPlanItem meeting.ItemID = "i4"

// The columns of the agenda.
const (
	titleColumn     = 1
	presenterColumn = 2
	minutesColumn   = 3
)

// draftMeeting creates the sample meeting with a fourth item, which has no presenter and no document, and adds a department.
func draftMeeting(r *apptest.Room) {
	r.T.Helper()
	r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Units: []org.Unit{{ID: "health", Name: "Sở Y tế"}}}})
	r.DraftMeeting()
	r.Do(apptest.Secretary, meeting.AddItem{
		ID:      digitalPlanItem,
		Type:    meeting.ItemDiscuss,
		Minutes: 25,
		Details: meeting.ItemDetails{Title: digitalPlan},
	})
}

// runOnDraft calls test with the agenda of draftMeeting, on a desktop computer.
func runOnDraft(t *testing.T, test func(r *apptest.Room, w *apptest.Window)) {
	t.Helper()
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		test(r, r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse))
	})
}

// emptyMeeting creates a draft that has only a title and its secretary.
func emptyMeeting(r *apptest.Room) {
	r.T.Helper()
	r.Do(apptest.Secretary, meeting.Create{Description: meeting.Description{Title: "Hội ý"}})
}

// fillAgenda adds items with long titles until the agenda has count items. The nth item has the ID "i" + n.
func fillAgenda(r *apptest.Room, count int) {
	r.T.Helper()
	for n := len(r.State().Agenda) + 1; n <= count; n++ {
		r.Do(apptest.Secretary, meeting.AddItem{
			ID:      meeting.ItemID(fmt.Sprint("i", n)),
			Type:    meeting.ItemDiscuss,
			Details: meeting.ItemDetails{Title: fmt.Sprint(n, " ", apptest.LongestTitle)},
		})
	}
}

// agendaOf returns the titles of the items. That of a sub-item begins with "- ".
func agendaOf(r *apptest.Room) (titles []string) {
	s := r.State()
	for _, id := range s.Agenda {
		title := s.ItemDetails(id).Title
		if s.Items[id].Parent != "" {
			title = "- " + title
		}
		titles = append(titles, title)
	}
	return titles
}

func expectAgenda(r *apptest.Room, titles ...string) {
	r.T.Helper()
	apptest.ExpectEqual(r, "the agenda", agendaOf(r), titles)
}

// item is what the secretary edits of an agenda item.
type item struct {
	Title, Unit string
	Presenter   meeting.PersonID
	Kind        meeting.ItemKind
	Minutes     int
	Restricted  bool
	Audience    []meeting.PersonID
}

func itemOf(r *apptest.Room, id meeting.ItemID) item {
	s := r.State()
	details := s.ItemDetails(id)
	return item{
		Title:      details.Title,
		Unit:       details.Unit,
		Presenter:  details.Reporter,
		Kind:       s.Items[id].Kind,
		Minutes:    s.Items[id].Minutes,
		Restricted: s.Items[id].Restricted,
		Audience:   append([]meeting.PersonID(nil), s.Items[id].Audience...),
	}
}

// itemFromEnd returns an item of the agenda; 1 means the last.
func itemFromEnd(r *apptest.Room, n int) item {
	agenda := r.State().Agenda
	return itemOf(r, agenda[len(agenda)-n])
}

func expectDigitalPlan(r *apptest.Room, title, unit string, minutes int) {
	r.T.Helper()
	want := item{Title: title, Unit: unit, Kind: meeting.ItemDiscuss, Minutes: minutes}
	apptest.ExpectEqual(r, "the item", itemOf(r, digitalPlanItem), want)
}

// fromOtherDevice executes a command, and lets the window receive it before an open form saves itself.
func fromOtherDevice(r *apptest.Room, command meeting.Command) {
	r.T.Helper()
	r.Must(r.Execute(apptest.MeetingID, apptest.Secretary, command))
	r.Wait(form.AutosaveDelay / 2)
}

func changeDigitalPlan(title, unit string, minutes int) meeting.ChangeItem {
	details := meeting.ItemDetails{Title: title, Unit: unit}
	return meeting.ChangeItem{ID: digitalPlanItem, Type: meeting.ItemDiscuss, Minutes: minutes, Details: details}
}

func editItem(w *apptest.Window, title string) {
	w.T.Helper()
	w.TapInRowMenu(title, i18n.T("common.edit"))
}

// tapInDetailsMenu uses the menu beside the details of the selected row.
func tapInDetailsMenu(w *apptest.Window, key string) {
	w.T.Helper()
	w.Tap(i18n.T("desk.row_actions"))
	w.Tap(i18n.T(key))
}
