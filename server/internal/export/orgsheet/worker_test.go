package orgsheet_test

import (
	"bytes"
	"errors"
	"os"
	"testing"

	"github.com/xuri/excelize/v2"

	"phonghop/server/internal/export/orgsheet"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/internal/files/pdf/pdftest"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func TestMain(m *testing.M) {
	if pdf.IsWorker(os.Args) {
		os.Exit(pdf.WorkerMain(orgsheet.ReadJob))
	}
	m.Run()
}

func TestWorkerReadsWorkbooks(t *testing.T) {
	p, err := pdf.NewPool(pdf.Config{CacheDir: pdftest.CacheDir(), Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()

	office := orgsheet.Office{Scope: org.Scope{Everything: true}}
	office.Roster.People = map[roster.PersonID]roster.Person{"an": {ID: "an", Kind: roster.KindPerson, Name: "Lê Văn An"}}

	var file, empty bytes.Buffer
	if err := errors.Join(office.Export(&file), excelize.NewFile().Write(&empty)); err != nil {
		t.Fatal(err)
	}

	sheet, err := orgsheet.ReadInWorker(t.Context(), p, file.Bytes())
	if err != nil || len(sheet.Rows) != 1 || sheet.Rows[0].Cells[0] != "Lê Văn An" {
		t.Errorf("%+v, %v", sheet, err)
	}

	for want, data := range map[error][]byte{orgsheet.ErrNoHeader: empty.Bytes(), orgsheet.ErrUnreadable: []byte("a,b")} {
		if _, err := orgsheet.ReadInWorker(t.Context(), p, data); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
}
