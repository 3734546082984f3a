package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/auth/audit/changes"
	"phonghop/server/internal/auth/deviceapproval"
	"phonghop/server/internal/auth/secretkey"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/files/confidential"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/erasure"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/notify/replylink"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/roomclock"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/web/installers"
	"phonghop/server/internal/web/ws"
	"phonghop/shared/domain/roster"
)

// Dependencies holds the stores and tools that Services are built from.
type Dependencies struct {
	EventLog engine.Log
	Accounts account.Store
	// Directory is nil unless the room is in a cluster.
	Directory  Directory
	AuditStore audit.Store
	KV         kvstore.Store
	Documents  document.Store
	Deliveries gate.DeliveryStore
	Notes      privatenotes.Store
	Ballots    ballotbox.Store
	Mail       sendqueue.Store
	Blobs      document.BlobStore
	Renderer   document.Renderer
	// Converter converts other formats to PDF. If it is nil, only PDF files are accepted.
	Converter document.Converter
	// CheckNetwork checks for independent LAN mode. If it is nil, this host is checked.
	CheckNetwork confidential.NetworkCheck
	// IsLogIntact is engine.Options.IsLogIntact. It may be nil.
	IsLogIntact func(context.Context) (bool, error)
	// Recognizer reads scanned pages. It may be nil.
	Recognizer document.Recognizer

	DataDir       string             // holds installers.AllowlistFile
	TrustDir      string             // optional files with certificates and revocation lists for signatures
	ImageCacheDir string             // for rendered pages
	HashParams    account.HashParams // for hashing PINs; zero means the defaults
	// NoSpareBallotKeys saves the CPU time of keys that are generated in advance. It is for tests.
	NoSpareBallotKeys bool
	SecretKey         secretkey.Key // encrypts the secrets in Accounts and KV
	Logger            *slog.Logger
	// ClockSource is the host's if it is zero. If Now is set, the room has a simulated clock that trusts it instead.
	ClockSource roomclock.Source
	Now         func() time.Time
}

// Services holds a room's services, without the network layer.
type Services struct {
	Clock     *roomclock.Clock
	Registry  *engine.Registry
	Accounts  *account.Service
	Approvals *deviceapproval.List
	AuditLog  *audit.Log
	KV        kvstore.Store
	Documents *document.Service
	Notes     *privatenotes.Service
	Ballots   *ballotbox.Service
	Mail      sendqueue.Store
	Stats     *engine.Stats
	Erasure   *erasure.Service
	// Gate is the way to the content of the Documents.
	Gate       *gate.Gate
	Installers *installers.Store
	Restore    *restorestate.State
	Admission  *admission.Controller
	ReplyLinks *replylink.Service

	directory Directory       // nil on a single server
	secrets   secretkey.Store // is KV
}

// NewServices opens a room's services.
func NewServices(ctx context.Context, deps Dependencies) (*Services, error) {
	deps.Logger = cmp.Or(deps.Logger, slog.Default())
	clock, err := openClock(ctx, deps)
	if err != nil {
		return nil, err
	}

	secrets := secretkey.Store{Store: deps.KV, Key: deps.SecretKey, Log: deps.Logger}
	deps.Now = clock.Now
	deps.KV = secrets

	s, err := newServices(ctx, deps, clock)
	if err != nil {
		clock.Close()
		return nil, err
	}

	s.secrets = secrets
	clock.OnChange(s.followClock)
	clock.Check()
	return s, nil
}

func newServices(ctx context.Context, deps Dependencies, clock *roomclock.Clock) (*Services, error) {
	approvals, err := deviceapproval.Open(ctx, deps.KV, deps.Now)
	if err != nil {
		return nil, err
	}

	restored, err := restorestate.Open(ctx, deps.KV)
	if err != nil {
		return nil, err
	}

	docs, err := document.New(document.Config{
		Store:      deps.Documents,
		Blobs:      deps.Blobs,
		Renderer:   deps.Renderer,
		Converter:  deps.Converter,
		Log:        deps.Logger,
		CacheDir:   deps.ImageCacheDir,
		Recognizer: deps.Recognizer,
		Trust:      trust.NewStore(deps.KV, deps.TrustDir),
	})
	if err != nil {
		return nil, fmt.Errorf("open the documents: %w", err)
	}

	accounts, err := account.New(accountConfig(deps, clock))
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open the accounts: %w", err), docs.Close())
	}

	auditLog := audit.New(deps.AuditStore, deps.Now)
	auditLog.Logger = deps.Logger

	lan, err := confidential.OpenLAN(ctx, deps.KV, deps.CheckNetwork, deps.Now, deps.Logger)
	if err != nil {
		return nil, errors.Join(err, docs.Close())
	}

	stats := &engine.Stats{}
	box := ballotbox.Open(deps.Ballots)
	if !deps.NoSpareBallotKeys {
		box.KeepSpareKeys()
	}

	registry, err := engine.Open(ctx, engine.Options{
		Log:              deps.EventLog,
		IsLogIntact:      deps.IsLogIntact,
		Files:            documentFileStore{docs},
		BallotBox:        box,
		Clock:            clock,
		PrepareFrame:     ws.PrepareMessage,
		Stats:            stats,
		IsIndependentLAN: lan.IsActive,
		LastSerial:       restored.LastSerial,
		SecretSeries:     restored.SecretSeries(),
		Observer:         changes.Recorder{Log: auditLog},
	})
	if err != nil {
		box.Close()
		return nil, errors.Join(fmt.Errorf("open the room: %w", err), docs.Close())
	}

	auditLog.NameOf = func(id string) string { return registry.Roster().State().People[roster.PersonID(id)].Name }
	auditLog.OnAlert = registry.Roster().NotifyMeetingListChanged
	notes := privatenotes.New(privatenotes.Config{
		Store:    deps.Notes,
		Meetings: registry.Meetings(),
		Epoch:    registry.Epoch(),
		Now:      deps.Now,
		Log:      deps.Logger,
	})

	s := &Services{
		Clock:      clock,
		Registry:   registry,
		Accounts:   accounts,
		Approvals:  approvals,
		AuditLog:   auditLog,
		KV:         deps.KV,
		Documents:  docs,
		Notes:      notes,
		Ballots:    box,
		Mail:       deps.Mail,
		Stats:      stats,
		Installers: installers.NewStore(deps.KV, deps.Blobs, deps.DataDir),
		Restore:    restored,
		Admission:  &admission.Controller{},
		ReplyLinks: &replylink.Service{Registry: registry, KV: deps.KV},
		directory:  deps.Directory,
	}

	s.Gate, err = gate.New(ctx, gate.Config{
		Registry:   registry,
		Documents:  docs,
		Deliveries: deps.Deliveries,
		KV:         deps.KV,
		AuditLog:   auditLog,
		LAN:        lan,
		Restore:    restored,
		Now:        deps.Now,
		Log:        deps.Logger,
	})
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}

	s.Erasure = erasure.New(erasure.Config{
		Registry:  registry,
		Documents: docs,
		Gate:      s.Gate,
		KV:        deps.KV,
		Notes:     deps.Notes,
		Mail:      deps.Mail,
		AuditLog:  auditLog,
		Now:       deps.Now,
		Log:       auditLog.Logger,
	})

	return s, nil
}

// accountConfig configures the account service. The accounts of a cluster are shared by all rooms, so they are measured by
// the cluster's clock, which no room's administrator can set (SPEC [H40b]).
func accountConfig(deps Dependencies, clock *roomclock.Clock) account.Config {
	config := account.Config{Store: deps.Accounts, Params: deps.HashParams, SecretKey: deps.SecretKey}
	if deps.Directory != nil {
		config.Now = deps.Directory.Now
		return config
	}
	config.Now = clock.Now
	config.EarliestFor = clock.EarliestFor
	return config
}

// Close stops the meetings and then the document service. No data is lost, because every change is stored before it is
// acknowledged.
func (s *Services) Close() error {
	s.Clock.Close()
	s.Notes.Close()
	s.Registry.Close()
	s.Ballots.Close()
	return errors.Join(s.AuditLog.Close(), s.Documents.Close())
}

// documentFileStore adapts the document service to engine.FileStore.
type documentFileStore struct{ documents *document.Service }

// WasUploadedBy implements engine.FileStore.
func (f documentFileStore) WasUploadedBy(ctx context.Context, hash, person string) (bool, error) {
	return f.documents.UploadedBy(ctx, hash, person)
}

func (f documentFileStore) File(ctx context.Context, hash string) (engine.FileInfo, bool, error) {
	d, err := f.documents.Document(ctx, hash)
	var refused *document.Refusal
	switch {
	case errors.As(err, &refused):
		return engine.FileInfo{}, false, nil
	case err != nil:
		return engine.FileInfo{}, false, err
	}

	sizes := make([][2]float64, len(d.Info.PageSizes))
	for i, page := range d.Info.PageSizes {
		sizes[i] = [2]float64{float64(page.W), float64(page.H)}
	}

	return engine.FileInfo{PageCount: d.Info.PageCount(), SizeBytes: d.SizeBytes, PageSizes: sizes}, true, nil
}
