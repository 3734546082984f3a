package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"phonghop/assets/paper"
	"phonghop/packaging/stage"
	"phonghop/shared/meeting"
	"phonghop/shared/pin"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// person is somebody who has signed in.
type person struct {
	id, token string
	client    string // of the device, where it comes back; "": each time another
}

// crowd is a room on a server, with as many people as the work needs. The
// server is one of its own, or whichever answers at an address.
type crowd struct {
	room   string       // its id
	house  *stage.House // nil where the server is somebody else's
	office *stage.Room  // as the room's secretary
	key    *pin.Pin
	secret string // everybody's PIN
	desk   person // the secretary once more, for files
	people []person
	client *http.Client
	paper  func() ([]byte, error) // the document that is presented
}

// The one item of a meeting, and the documents on it: the first is presented.
const (
	theItem       = "i-1"
	theDocument   = "d-1"
	otherDocument = "d-2"
	pages         = 20
)

// enter signs the room's secretary in.
func enter(ctx context.Context, house *stage.House, room *stage.Room, secret string) (*crowd, error) {
	c := &crowd{house: house, office: room, key: pin.New(pin.Fingerprint{}), secret: secret, paper: somePages}
	c.client = &http.Client{Transport: &http.Transport{TLSClientConfig: pin.ClientConfig(c.key), MaxIdleConnsPerHost: 4}}
	var info protocol.RoomInfo
	if err := room.Call(ctx, http.MethodGet, "/v1/room", nil, &info); err != nil {
		return nil, err
	}
	i := slices.IndexFunc(info.People, func(p roster.Person) bool { return p.Admin })
	if i < 0 {
		return nil, errors.New("the room has no secretary")
	}
	c.room = info.Room
	id := string(info.People[i].ID)
	if err := room.SignIn(ctx, stage.Person{ID: id, PIN: secret}); err != nil {
		return nil, err
	}
	var err error
	c.desk, err = c.signIn(ctx, id)
	return c, err
}

func (c *crowd) signIn(ctx context.Context, id string) (person, error) {
	var s protocol.Session
	in := protocol.SignInRequest{Person: id, PIN: c.secret, Device: protocol.Device{ID: "device-of-" + id}}
	err := c.office.Call(ctx, http.MethodPost, "/v1/sessions", in, &s)
	return person{id: id, token: s.Token}, err
}

// invite sees to it that there are so many people, signed in.
func (c *crowd) invite(ctx context.Context, count int) error {
	first := len(c.people)
	if first >= count {
		return nil
	}
	c.people = append(c.people, make([]person, count-first)...)
	return together(count-first, func(i int) error {
		id := fmt.Sprintf("load-%d-%s", first+i, c.room) // rooms of one installation have no id twice
		in := protocol.CreatePersonRequest{PIN: c.secret, Person: roster.Person{ID: roster.PersonID(id), Kind: roster.KindPerson, Name: "Đại biểu " + strconv.Itoa(first+i), Order: first + i + 1}}
		if err := c.office.Call(ctx, http.MethodPost, "/v1/people", in, nil); err != nil {
			return err
		}
		p, err := c.signIn(ctx, id)
		c.people[first+i] = p
		return err
	})
}

// together does something so many times, some of it at once, and gives what
// went wrong first.
func together(count int, do func(i int) error) error {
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

// meet makes a meeting of the first so many people, and brings it to where
// everybody may write and the first presents.
func (c *crowd) meet(ctx context.Context, count int) (string, error) {
	if err := c.invite(ctx, count); err != nil {
		return "", err
	}
	id := "m-" + uuid.NewString()
	if err := c.office.Do(ctx, id, meeting.Create{Description: meeting.Description{Title: "Phiên họp đông người"}}); err != nil {
		return "", err
	}
	err := together(count, func(i int) error {
		p := meeting.Participant{Person: meeting.PersonID(c.people[i].id), Member: true}
		if i == 0 {
			p.Roles = []meeting.Role{meeting.Chair}
		}
		return c.office.Do(ctx, id, meeting.SetParticipant{Participant: p})
	})
	if err != nil {
		return "", err
	}
	hash, err := c.upload(ctx)
	if err != nil {
		return "", err
	}
	err = c.office.DoAll(ctx, id,
		meeting.AddItem{ID: theItem, Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Nội dung trình phiên họp"}},
		meeting.AttachDocument{Item: theItem, Document: theDocument, Title: "Tờ trình", Hash: hash, Name: "a.pdf"},
		meeting.AttachDocument{Item: theItem, Document: otherDocument, Title: "Dự thảo", Hash: hash, Name: "b.pdf"},
		meeting.Publish{},
	)
	if err != nil {
		return "", err
	}
	return id, c.chair(ctx, id, meeting.OpenSitting{}, meeting.SetItemState{Item: theItem, To: meeting.Running}, meeting.OpenInk{Item: theItem})
}

// chair gives commands as the first person.
func (c *crowd) chair(ctx context.Context, id string, all ...meeting.Command) error {
	d, err := c.connect(ctx, c.people[0], nil)
	if err != nil {
		return err
	}
	defer d.close()
	for _, cmd := range all {
		if _, err := d.do(protocol.MeetingStream(id), cmd); err != nil {
			return err
		}
	}
	return nil
}

func somePages() ([]byte, error) {
	d := paper.New(paper.Options{Title: "Tờ trình"})
	for range pages - 1 {
		d.NewPage()
	}
	var file bytes.Buffer
	err := d.Write(&file)
	return file.Bytes(), err
}

func (c *crowd) upload(ctx context.Context) (string, error) {
	file, err := c.paper()
	if err != nil {
		return "", err
	}
	var up protocol.UploadResponse
	answer, err := c.ask(ctx, c.client, c.desk, http.MethodPost, "/v1/documents?name=a.pdf", bytes.NewReader(file))
	if err == nil {
		err = json.Unmarshal(answer, &up)
	}
	return up.Hash, err
}

// ask makes one request and gives its answer.
func (c *crowd) ask(ctx context.Context, web *http.Client, by person, method, path string, body io.Reader) ([]byte, error) {
	r, err := http.NewRequestWithContext(ctx, method, c.office.At.URL()+path, body)
	if err != nil {
		return nil, err
	}
	r.Header.Set("Authorization", "Bearer "+by.token)
	resp, err := web.Do(r)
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

// figures are what a server tells of itself, by the names in GET /metrics.
type figures map[string]float64

// The figures that are used.
const (
	memory     = "process_resident_memory_bytes"
	heap       = "go_memstats_heap_inuse_bytes"
	processor  = "process_cpu_seconds_total"
	goroutines = "go_goroutines"
	files      = "process_open_fds"
)

func (c *crowd) figures(ctx context.Context) (figures, error) {
	text, err := c.ask(ctx, c.client, c.desk, http.MethodGet, "/metrics", nil)
	if err != nil {
		return nil, fmt.Errorf("only a server on this machine tells of itself: %w", err)
	}
	return readFigures(string(text)), nil
}

// readFigures reads the figures without labels.
func readFigures(text string) figures {
	out := figures{}
	for line := range strings.Lines(text) {
		name, value, ok := strings.Cut(strings.TrimSpace(line), " ")
		if v, err := strconv.ParseFloat(value, 64); ok && err == nil {
			out[name] = v
		}
	}
	return out
}

// settled waits a moment, so that what was just done is over.
func settled() { time.Sleep(500 * time.Millisecond) }
