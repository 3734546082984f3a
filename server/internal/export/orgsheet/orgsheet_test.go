package orgsheet

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func testOffice() Office {
	s := roster.State{People: map[roster.PersonID]roster.Person{
		"an":    {ID: "an", Kind: roster.KindPerson, Name: "Lê Văn An", Order: 1},
		"binh":  {ID: "binh", Kind: roster.KindPerson, Name: "=Bình", Honorific: roster.Madam, Order: 2},
		"guest": {ID: "guest", Kind: roster.KindOutsider, Name: "Trần Văn Khách"},
		"wall":  {ID: "wall", Kind: roster.KindProjector, Name: "Màn chiếu"},
	}}

	s.Org = org.Apply(s.Org, org.Change{
		Units: []org.Unit{{ID: "top", Name: "UBND xã"}, {ID: "economy", Parent: "top", Name: "Phòng Kinh tế", Admins: []org.PersonID{"an"}},
			{ID: "old", Parent: "top", Name: "Phòng Kinh tế", Dissolved: true}, {ID: "odd", Parent: "top", Name: "Tổ > 5"},
			{ID: "a", Parent: "economy", Name: "Tổ 1"}, {ID: "b", Parent: "odd", Name: "Tổ 1"}},
		Positions: []org.Position{{Person: "an", Unit: "economy", Title: "Trưởng phòng", Period: org.Period{From: "2025-07-01"}},
			{Person: "an", Unit: "old", Title: "Phó phòng", Period: org.Period{Until: "2025-06-30"}}, {Person: "binh", Unit: "top"},
			{Person: "guest", Unit: "top", Title: "Chuyên gia"}},
	})

	return Office{
		Roster:   s,
		Scope:    org.Scope{Everything: true, Today: "2026-12-01"},
		Contacts: map[roster.PersonID]roster.Contact{"an": {Phone: "0912345678"}},
	}
}

func (o Office) previewFile(data []byte) (protocol.ImportPreview, error) {
	sheet, err := Read(data)
	return o.Preview(sheet), err
}

func workbook(t testing.TB, rows ...[]any) []byte {
	t.Helper()
	f := excelize.NewFile()
	for i, row := range rows {
		if err := f.SetSheetRow("Sheet1", "A"+strconv.Itoa(i+1), &row); err != nil {
			t.Fatal(err)
		}
	}

	out, err := f.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}

	return out.Bytes()
}

// describe lists a row's error or effects.
func describe(r protocol.ImportRow) string {
	out := r.Error
	for _, effect := range []struct {
		has  bool
		text string
	}{
		{r.NewUnit, "+unit"},
		{r.NewPerson, "+person"},
		{r.Contact != roster.Contact{}, "contact " + r.Contact.Phone},
		{r.Replaces.Unit != "", "-position"},
		{r.Position.Unit != "", fmt.Sprintf("+position %s..%s", r.Position.From, r.Position.Until)},
	} {
		if effect.has {
			out += " " + effect.text
		}
	}

	return strings.TrimSpace(out)
}

// checkRows previews rows whose first cell is the expected description.
func checkRows(t *testing.T, o Office, rows ...[]any) protocol.ImportPreview {
	t.Helper()
	head := [][]any{
		{"DANH SÁCH CÁN BỘ"},
		{},
		{"Ghi chú", "HỌ VÀ TÊN", "Chức vụ", "Don vi", "Từ ngày", "Đến ngày", "Mã", "Điện thoại", "Thứ tự"},
	}

	got, err := o.previewFile(workbook(t, append(head, rows...)...))
	if err != nil || len(got.Rows) != len(rows) {
		t.Fatalf("%+v, %v", got, err)
	}

	for i, r := range got.Rows {
		if describe(r) != rows[i][0] || r.Number != i+len(head)+1 {
			t.Errorf("row %d, %v: %q", r.Number, rows[i], describe(r))
		}
	}

	return got
}

func TestPreviewReportsEachRow(t *testing.T) { // [U9]
	got := checkRows(t, testOffice(),
		[]any{
			"+unit +person contact 0987654321 +position 2026-03-02..",
			"Vũ Thị Chi",
			"Chuyên viên",
			"UBND xã > Văn phòng > Văn thư",
			time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC),
			"",
			"cb1",
			987654321,
		},
		[]any{"+position 2026-04-05..", "Vũ Thị Chi", "Tổ phó", "Phòng Kinh tế > Tổ 1", "5/4/2026", "", "cb1"},
		[]any{"ambiguous_person", "Vũ Thị Chi", "", "UBND xã"},
		[]any{"+person +position ..", "Vũ Thị Chi", "", "UBND xã", "", "", "cb2"},
		[]any{"", "vũ thị chi", "", "ubnd xã"},
		[]any{"", "Lê Văn An", "Trưởng phòng", "Phòng Kinh tế", "2025-07-01"},
		[]any{"overlap", "Lê Văn An", "Trưởng phòng", "Phòng Kinh tế", "1/1/2026"},
		[]any{
			"contact 0911111111 -position +position 2025-07-01..2026-12-31", "Lê Văn An", "Trưởng phòng",
			"Phòng Kinh tế", "01/07/2025", "31/12/2026", "an", "0911 111 111",
		},
		[]any{"ambiguous_person", "Lê Văn An", "", "Trạm y tế"},
		[]any{"+person +position ..", "Lê Văn An", "", "UBND xã", "", "", "mới"},
		[]any{"id", "Người khác", "", "UBND xã", "", "", "an"},
		[]any{"ambiguous_unit", "Đỗ Văn Em", "", "Tổ 1"},
		[]any{"unit", "Đỗ Văn Em", "", "UBND xã >"},
		[]any{"dates", "Đỗ Văn Em", "", "Trạm y tế", "31/02/2026"},
		[]any{"dates", "Đỗ Văn Em", "", "Trạm y tế", 2026},
		[]any{"dates", "Đỗ Văn Em", "", "Trạm y tế", "2/2/2026", "1/2/2026"},
		[]any{"contact", "Đỗ Văn Em", "", "", "", "", "", "không có"},
		[]any{"order", "Đỗ Văn Em", "", "", "", "", "", "", "nhất"},
		[]any{"name", "", "Chuyên viên", "Trạm y tế"},
		[]any{"name", strings.Repeat("a", roster.MaxName+1)},
		[]any{"too_many", "", "", strings.Repeat("x>", org.MaxUnitDepth) + "x"},
		[]any{"+unit", "", "", "Trạm y tế"},
	)
	if got.Rows[0].Person.ID != got.Rows[1].Position.Person || got.Rows[0].Person.Unit != "Văn thư" {
		t.Errorf("%+v", got.Rows[:2])
	}

	change := org.Change{Units: got.Units}
	for _, r := range got.Rows {
		if r.Position.Unit != "" {
			change.Positions = append(change.Positions, r.Position)
			change.RemovedPositions = append(change.RemovedPositions, r.Replaces)
		}
	}

	if _, err := org.Decide(testOffice().Roster.Org, testOffice().Scope, change); err != nil || len(got.Units) != 3 {
		t.Errorf("applying %+v: %v", got.Units, err)
	}
}

func TestUnitAdministratorImportsOnlyOwnUnits(t *testing.T) { // [U3] [U9]
	o := testOffice()
	o.Scope.Everything = false
	o.Scope.Person = "an"
	o.Contacts = nil

	checkRows(t, o,
		[]any{"+unit +person +position ..", "Vũ Thị Chi", "", "Phòng Kinh tế > Tổ 2"},
		[]any{"name_reserved", "Lê Văn An (Chủ tịch)", "", "Phòng Kinh tế"},
		[]any{"not_allowed", "Đỗ Văn Em", "", "UBND xã"},
		[]any{"not_allowed", "Đỗ Văn Em"},
		[]any{"not_allowed", "", "", "Trạm y tế"},
		[]any{"not_allowed", "=Bình", "", "Phòng Kinh tế", "", "", "binh"},
	)

	if rows := o.exportRows(); len(rows) != 2 || rows[0][phoneColumn] != "" {
		t.Errorf("export: %v", rows)
	}
}

func TestImportingAnExportChangesNothing(t *testing.T) { // [U8]
	var file bytes.Buffer
	if err := testOffice().Export(&file); err != nil {
		t.Fatal(err)
	}

	same, err := testOffice().previewFile(file.Bytes())
	if err != nil || len(same.Rows) != 6 {
		t.Fatalf("%+v, %v", same, err)
	}

	for _, r := range same.Rows {
		if describe(r) != "" {
			t.Errorf("%+v", r)
		}
	}

	empty, _ := Office{Scope: org.Scope{Everything: true}}.previewFile(file.Bytes())
	if r := empty.Rows[0]; r.Person.Name != "=Bình" || r.Person.Order != 2 || r.Person.Honorific != roster.Madam || !r.NewPerson {
		t.Errorf("into an empty office: %+v", r)
	}
}

func TestUnusableWorkbooks(t *testing.T) {
	long := make([][]any, protocol.MaxImportRows+1)
	long[0] = []any{"Họ và tên"}
	long[protocol.MaxImportRows] = []any{"An"}

	for want, data := range map[error][]byte{
		ErrUnreadable:  []byte("a,b"),
		ErrNoHeader:    workbook(t, []any{"An"}),
		ErrTooManyRows: workbook(t, long...),
	} {
		if _, err := testOffice().previewFile(data); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
}

func TestTotalTextIsLimited(t *testing.T) {
	const cellBytes = 30_000
	rows := append([][]any{{"Họ và tên"}}, slices.Repeat([][]any{{strings.Repeat("a", cellBytes)}}, maxTextBytes/cellBytes+1)...)
	if _, err := Read(workbook(t, rows...)); !errors.Is(err, ErrTooManyRows) {
		t.Errorf("got %v", err)
	}
}

func BenchmarkExportAndPreview(b *testing.B) {
	o := Office{Scope: org.Scope{Everything: true}, Roster: roster.State{People: map[roster.PersonID]roster.Person{}}}
	change := org.Change{}
	for i := range roster.MaxPeople {
		id := roster.PersonID(fmt.Sprintf("%036d", i))
		unit := org.UnitID(fmt.Sprintf("%036d", i/25))
		o.Roster.People[id] = roster.Person{
			ID:       id,
			Kind:     roster.KindPerson,
			Name:     "Nguyễn Văn " + strconv.Itoa(i),
			Position: "Chuyên viên",
			Unit:     "Phòng Kinh tế",
		}

		change.Units = append(change.Units, org.Unit{ID: unit, Name: "Phòng " + strconv.Itoa(i/25)})
		change.Positions = append(change.Positions, org.Position{
			Person: id,
			Unit:   unit,
			Title:  "Chuyên viên",
			Period: org.Period{From: "2025-07-01"},
		})
	}

	before, _ := o.Roster.Snapshot()
	o.Roster.Org = org.Apply(org.State{}, change)
	after, _ := o.Roster.Snapshot()

	for b.Loop() {
		var file bytes.Buffer
		err := o.Export(&file)
		if _, errPreview := o.previewFile(file.Bytes()); err != nil || errPreview != nil {
			b.Fatal(err, errPreview)
		}
	}

	b.ReportMetric(float64(len(before)), "roster-bytes")
	b.ReportMetric(float64(len(after)-len(before)), "org-bytes")
}

func TestImportGivesNobodyASecondAccount(t *testing.T) { // [U9]
	checkRows(t, testOffice(),
		[]any{"ambiguous_person", "Lê Văn An", "Trưởng trạm", "Trạm y tế", "", "", "CB007"},
		[]any{"ambiguous_person", "Le Van An", "Trưởng phòng", "Phòng Kinh tế"},
		[]any{"", "Đ/c Lê Văn An", "Trưởng phòng Kinh tế"},
		[]any{"", "Lê Văn An", "Trưởng phòng", "Ủy ban nhân dân xã > Phòng Kinh tế", "", "", "mới"},
		[]any{"+person +position ..", "Lê Văn Ân", "Trưởng phòng", "Phòng Kinh tế"},
	)

	row := checkRows(t, testOffice(), []any{"+position 2026-12-01..", "Ông Lê Văn An", "Chuyên viên", "Phòng Kinh tế"}).Rows[0]
	if row.Succeeds.Title != "Trưởng phòng" || row.Honorific != roster.Sir {
		t.Errorf("a new title: %+v", row)
	}
}
