package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/server/internal/app/demodata"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// BenchmarkFirstPage measures the time from the upload of a 300-page file until a second device has the first page at
// 1,600 px. The second device learns of the upload over its WebSocket. For comparison, a baseline sends the same file
// over plain HTTP and only writes it to disk.
func BenchmarkFirstPage(b *testing.B) {
	file := largeSampleDocument(b)
	dir := filepath.Join(b.TempDir(), "data")
	p := startServer(b, dir, "--room", "R", "--secretary", firstSecretary, "--pin", firstPIN)
	secretary := p.signIn(firstSecretaryID, firstPIN)
	other := p.signIn(firstSecretaryID, firstPIN)
	mustSubmitCommand(b, secretary, "a", meeting.Create{Description: meeting.Description{Title: "Họp"}})
	mustSubmitCommand(b, secretary, "b", meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	events := subscribe(b, p, other, protocol.ItemStream("m", "i"))
	plain := newBaselineServer(b)
	var all, bare []time.Duration
	b.ResetTimer()

	for n := range b.N {
		data := fmt.Appendf(slices.Clone(file), "\n%% copy %d\n", n)
		began := time.Now()
		var up protocol.UploadResponse

		status, err := secretary.send("POST", "/v1/documents?name=a.pdf", "application/pdf", bytes.NewReader(data), &up)
		if status != http.StatusCreated {
			b.Fatal(status, err)
		}

		mustSubmitCommand(b, secretary, fmt.Sprintf("d%d", n), meeting.AttachDocument{
			Item:     "i",
			Document: meeting.DocumentID(fmt.Sprintf("d%d", n)),
			Title:    "T",
			Hash:     up.Hash,
			Name:     up.Name,
		})

		waitForMessage(b, events, up.Hash)
		path := "/v1/meetings/m/items/i/documents/" + up.Hash + "/pages/1?width=1600"
		if status, err := other.send("GET", path, "application/json", nil, nil); status != http.StatusOK {
			b.Fatal(status, err)
		}

		all = append(all, time.Since(began))
		began = time.Now()
		plain.upload(b, data)
		bare = append(bare, time.Since(began))
		b.StopTimer()
		mustSubmitCommand(b, secretary, fmt.Sprintf("r%d", n), meeting.RemoveDocument{
			Item:     "i",
			Document: meeting.DocumentID(fmt.Sprintf("d%d", n)),
		})
		b.StartTimer()
	}

	b.StopTimer()
	slices.Sort(all)
	slices.Sort(bare)
	b.ReportMetric(float64(all[len(all)/2].Milliseconds()), "first-page-p50-ms")
	b.ReportMetric(float64(bare[len(bare)/2].Milliseconds()), "bare-upload-p50-ms")
	b.ReportMetric(all[len(all)/2].Seconds()/bare[len(bare)/2].Seconds(), "first-page/bare-upload")
}

func waitForMessage(b *testing.B, messages <-chan string, text string) {
	b.Helper()
	for m := range messages {
		if strings.Contains(m, text) {
			return
		}
	}
	b.Fatal("the socket was closed")
}

func mustSubmitCommand(b testing.TB, client *apiClient, id string, c meeting.Command) {
	b.Helper()
	if _, status, err := client.runCommand(id, c); status != http.StatusOK {
		b.Fatal(c.Kind(), status, err)
	}
}

// largeSampleDocument returns the 300-page sample document.
func largeSampleDocument(b *testing.B) []byte {
	b.Helper()
	for _, d := range demodata.Documents() {
		if d.Key == demodata.ProjectListDocumentID {
			var out bytes.Buffer
			if err := d.WritePDF(&out); err != nil {
				b.Fatal(err)
			}
			return out.Bytes()
		}
	}

	b.Fatal("the sample has no 300-page document")
	return nil
}

// subscribe opens a WebSocket, subscribes to the given event stream and returns the messages that the socket receives.
func subscribe(b *testing.B, p *process, client *apiClient, stream string) <-chan string {
	b.Helper()
	want, err := keypin.Parse(p.fingerprint)
	if err != nil {
		b.Fatal(err)
	}

	d := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(keypin.New(want))}
	ws, resp, err := d.Dial("wss"+p.url[5:]+"/v1/socket", http.Header{"Authorization": {"Bearer " + client.token}})
	if err != nil {
		b.Fatal(err)
	}

	_ = resp.Body.Close()
	b.Cleanup(func() { _ = ws.Close() })

	err = ws.WriteJSON(protocol.Message{
		Type:            protocol.TypeHello,
		Version:         protocol.Version,
		ClientID:        "other",
		StreamPositions: []protocol.Position{{Stream: stream}},
	})
	if err != nil {
		b.Fatal(err)
	}

	out := make(chan string, 1000)
	go func() {
		defer close(out)
		for {
			_, data, err := ws.ReadMessage()
			if err != nil {
				return
			}
			out <- string(data)
		}
	}()

	return out
}

// diskWriteBaselineServer only writes request bodies to disk.
type diskWriteBaselineServer struct{ url string }

func newBaselineServer(b *testing.B) *diskWriteBaselineServer {
	b.Helper()
	var lc net.ListenConfig

	l, err := lc.Listen(context.Background(), "tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}

	dir := b.TempDir()
	s := &http.Server{ReadHeaderTimeout: 10 * time.Second, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		f, err := os.Create(filepath.Join(dir, "file")) //nolint:gosec // in a temporary directory
		if err == nil {
			_, err = io.Copy(f, r.Body)
			err = errors.Join(err, f.Sync(), f.Close())
		}
		if err != nil {
			w.WriteHeader(http.StatusInternalServerError)
		}
	})}

	go func() {
		if err := s.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			b.Error(err)
		}
	}()

	b.Cleanup(func() { _ = s.Close() })
	return &diskWriteBaselineServer{"http://" + l.Addr().String()}
}

func (p *diskWriteBaselineServer) upload(b *testing.B, data []byte) {
	b.Helper()
	req, err := http.NewRequestWithContext(context.Background(), http.MethodPost, p.url, bytes.NewReader(data))
	if err != nil {
		b.Fatal(err)
	}

	resp, err := http.DefaultClient.Do(req)
	if err != nil || resp.StatusCode != http.StatusOK {
		b.Fatal(err)
	}

	_ = resp.Body.Close()
}
