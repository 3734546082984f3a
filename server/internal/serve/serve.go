package serve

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

	"phonghop/server/internal/backup"
	"phonghop/server/internal/browser"
	"phonghop/server/internal/doctor"
	"phonghop/server/internal/logbook"
	"phonghop/server/internal/outbox"
	"phonghop/server/internal/pki"
	"phonghop/server/internal/postgres"
	"phonghop/server/internal/reminding"
	"phonghop/server/internal/sqlite"
	"phonghop/server/internal/web"
	"phonghop/shared/discovery"
	"phonghop/shared/pin"
	"phonghop/shared/protocol"
)

// Options say how a folder is served.
type Options struct {
	Listen    string             // host:port; without a host on all addresses, IPv4 and IPv6
	Listener  net.Listener       // in its place, where the caller leads devices to the room
	Another   func() string      // host:port of another server where devices find the room; nil: there is none
	Cluster   Cluster            // zero on a single server
	Names     []string           // host names and addresses by which devices reach the server, the best first
	Cert, Key string             // the institution's own certificate, PEM files; both or none
	Issuer    *pki.ACMEConfig    // the institution's authority, which gives out certificates by itself; nil: none
	AnswerAt  string             // host:port at which it finds out whether the room has its name
	Clear     string             // host:port to serve without encryption as well; "": nowhere
	Metrics   string             // host:port to serve the figures for Prometheus at, without encryption; "": nowhere
	Announce  bool               // by mDNS
	Mail      outbox.Transport   // the office's mail server; nil: no mail leaves the room
	MailFrom  mail.Address       // without a name the room's
	Hook      *reminding.Webhook // the institution's messaging service; nil: there is none
	Backups   *backup.Scheduler  // started by the caller after New; nil disables scheduled backups
	Program   string
	Log       *slog.Logger

	TrustedProxies []netip.Prefix // see web.Config
}

// Identity is by what devices recognise the server: the room's own authority,
// or the institution's certificate.
type Identity interface {
	TLS(now func() time.Time) *tls.Config
	Fingerprint() string // of the key that clients pin, for package pin
	Code() string        // the same, short
	// CertificatePEM is what a browser may be told to trust; nil where it
	// trusts the certificate already.
	CertificatePEM() []byte
	// Institution is the certificate in the institution's name, nil where there
	// is none.
	Institution() *x509.Certificate
}

// Times of an ending.
const (
	socketsWithin  = 3 * time.Second
	requestsWithin = 15 * time.Second
)

// Server serves an open folder.
type Server struct {
	folder   *Folder
	opt      Options
	identity Identity
	pin      pin.Fingerprint
	listener net.Listener
	door     *web.Server
	http     *http.Server
	own      own
	letters  *outbox.Service
	remind   []*reminding.Service
	doctor   *doctor.Doctor
	reached  atomic.Bool // by another machine

	renewal *pki.ACMERenewer // nil: no authority is asked

	clear, metrics, answers *plainServer // nil: none
}

// New listens, but answers nobody yet. The folder stays the caller's.
func New(ctx context.Context, f *Folder, opt Options) (*Server, error) {
	if !f.HasRoom() {
		return nil, ErrNoRoom
	}
	s := &Server{folder: f, opt: opt}
	if err := s.identify(); err != nil {
		return nil, fmt.Errorf("the room's certificate: %w", err)
	}
	reg := prometheus.NewRegistry()
	reg.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	reg.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "phonghop_events_total", Help: "Events made durable.",
	}, func() float64 { return float64(f.Stats.Events.Load()) }))
	f.care(reg, opt.Backups)
	s.careForCertificate(reg)
	from := opt.MailFrom
	from.Name = cmp.Or(from.Name, f.Hall.Lobby().State().Name)
	s.letters = outbox.New(outbox.Config{Store: f.Letters, Transport: opt.Mail, From: from, Now: time.Now, Log: opt.Log})
	s.remind = f.reminders(s.letters, opt.Hook, opt.Log)
	client, err := browserClient(opt.Log)
	if err != nil {
		return nil, err
	}
	door := web.Config{
		Hall: f.Hall, Accounts: f.Accounts, SignIns: f.SignIns, Drawer: f.Drawer, Documents: f.Documents, Ballots: f.Ballots, Notes: f.Notes, Letters: s.letters, Annotator: f.tools.pool, Room: f.RoomID, Program: opt.Program, Directory: s.others(),
		Fingerprint: s.identity.Fingerprint(), Code: s.identity.Code(), Authority: s.identity.CertificatePEM(), Elsewhere: s.elsewhere,
		Browser: client, AlsoInClear: opt.Clear != "", Now: time.Now, Log: opt.Log, Metrics: reg, Gather: reg,
		Institution:    s.institution(),
		Fallback:       opt.Another,
		TrustedProxies: opt.TrustedProxies,
		Lease:          opt.Cluster.Lease,
		Misdirected:    opt.Cluster.Misdirected,
		Recovery:       recovery{f},
		Health:         s.health,
		Upkeep:         func() *protocol.MaintenanceAlerts { return s.upkeep(time.Now()) },
		Trouble:        func() []protocol.LogEntry { return logbook.Entries(opt.Log) },
	}
	s.door, err = web.New(door)
	if err != nil {
		return nil, err
	}
	if s.listener = opt.Listener; s.listener == nil {
		var lc net.ListenConfig
		if s.listener, err = lc.Listen(ctx, "tcp", opt.Listen); err != nil {
			return nil, fmt.Errorf("listen on %s: %w", opt.Listen, err)
		}
	}
	s.http = HTTP(s.door, s.identity, opt.Log)
	s.http.ConnState = s.visited
	s.doctor = doctor.New(s.examined())
	if err := s.openPlain(ctx); err != nil {
		return nil, errors.Join(err, s.listener.Close())
	}
	return s, nil
}

// browserClient is the client for browsers, nil where the server was built
// without.
func browserClient(log *slog.Logger) (web.Browser, error) {
	c, err := browser.Open()
	if errors.Is(err, browser.ErrNotBuilt) {
		log.Warn("browsers cannot join, apps can", "err", err)
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return c, nil
}

func (s *Server) identify() (err error) {
	if s.opt.Cert != "" || s.opt.Key != "" {
		s.identity, err = pki.LoadFileCertificate(s.opt.Cert, s.opt.Key)
	} else {
		var names []string
		if names, err = pki.LocalNames(slices.Concat(s.opt.Names, s.opt.Cluster.hosts(), []string{discovery.HostName(s.folder.RoomID)})...); err != nil {
			return err
		}
		var own *pki.Authority
		if own, err = pki.Open(filepath.Join(s.folder.Path, "tls"), time.Now(), names); err == nil && s.opt.Issuer != nil {
			s.renewal, err = own.EnableACME(*s.opt.Issuer, s.opt.Log)
		}
		s.identity = own
	}
	if err == nil {
		err = s.folder.keepKeys()
	}
	if err != nil {
		return err
	}
	s.pin, err = pin.Parse(s.identity.Fingerprint())
	return err
}

// HTTP makes the HTTP server of a door, with the bounds of its connections.
func HTTP(door http.Handler, identity Identity, log *slog.Logger) *http.Server {
	s := &http.Server{} //nolint:gosec // bound sets the timeouts
	bound(s, door, log)
	s.TLSConfig = identity.TLS(time.Now)
	return s
}

// Fingerprint is of the key that clients pin.
func (s *Server) Fingerprint() pin.Fingerprint { return s.pin }

// Run serves until the context ends, then ends gracefully: sockets are told
// that the server will be back, requests under way are answered.
func (s *Server) Run(ctx context.Context) error {
	var wait sync.WaitGroup
	defer wait.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if s.opt.Announce && !s.opt.Cluster.HostOnly { // mDNS announces IP addresses
		wait.Go(func() { s.announce(ctx) })
	}
	wait.Go(func() { s.folder.Hall.ReadAhead(ctx) })
	wait.Go(func() { s.letters.Run(ctx) })
	wait.Go(func() { s.watchCertificate(ctx) })
	if s.renewal != nil {
		wait.Go(func() { s.renewal.Run(ctx) })
	}
	if s.folder.directory != nil {
		wait.Go(func() { s.heedOthers(ctx) })
	}
	for _, r := range s.remind {
		wait.Go(func() { r.Run(ctx) })
	}
	ended := make(chan error, 5)
	wait.Go(func() {
		if err := s.folder.db.Sound(ctx); errors.Is(err, sqlite.ErrDamaged) || errors.Is(err, postgres.ErrLost) {
			ended <- err // nothing more is written to it; the program's last words say what to do
		} else if err != nil && ctx.Err() == nil {
			s.opt.Log.Warn("not all of the database could be checked", "err", err)
		}
	})
	door := admit(redirecting{s.listener, s.door}, runtime.GOMAXPROCS(0))
	go func() { ended <- servedOn(s.listener, s.http.ServeTLS(door, "", "")) }()
	for _, p := range []*plainServer{s.clear, s.metrics, s.answers} {
		if p != nil {
			go func() { ended <- servedOn(p.listener, p.Serve(p.listener)) }()
		}
	}
	s.opt.Log.Info("serving", "address", s.listener.Addr().String(), "version", s.opt.Program)
	select {
	case err := <-ended:
		return errors.Join(err, s.shutdown(context.WithoutCancel(ctx)))
	case <-ctx.Done():
	}
	s.opt.Log.Info("ending")
	return s.shutdown(context.WithoutCancel(ctx))
}

// servedOn says which port an error is of.
func servedOn(l net.Listener, err error) error { return fmt.Errorf("serve on %s: %w", l.Addr(), err) }

func (s *Server) shutdown(ctx context.Context) error {
	short, cancel := context.WithTimeout(ctx, socketsWithin)
	defer cancel()
	err := s.door.Close(short)
	long, cancelLong := context.WithTimeout(ctx, requestsWithin)
	defer cancelLong()
	all := []*http.Server{s.http}
	for _, p := range []*plainServer{s.clear, s.metrics, s.answers} {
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
	name := []rune(s.folder.Hall.Lobby().State().Name)
	if len(name) > discovery.MaxName {
		name = name[:discovery.MaxName]
	}
	err := discovery.Advertise(ctx, discovery.Service{
		ID: s.folder.RoomID, Name: string(name), Version: protocol.Version, Fingerprint: s.Fingerprint(),
		Port: uint16(s.Port()), //nolint:gosec // a port has 16 bits
	}, func(err error) {
		s.opt.Log.Warn("the room is not announced on the network; devices can still join by QR code or address", "err", err)
	})
	if err != nil {
		s.opt.Log.Warn("the room is not announced on the network; devices can still join by QR code or address",
			"err", err, "port", strconv.Itoa(s.Port()))
	}
}
