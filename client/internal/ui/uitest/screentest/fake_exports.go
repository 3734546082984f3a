package screentest

import (
	"io"

	"phonghop/client/internal/feature/meeting/exports"
	"phonghop/shared/protocol"
)

// FakeExports is the part of Fake for exports.
type FakeExports struct {
	Export            exports.View
	Archive           protocol.ArchiveStatus
	ArchiveContents   protocol.ArchiveContents
	LastExportRequest protocol.ExportRequest
}

func (f *Fake) CurrentExport() exports.View { return f.Export }

func (f *Fake) LastDossier() protocol.Dossier { return f.LastExportRequest.Dossier }

func (f *Fake) CreateExport(request protocol.ExportRequest, done func(protocol.ExportStatus, error)) {
	f.LastExportRequest = request
	done(protocol.ExportStatus{ID: "e", Name: string(request.Kind)}, nil)
}

func (f *Fake) SaveExport(export protocol.ExportStatus, _ io.WriteCloser, _ func(error)) {
	f.record("save export %s", export.Name)
}

func (f *Fake) WatchExport(export protocol.ExportStatus, download func(url string)) {
	download("/" + export.ID)
}

func (f *Fake) CancelExport() { f.record("cancel export") }
