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
	flag.StringVar(&p.program, "server", "", "a server's `program`, whose clock then stays right; without, the sources around are built")
	flag.DurationVar(&p.duration, "for", 40*time.Second, "how long faults are made; preparing and checking come on top")
	flag.IntVar(&p.servers, "servers", 1, "how many servers keep the room; several do with PostgreSQL")
	flag.IntVar(&p.clients, "clients", 40, "how many people take part, each with a device")
	flag.Uint64Var(&p.seed, "seed", 0, "what happens when, as a former run printed it; 0: something new")
	flag.BoolVar(&p.keepFiles, "keep", false, "leave the server's log and the backup where they are")
	flag.StringVar(&p.cases, "failover", "", "run these comma-separated `cases`, or all, on the recipes of packaging/ha instead; needs root and -server")
	flag.Parse()
	if p.seed == 0 {
		p.seed = uint64(time.Now().UnixNano()) % 1_000_000 //nolint:gosec // any value will do
	}
	if p.cases != "" {
		os.Exit(p.failover())
	}
	p.clients = max(p.clients, 4)
	fmt.Printf("seed %d: %d clients, %d servers, faults for %s\n", p.seed, p.clients, p.servers, p.duration)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM) // so that cleanup runs
	passed, err := p.execute(ctx)
	stop()
	if err != nil {
		fmt.Fprintf(os.Stderr, "seed %d: %v\n", p.seed, err)
	}
	if err != nil || !passed {
		fmt.Printf("to repeat this run: make chaos CHAOS='-seed %d -for %s -clients %d -servers %d'\n", p.seed, p.duration, p.clients, p.servers)
		os.Exit(1)
	}
}
