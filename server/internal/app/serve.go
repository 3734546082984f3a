package app

import (
	"cmp"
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
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"phonghop/server/internal/auth/pki"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/notify/reminder"
	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/ops/doctor"
	"phonghop/server/internal/ops/logbuffer"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/web"
	"phonghop/server/internal/web/pages"
	"phonghop/server/internal/webclient"
	"phonghop/shared/discovery"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// Options configures a Server.
type Options struct {
	Listen          string              // host:port; an empty host means all IPv4 and IPv6 addresses
	Listener        net.Listener        // used instead of Listen if set
	Fallback        func() string       // returns the host:port of another node that serves the room; may be nil
	Cluster         Cluster             // zero on a single server
	Names           []string            // host names and addresses for devices, best first
	Cert, Key       string              // PEM files of the institution's certificate; set both or neither
	Issuer          *pki.ACMEConfig     // the institution's ACME CA; may be nil
	ACMEListen      string              // host:port for ACME HTTP challenges
	PlainHTTPListen string              // host:port for plain HTTP; "" disables it
	Metrics         string              // host:port for Prometheus metrics over plain HTTP; "" disables it
	Announce        bool                // announce the room by mDNS
	Mail            mailqueue.Transport // the mail server; nil disables email
	MailFrom        mail.Address        // the name defaults to the room's
	Hook            *reminder.Webhook   // webhook for reminders; may be nil
	Backups         *backup.Scheduler   // started by the caller after New; nil disables scheduled backups
	Program         string              // the server's name and version
	Log             *slog.Logger

	TrustedProxies []netip.Prefix // see web.Config
}

// Identity is the server's TLS identity: the room's own CA or the institution's certificate.
type Identity interface {
	TLS(now func() time.Time) *tls.Config
	Fingerprint() string // of the key that clients pin
	Code() string        // short form of the fingerprint
	// CertificatePEM returns the CA certificate for browsers to install, or nil if they already trust the server.
	CertificatePEM() []byte
	// Institution returns the institution's certificate, or nil if there is none.
	Institution() *x509.Certificate
}

// Graceful shutdown timeouts.
const (
	socketShutdownTimeout  = 3 * time.Second
	requestShutdownTimeout = 15 * time.Second
)

// Server serves one room from an open data directory.
type Server struct {
	data        *DataDir
	opt         Options
	identity    Identity
	fingerprint keypin.Fingerprint
	listener    net.Listener
	web         *web.Server
	http        *http.Server
	addresses   addressCache
	mail        *mailqueue.Service
	reminders   []*reminder.Service
	doctor      *doctor.Doctor
	reached     atomic.Bool // another machine has connected

	renewal *pki.ACMERenewer // nil without ACME

	plainHTTP, metrics, acme *plainServer // nil if disabled
}

// New opens the listeners; Run starts serving. The caller must still close f.
func New(ctx context.Context, f *DataDir, opt Options) (*Server, error) {
	if !f.HasRoom() {
		return nil, ErrNoRoom
	}
	s := &Server{data: f, opt: opt}
	if err := s.loadIdentity(); err != nil {
		return nil, fmt.Errorf("the room's certificate: %w", err)
	}
	reg := prometheus.NewRegistry()
	reg.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	reg.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "phonghop_events_total", Help: "Number of events committed to the log.",
	}, func() float64 { return float64(f.Stats.Events.Load()) }))
	f.setUpMaintenance(reg, opt.Backups)
	s.registerCertificateMetrics(reg)
	from := opt.MailFrom
	from.Name = cmp.Or(from.Name, f.Registry.Roster().State().Name)
	s.mail = mailqueue.New(mailqueue.Config{Store: f.Mail, Transport: opt.Mail, From: from, Now: time.Now, Log: opt.Log})
	s.reminders = f.reminders(s.mail, opt.Hook, opt.Log)
	client, err := browserClient(opt.Log)
	if err != nil {
		return nil, err
	}
	handler := web.Config{
		Registry: f.Registry, Accounts: f.Accounts, SignInLog: f.SignIns, KV: f.KV, Documents: f.Documents, Ballots: f.Ballots, Notes: f.Notes, Mail: s.mail, Annotator: f.tools.pool, Room: f.RoomID, Program: opt.Program, Directory: s.webDirectory(),
		Fingerprint: s.identity.Fingerprint(), Code: s.identity.Code(), Authority: s.identity.CertificatePEM(), AdvertisedAddress: s.advertisedAddress,
		Browser: client, PlainHTTPEnabled: opt.PlainHTTPListen != "", Now: time.Now, Log: opt.Log, Metrics: reg, Gatherer: reg,
		Certificates:   s.certificateStore(),
		Fallback:       opt.Fallback,
		TrustedProxies: opt.TrustedProxies,
		Lease:          opt.Cluster.Lease,
		Misdirected:    opt.Cluster.Misdirected,
		Recovery:       recovery{f},
		Health:         s.health,
		Alerts:         func() *protocol.MaintenanceAlerts { return s.alerts(time.Now()) },
		RecentLogs:     func() []protocol.LogEntry { return logbuffer.Entries(opt.Log) },
	}
	s.web, err = web.New(handler)
	if err != nil {
		return nil, err
	}
	if s.listener = opt.Listener; s.listener == nil {
		var lc net.ListenConfig
		if s.listener, err = lc.Listen(ctx, "tcp", opt.Listen); err != nil {
			return nil, fmt.Errorf("listen on %s: %w", opt.Listen, err)
		}
	}
	s.http = NewHTTPServer(s.web, s.identity, opt.Log)
	s.http.ConnState = s.recordRemoteConn
	s.doctor = doctor.New(s.doctorConfig())
	if err := s.listenPlain(ctx); err != nil {
		return nil, errors.Join(err, s.listener.Close())
	}
	return s, nil
}

// browserClient returns the browser client, or nil if it was not built in.
func browserClient(log *slog.Logger) (pages.WebClient, error) {
	c, err := webclient.Open()
	if errors.Is(err, webclient.ErrNotBuilt) {
		log.Warn("the browser client is not built in; only native apps can join", "err", err)
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return c, nil
}

func (s *Server) loadIdentity() (err error) {
	if s.opt.Cert != "" || s.opt.Key != "" {
		s.identity, err = pki.LoadFileCertificate(s.opt.Cert, s.opt.Key)
	} else {
		var names []string
		if names, err = pki.LocalNames(slices.Concat(s.opt.Names, s.opt.Cluster.hosts(), []string{discovery.HostName(s.data.RoomID)})...); err != nil {
			return err
		}
		var own *pki.Authority
		if own, err = pki.Open(filepath.Join(s.data.Path, "tls"), time.Now(), names); err == nil && s.opt.Issuer != nil {
			s.renewal, err = own.EnableACME(*s.opt.Issuer, s.opt.Log)
		}
		s.identity = own
	}
	if err == nil {
		err = s.data.saveKeys()
	}
	if err != nil {
		return err
	}
	s.fingerprint, err = keypin.Parse(s.identity.Fingerprint())
	return err
}

// NewHTTPServer returns a TLS server for handler, with timeouts set.
func NewHTTPServer(handler http.Handler, identity Identity, log *slog.Logger) *http.Server {
	s := &http.Server{} //nolint:gosec // configureHTTP sets the timeouts
	configureHTTP(s, handler, log)
	s.TLSConfig = identity.TLS(time.Now)
	return s
}

// Fingerprint returns the fingerprint of the key that clients pin.
func (s *Server) Fingerprint() keypin.Fingerprint { return s.fingerprint }

// Run serves until ctx ends, then shuts down gracefully: WebSockets get a restart code and pending requests are
// completed.
func (s *Server) Run(ctx context.Context) error {
	var wait sync.WaitGroup
	defer wait.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if s.opt.Announce && !s.opt.Cluster.HostOnly { // mDNS announces IP addresses
		wait.Go(func() { s.announce(ctx) })
	}
	wait.Go(func() { s.data.Registry.WarmSearchCache(ctx) })
	wait.Go(func() { s.mail.Run(ctx) })
	wait.Go(func() { s.watchCertificate(ctx) })
	if s.renewal != nil {
		wait.Go(func() { s.renewal.Run(ctx) })
	}
	if s.data.directory != nil {
		wait.Go(func() { s.pollCluster(ctx) })
	}
	for _, r := range s.reminders {
		wait.Go(func() { r.Run(ctx) })
	}
	ended := make(chan error, 5)
	wait.Go(func() {
		if err := s.data.db.Monitor(ctx); errors.Is(err, sqlite.ErrDamaged) || errors.Is(err, postgres.ErrOwnershipLost) {
			ended <- err // stop writing to it; the exit message explains what to do
		} else if err != nil && ctx.Err() == nil {
			s.opt.Log.Warn("the database integrity check did not finish", "err", err)
		}
	})
	handler := limitHandshakes(redirectListener{s.listener, s.web}, runtime.GOMAXPROCS(0))
	go func() { ended <- wrapServeError(s.listener, s.http.ServeTLS(handler, "", "")) }()
	for _, p := range []*plainServer{s.plainHTTP, s.metrics, s.acme} {
		if p != nil {
			go func() { ended <- wrapServeError(p.listener, p.Serve(p.listener)) }()
		}
	}
	s.opt.Log.Info("serving", "address", s.listener.Addr().String(), "version", s.opt.Program)
	select {
	case err := <-ended:
		return errors.Join(err, s.shutdown(context.WithoutCancel(ctx)))
	case <-ctx.Done():
	}
	s.opt.Log.Info("shutting down")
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
	for _, p := range []*plainServer{s.plainHTTP, s.metrics, s.acme} {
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

func (s *Server) announce(ctx context.Context) {
	name := []rune(s.data.Registry.Roster().State().Name)
	if len(name) > discovery.MaxName {
		name = name[:discovery.MaxName]
	}
	err := discovery.Advertise(ctx, discovery.Service{
		ID: s.data.RoomID, Name: string(name), Version: protocol.Version, Fingerprint: s.Fingerprint(),
		Port: uint16(s.Port()), //nolint:gosec // a port has 16 bits
	}, func(err error) {
		s.opt.Log.Warn("the room is not announced on the network; devices can still join by QR code or address", "err", err)
	})
	if err != nil {
		s.opt.Log.Warn("the room is not announced on the network; devices can still join by QR code or address",
			"err", err, "port", strconv.Itoa(s.Port()))
	}
}
