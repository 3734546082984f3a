package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/packaging/stage"
	"phonghop/shared/discovery"
)

// city is many rooms on several servers, beside as many meetings on one.
type city struct {
	house                  *stage.House
	rooms, devices, rounds int
	engines                *engines
	ports                  []int // of the rooms
	servers                []*stage.Process
}

// hosts are where the servers listen, each as if it were another machine.
var hosts = []string{"127.0.0.1", "127.0.0.2", "127.0.0.3"}

const (
	oneServer = "one server on SQLite, as many meetings in its one room"
	// backWithin is how long the rooms of a server that dies may stand still.
	backWithin = 3 * time.Second
)

// played is how it went, and what it took.
type played struct {
	turns, strokes times
	arrival        float64 // processor time of the servers for each device that came, ms
	servers, store float64 // the same, and PostgreSQL's, for each page turn
}

// measure plays the same on both, and kills a server at the end.
func (c *city) measure(ctx context.Context) (*Table, error) {
	t := &Table{At: time.Now().UTC(), Commit: commit(ctx), Machine: machine(), Versions: map[string]string{"Go": strings.TrimPrefix(runtime.Version(), "go")}}
	alone, err := c.alone(ctx)
	if err != nil {
		return t, fmt.Errorf("one server: %w", err)
	}
	defer c.end()
	halls, err := c.together(ctx)
	if c.engines != nil {
		maps.Copy(t.Versions, c.engines.versions)
		t.Missing = c.engines.missing
	}
	if err != nil {
		return t, fmt.Errorf("%d servers: %w", len(hosts), err)
	}
	many, err := c.play(ctx, halls, c.servers, c.engines.database)
	if err != nil {
		return t, fmt.Errorf("%d servers: %w", len(hosts), err)
	}
	t.Rows = c.compare(many, alone)
	rows, err := c.kill(ctx, halls)
	t.Rows = append(t.Rows, rows...)
	return t, err
}

func (c *city) compare(many, alone played) []Row {
	turn := fmt.Sprintf("a page turn each second in %d rooms on %d servers, until the last of %d devices has it: ", c.rooms, len(hosts), c.devices)
	stroke := "a written word meanwhile, until it is durable: "
	return []Row{
		row(turn+"median", millis(many.turns.at(0.5)), oneServer, millis(alone.turns.at(0.5)), 0),
		row(turn+"99 of 100", millis(many.turns.at(0.99)), oneServer, millis(alone.turns.at(0.99)), 2),
		row(stroke+"median", millis(many.strokes.at(0.5)), oneServer, millis(alone.strokes.at(0.5)), 0),
		row(stroke+"99 of 100", millis(many.strokes.at(0.99)), oneServer, millis(alone.strokes.at(0.99)), 0),
		row("processor time of the servers for a device that comes", Figure{many.arrival, "ms"}, oneServer, Figure{alone.arrival, "ms"}, 0),
		row("processor time of the servers for a page turn, with all that is written meanwhile", Figure{many.servers, "ms"}, oneServer, Figure{alone.servers, "ms"}, 0),
		row("processor time of PostgreSQL for a page turn, with all that is written meanwhile", Figure{many.store, "ms"}, "the servers", Figure{many.servers, "ms"}, 0),
	}
}

// alone plays on one server, whose room has all the meetings.
func (c *city) alone(ctx context.Context) (p played, err error) {
	if err := c.house.Serve(ctx, "127.0.0.1:0", false); err != nil {
		return p, err
	}
	defer c.house.Server.Kill()
	all, err := enter(ctx, c.house, c.house.Room, firstPIN)
	if err == nil {
		say("%d people come to one server", c.rooms*c.devices)
		err = all.invite(ctx, c.rooms*c.devices)
	}
	if err != nil {
		return p, err
	}
	ctx, leave := context.WithCancel(ctx)
	defer leave()
	halls := make([]*hall, c.rooms)
	err = together(c.rooms, func(i int) (err error) {
		part := *all
		part.people = all.people[i*c.devices : (i+1)*c.devices]
		halls[i], err = open(ctx, []*crowd{&part}, c.devices)
		return err
	})
	if err != nil {
		return p, err
	}
	return c.play(ctx, halls, []*stage.Process{c.house.Server}, nil)
}

// together starts the servers and fills their rooms.
func (c *city) together(ctx context.Context) (halls []*hall, err error) {
	if c.engines, err = startEngines(ctx, c.house, c.rooms); err != nil {
		return nil, err
	}
	if c.ports, err = freePorts(ctx, c.rooms+1, hosts...); err != nil {
		return nil, err
	}
	say("%d rooms are made", c.rooms)
	server := filepath.Join(c.house.Programs, "phonghop-server")
	for i, port := range c.ports[1:] {
		add := exec.CommandContext(ctx, server, "add-room", fmt.Sprint("xa_", i+1), "--port", strconv.Itoa(port), "--name", hosts[0]) //nolint:gosec // our own program
		add.Env = c.engines.env
		if out, err := add.CombinedOutput(); err != nil {
			return nil, fmt.Errorf("add a room: %w: %s", err, lastLine(out))
		}
	}
	for i, host := range hosts {
		name := fmt.Sprint("server-", i+1)
		data := filepath.Join(c.house.Dir, name)
		// What a server compiles when it first sees a document, the one before has compiled.
		const compiled = "cache/code"
		if err := os.CopyFS(filepath.Join(data, compiled), os.DirFS(filepath.Join(c.house.Data(), compiled))); err != nil {
			return nil, err
		}
		p, err := c.house.Start(name, server, []string{"serve", "--data", data, "--cluster", net.JoinHostPort(host, strconv.Itoa(c.ports[0])),
			"--listen", host + ":0", "--no-mdns"}, c.engines.env)
		if err != nil {
			return nil, err
		}
		c.servers = append(c.servers, p)
	}
	err = c.house.Until(ctx, "each server has its rooms", func(ctx context.Context) (bool, error) {
		has, err := c.owned(ctx)
		for _, rooms := range has {
			if len(rooms) < c.rooms/len(hosts) {
				return false, err
			}
		}
		return len(slices.Concat(has...)) == c.rooms, err
	})
	if err != nil {
		return nil, err
	}
	say("%d people come to %d servers", c.rooms*c.devices, len(hosts))
	halls = make([]*hall, c.rooms)
	return halls, together(c.rooms, func(i int) (err error) {
		halls[i], err = c.hall(ctx, i)
		return err
	})
}

// hall is the i-th room, with a door at each server.
func (c *city) hall(ctx context.Context, i int) (*hall, error) {
	var doors []*crowd
	for n := range hosts {
		at := stage.Enter(discovery.Address{Host: hosts[(i+n)%len(hosts)], Port: uint16(c.ports[i+1])}) //nolint:gosec // a port
		if n > 0 {
			door := *doors[0]
			door.office = at
			doors = append(doors, &door)
			continue
		}
		first, err := enter(ctx, nil, at, firstPIN)
		if err == nil {
			err = first.invite(ctx, c.devices)
		}
		if err != nil {
			return nil, err
		}
		doors = []*crowd{first}
	}
	return open(ctx, doors, c.devices)
}

// owned are the rooms of each server, as numbers from 0.
func (c *city) owned(ctx context.Context) ([][]int, error) {
	text, err := c.engines.ask(ctx, "city", `SELECT port, owner FROM phonghop.room`)
	has := make([][]int, len(hosts))
	for line := range strings.Lines(text) {
		port, owner, _ := strings.Cut(line, "|")
		server := slices.IndexFunc(hosts, func(h string) bool { return strings.HasPrefix(owner, h+":") })
		number, err := strconv.Atoi(port)
		if err == nil && server >= 0 {
			has[server] = append(has[server], slices.Index(c.ports[1:], number))
		}
	}
	return has, err
}

// play has everybody come, and all halls play, one beginning after the other within a
// second.
func (c *city) play(ctx context.Context, halls []*hall, servers []*stage.Process, store *stage.Process) (p played, err error) {
	say("%d rooms of %d devices, %d page turns in each", len(halls), c.devices, c.rounds)
	settled()
	before := spent(servers...)
	if _, err := spread(len(halls), turnsEvery, func(i int) (time.Duration, error) { return 0, halls[i].gather(ctx) }); err != nil {
		return p, err
	}
	p.arrival = (spent(servers...) - before) * 1000 / float64(len(halls)*c.devices)
	settled()
	before, stored := spent(servers...), spent(store)
	_, err = spread(len(halls), turnsEvery, func(i int) (time.Duration, error) { return 0, halls[i].play(ctx, c.rounds) })
	for _, h := range halls {
		p.turns, p.strokes = append(p.turns, h.turns...), append(p.strokes, h.kept()...)
	}
	each := 1000 / float64(len(halls)*c.rounds)
	p.servers, p.store = (spent(servers...)-before)*each, (spent(store)-stored)*each
	return p, err
}

// kill ends the server with the most rooms as a power cut does, while people write
// in all rooms.
func (c *city) kill(ctx context.Context, halls []*hall) ([]Row, error) {
	has, err := c.owned(ctx)
	if err != nil {
		return nil, err
	}
	victim := 0
	for i := range has {
		if len(has[i]) > len(has[victim]) {
			victim = i
		}
	}
	say("the server at %s is killed, which has %d rooms", hosts[victim], len(has[victim]))
	var rests []func() error
	for _, h := range halls {
		rests = append(rests, h.write(ctx))
	}
	pause(ctx, writesEvery+writesEvery/2)
	at := time.Now()
	c.servers[victim].Kill()
	back, err := spread(len(halls), 0, func(i int) (time.Duration, error) { return halls[i].turn(ctx, at) })
	pause(ctx, writesEvery)
	for _, rest := range rests {
		err = errors.Join(err, rest())
	}
	if err != nil {
		return nil, err
	}
	var its, others time.Duration
	for i, took := range back {
		if slices.Contains(has[victim], i) {
			its = max(its, took)
		} else {
			others = max(others, took)
		}
	}
	rows := []Row{
		row(fmt.Sprintf("a server is killed that has %d of the %d rooms, until each has taken a command and all its devices know of it", len(has[victim]), c.rooms), millis(its), "goal", millis(backWithin), 1),
		row("the same in the other rooms, of whose devices a third had come through that server", millis(others), "goal", millis(backWithin), 1),
	}
	lost, err := c.missing(ctx, halls)
	return append(rows, lost), err
}

// missing compares what was acknowledged with what the rooms have.
func (c *city) missing(ctx context.Context, halls []*hall) (Row, error) {
	wrong, all := 0, 0
	for _, h := range halls {
		n, err := h.wrong(ctx)
		if err != nil {
			return Row{}, err
		}
		wrong, all = wrong+n, all+len(h.kept())
	}
	var err error
	if wrong > 0 {
		err = fmt.Errorf("%d of %d acknowledged words are lost, or there twice", wrong, all)
	}
	return row("words that were acknowledged, and are lost or there twice", Figure{Value: float64(wrong)}, "acknowledged", Figure{Value: float64(all)}, 0), err
}

// end ends what was started, and clears up what does not lie in the house.
func (c *city) end() {
	c.house.End()
	if c.engines != nil && c.engines.folder != "" {
		_ = os.RemoveAll(c.engines.folder)
	}
}
