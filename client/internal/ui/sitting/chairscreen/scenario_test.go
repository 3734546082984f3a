package chairscreen_test

import (
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2/test"

	"phonghop/assets/icons"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/chairscreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// tap taps the controls whose labels have these translation keys, in order.
func tap(w *apptest.Window, keys ...string) {
	w.T.Helper()
	for _, key := range keys {
		w.Tap(i18n.T(key))
	}
}

// The items of openSitting. The restricted item is the fourth, and hidden from the chair.
const (
	item        = apptest.BudgetItem
	nextItem    = meeting.ItemID("next")
	reportTitle = "Báo cáo tình hình kinh tế - xã hội tháng 11"
	budgetTitle = "Dự toán ngân sách nhà nước năm 2027"
	nextTitle   = "Tờ trình về việc ban hành Nghị quyết quy định mức chi hỗ trợ chuyển đổi số cho các đơn vị sự nghiệp công lập"
)

var console = route.ChairConsole{Meeting: apptest.MeetingID}

// publishMeeting publishes the sample meeting with nextItem.
func publishMeeting(r *apptest.Room) {
	r.T.Helper()
	r.DraftMeeting()
	r.Do(apptest.Secretary,
		meeting.AddItem{
			ID:      nextItem,
			Before:  apptest.RestrictedItem,
			Type:    meeting.ItemDecide,
			Minutes: 40,
			Details: meeting.ItemDetails{Title: nextTitle},
		},
		meeting.Publish{},
	)
}

// openSittingWithPage is like Room.OpenSitting, with nextItem.
func openSittingWithPage(r *apptest.Room) {
	r.T.Helper()
	publishMeeting(r)
	r.StartSitting()
	r.Do(apptest.Reporter, meeting.ShowPage{Item: item, PageRef: meeting.PageRef{Document: apptest.Budget, Page: 6}})
}

// openSitting is like openSittingWithPage, but the running item has no documents. Rendering a page takes longer than most tests.
func openSitting(r *apptest.Room) {
	r.T.Helper()
	publishMeeting(r)
	for _, document := range content(r).Documents {
		r.Do(apptest.Secretary, meeting.RemoveDocument{Item: item, Document: document.ID})
	}
	r.StartSitting()
}

func withdrawLaterItems(r *apptest.Room) {
	r.T.Helper()
	for _, id := range []meeting.ItemID{nextItem, apptest.RestrictedItem} {
		r.Do(apptest.Chair, meeting.SetItemState{Item: id, To: meeting.Withdrawn, Reason: "hết giờ"})
	}
}

func content(r *apptest.Room) meeting.Content { return r.State().Contents[item] }

func expectItem(r *apptest.Room, id meeting.ItemID, want meeting.ItemState) {
	r.T.Helper()
	if got := r.State().Items[id].State; got != want {
		r.T.Fatalf("item %s is %q, want %q", id, got, want)
	}
}

func expectPhase(r *apptest.Room, want meeting.Phase) {
	r.T.Helper()
	if got := r.State().Phase; got != want {
		r.T.Fatalf("the meeting is %q, want %q", got, want)
	}
}

func expectSpeaker(r *apptest.Room, want meeting.PersonID) {
	r.T.Helper()
	if got := content(r).Floor.Speech.Person; got != want {
		r.T.Fatalf("the speaker is %q, want %q", got, want)
	}
}

func askToSpeak(r *apptest.Room, people ...meeting.PersonID) {
	r.T.Helper()
	for _, person := range people {
		r.Do(person, meeting.RequestFloor{Item: r.State().Current, Type: floor.NewPoint})
	}
}

// askReporter puts a question to the Reporter.
func askReporter(r *apptest.Room, asker meeting.PersonID, text string) {
	r.T.Helper()
	r.Do(apptest.Chair, meeting.EnableQuestions{On: true})
	r.Do(asker, meeting.AskQuestion{Item: item, Question: floor.QuestionID(asker), To: apptest.Reporter, Text: text})
}

func prepareVote(r *apptest.Room, isManual bool) {
	r.T.Helper()
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua kế hoạch vốn?"
	plan.Manual = isManual
	r.Do(apptest.Secretary, meeting.PrepareVote{Item: item, Vote: "v1", Plan: plan})
}

func approve(r *apptest.Room, people ...meeting.PersonID) {
	r.T.Helper()
	for _, person := range people {
		r.Do(person, meeting.CastVote{Item: item, Vote: "v1", Ballot: poll.Ballot{Marks: []int{0}}})
	}
}

// inviteGuests invites new guests to the running item.
func inviteGuests(r *apptest.Room, names ...string) (ids []meeting.PersonID) {
	r.T.Helper()
	audience := r.State().Items[item].Audience
	for i, name := range names {
		id := meeting.PersonID(fmt.Sprintf("guest-%02d", len(audience)+i))
		ids = append(ids, id)

		person := roster.Person{ID: id, Kind: roster.KindPerson, Name: name, Position: "Trưởng phòng", Order: 99}
		r.ChangeRoster(roster.SetPerson{Person: person})
		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: id, Roles: []meeting.Role{meeting.Guest}}})
	}

	r.Do(apptest.Secretary, meeting.SetAudience{ID: item, Audience: slices.Concat(audience, ids)})
	return ids
}

// tapAtOnce taps a control and lets no time pass.
func tapAtOnce(w *apptest.Window, label string) {
	w.T.Helper()
	if !uitest.TapText(w.Canvas, label) {
		w.T.Fatalf("no control is labelled %q among %q", label, w.Texts())
	}
	w.Wait(0)
}

// openAgenda taps the first button of the header, whose label depends on the running item and on the window.
func openAgenda(w *apptest.Window) {
	w.T.Helper()
	buttons := apptest.FindAll[*widget.IconButton](w)
	at := slices.IndexFunc(buttons, func(b *widget.IconButton) bool { return b.Icon() == icons.List })
	if at < 0 {
		w.T.Fatalf("no button opens the agenda: %q", w.Texts())
	}
	w.Act(func() { test.Tap(buttons[at]) })
}

func openItem(w *apptest.Window, title string) {
	w.T.Helper()
	openAgenda(w)
	w.Tap(title)
}

// openPanel opens the sheet that stands for the side panel in a narrow window.
func openPanel(w *apptest.Window) {
	if bars := apptest.FindAll[*chairscreen.WaitingBar](w); len(bars) > 0 {
		w.Act(func() { test.Tap(bars[0]) })
	}
}

func expectInView(w *apptest.Window, texts ...string) {
	w.T.Helper()
	visible := uitest.VisibleElements(w.Canvas)
	for _, text := range texts {
		if !slices.ContainsFunc(visible, func(e uitest.Element) bool { return strings.Contains(e.Text, text) }) {
			w.T.Errorf("%v: %q is not in view", w.Canvas.Size(), text)
		}
	}
}
