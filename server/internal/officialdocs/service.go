package officialdocs

import (
	"context"
	"io"
	"log/slog"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/notify/distribution"
	"phonghop/server/internal/notify/replylink"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/statistics"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
)

// Config holds a Service's dependencies. All fields are required.
type Config struct {
	Registry   *engine.Registry
	Documents  document.Processor
	Gate       *gate.Gate
	Worker     signing.Worker
	KV         kvstore.Store
	Mail       *sendqueue.Service
	Links      *replylink.Service
	Statistics *statistics.Service
	Restore    *restorestate.State
	AuditLog   *audit.Log
	Admission  *admission.Controller
	// Translate returns the Vietnamese text for a key, with values filled in.
	Translate func(key string, values ...any) string
	Now       func() time.Time
	Log       *slog.Logger
}

// Service generates a room's official documents, takes them from draft to issued, and sends invitations. A room has one Service,
// because its locks order the changes. It is safe for concurrent use.
//
// A method with a caller checks that person's permissions; signing them in is left to the code that calls it. A refusal is a
// *meeting.Refusal, or a *document.Refusal if a file is at fault. A document that the caller may not see is not found. Costly work
// waits for an admission slot, and may fail with admission.ErrBusy.
type Service struct {
	Config
	distribution distribution.Service

	editMu   sync.Mutex // held while a generated document is edited or approved
	copiesMu sync.Mutex // held while a copy of an invitation is recorded

	schedulesMu      sync.Mutex
	handledSchedules map[string]engine.Schedule // by meeting ID; saves loading meetings that have not changed

	signingMu       sync.Mutex
	attemptByPerson map[meeting.PersonID]*signingAttempt
	// proposedBySender has the binding that each person's last signature lacked.
	proposedBySender map[meeting.PersonID]roster.Certificate
}

// New creates a Service. Call it before the job of c.Mail starts, because it makes that job announce changed schedules.
func New(c Config) *Service {
	s := &Service{
		Config:           c,
		distribution:     distribution.Service{Registry: c.Registry, Gate: c.Gate, Mail: c.Mail},
		attemptByPerson:  map[meeting.PersonID]*signingAttempt{},
		proposedBySender: map[meeting.PersonID]roster.Certificate{},
	}
	c.Mail.BeforeSending(s.distribution.CheckAttachments)
	c.Mail.UpdateBeforeSending(s.announceScheduleChanges, c.Registry.Signals().ScheduleChanged())
	return s
}

// ID identifies an official document in a room.
type ID struct {
	Meeting string
	Ref     meeting.OfficialRef
}

// File is a generated file that is not written yet.
type File struct {
	Name string // with the extension of its format
	// Write writes the content. It may return a refusal.
	Write func(io.Writer) error
	// IsLarge is true if Write must run in a slot of admission.Generate. The Service does not take the ticket, because it must last
	// until the file is delivered.
	IsLarge bool
}

func refuse(code meeting.Code, what string) error { return &meeting.Refusal{Code: code, What: what} }

func invalid(field string) error { return refuse(meeting.Invalid, field) }

var (
	errNotFound   = refuse(meeting.NotFound, "")
	errNotAllowed = refuse(meeting.NotAllowed, "")
)

func (s *Service) isRoomSecretary(person meeting.PersonID) bool {
	return s.Registry.Roster().State().People[person].IsSecretary()
}

// openedDocument is a document with the person who asks for it.
type openedDocument struct {
	ID
	caller   meeting.PersonID
	document official.Document
	viewer   official.Viewer
	state    meeting.State // with all streams, so it must not be returned to the caller
}

// open returns a document, or errNotFound if the caller neither sees its stream, nor signs or receives it.
func (s *Service) open(ctx context.Context, caller meeting.PersonID, id ID) (openedDocument, error) {
	state, err := s.Registry.Meetings().UnfilteredState(ctx, id.Meeting)
	if err != nil {
		return openedDocument{}, err
	}

	ref := id.Ref
	o := openedDocument{ID: id, caller: caller, state: state}
	if ref == meeting.AnswerRef && state.Purpose == meeting.ForOpinions && state.MaySeeMeeting(caller) {
		o.document = state.AnswerDocument(caller)
		o.viewer = official.Viewer{Person: caller}
		return o, nil
	}

	o.viewer = state.OfficialViewer(caller, ref)
	canExist := !state.Purpose.IsShelf() && (ref.IsAdded() || slices.Contains(state.OfficialRefs(), ref))
	hasAccess := state.MaySeeMeeting(caller) || o.viewer.Person != ""
	isItemHidden := ref.Item != "" && !state.MaySeeItem(caller, ref.Item)
	if !hasAccess || !canExist || isItemHidden {
		return openedDocument{}, errNotFound
	}

	o.document = state.OfficialDocument(ref)
	return o, nil
}

// Role is what a step requires of its caller.
type Role int

// The roles.
const (
	AsSecretary Role = iota // a secretary of the meeting
	AsApprover              // a chair of the meeting, or the signer of an invitation
	AsSigner                // a secretary, chair or signer of the document, or the author of an answer to a consultation
)

// openAs is like open, and returns errNotAllowed unless the caller has the role. That saves the work for a step that the meeting
// would refuse.
func (s *Service) openAs(ctx context.Context, caller meeting.PersonID, id ID, role Role) (openedDocument, error) {
	o, err := s.open(ctx, caller, id)
	if err != nil {
		return o, err
	}

	var hasRole bool
	switch role {
	case AsSecretary:
		hasRole = o.state.People[caller].HasRole(meeting.Secretary)
	case AsApprover:
		hasRole = o.state.People[caller].HasRole(meeting.Chair) || o.viewer.ApprovesAsSigner
	case AsSigner:
		signs := slices.ContainsFunc(o.document.Versions, o.viewer.Signs)
		hasRole = o.viewer.IsSecretary || o.viewer.IsChair || signs || o.Ref == meeting.AnswerRef
	}

	if !hasRole {
		return openedDocument{}, errNotAllowed
	}

	return o, nil
}

// Authorize returns the refusal that a step would give to a caller who does not see the document or lacks the role. Every step
// checks this itself; Authorize lets a server refuse a request before it reads the body.
func (s *Service) Authorize(ctx context.Context, caller meeting.PersonID, id ID, role Role) error {
	_, err := s.openAs(ctx, caller, id, role)
	return err
}
