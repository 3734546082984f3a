package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/app"
	"phonghop/server/internal/auth/secretkey"
	"phonghop/server/internal/cluster"
	"phonghop/server/internal/engine/keyring"
	"phonghop/server/internal/ops/logbuffer"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/sqlite"
	"phonghop/shared/discovery"
)

var (
	errClusterFlags   = errors.New("--cluster needs --database, and cannot be combined with --http, --metrics or --acme")
	errClusterAddress = errors.New("--cluster must be the address at which the other nodes reach this one, such as 10.0.0.1:7443")
)

// clusterTimeouts are the flags for cluster.Timeouts.
type clusterTimeouts struct {
	Heartbeat time.Duration `name:"cluster-heartbeat" help:"Interval between heartbeats to the database; at least 50ms." default:"300ms" env:"PHONGHOP_CLUSTER_HEARTBEAT" group:"cluster"`
	Request   time.Duration `name:"cluster-timeout" help:"Deadline of one heartbeat, or of a connection to another node; at least the heartbeat interval." default:"1200ms" env:"PHONGHOP_CLUSTER_TIMEOUT" group:"cluster"`
	Lease     time.Duration `name:"cluster-lease" help:"How long a node keeps its rooms after its last successful heartbeat; at least the interval plus the timeout, at most 5m. Longer tolerates a slower database, but delays the takeover of a failed node." default:"2s" env:"PHONGHOP_CLUSTER_LEASE" group:"cluster"`
}

// parseListenAddress parses the value of --listen.
func parseListenAddress(listen string) (host string, port uint16, err error) {
	host, service, err := net.SplitHostPort(listen)
	if err != nil {
		return "", 0, fmt.Errorf("listen on %s: %w", listen, err)
	}

	number, err := strconv.ParseUint(cmp.Or(service, "0"), 10, 16)
	if err != nil {
		return "", 0, fmt.Errorf("listen on %s: the port must be a number from 0 to 65535", listen)
	}

	return host, uint16(number), nil
}

// clusterConfig validates the command-line flags and returns the cluster configuration, including the settings that are
// derived from the flags.
func (c serveCommand) clusterConfig(options app.Options) (config cluster.Config, err error) {
	if c.DatabaseURL == "" || c.PlainHTTPAddr != "" || c.MetricsAddr != "" || options.ACME != nil {
		return config, errClusterFlags
	}
	if options.PublicURL != "" {
		return config, errors.New("--public-url is for a single room; in a cluster, links use each room's host name")
	}
	if host, port, err := net.SplitHostPort(c.ClusterAddr); err != nil || host == "" || port == "0" || net.ParseIP(host).IsUnspecified() {
		return config, errClusterAddress
	}
	if _, err := (app.RoomStorageLocation{DocumentStoreURL: c.DocumentStoreURL}).ForRoom("", nil); err != nil {
		return config, err
	}

	timeouts := cluster.Timeouts(c.clusterTimeouts)
	if err := timeouts.Validate(); err != nil {
		return config, fmt.Errorf("check --cluster-heartbeat, --cluster-timeout and --cluster-lease: %w", err)
	}

	host, sharedPort, err := parseListenAddress(c.ListenAddr)
	return cluster.Config{
		Timeouts:   timeouts,
		Address:    c.ClusterAddr,
		SharedPort: int(sharedPort),
		Log:        options.Log,
		Listen: func(ctx context.Context, port int) (net.Listener, error) {
			return new(net.ListenConfig).Listen(ctx, "tcp", net.JoinHostPort(host, strconv.Itoa(port)))
		},
	}, err
}

// serveCluster runs one node of a cluster. It ignores --first-page.
func (c serveCommand) serveCluster(ctx context.Context, options app.Options, out io.Writer) (err error) {
	config, err := c.clusterConfig(options)
	if err != nil {
		return err
	}

	secretKey, err := secretkey.Parse(c.SecretKey)
	if err != nil {
		return err
	}

	registry, err := openRegistryWithRetry(ctx, c.DatabaseURL, secretKey, options.Log)
	if err != nil {
		return err
	}
	defer registry.Close()

	release, err := sqlite.LockDir(c.DataDir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, release()) }()

	tools, err := app.OpenDocumentTools(c.DataDir, c.sandboxPolicy(), options.Log)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, tools.Close()) }()

	keys, err := keyring.Open(filepath.Join(c.DataDir, "vote-keys"), registry.KeyExchange(), options.Log)
	if err != nil {
		return err
	}
	defer runInBackground(ctx, keys.Run)()

	if config.ServeUnknownHost, err = app.NewUnknownHostHandler(c.DataDir, options); err != nil {
		return err
	}
	if config.PeerListener, err = new(net.ListenConfig).Listen(ctx, "tcp", c.ClusterAddr); err != nil {
		return fmt.Errorf("listen on %s: %w", c.ClusterAddr, err)
	}

	config.Registry = registry
	node := newNode(config, app.RoomStorageLocation{
		Dir:              c.DataDir,
		DatabaseURL:      c.DatabaseURL,
		DocumentStoreURL: c.DocumentStoreURL,
		VoteKeys:         keys,
		SecretKey:        secretKey,
		DocumentTools:    tools,
		Registry:         registry,
	}, options)

	_, err = fmt.Fprintf(out, "Cluster node started; the other nodes reach it at %s\n", c.ClusterAddr)
	return errors.Join(err, node.Run(ctx))
}

// newNode returns a cluster node. The "at" argument is the base storage location, from which the node derives the
// location of each room.
func newNode(config cluster.Config, at app.RoomStorageLocation, options app.Options) (node *cluster.Node) {
	config.OpenTenant = func(ctx context.Context, r cluster.Room, l net.Listener, lease *cluster.Lease) (cluster.Tenant, error) {
		location, err := at.ForRoom(r.Name, &r)
		if err != nil {
			return nil, err
		}

		opt := options
		opt.Listener = l
		opt.FallbackAddr = func() string { return node.FallbackAddr(r.Port) }

		opt.Cluster = app.Cluster{
			Lease:         lease,
			IsMisdirected: func(req *http.Request) bool { return node.IsMisdirected(r.Name, req) },
			SharedPort:    uint16(config.SharedPort),
			HostOnly:      r.Port == 0, //nolint:gosec // parsed as 16 bits
		}
		if config.SharedPort != 0 {
			opt.Cluster.Host = r.Host
		}

		opt.Log = slog.New(logbuffer.New(opt.Log.With("room", r.Name).Handler())) // secretaries see only their own room's log
		return app.OpenTenant(ctx, location, opt)
	}

	return cluster.New(config)
}

// runInBackground starts f in the background. The returned function cancels f's context and waits until f returns.
func runInBackground(ctx context.Context, f func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	ended := make(chan struct{})
	go func() {
		f(ctx)
		close(ended)
	}()

	return func() {
		cancel()
		<-ended
	}
}

// openRegistry opens the cluster's list of rooms, and checks that key is the cluster's.
func openRegistry(ctx context.Context, url string, key secretkey.Key) (*postgres.Registry, error) {
	r, err := postgres.OpenRegistry(ctx, url)
	if err != nil {
		return nil, err
	}

	if err := r.CheckSecretKey(ctx, key.ID()); err != nil {
		r.Close()
		return nil, err
	}

	return r, nil
}

// openRegistryWithRetry opens the cluster's list of rooms. It tries up to 60 times, because after a power cut the
// nodes may start before the database.
func openRegistryWithRetry(ctx context.Context, url string, key secretkey.Key, log *slog.Logger) (*postgres.Registry, error) {
	for tries := 1; ; tries++ {
		r, err := openRegistry(ctx, url, key)
		if !errors.Is(err, postgres.ErrUnavailable) || tries == 60 {
			return r, err
		}
		if tries == 1 {
			log.Warn("the database is unreachable; retrying", "err", err)
		}

		select {
		case <-ctx.Done():
			return nil, err
		case <-time.After(time.Second):
		}
	}
}

type addRoomCommand struct {
	ShortName        string   `name:"name" arg:"" help:"A short name for administration, such as xa_hai_lam: lower-case letters, digits and _."`
	Host             string   `help:"The room's own host name, such as hailam.example.vn. All such rooms share the port of --listen." placeholder:"HOST"`
	Port             uint16   `help:"A dedicated port on every node, instead of --host or in addition to it." placeholder:"PORT"`
	ListenAddr       string   `name:"listen" help:"The --listen of the nodes. Its port is used in the printed join link of a room with --host." default:":8443" placeholder:"ADDR" env:"PHONGHOP_LISTEN"`
	DatabaseURL      string   `name:"database" help:"The PostgreSQL database of the rooms." required:"" placeholder:"URL" env:"PHONGHOP_DATABASE"`
	SecretKey        string   `name:"secret-key" help:"The --secret-key of the nodes." placeholder:"KEY" env:"PHONGHOP_SECRET_KEY"`
	DocumentStoreURL string   `name:"files" help:"Where documents are stored, as for serve. The default is the database." placeholder:"URL" env:"PHONGHOP_FILES"`
	HostNames        []string `name:"name" help:"The --name of the nodes. The first is used in the printed join link of a room without --host." placeholder:"HOST" env:"PHONGHOP_NAME"`

	ImportDir     string `name:"from" help:"Import the room from this data folder, with all its data and its key. Stop its server first." type:"existingdir" placeholder:"DIR"`
	RoomName      string `name:"room" help:"The room's display name. Missing values are asked for in the terminal." placeholder:"NAME" env:"PHONGHOP_ROOM"`
	SecretaryName string `name:"secretary" help:"The full name of the first secretary." placeholder:"NAME" env:"PHONGHOP_SECRETARY"`
	PIN           string `name:"pin" help:"The secretary's PIN. Prefer the environment variable." placeholder:"PIN" env:"PHONGHOP_PIN"`
}

// Run adds a room to the cluster. If the command is interrupted, it is safe to run it again.
func (c addRoomCommand) Run(ctx context.Context, out io.Writer, log *slog.Logger) (err error) {
	host, port, err := c.joinLinkHostAndPort()
	if err != nil {
		return err
	}

	room := cluster.Room{Name: c.ShortName, Port: int(c.Port), Host: normalizeHost(c.Host)}
	secretKey, err := secretkey.Parse(c.SecretKey)
	if err != nil {
		return err
	}

	registry, err := openRegistry(ctx, c.DatabaseURL, secretKey)
	if err != nil {
		return err
	}
	defer registry.Close()

	if err := registry.PrepareRoom(ctx, room); err != nil {
		return err
	}

	folder, err := os.MkdirTemp("", "phonghop-room-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(folder)) }()

	at, err := app.RoomStorageLocation{
		Dir:              folder,
		DatabaseURL:      c.DatabaseURL,
		DocumentStoreURL: c.DocumentStoreURL,
		Registry:         registry,
		SecretKey:        secretKey,
	}.ForRoom(c.ShortName, nil)
	if err != nil {
		return err
	}

	if c.ImportDir != "" {
		if err := app.MoveToPostgres(ctx, c.ImportDir, at, log); err != nil {
			return err
		}
	}

	made, err := c.createSecretaryAndKeys(ctx, at, log)
	if err != nil {
		return err
	}
	if err := registry.AddRoom(ctx, room); err != nil {
		return err
	}

	made.Host = host
	made.Port = port
	_, err = fmt.Fprintf(out, "  Địa chỉ (address)      %s\n  Mã phòng (room's code) %s\n  %s\n",
		made.URL(), made.Fingerprint.ShortCode(), made.JoinURL())

	return err
}

// createSecretaryAndKeys creates the room's first secretary and the room's keys. It returns the room's ID and key
// fingerprint.
func (c addRoomCommand) createSecretaryAndKeys(
	ctx context.Context,
	location app.RoomStorageLocation,
	log *slog.Logger,
) (address discovery.Address, err error) {
	f, err := app.Open(ctx, location, log)
	if err != nil {
		return address, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()

	if c.ImportDir != "" {
		if err := f.ReencryptSecrets(ctx, c.ImportDir); err != nil {
			return address, err
		}
	}

	if !f.HasAdmin() {
		first, err := promptFirstStart(
			app.RoomSetup{RoomName: cmp.Or(f.Registry.Roster().State().Name, c.RoomName), SecretaryName: c.SecretaryName, PIN: c.PIN},
			os.Stdout,
		)
		if err != nil {
			return address, err
		}
		if _, err := f.CreateRoom(ctx, first); err != nil {
			return address, err
		}
	}

	key, err := f.Fingerprint(c.HostNames)
	return discovery.Address{Fingerprint: key, Room: f.RoomID}, err
}

// joinLinkHostAndPort returns the host and port for the new room's join link.
func (c addRoomCommand) joinLinkHostAndPort() (host string, port uint16, err error) {
	switch {
	case c.Host != "":
		if _, port, err = parseListenAddress(c.ListenAddr); err == nil && port == 0 {
			err = errors.New("--host needs a port in --listen (PHONGHOP_LISTEN), here and on every node, such as :8443")
		}
		return normalizeHost(c.Host), port, err
	case c.Port == 0:
		return "", 0, errors.New("give the room a host name with --host, or a dedicated port with --port")
	case len(c.HostNames) > 0:
		return c.HostNames[0], c.Port, nil
	}

	return "localhost", c.Port, nil
}

func normalizeHost(host string) string { return strings.ToLower(strings.TrimSuffix(host, ".")) }

type setHostCommand struct {
	RoomShortName string `name:"name" arg:"" help:"The room's short name, as given to add-room."`
	Host          string `arg:"" help:"Its host name, such as hailam.example.vn. An empty argument removes the name from a room that has a dedicated port."`
	DatabaseURL   string `name:"database" help:"The PostgreSQL database of the rooms." required:"" placeholder:"URL" env:"PHONGHOP_DATABASE"`
}

// Run sets the host name of a room in the cluster.
func (c setHostCommand) Run(ctx context.Context, out io.Writer) error {
	registry, err := postgres.OpenRegistry(ctx, c.DatabaseURL)
	if err != nil {
		return err
	}
	defer registry.Close()

	if err := registry.SetHost(ctx, c.RoomShortName, normalizeHost(c.Host)); err != nil {
		return err
	}

	_, err = fmt.Fprintln(
		out,
		"Saved. If the name has changed, the room restarts now and its devices reconnect. Host names are served on the port of --listen.",
	)

	return err
}
