package main

import (
	"context"
	"encoding/json"
	"io"
	"math/rand/v2"
	"net/http"
	"time"

	"phonghop/client/tools/chaos/ledger"
	"phonghop/shared/keypin"
)

// checkStaleReads reads the meeting repeatedly from one server, whether it is up or not. No response may be older than
// what any client had seen before the request.
func (tr *testRoom) checkStaleReads(ctx context.Context, random *rand.Rand, address string) {
	// Keep the connection open, so that a request is already waiting when a paused server resumes.
	c := &http.Client{Timeout: 15 * time.Second, Transport: &http.Transport{TLSClientConfig: keypin.ClientConfig(tr.serverKeyPin)}}
	defer c.CloseIdleConnections()

	for ctx.Err() == nil {
		time.Sleep(time.Duration(random.IntN(3000)) * time.Millisecond)
		known := tr.ledger.NewestSeqs()

		r, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+"/v1/meetings/"+meetingID, nil)
		if err != nil {
			panic(err) // the URL is always valid
		}

		r.Header.Set("Authorization", "Bearer "+tr.chair().token)
		resp, err := c.Do(r)
		if err != nil {
			continue
		}

		var view struct{ Streams []ledger.Position }
		err = json.NewDecoder(resp.Body).Decode(&view)
		_, _ = io.Copy(io.Discard, resp.Body) // drain, so that the connection is reused
		_ = resp.Body.Close()

		if err == nil && resp.StatusCode == http.StatusOK {
			tr.ledger.CheckReadIsNotStale(address, known, view.Streams)
		}
	}
}
