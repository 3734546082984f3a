//go:build !js

package controller

import (
	"bytes"
	"testing"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// auditRecords returns a person's records of the given categories, newest first.
func (d *testDevice) auditRecords(t *testing.T, person, categories string) []protocol.AuditRecord {
	t.Helper()
	pages := make(chan protocol.AuditLog, 1)
	fetch(
		d,
		protocol.ReadAuditLog.At().Query("person", person).Query("category", categories),
		func(page protocol.AuditLog, _ error) { pages <- page },
	)
	return (<-pages).Records
}

func TestOfflineReadingIsReportedAfterARestart(t *testing.T) {
	r := servertest.New(t)
	auditor := startDevice(t, t.TempDir())
	auditor.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(auditor, 4)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("the document on the device", func() bool {
		s := d.Agenda.Meeting(m.id).Status
		return s.TotalDocuments == 1 && s.CachedDocuments == 1
	})
	if got := auditor.auditRecords(t, servertest.Delegate, "document,delivery"); len(got) != 1 || got[0].What != protocol.AuditDelivered {
		t.Fatalf("prefetching was recorded as %+v, want one delivery", got)
	}

	r.Stop()
	d.mustSucceed(d.Reader.OpenDocument(m.id, m.item, m.doc, 0, 1))
	hash := d.Reader.View(m.id).DocumentHash

	doc, err := d.Reader.Document(m.id, m.item, hash)
	if doc == nil {
		t.Fatal("no document without the server:", err)
	}

	for page := 1; page <= 3; page++ {
		_, _ = doc.PageImage(t.Context(), page, protocol.WidthSmall) // only the request matters
	}

	d.RoomAdmin.ReportPrinted("giay-moi.pdf", []byte("%PDF"))
	d.Device.Close()

	r.Start()
	d = startDevice(t, dir)
	d.waitFor("the reports to be sent", func() bool {
		login := d.Device.CurrentLogin()
		return login != nil && len(login.UserCache.RecordNames(session.ActivityRecordPrefix)) == 0
	})
	var got []protocol.AuditRecord
	auditor.waitFor("the log", func() bool {
		got = auditor.auditRecords(t, servertest.Delegate, "document")
		return len(got) > 0
	})

	byAction := map[string]protocol.AuditRecord{}
	for _, record := range got {
		byAction[record.What] = record
	}

	opened := byAction[protocol.AuditOpened]
	if len(got) != 2 || opened.Object != hash || opened.DeviceTime.IsZero() || byAction[protocol.AuditPrinted].Title != "giay-moi.pdf" {
		t.Errorf("recorded %+v, want one opening and one print", got)
	}
}

func TestUnsentPrintReportHidesFileNameOnSharedDevice(t *testing.T) {
	const name = "giay-moi.pdf"
	r := servertest.New(t)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, true)
	d.waitFor("the room", func() bool { return d.Device.SessionView().RoomID != "" })
	login := d.Device.CurrentLogin()
	room := d.Device.SessionView().RoomID
	key := login.Session.Server().Fingerprint()
	r.Stop()
	login.Session.ActivityLog.ReportPrinted(name, []byte("%PDF"))
	d.Device.Close()

	area := cache.Open(dir, 0).Area("person", room, key.String(), string(servertest.Delegate))
	if len(area.RecordNames(session.ActivityRecordPrefix)) != 1 {
		t.Fatal("the report is not saved")
	}

	for _, record := range area.RecordNames("") {
		if data, _ := area.LoadRecord(record); bytes.Contains(data, []byte(name)) {
			t.Errorf("the record %s has the file's name without the user's key", record)
		}
	}
}
