package main

import (
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/gorilla/websocket"
)

// baselineServer is a minimal server for comparison: it syncs each message to disk, then sends it to all clients.
type baselineServer struct {
	mu        sync.Mutex
	queues    map[*websocket.Conn]chan *websocket.PreparedMessage
	logFile   *os.File
	logOffset int64
}

// baselineLogBytes is the size of the baseline server's log file. The server overwrites this preallocated file in a
// circle, because that is the cheapest kind of durable write.
const baselineLogBytes = 1 << 20

// runBaselineServer runs the baseline server with the certificate in folder.
func runBaselineServer(address, folder string) error {
	f, err := os.Create(filepath.Join(folder, "bare.log")) //nolint:gosec // its own temporary directory
	if err != nil {
		return err
	}
	if _, err := f.Write(make([]byte, baselineLogBytes)); err != nil {
		return err
	}
	if err := f.Sync(); err != nil {
		return err
	}

	s := &http.Server{
		Addr:              address,
		Handler:           &baselineServer{queues: map[*websocket.Conn]chan *websocket.PreparedMessage{}, logFile: f},
		ReadHeaderTimeout: 10 * time.Second,
	}

	return s.ListenAndServeTLS(filepath.Join(folder, "cert.pem"), filepath.Join(folder, "key.pem"))
}

// ServeHTTP implements http.Handler.
func (f *baselineServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !websocket.IsWebSocketUpgrade(r) {
		return // an empty response
	}

	up := websocket.Upgrader{ReadBufferSize: 4 << 10, WriteBufferSize: 4 << 10}
	ws, err := up.Upgrade(w, r, nil)
	if err != nil {
		return
	}

	out := make(chan *websocket.PreparedMessage, 512)
	ready, _ := websocket.NewPreparedMessage(websocket.TextMessage, []byte("ready"))
	out <- ready
	f.mu.Lock()
	f.queues[ws] = out
	f.mu.Unlock()

	go func() {
		for m := range out {
			if ws.WritePreparedMessage(m) != nil {
				return
			}
		}
	}()

	for {
		kind, data, err := ws.ReadMessage()
		if err != nil || f.broadcast(kind, data) != nil {
			break
		}
	}

	f.mu.Lock()
	delete(f.queues, ws)
	close(out)
	f.mu.Unlock()
	_ = ws.Close()
}

func (f *baselineServer) broadcast(kind int, data []byte) error {
	m, err := websocket.NewPreparedMessage(kind, data)
	if err != nil {
		return err
	}

	f.mu.Lock()
	defer f.mu.Unlock()

	if _, err := f.logFile.WriteAt(data, f.logOffset); err != nil {
		return err
	}

	f.logOffset = (f.logOffset + int64(len(data))) % (baselineLogBytes - 1<<16)
	if err := datasync(f.logFile); err != nil {
		return err
	}

	for _, out := range f.queues {
		out <- m
	}

	return nil
}
