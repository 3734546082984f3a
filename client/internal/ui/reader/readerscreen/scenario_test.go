package readerscreen_test

import (
	"fmt"
	"image/color"
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/inkview"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var (
	readerPage = route.Reader{Meeting: apptest.MeetingID}
	budgetItem = apptest.BudgetItem
)

// sampleSentence is a part of the text of budgetPage.
const sampleSentence = "Tổng thu ngân sách"

// budgetPage returns a page with a heading, a paragraph, a list and a table.
func budgetPage() servertest.Page {
	page := servertest.Page{Lines: []servertest.Line{
		{X: 295, Y: 30, Text: "6"},
		{X: 120, Y: 110, Text: "I. TÌNH HÌNH THỰC HIỆN NĂM 2026", IsBold: true},
		{X: 120, Y: 140, Text: "Tổng thu ngân sách nhà nước trên địa bàn ước đạt 12.450 tỷ đồng, bằng"},
		{X: 85, Y: 160, Text: "104,2% dự toán, tăng 8,1% so với cùng kỳ; thu nội địa 9.870 tỷ đồng, tăng"},
		{X: 85, Y: 180, Text: "6,4%."},
		{X: 120, Y: 210, Text: "- Thu từ khu vực doanh nghiệp nhà nước 1.230 tỷ đồng;"},
		{X: 120, Y: 230, Text: "- Thu từ khu vực ngoài quốc doanh 3.410 tỷ đồng."},
		{X: 90, Y: 404, Text: "Nội dung"},
		{X: 240, Y: 404, Text: "Dự toán 2027"},
		{X: 390, Y: 404, Text: "So với 2026"},
		{X: 90, Y: 429, Text: "Chi đầu tư"},
		{X: 240, Y: 429, Text: "4.200"},
		{X: 390, Y: 429, Text: "108%"},
		{X: 85, Y: 500, Text: "Ủy ban nhân dân tỉnh kính trình Hội đồng nhân dân tỉnh xem xét, quyết định."},
	}}

	for i := range 4 {
		top := 400 + 25*float64(i)
		left := 80 + 146.6*float64(i)
		page.Rules = append(page.Rules, [4]float64{80, top, 520, top + 1}, [4]float64{left, 400, left + 1, 476})
	}

	return page
}

// documentAbout returns eight pages, whose words begin with topic and a letter for the page.
func documentAbout(topic string) (content servertest.TextPDF) {
	for i := range 8 {
		content.Pages = append(content.Pages, servertest.PageAbout(fmt.Sprintf("%s%c", topic, 'a'+i)))
	}
	return content
}

// proposal returns eight pages with an outline. Page 6 is budgetPage.
func proposal() servertest.TextPDF {
	content := documentAbout("thu")
	content.Pages[5] = budgetPage()
	content.Outline = []protocol.OutlineEntry{
		{Title: "Tình hình thực hiện năm 2026", Page: 2},
		{Title: "Dự toán thu", Page: 6, Level: 1},
		{Title: "Kiến nghị", Page: 8},
	}

	return content
}

// amended returns the proposal with words about topic in two lines of pages 4 and 6.
func amended(topic string) servertest.TextPDF {
	content := proposal()
	for _, page := range []int{4, 6} {
		lines := content.Pages[page-1].Lines
		for i, line := range lines {
			if line.Y > 200 && line.Y < 250 {
				lines[i].Text = servertest.PageAbout(topic).Lines[i].Text
			}
		}
	}

	return content
}

// runOn runs test in a sitting in which page 6 of content is presented, with the reader of a person. The Chair gets the console.
func runOn(t *testing.T, content servertest.TextPDF, person meeting.PersonID, test func(w *apptest.Window), options ...apptest.Option) {
	t.Helper()
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(content, 6)
		test(openReader(r, person, options...))
	})
}

// run is runOn with the proposal.
func run(t *testing.T, person meeting.PersonID, test func(w *apptest.Window), options ...apptest.Option) {
	t.Helper()
	runOn(t, proposal(), person, test, options...)
}

func openReader(r *apptest.Room, person meeting.PersonID, options ...apptest.Option) *apptest.Window {
	w := r.Open(person, options...)
	w.LowerResolution()
	if !isReading(w) {
		w.Go(readerPage)
	}
	return w
}

// reopen shows the reader in a new window.
func reopen(w *apptest.Window, options ...apptest.Option) {
	w.Restart(options...)
	w.LowerResolution()
	w.Go(readerPage)
}

// joinWithoutWindow returns another device that has the meeting open.
func joinWithoutWindow(r *apptest.Room, person meeting.PersonID) *controller.Controller {
	c := r.Device(person)
	c.Device.OpenMeeting(apptest.MeetingID)
	r.Wait(apptest.ActionTime)
	return c
}

func leftHand(s *apptest.Setup) { s.Preferences.LeftHand = true }

type pageWithDocument interface {
	PageView() *pageview.PageView
	InkView() *inkview.View
}

func isReading(w *apptest.Window) bool {
	_, ok := w.Shell.TopView().(pageWithDocument)
	return ok
}

func topReader(w *apptest.Window) pageWithDocument {
	w.T.Helper()
	if !isReading(w) {
		w.T.Fatalf("no reader is open: %q", w.Texts())
	}
	return w.Shell.TopView().(pageWithDocument)
}

func pageView(w *apptest.Window) *pageview.PageView {
	w.T.Helper()
	return topReader(w).PageView()
}

func showsPage(w *apptest.Window) bool { return len(apptest.FindAll[*pageview.PageView](w)) > 0 }

func expectPage(w *apptest.Window, want int) {
	w.T.Helper()
	if got := pageView(w).Page(); got != want || pageView(w).Pages() == 0 {
		w.T.Errorf("page %d of %d is shown, want page %d", got, pageView(w).Pages(), want)
	}
}

func expectTitle(w *apptest.Window, want string) {
	w.T.Helper()
	if got := w.Shell.TopView().Title(); got != want {
		w.T.Errorf("the title is %q, want %q: %q", got, want, w.Texts())
	}
}

func readerView(w *apptest.Window) reader.View { return w.Controller.Reader.View(apptest.MeetingID) }

func expectProposalAt(w *apptest.Window, version, page int) {
	w.T.Helper()
	expectPage(w, page)
	if got := readerView(w).Position; got != apptest.ProposalPage(version, page) {
		w.T.Errorf("the reader is at %+v, want page %d of version %d", got, page, version)
	}
}

// turnTo turns to a page, as the page view does after a swipe.
func turnTo(w *apptest.Window, page int) { w.Act(func() { pageView(w).OnPageTurn(page) }) }

func tapPage(w *apptest.Window, x, y float32) { drag(w, x, y, x, y) }

func drag(w *apptest.Window, x, y, toX, toY float32) {
	w.DragFinger(pageView(w), fyne.NewPos(x, y), fyne.NewPos(toX, toY))
}

// expectSnapshot compares the window at its full resolution.
func expectSnapshot(w *apptest.Window, name string) {
	w.T.Helper()
	w.Canvas.(test.WindowlessCanvas).SetScale(1)
	pageView(w).Refresh()
	w.Wait(0)

	w.ExpectSnapshot(name)
	w.LowerResolution()
}

// resize lets no time pass.
func resize(w *apptest.Window, size fyne.Size) {
	w.Shell.Window.Resize(size)
	w.Wait(0)
}

func expectLayoutFits(w *apptest.Window) {
	w.T.Helper()
	for _, problem := range uitest.LayoutProblems(w.Canvas) {
		w.T.Errorf("%v: %s", w.Canvas.Size(), problem)
	}
}

func iconButton(w *apptest.Window, name string) *widget.IconButton {
	for _, b := range apptest.FindAll[*widget.IconButton](w) {
		if b.Name() == name {
			return b
		}
	}
	return nil
}

func hasDialog(w *apptest.Window) bool { return w.Canvas.Overlays().Top() != nil }

func positionOf(o fyne.CanvasObject) fyne.Position {
	return fyne.CurrentApp().Driver().AbsolutePositionForObject(o)
}

// Fill colours of the marks on a page.
var (
	addedWordsColour    = color.NRGBA{R: 0x2E, G: 0xA0, B: 0x43, A: 0x50}
	projectedPartColour = color.NRGBA{R: 0xB5, G: 0x4A, B: 0x00, A: 0xFF}
)

func marks(w *apptest.Window, fill color.Color) []*canvas.Rectangle {
	return slices.DeleteFunc(apptest.FindAll[*canvas.Rectangle](w), func(r *canvas.Rectangle) bool { return r.FillColor != fill })
}

// newScribble returns a stroke over the lines that amended replaces.
func newScribble() ink.Stroke { return apptest.NewStroke(ink.Pen, 130, 245, 190, 215, 250, 245) }

func setHoldFollowers(w *apptest.Window, isOn bool) {
	w.Do(apptest.Chair, meeting.HoldFollowers{Item: budgetItem, On: isOn})
}

// startNewItem ends the running item, and starts one without documents. It has the number 4.
func startNewItem(r *apptest.Room) {
	r.Do(apptest.Secretary, meeting.AddItem{ID: "new", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Nội dung khác"}})
	r.Do(apptest.Chair, meeting.SetItemState{Item: "new", To: meeting.Running, Previous: meeting.Done})
}
