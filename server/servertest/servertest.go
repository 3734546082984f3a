// Package servertest runs a whole room's server inside a test: the real door,
// the real meetings, TLS on the loopback, and stores in memory. Only pages are
// not really drawn, because that needs worker processes.
package servertest

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/mail"
	"net/netip"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"phonghop/server/internal/account"
	"phonghop/server/internal/blob"
	"phonghop/server/internal/document"
	"phonghop/server/internal/drawer"
	"phonghop/server/internal/notebook"
	"phonghop/server/internal/outbox"
	"phonghop/server/internal/outbox/smtptest"
	"phonghop/server/internal/pki"
	"phonghop/server/internal/room"
	"phonghop/server/internal/room/memlog"
	"phonghop/server/internal/serve"
	"phonghop/server/internal/signin"
	"phonghop/server/internal/sqlite"
	"phonghop/server/internal/sqlite/ballots"
	"phonghop/server/internal/web"
	"phonghop/shared/pin"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// Room is what the stores of a test's room keep while its server is restarted.
type Room struct {
	// URL is the server's, https://127.0.0.1:port; it stays over restarts.
	URL         string
	Fingerprint pin.Fingerprint
	ID          string
	// Annotating, if set, runs before an annotated file is written.
	Annotating func()
	// Elsewhere is where the server says that other devices reach it; it counts from the next Start.
	Elsewhere string
	// Health, if set, is what the server says of itself in a language, vi or en.
	Health func(language string) protocol.HealthReport
	// Fallback is the host:port that the server advertises as another cluster node, from the next Start on.
	Fallback string
	// Mail is the office's mail server. WithoutMail has the server do without it from the next Start.
	Mail        smtptest.Server
	WithoutMail bool

	t       testing.TB
	parts   serve.Parts
	dir     string
	address string
	stack   *serve.Stack
	door    *web.Server
	http    *http.Server
	lines   *lines
	served  chan struct{}
	endMail func()
	ahead   atomic.Int64 // of the machine's clock
	marks   marks
}

// The people of a new room and the PIN of all of them.
const (
	Secretary = "secretary" // keeps the room
	Chair     = "chair"
	Delegate  = "delegate"
	Guest     = "guest"
	Screen    = "screen" // a projector
	PIN       = "205814"
)

// People are those of a new room, by precedence.
func People() []roster.Person {
	return []roster.Person{
		{ID: Chair, Kind: roster.KindPerson, Name: "Đỗ Khắc Tường", Position: "Chủ tịch", Order: 1},
		{ID: Delegate, Kind: roster.KindPerson, Name: "Lưu Thị Hoài Ngân", Position: "Phó Chủ tịch", Order: 2},
		{ID: Secretary, Kind: roster.KindPerson, Name: "Trần Thu Vân", Position: "Chuyên viên", Order: 3, Admin: true},
		{ID: Guest, Kind: roster.KindPerson, Name: "Châu Bảo Toàn", Position: "Phó Giám đốc Sở", Order: 4},
		{ID: Screen, Kind: roster.KindProjector, Name: "Màn hình chung", Order: 5},
	}
}

// New starts a room's server, which ends with the test.
func New(t testing.TB) *Room {
	t.Helper()
	return begin(t, t.TempDir(), memlog.New("test-epoch"), account.NewMemoryStore(), document.NewMemoryStore(), notebook.NewMemoryStore(), signin.NewMemoryStore(), outbox.NewMemoryStore(), drawer.NewMemoryStore())
}

// Beside starts another room of the same installation: a sign-in holds in both.
func (r *Room) Beside() *Room {
	r.t.Helper()
	return begin(r.t, r.t.TempDir(), memlog.New("epoch-beside"), r.parts.Secrets, document.NewMemoryStore(), notebook.NewMemoryStore(), signin.NewMemoryStore(), outbox.NewMemoryStore(), drawer.NewMemoryStore())
}

// Port is where the room is on its host.
func (r *Room) Port() uint16 { return netip.MustParseAddrPort(r.address).Port() }

// Durable is New with the real database: what is acknowledged is on the disk.
func Durable(t testing.TB) *Room {
	t.Helper()
	dir := t.TempDir()
	db, err := sqlite.Open(context.Background(), dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	return begin(t, dir, db.Log(), db.Accounts(), db.Documents(), db.Notes(), db.SignIns(), db.Outbox(), db.Drawer())
}

func begin(t testing.TB, dir string, log room.Log, secrets account.Store, records document.Store, notes notebook.Store, signIns signin.Store, letters outbox.Store, kept drawer.Store) *Room {
	t.Helper()
	blobs, err := blob.Open(filepath.Join(dir, "documents"))
	if err != nil {
		t.Fatal(err)
	}
	boxes, err := ballots.Open(context.Background(), dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := boxes.Close(); err != nil {
			t.Error(err)
		}
	})
	r := &Room{ID: "test-room", t: t, dir: dir, address: "127.0.0.1:0", marks: marks{}, parts: serve.Parts{
		Log: log, Secrets: secrets, SignIns: signIns, Drawer: kept, Records: records, Notes: notes, Boxes: boxes, Letters: letters,
		Blobs: blobs, Renderer: Renderer{}, PictureDir: filepath.Join(dir, "pages"),
		Cost: account.Params{Memory: 64, Passes: 1}, Logger: slog.New(slog.DiscardHandler),
	}}
	r.parts.Now = r.Now
	r.Start()
	t.Cleanup(r.Stop)
	ctx := context.Background()
	if err := r.stack.Hall.Lobby().Do(ctx, roster.Actor{Owner: true}, roster.SetRoomName{Name: "Phòng họp số 1"}); err != nil {
		t.Fatal(err)
	}
	for _, p := range People() {
		if err := r.stack.AddPerson(ctx, p, PIN); err != nil {
			t.Fatal(err)
		}
	}
	return r
}

// Start starts the server again where it was.
func (r *Room) Start() {
	r.t.Helper()
	var err error
	if r.stack, err = serve.Build(context.Background(), r.parts); err != nil {
		r.t.Fatal(err)
	}
	identity, err := pki.Open(filepath.Join(r.dir, "tls"), time.Now(), []string{"localhost", "127.0.0.1"})
	if err != nil {
		r.t.Fatal(err)
	}
	figures := prometheus.NewRegistry()
	letters := outbox.New(outbox.Config{Store: r.stack.Letters, From: mail.Address{Name: "Văn phòng", Address: "vanphong@hailam.gov.vn"}, Now: r.Now, Log: r.parts.Logger})
	if !r.WithoutMail {
		letters.Transport = &outbox.SMTP{Host: "mail.test", Port: "25", Dial: r.Mail.Dial}
	}
	ctx, cancel := context.WithCancel(context.Background())
	left := make(chan struct{})
	go func() { letters.Run(ctx); close(left) }()
	r.endMail = func() { cancel(); <-left }
	r.door, err = web.New(web.Config{
		Hall: r.stack.Hall, Accounts: r.stack.Accounts, SignIns: r.stack.SignIns, Drawer: r.stack.Drawer, Documents: r.stack.Documents, Notes: r.stack.Notes, Letters: letters, Annotator: Renderer{Annotating: r.annotating}, Ballots: r.stack.Ballots, Room: r.ID, Program: "test",
		Fingerprint: identity.Fingerprint(), Code: identity.Code(), Authority: identity.CertificatePEM(), Institution: identity, Now: r.Now,
		Metrics: figures, Gather: figures,
		Health:    r.health,
		Elsewhere: func(netip.Addr, netip.Addr) string { return r.Elsewhere },
		Fallback:  func() string { return r.Fallback },
	})
	if err != nil {
		r.t.Fatal(err)
	}
	if r.Fingerprint, err = pin.Parse(identity.Fingerprint()); err != nil {
		r.t.Fatal(err)
	}
	r.http = serve.HTTP(r.door, identity, r.parts.Logger)
	if r.lines, err = listen(r.address); err != nil {
		r.t.Fatal(err)
	}
	r.address = r.lines.Addr().String()
	r.URL = "https://" + r.address
	r.served = make(chan struct{})
	go func(h *http.Server, l *lines, served chan struct{}) {
		defer close(served)
		if err := h.ServeTLS(l, "", ""); !errors.Is(err, http.ErrServerClosed) {
			r.t.Errorf("serve: %v", err)
		}
	}(r.http, r.lines, r.served)
}

func (r *Room) health(_ context.Context, language string) (protocol.HealthReport, error) {
	if r.Health == nil {
		return protocol.HealthReport{Checked: r.Now(), Version: "test", Checks: []protocol.HealthCheck{}}, nil
	}
	return r.Health(language), nil
}

// FailOver stops the server and restarts it at the Fallback address.
func (r *Room) FailOver() {
	r.t.Helper()
	r.Stop()
	r.address, r.Fallback = r.Fallback, ""
	r.Start()
}

func (r *Room) annotating() {
	if r.Annotating != nil {
		r.Annotating()
	}
}

// Stop ends the server as a graceful end does; what it keeps stays for Start.
func (r *Room) Stop() {
	if r.stack == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	if err := r.door.Close(ctx); err != nil {
		r.t.Errorf("sockets did not end: %v", err)
	}
	if err := r.http.Close(); err != nil {
		r.t.Errorf("close the door: %v", err)
	}
	<-r.served
	r.endMail()
	if err := r.stack.Close(); err != nil {
		r.t.Errorf("close: %v", err)
	}
	r.stack = nil
}

// Now is the time by the server's clock.
func (r *Room) Now() time.Time { return time.Now().Add(time.Duration(r.ahead.Load())) }

// Later has so much more time pass by the server's clock, at once.
func (r *Room) Later(by time.Duration) { r.ahead.Add(int64(by)) }

// Cut tears all connections, as a failing network does.
func (r *Room) Cut() { r.lines.cut() }

// Stack is the room behind the door.
func (r *Room) Stack() *serve.Stack { return r.stack }

// Log is where the room's events are kept, to make it fail.
func (r *Room) Log() *memlog.Log {
	l, ok := r.parts.Log.(*memlog.Log)
	if !ok {
		r.t.Fatal("the log is another one")
	}
	return l
}

// Secrets is where PINs and sessions are kept, to make it fail.
func (r *Room) Secrets() *account.MemoryStore {
	s, ok := r.parts.Secrets.(*account.MemoryStore)
	if !ok {
		r.t.Fatal("the store of secrets is another one")
	}
	return s
}

// Records is what the room keeps of its documents.
func (r *Room) Records() document.Store { return r.parts.Records }

// Door is the server's handler, for requests without a network.
func (r *Room) Door() http.Handler { return r.door }

// SignIn signs somebody in and returns the token.
func (r *Room) SignIn(person string) string {
	r.t.Helper()
	token, _, err := r.stack.Accounts.SignIn(context.Background(), roster.PersonID(person), PIN, device(person), "127.0.0.1")
	if err != nil {
		r.t.Fatal(err)
	}
	return token
}

// Dir is the room's folder.
func (r *Room) Dir() string { return r.dir }
