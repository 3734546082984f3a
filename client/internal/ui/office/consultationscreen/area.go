// Package consultationscreen implements the screens for written opinions without a meeting (phiếu lấy ý kiến): the
// register, and the page on which a leader approves a request, a member answers it, and everybody reads the result.
// Secretaries draft a request in package desk/consultation.
package consultationscreen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services

	// These callbacks lead to the screens of other packages. Package app sets them.
	OpenDocument    func(id string, d agenda.DocumentRow)
	OpenFile        display.FileOpener
	OfficialSection func(id string) display.Section
	// OpenEditor and OpenSignDialog are nil if this device lacks that screen.
	OpenEditor     func(id string)
	OpenSignDialog func(id string, target protocol.SigningTarget, title string)

	newestForm *answerForm // receives the file if an upload finishes after its form was closed
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Commands      device.Submitter
	Device        DeviceService
	Consultations ConsultationService
	Uploads       UploadService
}

// DeviceService is the part of device.Device that this package uses.
type DeviceService interface {
	OpenMeeting(id string)
	LeaveMeeting(id string)
}

// ConsultationService is implemented by consultations.Service.
type ConsultationService interface {
	Register() consultations.Register
	Consultation(id string) consultations.View
	Extend(id string, workdays int) error
	UploadAnswerFile(id string, f desk.File, done func(secretariat.AnswerFile, desk.Upload))
	AnswerUploads(id string) []desk.Upload
}

// UploadService is the part of desk.MeetingService that this package uses.
type UploadService interface {
	CancelUpload(uploadID string)
	RetryUpload(uploadID string)
}
