//go:build !js

package tasks

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/desk"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// fakeUploader completes uploads only when the test calls their callbacks.
type fakeUploader struct {
	uploads   []desk.Upload
	callbacks []func(protocol.UploadResponse) error
}

func (s *fakeUploader) UploadFile(uploadID, _ string, f desk.File, onDone func(protocol.UploadResponse) error) {
	s.uploads = append(s.uploads, desk.Upload{ID: uploadID, Name: f.Name, Stage: desk.UploadSending})
	s.callbacks = append(s.callbacks, onDone)
}
func (s *fakeUploader) UploadsFor(string) []desk.Upload { return s.uploads }
func (s *fakeUploader) CancelUpload(string)             {}

// A task step, such as a progress report, is sent exactly once, after its last attachment is uploaded. If the step is
// rejected, the user can send it again.
func TestStepIsSentAfterItsUploads(t *testing.T) {
	d := devicetest.New(t, sampleView(), now)
	files := &fakeUploader{}

	a := New(d, files)
	for _, name := range []string{"a.pdf", "b.pdf", "c.pdf"} {
		a.AttachToStep("step", desk.File{Name: name})
	}

	var sent [][]task.File
	refused := device.NewError("storage_full")

	send := func(all []task.File) error {
		sent = append(sent, all)
		return refused
	}
	if waits, err := a.SendStep("step", send); !waits || err != nil || !a.StepAttachments("step").SendPending {
		t.Fatal("the step does not wait for its files")
	}

	files.callbacks[1](protocol.UploadResponse{Hash: "hb", Name: "b.pdf"})
	a.DetachFromStep("step", files.uploads[2].ID)
	if len(sent) != 0 {
		t.Fatal("the step was sent without a file")
	}

	files.callbacks[0](protocol.UploadResponse{Hash: "ha", Name: "a.pdf"})
	if len(sent) != 1 || len(sent[0]) != 2 || sent[0][0].Hash != "ha" || sent[0][1].Hash != "hb" || len(d.Notices()) != 1 {
		t.Fatalf("sent %+v, told %v", sent, d.Notices())
	}

	refused = nil
	if waits, err := a.SendStep("step", send); waits || err != nil || len(sent[1]) != 2 || len(a.StepAttachments("step").Files) != 0 {
		t.Errorf("once more: %t %s, %+v", waits, err, sent)
	}

	for range task.MaxFiles + 1 {
		a.AttachToStep("many", desk.File{})
	}

	if n := len(a.StepAttachments("many").Files); n != task.MaxFiles {
		t.Errorf("%d files", n)
	}
}

func TestOmissionsOfAnAttachmentAreReported(t *testing.T) {
	d := devicetest.New(t, sampleView(), now)
	files := &fakeUploader{}
	a := New(d, files)
	a.AttachToStep("step", desk.File{Name: "a.docx"})
	a.AttachToStep("step", desk.File{Name: "b.pdf"})
	a.SendStep("step", func([]task.File) error { return nil })
	files.callbacks[0](protocol.UploadResponse{Hash: "ha", Omissions: []protocol.Omission{{Kind: protocol.OmittedComments, Count: 2}}})
	if !a.StepAttachments("step").Files[0].HasWarnings() {
		t.Error("the form has no warning")
	}

	files.callbacks[1](protocol.UploadResponse{Hash: "hb"})
	if got := d.Notices(); len(got) != 1 || got[0].ErrorCode != CodeSentWithOmissions {
		t.Errorf("after sending: %+v", got)
	}
}
