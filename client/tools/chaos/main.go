// Command chaos runs a meeting on the real server while injecting faults: the server is killed or paused, its disk
// fills up, its clock jumps, and connections are reset in the middle of a message. With several servers, the database
// is killed too. An independent ledger records what was acknowledged, and reports at the end which commands were lost,
// executed twice or executed out of order.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"
)

func main() {
	p := config{}
	flag.StringVar(
		&p.serverBinary,
		"server",
		"",
		"test this server `binary`, without clock faults (default: build the server from the working directory)",
	)

	flag.DurationVar(&p.duration, "for", 40*time.Second, "how long to inject faults, not counting setup and verification")
	flag.IntVar(&p.serverCount, "servers", 1, "number of servers; more than one runs a cluster on PostgreSQL")
	flag.IntVar(&p.clientCount, "clients", 40, "number of participants, each with one device")
	flag.Uint64Var(&p.seed, "seed", 0, "seed of the fault schedule, to repeat an earlier run (default: random)")
	flag.BoolVar(&p.keepFiles, "keep", false, "keep the server's log and the backup after the run")

	flag.StringVar(
		&p.failoverCaseNames,
		"failover",
		"",
		"run these comma-separated `cases`, or all, on the recipes of packaging/ha instead; needs root and -server",
	)

	flag.Parse()
	if p.seed == 0 {
		p.seed = uint64(time.Now().UnixNano()) % 1_000_000 //nolint:gosec // any value will do
	}
	if p.failoverCaseNames != "" {
		os.Exit(p.runFailoverTest())
	}

	p.clientCount = max(p.clientCount, 4)
	fmt.Printf("seed %d: %d clients, %d servers, faults for %s\n", p.seed, p.clientCount, p.serverCount, p.duration)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM) // so that cleanup runs
	passed, err := p.runChaosTest(ctx)
	stop()

	if err != nil {
		fmt.Fprintf(os.Stderr, "seed %d: %v\n", p.seed, err)
	}

	if err != nil || !passed {
		fmt.Printf("to repeat this run: make chaos CHAOS='-seed %d -for %s -clients %d -servers %d'\n",
			p.seed, p.duration, p.clientCount, p.serverCount)
		os.Exit(1)
	}
}
