package export

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/export/bundle"
	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/files/pdfjoin"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Worker rewrites untrusted PDF files outside the server's process. Its methods write to the file out, and return a
// *document.Refusal if the input cannot be rewritten or the disk is full.
type Worker interface {
	Annotate(ctx context.Context, file, out string, strokes []annotate.Stroke) error
	WriteFragment(ctx context.Context, file, out string, part pdfjoin.Part) (pdfjoin.Fragment, error)
}

// Job is one export for one person. Set all fields; only Ballots may be nil. It is not safe for concurrent use.
type Job struct {
	protocol.ExportRequest
	Person  roster.Person
	Device  protocol.Device // the one that gets the file
	Now     time.Time       // in the room's time zone
	Program string          // name and version

	Registry  *engine.Registry
	Documents document.Processor
	Gate      *gate.Gate
	Notebooks *privatenotes.Service
	Ballots   *ballotbox.Service
	Worker    Worker
	Approvals *Approvals
	// Record returns the data for generated documents, including what the person may not see.
	Record func(ctx context.Context) (generator.MeetingData, error)
	// Strokes returns the person's private annotations on a file.
	Strokes func(ctx context.Context, item meeting.ItemID, hash string) ([]annotate.Stroke, error)
	// Extend extends the signatures of an issued version as far as it can, and returns its archival file.
	Extend func(ctx context.Context, v meeting.OfficialVersion) (official.File, signing.Extension, error)
	// Progress is called before each file with the finished share, from 0 to 1. An error ends the export.
	Progress func(share float64) error
	// Warn is called with a protocol.Warning... code for each thing that the export lacks.
	Warn func(code, what string)
	// OnFile is called before a stored file is written to the export. It may be nil.
	OnFile func(hash, name string)
}

// Check returns the name of the file, or a *meeting.Refusal if the request is invalid or not allowed.
func (j *Job) Check(ctx context.Context) (name string, err error) {
	s, err := j.authorize(ctx)
	title := s.PublicTitle() // the audit log records the name
	file := protocol.FileNameParts{Part: title, Date: s.Starts}
	switch j.Kind {
	case protocol.ExportPack:
		file.Kind = "Tài liệu họp"
	case protocol.ExportForms:
		file.Kind = "Biểu mẫu giấy"
	case protocol.ExportArchive:
		return "SIP_" + j.fileCode(s) + ".zip", err
	case protocol.ExportOffice:
		return protocol.FileNameParts{Kind: "Dữ liệu cơ quan", Date: j.Now}.Name("zip"), err
	default:
		return bundle.ZIPName(protocol.FileNameParts{Kind: "Dữ liệu", Part: title, Date: j.Now}.Name("zip")), err
	}

	return file.Name("pdf"), err
}

// IsPDF reports whether the export is a PDF file. Otherwise it is a ZIP file.
func IsPDF(kind protocol.ExportKind) bool {
	return kind == protocol.ExportPack || kind == protocol.ExportForms
}

// Write checks the request again, and writes the file. After an error, what was written is not a usable file.
func (j *Job) Write(ctx context.Context, w io.Writer) error {
	s, err := j.authorize(ctx)
	switch {
	case err != nil:
		return err
	case j.Kind == protocol.ExportData || j.Kind == protocol.ExportOffice:
		return j.writeData(ctx, w)
	}

	data, err := j.Record(ctx)
	switch {
	case err != nil:
		return err
	case j.Kind == protocol.ExportPack:
		return j.writePack(ctx, w, s, data)
	case j.Kind == protocol.ExportForms:
		return data.PaperForms(w, j.paperVotes(s), j.Now)
	}

	return j.writeArchive(ctx, w, s, data)
}

func refuse(code meeting.Code, what string) error { return &meeting.Refusal{Code: code, What: what} }

// authorize returns the part of the meeting that the person may see. It is empty for an export of everything.
func (j *Job) authorize(ctx context.Context) (s meeting.State, err error) {
	switch {
	case j.Kind == protocol.ExportOffice && j.Meeting != "":
		return s, refuse(meeting.Invalid, "meeting")
	case j.Kind == protocol.ExportOffice:
		return s, j.Approvals.check(ctx, j.Person.ID)
	case !IsPDF(j.Kind) && j.Kind != protocol.ExportArchive && j.Kind != protocol.ExportData:
		return s, refuse(meeting.Invalid, "kind")
	case j.Person.Kind == roster.KindProjector:
		return s, refuse(meeting.NotAllowed, "projector")
	case j.Person.IsOutsider() && j.Kind != protocol.ExportPack:
		return s, refuse(meeting.NotAllowed, "outsider")
	case j.Kind == protocol.ExportData && j.Meeting == "":
		return s, nil
	}

	if s, err = j.authorizeMeeting(ctx); err == nil && j.Kind == protocol.ExportArchive {
		err = j.checkDossier()
	}

	return s, err
}

func (j *Job) authorizeMeeting(ctx context.Context) (meeting.State, error) {
	s, ok, err := j.Registry.Meetings().VisibleState(ctx, string(j.Person.ID), j.Meeting)
	me := s.People[j.Person.ID]
	needsRole := j.Forms || j.Kind == protocol.ExportForms || j.Kind == protocol.ExportArchive
	switch {
	case err != nil:
		return s, err
	case !ok:
		return s, refuse(meeting.NotFound, "meeting")
	case needsRole && !me.HasRole(meeting.Secretary) && !me.HasRole(meeting.Chair):
		return s, refuse(meeting.NotAllowed, "role")
	case j.Kind == protocol.ExportArchive && (s.Phase != meeting.Closed || s.IsCancelled()):
		return s, refuse(meeting.BadState, string(s.Phase))
	}

	return s, nil
}

// includesItem reports whether a pack, the forms or an archive package has an item's content.
func (j *Job) includesItem(s meeting.State, id meeting.ItemID) bool {
	return s.MaySeeItem(j.Person.ID, id) && (j.Restricted || !s.Items[id].Restricted)
}

// request asks the gate for a file of the meeting, which the person saves with the export.
func (j *Job) request(item meeting.ItemID, hash string, form meeting.FileForm) gate.Request {
	return gate.Request{
		FileRef: protocol.FileRef{Meeting: j.Meeting, Item: item, Hash: hash},
		To:      gate.Recipient{Person: j.Person, Device: j.Device},
		Form:    form,
		IsSaved: true,
	}
}

// isWithheld reports whether the gate has refused a file because of its handling rules.
func isWithheld(err error) bool {
	refusal, ok := errors.AsType[*meeting.Refusal](err)
	return ok && refusal.Code != meeting.NotFound
}

// asChangeSinceStart reports the gate's refusal of a file that was allowed when the export listed it.
func asChangeSinceStart(err error) error {
	if _, isRefused := errors.AsType[*meeting.Refusal](err); isRefused {
		return refuse(meeting.ChangedSinceRead, "document")
	}
	return err
}

// isFaultOfFile reports whether err concerns one document, so that the export can go on without it.
func isFaultOfFile(err error) bool {
	refusal, ok := errors.AsType[*document.Refusal](err)
	return ok && refusal.Code != document.CodeNoSpace
}

// copyVerified returns a function that copies a file and fails if it no longer has its hash. The store checks a file
// only once a day.
func copyVerified(file gate.File, f *document.File) func(io.Writer) error {
	return func(w io.Writer) error {
		sum := sha256.New()
		hash := f.ETag[1 : len(f.ETag)-1]
		if _, err := io.Copy(io.MultiWriter(w, sum), f); err != nil || hex.EncodeToString(sum.Sum(nil)) == hash {
			return err
		}
		file.ReportDamaged(hash)
		return document.Refuse(document.CodeDamaged, "%s", hash)
	}
}

// openFile opens a stored file for the export.
func (j *Job) openFile(ctx context.Context, file gate.File, name string) (*document.File, error) {
	f, err := file.Open(ctx)
	if err == nil {
		j.reportFile(file, name)
	}
	return f, err
}

func (j *Job) reportFile(file gate.File, name string) {
	if j.OnFile != nil {
		j.OnFile(file.Hash, name)
	}
}
