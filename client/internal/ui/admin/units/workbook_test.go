package units_test

import (
	"fmt"
	"testing"

	"github.com/xuri/excelize/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

// workbook returns an Excel file whose rows have a name, a title and a unit.
func workbook(r *apptest.Room, rows ...[]string) apptest.File {
	book := excelize.NewFile()
	for i, row := range append([][]string{{"Họ và tên", "Chức vụ", "Đơn vị"}}, rows...) {
		r.Must(book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row))
	}

	data, err := book.WriteToBuffer()
	r.Must(err)
	return apptest.File{Name: "cán bộ.xlsx", Data: data.Bytes()}
}

func TestImportAddsPeopleInBatches(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		var rows [][]string
		for i := range protocol.MaxPINHandouts + 1 {
			rows = append(rows, []string{fmt.Sprint("Lê Thị Hoa ", i), "Y sĩ", "Trạm Y tế"})
		}
		before := len(r.Roster().People)
		added := func() int { return len(r.Roster().People) - before }
		leavePINs := func(w *apptest.Window) {
			w.Tap(i18n.T("desk.copy_list"))
			w.Tap(i18n.T("common.done"))
		}

		w := r.OpenSection("units")
		w.Desktop.Choose(workbook(r, rows...))
		w.Tap(i18n.T("units.import"))
		expectEqual(r, added(), 0)

		w.Tap(i18n.N("units.import_rows", len(rows)))
		expectEqual(r, added(), protocol.MaxPINHandouts)
		leavePINs(w)

		w.Tap(i18n.N("units.import_more", 1))
		expectEqual(r, added(), len(rows))
		leavePINs(w)
		w.ExpectRow("Trạm Y tế", i18n.N("desk.audience_count", len(rows)))
	})
}

func TestExportSavesAWorkbook(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("units")
		w.TapAction(i18n.T("units.export"))
		if saved := w.Desktop.TakeSaved(); len(saved) != 1 || saved[0].Name != "don-vi-va-nhan-su.xlsx" {
			r.T.Errorf("%d files were saved, want the workbook", len(saved))
		}
	})
}

func TestPreviewSaysWhatEachRowWouldChange(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		file := workbook(r,
			[]string{memberName, "Giám đốc", "Sở Xây dựng"},
			[]string{"Lê Thị Hoa", "Y sĩ", "Sở Xây dựng"},
			[]string{"", "Y sĩ", "Sở Xây dựng"},
		)
		w := r.Open(apptest.Secretary)
		preview := func() {
			w.Go(route.Administration{Section: "units"})
			w.Desktop.Choose(file)
			w.TapAction(i18n.T("units.import"))
		}

		preview()
		w.ExpectText(i18n.T("units.import_summary", 0, 1, 1, 1))
		w.ExpectRow("2", i18n.T("units.unchanged"))
		w.ExpectRow("3", i18n.T("units.new_person"))
		if list, row := w.TableRow(i18n.T("units.error.name")); list.Rows()[0].ID != row.ID {
			r.T.Error("the invalid row is not the first")
		}

		w.CheckLayouts("preview", preview)
	})
}
