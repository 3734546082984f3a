package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"phonghop/shared/floor"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/protocol"
)

// run is a run under way: the room, and the programs beside it.
type run struct {
	crowd   *crowd
	theirs  *theirs
	have    map[string]bool // of the programs beside it
	devices int             // how many come
	rounds  int             // how often what is quick is measured
	old     int             // meetings that the room has kept
	rest    time.Duration   // after which their memory is weighed again; 0: it is not
	say     func(string, ...any)
}

// work is something that is measured.
type work struct {
	name string
	do   func(*run, context.Context) ([]Row, error)
}

// works are all of them; what changes the room most comes last.
var works = []work{
	{"turns", (*run).turns},
	{"pens", (*run).pens},
	{"votes", (*run).votes},
	{"ballots", (*run).ballots},
	{"storm", (*run).storm},
	{"long", (*run).long},
	{"growth", (*run).growth},
}

// turns is a page turned before a small room and before all: from the tap until the last
// device has it. And what a device takes of the server's memory.
func (r *run) turns(ctx context.Context) (rows []Row, err error) {
	least, err := r.leastCost(ctx)
	if err != nil {
		return nil, err
	}
	for _, n := range slices.Compact([]int{min(20, r.devices), min(100, r.devices), r.devices}) {
		id, err := r.crowd.meet(ctx, n)
		if err != nil {
			return rows, err
		}
		if n >= min(100, r.devices) {
			cost, err := r.cost(ctx, id)
			if err != nil {
				return rows, err
			}
			rows = append(rows, costRows(n, cost, least)...)
		}
		ours, err := r.weighed(ctx, id, n)
		if err != nil {
			return rows, err
		}
		fans := []*fan{ours}
		for _, p := range r.beside("turns") {
			payload := []byte(`{"type":"event","stream":"` + protocol.ItemStream(id, theItem) + `","seq":1000,"command":"` + id[2:] + `","at":"2026-11-24T01:31:02.512Z","by":"load-0","body":{"kind":"page.shown","v":1,"data":{"document":"d-1","version":1,"page":7}}}`)
			f, err := r.theirs.fill(ctx, p, n, `"page.shown"`, payload, 1)
			if err != nil {
				return rows, err
			}
			fans = append(fans, f)
		}
		r.say("%d devices, %d page turns each by %d programs", n, r.rounds, len(fans))
		err = inTurn(fans, r.rounds)
		for _, f := range fans {
			f.end()
		}
		if err != nil {
			return rows, err
		}
		rows = append(rows, turnRows(n, fans, n == r.devices)...)
	}
	return rows, nil
}

func costRows(n int, cost, least Figure) []Row {
	work := fmt.Sprintf("processor time of a page turn with %d participants, nobody connected", n)
	rows := []Row{row(work, cost, "goal", Figure{0.3, "ms"}, 1)}
	if least.Value > 0 { // where the system tells
		rows = append(rows, row(work, cost, "one durable write and its answer", least, 0))
	}
	return rows
}

// turnRows compares the room, which comes first, with each of the others.
func turnRows(n int, fans []*fan, weigh bool) (rows []Row) {
	ours := fans[0]
	for i, f := range fans[1:] {
		most := 1.0
		if i == 0 {
			most = 1.3 // of the least that could do it
		}
		rows = append(rows, row(fmt.Sprintf("page turn, until the last of %d devices has it: median", n), millis(ours.took.at(0.5)), f.name, millis(f.took.at(0.5)), most))
	}
	rows = append(rows, row(fmt.Sprintf("page turn, until the last of %d devices has it: 99 of 100", n), millis(ours.took.at(0.99)), fans[1].name, millis(fans[1].took.at(0.99)), 0))
	if !weigh {
		return rows
	}
	rows = append(rows, row("memory of the server for each device", Figure{ours.each / 1e3, "KB"}, "goal", Figure{60, "KB"}, 1))
	for _, f := range fans[1:] {
		rows = append(rows, row("memory of the server for each device", Figure{ours.each / 1e3, "KB"}, f.name, Figure{f.each / 1e3, "KB"}, 0))
	}
	return rows
}

// burst is how many commands one device may send at once; more are taken at the
// pace of a hand.
const burst = 200

// cost is the processor time of one command, while nobody else is connected.
func (r *run) cost(ctx context.Context, id string) (Figure, error) {
	d, err := r.crowd.connect(ctx, r.crowd.people[0], nil)
	if err != nil {
		return Figure{}, err
	}
	defer d.close()
	const rounds = 5
	var took float64
	for range rounds {
		settled()
		before, err := r.crowd.figures(ctx)
		if err != nil {
			return Figure{}, err
		}
		for i := range burst {
			if _, err := d.do(protocol.MeetingStream(id), page(i+1)); err != nil {
				return Figure{}, err
			}
		}
		after, err := r.crowd.figures(ctx)
		if err != nil {
			return Figure{}, err
		}
		took += after[processor] - before[processor]
		time.Sleep(4 * time.Second) // until it may send as many again
	}
	return Figure{took * 1000 / (rounds * burst), "ms"}, nil
}

// ballot votes for the first option.
func ballot(item meeting.ItemID, vote meeting.VoteID) meeting.CastVote {
	return meeting.CastVote{Item: item, Vote: vote, Ballot: poll.Ballot{Marks: []int{0}}}
}

// plan is a vote with names.
func plan(ahead bool) meeting.VotePlan {
	p, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	p.Question, p.InAdvance, p.WaitForOffline = "Thông qua dự thảo Nghị quyết?", ahead, false
	p.Poll.Mode = poll.NamedLive
	return p
}

// votes has everybody vote within five seconds, each on a device of his own that
// follows the vote: from the tap to "counted".
func (r *run) votes(ctx context.Context) ([]Row, error) {
	id, err := r.crowd.meet(ctx, r.devices)
	if err != nil {
		return nil, err
	}
	rest, err := r.ours(ctx, id, r.devices)
	if err != nil {
		return nil, err
	}
	rows, err := r.tell(ctx, id, rest)
	rest.end()
	if err != nil {
		return nil, err
	}
	if err := r.crowd.chair(ctx, id, meeting.PrepareVote{Item: theItem, Vote: "v-1", Plan: plan(false)}, meeting.OpenVote{Item: theItem, Vote: "v-1"}); err != nil {
		return nil, err
	}
	all, err := r.follow(ctx, r.devices, nil, protocol.MeetingStream(id), protocol.ItemStream(id, theItem))
	defer closeAll(all)
	if err != nil {
		return nil, err
	}
	r.say("%d people vote within 5 s", r.devices)
	took, err := spread(r.devices, 5*time.Second, func(i int) (time.Duration, error) {
		return all[i].do(protocol.ItemStream(id, theItem), ballot(theItem, "v-1"))
	})
	if err != nil {
		return nil, err
	}
	turn := millis(rest.took.at(0.5))
	work := fmt.Sprintf("%d people vote within 5 s, by name, from the tap to \"counted\": ", r.devices)
	return append(rows,
		row(work+"median", millis(took.at(0.5)), "a page turn at rest", turn, 2),
		row(work+"99 of 100", millis(took.at(0.99)), "a page turn at rest", turn, 0),
	), nil
}

// tell is what else all are told at once: that a vote is open, and who asks to
// speak. It is as much work as a page turn, and is measured beside it.
func (r *run) tell(ctx context.Context, id string, rest *fan) ([]Row, error) {
	if err := inTurn([]*fan{rest}, r.rounds); err != nil {
		return nil, err
	}
	chair, err := r.crowd.connect(ctx, r.crowd.people[0], nil)
	if err != nil {
		return nil, err
	}
	defer chair.close()
	do := func(c meeting.Command) error { _, err := chair.do(protocol.MeetingStream(id), c); return err }
	vote := func(i int) meeting.VoteID { return meeting.VoteID(fmt.Sprint("told-", i)) }
	prepare := func(i int) error { return do(meeting.PrepareVote{Item: theItem, Vote: vote(i), Plan: plan(false)}) }
	if err := prepare(0); err != nil {
		return nil, err
	}
	opened, err := rest.told(min(20, r.rounds), func(i int) error { return do(meeting.OpenVote{Item: theItem, Vote: vote(i)}) },
		func(i int) error {
			return errors.Join(do(meeting.CancelVote{Item: theItem, Vote: vote(i), Reason: "Thử"}), prepare(i+1))
		})
	if err != nil {
		return nil, err
	}
	asked, err := rest.told(r.rounds, func(int) error { return do(meeting.RequestFloor{Item: theItem, Type: floor.NewPoint}) },
		func(int) error {
			return do(meeting.CancelFloorRequest{Item: theItem, Person: meeting.PersonID(r.crowd.people[0].id)})
		})
	turn := millis(rest.took.at(0.5))
	return []Row{
		row(fmt.Sprintf("a vote opens, until the last of %d devices has unpacked who may vote: median", r.devices), millis(opened.at(0.5)), "a page turn", turn, 0),
		row(fmt.Sprintf("somebody asks to speak, until the last of %d devices has it: median", r.devices), millis(asked.at(0.5)), "a page turn", turn, 1.5),
	}, err
}

// asked is an item that is answered in writing.
func asked(i int) meeting.ItemID { return meeting.ItemID(fmt.Sprint("asked-", i)) }

// ballots come all at once: everybody answers five votes that are open for days.
func (r *run) ballots(ctx context.Context) ([]Row, error) {
	const votes = 5
	id, err := r.crowd.meet(ctx, r.devices)
	if err != nil {
		return nil, err
	}
	for i := range votes {
		if err := r.crowd.office.Do(ctx, id, meeting.AddItem{ID: asked(i), Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Lấy ý kiến"}}); err != nil {
			return nil, err
		}
		if err := r.crowd.chair(ctx, id, meeting.PrepareVote{Item: asked(i), Vote: "v-1", Plan: plan(true)}, meeting.OpenVote{Item: asked(i), Vote: "v-1"}); err != nil {
			return nil, err
		}
	}
	all, err := r.follow(ctx, r.devices, nil)
	defer closeAll(all)
	if err != nil {
		return nil, err
	}
	count := votes * r.devices
	said := make([][]protocol.Message, r.devices) // all is written before anybody sends
	for i := range said {
		for v := range votes {
			m, err := command(protocol.MeetingStream(id), ballot(asked(v), "v-1"))
			if err != nil {
				return nil, err
			}
			said[i] = append(said[i], m)
		}
	}
	r.say("%d ballots at once", count)
	begin := time.Now()
	_, err = spread(r.devices, 0, func(i int) (time.Duration, error) {
		for _, m := range said[i] {
			if err := all[i].ws.WriteJSON(m); err != nil {
				return 0, err
			}
		}
		for range votes {
			if err := all[i].answered(); err != nil {
				return 0, err
			}
		}
		return 0, nil
	})
	took := time.Since(begin)
	if err != nil {
		return nil, err
	}
	work := fmt.Sprintf("%d ballots of %d people at once, until all are durable", count, r.devices)
	if !r.have["sqlite"] {
		return []Row{row(work, millis(took), "nothing", Figure{}, 0)}, nil
	}
	same, bare, err := r.theirs.insert(ctx, count, r.devices)
	return []Row{
		row(work, millis(took), fmt.Sprintf("SQLite, the same rows with their keys in %d commits", votes), same, 5),
		row(work, millis(took), "SQLite, as many bytes without keys", bare, 0),
	}, err
}

// insert has SQLite keep the events and receipts of so many ballots, and then as many
// bytes in rows without keys.
func (t *theirs) insert(ctx context.Context, ballots, people int) (same, bare Figure, err error) {
	folder := filepath.Join(t.dir, "sqlite")
	defer func() { _ = os.Remove(filepath.Join(folder, "rows.db")) }()
	out, err := exec.CommandContext(ctx, filepath.Join(folder, "peer"), folder, strconv.Itoa(ballots), strconv.Itoa(people)).Output() //nolint:gosec // what was built here
	same.Unit, bare.Unit = "ms", "ms"
	if err == nil {
		_, err = fmt.Sscan(string(out), &same.Value, &bare.Value)
	}
	return same, bare, err
}
