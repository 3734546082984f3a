package browser

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/gorilla/websocket"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

const (
	roomDevices       = 40
	roomBitsPerSecond = 50_000_000
	roomTurnInterval  = 2 * time.Second
)

// measureRoom lets protocol clients repeat a real client's downloads through one slow link, while the chair turns pages.
func measureRoom(b *testing.B, srv *testServer, downloads []documentRequest, s subject, results *table) {
	ctx, cancel := context.WithCancel(b.Context())
	defer cancel()

	srv.presentedPage.Document = meeting.DocumentID(typedDocument.ID)
	srv.presentPage(1)

	delegates := srv.peopleWithRole("delegate")
	turned := make(chan struct{}, roomDevices)
	var tokens []string
	for i := range roomDevices {
		p := delegates[i%len(delegates)]
		var session protocol.Session
		srv.call(
			"POST",
			"/v1/sessions",
			protocol.SignInRequest{Person: p.ID, PIN: p.PIN, Device: protocol.Device{ID: "room-" + strconv.Itoa(i)}},
			&session,
		)
		tokens = append(tokens, session.Token)
		srv.followPresenter(ctx, session.Token, turned)
	}

	srv.proxy.setSharedBandwidth(roomBitsPerSecond / 8)
	defer srv.proxy.setSharedBandwidth(0)

	from := time.Now()
	var running sync.WaitGroup
	var received, finished atomic.Int64
	for _, token := range tokens {
		running.Go(func() {
			if err := repeatDownloads(ctx, srv.proxyURL, token, downloads, &received); err != nil && ctx.Err() == nil {
				b.Error(err)
			}
			finished.Add(1)
		})
	}

	var delays []float64
	for page, next := 2, from; finished.Load() < roomDevices; time.Sleep(20 * time.Millisecond) {
		if time.Now().After(next) {
			delays = append(delays, srv.measureTurnDelay(page, turned))
			page = page%typedDocument.Pages + 1
			next = time.Now().Add(roomTurnInterval)
		}
	}

	seconds := time.Since(from).Seconds()
	cancel()
	running.Wait()
	results.set(rowRoom, s, seconds)
	results.set(rowRoomTurn, s, median(delays))
}

// measureTurnDelay presents a page and returns the ms until every device has received that.
func (srv *testServer) measureTurnDelay(page int, turned <-chan struct{}) float64 {
	srv.t.Helper()
	from := time.Now()
	srv.presentPage(page)

	for range roomDevices {
		select {
		case <-turned:
		case <-time.After(waitTimeout):
			srv.t.Fatal("a device did not receive the page turn")
		}
	}

	return float64(time.Since(from).Microseconds()) / 1000
}

// followPresenter subscribes to the running item through the proxy. Until ctx ends, it signals each page turn.
func (srv *testServer) followPresenter(ctx context.Context, token string, turned chan<- struct{}) {
	srv.t.Helper()
	dialer := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(keypin.New(keypin.Fingerprint{})), EnableCompression: true}
	ws, resp, err := dialer.DialContext(
		ctx,
		strings.Replace(srv.proxyURL, "https:", "wss:", 1)+"/v1/socket",
		http.Header{"Authorization": {"Bearer " + token}},
	)

	check(srv.t, err)
	context.AfterFunc(ctx, func() {
		_ = resp.Body.Close()
		_ = ws.Close()
	})
	stream := protocol.ItemStream(srv.meetingID, string(srv.item))

	check(srv.t, ws.WriteJSON(protocol.Message{
		Type:            protocol.TypeHello,
		Version:         protocol.Version,
		ClientID:        uuid.NewString(),
		Program:         "test",
		StreamPositions: []protocol.Position{{Stream: protocol.MeetingStream(srv.meetingID)}, {Stream: stream}},
	}))

	for m := (protocol.Message{}); m.Type != protocol.TypeStream || m.Stream != stream; {
		check(srv.t, ws.ReadJSON(&m))
	}

	go func() {
		for _, data, err := ws.ReadMessage(); err == nil; _, data, err = ws.ReadMessage() {
			if bytes.Contains(data, []byte(strconv.Quote(meeting.PageShown{}.Kind()))) {
				turned <- struct{}{}
			}
		}
	}()
}

// responseBytes returns the size of the response bodies as they are sent. It repeats the requests, because the browser
// reports no size for a response that the page closes.
func (srv *testServer) responseBytes(downloads []documentRequest) float64 {
	srv.t.Helper()
	var received atomic.Int64
	check(srv.t, repeatDownloads(srv.t.Context(), srv.url, srv.sessionToken, downloads, &received))
	return float64(received.Load())
}

// repeatDownloads sends the requests one at a time, as the client does, and adds the size of each response to received.
func repeatDownloads(ctx context.Context, serverURL, token string, downloads []documentRequest, received *atomic.Int64) error {
	transport := &http.Transport{TLSClientConfig: keypin.ClientConfig(keypin.New(keypin.Fingerprint{})), ForceAttemptHTTP2: true}
	defer transport.CloseIdleConnections()

	for _, d := range downloads {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, serverURL+d.path, nil)
		if err != nil {
			return err
		}

		req.Header.Set("Authorization", "Bearer "+token)
		if d.byteRange != "" {
			req.Header.Set("Range", d.byteRange)
		} else {
			req.Header.Set("Accept-Encoding", "gzip") // set by hand, so that the response is not decompressed
		}

		resp, err := transport.RoundTrip(req)
		if err != nil {
			return err
		}

		n, err := io.Copy(io.Discard, resp.Body)
		_ = resp.Body.Close()
		received.Add(n)
		if err != nil {
			return err
		}
		if resp.StatusCode >= http.StatusMultipleChoices {
			return fmt.Errorf("GET %s: %s", d.path, resp.Status)
		}
	}

	return nil
}
