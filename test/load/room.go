package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"phonghop/server/typeset"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
	"phonghop/test/harness"
)

// person is a signed-in user.
type person struct {
	id, token string
	clientID  string // client ID to reuse on reconnection; "" means a new one each time
}

// testRoom is a room with as many signed-in people as the benchmarks need. Its server is started by this program, or
// already runs at a given address.
type testRoom struct {
	id          string
	env         *harness.Env    // nil if this program did not start the server
	api         *harness.Client // signed in as the secretary
	keyPin      *keypin.Pin
	signInPIN   string // everybody's PIN
	secretary   person // a second session of the secretary, for raw requests
	people      []person
	client      *http.Client
	newDocument func() ([]byte, error) // returns the PDF to present
}

// These constants describe the meeting's only item and its documents. The first document is presented.
const (
	itemID          = "i-1"
	documentID      = "d-1"
	otherDocumentID = "d-2"
	pageCount       = 20
)

// newTestRoom signs in as the room's secretary, whose name is in PHONGHOP_SECRETARY.
func newTestRoom(ctx context.Context, env *harness.Env, room *harness.Client, secretaryPIN string) (*testRoom, error) {
	c := &testRoom{
		env:         env,
		api:         room,
		keyPin:      keypin.New(keypin.Fingerprint{}),
		signInPIN:   secretaryPIN,
		newDocument: blankPDF,
	}

	c.client = &http.Client{Transport: &http.Transport{TLSClientConfig: keypin.ClientConfig(c.keyPin), MaxIdleConnsPerHost: 4}}
	var info protocol.RoomInfo
	if err := room.Call(ctx, http.MethodGet, "/v1/room", nil, &info); err != nil {
		return nil, err
	}

	i := slices.IndexFunc(info.People, func(p roster.Person) bool { return p.Name == os.Getenv("PHONGHOP_SECRETARY") })
	if i < 0 {
		return nil, errors.New("PHONGHOP_SECRETARY is not the name of a person in the room")
	}

	c.id = info.Room
	id := string(info.People[i].ID)
	if err := room.SignIn(ctx, harness.Person{ID: id, PIN: secretaryPIN}); err != nil {
		return nil, err
	}

	var err error
	c.secretary, err = c.signIn(ctx, id)
	return c, err
}

func (c *testRoom) signIn(ctx context.Context, id string) (person, error) {
	var s protocol.Session
	in := protocol.SignInRequest{Person: id, PIN: c.signInPIN, Device: protocol.Device{ID: "device-of-" + id}}
	err := c.api.Call(ctx, http.MethodPost, "/v1/sessions", in, &s)
	return person{id: id, token: s.Token}, err
}

// ensurePeople creates and signs in people until there are count of them.
func (c *testRoom) ensurePeople(ctx context.Context, count int) error {
	first := len(c.people)
	if first >= count {
		return nil
	}

	c.people = append(c.people, make([]person, count-first)...)
	return forEachParallel(count-first, func(i int) error {
		id := fmt.Sprintf("load-%d-%s", first+i, c.id) // IDs must be unique across the rooms of an installation
		in := protocol.CreatePersonRequest{PIN: c.signInPIN, Person: roster.Person{
			ID:    roster.PersonID(id),
			Kind:  roster.KindPerson,
			Name:  "Đại biểu " + strconv.Itoa(first+i),
			Order: first + i + 1,
		}}
		if err := c.api.Call(ctx, http.MethodPost, "/v1/people", in, nil); err != nil {
			return err
		}

		p, err := c.signIn(ctx, id)
		c.people[first+i] = p
		return err
	})
}

// forEachParallel calls do for 0 to count-1 on four goroutines and returns the first error.
func forEachParallel(count int, do func(i int) error) error {
	next := make(chan int)
	var failed error
	var once sync.Once
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() {
			for i := range next {
				if err := do(i); err != nil {
					once.Do(func() { failed = err })
				}
			}
		})
	}

	for i := range count {
		next <- i
	}

	close(next)
	all.Wait()
	return failed
}

// createMeeting creates and opens a meeting whose participants are the room's first people; count says how many. The
// first participant is the chair. Every participant may annotate.
func (c *testRoom) createMeeting(ctx context.Context, count int) (string, error) {
	if err := c.ensurePeople(ctx, count); err != nil {
		return "", err
	}

	id := "m-" + uuid.NewString()
	if err := c.api.SendCommand(ctx, id, meeting.Create{Description: meeting.Description{Title: "Phiên họp đông người"}}); err != nil {
		return "", err
	}

	members := make([]meeting.PersonID, count)
	err := forEachParallel(count, func(i int) error {
		members[i] = meeting.PersonID(c.people[i].id)
		p := meeting.Participant{Person: members[i], Member: true}
		if i == 0 {
			p.Roles = []meeting.Role{meeting.Chair}
		}
		return c.api.SendCommand(ctx, id, meeting.SetParticipant{Participant: p})
	})
	if err != nil {
		return "", err
	}

	hash, err := c.uploadNewDocument(ctx)
	if err != nil {
		return "", err
	}

	err = c.api.SendCommands(ctx, id,
		meeting.AddItem{ID: itemID, Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Nội dung trình phiên họp"}},
		meeting.AttachDocument{Item: itemID, Document: documentID, Title: "Tờ trình", Hash: hash, Name: "a.pdf"},
		meeting.AttachDocument{Item: itemID, Document: otherDocumentID, Title: "Dự thảo", Hash: hash, Name: "b.pdf"},
		meeting.Publish{},
		meeting.RecordPresence{People: members, As: attendance.Present},
	)
	if err != nil {
		return "", err
	}

	return id, c.doAsChair(
		ctx,
		id,
		meeting.OpenSitting{},
		meeting.SetItemState{Item: itemID, To: meeting.Running},
		meeting.OpenInk{Item: itemID},
	)
}

// doAsChair sends commands as the room's first person, who is the chair of the meeting.
func (c *testRoom) doAsChair(ctx context.Context, meetingID string, commands ...meeting.Command) error {
	d, err := c.connect(ctx, c.people[0], nil)
	if err != nil {
		return err
	}
	defer d.close()

	for _, cmd := range commands {
		if _, err := d.sendAndWait(protocol.MeetingStream(meetingID), cmd); err != nil {
			return err
		}
	}

	return nil
}

func blankPDF() ([]byte, error) {
	d := typeset.New(typeset.Options{Title: "Tờ trình"})
	for range pageCount - 1 {
		d.NewPage()
	}
	var file bytes.Buffer
	err := d.Write(&file)
	return file.Bytes(), err
}

func (c *testRoom) uploadNewDocument(ctx context.Context) (string, error) {
	file, err := c.newDocument()
	if err != nil {
		return "", err
	}

	var up protocol.UploadResponse
	answer, err := c.request(ctx, c.client, c.secretary, http.MethodPost, "/v1/documents?name=a.pdf", bytes.NewReader(file))
	if err == nil {
		err = json.Unmarshal(answer, &up)
	}

	return up.Hash, err
}

// request sends one HTTP request and returns the response body.
func (c *testRoom) request(ctx context.Context, httpClient *http.Client, user person, method, path string, body io.Reader) ([]byte, error) {
	r, err := http.NewRequestWithContext(ctx, method, c.api.Address.URL()+path, body)
	if err != nil {
		return nil, err
	}

	r.Header.Set("Authorization", "Bearer "+user.token)
	resp, err := httpClient.Do(r)
	if err != nil {
		return nil, err
	}
	defer func() { _ = resp.Body.Close() }()

	answer, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s %s: %s: %.200s", method, path, resp.Status, answer)
	}

	return answer, err
}

// metrics maps the name of each metric in the response of GET /metrics to its value.
type metrics map[string]float64

// Names of the server's Prometheus metrics that the benchmarks read.
const (
	metricMemory     = "process_resident_memory_bytes"
	metricHeap       = "go_memstats_heap_inuse_bytes"
	metricCPU        = "process_cpu_seconds_total"
	metricGoroutines = "go_goroutines"
	metricOpenFiles  = "process_open_fds"
)

func (c *testRoom) fetchMetrics(ctx context.Context) (metrics, error) {
	text, err := c.request(ctx, c.client, c.secretary, http.MethodGet, "/metrics", nil)
	if err != nil {
		return nil, fmt.Errorf("read metrics (only available from a server on this machine): %w", err)
	}
	return parseMetrics(string(text)), nil
}

// parseMetrics parses the Prometheus text format. Callers use only metrics without labels.
func parseMetrics(text string) metrics {
	out := metrics{}
	for line := range strings.Lines(text) {
		name, value, ok := strings.Cut(strings.TrimSpace(line), " ")
		if v, err := strconv.ParseFloat(value, 64); ok && err == nil {
			out[name] = v
		}
	}
	return out
}

// waitForIdle sleeps briefly, so that background work can finish.
func waitForIdle() { time.Sleep(500 * time.Millisecond) }
