package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"phonghop/server/internal/cluster"
	"phonghop/server/internal/keyring"
	"phonghop/server/internal/logbook"
	"phonghop/server/internal/postgres"
	"phonghop/server/internal/serve"
	"phonghop/server/internal/sqlite"
	"phonghop/shared/discovery"
)

var (
	// errAlone says that a flag is for a server that has one room.
	errAlone = errors.New("--cluster needs --database, and goes with none of --http, --metrics and --acme")
	// errNowhere says that the other servers would look for this one on their own machines.
	errNowhere = errors.New("--cluster names the address of this machine at which the other servers reach it, as 10.0.0.1:7443")
)

// together serves the rooms of the database, with the other servers that do. That a
// service waits for its room's name (--first-page) means nothing here.
func (c serveCommand) together(ctx context.Context, opt serve.Options, out io.Writer) (err error) {
	if c.Database == "" || c.HTTP != "" || c.Metrics != "" || opt.Issuer != nil {
		return errAlone
	}
	if host, port, err := net.SplitHostPort(c.Cluster); err != nil || host == "" || port == "0" || net.ParseIP(host).IsUnspecified() {
		return errNowhere
	}
	if _, err := (serve.Place{Files: c.Files}).Among("", nil); err != nil {
		return err
	}
	host, _, err := net.SplitHostPort(c.Listen)
	if err != nil {
		return fmt.Errorf("listen on %s: %w", c.Listen, err)
	}
	release, err := sqlite.LockFolder(c.Data)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, release()) }()
	register, err := awaitRegister(ctx, c.Database, opt.Log)
	if err != nil {
		return err
	}
	defer register.Close()
	tools, err := serve.OpenTools(c.Data, opt.Log)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, tools.Close()) }()
	keys, err := keyring.Open(filepath.Join(c.Data, "vote-keys"), register.KeyBoard(), opt.Log)
	if err != nil {
		return err
	}
	defer running(ctx, keys.Run)()
	var lc net.ListenConfig
	inner, err := lc.Listen(ctx, "tcp", c.Cluster)
	if err != nil {
		return fmt.Errorf("listen on %s: %w", c.Cluster, err)
	}
	at := serve.Place{Folder: c.Data, Database: c.Database, Files: c.Files, Keys: keys, Tools: tools, Register: register}
	var h *cluster.Host
	h = cluster.New(cluster.Config{
		Register: register, Inner: inner, Address: c.Cluster, Log: opt.Log,
		Listen: func(ctx context.Context, port int) (net.Listener, error) {
			return lc.Listen(ctx, "tcp", net.JoinHostPort(host, strconv.Itoa(port)))
		},
		Open: func(ctx context.Context, r cluster.Room, l net.Listener) (cluster.House, error) {
			place, err := at.Among(r.Name, &r)
			if err != nil {
				return nil, err
			}
			opt := opt
			opt.Listener, opt.Another = l, func() string { return h.Another(r.Port) }
			opt.Log = slog.New(logbook.New(opt.Log.With("room", r.Name).Handler())) // its secretaries read of no other
			return serve.OpenHouse(ctx, place, opt)
		},
	})
	_, err = fmt.Fprintf(out, "Serving the rooms of the database, together with the other servers; they reach this one at %s\n", c.Cluster)
	return errors.Join(err, h.Run(ctx))
}

// running runs f until the function is called that it returns, which waits for its end.
func running(ctx context.Context, f func(context.Context)) (end func()) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	ended := make(chan struct{})
	go func() { f(ctx); close(ended) }()
	return func() { cancel(); <-ended }
}

// awaitRegister opens the register of the rooms. After a power cut the servers may be
// there before their database: they wait a minute for it.
func awaitRegister(ctx context.Context, url string, log *slog.Logger) (*postgres.Register, error) {
	for tries := 1; ; tries++ {
		r, err := postgres.OpenRegister(ctx, url)
		if !errors.Is(err, postgres.ErrAway) || tries == 60 {
			return r, err
		}
		if tries == 1 {
			log.Warn("the database does not answer; this server waits for it", "err", err)
		}
		select {
		case <-ctx.Done():
			return nil, err
		case <-time.After(time.Second):
		}
	}
}

type addRoomCommand struct {
	Name     string   `arg:"" help:"A short name for the servers, as xa_hai_lam: small letters, digits and _."`
	Port     uint16   `help:"The port at which devices find the room, the same on every server." required:"" placeholder:"PORT"`
	Database string   `help:"The PostgreSQL database of the rooms." required:"" placeholder:"URL" env:"PHONGHOP_DATABASE"`
	Files    string   `help:"Where documents are stored, as for serve. The default is the database." placeholder:"URL" env:"PHONGHOP_FILES"`
	Host     []string `name:"name" help:"A host name that leads devices to the servers; may be repeated, the best first." placeholder:"HOST" env:"PHONGHOP_NAME"`

	From      string `help:"Take the room of this data folder over, with all it has; its server must have ended. Devices know the room again." type:"existingdir" placeholder:"DIR"`
	Room      string `help:"The room's name for people. What is not given is asked for." placeholder:"NAME" env:"PHONGHOP_ROOM"`
	Secretary string `help:"The full name of the first secretary." placeholder:"NAME" env:"PHONGHOP_SECRETARY"`
	PIN       string `name:"pin" help:"The secretary's PIN. Better by environment than on the command line." placeholder:"PIN" env:"PHONGHOP_PIN"`
}

// Run implements the command. It may be repeated where it was cut short.
func (c addRoomCommand) Run(ctx context.Context, out io.Writer, log *slog.Logger) (err error) {
	register, err := postgres.OpenRegister(ctx, c.Database)
	if err != nil {
		return err
	}
	defer register.Close()
	if err := register.Prepare(ctx, c.Name, int(c.Port)); err != nil {
		return err
	}
	folder, err := os.MkdirTemp("", "phonghop-room-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(folder)) }()
	at, err := serve.Place{Folder: folder, Database: c.Database, Files: c.Files, Register: register}.Among(c.Name, nil)
	if err != nil {
		return err
	}
	if c.From != "" {
		if err := serve.Move(ctx, c.From, at, log); err != nil {
			return err
		}
	}
	made, err := c.furnish(ctx, at, log)
	if err != nil {
		return err
	}
	if err := register.AddRoom(ctx, c.Name, int(c.Port)); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "  Địa chỉ (address)      %s\n  Mã phòng (room's code) %s\n  %s\n", made.URL(), made.Fingerprint.Code(), made.JoinURL())
	return err
}

// furnish makes the room with its first secretary and its keys, and returns how
// devices find it.
func (c addRoomCommand) furnish(ctx context.Context, at serve.Place, log *slog.Logger) (made discovery.Address, err error) {
	f, err := serve.Open(ctx, at, log)
	if err != nil {
		return made, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if !f.HasKeeper() {
		first, err := askFirst(serve.FirstStart{Room: cmp.Or(f.Hall.Lobby().State().Name, c.Room), Secretary: c.Secretary, PIN: c.PIN}, os.Stdout)
		if err != nil {
			return made, err
		}
		if _, err := f.MakeRoom(ctx, first); err != nil {
			return made, err
		}
	}
	key, err := f.Fingerprint(c.Host)
	host := "localhost"
	if len(c.Host) > 0 {
		host = c.Host[0]
	}
	return discovery.Address{Host: host, Port: c.Port, Fingerprint: key, Room: f.RoomID}, err
}
