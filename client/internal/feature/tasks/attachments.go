package tasks

import (
	"slices"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Uploader uploads files to the server. The admin package implements it.
type Uploader interface {
	UploadFile(upload, purpose string, f admin.File, then func(got protocol.UploadResponse) (code string))
	UploadsFor(purpose string) []admin.Upload
	CancelUpload(upload string)
}

// stepAttachments holds the files of a step that is being composed.
type stepAttachments struct {
	files []attachment
	// send submits the step once all files are uploaded. It is nil until the user presses send.
	send func(files []task.File) (code string)
}

type attachment struct {
	id       string
	name     string
	uploaded task.File // Hash is empty while uploading
}

// Attachments is the view of the files attached to a step that is being composed.
type Attachments struct {
	Files []admin.Upload
	// Waits means that the step will be sent automatically once its files are uploaded.
	Waits bool
}

// onEnter discards the previous user's attachments.
func (a *TaskService) onEnter(*device.Login) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.attachments = map[string]*stepAttachments{}
}

// AttachToStep starts uploading a file for a step that is being composed. step is a local key chosen by the caller.
// Files beyond task.MaxFiles are ignored.
func (a *TaskService) AttachToStep(step string, f admin.File) {
	id := uuid.NewString()
	a.mu.Lock()
	p := a.attachments[step]
	if p == nil {
		p = &stepAttachments{}
		a.attachments[step] = p
	}
	full := len(p.files) >= task.MaxFiles
	if !full {
		p.files = append(p.files, attachment{id: id, name: f.Name})
	}
	a.mu.Unlock()
	if !full {
		a.uploads.UploadFile(id, step, f, func(got protocol.UploadResponse) string {
			a.onUploaded(step, id, got)
			return ""
		})
	}
}

// StepAttachments returns a step's files and their upload status.
func (a *TaskService) StepAttachments(step string) (out Attachments) {
	under := a.uploads.UploadsFor(step)
	a.mu.Lock()
	defer a.mu.Unlock()
	p := a.attachments[step]
	if p == nil {
		return out
	}
	out.Waits = p.send != nil
	for _, f := range p.files {
		u := admin.Upload{ID: f.id, Name: f.name, Stage: admin.UploadDone}
		if at := slices.IndexFunc(under, func(u admin.Upload) bool { return u.ID == f.id }); at >= 0 && f.uploaded.Hash == "" {
			u = under[at]
		} else if f.uploaded.Hash == "" {
			u.Stage = admin.UploadProcessing
		}
		out.Files = append(out.Files, u)
	}
	return out
}

// DetachFromStep removes a file from a step and cancels its upload.
func (a *TaskService) DetachFromStep(step, upload string) {
	a.mu.Lock()
	if p := a.attachments[step]; p != nil {
		p.files = slices.DeleteFunc(p.files, func(f attachment) bool { return f.id == upload })
	}
	a.mu.Unlock()
	a.uploads.CancelUpload(upload)
	a.sendIfReady(step)
}

// SendStep calls send with the step's files, immediately or once all are uploaded (waits is then true). If a delayed
// send is rejected, the user gets a notice.
func (a *TaskService) SendStep(step string, send func(files []task.File) (code string)) (waits bool, code string) {
	a.mu.Lock()
	p := a.attachments[step]
	if p != nil && !p.allUploaded() {
		p.send = send
		a.mu.Unlock()
		a.device.MarkChanged()
		return true, ""
	}
	a.mu.Unlock()
	if code = send(p.taskFiles()); code == "" {
		a.mu.Lock()
		delete(a.attachments, step)
		a.mu.Unlock()
	}
	return false, code
}

// CancelSendStep cancels the automatic sending of a step that is waiting for its uploads.
func (a *TaskService) CancelSendStep(step string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if p := a.attachments[step]; p != nil {
		p.send = nil
	}
}

func (p *stepAttachments) allUploaded() bool {
	return !slices.ContainsFunc(p.files, func(f attachment) bool { return f.uploaded.Hash == "" })
}

func (p *stepAttachments) taskFiles() (out []task.File) {
	if p == nil {
		return nil
	}
	for _, f := range p.files {
		out = append(out, f.uploaded)
	}
	return out
}

func (a *TaskService) onUploaded(step, upload string, got protocol.UploadResponse) {
	a.mu.Lock()
	if p := a.attachments[step]; p != nil {
		for i := range p.files {
			if p.files[i].id == upload {
				p.files[i].uploaded = task.File{Hash: got.Hash, Name: got.Name, Pages: got.Pages, Bytes: got.Bytes}
			}
		}
	}
	a.mu.Unlock()
	a.sendIfReady(step)
}

// sendIfReady sends a waiting step once all its files are uploaded.
func (a *TaskService) sendIfReady(step string) {
	a.mu.Lock()
	p := a.attachments[step]
	if p == nil || p.send == nil || !p.allUploaded() {
		a.mu.Unlock()
		return
	}
	send := p.send
	p.send = nil
	a.mu.Unlock()
	if _, code := a.SendStep(step, send); code != "" {
		a.device.PostNotice(device.Notice{Code: code})
	}
	a.device.MarkChanged()
}
