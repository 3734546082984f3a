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

	"phonghop/shared/discovery"
	"phonghop/shared/keypin"
	"phonghop/test/harness"
)

// deviceJoinPlan describes new devices that join a meeting. They are simulated in a separate low-priority process, so
// that they take no CPU time from the connected devices. Real devices have their own CPUs.
type deviceJoinPlan struct {
	ServerAddr string        `json:"server_addr"`
	MeetingID  string        `json:"meeting_id"` // "" when the target is the baseline server
	Duration   time.Duration `json:"duration"`
	People     []joiningUser `json:"people"`
}

type joiningUser struct {
	ID    string `json:"id"`
	Token string `json:"token"`
}

// deviceJoinResult is the outcome of an deviceJoinPlan.
type deviceJoinResult struct {
	Elapsed time.Duration `json:"elapsed"`
	Err     string        `json:"err,omitempty"`
}

func (a deviceJoinResult) elapsedOrError() (time.Duration, error) {
	if a.Err != "" {
		return 0, errors.New(a.Err)
	}
	return a.Elapsed, nil
}

// startArrivalsProcess starts the process that simulates joining devices. The channel done receives the time that all
// devices needed to load the meeting. The devices stay connected until leave is called.
func (r *benchRun) startArrivalsProcess(ctx context.Context, plan deviceJoinPlan) (done <-chan deviceJoinResult, leave func(), err error) {
	program, err := os.Executable()
	if err != nil {
		return nil, nil, err
	}

	args := []string{program, "-arrive"}
	if r.joinDevicesAtLowCPUPriority && exec.CommandContext(ctx, "chrt", "--idle", "0", "true").Run() == nil {
		// Linux: yields immediately, not at the end of its time slice
		args = append([]string{"chrt", "--idle", "0"}, args...)
	} else if nice, err := exec.LookPath("nice"); err == nil && r.joinDevicesAtLowCPUPriority {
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

	leave = func() {
		_ = in.Close()
		_ = cmd.Wait()
	}

	for _, p := range r.room.people[:r.deviceCount] {
		plan.People = append(plan.People, joiningUser{p.id, p.token})
	}

	if err := json.NewEncoder(in).Encode(plan); err != nil {
		leave()
		return nil, nil, err
	}

	answer := make(chan deviceJoinResult, 1)
	go func() {
		var a deviceJoinResult
		if err := json.NewDecoder(out).Decode(&a); err != nil {
			a.Err = err.Error()
		}
		answer <- a
	}()

	return answer, leave, nil
}

// runArrivalsProcess is the main function of the arrivals process.
func runArrivalsProcess(in io.Reader, out io.Writer) error {
	debug.SetGCPercent(800) // no real device pays for the garbage of a thousand
	var plan deviceJoinPlan

	from := json.NewDecoder(in)
	if err := from.Decode(&plan); err != nil {
		return err
	}

	at, err := discovery.ParseAddress(plan.ServerAddr)
	if err != nil {
		return err
	}

	c := &testRoom{api: harness.NewClient(at), keyPin: keypin.New(keypin.Fingerprint{})}
	all := make([]*device, len(plan.People))
	defer func() { closeAll(all) }()

	begin := time.Now()
	_, err = callEvenlyOverPeriod(len(all), plan.Duration, func(i int) (_ time.Duration, err error) {
		all[i], err = c.join(context.Background(), person{id: plan.People[i].ID, token: plan.People[i].Token}, plan.MeetingID, nil)
		return 0, err
	})

	a := deviceJoinResult{Elapsed: time.Since(begin)}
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
