package web_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/engine"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// stalledConnection is a request body and a response writer that block at their first use, until the request is cancelled.
type stalledConnection struct {
	*httptest.ResponseRecorder
	cancelled <-chan struct{}
	onStall   func()
}

func (c stalledConnection) Read(p []byte) (int, error) { return c.Write(p) }

func (c stalledConnection) Write([]byte) (int, error) {
	c.onStall()
	<-c.cancelled
	return 0, io.ErrUnexpectedEOF
}

// stall starts a request, and returns when the server waits for its body or sends its response. It ends with ctx.
func (d *testDevice) stall(ctx context.Context, requests *sync.WaitGroup, method, path string) {
	d.t.Helper()
	stalled := make(chan struct{})
	c := stalledConnection{httptest.NewRecorder(), ctx.Done(), sync.OnceFunc(func() { close(stalled) })}
	r := httptest.NewRequestWithContext(ctx, method, d.room.URL+path, map[string]io.Reader{"POST": c}[method])
	r.Header.Set("Content-Type", "application/json")
	if d.token != "" {
		r.Header.Set("Authorization", "Bearer "+d.token)
	}

	requests.Go(func() {
		defer func() { _ = recover() }() // an export ends with http.ErrAbortHandler
		d.room.Handler().ServeHTTP(c, r)
	})

	select {
	case <-stalled:
	case <-time.After(time.Minute):
		d.t.Fatalf("%s %s waits for another stalled request", method, path)
	}

	if c.Code != http.StatusOK {
		d.t.Fatalf("%s %s: status %d", method, path, c.Code)
	}
}

// stallFixture is a meeting whose chair has a bad connection.
type stallFixture struct {
	secretary, chair *testDevice
	documentPath     string
	uploadCount      int
}

func newStallFixture(t testing.TB) *stallFixture {
	r := servertest.New(t)
	secretary, hash, _ := prepareMeeting(t, r)
	f := &stallFixture{
		secretary:    secretary,
		chair:        newSignedInDevice(t, r, servertest.Chair),
		documentPath: "/v1/meetings/" + testMeetingID + "/items/open/documents/" + hash,
	}

	f.chair.fillShelf(meeting.PrivateShelfID(servertest.Chair), meeting.ForPrivateLibrary, "diary")
	return f
}

// stallEveryTransfer stalls the chair's transfers of every kind, and anonymous ballots, until stop is called.
func (f *stallFixture) stallEveryTransfer(t testing.TB, ballots int) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	var requests sync.WaitGroup
	stop = func() {
		cancel()
		requests.Wait()
	}
	t.Cleanup(stop)

	data := protocol.ExportRequest{Kind: protocol.ExportData, Meeting: testMeetingID}
	for _, path := range []string{
		f.chair.createExport(packRequest) + "/file", f.chair.createExport(data) + "/file", f.chair.createExport(data) + "/file",
		f.documentPath, f.documentPath + "/annotated?layer=shared", f.documentPath + "/pages/1?width=200",
		protocol.GetNoteSummary.At(testMeetingID).Path, protocol.GetOfficialDraft.At(testMeetingID, "invitation.pdf").Path,
	} {
		f.chair.stall(ctx, &requests, "GET", path)
	}

	for range admission.MaxTickets {
		f.chair.stall(ctx, &requests, "POST", "/v1/documents?name=a.pdf")
	}

	f.chair.stall(ctx, &requests, "POST", f.documentPath+"/annotated")
	anonymous := newSignedInDevice(t, f.chair.room, "")
	for range ballots {
		anonymous.stall(ctx, &requests, "POST", protocol.CastSecretBallot.At().Path)
	}

	return stop
}

func (f *stallFixture) upload() {
	f.uploadCount++
	f.secretary.upload("moi.pdf", servertest.PDF(fmt.Sprint(f.uploadCount, strings.Repeat(" ", 1000)), 1))
}

func TestStalledClientDelaysNobody(t *testing.T) { // [H80]
	f := newStallFixture(t)
	stop := f.stallEveryTransfer(t, 4096) // as many as the server checks at a time
	f.upload()

	for _, kind := range []protocol.ExportKind{protocol.ExportPack, protocol.ExportForms, protocol.ExportData} {
		f.secretary.export(protocol.ExportRequest{Kind: kind, Meeting: testMeetingID})
	}

	for _, path := range []string{
		f.documentPath + "/annotated?layer=shared",
		protocol.GetOfficialDraft.At(testMeetingID, "invitation.pdf").Path,
	} {
		if status := f.secretary.callJSON("GET", path, nil, nil); status != http.StatusOK {
			t.Errorf("%s: %d", path, status)
		}
	}

	newSignedInDevice(t, f.chair.room, "").expectError(
		"POST",
		protocol.CastSecretBallot.At().Path,
		protocol.SecretBallot{},
		400,
		protocol.CodeInvalid,
	)

	f.chair.expectError("POST", "/v1/documents?name=a.pdf", "one too many", 503, protocol.CodeUnavailable)
	stop()
	f.chair.upload("a.pdf", servertest.PDF("later", 1))
}

// BenchmarkStalledClient prints the secretary's median times beside a stalled client, as ratios to those on an idle server.
func BenchmarkStalledClient(b *testing.B) {
	f := newStallFixture(b)
	for name, work := range map[string]func(){"upload": f.upload, "export": func() { f.secretary.export(packRequest) }} {
		b.Run(name, func(b *testing.B) {
			timesByStall := map[bool][]time.Duration{}
			for b.Loop() {
				for _, isStalled := range []bool{false, true} {
					stop := func() {}
					if isStalled {
						stop = f.stallEveryTransfer(b, 1)
					}
					for range 5 {
						start := time.Now()
						work()
						timesByStall[isStalled] = append(timesByStall[isStalled], time.Since(start))
					}
					stop()
				}
			}

			median := func(times []time.Duration) float64 {
				return slices.Sorted(slices.Values(times))[len(times)/2].Seconds()
			}
			b.ReportMetric(median(timesByStall[true])/median(timesByStall[false]), "stalled/idle")
		})
	}
}

func TestSecretaryHasAnUploadQuota(t *testing.T) { // [H81]
	secretary, _, _ := prepareMeeting(t, servertest.New(t))
	r := httptest.NewRequestWithContext(t.Context(), "POST", secretary.room.URL+"/v1/documents?name=a.pdf", http.NoBody)
	response := httptest.NewRecorder()
	r.Header.Set("Authorization", "Bearer "+secretary.token)
	r.ContentLength = 20_000_000_000 // too much only together with the meeting's files
	secretary.room.Handler().ServeHTTP(response, r)
	wantTexts(t, response.Body.String(), protocol.CodeUploadLimit)
}

func TestImportsCountTowardsTheUploadQuota(t *testing.T) { // [H22d] [H81]
	f := newStallFixture(t)
	delegate := newSignedInDevice(t, f.chair.room, servertest.Delegate)
	r := httptest.NewRequestWithContext(t.Context(), "POST", delegate.room.URL+f.documentPath+"/annotated", http.NoBody)
	response := httptest.NewRecorder()
	r.Header.Set("Authorization", "Bearer "+delegate.token)
	r.ContentLength = meeting.MaxPrivateShelfBytes + 1
	delegate.room.Handler().ServeHTTP(response, r)
	wantTexts(t, response.Body.String(), protocol.CodeUploadLimit)
}

func TestDownloadThatTheClientBreaksOffHasNoErrorCode(t *testing.T) { // [X2]
	f := newStallFixture(t)
	ctx, cancel := context.WithCancel(t.Context())
	var requests sync.WaitGroup
	path := f.chair.createExport(packRequest)
	f.chair.stall(ctx, &requests, "GET", path+"/file")
	cancel()
	requests.Wait()
	var status protocol.ExportStatus
	f.chair.callJSON("GET", path, nil, &status)
	if status.State != protocol.ExportFailed || status.Code != "" {
		t.Errorf("got %+v", status)
	}
}

func TestSocketTicketsOfOnePersonDisplaceOnlyTheirOwn(t *testing.T) { // [M2]
	f := newStallFixture(t)
	issue := func(d *testDevice) (out protocol.SocketTicket) {
		d.callJSON("POST", "/v1/socket-ticket", nil, &out)
		return out
	}
	secretarys := issue(f.secretary)
	chairsFirst := issue(f.chair)

	for range 50 {
		issue(f.chair)
	}

	if _, err := f.chair.tryDial("?ticket=" + chairsFirst.Ticket); err == nil {
		t.Error("the chair has more than 50 tickets")
	}
	if _, err := f.secretary.tryDial("?ticket=" + secretarys.Ticket); err != nil {
		t.Error(err)
	}
}

func TestUnitAdministratorCannotFillTheRoster(t *testing.T) { // [H82]
	r := servertest.New(t)
	actor := r.Services().Registry.Roster()
	count := 0

	addPerson := func(by roster.PersonID, positions int) error {
		count++
		c := roster.SetPerson{
			Person: roster.Person{
				ID:   roster.PersonID(fmt.Sprint("p", count)),
				Name: fmt.Sprintf("Lê Văn %c%c", 'A'+count/26, 'a'+count%26),
			},
		}

		for i := range positions {
			c.Positions = append(c.Positions, org.Position{Unit: "u", Title: fmt.Sprint(i, strings.Repeat("<", 190))})
		}

		return actor.Do(t.Context(), roster.Actor{Person: by}, c)
	}

	first := org.Change{
		Units:     []org.Unit{{ID: "u", Name: "Sở Nội vụ", Admins: []org.PersonID{servertest.Guest}}},
		Positions: []org.Position{{Person: servertest.Guest, Unit: "u", Title: "Chánh Văn phòng"}},
	}
	if err := actor.Do(t.Context(), roster.Actor{IsOwner: true}, roster.ChangeOrg{Change: first}); err != nil {
		t.Fatal(err)
	}
	if addPerson(servertest.Guest, org.MaxPositionsPerPerson+1) == nil {
		t.Error("one person's positions have no limit")
	}

	for _, by := range []roster.PersonID{servertest.Guest, servertest.Secretary} {
		accepted := -1
		err := error(nil)
		for ; err == nil; accepted++ {
			err = addPerson(by, org.MaxPositionsPerPerson)
		}
		snapshot, _ := actor.State().Snapshot()
		if err.Error() != "too_many: bytes" || accepted == 0 || len(snapshot) > protocol.MaxServerMessage {
			t.Errorf("%s: %v after %d changes, at %d bytes", by, err, accepted, len(snapshot))
		}
	}

	err := actor.Do(t.Context(), roster.Actor{Person: servertest.Guest}, roster.ChangeOrg{
		Change: org.Change{RemovedPositions: first.Positions},
	})
	if err != nil {
		t.Errorf("a change that shrinks the roster: %v", err)
	}
}

func TestMeetingStreamStaysWithinOneMessage(t *testing.T) { // [H82]
	secretary, _, _ := prepareMeeting(t, servertest.New(t))
	plan, _ := meeting.VoteTemplate(meeting.TemplateChoiceAmongProposals)
	plan.Question = "Chọn phương án nào?"

	plan.Poll.Options = nil
	for i := range poll.MaxOptions {
		plan.Poll.Options = append(plan.Poll.Options, poll.Option{Key: fmt.Sprint("o", i), Label: fmt.Sprint(i, strings.Repeat("<", 290))})
	}

	results := make(chan engine.CommandResult, 1)
	count := 0
	for code := ""; code == ""; code = (<-results).Code {
		count++
		id := fmt.Sprint("v", count)
		if err := secretary.room.Services().Registry.Submit(t.Context(), testMeetingID, engine.Command{
			Key:      engine.CommandKey{PersonID: servertest.Secretary, ClientID: "c", CommandID: id},
			Actor:    meeting.Actor{Person: servertest.Secretary},
			Payload:  meeting.PrepareVote{Item: "open", Vote: meeting.VoteID(id), Plan: plan},
			OnResult: func(r engine.CommandResult) { results <- r },
		}); err != nil {
			t.Fatal(err)
		}
	}

	secretary.runCommand(testMeetingID, meeting.RetitleDocument{Item: "open", Document: "d1", Title: "Báo cáo tháng"})
	m := secretary.connect(protocol.Position{Stream: protocol.ItemStream(testMeetingID, "open")}).readUntil(protocol.TypeStream)
	if size := len(m.Snapshot); size > protocol.MaxServerMessage || size < protocol.MaxServerMessage*3/4 {
		t.Errorf("the first refusal came after %d votes, at %d bytes", count, size)
	}
}
