package adminscreen_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

func openNoticeTemplate(r *apptest.Room) *apptest.Window {
	w := r.OpenSection("templates")
	w.PressCell(i18n.T("official.kind.notice"), 0)
	return w
}

func uploadTemplate(w *apptest.Window, name string, data []byte) {
	w.Desktop.Choose(apptest.File{Name: name, Data: data})
	w.Tap(i18n.T("official.own_choose"))
}

// docxWith returns a Word file with one paragraph.
func docxWith(r *apptest.Room, text string) []byte {
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	part, err := archive.Create("word/document.xml")
	r.Must(err)

	const namespace = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
	_, err = fmt.Fprintf(part, `<w:document xmlns:w=%q><w:body><w:p><w:r><w:t>%s</w:t></w:r></w:p></w:body></w:document>`, namespace, text)
	r.Must(err)
	r.Must(archive.Close())

	return file.Bytes()
}

func TestTemplateIsSampledUploadedAndDeleted(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		countTemplates := func() int { return len(apptest.Fetch(r, apptest.Secretary, protocol.ListTemplates.At()).Templates) }
		w := openNoticeTemplate(r)
		w.Tap(i18n.T("official.own_sample"))
		saved := w.Desktop.TakeSaved()
		if len(saved) != 1 {
			r.T.Fatal("the sample is not saved")
		}

		uploadTemplate(w, "Mẫu 2027.docx", saved[0].Data)
		w.ExpectText("Mẫu 2027.docx")

		w.Tap(i18n.T("official.own_drop"))
		if countTemplates() != 1 {
			r.T.Fatal("the template is not kept until the user confirms")
		}
		w.Tap(i18n.T("common.delete"))
		w.ExpectNoText("Mẫu 2027.docx")
		if countTemplates() != 0 {
			r.T.Error("the template is not deleted")
		}
	})
}

func TestRejectedTemplateIsExplained(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const fields = "{{tới dự}} {{địa chỉ}}"
		w := openNoticeTemplate(r)

		uploadTemplate(w, "Mẫu.docx", docxWith(r, fields))
		w.ExpectText(i18n.T("official.own_unknown", fields))

		uploadTemplate(w, "Mẫu.doc", []byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")) // the server has no LibreOffice
		w.ExpectText(i18n.T("official.own_doc"))

		uploadTemplate(w, "Mẫu.docx", []byte("PK, but no archive"))
		w.ExpectText(i18n.T("official.own_none"))
	})
}
