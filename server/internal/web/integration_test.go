package web_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	api "phonghop/server/internal/web/integration"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// otherSystem is a service account, which calls the API for other systems.
type otherSystem struct{ *testDevice }

// newOtherSystem creates a service account with a key. Without scopes, it has all.
func newOtherSystem(admin *testDevice, id string, scopes ...protocol.Scope) otherSystem {
	admin.t.Helper()
	if len(scopes) == 0 {
		scopes = protocol.Scopes()
	}
	admin.manage("PUT", "/v1/service-accounts/"+id, protocol.ServiceAccountSettings{Name: "Hệ thống " + id, Scopes: scopes})
	return withAPIKey(admin, admin.manage("POST", "/v1/service-accounts/"+id+"/keys", nil).Secret)
}

func withAPIKey(admin *testDevice, key string) otherSystem {
	d := newSignedInDevice(admin.t, admin.room, "")
	d.token = key
	return otherSystem{d}
}

// manage calls a route that manages service accounts or webhooks.
func (d *testDevice) manage(method, path string, body any) (out protocol.Integrations) {
	d.t.Helper()
	if status := d.callJSON(method, path, body, &out); status != http.StatusOK {
		d.t.Fatalf("%s %s: status %d", method, path, status)
	}
	return out
}

// apiResponse is a response of the API for other systems. Depending on the status, one of the pointers is set.
type apiResponse[T any] struct {
	status      int
	body        []byte
	ok, created *T
	problem     *protocol.Problem
}

func callAPI[T any](s otherSystem, method, path string, body []byte, header map[string]string) (out apiResponse[T]) {
	s.t.Helper()
	resp := s.do(method, "/api/v1"+path, bytes.NewReader(body), header)
	defer func() { _ = resp.Body.Close() }()

	out.status = resp.StatusCode
	target := cmp.Or(map[int]any{http.StatusOK: &out.ok, http.StatusCreated: &out.created}[out.status], any(&out.problem))

	var err error
	if out.body, err = io.ReadAll(resp.Body); err != nil || json.Unmarshal(out.body, target) != nil {
		s.t.Fatalf("%s %s: %d %s, %v", method, path, out.status, out.body, err)
	}

	return out
}

func getAPI[T any](s otherSystem, path string) apiResponse[T] {
	return callAPI[T](s, "GET", path, nil, nil)
}

func wantProblem(t *testing.T, got *protocol.Problem, code, what string) {
	t.Helper()
	if got == nil || got.Code != code || (what != "" && got.What != what) {
		t.Errorf("got the error %+v, want %s (%s)", got, code, what)
	}
}

func (s otherSystem) create(key string, m api.NewMeeting) apiResponse[api.MeetingDetail] {
	body, _ := json.Marshal(m)
	return s.createFromJSON(key, body)
}

func (s otherSystem) createFromJSON(key string, body []byte) apiResponse[api.MeetingDetail] {
	return callAPI[api.MeetingDetail](s, "POST", "/meetings", body, map[string]string{"Idempotency-Key": key})
}

func (s otherSystem) put(meetingID, item string, file []byte) apiResponse[api.UploadResult] {
	query := url.Values{"name": {"tờ trình.pdf"}, "title": {"Tờ trình số 12"}}
	path := "/meetings/" + meetingID + "/items/" + item + "/documents/vb-12?" + query.Encode()
	return callAPI[api.UploadResult](s, "PUT", path, file, map[string]string{"Content-Type": "application/octet-stream"})
}

// meetingIDs returns the IDs on all pages of a meeting list.
func (s otherSystem) meetingIDs(query string) string {
	s.t.Helper()
	var ids []string
	for cursor := ""; ; {
		var page api.MeetingPage
		status := s.callJSON("GET", "/api/v1/meetings?limit=2&cursor="+cursor+"&"+query, nil, &page)
		if status != http.StatusOK || len(page.Meetings) > 2 {
			s.t.Fatalf("%s: status %d, %d meetings", query, status, len(page.Meetings))
		}

		for _, m := range page.Meetings {
			ids = append(ids, m.ID)
		}

		if page.NextCursor == "" {
			return strings.Join(ids, " ")
		}

		cursor = page.NextCursor
	}
}

func sampleNewMeeting() api.NewMeeting {
	return api.NewMeeting{
		Title:    "Phiên họp tháng 11",
		StartsAt: time.Date(2040, 11, 23, 8, 0, 0, 0, time.FixedZone("", 7*3600)),
		Participants: []api.NewParticipant{
			{Person: servertest.Chair, Role: "chair", Member: true, Chairman: true},
			{Person: servertest.Delegate, Member: true}, {Person: servertest.Guest, Role: "guest"}},
		Agenda: []api.NewAgendaItem{
			{ID: "budget", Title: "Dự toán", Reporter: servertest.Delegate},
			{ID: "annex", Parent: "budget", Title: "Phân bổ"},
		},
	}
}

func TestOtherSystemPreparesAMeeting(t *testing.T) { // [I7] [I8] [I9]
	r := servertest.New(t)
	secretary := newSignedInDevice(t, r, servertest.Secretary)
	s := newOtherSystem(secretary, "a")
	other := newOtherSystem(secretary, "b")
	created := s.create("lịch/11", sampleNewMeeting())

	m := created.created
	if m == nil ||
		m.Status != "draft" ||
		len(m.Participants) != 4 ||
		m.Participants[3].Roles[0] != "guest" ||
		len(m.Agenda) != 2 ||
		m.Agenda[1].Parent != "budget" {
		t.Fatalf("created: %s", created.body)
	}

	first := servertest.PDF("first", 2)
	second := servertest.PDF("second", 3)
	for i, step := range []struct {
		file            []byte
		status, version int
	}{{first, 201, 1}, {first, 200, 1}, {second, 201, 2}, {first, 200, 2}} { // the last is a late retry
		got := s.put(m.ID, "budget", step.file)
		if got.status != step.status || !strings.Contains(string(got.body), fmt.Sprintf(`"version":%d`, step.version)) {
			t.Errorf("upload %d: %d %s", i, got.status, got.body)
		}
	}

	wantProblem(t, s.put(m.ID, "budget", []byte("not a document")).problem, "pdf_not_pdf", "")
	wantProblem(t, s.put(m.ID, "missing", first).problem, protocol.CodeNotFound, "item")
	wantProblem(t, other.put(m.ID, "budget", first).problem, protocol.CodeNotFound, "meeting")
	if own, foreign := s.meetingIDs(""), other.meetingIDs(""); own != m.ID || foreign != "" {
		t.Errorf("its creator lists the draft as %q, another account as %q", own, foreign)
	}

	secretary.runCommand(m.ID, meeting.ChangeItem{
		ID:      "annex",
		Type:    meeting.ItemReport,
		Details: meeting.ItemDetails{Title: "Phân bổ chi tiết"},
	})

	secretary.runCommand(m.ID, meeting.Publish{})
	r.Stop()
	r.Start()

	again := s.create("lịch/11", sampleNewMeeting())
	if again.ok == nil || again.ok.ID != m.ID || again.ok.Agenda[1].Title != "Phân bổ chi tiết" {
		t.Errorf("repeated after a restart: %d %s", again.status, again.body)
	}

	wantProblem(t, s.create("lịch/11", api.NewMeeting{Title: m.Title}).problem, protocol.CodeIdempotencyConflict, "")
	if same := other.create("lịch/11", sampleNewMeeting()).created; same == nil || same.ID == m.ID {
		t.Error("two accounts share an idempotency key")
	}

	d := getAPI[api.DocumentList](other, "/meetings/"+m.ID+"/documents").ok.Documents[0]
	if file := other.fetchBody(d.File.Path); d.Title != "Tờ trình số 12" || d.File.Pages != 3 || file != string(second) {
		t.Errorf("document %+v, %d bytes downloaded", d, len(file))
	}

	path := "/v1/meetings/" + m.ID + "/items/budget/documents/" + d.File.SHA256
	if status := newSignedInDevice(t, r, servertest.Delegate).callJSON("GET", path, nil, nil); status != http.StatusOK {
		t.Errorf("a delegate opens the document: status %d", status)
	}
}

func TestInvalidNewMeetingCreatesNothing(t *testing.T) { // [I8]
	r := servertest.New(t)
	s := newOtherSystem(newSignedInDevice(t, r, servertest.Secretary), "a")
	for body, what := range map[string]string{
		`{"title":" "}`: "title", `{"title":7}`: "title", `[]`: "body", `{"title":"a","starts_at":"23/11/2026"}`: "body",
		`{"title":"a","starts_at":"2040-01-02T00:00:00Z","ends_at":"2040-01-01T00:00:00Z"}`:      "starts_at, ends_at",
		`{"title":"a","host_unit":"nowhere"}`:                                                    "host_unit",
		`{"title":"a","participants":[{"person":"nobody"}]}`:                                     "participants[0].person",
		`{"title":"a","participants":[{"person":"screen"}]}`:                                     "participants[0].person",
		`{"title":"a","participants":[{"person":"chair"},{"person":"chair"}]}`:                   "participants[1].person",
		`{"title":"a","participants":[{"person":"chair","role":"projector"}]}`:                   "participants[0].role",
		`{"title":"a","participants":[{"person":"chair","chairman":true}]}`:                      "participants[0].chairman",
		`{"title":"a","agenda":[{"id":"1","title":"a"},{"id":"1","title":"a"}]}`:                 "agenda[1].id",
		`{"title":"a","agenda":[{"id":"1","title":"a"},{"id":"2","title":"b","kind":"party"}]}`:  "agenda[1].kind",
		`{"title":"a","agenda":[{"id":"1","title":"a"},{"id":"2","title":"b","parent":"none"}]}`: "agenda[1].parent",
		`{"title":"a","agenda":[{"id":"1","title":"a","restricted":true}]}`:                      "restricted",
	} {
		got := s.createFromJSON("k", []byte(body))
		wantProblem(t, got.problem, protocol.CodeInvalid, what)
	}

	wantProblem(t, s.create("", sampleNewMeeting()).problem, protocol.CodeInvalid, "Idempotency-Key")
	left := r.Services().Registry.Catalog().Meetings(servertest.Secretary)
	if len(left) > 0 || s.create("k", sampleNewMeeting()).created == nil {
		t.Errorf("refused requests left %v, or used up their key", left)
	}
}

func TestRepeatedRequestCompletesInterruptedMeeting(t *testing.T) { // [I8]
	r := servertest.New(t)
	s := newOtherSystem(newSignedInDevice(t, r, servertest.Secretary), "a")
	for commits := range 6 { // the meeting, three participants and two items
		key := fmt.Sprint(commits)
		for range commits {
			r.EventLog().FailNext(nil)
		}
		r.EventLog().FailNext(engine.ErrStorageFull)
		wantProblem(t, s.create(key, sampleNewMeeting()).problem, protocol.CodeStorageFull, "")
		got := s.create(key, sampleNewMeeting())
		if got.created == nil || len(got.created.Participants) != 4 || len(got.created.Agenda) != 2 {
			t.Errorf("interrupted after %d commits: %s", commits, got.body)
		}
	}

	if got := strings.Fields(s.meetingIDs("")); len(got) != 6 {
		t.Errorf("meetings: %v", got)
	}
}

func TestNewMeetingStartsFromABody(t *testing.T) { // [I8]
	r := servertest.New(t)
	change := org.Change{
		Units: []org.Unit{{ID: "office", Name: "Văn phòng"}},
		Bodies: []org.Body{
			{ID: "committee", Name: "UBND xã", Unit: "office", Members: []org.Membership{{Person: servertest.Chair, Role: org.Chairman}}},
		},
	}

	err := r.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, r.Services().Registry.Catalog().NewOrgChange(change))
	if err != nil {
		t.Fatal(err)
	}

	s := newOtherSystem(newSignedInDevice(t, r, servertest.Secretary), "a")
	s.create("other", sampleNewMeeting())
	got := s.create("1", api.NewMeeting{
		Title:  "Họp",
		Body:   "committee",
		Agenda: []api.NewAgendaItem{{ID: "1", Title: "Báo cáo", Reporter: servertest.Chair}},
	})

	m := got.created
	if m == nil ||
		m.HostUnit != "office" ||
		len(m.Participants) != 2 ||
		!m.Participants[0].Member ||
		s.meetingIDs("body=committee") != m.ID {
		t.Errorf("created: %s", got.body)
	}
}

func TestWritesNeedTheOwnersPermissions(t *testing.T) { // [I7]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)

	officer := roster.Person{ID: "officer", Kind: roster.KindPerson, Name: "Lê Văn Tin", Admin: true}
	if err := r.Services().AddPerson(t.Context(), officer, servertest.PIN); err != nil {
		t.Fatal(err)
	}

	s := newOtherSystem(newSignedInDevice(t, r, "officer"), "a")
	file := servertest.PDF("a", 1)
	wantProblem(t, s.put(testMeetingID, "open", file).problem, protocol.CodeAPIOwnerNotAllowed, "")

	own := s.create("1", sampleNewMeeting()).created.ID
	for _, route := range [][2]string{{"PUT", "/v1/people/officer/lock"}, {"DELETE", "/v1/people/officer"}} {
		if status := secretary.callJSON(route[0], route[1], protocol.AccountLock{On: true}, nil); status != http.StatusNoContent {
			t.Fatalf("%s: status %d", route, status)
		}
		wantProblem(t, s.create("2", sampleNewMeeting()).problem, protocol.CodeAPIOwnerNotAllowed, "")
		wantProblem(t, s.put(own, "budget", file).problem, protocol.CodeAPIOwnerNotAllowed, "")
	}

	secretary.manage("PUT", "/v1/service-accounts/a", protocol.ServiceAccountSettings{Name: "a", Scopes: protocol.Scopes()})
	if s.create("2", sampleNewMeeting()).created == nil || s.put(testMeetingID, "open", file).created == nil {
		t.Error("the account cannot write after it got a new owner")
	}
}

func TestMeetingListFiltersAndPages(t *testing.T) { // [I6]
	r := servertest.New(t)
	secretary := newSignedInDevice(t, r, servertest.Secretary)
	change := org.Change{
		Units:     []org.Unit{{ID: "office", Name: "Văn phòng"}, {ID: "records", Parent: "office", Name: "Văn thư"}},
		Positions: []org.Position{{Person: servertest.Delegate, Unit: "records"}},
	}

	err := r.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, r.Services().Registry.Catalog().NewOrgChange(change))
	if err != nil {
		t.Fatal(err)
	}

	day := func(n int) time.Time { return r.Now().Truncate(time.Hour).AddDate(0, 0, n).UTC() }
	starts := map[string]time.Time{"a": day(-9), "b": day(-2), "c": day(3), "d": day(3), "e": day(8), "draft": day(4)}
	for id, at := range starts {
		secretary.runCommand(id, meeting.Create{
			Description: meeting.Description{Title: id, Starts: at, HostUnit: map[string]org.UnitID{"a": "records"}[id]},
		})
		secretary.runCommand(id, meeting.SetParticipant{
			Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}},
		})
		if id == "b" || id == "e" {
			secretary.runCommand(id, meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate}})
		}
		if id != "draft" {
			secretary.runCommand(id, meeting.Publish{})
		}
	}

	secretary.runCommand("d", meeting.Cancel{Reason: "Hoãn"})
	s := newOtherSystem(secretary, "a")
	for query, want := range map[string]string{
		"":                              "e d c b a",
		"when=upcoming":                 "c e",
		"when=past":                     "d b a",
		"status=cancelled":              "d",
		"status=draft":                  "",
		"person=delegate":               "e b",
		"person=nobody":                 "",
		"person=delegate&when=upcoming": "e",
		"unit=office":                   "e b a",
		"unit=office&unit_role=hosts":   "a",
		"unit=records&when=past":        "b a",
		"from=" + starts["b"].Format(time.RFC3339) + "&until=" + starts["e"].In(time.FixedZone("", 7*3600)).Format(time.RFC3339): "d c b",
	} {
		if got := s.meetingIDs(query); got != want {
			t.Errorf("%q lists %q, want %q", query, got, want)
		}
	}

	for query, what := range map[string]string{
		"limit=0":           "limit",
		"limit=201":         "limit",
		"limit=x":           "limit",
		"cursor=abc":        "cursor",
		"when=soon":         "when",
		"from=2026-11-23":   "from",
		"persn=chair":       "persn",
		"person=a&person=b": "person",
		"unit_role=hosts":   "unit",
		"a=%":               "query",
	} {
		var problem protocol.Problem
		s.callJSON("GET", "/api/v1/meetings?"+query, nil, &problem)
		wantProblem(t, &problem, protocol.CodeInvalid, what)
	}

	if units := getAPI[api.UnitList](s, "/units").ok.Units; len(units) != 2 || units[1].Parent != "office" {
		t.Errorf("units: %+v", units)
	}
	if page := getAPI[api.PersonPage](s, "/people?limit=4").ok; len(page.People) != 4 || page.NextCursor != "" {
		t.Errorf("people, without the projector: %+v", page)
	}
}

// hidden marks every text that must never reach another system.
const hidden = "BÍ MẬT"

// holdMeetingWithSecrets holds the meeting of prepareMeeting. Both items get a vote, a conclusion, a task and issued
// minutes. It returns the hashes of the files that must stay hidden.
func holdMeetingWithSecrets(t *testing.T, r *servertest.Room) (f *officialFixture, hiddenHashes []string) {
	h := newVoteFixture(t, r, 1)
	secretary := h.secretary
	chair := h.chair
	socket := h.chair.connect()
	secretary.runCommand(testMeetingID, meeting.ChangeItem{
		ID:      "closed",
		Type:    meeting.ItemDecide,
		Details: meeting.ItemDetails{Title: hidden},
	})

	secretary.runCommand(testMeetingID, meeting.AddItem{
		ID:      "closed-part",
		Parent:  "closed",
		Type:    meeting.ItemReport,
		Details: meeting.ItemDetails{Title: hidden},
	})

	secretary.runCommand(testMeetingID, meeting.AddItem{
		ID:      "wider",
		Parent:  "closed",
		Wider:   true,
		Type:    meeting.ItemReport,
		Details: meeting.ItemDetails{Title: "Công khai"},
	})

	secretary.runCommand(testMeetingID, meeting.RecordConclusion{Item: "wider", Text: hidden}) // never approved
	assign := func(id task.ID, text string, source task.Source) {
		c := task.Assign{
			Ref:         task.Ref{Task: id},
			Description: text,
			Due:         "2040-01-31",
			Assignee:    task.Party{Person: servertest.Secretary},
			Source:      source,
		}
		if m := socket.taskCommand(servertest.Chair, string(id), c); m.Type != protocol.TypeCommandDone {
			t.Fatalf("assign %s: %+v", id, m)
		}
	}

	for _, c := range []struct {
		item meeting.ItemID
		text string
	}{{"open", "Thống nhất"}, {"closed", hidden}} {
		plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
		chair.runCommand(testMeetingID, meeting.SetItemState{Item: c.item, To: meeting.Running})
		plan.Question = hidden
		secretary.runCommand(testMeetingID, meeting.PrepareVote{Item: c.item, Vote: "unannounced", Plan: plan})
		plan.Question = c.text
		secretary.runCommand(testMeetingID, meeting.PrepareVote{Item: c.item, Vote: "v", Plan: plan})

		for _, command := range []meeting.Command{
			meeting.OpenVote{Item: c.item, Vote: "v"},
			meeting.CastVote{Item: c.item, Vote: "v", Ballot: poll.Ballot{Marks: []int{0}}},
			meeting.CloseVote{Item: c.item, Vote: "v"},
			meeting.AnnounceVote{Item: c.item, Vote: "v"},
			meeting.RecordConclusion{Item: c.item, Text: c.text},
			meeting.ApproveConclusion{Item: c.item, Number: 1},
		} {
			chair.runCommand(testMeetingID, command)
		}

		assign(task.ID("t-"+c.item), c.text, task.Source{Meeting: testMeetingID, Item: c.item})
	}

	assign("t-personal", hidden, task.Source{})
	chair.runCommand(testMeetingID, meeting.Close{})
	r.AddOffice()
	f = &officialFixture{t: t, room: r, meetingID: testMeetingID, secretary: secretary, chair: chair}

	state, err := r.Services().Registry.Meetings().UnfilteredState(t.Context(), testMeetingID)
	if err != nil {
		t.Fatal(err)
	}

	return f, []string{state.Contents["closed"].Documents[0].LatestVersion().Hash, f.issue(restrictedMinutesRef, 1).Scan.Hash}
}

func TestOtherSystemsSeeNothingRestricted(t *testing.T) { // [I5]
	r := servertest.New(t)
	f, hiddenHashes := holdMeetingWithSecrets(t, r)
	f.secretary.runCommand("draft", meeting.Create{Description: meeting.Description{Title: hidden}})
	f.secretary.runCommand("library", meeting.Create{Description: meeting.Description{Title: hidden, Purpose: meeting.ForLibrary}})
	hiddenHashes = append(hiddenHashes, f.approve(meeting.OfficialRef{Type: "attendance"}, 1).File.Hash) // not issued
	s := newOtherSystem(f.secretary, "a")

	const base = "/api/v1/meetings/" + testMeetingID
	for _, path := range []string{
		"/api/v1/meetings",
		"/api/v1/tasks",
		"/api/v1/tasks?limit=1",
		base,
		base + "/documents",
		base + "/decisions",
	} {
		resp := s.do("GET", path, nil, nil)
		body, err := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		if err != nil || resp.StatusCode != http.StatusOK {
			t.Fatalf("%s: %d, %v", path, resp.StatusCode, err)
		}

		for _, secret := range append(slices.Clone(hiddenHashes),
			hidden,
			"nhan-su",
			`"parent"`,
			`"item":"closed`,
			`"id":"closed`,
			"next_cursor",
		) {
			if bytes.Contains(body, []byte(secret)) {
				t.Errorf("%s reveals %s: %s", path, secret, body)
			}
		}
	}

	for _, hash := range hiddenHashes {
		s.expectError("GET", base+"/files/"+hash, nil, http.StatusNotFound, protocol.CodeNotFound)
	}

	for _, id := range []string{"draft", "library", "missing"} {
		wantProblem(t, getAPI[api.MeetingDetail](s, "/meetings/"+id).problem, protocol.CodeNotFound, "meeting")
	}

	wantProblem(t, s.put(testMeetingID, "closed", servertest.PDF("a", 1)).problem, protocol.CodeNotFound, "item")

	if agenda := getAPI[api.MeetingDetail](s, "/meetings/"+testMeetingID).ok.Agenda; len(agenda) != 2 || agenda[1].Title != "Công khai" {
		t.Errorf("agenda: %+v", agenda)
	}

	decisions := getAPI[api.DecisionList](s, "/meetings/"+testMeetingID+"/decisions")
	d := decisions.ok.Decisions
	if len(d) != 1 || d[0].Conclusion.Text != "Thống nhất" || len(d[0].Votes) != 1 || d[0].Votes[0].Options[0].Count != 1 ||
		strings.Contains(string(decisions.body), "vote.") { // an untranslated key
		t.Errorf("decisions: %s", decisions.body)
	}

	for query, want := range map[string]int{
		"": 1,
		"meeting=m1&assignee=secretary&status=assigned": 1,
		"assignee=chair":                     0,
		"status=confirmed":                   0,
		"updated_since=2099-01-01T00:00:00Z": 0,
	} {
		var page api.TaskPage
		s.callJSON("GET", "/api/v1/tasks?"+query, nil, &page)
		if len(page.Tasks) != want || (want > 0 && page.Tasks[0].Due != "2040-01-31") {
			t.Errorf("tasks for %q: %+v", query, page)
		}
	}
}

func TestDecisionsMarkAVoteThatWasRepeated(t *testing.T) { // [I5]
	h := newVoteFixture(t, servertest.New(t), 1)
	finish := func(id meeting.VoteID, mark int) {
		for _, d := range []*testDevice{h.chair, h.members[0]} {
			d.runCommand(testMeetingID, meeting.CastVote{Item: "open", Vote: id, Ballot: poll.Ballot{Marks: []int{mark}}})
		}
		h.closeVote(id)
		h.chair.runCommand(testMeetingID, meeting.AnnounceVote{Item: "open", Vote: id})
	}

	h.openVote("first", poll.NamesShownLive)
	finish("first", 0)
	h.room.AdvanceClock(time.Minute)
	h.chair.runCommand(testMeetingID, meeting.AnnulVote{Item: "open", Vote: "first", Reason: "Nhầm"})
	h.chair.runCommand(testMeetingID, meeting.RepeatVote{Item: "open", Vote: "first", NewID: "again"})
	h.chair.runCommand(testMeetingID, meeting.OpenVote{Item: "open", Vote: "again"})
	finish("again", 1)

	var got struct {
		Decisions []struct {
			Votes []struct {
				Verdict  string
				Replaced bool
				Matter   string
				Outcome  string `json:"matter_verdict"`
				Reason   string `json:"annulment_reason"`
			}
		}
	}

	newOtherSystem(h.secretary, "a").callJSON("GET", "/api/v1/meetings/"+testMeetingID+"/decisions", nil, &got)
	if text := fmt.Sprint(got); text != "{[{[{passed true first failed Nhầm} {failed false first failed }]}]}" {
		t.Errorf("verdicts, and whether they were replaced: %s", text)
	}
}
