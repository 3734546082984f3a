// Package erasure removes data from a room for good: files that a room secretary asks to erase, uploads that nothing
// refers to, and the personal data of former staff. Service is the main type.
//
// An erasure takes effect with one event in the roster's stream, which also reaches every device. All later steps are
// idempotent and are repeated after a restart, so a crash cannot leave a file half erased. Meetings keep their events,
// and with them the file's name and hash.
package erasure

import (
	"cmp"
	"context"
	"encoding/json"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/document"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/privatenotes"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Config holds the dependencies of a Service. All fields are required.
type Config struct {
	Registry  *engine.Registry
	Documents *document.Service
	KV        kvstore.Store
	Notes     privatenotes.Store
	Mail      mailqueue.Store
	AuditLog  *audit.Log
	Now       func() time.Time
	Log       *slog.Logger
}

// Service handles requests for erasure, and deletes data in Run. It is safe for concurrent use.
type Service struct {
	// ListBackups is backup.Scheduler.ListContents, or nil if the server makes no backups. Set it before the first use.
	ListBackups func(hashes []string) ([]backup.Contents, error)

	config Config
	wake   chan chan struct{} // Run closes the received channel after its next round

	requestMu sync.Mutex // held while a request is created, approved or withdrawn

	workMu       sync.Mutex      // held by Finish and Collect
	purgedHashes map[string]bool // since the start
}

// New creates a Service. From then on, the document service refuses the files that were erased earlier.
func New(config Config) *Service {
	s := &Service{config: config, wake: make(chan chan struct{}), purgedHashes: map[string]bool{}}
	config.Documents.MarkErased(slices.Collect(maps.Keys(s.room().ErasedFiles))...)
	return s
}

func (s *Service) room() roster.State { return s.config.Registry.Roster().State() }

// These are the actions that this package writes to the audit log.
const (
	actionRequested    = "erasure_requested"
	actionWithdrawn    = "erasure_withdrawn"
	actionErased       = "erased"
	actionCollected    = "upload_deleted"
	actionPersonalData = "personal_data_deleted"
)

const requestKeyPrefix = "erasure/"

// maxWaitingRequests limits the requests that wait for a second person.
const maxWaitingRequests = 200

// request is the stored form of an erasure. Its State and Backups are not stored.
type request struct {
	protocol.Erasure
	Original    string    `json:"original,omitempty"`
	FirstUsedAt time.Time `json:"first_used_at"`
	ErasedAt    time.Time `json:"erased_at,omitzero"`
	// Viewers are the room secretaries who may see the file's name.
	Viewers []roster.PersonID `json:"viewers"`
}

func refuse(code, what string) error { return &roster.Refusal{Code: code, What: what} }

// Request asks to erase a file. It takes effect at once, unless the security profile requires a second person. The
// caller must be a room secretary who manages a use of the file. Refusals are of type *roster.Refusal.
func (s *Service) Request(ctx context.Context, by roster.Person, hash string, body protocol.EraseFileRequest) error {
	reason, ok := text.CleanLine(body.Reason, 1, protocol.ErasureReasonLength)
	switch {
	case !by.IsSecretary():
		return refuse(protocol.CodeNotAllowed, "")
	case !ok:
		return refuse(protocol.CodeInvalid, "reason")
	}
	s.requestMu.Lock()
	defer s.requestMu.Unlock()
	r, err := s.newRequest(ctx, by, hash, max(body.Places, 1))
	if err != nil || s.room().ErasedFiles[hash] {
		return err
	}
	r.Reason = reason
	if !s.room().Profile.Policy().SecondPersonForErasing {
		return s.erase(ctx, by, r)
	}
	all, err := s.loadRequests(ctx)
	if err != nil {
		return err
	}
	if waiting := slices.DeleteFunc(all, func(o request) bool { return o.State != protocol.ErasureWaiting || o.Hash == hash }); len(waiting) >= maxWaitingRequests {
		return refuse(protocol.CodeTooMany, "erasures")
	}
	if err := s.save(ctx, r); err != nil {
		return err
	}
	return s.record(ctx, actionRequested, by, r)
}

// newRequest checks that a person may erase a file that is used in at most the confirmed number of places.
func (s *Service) newRequest(ctx context.Context, by roster.Person, hash string, confirmedPlaces int) (r request, err error) {
	usesByHash, err := s.usesByHash(ctx)
	if err != nil {
		return r, err
	}
	uses := usesByHash[hash]
	isAdopted, err := s.config.Registry.IsAdoptedText(ctx, uses)
	if err != nil {
		return r, err
	}
	file, ok, err := s.describe(ctx, by, uses)
	switch {
	case err != nil:
		return r, err
	case !ok || !by.IsSecretary():
		return r, refuse(protocol.CodeNotFound, "hash")
	case isAdopted || isRecord(uses):
		return r, refuse(protocol.CodeOfficialRecord, "hash")
	case file.Places > confirmedPlaces:
		return r, refuse(protocol.CodeUsedElsewhere, "places")
	}
	r = request{Erasure: protocol.Erasure{Hash: hash, Name: file.Name, Places: file.Places, RequestedBy: string(by.ID), RequestedAt: s.config.Now().UTC()}, FirstUsedAt: uses[0].At}
	for _, p := range s.room().People {
		if !p.IsSecretary() {
			continue
		}
		if _, ok, err := s.describe(ctx, p, uses); err != nil {
			return r, err
		} else if ok {
			r.Viewers = append(r.Viewers, p.ID)
		}
	}
	r.Original, err = s.config.Documents.OriginalHash(ctx, hash)
	return r, err
}

func mayReview(p roster.Person) bool { return p.IsSecretary() || p.IsAdmin() }

// Approve carries out another person's request, if that person could still make it. The caller must be a room secretary
// or an administrator.
func (s *Service) Approve(ctx context.Context, by roster.Person, hash string) error {
	s.requestMu.Lock()
	defer s.requestMu.Unlock()
	r, err := s.requestToReview(ctx, by, hash)
	switch {
	case err != nil || r.State != protocol.ErasureWaiting:
		return err
	case r.RequestedBy == string(by.ID):
		return refuse(protocol.CodeSecondPerson, "")
	}
	if _, err := s.newRequest(ctx, s.room().People[roster.PersonID(r.RequestedBy)], hash, r.Places); err != nil {
		return err
	}
	r.ApprovedBy = string(by.ID)
	return s.erase(ctx, by, r)
}

// Withdraw deletes a request that waits for approval. The caller must be a room secretary or an administrator.
func (s *Service) Withdraw(ctx context.Context, by roster.Person, hash string) error {
	s.requestMu.Lock()
	defer s.requestMu.Unlock()
	r, err := s.requestToReview(ctx, by, hash)
	switch {
	case err != nil:
		return err
	case r.State != protocol.ErasureWaiting:
		return refuse(string(meeting.BadState), "erasure")
	}
	if err := s.config.KV.Delete(ctx, requestKeyPrefix+hash); err != nil {
		return err
	}
	return s.record(ctx, actionWithdrawn, by, r)
}

func (s *Service) requestToReview(ctx context.Context, by roster.Person, hash string) (request, error) {
	if !mayReview(by) {
		return request{}, refuse(protocol.CodeNotAllowed, "")
	}
	r, ok, err := s.load(ctx, requestKeyPrefix+hash)
	if err == nil && !ok {
		err = refuse(protocol.CodeNotFound, "hash")
	}
	return r, err
}

// erase commits an erasure. The request is saved first, so that every erased file has one.
func (s *Service) erase(ctx context.Context, by roster.Person, r request) error {
	ctx, r.ErasedAt = context.WithoutCancel(ctx), s.config.Now().UTC()
	if err := s.save(ctx, r); err != nil {
		return err
	}
	command := roster.EraseFile{Hash: r.Hash, Original: r.Original, RequestedBy: roster.PersonID(r.RequestedBy)}
	if err := s.config.Registry.Roster().Do(ctx, roster.Actor{Person: by.ID, IsOwner: true}, command); err != nil {
		return err
	}
	s.config.Documents.MarkErased(slices.Collect(maps.Keys(s.room().ErasedFiles))...)
	err := s.record(ctx, actionErased, by, r)
	s.waitBrieflyForRun(ctx)
	return err
}

func (s *Service) record(ctx context.Context, action string, by roster.Person, r request) error {
	return s.config.AuditLog.Record(ctx, audit.Entry{Action: action, Category: protocol.AuditDocuments, Account: string(by.ID), Object: r.Hash, Title: r.Name, Detail: r.Reason})
}

var rankByState = map[protocol.ErasureState]int{protocol.ErasureErased: 1}

// List returns the erasures as a room secretary or an administrator may see them.
func (s *Service) List(ctx context.Context, viewer roster.Person) (out protocol.Erasures, err error) {
	if !mayReview(viewer) {
		return out, refuse(protocol.CodeNotAllowed, "")
	}
	all, err := s.loadRequests(ctx)
	if err != nil {
		return out, err
	}
	slices.SortFunc(all, func(a, b request) int {
		return cmp.Or(rankByState[a.State]-rankByState[b.State], b.RequestedAt.Compare(a.RequestedAt))
	})
	if firstDone := slices.IndexFunc(all, func(r request) bool { return r.State == protocol.ErasureErased }); firstDone >= 0 {
		all = all[:min(len(all), firstDone+protocol.ErasureListLength)]
	}
	var backups []backup.Contents
	backups, out.BackupsListed = s.backupsOf(all)
	out.Erasures = []protocol.Erasure{}
	for _, r := range all {
		if !slices.Contains(r.Viewers, viewer.ID) {
			r.Name = ""
		}
		for _, b := range backups {
			if r.isIn(b) {
				r.Backups = append(r.Backups, protocol.Backup{Name: b.Name, Created: b.Created})
			}
		}
		out.Erasures = append(out.Erasures, r.Erasure)
	}
	return out, nil
}

// isIn reports whether a backup holds the file or its text. The text is in the database, which is encrypted in a
// backup, so the times decide that.
func (r request) isIn(b backup.Contents) bool {
	return b.Has[r.Hash] || b.Has[r.Original] || !b.Created.Before(r.FirstUsedAt) && (r.FinishedAt.IsZero() || b.Created.Before(r.FinishedAt))
}

func (s *Service) backupsOf(requests []request) (backups []backup.Contents, ok bool) {
	if s.ListBackups == nil || len(requests) == 0 {
		return nil, s.ListBackups != nil
	}
	var hashes []string
	for _, r := range requests {
		hashes = append(hashes, r.Hash, cmp.Or(r.Original, r.Hash))
	}
	backups, err := s.ListBackups(hashes)
	if err != nil {
		s.config.Log.Warn("cannot list the backups that hold erased files", "err", err)
	}
	return backups, err == nil
}

func (s *Service) save(ctx context.Context, r request) error {
	data, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return s.config.KV.Put(ctx, kvstore.File{Name: requestKeyPrefix + r.Hash, By: r.RequestedBy, At: r.RequestedAt, Data: data})
}

func (s *Service) load(ctx context.Context, key string) (r request, ok bool, err error) {
	f, ok, err := s.config.KV.Open(ctx, key)
	if err != nil || !ok {
		return r, false, err
	}
	if err := json.Unmarshal(f.Data, &r); err != nil {
		return r, false, err
	}
	switch {
	case !s.room().ErasedFiles[r.Hash]:
		r.State = protocol.ErasureWaiting
	case r.FinishedAt.IsZero():
		r.State = protocol.ErasureErasing
	default:
		r.State = protocol.ErasureErased
	}
	return r, true, nil
}

func (s *Service) loadRequests(ctx context.Context) (all []request, err error) {
	files, err := s.config.KV.List(ctx, requestKeyPrefix)
	for _, f := range files {
		r, ok, err := s.load(ctx, f.Name)
		if err != nil {
			return nil, err
		}
		if ok {
			all = append(all, r)
		}
	}
	return all, err
}
