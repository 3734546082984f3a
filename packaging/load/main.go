// Command load measures what a room bears. It fills one with people, lets
// devices that speak the protocol do what a full hall does, and prints how long
// it takes, beside limits and other programs that do the same in the same run.
// Or it lets a meeting go on for long, and says whether the server grows.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"phonghop/packaging/load/province"
	"phonghop/packaging/stage"
	"phonghop/shared/discovery"
)

type options struct {
	programs, at, only, out string
	devices, rounds, old    int
	alone                   bool
	soak, rest              time.Duration
	city                    bool
	rooms                   int
	simulate                bool
	costs                   string
}

// firstPIN is the PIN of the first secretary, and of everybody.
const firstPIN = "205814"

func main() {
	if len(os.Args) == 4 && os.Args[1] == "-bare" { // the limit, as a process of its own
		fmt.Fprintln(os.Stderr, serveBare(os.Args[2], os.Args[3]))
		os.Exit(1)
	}
	if len(os.Args) == 2 && os.Args[1] == "-arrive" { // a crowd that comes, as a process of its own
		if err := arrive(os.Stdin, os.Stdout); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	var names []string
	for _, w := range works {
		names = append(names, w.name)
	}
	o := options{}
	flag.StringVar(&o.programs, "programs", "bin", "the `folder` with the phonghop-server that is measured")
	flag.StringVar(&o.at, "at", "", "the `address` of a server on this machine that is measured instead; PHONGHOP_PIN has its secretary's PIN. It gets people and meetings of its own for that: never a room that is in use")
	flag.StringVar(&o.only, "only", "", "some of the `works` only: "+strings.Join(names, ","))
	flag.StringVar(&o.out, "out", "", "a `folder` for the results, too")
	flag.IntVar(&o.devices, "devices", 0, "how many come at most; 0: 1000, 200 to a soak, and 40 to each room of a city")
	flag.IntVar(&o.rounds, "rounds", 0, "how often what is quick is measured; 0: 200, and 60 in each room of a city")
	flag.IntVar(&o.old, "old", 30, "how many meetings the room has kept when the power is cut, each with as many strokes as there are devices")
	flag.DurationVar(&o.rest, "rest", 0, "weigh the server's memory again so long after they were opened; meetings are let go within 10 minutes")
	flag.BoolVar(&o.alone, "alone", false, "install no other programs to compare with")
	flag.DurationVar(&o.soak, "soak", 0, "let a meeting go on for so long instead, and see whether the server grows")
	flag.BoolVar(&o.city, "city", false, "measure many rooms on three servers over PostgreSQL and an S3 store instead, beside one server, and kill one")
	flag.IntVar(&o.rooms, "rooms", 20, "how many rooms a city has")
	flag.BoolVar(&o.simulate, "simulate", false, "say what 2, 4 and 8 machines carry when all rooms of a province meet at once; nothing is measured")
	flag.StringVar(&o.costs, "costs", "", "processor `times` for it, where others were measured than on 2026-12-24: turn=0.55ms,device=0.013ms,arrival=4ms,pin=30ms")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := o.run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func say(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) }

func (o *options) run(ctx context.Context) error {
	if o.simulate {
		costs, err := province.ParseCosts(o.costs)
		if err != nil {
			return err
		}
		return province.Write(os.Stdout, province.Usual, costs)
	}
	dir, err := os.MkdirTemp("", "phonghop-load-")
	if err != nil {
		return err
	}
	programs, err := filepath.Abs(o.programs)
	if err != nil {
		return err
	}
	house := &stage.House{Dir: dir, Programs: programs, Within: within, Say: say}
	defer func() {
		house.End()
		_ = os.RemoveAll(dir)
	}()
	if o.city {
		return o.measureCity(ctx, house)
	}
	c, err := o.crowd(ctx, house)
	if err != nil {
		return err
	}
	if o.soak > 0 {
		if o.devices == 0 {
			o.devices = 200
		}
		return soak(ctx, c, o)
	}
	return o.measure(ctx, &run{crowd: c, theirs: &theirs{dir: dir, house: house}, devices: cmp.Or(o.devices, 1000), rounds: cmp.Or(o.rounds, 200), old: o.old, rest: o.rest, say: say})
}

func (o *options) measureCity(ctx context.Context, house *stage.House) error {
	if o.at != "" {
		return errors.New("a city has servers of its own")
	}
	if err := firstRoom("Phòng họp"); err != nil {
		return err
	}
	c := &city{house: house, rooms: o.rooms, devices: cmp.Or(o.devices, 40), rounds: cmp.Or(o.rounds, 60)}
	t, err := c.measure(ctx)
	return errors.Join(err, o.publish(t))
}

// firstRoom tells the servers that are started what their rooms are like.
func firstRoom(name string) error {
	for key, value := range map[string]string{"ROOM": name, "SECRETARY": "Thư Ký", "PIN": firstPIN, "BACKUPS": "-"} { //nolint:gosec // of a room that exists for the measuring only
		if err := os.Setenv("PHONGHOP_"+key, value); err != nil {
			return err
		}
	}
	return nil
}

// crowd is the room that is measured.
func (o *options) crowd(ctx context.Context, house *stage.House) (*crowd, error) {
	if o.at == "" {
		if err := firstRoom("Phòng họp lớn"); err != nil {
			return nil, err
		}
		if err := house.Serve(ctx, "127.0.0.1:0", false); err != nil {
			return nil, err
		}
		return enter(ctx, house, house.Room, firstPIN)
	}
	at, err := discovery.ParseAddress(o.at)
	if err != nil {
		return nil, err
	}
	if !here(at.Host) {
		return nil, errors.New("only a server on this machine is measured: " + o.at)
	}
	return enter(ctx, nil, stage.Enter(at), os.Getenv("PHONGHOP_PIN"))
}

// measure does all works, prints the table, and says at the end what failed.
func (o *options) measure(ctx context.Context, r *run) error {
	t := &Table{At: time.Now().UTC(), Commit: commit(ctx), Machine: machine()}
	if err := r.theirs.certify(); err != nil {
		return err
	}
	if !o.alone {
		r.have, t.Missing = r.theirs.fetch(ctx, say)
	}
	t.Versions = r.versions()
	var failed error
	for _, w := range works {
		if o.only != "" && !slices.Contains(strings.Split(o.only, ","), w.name) {
			continue
		}
		if ctx.Err() != nil {
			break
		}
		say("%s", w.name)
		rows, err := w.do(r, ctx)
		t.Rows = append(t.Rows, rows...)
		if err != nil {
			t.Missing = append(t.Missing, fmt.Sprintf("%s: %.300v", w.name, err))
			if !errors.Is(err, errNotOurs) {
				failed = errors.Join(failed, fmt.Errorf("%s: %w", w.name, err))
			}
		}
	}
	return errors.Join(failed, o.publish(t))
}

// publish prints the table, and keeps it where that is asked for.
func (o *options) publish(t *Table) error {
	if err := t.writeMarkdown(os.Stdout); err != nil || o.out == "" {
		return err
	}
	if err := os.MkdirAll(o.out, 0o750); err != nil {
		return err
	}
	for name, write := range map[string]func(*os.File) error{
		"bench.md":   func(f *os.File) error { return t.writeMarkdown(f) },
		"bench.json": func(f *os.File) error { return t.writeJSON(f) },
	} {
		f, err := os.Create(filepath.Join(o.out, name))
		if err != nil {
			return err
		}
		if err := errors.Join(write(f), f.Close()); err != nil {
			return err
		}
	}
	return nil
}
