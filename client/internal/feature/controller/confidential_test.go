//go:build !js

package controller

import (
	"bytes"
	"path/filepath"
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/feature/reader"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// cachedParts counts the stored document parts of a device. They are encrypted, so their content cannot be searched.
func cachedParts(t *testing.T, dir string) int {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*/*/page/*/*"))
	if err != nil {
		t.Fatal(err)
	}
	return len(files)
}

func (d *testDevice) waitForConfirmation(m testMeeting, person string) {
	d.t.Helper()
	d.waitFor("the confirmation of "+person, func() bool {
		got, _ := device.Fetch(d.Device.CurrentLogin(), protocol.ListDeliveries.At(m.id, string(m.item), string(m.doc)))
		for _, delivery := range got.Devices {
			if delivery.Person == person {
				return !delivery.Deleted.IsZero()
			}
		}
		return false
	})
}

func TestDeviceReplacesCleanPagesAndObeysRecall(t *testing.T) {
	var wholeMeeting reader.SearchScope
	r := servertest.New(t)
	dir := t.TempDir()
	secretary := startDevice(t, t.TempDir())
	reader := startDevice(t, dir)
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	reader.signIn(r, servertest.Delegate, false)
	reader.Device.OpenMeeting(m.id)
	s := reader.Device.CurrentLogin().Session
	ref := session.DocumentRef{Meeting: m.id, Item: m.item, Hash: m.documentHash}
	var clean []byte
	reader.waitFor("the info, and the image and text of both pages", func() bool { // the presented page may also have a small image
		clean, _ = s.Documents.CachedPageImage(ref, 1, protocol.WidthLarge)
		return clean != nil && cachedParts(t, dir) >= 5
	})

	reader.waitFor("the text", func() bool { return reader.searchAndWait(m.id, wholeMeeting, "bao cao").HitCount > 0 })
	if _, ok := reader.Device.MayStorePicture(m.documentHash); !ok {
		t.Error("no picture of an ordinary file may be stored")
	}

	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetDocumentHandling{
		Item:     m.item,
		Document: m.doc,
		Handling: meeting.Handling{Recall: meeting.RecallAfterItem},
	}))

	reader.waitFor("only watermarked pages", func() bool {
		marked, ok := s.Documents.CachedPageImage(ref, 1, protocol.WidthLarge)
		// with the small image of the presented page
		return ok && !bytes.Equal(marked, clean) && s.Documents.CachedImageWidth(ref, 2) > 0 && cachedParts(t, dir) <= 4
	})

	if _, ok := s.Documents.CachedPageText(ref, 1); ok || reader.Reader.SearchResults(m.id).HitCount > 0 {
		t.Error("the device still has the text")
	}
	if _, ok := reader.Device.MayStorePicture(m.documentHash); ok {
		t.Error("a picture of the file may still be stored")
	}

	reader.Device.Close() // the device misses the recall
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetItemState{Item: m.item, To: meeting.Done}))
	secretary.waitFor("the recall", func() bool {
		_, err := secretary.Reader.Document(m.id, m.item, m.documentHash)
		return device.ErrorCode(err) == string(meeting.Recalled) && secretary.Agenda.Meeting(m.id).Status.PendingCommands == 0
	})
	startDevice(t, dir)
	secretary.waitForConfirmation(m, servertest.Delegate)
	if n := cachedParts(t, dir); n != 0 {
		t.Errorf("%d parts remain after the confirmation", n)
	}
}

// The device has restarted since the meeting, and so no longer follows it.
func TestNewRulesReachAMeetingThatTheDeviceDoesNotFollow(t *testing.T) { // [A25]
	for name, c := range map[string]struct {
		rules meeting.Handling
		want  meeting.Code
	}{
		"recall":              {meeting.Handling{Recall: meeting.RecallNow}, meeting.Recalled},
		"not kept on devices": {meeting.Handling{NoOffline: true}, session.OnlineOnly},
		"watermark":           {meeting.Handling{Watermark: true}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			r := servertest.New(t)
			secretary := startDevice(t, t.TempDir())
			secretary.signIn(r, servertest.Secretary, false)
			m := openTestMeeting(secretary, 2)
			dir := t.TempDir()
			d := fetchDocument(t, r, dir, servertest.Delegate, m)
			fetchDocument(t, r, t.TempDir(), servertest.Chair, m).Device.Close() // it never connects again
			closeMeeting(secretary, m)
			d.waitFor("the end of the meeting", func() bool { return d.Agenda.Meeting(m.id).Phase == meeting.Closed })
			d.Device.Close()

			d = startDevice(t, dir)
			d.waitFor("a connection without the meeting", func() bool {
				v := d.Device.SessionView()
				return v.ConnState == session.ConnLive && len(v.Meetings) == 0
			})
			if cachedParts(t, dir) == 0 {
				t.Fatal("the device has already dropped the document")
			}

			change := meeting.SetDocumentHandling{Item: m.item, Document: m.doc, Handling: c.rules}
			secretary.mustSucceed(secretary.Device.Submit(m.id, change))
			secretary.waitForConfirmation(m, servertest.Delegate)
			if n := cachedParts(t, dir); n != 0 {
				t.Errorf("%d parts remain after the confirmation", n)
			}

			first := mustFetch(secretary, protocol.ListDeliveries.At(m.id, string(m.item), string(m.doc))).Devices
			if !slices.ContainsFunc(first, func(d protocol.Delivery) bool { return d.Person == servertest.Chair && d.Unconfirmed }) {
				t.Errorf("the chair's device is not listed as unconfirmed: %+v", first)
			}

			d = restartOffline(t, d, r, dir)
			d.Device.OpenMeeting(m.id)
			d.waitFor("the reason", func() bool {
				items := d.Agenda.Meeting(m.id).Items
				return len(items) > 0 && items[0].Documents[0].File.Withheld == c.want && items[0].Documents[0].File.Handling.Watermark
			})
			if doc, _ := d.Reader.Document(m.id, m.item, m.documentHash); doc != nil {
				t.Error("the document opens without a connection")
			}
		})
	}
}

// The device has fetched the watermarked pages from one meeting, and shows them in both.
func TestRecallReachesAWatermarkedCopyThatTwoMeetingsShare(t *testing.T) { // [A25]
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	setRules := func(m testMeeting, rules meeting.Handling) {
		secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetDocumentHandling{Item: m.item, Document: m.doc, Handling: rules}))
		secretary.waitFor("the rules", func() bool { return secretary.Agenda.Meeting(m.id).Status.PendingCommands == 0 })
	}
	first := openTestMeeting(secretary, 2)
	second := openTestMeeting(secretary, 2)
	for _, m := range []testMeeting{first, second} {
		setRules(m, meeting.Handling{Watermark: true})
		closeMeeting(secretary, m)
	}

	dir := t.TempDir()
	d := fetchDocument(t, r, dir, servertest.Delegate, first)
	d.Device.OpenMeeting(second.id)
	d.waitFor("the second meeting", func() bool { return d.Agenda.Meeting(second.id).Status.CachedDocuments == 1 })
	d.Device.Close()

	d = startDevice(t, dir)
	setRules(second, meeting.Handling{Recall: meeting.RecallNow})
	secretary.waitForConfirmation(second, servertest.Delegate)
	d = restartOffline(t, d, r, dir)
	d.Device.OpenMeeting(second.id)
	d.waitFor("the recall", func() bool {
		items := d.Agenda.Meeting(second.id).Items
		return len(items) > 0 && items[0].Documents[0].File.Withheld == meeting.Recalled
	})
}

// fetchDocument lets a device download a meeting's document in the background.
func fetchDocument(t *testing.T, r *servertest.Room, dir string, person meeting.PersonID, m testMeeting) *testDevice {
	t.Helper()
	d := startDevice(t, dir)
	d.signIn(r, person, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("the download", func() bool { return d.Agenda.Meeting(m.id).Status.CachedDocuments == 1 })
	return d
}

func closeMeeting(secretary *testDevice, m testMeeting) {
	secretary.t.Helper()
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.Close{}))
	secretary.waitFor("the end of the meeting", func() bool {
		v := secretary.Agenda.Meeting(m.id)
		return v.Phase == meeting.Closed && v.Status.PendingCommands == 0
	})
}

// The restored server has no record of the delivery, like one that was upgraded from a release without such records.
func TestRecallReachesACopyThatTheServerHadForgotten(t *testing.T) { // [A25]
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	closeMeeting(secretary, m)
	backup := r.Backup()
	dir := t.TempDir()
	fetchDocument(t, r, dir, servertest.Delegate, m).Device.Close()

	r.RestoreBackup(backup)
	secretary.signInAgain(servertest.Secretary, false)
	d := startDevice(t, dir)
	d.signInAgain(servertest.Delegate, false)
	d.waitFor("the connection", func() bool { return d.Device.SessionView().ConnState == session.ConnLive })
	if cachedParts(t, dir) == 0 {
		t.Fatal("the device has already dropped the document")
	}

	secretary.Device.OpenMeeting(m.id)
	secretary.waitFor("the meeting", func() bool { return len(secretary.Agenda.Meeting(m.id).Items) > 0 })
	recall := meeting.SetDocumentHandling{Item: m.item, Document: m.doc, Handling: meeting.Handling{Recall: meeting.RecallNow}}
	secretary.mustSucceed(secretary.Device.Submit(m.id, recall))
	secretary.waitForConfirmation(m, servertest.Delegate)
	if n := cachedParts(t, dir); n != 0 {
		t.Errorf("%d parts remain after the confirmation", n)
	}
}

// The reader cannot see the item that has the rules, or can and so keeps a watermarked copy of the same file.
func TestStoredCopyClosesWhenItsFileGetsRulesElsewhere(t *testing.T) { // [A23]
	for name, seesRules := range map[string]bool{"unknown rules": false, "known rules": true} {
		t.Run(name, func(t *testing.T) {
			r := servertest.New(t)
			secretary := startDevice(t, t.TempDir())
			d := startDevice(t, t.TempDir())
			secretary.signIn(r, servertest.Secretary, false)
			shelf := secretary.addFolderWithDocument(meeting.SharedShelfID, "Báo cáo", library.Audience{})
			m := openTestMeeting(secretary, 1)
			hash := secretary.waitForOnlyDocument(shelf.Place).Hash
			_, err := secretary.Library.Copy(shelf, library.Place{MeetingID: m.id, Item: m.item})
			secretary.mustSucceed(err)
			copied := secretary.Agenda.Meeting(m.id).Items[0].Documents[1].ID

			if !seesRules {
				secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetAudience{
					ID:         m.item,
					Restricted: true,
					Audience:   []meeting.PersonID{servertest.Chair},
				}))
			}

			d.signIn(r, servertest.Delegate, false)
			d.Device.OpenMeeting(m.id)
			d.Library.Open()
			d.waitForOnlyDocument(shelf.Place)
			var doc *reader.Document
			load := func() bool {
				doc, err = d.Reader.Document(shelf.MeetingID, shelf.Item, hash)
				return doc != nil
			}
			d.waitFor("the document", load)
			open := doc
			_, err = open.PageImage(t.Context(), 1, protocol.WidthLarge)
			d.mustSucceed(err)
			d.waitFor("the text", func() bool { return d.searchAndWait(shelf.MeetingID, reader.SearchScope{}, "bao cao").HitCount > 0 })
			hasExcerpt := func(v reader.MeetingSearchView) bool {
				return slices.ContainsFunc(v.Meetings, func(m protocol.MeetingMatch) bool {
					return m.Meeting.ID == shelf.MeetingID && m.Pages > 0
				})
			}

			d.waitFor("the index", func() bool { return hasExcerpt(d.findMeetingsAndWait(reader.MeetingFilter{}, "bao cao")) })
			d.mustSucceed(d.Reader.OpenDocument(shelf.MeetingID, shelf.Item, shelf.Document, 0, 1))
			d.mustSucceed(d.Reader.ToggleBookmark(shelf.MeetingID, d.Reader.CurrentPosition(shelf.MeetingID)))
			d.waitFor("the bookmark", func() bool { return len(d.annotatedPages(shelf.MeetingID)) > 0 })

			secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetDocumentHandling{
				Item:     m.item,
				Document: copied,
				Handling: meeting.Handling{Watermark: true},
			}))

			d.waitFor("the open document to close", open.IsOutdated)
			if seesRules {
				d.waitFor("the watermarked copy", func() bool {
					_, err := d.Device.CurrentLogin().Session.Documents.DocumentInfo(t.Context(), session.DocumentRef{
						Meeting: m.id,
						Item:    m.item,
						Hash:    hash,
					})
					return err == nil
				})
			}
			if open.CachedImageWidth(1) > 0 {
				t.Error("the device still has the page")
			}

			if load() || device.ErrorCode(err) != string(meeting.ConfidentialElsewhere) {
				t.Errorf("the document opens again: %v", err)
			}
			if d.Reader.SearchResults(shelf.MeetingID).HitCount > 0 || d.Reader.HasCover(shelf.MeetingID, shelf.Item, hash) {
				t.Error("its excerpts or its cover are still shown")
			}
			if hasExcerpt(d.Reader.MeetingSearchResults()) {
				t.Error("the search of all meetings still has its excerpts")
			}
			if !d.Annotations.Summary(shelf.MeetingID).Items[0].Documents[0].IsConfidential {
				t.Error("the notes still show parts of its pages")
			}

			secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetDocumentHandling{Item: m.item, Document: copied}))
			d.waitFor("the end of the block, without opening the document", func() bool {
				return d.Reader.HasCover(shelf.MeetingID, shelf.Item, hash)
			})
			d.waitFor("the document to return", load)
		})
	}
}

// The device has restarted since it learned of the rules, and follows no meeting that could tell it of their end.
func TestFileOfATaskOpensAgainWhenRulesElsewhereAreLifted(t *testing.T) { // [A23]
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 1)
	ref := task.Ref{Task: "t"}
	message := task.Message{Step: "s", Files: []task.File{{Hash: m.documentHash, Name: "a.pdf"}}}
	assign := task.Assign{Ref: ref, Description: "Trình phương án", Assignee: task.Party{Person: servertest.Delegate}}
	secretary.mustSucceed(r.ExecuteTask(servertest.Secretary, assign))
	secretary.mustSucceed(r.ExecuteTask(servertest.Secretary, task.Answer{Ref: ref, Message: message}))

	dir := t.TempDir()
	d := fetchDocument(t, r, dir, servertest.Delegate, m)
	closeMeeting(secretary, m)
	d.waitFor("the end of the meeting", func() bool { return d.Agenda.Meeting(m.id).Phase == meeting.Closed })
	change := meeting.SetDocumentHandling{Item: m.item, Document: m.doc, Handling: meeting.Handling{NoOffline: true}}
	secretary.mustSucceed(r.Execute(m.id, servertest.Secretary, change))
	secretary.waitForConfirmation(m, servertest.Delegate)
	d.Device.Close()

	change.Handling = meeting.Handling{}
	secretary.mustSucceed(r.Execute(m.id, servertest.Secretary, change))
	d = startDevice(t, dir)
	file := reader.File{DocumentRef: session.DocumentRef{Task: ref.Task, Hash: m.documentHash}}
	d.waitFor("the end of the block", func() bool { return d.Reader.FileView(file, 1).DocumentHash != "" })
	d.waitFor("the file", func() bool {
		doc, _ := d.Reader.TaskDocument(ref.Task, m.documentHash)
		return doc != nil
	})
}

func TestBlockedDocumentIsNotWaitingForItsDownload(t *testing.T) { // [A23]
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	d := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	file := samplePDF("Báo cáo", 1)
	plain := openTestMeetingWith(secretary, file)
	other := desk.ItemForm{Title: "Nhân sự", Kind: meeting.ItemReport, Restricted: true}
	item, err := secretary.MeetingAdmin.AddItem(plain.id, other, "")
	secretary.mustSucceed(err)
	copied, err := secretary.Library.Copy(
		library.Source{Place: library.Place{MeetingID: plain.id, Item: plain.item}, Document: plain.doc},
		library.Place{MeetingID: plain.id, Item: item},
	)
	secretary.mustSucceed(err)
	secretary.mustSucceed(secretary.Device.Submit(plain.id, meeting.SetDocumentHandling{
		Item:     item,
		Document: copied,
		Handling: meeting.Handling{Watermark: true},
	}))

	secretary.waitFor("the rules", func() bool { return secretary.Agenda.Meeting(plain.id).Status.PendingCommands == 0 })
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(plain.id)
	d.waitFor("the refusal", func() bool {
		return d.Device.SessionView().FileStatesIn(plain.id)(plain.item, plain.documentHash).Withheld == meeting.ConfidentialElsewhere
	})
	d.waitFor("an empty counter", func() bool { return d.Agenda.Meeting(plain.id).Status.TotalDocuments == 0 })
}

func TestOnlineOnlyDocumentIsNeverStored(t *testing.T) {
	r := servertest.New(t)
	dir := t.TempDir()
	secretary := startDevice(t, t.TempDir())
	reader := startDevice(t, dir)
	secretary.signIn(r, servertest.Secretary, false)
	file := samplePDF("Báo cáo", 2)
	file.Handling.NoOffline = true
	m := openTestMeetingWith(secretary, file)
	reader.signIn(r, servertest.Delegate, false)
	reader.Device.OpenMeeting(m.id)
	reader.waitFor("the document", func() bool {
		doc, _ := reader.Reader.Document(m.id, m.item, m.documentHash)
		return doc != nil && reader.Reader.View(m.id).DocumentHash != ""
	})

	doc, _ := reader.Reader.Document(m.id, m.item, m.documentHash)
	if _, err := doc.PageImage(t.Context(), 2, protocol.WidthSmall); err != nil {
		t.Fatal(err)
	}
	if n, status := cachedParts(t, dir), reader.Agenda.Meeting(m.id).Status; n != 0 || status.TotalDocuments != 0 {
		t.Errorf("%d parts are stored, and %d documents wait for their download", n, status.TotalDocuments)
	}

	r.Stop()
	reader.waitFor("the document to close", func() bool {
		v := reader.Reader.View(m.id)
		return v.DocumentHash == "" && v.Document.File.Withheld == session.OnlineOnly
	})
	r.Start()
	reader.Device.CurrentLogin().Session.Connection.Redial()
	reader.waitFor("the document to return", func() bool { return reader.Reader.View(m.id).DocumentHash != "" })
}

func TestStampOnAScanGivesAWarning(t *testing.T) {
	r := servertest.New(t)
	r.Stop()
	r.WithOCR = true
	r.OCRText = servertest.TitleSecretStamp
	r.Start()
	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(d, 1)
	d.MeetingAdmin.AttachFile(m.id, m.item, samplePDF(servertest.TitlePrefixNoText, 3))
	d.waitFor("the warning", func() bool {
		uploads := d.MeetingAdmin.MeetingEditorView(m.id).Uploads
		return len(uploads) == 1 && uploads[0].SecrecyStamp == meeting.GradeSecret
	})
}

func TestCopiedMeetingKeepsTheTimeOfRecall(t *testing.T) {
	r := servertest.New(t)
	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Secretary, false)
	file := samplePDF("Báo cáo", 1)
	file.Handling.Recall = meeting.RecallAfterItem
	id, err := d.MeetingAdmin.CopyMeeting(
		openTestMeetingWith(d, file).id,
		desk.MeetingForm{Title: "Phiên sau"},
		desk.CopyOptions{OtherItems: true, OtherDocuments: true},
	)

	d.mustSucceed(err)
	d.waitFor("the copy", func() bool {
		v := d.Agenda.Meeting(id)
		return v.Status.PendingCommands == 0 &&
			len(v.Items) == 1 &&
			len(v.Items[0].Documents) == 1 &&
			v.Items[0].Documents[0].Handling.Recall == meeting.RecallAfterItem
	})
}

func TestCoverWorksOfflineIsNoOpeningAndEndsWithConfidentiality(t *testing.T) {
	r := servertest.New(t)
	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(d, 2)
	d.waitFor("the cover", func() bool {
		_, err := d.Reader.Cover(t.Context(), m.id, m.item, m.documentHash)
		return err == nil
	})
	r.Stop()
	if img, err := d.Reader.Cover(t.Context(), m.id, m.item, m.documentHash); err != nil || img.Rect.Dx() != protocol.WidthSmall {
		t.Fatal("no cover without the server:", err)
	}

	d.mustSucceed(d.Device.Submit(m.id, meeting.SetDocumentHandling{
		Item:     m.item,
		Document: m.doc,
		Handling: meeting.Handling{Watermark: true},
	}))

	d.waitFor("the cover to be refused", func() bool {
		_, err := d.Reader.Cover(t.Context(), m.id, m.item, m.documentHash)
		return device.ErrorCode(err) == protocol.CodeNotFound
	})
	if reports := d.Device.CurrentLogin().UserCache.RecordNames(session.ActivityRecordPrefix); len(reports) > 0 {
		t.Errorf("a cover was reported as an opening: %q", reports)
	}
}
