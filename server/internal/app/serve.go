package app

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/mail"
	"net/netip"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"phonghop/server/internal/auth/audit/syslog"
	"phonghop/server/internal/auth/identity"
	"phonghop/server/internal/auth/pki"
	"phonghop/server/internal/jobs"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/webhook"
	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/ops/doctor"
	"phonghop/server/internal/ops/logbuffer"
	"phonghop/server/internal/statistics"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/web"
	"phonghop/server/internal/web/api"
	"phonghop/server/internal/web/pages"
	"phonghop/shared/discovery"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// Options configures a Server.
type Options struct {
	ListenAddr        string             // host:port; an empty host means all IPv4 and IPv6 addresses
	Listener          net.Listener       // used instead of ListenAddr if set
	FallbackAddr      func() string      // returns the host:port of another node that serves the room; may be nil
	Cluster           Cluster            // zero on a single server
	HostNames         []string           // host names and addresses for devices, best first
	CertFile, KeyFile string             // PEM files of the institution's certificate; set both or neither
	ACME              *pki.ACMEConfig    // the institution's ACME CA; may be nil
	ACMEListenAddr    string             // host:port for ACME HTTP challenges
	PlainHTTPAddr     string             // host:port for plain HTTP; "" disables it
	MetricsAddr       string             // host:port for Prometheus metrics over plain HTTP; "" disables it
	AnnounceMDNS      bool               // announce the room by mDNS
	MailServer        *sendqueue.SMTP    // nil lets an administrator enter a mail server
	MailFrom          mail.Address       // the name defaults to the room's
	ReminderWebhook   *webhook.Reminders // webhook for reminders; may be nil
	Syslog            *syslog.Config     // receives the audit log; may be nil
	Backups           *backup.Scheduler  // started by the caller after New; nil disables scheduled backups
	WebClient         pages.WebClient    // the browser client; may be nil
	ProgramVersion    string             // the server's name and version
	Log               *slog.Logger

	TrustedProxies []netip.Prefix // see web.Config
	PublicURL      string         // the address in e-mails and SMS, without a final slash; "" derives it from Addresses
}

// TLSIdentity is the server's TLS identity: the room's own CA or the institution's certificate.
type TLSIdentity interface {
	TLSConfig(now func() time.Time) *tls.Config
	Fingerprint() string      // of the key that clients pin
	ShortFingerprint() string // short form of the fingerprint
	// CertificatePEM returns the CA certificate that users install in their browsers. It returns nil if browsers
	// already trust the server's certificate.
	CertificatePEM() []byte
	// InstitutionCert returns the institution's certificate, or nil if there is none.
	InstitutionCert() *x509.Certificate
}

// Graceful shutdown timeouts.
const (
	socketShutdownTimeout  = 3 * time.Second
	requestShutdownTimeout = 15 * time.Second
)

// Server serves one room from an open data directory.
type Server struct {
	dataDir                  *DataDir
	options                  Options
	tlsIdentity              TLSIdentity
	fingerprint              keypin.Fingerprint
	listener                 net.Listener
	web                      *web.Server
	http                     *http.Server
	localAddressCache        addressCache
	messaging                *Messaging
	webhooks                 *webhook.Service
	identityProvider         *identity.Service
	statistics               *statistics.Service
	jobs                     *jobs.Runner
	doctor                   *doctor.Doctor
	hasRemoteClientConnected atomic.Bool // another machine has connected

	syslog      *syslog.Forwarder // nil unless the audit log is forwarded
	acmeRenewer *pki.ACMERenewer  // nil without ACME

	plainHTTP, metrics, acme *plainHTTPServer // nil if disabled
}

// New creates a Server and opens its listeners. Call Run to start serving. The caller remains responsible for closing
// dataDir.
func New(ctx context.Context, dataDir *DataDir, options Options) (*Server, error) {
	if !dataDir.HasRoom() {
		return nil, ErrNoRoom
	}

	s := &Server{dataDir: dataDir, options: options, statistics: statistics.New(dataDir.Registry, dataDir.KV, options.ProgramVersion)}
	s.jobs = dataDir.NewJobRunner(options.Log)
	if err := s.loadTLSIdentity(); err != nil {
		return nil, fmt.Errorf("the room's certificate: %w", err)
	}

	reg := s.newMetrics()
	dataDir.setUpMaintenance(reg, options.Backups)
	queue := sendqueue.Config{Fixed: options.MailServer, From: options.MailFrom, RoomURL: s.urlForEmails, Log: options.Log}
	messaging, err := dataDir.OpenMessaging(ctx, dataDir.RoomID, queue, options.ReminderWebhook)
	if err != nil {
		return nil, err
	}
	s.messaging = messaging

	officialDocs, err := dataDir.NewOfficialDocs(messaging.Queue, s.statistics, dataDir.documentTools.pdfPool, options.Log)
	if err != nil {
		return nil, err
	}

	handler := web.Config{
		Registry:          dataDir.Registry,
		Accounts:          dataDir.Accounts,
		Approvals:         dataDir.Approvals,
		AuditLog:          dataDir.AuditLog,
		KV:                dataDir.KV,
		Documents:         dataDir.Documents,
		Annotator:         dataDir.documentTools.pdfPool,
		Ballots:           dataDir.Ballots,
		Notes:             dataDir.Notes,
		Erasure:           dataDir.Erasure,
		Gate:              dataDir.Gate,
		Installers:        dataDir.Installers,
		Restore:           dataDir.Restore,
		RoomID:            dataDir.RoomID,
		Now:               dataDir.Clock.Now,
		Admission:         dataDir.Admission,
		OfficialDocs:      officialDocs,
		Mail:              messaging.Queue,
		SMS:               messaging.SMS,
		Notices:           messaging.Notices,
		ReplyLinks:        dataDir.ReplyLinks,
		ProgramVersion:    options.ProgramVersion,
		Directory:         s.clusterDirectoryForAPI(),
		Fingerprint:       s.tlsIdentity.Fingerprint(),
		FingerprintCode:   s.tlsIdentity.ShortFingerprint(),
		CACertPEM:         s.tlsIdentity.CertificatePEM(),
		AdvertisedAddress: s.advertisedAddress,
		WebClient:         options.WebClient,
		PlainHTTPEnabled:  options.PlainHTTPAddr != "",
		Log:               options.Log,
		Metrics:           reg,
		Gatherer:          reg,
		Statistics:        s.statistics,
		Certificates:      s.certificateStore(),
		FallbackAddr:      options.FallbackAddr,
		TrustedProxies:    options.TrustedProxies,
		Lease:             options.Cluster.Lease,
		IsMisdirected:     options.Cluster.IsMisdirected,
		Recovery:          recoverySheetProvider{dataDir},
		CheckHealth:       s.runHealthChecks,
		Alerts:            func() *protocol.MaintenanceAlerts { return s.maintenanceAlerts(dataDir.Clock.Now()) },
		RecentLogs:        func() []protocol.LogEntry { return logbuffer.Entries(options.Log) },
	}

	handler.Backups = s.backupsForAPI()
	handler.LastPostgresBackup = dataDir.lastPostgresBackup()
	if handler.APIKeys, handler.Webhooks, err = dataDir.OpenIntegrations(ctx, dataDir.RoomID, options.Log); err != nil {
		return nil, err
	}
	if handler.Identity, err = dataDir.OpenIdentityProvider(ctx, dataDir.Clock.Now, options.Log); err != nil {
		return nil, err
	}

	s.webhooks = handler.Webhooks
	s.identityProvider = handler.Identity
	s.syslog = newSyslogForwarder(dataDir, options)
	handler.AuditForwarding = s.syslog.Status

	s.web, err = web.New(handler)
	if err != nil {
		return nil, err
	}
	if err := s.openListeners(ctx); err != nil {
		return nil, err
	}

	return s, nil
}

// backupsForAPI returns nil if the server makes no backups.
func (s *Server) backupsForAPI() api.BackupScheduler {
	if s.options.Backups == nil {
		return nil
	}
	return s.options.Backups
}

func (s *Server) newMetrics() *prometheus.Registry {
	reg := prometheus.NewRegistry()
	reg.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	reg.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "phonghop_events_total",
		Help: "Number of events committed to the log.",
	}, func() float64 { return float64(s.dataDir.Stats.CommittedEvents.Load()) }))
	s.registerCertificateMetrics(reg)
	return reg
}

// openListeners opens the HTTPS and plain HTTP listeners, and creates the parts that need their addresses.
func (s *Server) openListeners(ctx context.Context) (err error) {
	s.listener = s.options.Listener
	if s.listener == nil {
		var lc net.ListenConfig
		if s.listener, err = lc.Listen(ctx, "tcp", s.options.ListenAddr); err != nil {
			return fmt.Errorf("listen on %s: %w", s.options.ListenAddr, err)
		}
	}

	s.http = NewHTTPServer(s.web, s.tlsIdentity, s.dataDir.Clock.Earliest, s.options.Log)
	s.http.ConnState = s.recordIfClientIsRemote
	s.doctor = doctor.New(s.doctorConfig())

	if err := s.listenPlainHTTP(ctx); err != nil {
		return errors.Join(err, s.listener.Close())
	}

	return nil
}

func (s *Server) loadTLSIdentity() (err error) {
	if s.options.CertFile != "" || s.options.KeyFile != "" {
		s.tlsIdentity, err = pki.LoadFileCertificate(s.options.CertFile, s.options.KeyFile)
	} else {
		var names []string
		names, err = pki.LocalNames(slices.Concat(s.options.HostNames, s.options.Cluster.hosts(), []string{
			discovery.HostName(s.dataDir.RoomID),
		})...)
		if err != nil {
			return err
		}

		var own *pki.Authority
		own, err = pki.Open(filepath.Join(s.dataDir.Path, "tls"), s.dataDir.Clock.Earliest(), names)
		if err == nil && s.options.ACME != nil {
			s.acmeRenewer, err = own.EnableACME(*s.options.ACME, s.options.Log)
		}

		s.tlsIdentity = own
	}

	if err != nil {
		return err
	}

	if err := s.dataDir.saveKeys(); err != nil {
		return err
	}

	s.fingerprint, err = keypin.Parse(s.tlsIdentity.Fingerprint())
	return err
}

// NewHTTPServer returns a TLS server for handler, with timeouts set. Certificates are issued for the time now. They are
// valid for months after it, so it should be early rather than late.
func NewHTTPServer(handler http.Handler, tlsIdentity TLSIdentity, now func() time.Time, log *slog.Logger) *http.Server {
	s := &http.Server{} //nolint:gosec // configureHTTP sets the timeouts
	configureHTTP(s, handler, log)
	s.TLSConfig = tlsIdentity.TLSConfig(now)
	return s
}

// Fingerprint returns the fingerprint of the key that clients pin.
func (s *Server) Fingerprint() keypin.Fingerprint { return s.fingerprint }

// Run serves until ctx ends, and then shuts down gracefully. It completes pending requests, and closes each WebSocket
// with a code that tells the client that the server is restarting.
func (s *Server) Run(ctx context.Context) error {
	var wait sync.WaitGroup
	defer wait.Wait()

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	background := s.backgroundJobs()
	wait.Go(func() { s.jobs.Run(ctx, background...) })

	ended := make(chan error, 5)
	wait.Go(func() {
		if err := s.dataDir.db.Monitor(ctx); errors.Is(err, sqlite.ErrDamaged) || errors.Is(err, postgres.ErrOwnershipLost) {
			ended <- err // stop writing to it; the exit message explains what to do
		} else if err != nil && ctx.Err() == nil {
			s.options.Log.Warn("the database integrity check did not finish", "err", err)
		}
	})

	handler := limitHandshakes(httpsRedirectListener{s.listener, s.web}, runtime.GOMAXPROCS(0))
	go func() { ended <- wrapServeError(s.listener, s.http.ServeTLS(handler, "", "")) }()
	for _, p := range []*plainHTTPServer{s.plainHTTP, s.metrics, s.acme} {
		if p != nil {
			go func() { ended <- wrapServeError(p.listener, p.Serve(p.listener)) }()
		}
	}

	s.options.Log.Info("serving", "address", s.listener.Addr().String(), "version", s.options.ProgramVersion)
	select {
	case err := <-ended:
		return errors.Join(err, s.shutdown(context.WithoutCancel(ctx)))
	case <-ctx.Done():
	}

	s.options.Log.Info("shutting down")
	return s.shutdown(context.WithoutCancel(ctx))
}

// wrapServeError adds the listener's address to err.
func wrapServeError(l net.Listener, err error) error {
	return fmt.Errorf("serve on %s: %w", l.Addr(), err)
}

func (s *Server) shutdown(ctx context.Context) error {
	short, cancel := context.WithTimeout(ctx, socketShutdownTimeout)
	defer cancel()

	err := s.web.Close(short)
	long, cancelLong := context.WithTimeout(ctx, requestShutdownTimeout)
	defer cancelLong()

	all := []*http.Server{s.http}
	for _, p := range []*plainHTTPServer{s.plainHTTP, s.metrics, s.acme} {
		if p != nil {
			all = append(all, &p.Server)
		}
	}

	for _, h := range all {
		if late := h.Shutdown(long); late != nil {
			err = errors.Join(err, late, h.Close())
		}
	}

	return err
}
