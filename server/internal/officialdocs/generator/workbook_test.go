package generator

import (
	"bytes"
	"testing"

	"github.com/xuri/excelize/v2"
)

func TestWorkbookHasDatesMergedTitlesAndPageWidth(t *testing.T) {
	const sheet = "Nhiệm vụ"
	var out bytes.Buffer
	if err := sampleTasks().XLSX(&out); err != nil {
		t.Fatal(err)
	}

	f, err := excelize.OpenReader(&out)
	if err != nil {
		t.Fatal(err)
	}

	for cell, want := range map[string]string{"G5": "46428", "H5": "46451", "H8": ""} { // 10 February and 5 March 2027
		if got, err := f.GetCellValue(sheet, cell, excelize.Options{RawCellValue: true}); err != nil || got != want {
			t.Errorf("%s = %q, %v, want the date serial %q", cell, got, err, want)
		}
	}

	if merged, err := f.GetMergeCells(sheet); err != nil || len(merged) != 2 || merged[0][0] != "A1:J1" || merged[1][0] != "A2:J2" {
		t.Errorf("merged cells = %v, %v, want both titles across all columns", merged, err)
	}
	if height, err := f.GetRowHeight(sheet, 5); err != nil || height < 30 {
		t.Errorf("a row with wrapped text is %.0f points high, %v", height, err)
	}
	if props, err := f.GetSheetProps(sheet); err != nil || props.FitToPage == nil || !*props.FitToPage {
		t.Errorf("the sheet is not fitted to the page: %v", err)
	}

	page, err := f.GetPageLayout(sheet)
	if err != nil || page.FitToWidth == nil || *page.FitToWidth != 1 || page.FitToHeight == nil || *page.FitToHeight != 0 {
		t.Errorf("the sheet does not print one page wide and any number tall: %v", err)
	}
}
