package main

import (
	"context"
	"time"

	"github.com/gorilla/websocket"
)

// Baselines: the least that this machine needs for an operation, measured with the bare server.

// echoClient sends messages to the bare server and gets each back once it is on disk.
type echoClient struct {
	*peer
	ws *websocket.Conn
}

func (t *peerSet) startEcho(ctx context.Context) (*echoClient, error) {
	p := barePeer(t.dir)
	if err := t.start(ctx, p); err != nil {
		return nil, err
	}
	ws, err := t.dial(ctx, p)
	if err != nil {
		p.process.Kill()
		return nil, err
	}
	return &echoClient{p, ws}, nil
}

// roundTrips sends n messages of the given size, one at a time, and returns their latencies.
func (e *echoClient) roundTrips(bytes, n int) (elapsed latencies, err error) {
	data := make([]byte, bytes)
	for range n {
		at := time.Now()
		if err := e.ws.WriteMessage(websocket.BinaryMessage, data); err != nil {
			return nil, err
		}
		if _, _, err := e.ws.ReadMessage(); err != nil {
			return nil, err
		}
		elapsed = append(elapsed, time.Since(at))
	}
	return elapsed, nil
}

func (e *echoClient) close() {
	_ = e.ws.Close()
	e.process.Kill()
}

// baselineCPU returns the bare server's CPU time for one durable command and its answer.
func (r *benchRun) baselineCPU(ctx context.Context) (Measurement, error) {
	const turn, commands = 250, 2000
	e, err := r.peers.startEcho(ctx)
	if err != nil {
		return Measurement{}, err
	}
	defer e.close()
	before := cpuSeconds(e.process)
	_, err = e.roundTrips(turn, commands)
	return Measurement{(cpuSeconds(e.process) - before) * 1000 / commands, "ms"}, err
}

// baselineLatencies returns the bare server's latencies for durable writes of the size of a stroke.
func (r *benchRun) baselineLatencies(ctx context.Context, commands int) (latencies, error) {
	const stroke = 600
	e, err := r.peers.startEcho(ctx)
	if err != nil {
		return nil, err
	}
	defer e.close()
	return e.roundTrips(stroke, commands)
}

// baselineArrival returns how long all devices take to connect to the bare server.
func (r *benchRun) baselineArrival(ctx context.Context, over time.Duration) (time.Duration, error) {
	p := barePeer(r.peers.dir)
	if err := r.peers.start(ctx, p); err != nil {
		return 0, err
	}
	defer p.process.Kill()
	arrived, leave, err := r.startArrivals(ctx, arrivalPlan{At: "https://" + p.address, Over: over})
	if err != nil {
		return 0, err
	}
	defer leave()
	return (<-arrived).result()
}
