package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/term"

	"phonghop/server/internal/app"
	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/secretkey"
	"phonghop/server/internal/cluster"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/sandbox"
	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/store/blob/s3"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/web/webclient"
	"phonghop/shared/discovery"
)

type serveCommand struct {
	DataDir string `name:"data" help:"The folder for the room's database, documents and keys." required:"" type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`

	DatabaseURL      string `name:"database" help:"Use PostgreSQL instead of SQLite: postgres://USER:PASSWORD@HOST/NAME. Without --cluster, documents, keys and secret ballots stay in the data folder. Prefer the environment variable." placeholder:"URL" env:"PHONGHOP_DATABASE"`
	DocumentStoreURL string `name:"files" help:"Store documents in an S3-compatible store, s3://BUCKET/FOLDER?endpoint=https://HOST, with credentials from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Each room needs its own bucket or folder. With --cluster it may also be the absolute path of a shared folder. The default is the data folder or, with --cluster, the database." placeholder:"URL" env:"PHONGHOP_FILES"`
	BackupDir        string `name:"backups" help:"Where to write the encrypted backups; use another disk or a share. The default is the folder backups in the data folder; - turns them off." type:"path" placeholder:"DIR" env:"PHONGHOP_BACKUPS"`

	RequireSandbox bool `name:"require-sandbox" help:"If the bubblewrap sandbox does not work, refuse office files and HEIC photos and do not recognise text, instead of running those programs unconfined. The installed Linux service sets it." env:"PHONGHOP_REQUIRE_SANDBOX"`

	ClusterAddr string `name:"cluster" help:"Run as a cluster node that serves all rooms of --database. Other nodes connect to this HOST:PORT; block it for everyone else. Create rooms with add-room." placeholder:"ADDR" env:"PHONGHOP_CLUSTER"`

	SecretKey string `name:"secret-key" help:"With --cluster: at least 32 random characters, the same on all nodes, that encrypt the passwords in the database. Prefer the environment variable." placeholder:"KEY" env:"PHONGHOP_SECRET_KEY"`

	clusterTimeouts `embed:""`

	ListenAddr    string   `name:"listen" help:"Listen address: host:port, or :port for all IPv4 and IPv6 addresses." default:":8443" placeholder:"ADDR" env:"PHONGHOP_LISTEN" group:"net"`
	PlainHTTPAddr string   `name:"http" help:"Also serve plain HTTP at this address, such as :8080. Anyone on the network can then read everything, including PINs. For closed networks only." placeholder:"ADDR" env:"PHONGHOP_HTTP" group:"net"`
	MetricsAddr   string   `name:"metrics" help:"Also serve Prometheus metrics at this address, without TLS or authentication, such as 192.168.1.10:9464. Local programs can always read /metrics on the main port." placeholder:"ADDR" env:"PHONGHOP_METRICS" group:"net"`
	MDNS          bool     `name:"mdns" help:"Announce the room with mDNS, so that clients can discover it." default:"true" negatable:"" env:"PHONGHOP_MDNS" group:"net"`
	HostNames     []string `name:"name" help:"A host name or address of the server, for its certificate and QR code. May be repeated; the first is preferred." placeholder:"HOST" env:"PHONGHOP_NAME" group:"net"`
	CertFile      string   `name:"cert" help:"A certificate chain (PEM) to use instead of the room's own." type:"existingfile" placeholder:"FILE" env:"PHONGHOP_CERT" group:"net" and:"cert" xor:"identity"`
	KeyFile       string   `name:"key" help:"The private key (PEM) of --cert." type:"existingfile" placeholder:"FILE" env:"PHONGHOP_KEY" group:"net" and:"cert"`

	TrustedProxy []string `help:"IP address or CIDR range of a reverse proxy whose X-Forwarded-For header is trusted; may be repeated. Requests from it never count as local." placeholder:"ADDR" env:"PHONGHOP_TRUSTED_PROXY" group:"net"`
	PublicURL    string   `name:"public-url" help:"The room's address for links in e-mails and SMS, such as https://hop.example.vn. Set it behind a reverse proxy." placeholder:"URL" env:"PHONGHOP_PUBLIC_URL" group:"net"`

	acmeFlags `embed:""`

	SMTPAddr     string `name:"smtp" help:"SMTP server (host:port) for invitations and reminders. Port 465 uses implicit TLS; other ports use STARTTLS if it is offered." placeholder:"ADDR" env:"PHONGHOP_SMTP" group:"mail" and:"mail"`
	MailFrom     string `help:"Sender address, which also receives replies: vanphong@example.vn or 'Văn phòng <vanphong@example.vn>'." placeholder:"MAIL" env:"PHONGHOP_MAIL_FROM" group:"mail" and:"mail"`
	SMTPGreeting string `name:"smtp-greeting" help:"Host name to send in EHLO. The default is this machine's name in DNS, or else its address." placeholder:"HOST" env:"PHONGHOP_SMTP_GREETING" group:"mail"`
	SMTPUser     string `name:"smtp-user" help:"SMTP user name. The password is sent only over TLS." placeholder:"NAME" env:"PHONGHOP_SMTP_USER" group:"mail"`
	SMTPPassword string `name:"smtp-password" help:"SMTP password. Prefer the environment variable." placeholder:"PASSWORD" env:"PHONGHOP_SMTP_PASSWORD" group:"mail" xor:"smtp-password"`
	PasswordFile string `name:"smtp-password-file" help:"A file that contains only the SMTP password." type:"existingfile" placeholder:"FILE" env:"PHONGHOP_SMTP_PASSWORD_FILE" group:"mail" xor:"smtp-password"`

	WebhookURL    string `name:"hook" help:"Webhook URL that receives the reminders, signed in the Standard Webhooks format." placeholder:"URL" env:"PHONGHOP_HOOK" group:"mail" and:"hook"`
	WebhookSecret string `name:"hook-secret" help:"Webhook secret: whsec_ followed by 24 to 64 random bytes in base64. Prefer the environment variable." placeholder:"SECRET" env:"PHONGHOP_HOOK_SECRET" group:"mail" and:"hook"`

	syslogFlags `embed:""`

	ServeSetupPage bool   `name:"first-page" help:"Do not prompt in the terminal. Wait for setup at http://127.0.0.1:8443 (the port of --listen) or by phonghop-server setup. For services." env:"PHONGHOP_FIRST_PAGE" group:"first"`
	RoomName       string `name:"room" help:"The room's name." placeholder:"NAME" env:"PHONGHOP_ROOM" group:"first"`
	SecretaryName  string `name:"secretary" help:"The full name of the first secretary." placeholder:"NAME" env:"PHONGHOP_SECRETARY" group:"first"`
	PIN            string `name:"pin" help:"The secretary's PIN: at least 6 digits or 8 characters. Prefer the environment variable." placeholder:"PIN" env:"PHONGHOP_PIN" group:"first"`
}

// newBackupScheduler creates the scheduler of automatic backups. It returns nil if these backups are disabled, or if
// the data is in PostgreSQL, which has its own backup tools.
func (c serveCommand) newBackupScheduler(log *slog.Logger) *backup.Scheduler {
	folder := backupDir(c.BackupDir, c.DataDir)
	if folder == "" || c.DatabaseURL != "" {
		return nil
	}
	return &backup.Scheduler{DataDir: c.DataDir, BackupDir: folder, Log: log}
}

func (c serveCommand) sandboxPolicy() sandbox.Policy {
	if c.RequireSandbox {
		return sandbox.Required
	}
	return sandbox.Optional
}

// backupDir resolves the value of --backups to a directory, or "" if backups are off.
func backupDir(output, dataDir string) string {
	switch filepath.Base(output) {
	case "-": // kong has converted "-" to an absolute path
		return ""
	case ".":
		return filepath.Join(dataDir, "backups")
	}
	return output
}

// Run starts the server and serves until ctx ends.
func (c serveCommand) Run(ctx context.Context, out io.Writer, log *slog.Logger) error {
	slog.SetDefault(log) // packages that use the default logger must write to the same log buffer
	sender, from, err := c.mailConfig()
	if err != nil {
		return err
	}

	hook, err := c.newReminderWebhook()
	if err != nil {
		return err
	}

	issuer, err := c.acmeConfig(c.HostNames)
	if err != nil {
		return err
	}

	opt := app.Options{
		ListenAddr:      c.ListenAddr,
		PlainHTTPAddr:   c.PlainHTTPAddr,
		MetricsAddr:     c.MetricsAddr,
		HostNames:       c.HostNames,
		CertFile:        c.CertFile,
		KeyFile:         c.KeyFile,
		ACME:            issuer,
		ACMEListenAddr:  c.acmeFlags.ChallengeAddr,
		AnnounceMDNS:    c.MDNS,
		MailServer:      sender,
		MailFrom:        from,
		ReminderWebhook: hook,
		ProgramVersion:  programVersion(),
		Log:             log,
	}
	if opt.TrustedProxies, err = parseTrustedProxies(c.TrustedProxy); err != nil {
		return err
	}

	if opt.PublicURL, err = parsePublicURL(c.PublicURL); err != nil {
		return err
	}

	if opt.Syslog, err = c.syslogConfig(); err != nil {
		return err
	}

	switch client, err := webclient.Open(); {
	case errors.Is(err, webclient.ErrClientNotBuilt):
		log.Warn("the browser client is not built in; only native apps can join", "err", err)
	case err != nil:
		return err
	default:
		opt.WebClient = client
	}

	if c.ClusterAddr != "" {
		return c.serveCluster(ctx, opt, out)
	}

	return c.serve(ctx, opt, out)
}

// serve runs a standalone server for the room in the data folder.
func (c serveCommand) serve(ctx context.Context, options app.Options, out io.Writer) (err error) {
	log := options.Log
	location := app.RoomStorageLocation{
		Dir:              c.DataDir,
		DatabaseURL:      c.DatabaseURL,
		DocumentStoreURL: c.DocumentStoreURL,
		Sandbox:          c.sandboxPolicy(),
	}

	f, err := app.Open(ctx, location, log)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()

	var newKey bool
	options.Backups = c.newBackupScheduler(log)
	if options.Backups != nil {
		newKey, _ = backup.EnsureKey(c.DataDir) // a failure must not keep the room closed; the scheduler reports it
	}

	if !f.HasRoom() {
		if err := c.setUpRoom(ctx, f, options, out); err != nil || !f.HasRoom() {
			return err
		}
	}

	s, err := app.New(ctx, f, options)
	if err != nil {
		return err
	}
	if err := printJoinInfo(out, f.Registry.Roster().State().Name, s); err != nil {
		return err
	}

	if options.Backups != nil {
		printRecoverySheetOrReminder(out, c.DataDir, f.Registry.Roster().State().Name, newKey)
		return runWithBackups(ctx, s, options.Backups)
	}

	if c.DatabaseURL != "" {
		log.Info(
			"scheduled backups are off for PostgreSQL; back up the database and the data folder yourself, see docs/admin/postgresql.md",
		)
	} else {
		log.Warn("scheduled backups are turned off; run phonghop-server backup yourself, or set a folder with --backups")
	}

	return s.Run(ctx)
}

// setUpRoom creates the room, using values from the flags, terminal prompts or the setup page. If ctx is canceled
// first, setUpRoom may return a nil error although no room was created.
func (c serveCommand) setUpRoom(ctx context.Context, f *app.DataDir, options app.Options, out io.Writer) error {
	isSetupIncomplete := c.RoomName == "" || c.SecretaryName == "" || c.PIN == ""
	if c.ServeSetupPage && isSetupIncomplete {
		return app.RunSetupPage(ctx, f, options, func(url string) {
			_, _ = fmt.Fprintf(
				out,
				"Chưa có phòng họp. Tại máy này, mở (no room yet; at this machine, open) %s\nHoặc chạy (or run): phonghop-server setup\n",
				url,
			)
		})
	}

	first, err := promptFirstStart(app.RoomSetup{RoomName: c.RoomName, SecretaryName: c.SecretaryName, PIN: c.PIN}, out)
	if err != nil {
		return err
	}

	_, err = f.CreateRoom(ctx, first)
	return err
}

// promptFirstStart asks in the terminal for the values that are needed to create the room and are still empty in setup.
func promptFirstStart(setup app.RoomSetup, out io.Writer) (app.RoomSetup, error) {
	if setup.RoomName != "" && setup.SecretaryName != "" && setup.PIN != "" {
		return setup, nil
	}
	if !term.IsTerminal(int(os.Stdin.Fd())) { //nolint:gosec // a descriptor is a small number
		return setup, errSetupFlagsMissing
	}

	in := bufio.NewReader(os.Stdin)
	for _, q := range []struct {
		prompt string
		answer *string
	}{
		{"Tên phòng họp (name of the room): ", &setup.RoomName},
		{"Họ tên thư ký đầu tiên (full name of the first secretary): ", &setup.SecretaryName},
	} {
		for *q.answer == "" {
			if _, err := fmt.Fprint(out, q.prompt); err != nil {
				return setup, err
			}
			line, err := in.ReadString('\n')
			if err != nil {
				return setup, fmt.Errorf("no answer: %w", err)
			}
			*q.answer = strings.TrimSpace(line)
		}
	}

	for setup.PIN == "" {
		pin, err := promptPIN(out, func() (string, error) {
			b, err := term.ReadPassword(int(os.Stdin.Fd())) //nolint:gosec // a descriptor is a small number
			return string(b), err
		})
		if err != nil {
			return setup, err
		}
		setup.PIN = pin
	}

	return setup, nil
}

// promptPIN reads a PIN twice without echo. If it is too weak or the entries differ, it prints why and returns "".
func promptPIN(out io.Writer, read func() (string, error)) (string, error) {
	var typed [2]string
	for i, ask := range []string{"Mã PIN của thư ký, từ 6 chữ số (the secretary's PIN): ", "Nhập lại (repeat the PIN): "} {
		if _, err := fmt.Fprint(out, ask); err != nil {
			return "", err
		}

		pin, err := read()
		if err != nil {
			return "", fmt.Errorf("no PIN: %w", err)
		}

		_, _ = fmt.Fprintln(out)
		if account.ValidateSecret(pin) != nil && i == 0 {
			_, _ = fmt.Fprintln(
				out,
				"Mã PIN cần ít nhất 6 chữ số và khó đoán, không phải 123456 hay 111111 (at least 6 digits, not a sequence or a repetition).",
			)
			return "", nil
		}

		typed[i] = pin
	}

	if typed[0] != typed[1] {
		_, _ = fmt.Fprintln(out, "Hai lần nhập không giống nhau (the two entries differ).")
		return "", nil
	}

	return typed[0], nil
}

// printJoinInfo prints the room's addresses and key fingerprint, and a QR code in a terminal.
func printJoinInfo(out io.Writer, name string, s *app.Server) error {
	var b strings.Builder
	fmt.Fprintf(&b, "\n%s\n\n", name)

	addresses := s.Addresses()
	for _, a := range addresses {
		fmt.Fprintf(&b, "  Địa chỉ (address)      %s\n", a.URL())
	}

	if port := s.PlainHTTPPort(); port != 0 {
		fmt.Fprintf(&b, "  Không mã hóa (not encrypted) cổng (port) %d: http://…:%d\n", port, port)
	}

	fmt.Fprintf(&b, "  Mã phòng (room's code) %s\n", s.Fingerprint().ShortCode())
	fmt.Fprintf(&b, "  Khóa (key fingerprint) %s\n\n", s.Fingerprint())
	if f, ok := out.(*os.File); ok && len(addresses) > 0 && term.IsTerminal(int(f.Fd())) { //nolint:gosec // as above
		code, err := discovery.TerminalQR(addresses[0].JoinURL(), discovery.QRStyleColored)
		if err != nil {
			return fmt.Errorf("draw the QR code: %w", err)
		}
		b.WriteString(code + "\n")
	}

	_, err := io.WriteString(out, b.String())
	return err
}

// errorWithHint returns the error message, followed by advice for the administrator if the error is a known one.
func errorWithHint(err error) string {
	if _, weak := errors.AsType[*account.WeakSecretError](err); weak {
		return err.Error() + "\n  choose another PIN: at least 6 digits that are not a sequence or a repetition, or at least 8 characters"
	}

	for _, h := range errorHints {
		if errors.Is(err, h.err) {
			return err.Error() + "\n  " + h.text
		}
	}

	return err.Error()
}

const useOriginalStoresHint = "give the folder, --database (PHONGHOP_DATABASE) and --files (PHONGHOP_FILES) as they were when the room was created"

// errorHints pairs known errors with advice for the administrator. The first entry that matches an error is used.
var errorHints = []struct {
	err  error
	text string
}{
	{sqlite.ErrLocked, "another server uses this data folder: stop it, or give another folder"},
	{sqlite.ErrForeignDatabase, "phonghop.db in this folder belongs to another program: use another folder"},
	{sqlite.ErrNewerSchema, "a newer server has used this folder: update this program"},
	{
		err:  sqlite.ErrDamaged,
		text: "the database is damaged: move the data folder's contents away, and restore the last backup with phonghop-server restore",
	},
	{postgres.ErrLocked, "another server is serving this room: stop it, or use another database"},
	{postgres.ErrUnavailable, "check that PostgreSQL is running, and check the host, name, user and password in --database"},
	{cluster.ErrNodeReplaced, "each server needs an address of its own for --cluster"},
	{
		err:  secretkey.ErrTooShort,
		text: "create one with openssl rand -hex 32, set it as PHONGHOP_SECRET_KEY on every node, and keep a copy with your backups",
	},
	{postgres.ErrOtherSecretKey, "set PHONGHOP_SECRET_KEY as on the other nodes; if the key is lost, see docs/admin/secret-key.md"},
	{postgres.ErrRoomExists, "choose a name, a port and a host name that no other room has"},
	{postgres.ErrForeignDatabase, "create an empty database for the room, and give it with --database"},
	{
		err:  postgres.ErrOwnershipLost,
		text: "another server may be serving the room now. To serve it here, restart this server; clients reconnect automatically",
	},
	{postgres.ErrDataDirOfOtherDatabase, useOriginalStoresHint},
	{app.ErrDocumentStoreMismatch, useOriginalStoresHint},
	{s3.ErrRefused, "check that the bucket exists, and that the credentials may read, write, delete and list in it"},
	{
		err: app.ErrNoDatabase,
		text: "this folder had a room before. If its disk or share is not mounted, mount it. Otherwise move the data folder's contents away, " +
			"and restore the last backup with phonghop-server restore. For a new room, use an empty folder",
	},
	{backup.ErrKeyRequired, "give the key from the recovery sheet with --recovery-key, or run this command in a terminal"},
	{backup.ErrDocumentDamaged, "to restore everything else, add --skip-damaged"},
	{backup.ErrDamaged, "try an earlier backup: name its .json file"},
	{engine.ErrStorageFull, "the disk is full: free some space"},
	{os.ErrPermission, "permission denied: check who owns the folder, and use a port above 1023"},
}
