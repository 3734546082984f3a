package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"runtime/debug"
	"time"

	"phonghop/packaging/stage"
	"phonghop/shared/discovery"
	"phonghop/shared/pin"
)

// arrivals are people who come to a meeting, each new. They are a process of
// their own, which goes behind all others: who comes brings his own processor,
// and takes none from those who are there.
type arrivals struct {
	At      string        `json:"at"`
	Meeting string        `json:"meeting"` // "": the server is the bare one
	Over    time.Duration `json:"over"`
	People  []comer       `json:"people"`
}

type comer struct {
	ID    string `json:"id"`
	Token string `json:"token"`
}

// arrived is what became of them.
type arrived struct {
	Took time.Duration `json:"took"`
	Err  string        `json:"err,omitempty"`
}

func (a arrived) result() (time.Duration, error) {
	if a.Err != "" {
		return 0, errors.New(a.Err)
	}
	return a.Took, nil
}

// arrivals has everybody come as the order says, and tells how long it took
// until the last of them had the meeting. Until leave is called they stay.
func (r *run) arrivals(ctx context.Context, order arrivals) (done <-chan arrived, leave func(), err error) {
	program, err := os.Executable()
	if err != nil {
		return nil, nil, err
	}
	args := []string{program, "-arrive"}
	if exec.CommandContext(ctx, "chrt", "--idle", "0", "true").Run() == nil { // Linux: gives way at once, not when its slice is over
		args = append([]string{"chrt", "--idle", "0"}, args...)
	} else if nice, err := exec.LookPath("nice"); err == nil {
		args = append([]string{nice, "-n", "19"}, args...)
	}
	cmd := exec.CommandContext(ctx, args[0], args[1:]...) //nolint:gosec // this program
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, nil, err
	}
	leave = func() { _, _ = in.Close(), cmd.Wait() }
	for _, p := range r.crowd.people[:r.devices] {
		order.People = append(order.People, comer{p.id, p.token})
	}
	if err := json.NewEncoder(in).Encode(order); err != nil {
		leave()
		return nil, nil, err
	}
	answer := make(chan arrived, 1)
	go func() {
		var a arrived
		if err := json.NewDecoder(out).Decode(&a); err != nil {
			a.Err = err.Error()
		}
		answer <- a
	}()
	return answer, leave, nil
}

// arrive is that other process.
func arrive(in io.Reader, out io.Writer) error {
	debug.SetGCPercent(800) // no real device collects the garbage of a thousand
	var order arrivals
	from := json.NewDecoder(in)
	if err := from.Decode(&order); err != nil {
		return err
	}
	at, err := discovery.ParseAddress(order.At)
	if err != nil {
		return err
	}
	c := &crowd{office: stage.Enter(at), key: pin.New(pin.Fingerprint{})}
	all := make([]*device, len(order.People))
	defer func() { closeAll(all) }()
	begin := time.Now()
	_, err = spread(len(all), order.Over, func(i int) (_ time.Duration, err error) {
		all[i], err = c.arrive(context.Background(), person{id: order.People[i].ID, token: order.People[i].Token}, order.Meeting, nil)
		return 0, err
	})
	a := arrived{Took: time.Since(begin)}
	if err != nil {
		a.Err = err.Error()
	}
	if err := json.NewEncoder(out).Encode(a); err != nil {
		return err
	}
	if _, err := io.Copy(io.Discard, io.MultiReader(from.Buffered(), in)); err != nil && !errors.Is(err, os.ErrClosed) {
		return err
	}
	return nil
}
