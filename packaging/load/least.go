package main

import (
	"context"
	"time"

	"github.com/gorilla/websocket"
)

// What a machine needs for a work at the least: the bare server, with one device that
// says something and hears it again once it is on the disk.

// echo is such a device.
type echo struct {
	*peer
	ws *websocket.Conn
}

func (t *theirs) echo(ctx context.Context) (*echo, error) {
	p := bare(t.dir)
	if err := t.serve(ctx, p); err != nil {
		return nil, err
	}
	ws, err := t.dial(ctx, p)
	if err != nil {
		p.process.Kill()
		return nil, err
	}
	return &echo{p, ws}, nil
}

// say says so many bytes so many times, one after the other.
func (e *echo) say(bytes, n int) (took times, err error) {
	data := make([]byte, bytes)
	for range n {
		at := time.Now()
		if err := e.ws.WriteMessage(websocket.BinaryMessage, data); err != nil {
			return nil, err
		}
		if _, _, err := e.ws.ReadMessage(); err != nil {
			return nil, err
		}
		took = append(took, time.Since(at))
	}
	return took, nil
}

func (e *echo) end() {
	_ = e.ws.Close()
	e.process.Kill()
}

// leastCost is the processor time of one durable command and its answer.
func (r *run) leastCost(ctx context.Context) (Figure, error) {
	const turn, commands = 250, 2000
	e, err := r.theirs.echo(ctx)
	if err != nil {
		return Figure{}, err
	}
	defer e.end()
	before := spent(e.process)
	_, err = e.say(turn, commands)
	return Figure{(spent(e.process) - before) * 1000 / commands, "ms"}, err
}

// leastTimes is how long so many strokes take, each until it is durable.
func (r *run) leastTimes(ctx context.Context, commands int) (times, error) {
	const stroke = 600
	e, err := r.theirs.echo(ctx)
	if err != nil {
		return nil, err
	}
	defer e.end()
	return e.say(stroke, commands)
}

// leastArrival is how long everybody takes to make his connections to a server that
// has nothing to tell.
func (r *run) leastArrival(ctx context.Context, over time.Duration) (time.Duration, error) {
	p := bare(r.theirs.dir)
	if err := r.theirs.serve(ctx, p); err != nil {
		return 0, err
	}
	defer p.process.Kill()
	arrived, leave, err := r.arrivals(ctx, arrivals{At: "https://" + p.address, Over: over})
	if err != nil {
		return 0, err
	}
	defer leave()
	return (<-arrived).result()
}
