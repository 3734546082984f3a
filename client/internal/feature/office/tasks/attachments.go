package tasks

import (
	"slices"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// CodeSentWithOmissions means that a step was sent with a file whose conversion lacks a part of it.
const CodeSentWithOmissions = "sent_with_omissions"

// Uploader uploads files to the server. The admin package implements it.
type Uploader interface {
	UploadFile(uploadID, purpose string, f desk.File, onDone func(response protocol.UploadResponse) error)
	UploadsFor(purpose string) []desk.Upload
	CancelUpload(uploadID string)
}

// stepAttachments holds the files of a task step, such as a progress report, that the user is still writing.
type stepAttachments struct {
	files []attachment
	// send submits the step once all files are uploaded. It is nil until the user presses send.
	send func(files []task.File) error
}

type attachment struct {
	id           string
	name         string
	uploadedFile task.File // Hash is empty while uploading
	response     protocol.UploadResponse
}

// Attachments is the view of the files attached to a task step, such as a progress report, that the user is still
// writing.
type Attachments struct {
	Files []desk.Upload
	// SendPending means that the step will be sent automatically once its files are uploaded.
	SendPending bool
}

// onLoginStart discards the previous user's attachments.
func (svc *Service) onLoginStart(*device.Login) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.attachmentsByStepKey = map[string]*stepAttachments{}
}

// AttachToStep starts uploading a file for a task step, such as a progress report, that the user is still writing. The
// caller chooses stepKey to identify the step locally. Files beyond task.MaxFiles are ignored.
func (svc *Service) AttachToStep(stepKey string, f desk.File) {
	id := uuid.NewString()
	svc.mu.Lock()

	p := svc.attachmentsByStepKey[stepKey]
	if p == nil {
		p = &stepAttachments{}
		svc.attachmentsByStepKey[stepKey] = p
	}

	full := len(p.files) >= task.MaxFiles
	if !full {
		p.files = append(p.files, attachment{id: id, name: f.Name})
	}
	svc.mu.Unlock()

	if !full {
		svc.uploads.UploadFile(id, stepKey, f, func(got protocol.UploadResponse) error {
			svc.onUploaded(stepKey, id, got)
			return nil
		})
	}
}

// StepAttachments returns a step's files and their upload status.
func (svc *Service) StepAttachments(stepKey string) (out Attachments) {
	uploads := svc.uploads.UploadsFor(stepKey)
	svc.mu.Lock()
	defer svc.mu.Unlock()

	p := svc.attachmentsByStepKey[stepKey]
	if p == nil {
		return out
	}

	out.SendPending = p.send != nil
	for _, f := range p.files {
		u := desk.Upload{ID: f.id, Name: f.name}.Finished(f.response)
		if at := slices.IndexFunc(uploads, func(u desk.Upload) bool { return u.ID == f.id }); at >= 0 && f.uploadedFile.Hash == "" {
			u = uploads[at]
		} else if f.uploadedFile.Hash == "" {
			u.Stage = desk.UploadProcessing
		}
		out.Files = append(out.Files, u)
	}

	return out
}

// DetachFromStep removes a file from a step and cancels its upload.
func (svc *Service) DetachFromStep(stepKey, uploadID string) {
	svc.mu.Lock()
	if p := svc.attachmentsByStepKey[stepKey]; p != nil {
		p.files = slices.DeleteFunc(p.files, func(f attachment) bool { return f.id == uploadID })
	}
	svc.mu.Unlock()
	svc.uploads.CancelUpload(uploadID)
	svc.sendIfReady(stepKey)
}

// SendStep calls send with the files of a task step. If some files are still uploading, it returns deferred = true and
// calls send after the last upload. If that later call fails, the user gets a notice.
func (svc *Service) SendStep(stepKey string, send func(files []task.File) error) (deferred bool, err error) {
	svc.mu.Lock()
	p := svc.attachmentsByStepKey[stepKey]
	if p != nil && !p.allUploaded() {
		p.send = send
		svc.mu.Unlock()
		svc.device.MarkChanged()
		return true, nil
	}
	svc.mu.Unlock()

	if err = send(p.taskFiles()); err == nil {
		svc.mu.Lock()
		delete(svc.attachmentsByStepKey, stepKey)
		svc.mu.Unlock()
	}

	return false, err
}

// HasWaitingStep reports whether a step will be sent after its uploads. Signing out or closing the program abandons it.
func (svc *Service) HasWaitingStep() bool {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	for _, p := range svc.attachmentsByStepKey {
		if p.send != nil {
			return true
		}
	}
	return false
}

// CancelSendStep cancels the automatic sending of a step that is waiting for its uploads.
func (svc *Service) CancelSendStep(stepKey string) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	if p := svc.attachmentsByStepKey[stepKey]; p != nil {
		p.send = nil
	}
}

func (p *stepAttachments) allUploaded() bool {
	return !slices.ContainsFunc(p.files, func(f attachment) bool { return f.uploadedFile.Hash == "" })
}

func (p *stepAttachments) taskFiles() (out []task.File) {
	if p == nil {
		return nil
	}
	for _, f := range p.files {
		out = append(out, f.uploadedFile)
	}
	return out
}

func (svc *Service) onUploaded(stepKey, uploadID string, response protocol.UploadResponse) {
	svc.mu.Lock()
	if p := svc.attachmentsByStepKey[stepKey]; p != nil {
		for i := range p.files {
			if p.files[i].id == uploadID {
				p.files[i].response = response
				p.files[i].uploadedFile = task.File{
					Hash:  response.Hash,
					Name:  response.Name,
					Pages: response.Pages,
					Bytes: response.Bytes,
				}
			}
		}
	}
	svc.mu.Unlock()
	svc.sendIfReady(stepKey)
}

// sendIfReady sends a task step that was waiting for its attachments, if all of them are now uploaded.
func (svc *Service) sendIfReady(stepKey string) {
	svc.mu.Lock()
	p := svc.attachmentsByStepKey[stepKey]
	if p == nil || p.send == nil || !p.allUploaded() {
		svc.mu.Unlock()
		return
	}

	send := p.send
	isIncomplete := slices.ContainsFunc(p.files, func(f attachment) bool {
		return len(f.response.Omissions)+f.response.MissingTextCount > 0
	})
	p.send = nil
	svc.mu.Unlock()

	if _, err := svc.SendStep(stepKey, send); err != nil {
		svc.device.PostNotice(device.UserNotice{ErrorCode: device.ErrorCode(err)})
	} else if isIncomplete { // the form, which lists the omissions, has closed
		svc.device.PostNotice(device.UserNotice{ErrorCode: CodeSentWithOmissions})
	}

	svc.device.MarkChanged()
}
