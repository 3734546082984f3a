package readerscreen_test

import (
	"fmt"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

const (
	markedFormat = "Thu tiền sử dụng đất ước đạt %s tỷ đồng"
	instruction  = "Kiểm tra lại số liệu này"
)

// revenueReport has the marked sentence on page 2.
func revenueReport(figure string, y float64) servertest.TextPDF {
	content := servertest.PDFAbout("thu chi vay")
	content.Pages[1].Lines = append(content.Pages[1].Lines, servertest.Line{X: 85, Y: y, Text: fmt.Sprintf(markedFormat, figure)})
	return content
}

// openWithMark shows page 2 to a person who has highlighted the sentence and typed a note on it.
func openWithMark(r *apptest.Room, who meeting.PersonID) *apptest.Window {
	r.OpenSittingOn(revenueReport("6.390", 400), 2)
	w := r.Open(who, apptest.Size(1280, 800))

	highlight := apptest.NewStroke(ink.TextHighlight, 85, 400, 298, 416)
	note := apptest.NewStroke(ink.Note, 603, 394, 780, 424)
	note.Text = instruction
	note.AttachedTo = highlight.ID
	w.Annotate(apptest.ProposalPage(1, 2), highlight, note)

	showMark(w, 1, 400)
	return w
}

func showMark(w *apptest.Window, version int, y float64) {
	box := ink.Box{MinX: 85, MinY: y, MaxX: 298, MaxY: y + 16}
	w.Go(route.MarkedArea{Meeting: apptest.MeetingID, At: apptest.ProposalPage(version, 2), Box: box})
}

// tapMark taps with a finger that drifts off the mark before it lifts.
func tapMark(w *apptest.Window, y float32) {
	w.DragFinger(apptest.FindAll[*pageview.PageView](w)[0], fyne.NewPos(150, y+14), fyne.NewPos(156, y+23))
}

func TestChangedMarkShowsItsChangeAndBecomesAPoint(t *testing.T) { // [W9a] [W10] [W12]
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithMark(r, apptest.Member)
		w.OpenPlace(shell.PlaceHome)
		r.ReplaceProposal(revenueReport("6.890", 440))
		r.Wait(time.Minute)
		w.ExpectText(i18n.T("inbox.changed_marks_comrade", 1))

		showMark(w, 2, 440)
		tapMark(w, 440)
		w.ExpectSnapshot("mark-bar")
		w.Tap(i18n.T("mark.speak"))
		w.Shell.HideToast()

		r.Do(apptest.Chair, meeting.GiveFloor{Item: apptest.BudgetItem, To: apptest.Member, Seconds: 180})
		w.ExpectText(fmt.Sprintf(markedFormat, "6.890"), instruction)
		w.Tap(i18n.T("points.show"))
		if c := r.State().Contents[apptest.BudgetItem]; c.Shown != apptest.ProposalPage(2, 2).Place || len(c.Passage) != 1 {
			r.T.Errorf("the room sees %+v with %v", c.Shown, c.Passage)
		}
		w.ExpectSnapshot("points")

		r.WithholdProposal()
		w.ExpectNoText(fmt.Sprintf(markedFormat, "6.890"))
	})
}

func TestPassageOpensOnADeviceThatLacksItsMeeting(t *testing.T) { // [Z16]
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(revenueReport("6.390", 400), 2)
		mark := apptest.NewStroke(ink.TextHighlight, 85, 400, 298, 416)
		r.DoTask(apptest.Chair, task.Assign{
			Ref:         task.Ref{Task: "t"},
			Description: instruction,
			Assignee:    task.Party{Person: apptest.Reporter},
			Source:      task.Source{Meeting: apptest.MeetingID, Item: apptest.BudgetItem, Document: apptest.Proposal, Version: 1, Page: 2},
			Excerpt:     &task.Excerpt{Box: [4]float64{85, 400, 298, 416}, Strokes: []ink.Stroke{mark}},
		})
		r.Do(apptest.Chair, meeting.Close{})

		w := r.Open(apptest.Reporter)
		r.Stall()
		w.Go(route.Task{ID: "t"})
		w.ExpectText(instruction)
		r.Reconnect()
		w.ExpectText(fmt.Sprintf(markedFormat, "6.390"))

		w.Tap(i18n.T("task.excerpt.open"))
		w.ExpectSnapshot("framed-passage")
	})
}

func TestMarkIsPassedOnAsAReference(t *testing.T) { // [Z16]
	apptest.Run(t, func(r *apptest.Room) {
		quote := fmt.Sprintf(markedFormat, "6.390")
		w := openWithMark(r, apptest.Member)
		recipient := r.Device(apptest.Reporter)
		name := recipient.Device.SessionView().Me.Name

		r.Disconnect()
		tapMark(w, 400)
		w.Tap(i18n.T("mark.pass_on"))
		w.Tap(name)
		w.ExpectText(i18n.T("task.excerpt.preview_of", name), quote)
		w.ExpectSnapshot("pass-on")
		w.Tap(i18n.T("task.give_now"))
		r.Reconnect()
		recipient.Device.CheckConnection() // without a window, it would wait for its random delay
		r.Wait(apptest.ActionTime)

		given := recipient.Device.SessionView().Tasks.All()
		if len(given) != 1 || given[0].Description != instruction || given[0].Due == "" {
			r.T.Fatalf("the recipient has %+v, and the sender sees %q", given, w.Texts())
		}

		const result = "Số liệu đã được đối chiếu"
		r.DoTask(apptest.Reporter, task.Submit{Ref: task.Ref{Task: given[0].ID}, Message: task.Message{Step: "r", Text: result}})
		w.Go(route.Notes{Meeting: apptest.MeetingID})
		w.ExpectText(result)

		reporter := r.Show(recipient)
		reporter.Go(route.Task{ID: given[0].ID})
		reporter.ExpectText(instruction, quote)
		reporter.ExpectSnapshot("passed-on")

		r.SetProposalHandling(meeting.Handling{Recall: meeting.RecallNow})
		reporter.ExpectText(instruction)
		reporter.ExpectNoText(quote)
	})
}
