//go:build !js

package assigning

import (
	"testing"

	"phonghop/client/internal/device/devicetest"
	"phonghop/client/internal/preparing"
	"phonghop/shared/protocol"
	"phonghop/shared/task"
)

// slow are uploads that come when a test says so.
type slow struct {
	under []preparing.Upload
	then  []func(protocol.UploadResponse) string
}

func (s *slow) SendFile(upload, _ string, f preparing.File, then func(protocol.UploadResponse) string) {
	s.under = append(s.under, preparing.Upload{ID: upload, Name: f.Name, Stage: preparing.UploadSending})
	s.then = append(s.then, then)
}
func (s *slow) FilesOf(string) []preparing.Upload { return s.under }
func (s *slow) CancelUpload(string)               {}

// A step leaves once, with all its files, when the last of them is there; what was refused goes when it is sent again.
func TestAStepLeavesWithItsFiles(t *testing.T) {
	d, files := devicetest.New(t, view(), now), &slow{}
	a := New(d, files)
	for _, name := range []string{"a.pdf", "b.pdf", "c.pdf"} {
		a.AttachToStep("step", preparing.File{Name: name})
	}
	var sent [][]task.File
	refused := "storage_full"
	send := func(all []task.File) string {
		sent = append(sent, all)
		return refused
	}
	if waits, code := a.SendStep("step", send); !waits || code != "" || !a.Attached("step").Waits {
		t.Fatal("it does not wait for its files")
	}
	files.then[1](protocol.UploadResponse{Hash: "hb", Name: "b.pdf"})
	a.DetachFromStep("step", files.under[2].ID)
	if len(sent) != 0 {
		t.Fatal("it left without a file")
	}
	files.then[0](protocol.UploadResponse{Hash: "ha", Name: "a.pdf"})
	if len(sent) != 1 || len(sent[0]) != 2 || sent[0][0].Hash != "ha" || sent[0][1].Hash != "hb" || len(d.Told()) != 1 {
		t.Fatalf("sent %+v, told %v", sent, d.Told())
	}
	refused = ""
	if waits, code := a.SendStep("step", send); waits || code != "" || len(sent[1]) != 2 || len(a.Attached("step").Files) != 0 {
		t.Errorf("once more: %t %s, %+v", waits, code, sent)
	}
	for range task.MaxFiles + 1 {
		a.AttachToStep("many", preparing.File{})
	}
	if n := len(a.Attached("many").Files); n != task.MaxFiles {
		t.Errorf("%d files", n)
	}
}
