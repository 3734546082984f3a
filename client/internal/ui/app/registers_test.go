package app

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/consultations/consultationtest"
	"phonghop/client/internal/feature/library/librarytest"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Every place with records is a table at the desk: it has at least 16 rows, opens a row, and exports what is selected.
func TestPlacesAreTablesWithAMouse(t *testing.T) {
	const n = 40
	f := fakeWithoutAutoOpen()
	f.Library, f.TaskBoard = librarytest.Sample(), tasks.Board{Loaded: true}
	f.Consultation = consultationtest.Submitted(consultationtest.Secretary)
	shelf := &f.Library.Shared.Folders[0]
	for i := range n {
		id, title, at := fmt.Sprint("r", i), fmt.Sprint("Về việc số ", i), screentest.SampleMeetingTime.AddDate(0, 0, -i)
		f.MeetingsView.Past = append(f.MeetingsView.Past, agenda.MeetingRow{ID: id, Title: title, Starts: at, Phase: meeting.Closed, PhaseKey: "meetings.closed"})
		f.TaskBoard.AssignedToUser = append(f.TaskBoard.AssignedToUser, tasks.TaskRow{Overdue: i%3 == 0, Task: task.Task{ID: task.ID(id), Description: title,
			Due: at.Format(time.DateOnly), Assignee: task.Party{Name: "Nguyễn Hữu Trạch", Unit: "Sở Tài chính"}, Assigner: task.Party{Name: "Đỗ Khắc Tường"}}})
		f.Consultation.List = append(f.Consultation.List, protocol.MeetingSummary{ID: id, Title: title, Purpose: string(meeting.ForOpinions), Starts: at, Ends: at,
			Consultation: protocol.ConsultationStatus{Stage: string(meeting.StageClosed), Asked: 19, Answered: 17, Questions: 2, Passed: 2}})
		shelf.Documents = append(shelf.Documents, agenda.DocumentRow{ID: meeting.DocumentID(id), Title: title, PageCount: i + 1, UploadedAt: at})
	}
	o, saved := screentest.VietnameseOptions(1), 0
	o.Preferences.Mouse = true
	o.SaveFile = func(_ fyne.Window, _ string, data []byte, _ func(error)) {
		saved = bytes.Count(data, []byte("\r\x00\n\x00"))
	}
	for _, place := range []shell.PlaceID{shell.PlaceMeetings, shell.PlaceOpinions, shell.PlaceTasks, shell.PlaceLibrary} {
		t.Run(string(place), func(t *testing.T) {
			s := screentest.New(t, f, o, fyne.NewSize(1366, 768))
			s.OpenPlace(place)
			s.AssertScreenshot("table-" + string(place))
			if rows := uitest.CountWholeTableRows(s.Window.Canvas()); rows < 16 {
				t.Errorf("%d rows are shown", rows)
			}
			uitest.TapRowCheckbox(s.Window.Canvas(), "Về việc số 2")
			if s.Tap(i18n.T("table.export_selected", "1")); saved != 2 {
				t.Errorf("the file has %d lines, want the titles and one row", saved)
			}
			if s.Tap("Về việc số 2"); len(s.Views()) != 3 {
				t.Errorf("a row opens %s", s.TopViewTypeName())
			}
		})
	}
}
