package main

import (
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/gorilla/websocket"
)

// fanOut passes on whatever one says to all, once it is on the disk.
type fanOut struct {
	mu   sync.Mutex
	outs map[*websocket.Conn]chan *websocket.PreparedMessage
	disk *os.File
	at   int64
}

// room is how much of the file is written over and over: a log that has its
// place already costs the disk least.
const room = 1 << 20

// serveBare serves with the certificate of a folder.
func serveBare(address, folder string) error {
	f, err := os.Create(filepath.Join(folder, "bare.log")) //nolint:gosec // a folder of its own
	if err != nil {
		return err
	}
	if _, err := f.Write(make([]byte, room)); err != nil {
		return err
	}
	if err := f.Sync(); err != nil {
		return err
	}
	s := &http.Server{Addr: address, Handler: &fanOut{outs: map[*websocket.Conn]chan *websocket.PreparedMessage{}, disk: f}, ReadHeaderTimeout: 10 * time.Second}
	return s.ListenAndServeTLS(filepath.Join(folder, "cert.pem"), filepath.Join(folder, "key.pem"))
}

// ServeHTTP implements http.Handler.
func (f *fanOut) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !websocket.IsWebSocketUpgrade(r) {
		return // an answer with nothing in it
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
	f.outs[ws] = out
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
		if err != nil || f.tell(kind, data) != nil {
			break
		}
	}
	f.mu.Lock()
	delete(f.outs, ws)
	close(out)
	f.mu.Unlock()
	_ = ws.Close()
}

func (f *fanOut) tell(kind int, data []byte) error {
	m, err := websocket.NewPreparedMessage(kind, data)
	if err != nil {
		return err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if _, err := f.disk.WriteAt(data, f.at); err != nil {
		return err
	}
	f.at = (f.at + int64(len(data))) % (room - 1<<16)
	if err := datasync(f.disk); err != nil {
		return err
	}
	for _, out := range f.outs {
		out <- m
	}
	return nil
}
