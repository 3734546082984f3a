package web_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/test/spec"
)

// These are the people who appear in the examples of SPEC.md.
const (
	personAn     = "p-an"   // chairs the meeting and is the committee's Chairman
	personBinh   = "p-binh" // a member, as is p-dung
	personChi    = "p-chi"  // may preside
	personOffice = "p-vp"   // room administrator and meeting secretary
	personGuest  = "p-khach"
)

// setupStages lists the stages that prepare a meeting for the SPEC.md examples. Each stage builds on the previous
// stages. Each step of a stage is a string with the sender followed by the command.
var setupStages = []struct {
	name  string
	steps []string
}{
	{"nothing", nil},
	{"people", []string{
		`p-vp {"kind":"meeting.create","data":{"title":"Phiên họp"}}`,
		`p-vp {"kind":"participant.set","data":{"participant":{"person":"p-an","roles":["chair"],"member":true,"chairman":true}}}`,
		`p-vp {"kind":"participant.set","data":{"participant":{"person":"p-binh","member":true}}}`,
		`p-vp {"kind":"participant.set","data":{"participant":{"person":"p-dung","member":true}}}`,
		`p-vp {"kind":"participant.set","data":{"participant":{"person":"p-chi","roles":["chair"]}}}`,
		`p-vp {"kind":"participant.set","data":{"participant":{"person":"p-khach","roles":["guest"]}}}`,
		`p-vp {"kind":"item.add","data":{"id":"i-04","type":"other","details":{"title":"Kế hoạch"}}}`,
	}},
	{"items", []string{
		`p-vp {"kind":"item.add","data":{"id":"i-03","before":"i-04","type":"vote","details":{"title":"Báo cáo"}}}`,
		`p-vp {"kind":"item.add","data":{"id":"i-05","type":"other","details":{"title":"Việc khác"}}}`,
	}},
	{"documents", []string{
		`p-vp {"kind":"document.attach","data":{"item":"i-03","document":"d-1","hash":"FIRST","name":"a.pdf"}}`,
		`p-vp {"kind":"document.attach","data":{"item":"i-03","document":"d-2","hash":"SECOND","name":"b.pdf"}}`,
	}},
	{"published", []string{`p-vp {"kind":"meeting.publish"}`}},
	{"open", []string{
		`p-an {"kind":"sitting.open","data":{}}`,
		`p-an {"kind":"item.set_state","data":{"item":"i-03","to":"running"}}`,
		`p-an {"kind":"presenter.give","data":{"item":"i-03","to":"p-an"}}`,
		`p-binh {"kind":"presence.record","data":{"as":"present"}}`,
	}},
	{"voting", []string{"p-vp EXAMPLE vote.prepare", "p-an EXAMPLE vote.open"}},
	{"counted", []string{"p-an EXAMPLE vote.close"}},
}

const (
	addStrokeStep         = "p-an EXAMPLE stroke.add"
	replaceDocumentStep   = "p-vp EXAMPLE document.replace"
	prepareGradeVoteStep  = `p-vp {"kind":"vote.prepare","data":{"item":"i-03","vote":"v-2","plan":{"question":"Mức độ tín nhiệm?","electors":"members","poll":{"method":"grade","mode":"after","options":[{"label":"A"},{"label":"B"}],"grades":[{"key":"high_confidence"},{"key":"confidence"},{"key":"low_confidence"}],"rule":{"set":"custom"}}}}}`
	prepareSecretVoteStep = `p-vp {"kind":"vote.prepare","data":{"item":"i-03","vote":"v-1","plan":{"question":"Nhân sự?","electors":"members","poll":{"method":"approve","mode":"secret","options":[{"key":"agree","side":"for"},{"key":"disagree","side":"against"}],"rule":{"set":"custom","base":"members","need":{"num":1,"den":2,"more":true}}}}}}`
)

// submissionSteps are the steps that precede a command on a submitted document.
var submissionSteps = []string{"p-vp EXAMPLE submission.request", "p-binh EXAMPLE submission.submit"}

// objectionSteps enter a turn for the chair, who objects to it.
var objectionSteps = []string{"p-vp EXAMPLE note.write", "p-an EXAMPLE entry.object_to"}

// pastSittingSteps prepare a vote, and record a sitting with eight members present.
func pastSittingSteps() []string {
	steps := []string{"p-vp EXAMPLE vote.prepare"}
	present := []string{personBinh, "p-dung"}
	for n := range 5 {
		id := fmt.Sprint("p-", n)
		const add = `p-vp {"kind":"participant.set","data":{"participant":{"person":%q,"name":"Người","member":true,"has_no_account":true}}}`
		steps = append(steps, fmt.Sprintf(add, id))
		present = append(present, id)
	}

	steps = append(steps, "p-vp EXAMPLE sitting.record")
	for _, id := range present {
		steps = append(steps, fmt.Sprintf(`p-vp {"kind":"attendance.correct","data":{"sitting":1,"person":%q,"as":"present"}}`, id))
	}
	return steps
}

var reopenWithGuestSteps = []string{
	`p-vp {"kind":"participant.set","data":{"participant":{"person":"p-binh","roles":["guest"]}}}`,
	`p-an {"kind":"meeting.close"}`,
	`p-vp {"kind":"meeting.reopen"}`,
}

// submitMinutesSteps close the meeting and submit the first document as its minutes.
var submitMinutesSteps = []string{`p-an {"kind":"meeting.close"}`, "p-vp SUBMIT"}

// consultationSteps take a consultation from its creation to its result.
var consultationSteps = []string{
	`p-vp {"kind":"meeting.create","data":{"title":"Lấy ý kiến","purpose":"opinion"}}`,
	`p-vp {"kind":"participant.set","data":{"participant":{"person":"p-an","roles":["chair"]}}}`,
	`p-vp {"kind":"participant.set","data":{"participant":{"person":"p-binh","member":true}}}`,
	`p-vp {"kind":"document.attach","data":{"item":"opinion","document":"d-1","hash":"FIRST","name":"a.pdf"}}`,
	"p-vp EXAMPLE consultation.plan", "p-vp EXAMPLE consultation.submit", "p-an EXAMPLE consultation.return",
	"p-vp EXAMPLE consultation.submit", "p-an EXAMPLE consultation.send", "p-binh EXAMPLE consultation.answer",
	"p-vp EXAMPLE consultation.close",
}

// specExampleSetupsByCommandKind maps a command kind to the setup for its SPEC.md example: the sender, the setup stage
// and the steps to run first. If a kind has two examples, the key of the second has the suffix "2".
var specExampleSetupsByCommandKind = map[string]struct {
	who, stage string
	before     []string
}{
	"meeting.create":            {personOffice, "nothing", nil},
	"meeting.take_over":         {"p-dung", "documents", nil},
	"terms.apply":               {personOffice, "open", nil},
	"meeting.discard":           {personOffice, "documents", nil},
	"meeting.reopen":            {personOffice, "open", []string{`p-an {"kind":"meeting.close"}`}},
	"guest.readmit":             {personOffice, "open", reopenWithGuestSteps},
	"meeting.cancel":            {personOffice, "published", nil},
	"meeting.reschedule":        {personOffice, "published", nil},
	"meeting.describe":          {personOffice, "documents", nil},
	"participant.set":           {personOffice, "documents", nil},
	"participant.remove":        {personOffice, "documents", nil},
	"item.add":                  {personOffice, "people", nil},
	"item.change":               {personOffice, "items", nil},
	"item.move":                 {personOffice, "items", nil},
	"item.move 2":               {personOffice, "items", []string{`p-vp {"kind":"item.move","data":{"id":"i-04","parent":"i-03"}}`}},
	"item.remove":               {personOffice, "documents", nil},
	"item.restore":              {personOffice, "documents", []string{"p-vp EXAMPLE item.remove"}},
	"item.set_audience":         {personOffice, "documents", nil},
	"document.attach":           {personOffice, "items", nil},
	"document.replace":          {personOffice, "documents", nil},
	"document.retitle":          {personOffice, "documents", nil},
	"document.set_handling":     {personOffice, "documents", nil},
	"document.move":             {personOffice, "documents", nil},
	"document.remove":           {personOffice, "documents", nil},
	"meeting.publish":           {personOffice, "documents", nil},
	"acting.allow":              {personAn, "published", nil},
	"sitting.open":              {personAn, "published", nil},
	"sitting.pause":             {personAn, "open", nil},
	"sitting.resume":            {personAn, "open", []string{"p-an EXAMPLE sitting.pause"}},
	"sitting.end":               {personAn, "open", nil},
	"meeting.close":             {personAn, "open", nil},
	"projector.set_view":        {personAn, "open", nil},
	"speaker_clock.set":         {personAn, "open", nil},
	"script.set":                {personOffice, "items", nil},
	"conclusion.record":         {personOffice, "open", nil},
	"conclusion.approve":        {personAn, "open", []string{"p-vp EXAMPLE conclusion.record"}},
	"official.request_comments": {personOffice, "open", submitMinutesSteps},
	"official.comment": {
		personBinh,
		"open",
		append(slices.Clip(submitMinutesSteps), "p-vp EXAMPLE official.request_comments"),
	},
	"official.remove":          {personOffice, "open", []string{"p-vp ADD"}},
	"official.return":          {personAn, "open", submitMinutesSteps},
	"official.correct":         {personOffice, "open", append(slices.Clip(submitMinutesSteps), "p-an APPROVE")},
	"chair.pass":               {personAn, "open", nil},
	"item.set_state":           {personAn, "open", nil},
	"item.set_state 2":         {personAn, "open", nil},
	"followers.recall":         {personAn, "open", nil},
	"followers.hold":           {personAn, "open", nil},
	"passage.show":             {personAn, "open", nil},
	"passages.forbid":          {personAn, "open", nil},
	"presenter.give":           {personAn, "open", nil},
	"presenter.request":        {personBinh, "open", nil},
	"presenter.cancel_request": {personBinh, "open", []string{"p-binh EXAMPLE presenter.request"}},
	"page.show":                {personAn, "open", nil},
	"page.show 2":              {personAn, "open", nil},
	"rsvp.give":                {personBinh, "published", nil},
	"rsvp.remind_invited":      {personOffice, "published", nil},
	"presence.record":          {personOffice, "open", nil},
	"floor.request":            {personBinh, "open", nil},
	"floor.cancel_request":     {personBinh, "open", []string{"p-binh EXAMPLE floor.request"}},
	"floor.move_request": {
		personAn,
		"open",
		[]string{`p-chi {"kind":"floor.request","data":{"item":"i-03","type":"new_point"}}`, "p-binh EXAMPLE floor.request"},
	},
	"floor.sort_requests": {
		personAn,
		"open",
		[]string{`p-chi {"kind":"floor.request","data":{"item":"i-03","type":"new_point"}}`, "p-binh EXAMPLE floor.request"},
	},
	"floor.give":               {personAn, "open", []string{"p-binh EXAMPLE floor.request"}},
	"floor.limit_speech":       {personAn, "open", []string{"p-an EXAMPLE floor.give"}},
	"floor.end_speech":         {personAn, "open", []string{"p-an EXAMPLE floor.give"}},
	"floor.close_speaker_list": {personAn, "open", nil},
	"questions.enable":         {personOffice, "open", nil},
	"question.ask":             {personBinh, "open", []string{"p-vp EXAMPLE questions.enable"}},
	"question.withdraw":        {personBinh, "open", []string{"p-vp EXAMPLE questions.enable", "p-binh EXAMPLE question.ask"}},
	"question.call":            {personAn, "open", []string{"p-vp EXAMPLE questions.enable", "p-binh EXAMPLE question.ask"}},
	"question.mark_answered":   {personAn, "open", []string{"p-vp EXAMPLE questions.enable", "p-binh EXAMPLE question.ask"}},
	"reading_position.save":    {personBinh, "published", []string{replaceDocumentStep}},
	"page.bookmark":            {personBinh, "published", []string{replaceDocumentStep}},
	"point.set":                {personBinh, "published", nil},
	"point.move": {
		personBinh,
		"published",
		[]string{"p-binh EXAMPLE point.set", `p-binh {"kind":"point.set","data":{"item":"i-03","point":{"id":"pt-2","text":"Hết."}}}`},
	},
	"speaking_note.set": {personBinh, "published", nil},
	"meeting.mark_seen": {personBinh, "published", nil},
	"ink.open":          {personAn, "open", nil},
	"ink.close":         {personAn, "open", []string{"p-an EXAMPLE ink.open"}},
	"stroke.add":        {personAn, "open", nil},
	"strokes.erase":     {personAn, "open", []string{addStrokeStep}},
	"strokes.replace":   {personAn, "open", []string{addStrokeStep}},
	"layer.clear":       {personAn, "open", []string{addStrokeStep}},
	"layer.lock":        {personAn, "open", nil},
	"layer.hide": {
		personAn,
		"open",
		[]string{`p-an {"kind":"layer.hide","data":{"item":"i-03","document":"d-1","on":true}}`},
	},
	"vote.prepare":            {personOffice, "open", nil},
	"vote.remove":             {personOffice, "open", []string{"p-vp EXAMPLE vote.prepare"}},
	"recusal.declare":         {personBinh, "open", nil},
	"recusal.withdraw":        {personBinh, "open", []string{"p-binh EXAMPLE recusal.declare"}},
	"vote.pose":               {personAn, "open", []string{"p-vp EXAMPLE vote.prepare"}},
	"vote.open":               {personAn, "open", []string{"p-vp EXAMPLE vote.prepare"}},
	"vote.cast":               {personBinh, "voting", nil},
	"vote.take_ballot":        {personBinh, "open", []string{prepareSecretVoteStep, "p-an EXAMPLE vote.open"}},
	"vote.remind_voters":      {personAn, "voting", nil},
	"vote.extend":             {personAn, "voting", nil},
	"vote.close":              {personAn, "voting", nil},
	"vote.cancel":             {personAn, "voting", nil},
	"vote.repeat":             {personOffice, "counted", []string{"p-an EXAMPLE vote.announce"}},
	"vote.annul":              {personAn, "counted", []string{"p-an EXAMPLE vote.announce"}},
	"vote.appoint_tellers":    {personOffice, "open", []string{"p-vp EXAMPLE vote.prepare"}},
	"vote.enter_manual_tally": {personOffice, "open", []string{"p-vp EXAMPLE vote.prepare"}},
	"vote.enter_manual_tally 2": {
		personOffice,
		"open",
		[]string{prepareGradeVoteStep, `p-an {"kind":"vote.pose","data":{"item":"i-03","vote":"v-2"}}`},
	},
	"vote.correct_manual_tally": {
		personAn,
		"open",
		[]string{"p-vp EXAMPLE vote.prepare", "p-vp EXAMPLE vote.enter_manual_tally", "p-an EXAMPLE vote.announce"},
	},
	"vote.announce": {personAn, "counted", nil},
	"seats.arrange": {personOffice, "open", nil},
	"seat.assign": {
		personOffice,
		"open",
		[]string{
			`p-vp {"kind":"seats.arrange","data":{"shape":"u","seats":20}}`,
			`p-vp {"kind":"seat.assign","data":{"person":"p-an","seat":3}}`,
		},
	},
	"guest.set_presence": {
		personAn,
		"open",
		[]string{`p-vp {"kind":"item.set_audience","data":{"id":"i-03","audience":["p-khach"]}}`},
	},
	"note.take":                     {personOffice, "open", nil},
	"note.write":                    {personOffice, "open", nil},
	"note.place":                    {personOffice, "open", objectionSteps[:1]},
	"entry.object_to":               {personAn, "open", objectionSteps[:1]},
	"objection.answer":              {personOffice, "open", objectionSteps},
	"entries.read":                  {personAn, "open", objectionSteps[:1]},
	"sitting.record":                {personOffice, "published", nil},
	"item.record":                   {personOffice, "open", nil},
	"items.order":                   {personOffice, "open", nil},
	"dissenters.name":               {personOffice, "published", append(pastSittingSteps(), "p-vp EXAMPLE count.record")},
	"count.record":                  {personOffice, "published", pastSittingSteps()},
	"consultation.answer 2":         {personOffice, "nothing", consultationSteps[:9]},
	"attendance.correct":            {personOffice, "open", nil},
	"speaker.correct":               {personOffice, "open", []string{"p-vp EXAMPLE note.take"}},
	"note.edit":                     {personOffice, "open", []string{"p-vp EXAMPLE note.take"}},
	"note.remove":                   {personOffice, "open", []string{"p-vp EXAMPLE note.take"}},
	"service.request":               {personBinh, "open", nil},
	"service.set_state":             {personOffice, "open", []string{"p-binh EXAMPLE service.request"}},
	"meeting.announce":              {personOffice, "open", nil},
	"submission.request":            {personOffice, "documents", nil},
	"submission.remind_submitter":   {personOffice, "documents", []string{"p-vp EXAMPLE submission.request"}},
	"submission.submit":             {personBinh, "documents", []string{"p-vp EXAMPLE submission.request"}},
	"submission.withdraw":           {personBinh, "open", submissionSteps},
	"submission.accept":             {personOffice, "open", submissionSteps},
	"submission.return":             {personOffice, "open", submissionSteps},
	"unit.invite":                   {personOffice, "documents", nil},
	"unit.name_attendees":           {personOffice, "published", []string{"p-vp EXAMPLE unit.invite"}},
	"consultation.plan":             {personOffice, "nothing", consultationSteps[:4]},
	"consultation.submit":           {personOffice, "nothing", consultationSteps[:5]},
	"consultation.return":           {personAn, "nothing", consultationSteps[:6]},
	"consultation.send":             {personAn, "nothing", consultationSteps[:8]},
	"consultation.answer":           {personBinh, "nothing", consultationSteps[:9]},
	"consultation.remind_consulted": {personOffice, "nothing", consultationSteps[:9]},
	"consultation.extend":           {personOffice, "nothing", consultationSteps[:9]},
	"consultation.close":            {personOffice, "nothing", consultationSteps[:10]},
	"consultation.report":           {personOffice, "nothing", consultationSteps},
	"meeting.publish 2":             {personOffice, "documents", nil},
}

// specExample is an example command from SPEC.md.
type specExample struct {
	position string
	key      string
	body     string
}

// specExamplesWithLabel returns the SPEC.md code blocks with the given label.
func specExamplesWithLabel(t *testing.T, format string) (out []specExample) {
	t.Helper()
	for _, e := range spec.Examples(t) {
		if e.Label == format {
			out = append(out, specExample{position: e.Position, body: e.Body})
		}
	}
	return out
}

// commandsWithEventsHiddenFromSender are commands whose events the sender cannot read.
var commandsWithEventsHiddenFromSender = map[string]bool{
	"submission.submit":   true,
	"submission.withdraw": true,
	"entry.object_to":     true,
	"entries.read":        true,
}

// commandExamples returns the example commands in SPEC.md, including commands that are nested in example messages and
// requests.
func commandExamples(t *testing.T) (out []specExample) {
	t.Helper()
	all := specExamplesWithLabel(t, "command")
	for _, e := range append(specExamplesWithLabel(t, "message"), specExamplesWithLabel(t, "CommandRequest")...) {
		var m struct {
			Type string          `json:"type"`
			Body json.RawMessage `json:"body"`
		}
		if err := json.Unmarshal([]byte(e.body), &m); err != nil {
			t.Fatalf("%s: %v", e.position, err)
		}
		if m.Type == "" || m.Type == protocol.TypeCommand {
			all = append(all, specExample{position: e.position, body: string(m.Body)})
		}
	}

	seen := map[string]int{}
	for _, e := range all {
		var c struct{ Kind string }
		if err := json.Unmarshal([]byte(e.body), &c); err != nil {
			t.Fatalf("%s: %v", e.position, err)
		}
		e.key = c.Kind
		if seen[c.Kind] > 0 {
			e.key = fmt.Sprint(c.Kind, " ", seen[c.Kind]+1)
		}
		seen[c.Kind]++
		out = append(out, e)
	}

	return out
}

// specExampleRunner runs each example in its own meeting.
type specExampleRunner struct {
	t                 *testing.T
	room              *servertest.Room
	sockets           map[string]*testWebSocket
	sentCountByPerson map[string]int
	replacer          *strings.Replacer
	exampleBodyByKey  map[string]string // of the examples, by key
	commandCount      int
}

// mustSendCommand sends a command and fails the test if it is rejected.
func (s *specExampleRunner) mustSendCommand(id, person, body string) protocol.Message {
	s.t.Helper()
	s.commandCount++
	if s.sentCountByPerson[person]%150 == 0 { // reconnect to avoid the rate limit [L2]
		s.sockets[person] = newSignedInDevice(s.t, s.room, person).connect()
	}

	s.sentCountByPerson[person]++
	stream := protocol.MeetingStream(id)
	for _, own := range []string{"reading_position.save", "page.bookmark", `"point.`, "speaking_note.set", "meeting.mark_seen"} { // [W9]
		if strings.Contains(body, own) {
			stream = protocol.PrivateStream(id)
		}
	}

	command := fmt.Sprint("k-", s.commandCount)
	s.sockets[person].send(protocol.Message{
		Type:    protocol.TypeCommand,
		Command: command,
		Stream:  stream,
		Body:    json.RawMessage(s.replacer.Replace(body)),
	})

	for {
		if m := s.sockets[person].receive(); m.Command == command && m.Type != protocol.TypeEvent {
			return m
		}
	}
}

func (s *specExampleRunner) runSetupSteps(id, stage string, before []string) {
	s.t.Helper()
	var steps []string
	for _, setup := range setupStages {
		steps = append(steps, setup.steps...)
		if setup.name == stage {
			break
		}
	}

	for _, step := range append(steps, before...) {
		who, body, _ := strings.Cut(step, " ")
		if cmd, ok := s.serverCommand(body); ok {
			s.room.AddOffice()
			if err := s.room.Services().Registry.ExecuteTrusted(s.t.Context(), id, meeting.PersonID(who), cmd); err != nil {
				s.t.Fatalf("%s: before the example: %s: %v", id, body, err)
			}
			continue
		}

		if key, ok := strings.CutPrefix(body, "EXAMPLE "); ok {
			body = s.exampleBodyByKey[key]
		}
		if m := s.mustSendCommand(id, who, body); m.Type != protocol.TypeCommandDone {
			s.t.Fatalf("%s: before the example: %s: %s %s", id, body, m.Code, m.What)
		}
	}
}

// serverCommand returns the command of a setup step that clients cannot send.
func (s *specExampleRunner) serverCommand(step string) (meeting.Command, bool) {
	hash := s.replacer.Replace("FIRST")
	cmd, ok := map[string]meeting.Command{
		"SUBMIT": meeting.SubmitOfficial{
			OfficialRef: minutesRef,
			Version:     1,
			File:        official.File{Hash: hash, Pages: 20, Bytes: 1},
			TextDigest:  hash,
			Issuing:     org.Issuing{Issuer: official.CommitteeUnit, Symbol: "BB-UBND"},
			Signers:     official.Signers{Chair: official.Signer{Person: personAn}, Secretary: official.Signer{Person: personOffice}},
		},
		"ADD": meeting.ConfigureOfficial{
			OfficialRef: meeting.OfficialRef{Type: official.Plan, Key: "kh-1"},
			Version:     1,
			Settings:    official.Settings{Subject: "Kế hoạch", Source: official.File{Hash: hash, Pages: 20, Bytes: 1}},
		},
		"APPROVE": meeting.ApproveOfficial{OfficialRef: minutesRef, Version: 1, Hash: hash, TextDigest: hash},
	}[step]

	return cmd, ok
}

// addSpecUnit creates the unit of the examples, with one person in it.
func addSpecUnit(admin *testDevice, staff org.PersonID) {
	admin.t.Helper()
	change := org.Change{Units: []org.Unit{{ID: "u-tc", Name: "Phòng Tài chính"}}, Positions: []org.Position{{Person: staff, Unit: "u-tc"}}}
	if code := admin.callJSON("POST", "/v1/organization/changes", change, nil); code != http.StatusNoContent {
		admin.t.Fatalf("creating the unit: %d", code)
	}
}

// newSpecExampleRunner makes a room with the people of the examples.
func newSpecExampleRunner(t *testing.T) *specExampleRunner {
	t.Helper()
	r := servertest.New(t)
	s := &specExampleRunner{
		t:                 t,
		room:              r,
		sockets:           map[string]*testWebSocket{},
		sentCountByPerson: map[string]int{},
		exampleBodyByKey:  map[string]string{},
	}

	for i, id := range []string{personAn, personBinh, personChi, "p-dung", personOffice, personGuest} {
		who := roster.Person{
			ID:    roster.PersonID(id),
			Kind:  roster.KindPerson,
			Name:  "Người " + id,
			Order: 10 + i,
			Admin: id == personOffice || id == "p-dung",
		}
		if err := r.Services().AddPerson(context.Background(), who, servertest.PIN); err != nil {
			t.Fatal(err)
		}
	}

	admin := newSignedInDevice(t, r, personOffice)
	addSpecUnit(admin, personBinh)
	first := admin.upload("a.pdf", servertest.PDF("first", 20)).Hash
	second := admin.upload("b.pdf", servertest.PDF("second", 20)).Hash

	s.replacer = strings.NewReplacer(
		"FIRST",
		first,
		"SECOND",
		second, // substitute existing files and a future date
		"9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
		first,
		"60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752",
		second,
		"2026-11-27T",
		time.Now().AddDate(0, 0, 25).Format("2006-01-02T"),
		"2026-11-26T",
		time.Now().AddDate(0, 0, 3).Format("2006-01-02T"),
		"2026-11-23T",
		time.Now().AddDate(0, 0, -2).Format("2006-01-02T"),
		"2026-11-24T",
		time.Now().AddDate(0, 0, 1).Format("2006-01-02T"),
	)

	for _, e := range commandExamples(t) {
		s.exampleBodyByKey[e.key] = e.body
	}

	return s
}

// The server accepts every example command in SPEC.md. Each command runs in a separate meeting that the test prepares
// for that command.
func TestServerAcceptsSpecCommands(t *testing.T) { // [C1] [H16]
	s := newSpecExampleRunner(t)
	all := commandExamples(t)
	for n, e := range all {
		f, ok := specExampleSetupsByCommandKind[e.key]
		if !ok {
			t.Errorf("%s: specExampleSetupsByCommandKind has no entry for %s", e.position, e.key)
			continue
		}

		id := fmt.Sprint("m-example-", n)
		s.runSetupSteps(id, f.stage, f.before)
		if e.key == "attendance.correct" { // the arrival must be within the sitting
			e.body = strings.Replace(e.body, "2026-11-24T01:20:00Z", s.room.Now().UTC().Format(time.RFC3339Nano), 1)
			s.room.AdvanceClock(time.Second)
		}

		m := s.mustSendCommand(id, f.who, e.body)
		hasNothingToCorrect := e.key == "terms.apply" // see TestMemberOutsideHisTermIsAGuest in package officetest
		hasEvents := len(m.PositionsAfterCommand) > 0 || commandsWithEventsHiddenFromSender[e.key]
		if m.Type != protocol.TypeCommandDone || (!hasEvents && !hasNothingToCorrect) {
			t.Errorf("%s: the server answers %s with %s %s %s", e.position, e.body, m.Type, m.Code, m.What)
		}
		if e.key == "document.set_handling" { // the rules would apply to the same file in the other examples
			s.mustSendCommand(id, f.who, `{"kind":"document.set_handling","data":{"item":"i-03","document":"d-1"}}`)
		}
	}

	if len(all) < len(specExampleSetupsByCommandKind) {
		t.Errorf("%d examples were found for %d meetings", len(all), len(specExampleSetupsByCommandKind))
	}
}
