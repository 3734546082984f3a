package web_test

import (
	"bytes"
	"context"
	"encoding/json"
	"image"
	"image/png"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/test/spec"
)

// The server accepts every request body in SPEC.md and responds with the documented status.
func TestServerAcceptsSpecRequests(t *testing.T) { // [H6]
	r := servertest.New(t)
	const anPIN = "402917" // the PIN used in the examples
	for id, code := range map[string]string{personAn: anPIN, personOffice: servertest.PIN} {
		who := roster.Person{ID: roster.PersonID(id), Kind: roster.KindPerson, Name: "Người " + id, Admin: id == personOffice}
		if err := r.Services().AddPerson(context.Background(), who, code); err != nil {
			t.Fatal(err)
		}
	}

	admin := newSignedInDevice(t, r, personOffice)
	addSpecUnit(admin, personAn)
	hash := admin.upload("a.pdf", servertest.PDF("turned", 3)).Hash
	admin.runCommand(testMeetingID, meeting.Create{Description: meeting.Description{Title: "Phiên họp"}})
	admin.runCommand(testMeetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: personAn, Roles: []meeting.Role{meeting.Chair}},
	})
	admin.runCommand(testMeetingID, meeting.AddItem{ID: "i-03", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	admin.runCommand(testMeetingID, meeting.AttachDocument{Item: "i-03", Document: "d-1", Hash: hash, Name: "a.pdf"})

	fill := strings.NewReplacer(
		"{meeting}", testMeetingID, "{item}", "i-03", "{hash}", hash, "{list}", "positions", "{rule}", "r-1",
		"{group}", "g-1", "{account}", "a-1", "{webhook}", "w-1", "{year}", "2028",
	)
	requests := 0
	for _, m := range regexp.MustCompile("(?m)^\\| `((?:POST|PUT) [^`]*)` \\| ([A-Z][A-Za-z]+) \\| (\\d+)").
		FindAllStringSubmatch(spec.Text(t), -1) {
		route := m[1]
		body := m[2]
		want := m[3]
		if body == "CredentialRequest" || body == "SecretBallot" {
			continue // the examples belong to another vote's key; see votes_test.go
		}
		if body == "XLSX" || route == protocol.ReadAnnotatedCopy.Pattern() {
			continue // not JSON; see units_test.go and package officetest
		}
		if strings.Contains(route, " /api/") {
			continue // needs an API key; see package officetest
		}
		if body == "MailSettings" {
			continue // this room's mail server is fixed; see TestMailPasswordStaysOnServer
		}

		if route == protocol.SendTestSMS.Pattern() {
			continue // needs a gateway; see sms_test.go
		}
		if body == "IdentitySettings" || body == "IdentityLinks" {
			continue // they need a directory; see TestSpecExamplesAreAccepted in package identity
		}
		if route == protocol.RequestPerson.Pattern() {
			continue // needs a cluster; see directory_test.go of package app
		}
		if body == "RecoveryConfirmation" {
			continue // needs a backup key; see backup_test.go of the server program
		}
		if body == "PassageChange" {
			continue // needs a current ETag; see report_text_test.go
		}

		if slices.Contains(
			[]string{
				"ConfigureOfficial", "SubmitOfficial", "OfficialFile", "NumberOfficial", "IssueOfficial",
				"BeginSigning", "SignedDigest", "SigningTarget", "PaperApproval",
				"Approval", "ReturnOfficial", "ScanReplacement", "AmendedText",
			},
			body,
		) ||
			strings.HasSuffix(route, "/signed") {
			// each step needs the result of the one before; see TestServerAcceptsSpecOfficialSteps and TestServerAcceptsSpecSigningSteps
			continue
		}

		found := specExamplesWithLabel(t, body)
		if body == "Person" { // SPEC.md shows it only inside other examples
			found = []specExample{{body: `{"id":"p-binh","kind":"person","name":"Lê Văn Bình"}`}}
		}

		if len(found) != 1 {
			t.Errorf("SPEC.md has %d examples of %s", len(found), body)
			continue
		}

		method, path, _ := strings.Cut(route, " ")
		who := admin

		person := "p-binh"              // added by an earlier example
		if body == "ChangePINRequest" { // the example changes the caller's own PIN
			who = &testDevice{t: t, room: r, http: admin.http, token: signInToken(t, r, personAn, anPIN)}
			person = personAn
		}

		resp := who.do(method, strings.ReplaceAll(fill.Replace(path), "{person}", person), strings.NewReader(found[0].body), nil)
		respBody, err := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		if err != nil || strconv.Itoa(resp.StatusCode) != want {
			t.Errorf("%s with SPEC.md's %s: %d %s %v, want %s", route, body, resp.StatusCode, respBody, err, want)
		}

		if route == protocol.DeclareIndependentLAN.Pattern() { // an independent LAN sends no invitations
			admin.expectStatus(method, path, protocol.LANDeclaration{}, http.StatusOK)
		}

		requests++
	}

	if requests < 11 {
		t.Errorf("only %d requests were found", requests)
	}
}

// The examples take minutes from draft to issued, once their hashes and dates are replaced by real ones.
func TestServerAcceptsSpecOfficialSteps(t *testing.T) { // [O5] [O6] [O7] [O8]
	f := newOfficialFixture(t, servertest.New(t))
	var v official.Version
	step := func(d *testDevice, name, label, hash string) {
		now := f.room.Now().In(workday.VietnamTimeZone)
		body := regexp.MustCompile(`[0-9a-f]{64}`).ReplaceAllString(specExamplesWithLabel(t, label)[0].body, hash)
		body = strings.NewReplacer("2026-11-26T", now.AddDate(0, 0, 2).Format("2006-01-02T"), "2026-11-26", now.Format(time.DateOnly)).
			Replace(body)
		v = f.step(d, minutesRef, name, json.RawMessage(body))
	}

	f.secretary.expectStatus(
		"PUT",
		f.path(minutesRef, "/settings"),
		json.RawMessage(specExamplesWithLabel(t, "ConfigureOfficial")[0].body),
		200,
	)

	step(f.secretary, "/submit", "SubmitOfficial", "")
	step(f.chair, "/approve", "OfficialFile", v.File.Hash)
	step(f.secretary, "/number", "NumberOfficial", "")
	step(f.secretary, "/scan", "OfficialFile", f.secretary.upload("scan.pdf", servertest.PDF("scan", 1)).Hash)
	step(f.secretary, "/issue", "IssueOfficial", v.Scan.Hash)
	if v.State != official.Issued || v.Number.Serial != 7 || v.Mail || v.CommentsUntil.IsZero() {
		t.Errorf("version %+v", v)
	}

	step(f.secretary, "/scan", "OfficialFile", f.secretary.upload("scan.pdf", servertest.PDF("another scan", 1)).Hash)
	step(f.secretary, "/replace-scan", "ScanReplacement", v.NextScan.Hash)
	if len(v.ScanChanges) != 1 {
		t.Errorf("version %+v", v)
	}
}

func TestServerAcceptsSpecPaperApproval(t *testing.T) { // [C62]
	f := newOfficialFixture(t, servertest.New(t))
	hash := f.step(f.secretary, minutesRef, "/submit", protocol.SubmitOfficial{Version: 1}).File.Hash
	body := regexp.MustCompile(`[0-9a-f]{64}`).ReplaceAllString(specExamplesWithLabel(t, "PaperApproval")[0].body, hash)
	body = strings.Replace(body, personAn, servertest.Chair, 1)
	if v := f.step(f.secretary, minutesRef, "/paper-approval", json.RawMessage(body)); v.OnPaper.By != servertest.Chair {
		t.Errorf("version %+v", v)
	}
}

// The examples sign minutes and begin the seal, once their hashes, certificates, images and signatures are real.
func TestServerAcceptsSpecSigningSteps(t *testing.T) { // [O12] [O13]
	f := newApprovedMinutes(t, servertest.New(t))
	post := func(d *testDevice, step, label string, values map[string]any, out any) {
		var body map[string]any
		if err := json.Unmarshal([]byte(specExamplesWithLabel(t, label)[0].body), &body); err != nil {
			t.Fatal(err)
		}

		for name, value := range values {
			if body[name] == nil {
				t.Errorf("SPEC.md's %s has no %q", label, name)
			}
			body[name] = value
		}

		if code := d.callJSON("POST", f.path(minutesRef, step), body, out); code != http.StatusOK {
			t.Fatalf("SPEC.md's %s: %d %+v", label, code, out)
		}
	}

	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 60, 30))); err != nil {
		t.Fatal(err)
	}

	var begun, finished signingReply
	post(
		f.chair,
		"/signing",
		"BeginSigning",
		map[string]any{"hash": f.latestMinutes().File.Hash, "certificates": chairKey.Chain(), "image": picture.Bytes()},
		&begun,
	)

	post(
		f.chair,
		"/signing/"+begun.ID,
		"SignedDigest",
		map[string]any{"digest": begun.Digest, "signature": chairKey.Sign(begun.Digest)},
		&finished,
	)

	f.wantSigned("secretary", f.signWithKey(f.secretary, official.SecretarySigner, secretaryKey), "", "chair secretary")
	v := f.step(f.secretary, minutesRef, "/number", protocol.NumberOfficial{Version: 1, Serial: 7})
	var urls protocol.SignServiceURLs
	post(f.secretary, "/sign-service", "SigningTarget", map[string]any{"hash": v.LatestFile().Hash}, &urls)
	if urls.Number != "07" || urls.Date != v.Number.Date {
		t.Errorf("URLs for the seal: %+v", urls)
	}
}

// signInToken signs a person in with the given PIN and returns the session token.
func signInToken(t *testing.T, r *servertest.Room, person, code string) string {
	t.Helper()
	var s protocol.Session
	newSignedInDevice(t, r, "").callJSON(
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: person, PIN: code, Device: protocol.Device{ID: "device-of-" + person}},
		&s,
	)

	return s.Token
}

// The server accepts every client message in SPEC.md, keeps the socket open and responds.
func TestServerAcceptsSpecMessages(t *testing.T) { // [M3] [S3]
	s := newSpecExampleRunner(t)
	const id = "m-0041" // of the examples
	s.runSetupSteps(id, "open", nil)

	ws := newSignedInDevice(t, s.room, personAn).dial()
	sent := 0
	for _, e := range specExamplesWithLabel(t, "message") {
		var m protocol.Message
		if err := json.Unmarshal([]byte(e.body), &m); err != nil {
			t.Fatal(err)
		}

		switch m.Type {
		case protocol.TypeHello, protocol.TypeSubscribe, protocol.TypeUnsubscribe, protocol.TypePresence:
		default:
			continue // server messages and commands are tested elsewhere
		}

		ws.send(m)
		sent++
		if m.Type == protocol.TypeHello {
			ws.readUntil(protocol.TypeWelcome)
		}
		if m.Type == protocol.TypeUnsubscribe {
			continue // has no answer [S4]
		}

		for range m.StreamPositions {
			got := ws.readUntil(protocol.TypeStream)
			isRequested := func(at protocol.Position) bool { return at.Stream == got.Stream }
			if !slices.ContainsFunc(m.StreamPositions, isRequested) || got.Code != "" || got.Snapshot == nil {
				t.Errorf("%s: %s is answered: %q", e.position, got.Stream, got.Code)
			}
		}
	}

	ws.send(protocol.Message{Type: protocol.TypeSubscribe, StreamPositions: []protocol.Position{{Stream: "room"}}})
	if got := ws.readUntil(protocol.TypeStream); got.Stream != "room" || sent < 8 {
		t.Errorf("after %d messages: %+v", sent, got)
	}
}
