package desk

import (
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestLetterheadReplacesOnlyTitlesWithoutDiacritics(t *testing.T) {
	uploaded := protocol.UploadResponse{Title: "Nghị quyết về dự toán", Kind: "Nghị quyết"}
	for name, want := range map[string]string{
		"nq_v2.pdf":        "Nghị quyết về dự toán",
		"du-thao-nq.docx":  "Dự thảo Nghị quyết về dự toán",
		"DT NQ.pdf":        "Dự thảo Nghị quyết về dự toán",
		"Dự toán 2027.pdf": "Dự toán 2027",
		"phu-luc-2.pdf":    "phu-luc-2",
	} {
		uploaded.Name = name
		if got, _ := (File{}).titleAndKind(uploaded); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
		if got, _ := (File{Handling: meeting.Handling{Watermark: true}}).titleAndKind(uploaded); got != titleFromFileName(name) {
			t.Errorf("the confidential %s is named %q", name, got)
		}
	}
}
