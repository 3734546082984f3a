package pdf

import (
	"bytes"
	"errors"
	"testing"

	"github.com/xuri/excelize/v2"

	"phonghop/server/internal/orgsheet"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func TestWorkerReadsWorkbooks(t *testing.T) {
	p, office := newPool(t, nil), orgsheet.Office{Scope: org.Scope{Everything: true}}
	office.Roster.People = map[roster.PersonID]roster.Person{"an": {ID: "an", Kind: roster.KindPerson, Name: "Lê Văn An"}}
	var file, empty bytes.Buffer
	if err := errors.Join(office.Export(&file), excelize.NewFile().Write(&empty)); err != nil {
		t.Fatal(err)
	}
	if sheet, err := p.ReadWorkbook(t.Context(), file.Bytes()); err != nil || len(sheet.Rows) != 1 || sheet.Rows[0].Cells[0] != "Lê Văn An" {
		t.Errorf("%+v, %v", sheet, err)
	}
	for want, data := range map[error][]byte{orgsheet.ErrNoHeader: empty.Bytes(), orgsheet.ErrUnreadable: []byte("a,b")} {
		if _, err := p.ReadWorkbook(t.Context(), data); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
}
