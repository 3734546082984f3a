package web_test

import (
	"encoding/csv"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func openDocumentPath(hash string) string {
	return "/v1/meetings/" + testMeetingID + "/items/open/documents/" + hash
}

// auditWatcher reads the audit log directly, which adds no records.
type auditWatcher struct {
	t      *testing.T
	room   *servertest.Room
	lastID int64
}

func watchAuditLog(t *testing.T, r *servertest.Room) *auditWatcher {
	w := &auditWatcher{t: t, room: r}
	w.newRecords()
	return w
}

// newRecords returns the records since the last call, oldest first.
func (w *auditWatcher) newRecords() []protocol.AuditRecord {
	w.t.Helper()
	records, err := w.room.Services().AuditLog.Find(w.t.Context(), audit.Query{AfterID: w.lastID, OldestFirst: true, Limit: 10_000})
	if err != nil {
		w.t.Fatal(err)
	}
	if len(records) > 0 {
		w.lastID = records[len(records)-1].ID
	}

	return records
}

// expect checks the new records, except sign-ins. Each element of want is a prefix of "action person title|detail".
func (w *auditWatcher) expect(step string, want ...string) {
	w.t.Helper()
	var got []string
	for _, r := range w.newRecords() {
		if r.Category != protocol.AuditSignIns {
			got = append(got, fmt.Sprintf("%s %s %s|%s", r.What, r.Person, r.Title, r.Detail))
		}
		if r.Person != "" && r.Address != "127.0.0.1" {
			w.t.Errorf("%s: the record %+v lacks the client's address", step, r)
		}
	}

	if !slices.EqualFunc(got, want, strings.HasPrefix) {
		w.t.Errorf("%s: recorded %q, want %q", step, got, want)
	}
}

func (d *testDevice) fetchBody(path string) string {
	d.t.Helper()
	resp := d.do("GET", path, nil, nil)
	defer func() { _ = resp.Body.Close() }()
	data, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		d.t.Fatalf("GET %s: %s, %v", path, resp.Status, err)
	}
	return string(data)
}

func TestEveryWayToADocumentIsAudited(t *testing.T) { // [H70] [H72]
	r := servertest.New(t)
	secretary, hash, restrictedHash := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	path := openDocumentPath(hash)
	log := watchAuditLog(t, r)

	for _, part := range []string{
		"/info",
		"?prefetch",
		"/pages/1?width=800",
		"/pages/1/tile?width=3200&x=0&y=0",
		"/pages/1/text",
		"/pages/1/texts",
	} {
		delegate.fetchBody(path + part)
		delegate.fetchBody(path + "/pages/2?width=800")
		log.expect(part, "delivered delegate bao-cao.pdf|Phiên họp thường kỳ")
		r.AdvanceClock(time.Hour)
	}

	delegate.expectError(
		"GET",
		strings.Replace(openDocumentPath(restrictedHash), "open", "closed", 1),
		nil,
		http.StatusNotFound,
		protocol.CodeNotFound,
	)

	log.expect("refused request")
	delegate.fetchBody(path)
	delegate.fetchBody(path)
	log.expect("the PDF, twice", "downloaded delegate bao-cao.pdf", "downloaded delegate bao-cao.pdf")
	delegate.fetchBody(path + "/annotated?layer=shared&prefetch")
	log.expect("annotated copy", "downloaded delegate Báo cáo")
	secretary.fetchBody("/v1/meetings/" + testMeetingID + "/seat-cards")
	log.expect("generated file", "exported secretary Mã QR báo có mặt.pdf|Phiên họp thường kỳ")
	delegate.export(protocol.ExportRequest{Kind: protocol.ExportData, Meeting: testMeetingID})
	log.expect("data export", "exported delegate ", "included delegate ")
	secretary.export(protocol.ExportRequest{Kind: protocol.ExportPack, Meeting: testMeetingID, Restricted: true})
	log.expect("pack", "exported secretary ", "included secretary bao-cao.pdf", "included secretary nhan-su.pdf")
	secretary.upload("phu-luc.pdf", servertest.PDF("annex", 1))
	log.expect("upload", "uploaded secretary phu-luc.pdf")

	newOtherSystem(secretary, "a").fetchBody("/api/v1/meetings/" + testMeetingID + "/files/" + hash)
	log.expect("API", "downloaded api:a bao-cao.pdf|Phiên họp thường kỳ")

	browser := newNoScriptBrowser(t, r)
	browser.signIn(servertest.Delegate)
	browser.open("/read/" + testMeetingID + "/open/" + hash)
	browser.open("/read/" + testMeetingID + "/open/" + hash + "?page=2")
	log.expect("page without scripts", "opened delegate bao-cao.pdf")

	chair := newSignedInDevice(t, r, servertest.Chair)
	for _, c := range []meeting.Command{
		meeting.OpenSitting{},
		meeting.SetItemState{Item: "open", To: meeting.Running},
		meeting.GivePresenter{Item: "open", To: servertest.Chair},
		meeting.ShowPage{Item: "open", PageRef: meeting.PageRef{Document: "d1", Version: 1, Page: 2}},
	} {
		chair.runCommand(testMeetingID, c)
	}

	r.AdvanceClock(10 * time.Minute)
	browser.open("/read/" + testMeetingID + "/now")
	log.expect("presented page without scripts", "opened delegate bao-cao.pdf")
}

func TestMailedAttachmentsAreAudited(t *testing.T) { // [H70]
	r := servertest.New(t)
	log := watchAuditLog(t, r)
	trail := audittrail.Trail{Log: r.Services().AuditLog}
	mailing := sendqueue.Mailing{
		ID:          "m1",
		Attachments: []sendqueue.Attachment{{Name: "giay-moi.pdf"}},
		Messages:    []sendqueue.Message{{Person: servertest.Chair}, {Person: servertest.Guest, NoAttachments: true}},
	}

	trail.RecordMailing(t.Context(), mailing)
	trail.RecordMailing(t.Context(), mailing)

	got := log.newRecords()
	if len(got) != 1 || got[0].What != protocol.AuditMailed || got[0].Title != "giay-moi.pdf" || got[0].Detail != "Đỗ Khắc Tường" {
		t.Errorf("recorded %+v, want one attachment with one recipient", got)
	}
}

func TestRightsAndSettingsAreAudited(t *testing.T) { // [H70]
	r := servertest.New(t)
	admin, _, _ := prepareMeeting(t, r)
	log := watchAuditLog(t, r)
	person := roster.Person{ID: "lan", Kind: roster.KindPerson, Name: "Lan"}

	admin.expectStatus(
		"POST",
		"/v1/people",
		protocol.CreatePersonRequest{Person: person.WithRoles(roster.Auditor), PIN: servertest.PIN},
		http.StatusCreated,
	)

	log.expect("new auditor", "person_added secretary Lan", "right_granted secretary Lan|auditor")
	admin.callJSON("PUT", "/v1/people/lan", person.WithRoles(roster.Secretary), nil)
	log.expect("other role", "right_granted secretary Lan|secretary", "right_revoked secretary Lan|auditor")

	admin.expectStatus(
		"POST",
		"/v1/organization/changes",
		org.Change{Units: []org.Unit{{ID: "u", Name: "Tài chính", Admins: []org.PersonID{"lan"}}}},
		http.StatusNoContent,
	)

	log.expect("unit administrator", "right_granted secretary Lan · Tài chính|unit_admin", "setting_changed secretary")

	socket := admin.connect()
	socket.send(protocol.Message{
		Type:    protocol.TypeCommand,
		Command: "over-socket",
		Stream:  protocol.MeetingStream(testMeetingID),
		Body: encodeCommand(t, meeting.SetParticipant{
			Participant: meeting.Participant{Person: "lan", Roles: []meeting.Role{meeting.Secretary}},
		}),
	})

	socket.readUntil(protocol.TypeCommandDone)
	log.expect("participant", "participant_set secretary Lan · Phiên họp thường kỳ|participant meeting_secretary")
	admin.runCommand(testMeetingID, meeting.SetAudience{
		ID:         "closed",
		Restricted: true,
		Audience:   []meeting.PersonID{servertest.Secretary, "lan"},
	})

	log.expect("audience", "item_restricted secretary Phiên họp thường kỳ|")

	admin.expectStatus("PUT", "/v1/people/lan/contact", roster.Contact{Mail: "lan@example.vn"}, http.StatusOK)
	got := log.newRecords()
	if len(got) != 1 || got[0].What != protocol.AuditSettingChanged || got[0].Object != "PUT /v1/people/lan/contact" {
		t.Errorf("a setting outside the roster: recorded %+v", got)
	}

	admin.expectStatus("DELETE", "/v1/people/lan", nil, http.StatusNoContent)
	if got := log.newRecords(); len(got) < 2 ||
		got[0].What != protocol.AuditRightRevoked ||
		got[1].What != protocol.AuditPersonRemoved ||
		got[1].Title != "Lan" {
		t.Errorf("removal: recorded %+v", got)
	}
}

func TestSecretBallotsAreNotAudited(t *testing.T) { // [H70]
	r := servertest.New(t)
	h := newVoteFixture(t, r, 2)
	log := watchAuditLog(t, r)
	h.openVote("v1", poll.Secret)
	key := h.votePublicKey("v1")
	h.castBallot(ballotWithMarks(h.obtainSignedBallot(h.members[0], "v1", key, 1), 0), false)
	second := ballotWithMarks(h.obtainSignedBallot(h.members[1], "v1", key, 2), 1)
	h.members[1].callJSON("POST", "/v1/ballots", second, nil) // a careless client sends its session token, and is refused
	h.castBallot(second, false)
	h.closeVote("v1")
	h.waitUntilTallied("v1")
	if got := log.newRecords(); len(got) > 0 {
		t.Errorf("a secret vote left records: %+v", got)
	}
}

func TestActivitiesAreRecordedOnceAndSurviveRestore(t *testing.T) { // [H73]
	r := servertest.New(t)
	_, hash, restrictedHash := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	log := watchAuditLog(t, r)
	yesterday := time.Now().Add(-24 * time.Hour).UTC().Truncate(time.Second)

	opened := protocol.DocumentActivity{
		ID:      "a1",
		Action:  protocol.AuditOpened,
		At:      yesterday,
		Hash:    hash,
		Meeting: testMeetingID,
		Item:    "open",
		Name:    "forged",
	}

	report := func(status int, activities ...protocol.DocumentActivity) {
		t.Helper()
		delegate.expectStatus("POST", "/v1/audit/activities", protocol.DocumentActivities{Activities: activities}, status)
	}
	report(http.StatusNoContent, opened)

	got := log.newRecords()
	if len(got) != 1 || got[0].Title != "bao-cao.pdf" || !got[0].DeviceTime.Equal(yesterday) || got[0].Device.ID != "d-delegate" {
		t.Errorf("recorded %+v", got)
	}

	r.RestoreBackup(r.Backup())
	delegate = newSignedInDevice(t, r, servertest.Delegate)
	report(http.StatusNoContent, opened,
		protocol.DocumentActivity{ID: "a2", Action: protocol.AuditOpened, Hash: restrictedHash, Meeting: testMeetingID, Item: "closed"},
		protocol.DocumentActivity{ID: "a3", Action: protocol.AuditPrinted, Hash: hash, Name: "giay-moi.pdf"})
	log.expect("after a restore", "opened delegate |", "printed delegate giay-moi.pdf|")

	report(http.StatusBadRequest, protocol.DocumentActivity{ID: "a4", Action: protocol.AuditRightGranted, Hash: hash})
	report(http.StatusBadRequest, protocol.DocumentActivity{ID: "a5", Action: protocol.AuditOpened, Hash: "x"})
	report(http.StatusBadRequest, slices.Repeat([]protocol.DocumentActivity{opened}, protocol.MaxDocumentActivities+1)...)
	log.expect("invalid activities")
}

func TestAuditorsFilterAndExportTheAuditLog(t *testing.T) { // [H71] [H74]
	r := servertest.New(t)
	_, hash, _ := prepareMeeting(t, r)
	for id, roles := range map[roster.PersonID][]roster.Role{"auditor": {roster.Auditor}} {
		err := r.Services().AddPerson(
			t.Context(),
			roster.Person{ID: id, Kind: roster.KindPerson, Name: string(id)}.WithRoles(roles...),
			servertest.PIN,
		)
		if err != nil {
			t.Fatal(err)
		}
	}

	newSignedInDevice(t, r, servertest.Delegate).fetchBody(openDocumentPath(hash))
	auditor := newSignedInDevice(t, r, "auditor")
	log := watchAuditLog(t, r)

	var page protocol.AuditLog
	auditor.callJSON("GET", "/v1/audit?category=document,sign_in&person=delegate&text=BAO-CAO+thuong+ky", nil, &page)
	if len(page.Records) != 1 ||
		page.Records[0].What != protocol.AuditDownloaded ||
		page.Records[0].Object != hash ||
		page.RetentionDays != 365 ||
		page.Head == "" {
		t.Errorf("filtered page = %+v", page)
	}

	log.expect("reading", "log_read auditor |category=document,sign_in&person=delegate&text=BAO-CAO thuong ky")
	in := csv.NewReader(strings.NewReader(strings.TrimPrefix(
		auditor.fetchBody("/v1/audit?format=csv&category=rights&text=auditor"),
		"\ufeff",
	)))
	in.FieldsPerRecord = -1
	if rows, err := in.ReadAll(); err != nil || len(rows) < 5 || !slices.Equal(rows[4][4:7], []string{"Cấp quyền", "auditor", "Giám sát"}) {
		t.Errorf("CSV = %q, %v", rows, err)
	}

	log.expect("export", "log_exported auditor ")
	auditor.expectError("GET", "/v1/audit?category=a+b", nil, http.StatusBadRequest, protocol.CodeInvalid)
	auditor.expectError("GET", "/v1/audit?text="+strings.Repeat("x", 201), nil, http.StatusBadRequest, protocol.CodeInvalid)
}

func TestBulkDownloadAlertsAuditors(t *testing.T) { // [H74]
	r := servertest.New(t)
	auditor, _, _ := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	hasAlert := func() bool {
		var list protocol.Meetings
		auditor.callJSON("GET", "/v1/meetings", nil, &list)
		return list.Maintenance != nil && list.Maintenance.AuditAlert
	}

	for i := range audit.BulkDownloadFiles {
		if hasAlert() {
			t.Fatalf("an alert after %d downloads", i)
		}

		id := fmt.Sprint("bulk-", i)
		hash := auditor.upload(id+".pdf", servertest.PDF(id, 1)).Hash
		auditor.runCommand(testMeetingID, meeting.AttachDocument{
			Item:     "open",
			Document: meeting.DocumentID(id),
			Title:    id,
			Hash:     hash,
			Name:     id + ".pdf",
		})

		delegate.fetchBody(openDocumentPath(hash))
	}

	if !hasAlert() {
		t.Error("no alert in the auditor's meeting list")
	}

	var page protocol.AuditLog
	auditor.callJSON("GET", "/v1/audit?category=alert", nil, &page)
	if page.Alerts != 1 || len(page.Records) != 1 || page.Records[0].Person != servertest.Delegate {
		t.Errorf("alerts = %+v", page)
	}
	if hasAlert() {
		t.Error("the alert stays after the auditor read the log")
	}
}

func TestAdministratorWhoIsNoAuditorReadsOnlySignIns(t *testing.T) { // [H71]
	r := servertest.New(t)
	_, hash, _ := prepareMeeting(t, r)
	newSignedInDevice(t, r, servertest.Delegate).fetchBody(openDocumentPath(hash))
	r.Services().AuditLog.Enqueue(t.Context(), audit.Entry{Action: protocol.AuditBulkDownload})

	addPersonWithRole(t, r, roster.Secretary).expectError(
		"GET",
		"/v1/audit?category=sign_in",
		nil,
		http.StatusForbidden,
		protocol.CodeNotAllowed,
	)

	admin := addPersonWithRole(t, r, roster.Administrator)

	var page protocol.AuditLog
	admin.callJSON("GET", "/v1/audit", nil, &page)

	isOther := func(r protocol.AuditRecord) bool { return r.Category != protocol.AuditSignIns }
	if len(page.Records) == 0 || slices.ContainsFunc(page.Records, isOther) || page.Alerts != 0 {
		t.Errorf("page = %+v, want only sign-ins", page)
	}

	for _, query := range []string{"format=csv", "text=" + hash, "category=,"} {
		if body := admin.fetchBody("/v1/audit?" + query); strings.Contains(body, hash) {
			t.Errorf("%s names a document: %s", query, body)
		}
	}

	for _, query := range []string{"category=document", "category=sign_in,alert", "category=official&format=csv"} {
		admin.expectError("GET", "/v1/audit?"+query, nil, http.StatusForbidden, protocol.CodeNotAllowed)
	}
}

func TestOfficialStepsAndCorrectionsAreAudited(t *testing.T) { // [H70]
	r := servertest.New(t)
	f := newOfficialFixture(t, r)
	log := watchAuditLog(t, r)
	ref := meeting.OfficialRef{Type: official.Minutes}

	f.secretary.runCommand(f.meetingID, meeting.CorrectAttendance{
		Sitting: 1,
		Person:  servertest.Guest,
		As:      attendance.AttendsByPhone,
		Reason:  "lý do riêng",
	})

	issued := f.issue(ref, 1)
	var got []string
	for _, record := range log.newRecords() {
		if record.Category == protocol.AuditOfficial {
			title, _, _ := strings.Cut(record.Title, " · ")
			got = append(got, strings.TrimSpace(strings.Join([]string{record.What, record.Person, title, record.Detail}, " ")))
		}
		if record.What == protocol.AuditIssued && record.Object != issued.LatestFile().Hash {
			t.Errorf("the issued file is %q", record.Object)
		}
	}

	want := []string{"attendance_corrected secretary Châu Bảo Toàn " + string(attendance.AttendsByPhone), "approved chair Biên bản",
		"numbered secretary Biên bản số " + issued.NumberText(), "scanned secretary Biên bản số " + issued.NumberText(),
		"issued secretary Biên bản số " + issued.NumberText()}
	if !slices.Equal(got, want) {
		t.Errorf("recorded %q, want %q", got, want)
	}
}
