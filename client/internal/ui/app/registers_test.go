package app

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/consultations/consultationtest"
	"phonghop/client/internal/feature/office/library/librarytest"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

var placesWithRecords = []shell.PlaceID{
	shell.PlaceMeetings,
	shell.PlaceOpinions,
	shell.PlaceDocuments,
	shell.PlaceTasks,
	shell.PlaceLibrary,
}

func fakeWithRecords(n int) *screentest.Fake {
	f := fakeWithoutAutoOpen()
	f.Library = librarytest.Sample()

	f.TaskBoard = tasks.Board{Loaded: true}
	f.Consultation = consultationtest.Submitted(consultationtest.Secretary)
	shelf := &f.Library.Shared.Folders[0]
	for i := range n {
		id := fmt.Sprint("r", i)
		title := fmt.Sprint("Về việc số ", i)
		at := screentest.SampleMeetingTime.AddDate(0, 0, -i)

		f.MeetingsView.Past = append(f.MeetingsView.Past, agenda.MeetingRow{
			ID:       id,
			Title:    title,
			Starts:   at,
			Phase:    meeting.Closed,
			PhaseKey: "meetings.closed",
		})

		f.TaskBoard.AssignedToUser = append(f.TaskBoard.AssignedToUser, tasks.TaskRow{Overdue: i%3 == 0, Task: task.Task{
			ID:          task.ID(id),
			Description: title,
			Due:         at.Format(time.DateOnly),
			Assignee:    task.Party{Name: "Nguyễn Hữu Trạch", Unit: "Sở Tài chính"},
			Assigner:    task.Party{Name: "Đỗ Khắc Tường"},
		}})

		f.Consultation.List = append(f.Consultation.List, protocol.MeetingSummary{
			ID:           id,
			Title:        title,
			Purpose:      string(meeting.ForOpinions),
			Starts:       at,
			Ends:         at,
			Consultation: protocol.ConsultationStatus{Stage: string(meeting.StageClosed), Asked: 19, Answered: 17, Questions: 2, Passed: 2},
		})

		shelf.Documents = append(shelf.Documents, agenda.DocumentRow{
			ID:         meeting.DocumentID(id),
			Title:      title,
			PageCount:  i + 1,
			UploadedAt: at,
		})

		f.Official.Entries = append(f.Official.Entries,
			officialdocs.InboxEntry{MeetingTitle: title, IsExternal: true, Row: officialdocs.Row{
				State:  official.Issued,
				Target: officialdocs.Target{Meeting: id, Ref: meeting.OfficialRef{Type: official.Notice}},
				Number: fmt.Sprint(n-i, "/TB-UBND"),
				Date:   at,
			}},
		)
	}

	return f
}

func TestEveryPlaceScrollsToTheLastOf5000Rows(t *testing.T) {
	f := fakeWithRecords(5000)
	for _, place := range placesWithRecords {
		s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
		s.OpenPlace(place)
		s.RunQueuedWork()
		list := screentest.FindAll[*table.Table](s)[0]
		list.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd})
		cells := list.Rows()[len(list.Rows())-1].Cells

		last := slices.MaxFunc(cells, func(a, b table.Cell) int {
			return strings.Count(a.Text, "Về việc") - strings.Count(b.Text, "Về việc")
		}).Text
		if shown := uitest.CountWholeTableRows(s.Window.Canvas()); len(list.Rows()) < 5000 || shown < 16 || !s.ShowsText(last) {
			t.Errorf("%s shows %d of %d rows at its end; has %q: %t", place, shown, len(list.Rows()), last, s.ShowsText(last))
		}
	}
}

// Every place with records is a table at the desk: it has at least 16 rows, opens a row, and exports what is selected.
func TestPlacesAreTablesWithAMouse(t *testing.T) {
	f := fakeWithRecords(40)
	o := screentest.VietnameseOptions(1)
	saved := 0
	o.Preferences.Mouse = true
	o.SaveFile = func(_ fyne.Window, _ string, data []byte, _ func(error)) {
		saved = bytes.Count(data, []byte("\r\x00\n\x00"))
	}

	for _, place := range placesWithRecords {
		t.Run(string(place), func(t *testing.T) {
			s := screentest.New(t, f, o, fyne.NewSize(1366, 768))
			s.OpenPlace(place)
			s.RunQueuedWork()
			s.AssertScreenshot("table-" + string(place))
			if rows := uitest.CountWholeTableRows(s.Window.Canvas()); rows < 16 {
				t.Errorf("%d rows are shown", rows)
			}

			uitest.TapRowCheckbox(s.Window.Canvas(), "Về việc số 2")
			s.Tap(i18n.T("table.export_selected", "1"))
			if saved != 2 {
				t.Errorf("the file has %d lines, want the titles and one row", saved)
			}

			s.Tap("Về việc số 2")
			if len(s.Views()) != 3 {
				t.Errorf("a row opens %s", s.TopViewTypeName())
			}
		})
	}
}
