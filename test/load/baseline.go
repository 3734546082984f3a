package main

import (
	"context"
	"time"

	"github.com/gorilla/websocket"
)

// This file measures the minimum time that this machine needs for each operation, using the baseline server.

// echoClient sends messages to the baseline server and gets each back once it is on disk.
type echoClient struct {
	*comparisonServer
	ws *websocket.Conn
}

func (t *comparisonServerSet) startEchoClient(ctx context.Context) (*echoClient, error) {
	p := newBaselineServerSpec(t.dir)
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

// measureRoundTrips sends n messages of the given size, one at a time, and returns their latencies.
func (e *echoClient) measureRoundTrips(messageBytes, n int) (elapsed latencies, err error) {
	data := make([]byte, messageBytes)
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

// measureBaselineCPU returns the baseline server's CPU time for one durable command and its answer.
func (r *benchRun) measureBaselineCPU(ctx context.Context) (Measurement, error) {
	const turn, commands = 250, 2000
	e, err := r.comparisonServers.startEchoClient(ctx)
	if err != nil {
		return Measurement{}, err
	}
	defer e.close()

	before := cpuSeconds(e.process)
	_, err = e.measureRoundTrips(turn, commands)
	return Measurement{(cpuSeconds(e.process) - before) * 1000 / commands, "ms"}, err
}

// measureBaselineLatencies returns the baseline server's latencies for storing messages durably. Each message is as
// large as a pen stroke command.
func (r *benchRun) measureBaselineLatencies(ctx context.Context, commands int) (latencies, error) {
	const stroke = 600
	e, err := r.comparisonServers.startEchoClient(ctx)
	if err != nil {
		return nil, err
	}
	defer e.close()
	return e.measureRoundTrips(stroke, commands)
}

// measureBaselineConnectTime returns how long all devices take to connect to the baseline server.
func (r *benchRun) measureBaselineConnectTime(ctx context.Context, period time.Duration) (time.Duration, error) {
	p := newBaselineServerSpec(r.comparisonServers.dir)
	if err := r.comparisonServers.start(ctx, p); err != nil {
		return 0, err
	}
	defer p.process.Kill()

	arrived, leave, err := r.startArrivalsProcess(ctx, deviceJoinPlan{ServerAddr: "https://" + p.address, Duration: period})
	if err != nil {
		return 0, err
	}
	defer leave()

	return (<-arrived).elapsedOrError()
}
