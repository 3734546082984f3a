package web_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/shared/textrun"
)

// These accounts add kinds and single roles to those of roleFixture.
const (
	outsider     = "outsider" // a guest of the item "open"
	pureAdmin    = "officer"
	pureAuditor  = "auditor"
	officeLeader = "leader"
	unitAdmin    = "head"
)

var (
	secretaries  = []string{servertest.Secretary, meetingSecretary}
	participants = append([]string{servertest.Chair, servertest.Delegate, servertest.Screen, nonParticipantProjector}, secretaries...)
	staff        = append(
		[]string{servertest.Chair, servertest.Delegate, servertest.Guest, nonParticipantAdmin, formerParticipant, pureAuditor,
			officeLeader, unitAdmin},
		secretaries...,
	)
)

// readersByMarker lists who may get each marker word. A word is "zz", a name from this table, and "zz".
var readersByMarker = map[string][]string{
	"open":       append([]string{servertest.Guest, outsider}, participants...), // a document of the item "open"
	"other":      participants,                                                  // a document of an item without guests
	"restricted": {servertest.Secretary, servertest.Chair},
	"draft":      {servertest.Secretary},
	"script":     append([]string{servertest.Chair}, secretaries...),
	"minute":     append([]string{servertest.Chair}, secretaries...), // a secretary's note
	"library":    staff,
	"shelf":      {servertest.Delegate},
	"note":       {servertest.Delegate},
	"task":       {servertest.Secretary, servertest.Delegate},
	// the remark and the file of an answer to an open written poll
	"answer":    {servertest.Secretary, servertest.Delegate},
	"colleague": append([]string{pureAdmin, servertest.Screen, nonParticipantProjector}, staff...), // a name on the roster
	"contact":   {servertest.Secretary, nonParticipantAdmin, pureAdmin},
}

var markerPattern = regexp.MustCompile(`zz([a-z]+)zz`)

// marked returns a text with a marker, which a search for "dauvet" finds.
func marked(name string) string { return "dauvet zz" + name + "zz" }

// markerSweep is a room with planted marker words.
type markerSweep struct {
	*roleFixture
	t       *testing.T
	targets []requestTarget
	found   map[string]bool // markers that a reader has got
	texts   map[string]string
}

func newMarkerSweep(t *testing.T) *markerSweep {
	s := &markerSweep{roleFixture: newRoleFixture(t), t: t, found: map[string]bool{}, texts: map[string]string{}}
	s.addAccounts()
	secretary := s.devices[servertest.Secretary]
	delegate := s.devices[servertest.Delegate]
	secretary.runCommand(testMeetingID, meeting.SetParticipant{Participant: meeting.Participant{Person: outsider, Member: true}})
	secretary.runCommand(testMeetingID, meeting.SetAudience{ID: "open", Audience: []meeting.PersonID{servertest.Guest, outsider}})
	secretary.runCommand(testMeetingID, meeting.AddItem{ID: "other", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Khác"}})
	secretary.runCommand("m2", meeting.Create{Description: meeting.Description{Title: "Phiên sau"}})
	secretary.runCommand("m2", meeting.AddItem{ID: "next", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: marked("draft")}})

	for name, at := range map[string]requestTarget{"open": {testMeetingID, "open", ""}, "other": {testMeetingID, "other", ""},
		"restricted": {testMeetingID, "closed", ""}, "draft": {"m2", "next", ""}} {
		at.hash = secretary.upload("a.pdf", servertest.PDF(marked(name), 2)).Hash
		secretary.runCommand(at.meeting, meeting.AttachDocument{
			Item:     meeting.ItemID(at.item),
			Document: "marked",
			Title:    marked(name),
			Hash:     at.hash,
			Name:     "a.pdf",
		})
		s.targets = append(s.targets, at)
	}

	shelf := meeting.PrivateShelfID(servertest.Delegate)
	s.targets = append(s.targets,
		requestTarget{meeting.SharedShelfID, "folder", secretary.fillShelf(meeting.SharedShelfID, meeting.ForLibrary, marked("library"))},
		requestTarget{shelf, "folder", delegate.fillShelf(shelf, meeting.ForPrivateLibrary, marked("shelf"))})
	s.addAnsweredPoll()
	secretary.runCommand(testMeetingID, meeting.SetScript{Item: "open", Text: marked("script")})
	s.advanceMeetingToPhase(meeting.Published)
	s.advanceMeetingToPhase(meeting.Open)
	secretary.runCommand(testMeetingID, meeting.TakeNote{Item: "open", Note: "n", Text: marked("minute")})
	delegate.connect().sendCommand(protocol.PrivateStream(testMeetingID), "n1", privateStrokeCommand(t, "open", "marked", "zznotezz", 1))
	secretary.connect().taskCommand(servertest.Secretary, "k1",
		task.Assign{Ref: task.Ref{Task: "t"}, Description: marked("task"), Assignee: task.Party{Person: servertest.Delegate}})

	return s
}

func (s *markerSweep) addAnsweredPoll() {
	chair := s.devices[servertest.Chair]
	delegate := s.devices[servertest.Delegate]
	(&officialFixture{secretary: s.devices[servertest.Secretary]}).draftPoll("poll")
	chair.runCommand("poll", meeting.SendConsultation{Submission: 1})
	file := secretariat.AnswerFile{
		File: official.File{Hash: delegate.upload("a.pdf", servertest.PDF(marked("answer"), 2)).Hash},
		Name: "a.pdf",
	}
	delegate.runCommand("poll", meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}, Remark: marked("answer")}}, File: file})
	s.targets = append(s.targets, requestTarget{"poll", string(meeting.ConsultationItem), file.Hash})
}

func (s *markerSweep) addAccounts() {
	for _, p := range []roster.Person{
		{ID: outsider, Kind: roster.KindOutsider, Until: org.DateOf(s.room.Now()).AddDays(7)}, {ID: unitAdmin}, {ID: "colleague"},
		roster.Person{ID: pureAdmin}.WithRoles(roster.Administrator), roster.Person{ID: pureAuditor}.WithRoles(roster.Auditor),
		roster.Person{ID: officeLeader}.WithRoles(roster.Leader),
	} {
		p.Name = cmp.Or(map[roster.PersonID]string{"colleague": marked("colleague")}[p.ID], "Người "+string(p.ID))
		if err := s.room.Services().AddPerson(s.t.Context(), p, servertest.PIN); err != nil {
			s.t.Fatal(err)
		}
		if p.ID != "colleague" {
			s.devices[string(p.ID)] = newSignedInDevice(s.t, s.room, string(p.ID))
		}
	}

	secretary := s.devices[servertest.Secretary]
	secretary.expectStatus(
		"PUT",
		protocol.SaveContact.With(roster.Contact{}, "colleague").Path,
		roster.Contact{Mail: "zzcontactzz@example.org"},
		200,
	)

	secretary.expectStatus("POST", protocol.ChangeOrg.With(org.Change{}).Path, org.Change{
		Units:     []org.Unit{{ID: "u", Name: "Sở Nội vụ", Admins: []org.PersonID{unitAdmin}}},
		Positions: []org.Position{{Person: "colleague", Unit: "u"}},
	}, 204)
}

// check fails if data has a marker that the role may not get, other than those excepted.
func (s *markerSweep) check(role, where string, data []byte, excepted ...string) {
	for _, m := range markerPattern.FindAllStringSubmatch(strings.ToLower(s.textOf(data)), -1) {
		if readers, isMarker := readersByMarker[m[1]]; slices.Contains(readers, role) { // a random token can match the pattern
			s.found[m[1]] = true
		} else if isMarker && !slices.Contains(excepted, m[1]) {
			s.t.Errorf("%s gives %q the marker %q", where, role, m[1])
			excepted = append(excepted, m[1])
		}
	}
}

// textOf returns the text of a response, including that of ZIP files, PDF files and text runs.
func (s *markerSweep) textOf(data []byte) string {
	text := string(data)
	switch run, err := textrun.Parse(data); {
	case bytes.HasPrefix(data, []byte("PK")):
		for name, content := range unzip(s.t, data) {
			text += name + s.textOf([]byte(content))
		}
	case bytes.HasPrefix(data, []byte("%PDF-1.")):
		if _, ok := s.texts[text]; !ok {
			s.texts[text] = runProgram(s.t, "pdftotext", saveExport(s.t, data), "-")
		}
		text += s.texts[text]
	case err == nil:
		for _, page := range run {
			decoded, _ := page.JSON() // other data may look like a run
			text += string(decoded)
		}
	}

	return text
}

// exceptedMarkers returns the markers that a route may give to a role beyond readersByMarker.
func exceptedMarkers(route, role string) []string {
	getsSignInPage := strings.HasSuffix(route, "/read/sign-in") ||
		(!strings.Contains(route, "/v1/") && (role == anonymousRole || role == removedPerson))
	switch {
	case route == protocol.GetRoom.Pattern(), getsSignInPage: // the default profile lists the names before sign-in [G1]
		return []string{"colleague"}
	case route == protocol.ReadAuditLog.Pattern() &&
		slices.Contains([]string{servertest.Secretary, nonParticipantAdmin, pureAuditor}, role):
		return []string{"open", "other", "restricted", "draft", "shelf"} // auditors see the names of downloaded files [H71]
	}

	return nil
}

func (s *markerSweep) sweepRoutes(role string) {
	for _, row := range routeCases {
		row.query = strings.Replace(row.query, "q=open", "q=dauvet", 1)
		targets := s.targets
		if !strings.Contains(row.route, "{meeting}") {
			targets = targets[:1]
		}
		for _, at := range targets {
			s.check(role, row.route, s.send(s.t, row, role, at).Body.Bytes(), exceptedMarkers(row.route, role)...)
		}
	}
}

func (s *markerSweep) sweepExports(role string) {
	requests := []protocol.ExportRequest{{Kind: protocol.ExportData}}
	for _, id := range []string{testMeetingID, "m2", "poll", meeting.SharedShelfID, meeting.PrivateShelfID(servertest.Delegate)} {
		requests = append(requests, protocol.ExportRequest{Kind: protocol.ExportData, Meeting: id},
			protocol.ExportRequest{Kind: protocol.ExportPack, Meeting: id, Notes: true, Restricted: true},
			protocol.ExportRequest{Kind: protocol.ExportForms, Meeting: id, Restricted: true},
			protocol.ExportRequest{Kind: protocol.ExportArchive, Meeting: id, Restricted: true, Dossier: archiveRequest.Dossier})
	}

	for _, request := range requests {
		var status protocol.ExportStatus
		if s.devices[role].callJSON("POST", "/v1/exports", request, &status) == http.StatusCreated {
			data, _, _ := s.devices[role].tryDownload("/v1/exports/" + status.ID)
			s.check(role, fmt.Sprintf("the export %+v", request), data)
		}
	}
}

// sweepStreams subscribes to every stream of the log, and to the private notes.
func (s *markerSweep) sweepStreams(role string) {
	entries, err := s.room.EventLog().EntriesContaining(s.t.Context(), "kind")
	if err != nil {
		s.t.Fatal(err)
	}

	streams := map[string]bool{protocol.PrivateStream(testMeetingID): true}
	for _, e := range entries {
		streams[e.Stream] = true
	}

	socket := s.devices[role].connect()
	defer func() { _ = socket.ws.Close() }()

	for stream := range streams {
		socket.send(protocol.Message{Type: protocol.TypeSubscribe, StreamPositions: []protocol.Position{{Stream: stream}}})
		data, _ := json.Marshal(socket.readUntil(protocol.TypeStream))
		s.check(role, "the stream "+stream, data)
	}
}

// Every role and kind of account tries every route, export and stream, during a sitting and after the meeting.
func TestMarkerWordsReachOnlyTheirReaders(t *testing.T) { // [A1] [A3] [A4] [C41b] [U15]
	s := newMarkerSweep(t)
	for _, isClosed := range []bool{false, true} {
		if isClosed {
			s.advanceMeetingToPhase(meeting.Adjourned)
			s.advanceMeetingToPhase(meeting.Closed)
		}

		for _, role := range slices.Sorted(maps.Keys(s.devices)) {
			s.sweepRoutes(role)
			if role != removedPerson && role != anonymousRole {
				s.sweepExports(role)
				s.sweepStreams(role)
			}
		}
	}

	for marker := range readersByMarker {
		if !s.found[marker] {
			t.Errorf("no reader got the marker %q, so the sweep cannot find it", marker)
		}
	}
}
