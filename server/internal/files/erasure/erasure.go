// Package erasure removes data from a room for good: files that a room secretary or their uploader asks to erase, uploads that nothing
// refers to, and the personal data of former staff. Service is the main type.
//
// An erasure takes effect with one event in the roster's stream. All later steps, including the events for the other files from the
// same upload, are idempotent and are repeated after a restart, so a crash cannot leave an upload half erased. Meetings keep their
// events, and with them the file's name and hash.
package erasure

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/ops/backup"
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
	Gate      *gate.Gate
	KV        kvstore.Store
	Notes     privatenotes.Store
	Mail      sendqueue.Store
	AuditLog  *audit.Log
	Now       func() time.Time
	Log       *slog.Logger
}

// Service handles requests for erasure, and deletes data in its Jobs. It is safe for concurrent use.
type Service struct {
	// ListBackups is backup.Scheduler.ListContents, or nil if the server makes no backups. Set it before the first use.
	ListBackups func(hashes []string) ([]backup.Contents, error)

	config     Config
	wake       chan struct{}
	nextFinish atomic.Pointer[chan struct{}] // closed when the next run of the job has ended

	requestMu sync.Mutex // held while a request is created, approved or withdrawn

	workMu       sync.Mutex      // held by Finish and Collect
	purgedHashes map[string]bool // since the start
	lastScrubAt  time.Time
}

// New creates a Service. From then on, the document service refuses erased files.
func New(config Config) *Service {
	s := &Service{config: config, wake: make(chan struct{}, 1), purgedHashes: map[string]bool{}}
	firstFinish := make(chan struct{})
	s.nextFinish.Store(&firstFinish)

	config.Documents.SetErasedCheck(func(hash string) bool { return config.Registry.Roster().StatePointer().ErasedFiles[hash] })
	config.Documents.OnErasedUpload(s.admitUpload)
	return s
}

func (s *Service) room() roster.State { return s.config.Registry.Roster().State() }

// These are the actions that this package writes to the audit log.
const (
	actionRequested     = "erasure_requested"
	actionWithdrawn     = "erasure_withdrawn"
	actionErased        = "erased"
	actionUploadAllowed = "erased_upload_allowed"
	actionCollected     = "upload_deleted"
	actionPersonalData  = "personal_data_deleted"
)

const requestKeyPrefix kvstore.Prefix[request] = "erasure/"

// maxWaitingRequests limits the requests that wait for a second person.
const maxWaitingRequests = 200

// maxOwnErasures limits the erasures that a person who is no room secretary has asked for within a day, or that still wait.
const maxOwnErasures = 10

// request is the stored form of an erasure. Its State and Backups are not stored.
type request struct {
	protocol.Erasure
	Original string `json:"original,omitempty"`
	// Others are the files from the same upload that are erased too.
	Others      []erasedFile `json:"others,omitempty"`
	FirstUsedAt time.Time    `json:"first_used_at"`
	ErasedAt    time.Time    `json:"erased_at,omitzero"`
	// NeedsSecondCheck is true until checkAgain has passed. Nothing is deleted before that.
	NeedsSecondCheck bool `json:"needs_second_check,omitempty"`
	// IsOwnFile is true if the requester is no room secretary, and erases their own upload.
	IsOwnFile       bool      `json:"is_own_file,omitempty"`
	UploadAllowedAt time.Time `json:"upload_allowed_at,omitzero"`
	// Viewers are the room secretaries who may see the file's name. The requester sees it too.
	Viewers []roster.PersonID `json:"viewers"`
}

// erasedFile is a PDF, and the file that it was converted from if that is erased with it.
type erasedFile struct {
	Hash     string `json:"hash"`
	Original string `json:"original,omitempty"`
}

// files returns the requested file, and then the Others.
func (r request) files() []erasedFile { return append([]erasedFile{{r.Hash, r.Original}}, r.Others...) }

// hashes returns the hashes of all files and their originals. The first is the requested one.
func (r request) hashes() (all []string) {
	for _, f := range r.files() {
		all = append(all, f.Hash)
		if f.Original != "" {
			all = append(all, f.Original)
		}
	}
	return all
}

// isAllIn reports whether a set has all of r's hashes.
func (r request) isAllIn(set map[string]bool) bool {
	return !slices.ContainsFunc(r.hashes(), func(hash string) bool { return !set[hash] })
}

// isAnyIn reports whether a set has one of r's hashes.
func (r request) isAnyIn(set map[string]bool) bool {
	return slices.ContainsFunc(r.hashes(), func(hash string) bool { return set[hash] })
}

func refuse(code, what string) error { return &roster.Refusal{Code: code, What: what} }

// Request asks to erase a file, and the unprotected files from the same upload. It takes effect at once, unless the security profile
// requires a second person. The caller must be a room secretary who manages a use of the file, or their only user.
// Refusals are of type *roster.Refusal.
func (s *Service) Request(ctx context.Context, by roster.Person, hash string, body protocol.EraseFileRequest) error {
	reason, ok := text.CleanLine(body.Reason, 1, protocol.ErasureReasonLength)
	if !ok {
		return refuse(protocol.CodeInvalid, "reason")
	}
	if s.room().ErasedFiles[hash] {
		return s.answerRepeat(ctx, by, hash) // the server may no longer know the file's uploaders
	}

	isUploader, err := s.config.Documents.UploadedBy(ctx, hash, string(by.ID))
	if err != nil {
		return err
	}
	if !isUploader && !by.IsSecretary() {
		return refuse(protocol.CodeNotFound, "hash") // before the costly checks
	}

	s.requestMu.Lock()
	defer s.requestMu.Unlock()

	if s.room().ErasedFiles[hash] {
		return s.answerRepeat(ctx, by, hash)
	}

	r, err := s.newRequest(ctx, by, hash, max(body.Places, 1), nil)
	if err != nil {
		return err
	}
	if err := s.checkLimits(ctx, r); err != nil {
		return err
	}

	r.Reason = reason
	if !s.room().Profile.Policy().SecondPersonForErasing {
		return s.erase(ctx, by, r)
	}
	if err := s.save(ctx, r); err != nil {
		return err
	}

	return s.record(ctx, actionRequested, by, r)
}

// answerRepeat answers a request or an approval that comes after the erasure's event. It succeeds only if the erasure is final.
func (s *Service) answerRepeat(ctx context.Context, by roster.Person, hash string) error {
	s.workMu.Lock()
	defer s.workMu.Unlock()
	r, err := s.requestOf(ctx, by, hash)
	if err != nil || !r.NeedsSecondCheck {
		return err
	}
	return s.checkAgain(context.WithoutCancel(ctx), r)
}

// checkLimits bounds the waiting requests, and keeps uploaders from using up the room's list of erased files.
func (s *Service) checkLimits(ctx context.Context, r request) error {
	all, err := s.loadRequests(ctx)
	waiting, own := 0, 0
	for _, o := range all {
		isReplaced := slices.Contains(r.hashes(), o.Hash)
		waits := o.State == protocol.ErasureWaiting && !isReplaced
		if waits {
			waiting++
		}
		if o.RequestedBy == r.RequestedBy && (waits || r.RequestedAt.Sub(o.ErasedAt) < 24*time.Hour) {
			own++
			if isReplaced { // it would never count twice
				own = maxOwnErasures
			}
		}
	}

	isFullForUploaders := waiting >= maxWaitingRequests/2 || len(s.room().ErasedFiles)+len(r.Others) >= roster.MaxErasedFiles/2
	switch {
	case r.IsOwnFile && own >= maxOwnErasures:
		return refuse(protocol.CodeErasureLimit, "erasures")
	case r.IsOwnFile && isFullForUploaders, waiting >= maxWaitingRequests && s.room().Profile.Policy().SecondPersonForErasing:
		return refuse(protocol.CodeTooMany, "erasures")
	}

	return err
}

// newRequest checks that a person may erase a file, which with its relatives is used in at most the confirmed number of places.
// beingErased is as in familyOf.
func (s *Service) newRequest(
	ctx context.Context,
	by roster.Person,
	hash string,
	confirmedPlaces int,
	beingErased []string,
) (r request, err error) {
	all, err := s.loadInventory(ctx)
	if err != nil {
		return r, err
	}

	f, err := s.familyOf(ctx, all, hash, beingErased, math.MaxInt)
	if err != nil {
		return r, err
	}

	file, ok, err := s.describeFamily(ctx, by, f)
	switch {
	case err != nil || !ok:
		return r, cmp.Or(err, refuse(protocol.CodeNotFound, "hash"))
	case f[0].isKept:
		return r, refuse(protocol.CodeOfficialRecord, "hash")
	case file.Places > confirmedPlaces:
		return r, refuse(protocol.CodeUsedElsewhere, "places")
	}

	r = request{
		Erasure: protocol.Erasure{
			Hash:        hash,
			Name:        file.Name,
			Places:      file.Places,
			RequestedBy: string(by.ID),
			RequestedAt: s.config.Now().UTC(),
			Related:     file.Related,
		},
		FirstUsedAt: slices.MinFunc(f.erasedUses(), func(a, b engine.FileUse) int { return a.At.Compare(b.At) }).At,
		IsOwnFile:   !by.IsSecretary(),
	}
	for i := range r.Related {
		r.Related[i].Name = "" // the Viewers may manage other files than the requester
	}

	for _, p := range s.room().People {
		if !p.IsSecretary() {
			continue
		}
		if isViewer, err := s.mayQualify(ctx, p, f[0].uses); err != nil {
			return r, err
		} else if isViewer {
			r.Viewers = append(r.Viewers, p.ID)
		}
	}

	for _, m := range f[1:] {
		if m.isKept {
			continue
		}
		original, err := s.erasableOriginal(ctx, m.hash, all.usesByHash)
		if err != nil {
			return r, err
		}
		r.Others = append(r.Others, erasedFile{m.hash, original})
	}

	r.Original, err = s.erasableOriginal(ctx, hash, all.usesByHash)
	return r, err
}

func mayReview(p roster.Person) bool { return p.IsSecretary() || p.IsAdmin() }

// Approve carries out another person's request, if that person could still make it. The caller must be a room secretary
// or an administrator.
func (s *Service) Approve(ctx context.Context, by roster.Person, hash string) error {
	s.requestMu.Lock()
	defer s.requestMu.Unlock()

	r, err := s.requestOf(ctx, by, hash)
	switch {
	case !mayReview(by):
		return refuse(protocol.CodeNotAllowed, "")
	case err != nil:
		return err
	case r.State != protocol.ErasureWaiting:
		return s.answerRepeat(ctx, by, hash)
	case r.RequestedBy == string(by.ID):
		return refuse(protocol.CodeSecondPerson, "")
	}

	current, err := s.newRequest(ctx, s.room().People[roster.PersonID(r.RequestedBy)], hash, r.Places, nil)
	if err != nil {
		return err
	}

	r.ApprovedBy = string(by.ID)
	r.Original = current.Original
	r.Others = current.Others
	r.Related = current.Related
	return s.erase(ctx, by, r)
}

// Withdraw deletes a request that waits for approval. The caller must be its requester, a room secretary or an administrator.
func (s *Service) Withdraw(ctx context.Context, by roster.Person, hash string) error {
	s.requestMu.Lock()
	defer s.requestMu.Unlock()

	r, err := s.requestOf(ctx, by, hash)
	switch {
	case err != nil:
		return err
	case r.State != protocol.ErasureWaiting:
		return refuse(string(meeting.BadState), "erasure")
	}

	if err := requestKeyPrefix.Key(hash).Delete(ctx, s.config.KV); err != nil {
		return err
	}

	return s.record(ctx, actionWithdrawn, by, r)
}

func (r request) isVisibleTo(p roster.Person) bool {
	return mayReview(p) || r.RequestedBy == string(p.ID)
}

// requestOf returns the request for a file, or the one that it was erased with, if the person may see it.
func (s *Service) requestOf(ctx context.Context, by roster.Person, hash string) (request, error) {
	r, ok, err := s.load(ctx, hash)
	if err == nil && !ok && s.room().ErasedFiles[hash] {
		r, ok, err = s.latestErasureOf(ctx, hash)
	}
	if err == nil && (!ok || !r.isVisibleTo(by)) {
		err = refuse(protocol.CodeNotFound, "hash")
	}
	return r, err
}

func (s *Service) erase(ctx context.Context, by roster.Person, r request) error {
	ctx = context.WithoutCancel(ctx)
	if err := s.commit(ctx, by, r); err != nil {
		return err
	}
	s.waitBrieflyForFinish(ctx)
	return nil
}

// commit sends the erasure's events. The request is saved first, so that every erased file has one.
func (s *Service) commit(ctx context.Context, by roster.Person, r request) error {
	s.workMu.Lock()
	defer s.workMu.Unlock()

	r.ErasedAt = s.config.Now().UTC()
	r.NeedsSecondCheck = true
	if err := s.save(ctx, r); err != nil {
		return err
	}

	if err := s.sendEvent(ctx, by, r, r.files()[0]); err != nil {
		return err
	}

	return s.checkAgain(ctx, r)
}

// sendEvent does nothing for a file that is erased already.
func (s *Service) sendEvent(ctx context.Context, by roster.Person, r request, f erasedFile) error {
	event := roster.EraseFile{Hash: f.Hash, Original: f.Original, RequestedBy: roster.PersonID(r.RequestedBy)}
	return s.config.Registry.Roster().Do(ctx, roster.Actor{Person: by.ID, IsOwner: true}, event)
}

// checkAgain completes an erasure after its first event, or takes all of it back: a file may have been accepted, approved or voted on
// since the request was checked. The caller holds workMu.
func (s *Service) checkAgain(ctx context.Context, r request) error {
	by := roster.Person{ID: roster.PersonID(cmp.Or(r.ApprovedBy, r.RequestedBy))}
	err := s.eraseOthersAndCheck(ctx, by, r)
	if _, isRefused := errors.AsType[*roster.Refusal](err); isRefused {
		return cmp.Or(s.takeBack(ctx, by, r), err)
	} else if err != nil {
		return err
	}

	var errs []error
	for _, other := range r.Others {
		if err := requestKeyPrefix.Key(other.Hash).Delete(ctx, s.config.KV); err != nil { // r replaces an earlier request for it
			return err
		}
		errs = append(errs, s.record(ctx, actionErased, by, request{Erasure: protocol.Erasure{Hash: other.Hash, Reason: r.Reason}}))
	}

	r.NeedsSecondCheck = false
	return errors.Join(errors.Join(errs...), s.record(ctx, actionErased, by, r), s.save(ctx, r))
}

// eraseOthersAndCheck sends the remaining events of a request, and returns a *roster.Refusal unless the request would now erase the
// same files. Later commands cannot add these anywhere, approve them, or put them to a vote.
func (s *Service) eraseOthersAndCheck(ctx context.Context, by roster.Person, r request) error {
	for _, other := range r.Others {
		if err := s.sendEvent(ctx, by, r, other); err != nil {
			return err
		}
	}
	if err := s.config.Registry.FileUsage().WaitForCommits(ctx); err != nil {
		return err
	}

	current, err := s.newRequest(ctx, s.room().People[roster.PersonID(r.RequestedBy)], r.Hash, r.Places, r.hashes())
	if err != nil {
		return err
	}

	// A file is missing from current if it has become protected, and an original if another conversion of it has come into use.
	isUnchanged := len(current.Others) == len(r.Others) &&
		!slices.ContainsFunc(r.hashes(), func(hash string) bool { return !slices.Contains(current.hashes(), hash) })
	isHalfTakenBack := !r.isAllIn(s.room().ErasedFiles)
	if !isUnchanged || isHalfTakenBack {
		return refuse(protocol.CodeUsedElsewhere, "places")
	}

	return nil
}

// takeBack ends an erasure that has deleted nothing yet. The requested file comes last, so that an interrupted call is repeated.
func (s *Service) takeBack(ctx context.Context, by roster.Person, r request) error {
	for _, hash := range slices.Backward(r.hashes()) {
		err := s.config.Registry.Roster().Do(ctx, roster.Actor{Person: by.ID, IsOwner: true}, roster.RestoreFile{Hash: hash})
		if err != nil {
			return err
		}
	}
	return requestKeyPrefix.Key(r.Hash).Delete(ctx, s.config.KV)
}

func (s *Service) record(ctx context.Context, action string, by roster.Person, r request) error {
	return s.config.AuditLog.Record(ctx, audit.Entry{
		Action:   action,
		Category: protocol.AuditDocuments,
		Account:  string(by.ID),
		Object:   r.Hash,
		Title:    r.Name,
		Detail:   r.Reason,
	})
}

var rankByState = map[protocol.ErasureState]int{protocol.ErasureErased: 1, protocol.ErasureRestored: 1}

// List returns all erasures to a room secretary or an administrator, and to anybody else their own, without the backups.
func (s *Service) List(ctx context.Context, viewer roster.Person) (out protocol.Erasures, err error) {
	all, err := s.loadRequests(ctx)
	if err != nil {
		return out, err
	}

	all = slices.DeleteFunc(all, func(r request) bool { return !r.isVisibleTo(viewer) })
	slices.SortFunc(all, func(a, b request) int {
		return cmp.Or(rankByState[a.State]-rankByState[b.State], b.RequestedAt.Compare(a.RequestedAt))
	})

	if firstDone := slices.IndexFunc(all, func(r request) bool { return rankByState[r.State] > 0 }); firstDone >= 0 {
		all = all[:min(len(all), firstDone+protocol.ErasureListLength)]
	}

	var backups []backup.Contents
	if mayReview(viewer) {
		backups, out.BackupsListed = s.backupsOf(all)
	}

	out.Erasures = []protocol.Erasure{}
	for _, r := range all {
		if !slices.Contains(r.Viewers, viewer.ID) && r.RequestedBy != string(viewer.ID) {
			r.Name = ""
		}

		if s.isErased(r) {
			r.UploadAllowed = r.isUploadAllowed(s.config.Now())
			r.MayAllowUpload = !r.UploadAllowed && r.mayAllowUpload(viewer)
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
	mayHoldText := !b.Created.Before(r.FirstUsedAt) && (r.FinishedAt.IsZero() || b.Created.Before(r.FinishedAt))
	return r.isAnyIn(b.Has) || mayHoldText
}

func (s *Service) backupsOf(requests []request) (backups []backup.Contents, ok bool) {
	if s.ListBackups == nil || len(requests) == 0 {
		return nil, s.ListBackups != nil
	}

	var hashes []string
	for _, r := range requests {
		hashes = append(hashes, r.hashes()...)
	}

	backups, err := s.ListBackups(hashes)
	if err != nil {
		s.config.Log.Warn("cannot list the backups that hold erased files", "err", err)
	}

	return backups, err == nil
}

func (s *Service) save(ctx context.Context, r request) error {
	return requestKeyPrefix.Key(r.Hash).Put(ctx, s.config.KV, r, kvstore.Metadata{By: r.RequestedBy, At: r.RequestedAt})
}

func (s *Service) load(ctx context.Context, hash string) (r request, ok bool, err error) {
	r, ok, err = requestKeyPrefix.Key(hash).Get(ctx, s.config.KV)
	if err != nil || !ok {
		return r, false, err
	}

	erased := s.room().ErasedFiles
	switch {
	case !r.UploadAllowedAt.IsZero() && !r.isAllIn(erased):
		r.State = protocol.ErasureRestored
	case !erased[r.Hash]:
		r.State = protocol.ErasureWaiting
	case r.FinishedAt.IsZero():
		r.State = protocol.ErasureErasing
	default:
		r.State = protocol.ErasureErased
	}

	return r, true, nil
}

func (s *Service) loadRequests(ctx context.Context) (all []request, err error) {
	hashes, err := requestKeyPrefix.IDs(ctx, s.config.KV)
	for _, hash := range hashes {
		r, ok, err := s.load(ctx, hash)
		if err != nil {
			return nil, err
		}
		if ok {
			all = append(all, r)
		}
	}

	return all, err
}
