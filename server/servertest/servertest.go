// Package servertest runs a complete room server inside a test, with the real handlers and engine, TLS on loopback,
// and a SQLite database. Only page rendering is faked, because it needs worker processes.
package servertest

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/mail"
	"net/netip"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"phonghop/server/internal/app"
	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/pki"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/internal/jobs"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/sendqueue/smtptest"
	"phonghop/server/internal/notify/webhook"
	"phonghop/server/internal/officialdocs"
	"phonghop/server/internal/statistics"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/sqlite/ballots"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/server/internal/web"
	"phonghop/server/internal/web/api"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// Room is a test server. Its stores survive Stop and Start.
type Room struct {
	// URL is https://127.0.0.1:port. It does not change across restarts.
	URL         string
	Fingerprint keypin.Fingerprint
	ID          string
	// BeforeAnnotate, if set, runs before an annotated file is written or a signature is prepared.
	BeforeAnnotate func()
	// AdvertisedAddress is the host:port that the server advertises for other devices.
	AdvertisedAddress string
	// Health, if set, supplies the health report in language "vi" or "en".
	Health func(language string) protocol.HealthReport
	// FallbackAddr is the host:port of another cluster node, which the server tells clients to try when it is
	// unreachable. A change takes effect at the next Start.
	FallbackAddr string
	// SMTPServer is the fake SMTP server. If WithoutMail is set, the room runs without a mail server after the next
	// Start.
	SMTPServer  smtptest.Server
	WithoutMail bool
	// SendsNotices makes the room queue notices and reminders by itself after the next Start. Otherwise it does so only in Start and in
	// DeliverNotices, so that a test decides when.
	SendsNotices bool
	// PublicURL is the address that messages link to, or "". ReminderWebhook may be nil. Both take effect at the next Start.
	PublicURL       string
	ReminderWebhook *webhook.Reminders
	// WithOCR makes the room find RecognizedText on scanned pages after the next Start.
	WithOCR bool
	// OCRText, if set, is found instead of RecognizedText.
	OCRText string
	// WithConverter makes the room accept any file after the next Start, and convert it to a PDF with one page.
	WithConverter bool
	// NetworkProblems holds the []string that the check for an independent LAN finds. It finds none by default.
	NetworkProblems atomic.Value
	// Query runs SQL on the database that the room was opened with. It is nil for PostgreSQL.
	Query codec.Query

	t          testing.TB
	network    *Network                        // nil for loopback
	middleware func(http.Handler) http.Handler // may be nil
	deps       app.Dependencies
	dir        string
	address    string
	services   *app.Services
	web        *web.Server
	http       *http.Server
	listener   *trackingListener
	serveDone  chan struct{}
	stopJobs   func()
	clocks
	officialDocs *officialdocs.Service
	messaging    *app.Messaging
}

// IDs of the people in a new room, and their common PIN.
const (
	Secretary = "secretary" // the room's administrator
	Chair     = "chair"
	Delegate  = "delegate"
	Guest     = "guest"
	Screen    = "screen" // a projector
	PIN       = "205814"
)

// People returns the people of a new room, in order of precedence.
func People() []roster.Person {
	return []roster.Person{
		{ID: Chair, Kind: roster.KindPerson, Name: "Đỗ Khắc Tường", Position: "Chủ tịch", Order: 1},
		{ID: Delegate, Kind: roster.KindPerson, Name: "Lưu Thị Hoài Ngân", Position: "Phó Chủ tịch", Order: 2},
		{ID: Secretary, Kind: roster.KindPerson, Name: "Trần Thu Vân", Position: "Chuyên viên", Order: 3, Admin: true},
		{ID: Guest, Kind: roster.KindPerson, Name: "Châu Bảo Toàn", Position: "Phó Giám đốc Sở", Order: 4},
		{ID: Screen, Kind: roster.KindProjector, Name: "Màn hình chung", Order: 5},
	}
}

// Office holds the answers for the office that AddOffice sets up.
var Office = official.Office{
	Level:           official.City,
	Place:           "Hải Lam",
	Chairman:        Chair,
	CouncilChairman: Delegate,
	HeadOfOffice:    Secretary,
}

// AddOffice confirms the proposal for Office, so that the room can issue documents. The units and bodies have the IDs
// that package official declares. Each body has only its chairman as a member.
func (r *Room) AddOffice() {
	r.t.Helper()
	room := r.services.Registry.Roster()
	err := room.Do(context.Background(), roster.Actor{IsOwner: true}, roster.ChangeOrg{Change: Office.Propose(room.State().Org)})
	if err != nil {
		r.t.Fatal(err)
	}
}

// New starts a server that stops when the test ends.
func New(t testing.TB) *Room {
	t.Helper()
	return OpenSQLite(t, t.TempDir(), time.Time{})
}

// NewOn is like New for a server on a network in memory. middleware wraps its HTTP handler.
func NewOn(t testing.TB, network *Network, middleware func(http.Handler) http.Handler) *Room {
	t.Helper()
	dir := t.TempDir()
	db := sqlitetest.Open(t, dir)

	r := newRoom(t, dir, time.Time{}, sqliteStores(db), func(r *Room) {
		r.network = network
		r.middleware = middleware
	})
	r.Query = db.Query(context.Background())

	return r
}

// NewRoomSharingAccounts starts a second room that uses the same accounts and sessions as r.
func (r *Room) NewRoomSharingAccounts() *Room {
	r.t.Helper()
	dir := r.t.TempDir()
	stores := sqliteStores(sqlitetest.Open(r.t, dir))
	stores.Accounts = r.deps.Accounts
	return newRoom(r.t, dir, time.Time{}, stores)
}

// Port returns the server's port.
func (r *Room) Port() uint16 { return netip.MustParseAddrPort(r.address).Port() }

// OpenSQLite starts a server on the data in dir, and creates the room if there is none. The server's clock starts at
// now; the zero time means the system clock.
func OpenSQLite(t testing.TB, dir string, now time.Time) *Room {
	t.Helper()
	db := sqlitetest.Open(t, dir)
	r := newRoom(t, dir, now, sqliteStores(db))
	r.Query = db.Query(context.Background())
	return r
}

// Tools are the real programs that open documents. Without a Recognizer, every scan has RecognizedText.
type Tools struct {
	Pool       *pdf.Pool
	Converter  document.Converter
	Recognizer document.Recognizer
}

// OpenWithTools is like OpenSQLite, but opens documents with the real tools. seed fills a new room.
func OpenWithTools(t testing.TB, dir string, now time.Time, tools Tools, seed func(*app.Services)) *Room {
	t.Helper()
	deps := sqliteStores(sqlitetest.Open(t, dir))
	deps.Renderer = tools.Pool
	deps.Converter = tools.Converter
	deps.Recognizer = cmp.Or[document.Recognizer](tools.Recognizer, recognizer{RecognizedText})

	r := startRoom(t, dir, now, deps)
	if !r.services.HasRoom() {
		seed(r.services)
	}

	return r
}

// sqliteStores returns the stores of db, some of them wrapped for fault injection.
func sqliteStores(db *sqlite.DB) app.Dependencies {
	return app.Dependencies{
		EventLog:   &sqlitetest.FaultyLog{Log: db.Log()},
		Accounts:   &sqlitetest.FaultyAccounts{Store: db.Accounts()},
		AuditStore: db.AuditLog(),
		KV:         db.KVStore(),
		Documents:  db.Documents(),
		Deliveries: db.Deliveries(),
		Notes:      db.Notes(),
		Mail:       db.MailQueue(),
	}
}

// startRoom starts a server. deps has the renderer and the stores of its database; startRoom adds the other dependencies.
func startRoom(t testing.TB, dir string, now time.Time, deps app.Dependencies, options ...func(*Room)) *Room {
	t.Helper()
	blobs, err := blob.Open(filepath.Join(dir, "documents"))
	if err != nil {
		t.Fatal(err)
	}

	ballotStore, err := ballots.Open(context.Background(), dir)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		if err := ballotStore.Close(); err != nil {
			t.Error(err)
		}
	})

	deps.Ballots = ballotStore
	deps.Blobs = blobs
	deps.ImageCacheDir = filepath.Join(dir, "pages")
	deps.HashParams = account.HashParams{MemoryKiB: 64, Iterations: 1}
	deps.NoSpareBallotKeys = true
	deps.Logger = slog.New(slog.DiscardHandler)
	r := &Room{ID: "test-room", t: t, dir: dir, address: "127.0.0.1:0", deps: deps}
	r.deps.ClockSource = r.clockSource()
	r.deps.CheckNetwork = func(context.Context) []string {
		problems, _ := r.NetworkProblems.Load().([]string)
		return problems
	}

	for _, change := range options {
		change(r)
	}

	if !now.IsZero() {
		r.AdvanceClock(time.Until(now))
	}

	r.Start()
	t.Cleanup(r.Stop)
	return r
}

// newRoom starts a server with the fake renderer, and gives a new room its name and People.
func newRoom(t testing.TB, dir string, now time.Time, deps app.Dependencies, options ...func(*Room)) *Room {
	t.Helper()
	deps.Renderer = Renderer{}

	r := startRoom(t, dir, now, deps, options...)
	if r.services.HasRoom() {
		return r
	}

	ctx := context.Background()
	if err := r.services.Registry.Roster().Do(ctx, roster.Actor{IsOwner: true}, roster.SetRoomName{Name: "Phòng họp số 1"}); err != nil {
		t.Fatal(err)
	}

	for _, p := range People() {
		if err := r.services.AddPerson(ctx, p, PIN); err != nil {
			t.Fatal(err)
		}
	}

	return r
}

// Start starts the server, at its previous address if it ran before.
func (r *Room) Start() {
	r.t.Helper()
	r.openServices()

	identity, err := pki.Open(filepath.Join(r.dir, "tls"), time.Now(), []string{"localhost", "127.0.0.1"})
	if err != nil {
		r.t.Fatal(err)
	}

	metrics := prometheus.NewRegistry()
	r.openMessaging()
	mailQueue := r.messaging.Queue
	ctx, cancel := context.WithCancel(context.Background())
	for _, job := range r.messaging.QueueingJobs() {
		if err := job.Run(ctx); err != nil {
			r.deps.Logger.Error("cannot queue e-mails", "err", err)
		}
	}

	apiKeys, webhooks, err := r.services.OpenIntegrations(ctx, r.ID, r.deps.Logger)
	if err != nil {
		r.t.Fatal(err)
	}

	figures := statistics.New(r.services.Registry, r.services.KV, "test")
	if r.officialDocs, err = r.services.NewOfficialDocs(mailQueue, figures, r.annotator(), r.deps.Logger); err != nil {
		r.t.Fatal(err)
	}

	var running sync.WaitGroup
	r.stopJobs = func() {
		cancel()
		running.Wait()
	}

	provider, err := r.services.OpenIdentityProvider(ctx, r.services.Clock.Now, r.deps.Logger)
	if err != nil {
		r.t.Fatal(err)
	}

	r.web, err = web.New(web.Config{
		Identity:          provider,
		Registry:          r.services.Registry,
		Accounts:          r.services.Accounts,
		AuditLog:          r.services.AuditLog,
		KV:                r.services.KV,
		Documents:         r.services.Documents,
		Notes:             r.services.Notes,
		Mail:              mailQueue,
		SMS:               r.messaging.SMS,
		Notices:           r.messaging.Notices,
		ReplyLinks:        r.services.ReplyLinks,
		Annotator:         r.annotator(),
		Ballots:           r.services.Ballots,
		RoomID:            r.ID,
		ProgramVersion:    "test",
		Fingerprint:       identity.Fingerprint(),
		FingerprintCode:   identity.ShortFingerprint(),
		CACertPEM:         identity.CertificatePEM(),
		Certificates:      identity,
		Now:               r.services.Clock.Now,
		Metrics:           metrics,
		Gatherer:          metrics,
		APIKeys:           apiKeys,
		Webhooks:          webhooks,
		Statistics:        figures,
		OfficialDocs:      r.officialDocs,
		Admission:         r.services.Admission,
		Erasure:           r.services.Erasure,
		Approvals:         r.services.Approvals,
		Gate:              r.services.Gate,
		Log:               r.deps.Logger,
		Installers:        r.services.Installers,
		Restore:           r.services.Restore,
		Recovery:          recoveryKeyStore{r.dir},
		Alerts:            r.recoveryKeyAlert,
		CheckHealth:       r.health,
		AdvertisedAddress: func(netip.Addr, netip.Addr) string { return r.AdvertisedAddress },
		FallbackAddr:      func() string { return r.FallbackAddr },
	})
	if err != nil {
		r.t.Fatal(err)
	}

	background := append([]jobs.Job{
		r.services.Documents.RecognitionJob(r.services.Registry.Meetings().UrgentFiles),
		r.services.Gate.LAN.Job(),
		webhooks.Job(),
		figures.Job(),
		r.services.Registry.PollAudienceJob(),
	}, r.services.Erasure.Jobs()...)
	background = append(background, mailQueue.Jobs()...)
	if r.SendsNotices {
		background = append(background, r.messaging.QueueingJobs()...)
	}

	runner := r.services.NewJobRunner(r.deps.Logger)
	running.Go(func() { runner.Run(ctx, background...) })

	if r.Fingerprint, err = keypin.Parse(identity.Fingerprint()); err != nil {
		r.t.Fatal(err)
	}

	var handler http.Handler = r.web
	if r.middleware != nil {
		handler = r.middleware(handler)
	}

	r.serve(app.NewHTTPServer(handler, identity, time.Now, r.deps.Logger))
}

func (r *Room) openServices() {
	r.t.Helper()
	deps := r.deps
	deps.DataDir = r.dir

	if r.WithOCR {
		deps.Recognizer = recognizer{cmp.Or(r.OCRText, RecognizedText)}
	}
	if r.WithConverter {
		deps.Converter = converter{r.t.TempDir()}
	}

	var err error
	if r.services, err = app.NewServices(context.Background(), deps); err != nil {
		r.t.Fatal(err)
	}

	r.confirmIfRight(r.services.Clock)
}

func (r *Room) annotator() api.Annotator {
	if pool, ok := r.deps.Renderer.(*pdf.Pool); ok {
		return pool
	}
	return Renderer{BeforeAnnotate: r.runAnnotateHook}
}

func (r *Room) openMessaging() {
	r.t.Helper()
	url := r.PublicURL
	queue := sendqueue.Config{From: mail.Address{Name: "Văn phòng"}, RoomURL: func() string { return url }, Log: r.deps.Logger}
	if !r.WithoutMail {
		queue.Fixed = &sendqueue.SMTP{Host: "mail.test", Port: "25", Dial: r.SMTPServer.Dial}
		queue.From.Address = "vanphong@hailam.gov.vn"
	}

	var err error
	if r.messaging, err = r.services.OpenMessaging(context.Background(), r.ID, queue, r.ReminderWebhook); err != nil {
		r.t.Fatal(err)
	}
}

func (r *Room) serve(server *http.Server) {
	r.t.Helper()
	r.http = server

	var err error
	if r.listener, err = listen(r.network, r.address); err != nil {
		r.t.Fatal(err)
	}

	r.address = r.listener.Addr().String()
	r.URL = "https://" + r.address
	r.serveDone = make(chan struct{})

	go func(h *http.Server, l *trackingListener, served chan struct{}) {
		defer close(served)
		if err := h.ServeTLS(l, "", ""); !errors.Is(err, http.ErrServerClosed) {
			r.t.Errorf("serve: %v", err)
		}
	}(r.http, r.listener, r.serveDone)
}

func (r *Room) health(_ context.Context, language string) (protocol.HealthReport, error) {
	if r.Health == nil {
		return protocol.HealthReport{Checked: r.Now(), Version: "test", Checks: []protocol.HealthCheck{}}, nil
	}
	return r.Health(language), nil
}

// StopBackgroundJobs stops the mail queue and text recognition until the next Start. The server keeps serving.
func (r *Room) StopBackgroundJobs() { r.stopJobs() }

// RestartAtFallbackAddress stops the server and restarts it at FallbackAddr.
func (r *Room) RestartAtFallbackAddress() {
	r.t.Helper()
	r.Stop()
	r.address = r.FallbackAddr
	r.FallbackAddr = ""
	r.Start()
}

func (r *Room) runAnnotateHook() {
	if r.BeforeAnnotate != nil {
		r.BeforeAnnotate()
	}
}

// Stop shuts the server down gracefully. The stores are kept for Start.
func (r *Room) Stop() {
	if r.services == nil {
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()

	if err := r.web.Close(ctx); err != nil {
		r.t.Errorf("close the sockets: %v", err)
	}
	if err := r.http.Close(); err != nil {
		r.t.Errorf("close the HTTP server: %v", err)
	}

	<-r.serveDone
	r.stopJobs()
	if err := r.services.Close(); err != nil {
		r.t.Errorf("close: %v", err)
	}

	r.services = nil
}

// SetLogger makes the server log to log after the next Start.
func (r *Room) SetLogger(log *slog.Logger) { r.deps.Logger = log }

// SetMailServerDown makes SMTPServer refuse connections, or accept them again. The queued e-mails are tried at once.
func (r *Room) SetMailServerDown(isDown bool) {
	r.SMTPServer.Set(func(s *smtptest.Server) { s.RefusesConnections = isDown })
	r.messaging.Queue.RetryNow()
}

// DropConnections resets all connections, as a network failure would.
func (r *Room) DropConnections() { r.listener.resetAllConns() }

// Services returns the room's services, for direct calls.
func (r *Room) Services() *app.Services { return r.services }

// OfficialDocs returns the service for official documents. A restart replaces it.
func (r *Room) OfficialDocs() *officialdocs.Service { return r.officialDocs }

// EventLog returns the event log of a room in SQLite, for fault injection.
func (r *Room) EventLog() *sqlitetest.FaultyLog {
	l, ok := r.deps.EventLog.(*sqlitetest.FaultyLog)
	if !ok {
		r.t.Fatal("the room's log cannot inject faults")
	}
	return l
}

// AccountStore returns the store of PINs and sessions of a room in SQLite, for fault injection.
func (r *Room) AccountStore() *sqlitetest.FaultyAccounts {
	s, ok := r.deps.Accounts.(*sqlitetest.FaultyAccounts)
	if !ok {
		r.t.Fatal("the room's account store cannot inject faults")
	}
	return s
}

// DocumentStore returns the store of document metadata.
func (r *Room) DocumentStore() document.Store { return r.deps.Documents }

// Handler returns the server's HTTP handler, so that tests can call it directly without a network connection.
func (r *Room) Handler() http.Handler { return r.web }

// Routes returns all routes of the server.
func (r *Room) Routes() []httpx.Route { return r.web.Routes() }

// SignIn signs a person in and returns the session token.
func (r *Room) SignIn(person string) string {
	r.t.Helper()
	token, _, err := r.services.Accounts.SignIn(context.Background(), roster.PersonID(person), PIN, device(person), "127.0.0.1")
	if err != nil {
		r.t.Fatal(err)
	}
	return token
}

// Dir returns the room's data directory.
func (r *Room) Dir() string { return r.dir }
