package app_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// manyRecords is more than a window shows.
const manyRecords = 30

func recordTitle(n int) string { return fmt.Sprint("Về việc số ", n) }

// addRecords gives the Member one meeting with an issued notice, and one poll. Both have recordTitle(0).
func addRecords(r *apptest.Room) {
	r.OpenSittingWithoutDocuments()
	d := r.State().Description
	d.Title = recordTitle(0)
	r.Do(apptest.Secretary, meeting.Describe{Description: d}, meeting.RecordConclusion{Item: apptest.BudgetItem, Text: "Thống nhất."})
	r.Do(apptest.Chair, meeting.ApproveConclusion{Item: apptest.BudgetItem, Number: 1}, meeting.Close{})
	r.Official(official.Notice).IssueOnPaper()
	r.FinishConsultation("p", recordTitle(0))
}

func addTasks(r *apptest.Room, n int) {
	for i := range n {
		assignTask(r, task.ID(fmt.Sprint("r", i)), recordTitle(i))
	}
}

// addLibrary adds a folder with n documents to the shared library.
func addLibrary(r *apptest.Room, n int) {
	r.DoIn(meeting.SharedShelfID, apptest.Secretary,
		meeting.Create{Description: meeting.Description{Title: "Thư viện chung", Purpose: meeting.ForLibrary}},
		meeting.AddItem{ID: "folder", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Quy chế"}},
	)

	attach := r.NewDocument("folder", "r", "Quy chế", 1)
	for i := range n {
		attach.Document = meeting.DocumentID(fmt.Sprint("r", i))
		attach.Title = recordTitle(i)
		r.DoIn(meeting.SharedShelfID, apptest.Secretary, attach)
	}
}

// listOlderCopies makes the server list n meetings, polls and issued documents. Holding that many would take minutes.
func listOlderCopies(r *apptest.Room, n int) {
	withCopies := func(list []protocol.MeetingSummary) []protocol.MeetingSummary {
		original := list[0]
		for i := 1; i < n; i++ {
			m := original
			m.ID = fmt.Sprint(original.ID, "-", i)
			m.Title = recordTitle(i)
			m.Starts = m.Starts.AddDate(0, 0, -i)
			m.Ends = m.Ends.AddDate(0, 0, -i)
			m.Official = slices.Clone(m.Official)
			for n := range m.Official {
				m.Official[n].Number.Serial += i
			}
			list = append(list, m)
		}
		return list
	}

	apptest.Amend(r, protocol.ListMeetings, func(list *protocol.Meetings) {
		list.Meetings = withCopies(list.Meetings)
		list.NonMeetings = withCopies(list.NonMeetings)
	})
}

func openAtDesk(r *apptest.Room) *apptest.Window {
	return r.Open(apptest.Member, apptest.Mouse, apptest.Size(1366, 768))
}

func expectLastRowAtTheEnd(w *apptest.Window, place shell.PlaceID, rows int) {
	w.T.Helper()
	w.OpenPlace(place)
	list := apptest.FindAll[*table.Table](w)[0]
	w.Act(func() { list.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd}) })

	cells := list.Rows()[len(list.Rows())-1].Cells
	last := cells[slices.IndexFunc(cells, func(c table.Cell) bool { return strings.Contains(c.Text, "Về việc") })].Text
	isVisible := slices.ContainsFunc(uitest.VisibleElements(w.Canvas), func(e uitest.Element) bool { return e.Text == last })
	if shown := uitest.CountWholeTableRows(w.Canvas); len(list.Rows()) < rows || shown < 16 || !isVisible {
		w.T.Errorf("%s shows %d of %d rows at its end; has %q: %t", place, shown, len(list.Rows()), last, isVisible)
	}
}

func TestMeetingsPollsAndDocumentsScrollToTheLastOf5000Rows(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addRecords(r)
		listOlderCopies(r, 5000)
		w := openAtDesk(r)

		for _, place := range []shell.PlaceID{shell.PlaceMeetings, shell.PlaceOpinions, shell.PlaceDocuments} {
			expectLastRowAtTheEnd(w, place, 5000)
		}
	})
}

func TestTasksScrollToTheLastOf1000Rows(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addTasks(r, 1000)
		expectLastRowAtTheEnd(openAtDesk(r), shell.PlaceTasks, 1000)
	})
}

func TestLibraryScrollsToTheLastDocumentOfAFullFolder(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addLibrary(r, meeting.MaxDocuments)
		expectLastRowAtTheEnd(openAtDesk(r), shell.PlaceLibrary, meeting.MaxDocuments)
	})
}

// Every place with records is a table at the desk: it has at least 16 rows, opens a row, and exports what is selected.
func TestPlacesAreTablesWithAMouse(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		addRecords(r)
		addTasks(r, manyRecords)
		addLibrary(r, manyRecords)
		listOlderCopies(r, manyRecords)
		w := openAtDesk(r)

		places := []shell.PlaceID{shell.PlaceMeetings, shell.PlaceOpinions, shell.PlaceDocuments, shell.PlaceTasks, shell.PlaceLibrary}
		for _, place := range places {
			w.OpenPlace(place)
			if rows := uitest.CountWholeTableRows(w.Canvas); rows < 16 {
				r.T.Errorf("%s shows %d rows", place, rows)
			}

			w.Act(func() { uitest.TapRowCheckbox(w.Canvas, recordTitle(0)) })
			w.Tap(i18n.T("table.export_selected", "1"))
			if saved := w.Desktop.TakeSaved(); len(saved) != 1 || bytes.Count(saved[0].Data, []byte("\r\x00\n\x00")) != 2 {
				r.T.Errorf("%s: want a file with the titles and one row, got %q", place, saved)
			}

			w.Shell.HideToast()
			w.Tap(recordTitle(0))
			if w.PageCount() != 3 {
				r.T.Errorf("a row of %s opens %q", place, w.Shell.TopView().Title())
			}
		}
	})
}
