package assigning

import (
	"slices"

	"github.com/google/uuid"

	"phonghop/client/internal/device"
	"phonghop/client/internal/preparing"
	"phonghop/shared/protocol"
	"phonghop/shared/task"
)

// Uploads take files to the server; *preparing.Preparing does.
type Uploads interface {
	SendFile(upload, purpose string, f preparing.File, then func(got protocol.UploadResponse) (code string))
	FilesOf(purpose string) []preparing.Upload
	CancelUpload(upload string)
}

// parcel are the files of a step that is being written.
type parcel struct {
	files []attached
	// send takes the step away with its files, once all are there; nil: the person
	// has not said so yet.
	send func(files []task.File) (code string)
}

type attached struct {
	id   string
	name string
	got  task.File // without a hash it is on its way
}

// Parcel is what goes with a step that is being written here.
type Parcel struct {
	Files []preparing.Upload
	// Waits: the step goes by itself once its files are there.
	Waits bool
}

// entered forgets the files of the person before.
func (a *Assigning) entered(*device.Stay) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.parcels = map[string]*parcel{}
}

// AttachToStep begins to send a file with a step that is being written, under the
// name that the step has on this device. Further files than a step takes are left
// out.
func (a *Assigning) AttachToStep(step string, f preparing.File) {
	id := uuid.NewString()
	a.mu.Lock()
	p := a.parcels[step]
	if p == nil {
		p = &parcel{}
		a.parcels[step] = p
	}
	full := len(p.files) >= task.MaxFiles
	if !full {
		p.files = append(p.files, attached{id: id, name: f.Name})
	}
	a.mu.Unlock()
	if !full {
		a.uploads.SendFile(id, step, f, func(got protocol.UploadResponse) string {
			a.came(step, id, got)
			return ""
		})
	}
}

// Attached is what goes with a step.
func (a *Assigning) Attached(step string) (out Parcel) {
	under := a.uploads.FilesOf(step)
	a.mu.Lock()
	defer a.mu.Unlock()
	p := a.parcels[step]
	if p == nil {
		return out
	}
	out.Waits = p.send != nil
	for _, f := range p.files {
		u := preparing.Upload{ID: f.id, Name: f.name, Stage: preparing.UploadDone}
		if at := slices.IndexFunc(under, func(u preparing.Upload) bool { return u.ID == f.id }); at >= 0 && f.got.Hash == "" {
			u = under[at]
		} else if f.got.Hash == "" {
			u.Stage = preparing.UploadReading
		}
		out.Files = append(out.Files, u)
	}
	return out
}

// DetachFromStep leaves a file out of the step.
func (a *Assigning) DetachFromStep(step, upload string) {
	a.mu.Lock()
	if p := a.parcels[step]; p != nil {
		p.files = slices.DeleteFunc(p.files, func(f attached) bool { return f.id == upload })
	}
	a.mu.Unlock()
	a.uploads.CancelUpload(upload)
	a.goOn(step)
}

// SendStep sends a step with its files: at once, or by itself when they are there.
// What becomes of a step that waits, send sees to; a refusal is told as a notice.
func (a *Assigning) SendStep(step string, send func(files []task.File) (code string)) (waits bool, code string) {
	a.mu.Lock()
	p := a.parcels[step]
	if p != nil && !p.ready() {
		p.send = send
		a.mu.Unlock()
		a.device.Touch()
		return true, ""
	}
	a.mu.Unlock()
	if code = send(p.all()); code == "" {
		a.mu.Lock()
		delete(a.parcels, step)
		a.mu.Unlock()
	}
	return false, code
}

// HoldStep has a step that waits for its files wait for its person again.
func (a *Assigning) HoldStep(step string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if p := a.parcels[step]; p != nil {
		p.send = nil
	}
}

func (p *parcel) ready() bool {
	return !slices.ContainsFunc(p.files, func(f attached) bool { return f.got.Hash == "" })
}

func (p *parcel) all() (out []task.File) {
	if p == nil {
		return nil
	}
	for _, f := range p.files {
		out = append(out, f.got)
	}
	return out
}

// came notes that a file is there.
func (a *Assigning) came(step, upload string, got protocol.UploadResponse) {
	a.mu.Lock()
	if p := a.parcels[step]; p != nil {
		for i := range p.files {
			if p.files[i].id == upload {
				p.files[i].got = task.File{Hash: got.Hash, Name: got.Name, Pages: got.Pages, Bytes: got.Bytes}
			}
		}
	}
	a.mu.Unlock()
	a.goOn(step)
}

// goOn sends a step that waited for its files, if they are there.
func (a *Assigning) goOn(step string) {
	a.mu.Lock()
	p := a.parcels[step]
	if p == nil || p.send == nil || !p.ready() {
		a.mu.Unlock()
		return
	}
	send := p.send
	p.send = nil
	a.mu.Unlock()
	if _, code := a.SendStep(step, send); code != "" {
		a.device.Tell(device.Notice{Code: code})
	}
	a.device.Touch()
}
