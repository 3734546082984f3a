// Package consultations handles requests for written opinions without a meeting (phiếu lấy ý kiến). [Service] has the
// register, and the actions of members and leaders. [Desk] has the secretary's actions: drafting a request, and putting
// its result on the agenda of a meeting.
package consultations

import (
	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// ConsolePrefix is put before a consultation's ID in an address, where it takes the place of a meeting's.
// Without an ID it stands for a new consultation.
const ConsolePrefix = "consultation-"

// Service provides the views of consultations, and the actions of members and leaders. It is safe for concurrent use.
type Service struct {
	device  device.Host
	uploads Uploader
}

// Uploader is the part of desk.MeetingService that this package uses.
type Uploader interface {
	UploadFile(uploadID, purpose string, f desk.File, onDone func(protocol.UploadResponse) error)
	UploadsFor(purpose string) []desk.Upload
}

// New creates the service.
func New(d device.Host, uploads Uploader) *Service { return &Service{d, uploads} }

// Register returns the user's consultations.
func (svc *Service) Register() Register {
	v := svc.device.SessionView()
	return BuildRegister(v, v.Now(svc.device.Now()))
}

// Consultation returns the view of one consultation. The caller keeps it subscribed.
func (svc *Service) Consultation(id string) View {
	return BuildView(agenda.CurrentContext(svc.device, id))
}

// Extend moves the deadline to the given number of working days after the current one.
func (svc *Service) Extend(id string, workdays int) error {
	v := svc.device.SessionView()
	return svc.device.Submit(id, meeting.ExtendConsultation{
		Until: meeting.ConsultationDeadline(v.Roster.DaysOff, v.Meetings[id].Ends, workdays),
	})
}

// UploadAnswerFile uploads a file for the user's answer. done is called on success, on any goroutine. Until then, and
// after a failure, AnswerUploads lists the upload.
func (svc *Service) UploadAnswerFile(id string, f desk.File, done func(secretariat.AnswerFile, desk.Upload)) {
	svc.uploads.UploadFile(uuid.NewString(), uploadPurpose(id), f, func(r protocol.UploadResponse) error {
		done(
			secretariat.AnswerFile{File: official.File{Hash: r.Hash, Pages: r.Pages, Bytes: r.Bytes}, Name: r.Name},
			desk.Upload{}.Finished(r),
		)
		return nil
	})
}

// AnswerUploads lists the unfinished uploads of UploadAnswerFile.
func (svc *Service) AnswerUploads(id string) []desk.Upload {
	return svc.uploads.UploadsFor(uploadPurpose(id))
}

func uploadPurpose(id string) string { return "answer/" + id }
