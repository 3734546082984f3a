package web_test

import (
	"bytes"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/security"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

var anyErasure = protocol.EraseFileRequest{Reason: "Tải nhầm", Places: 9}

func (d *testDevice) uploadStatus(content []byte) int {
	response := d.do("POST", "/v1/documents?name=a.pdf", bytes.NewReader(content), nil)
	_ = response.Body.Close()
	return response.StatusCode
}

func TestUploaderErasesAndUploadsAgain(t *testing.T) { // [H60] [H62a]
	r := servertest.New(t)
	secretary, officeHash, _ := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	chair := newSignedInDevice(t, r, servertest.Chair)
	shelf := meeting.PrivateShelfID(servertest.Delegate)
	hash := delegate.fillShelf(shelf, meeting.ForPrivateLibrary, erasedMarker)
	content := servertest.PDF(erasedMarker, 3)
	delegate.runCommand(shelf, meeting.AttachDocument{Item: "folder", Document: "copy", Title: "Bản sao", Hash: officeHash, Name: "b.pdf"})
	var found protocol.ErasableFiles
	delegate.callJSON("GET", "/v1/erasable-files", nil, &found)
	if len(found.Files) != 1 || found.Files[0].Hash != hash {
		t.Errorf("erasable files: %+v", found)
	}

	delegate.expectError("PUT", "/v1/erasures/"+officeHash, anyErasure, http.StatusNotFound, protocol.CodeNotFound)
	chair.expectError("PUT", "/v1/erasures/"+hash, anyErasure, http.StatusNotFound, protocol.CodeNotFound)
	delegate.erase(hash, 1)
	delegate.erase(hash, 1)

	e := delegate.onlyErasure(r)
	if e.State != protocol.ErasureErased ||
		e.Name == "" ||
		len(filesWithText(t, filepath.Join(r.Dir(), "documents"), erasedMarkerEnd)) > 0 {
		t.Errorf("the uploader sees %+v", e)
	}

	if e := secretary.onlyErasure(r); e.Name != "" || !e.MayAllowUpload || strings.Contains(string(chair.rawGet("/v1/erasures")), hash) {
		t.Errorf("the secretary sees %+v, or the chair sees the erasure", e)
	}

	permission := "/v1/erasures/" + hash + "/upload-permission"
	chair.expectError("POST", permission, nil, http.StatusNotFound, protocol.CodeNotFound)
	secretary.expectStatus("POST", permission, nil, http.StatusOK)
	r.AdvanceClock(25 * time.Hour)
	if delegate.uploadStatus(content) != http.StatusGone {
		t.Error("the permission lasts more than a day")
	}

	delegate.expectStatus("POST", permission, nil, http.StatusOK)
	delegate.expectError("GET", filePath(shelf, "folder", hash)+"/info", nil, http.StatusGone, "document_erased")
	delegate.upload("a.pdf", content)
	r.Stop()
	r.Start()

	records, err := r.Services().AuditLog.Find(t.Context(), audit.Query{Limit: 1000})
	if e := delegate.onlyErasure(r); e.State != protocol.ErasureRestored ||
		!strings.Contains(fmt.Sprint(records), "erased_upload_allowed") {
		t.Errorf("after the upload: %+v, or the permission is not logged (%v)", e, err)
	}

	delegate.expectStatus("GET", filePath(shelf, "folder", hash)+"/pages/1/text", nil, http.StatusOK)
	delegate.erase(hash, 1)
	if delegate.uploadStatus(content) != http.StatusGone {
		t.Error("the permission outlasts a second erasure")
	}
}

func TestOnlyASecretaryOfTheFileAllowsItsUpload(t *testing.T) { // [H62a]
	r := servertest.New(t)
	secretary, hash, _ := prepareMeeting(t, r)
	secretary.erase(hash, 1)

	for _, role := range []roster.Role{roster.Secretary, roster.Administrator} {
		addPersonWithRole(t, r, role).expectError(
			"POST",
			"/v1/erasures/"+hash+"/upload-permission",
			nil,
			http.StatusForbidden,
			protocol.CodeNotAllowed,
		)
	}

	secretary.expectStatus("POST", "/v1/erasures/"+hash+"/upload-permission", nil, http.StatusOK)
}

func TestUploadersNeedTheSecondPersonAndHaveALimit(t *testing.T) { // [H60] [H61]
	r := servertest.New(t)
	reviewer := addPersonWithRole(t, r, roster.Secretary)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	shelf := meeting.PrivateShelfID(servertest.Delegate)
	first := delegate.fillShelf(shelf, meeting.ForPrivateLibrary, "first")
	setSecurityProfile(t, r, security.Level2)
	delegate.erase(first, 1)
	delegate.expectError("POST", "/v1/erasures/"+first+"/approval", nil, http.StatusForbidden, protocol.CodeNotAllowed)
	delegate.expectStatus("GET", filePath(shelf, "folder", first)+"/info", nil, http.StatusOK)
	reviewer.expectStatus("POST", "/v1/erasures/"+first+"/approval", nil, http.StatusOK)
	delegate.expectError("GET", filePath(shelf, "folder", first)+"/info", nil, http.StatusGone, "document_erased")

	for n := 2; n <= 11; n++ {
		id := fmt.Sprint("d", n)
		hash := delegate.upload("a.pdf", servertest.PDF(id, 1)).Hash
		delegate.runCommand(shelf, meeting.AttachDocument{
			Item:     "folder",
			Document: meeting.DocumentID(id),
			Title:    id,
			Hash:     hash,
			Name:     "a.pdf",
		})

		if status := delegate.callJSON("PUT", "/v1/erasures/"+hash, anyErasure, nil); (status == http.StatusOK) != (n <= 10) {
			t.Errorf("request %d: status %d", n, status)
		}
	}
}

func TestRecordCannotBeErased(t *testing.T) { // [H60]
	const id = "plan"
	r := servertest.New(t)
	secretary, votedHash, _ := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	chair := newSignedInDevice(t, r, servertest.Chair)

	expectProtected := func(hash string, devices ...*testDevice) {
		t.Helper()
		for _, d := range append(devices, secretary) {
			d.expectError("PUT", "/v1/erasures/"+hash, anyErasure, http.StatusUnprocessableEntity, protocol.CodeOfficialRecord)
			if strings.Contains(string(d.rawGet("/v1/erasable-files")), hash) {
				t.Error("a protected file is offered")
			}
		}
	}

	wrong := secretary.upload("a.pdf", servertest.PDF("wrong", 1)).Hash
	sent := secretary.upload("a.pdf", servertest.PDF("sent", 1)).Hash
	for _, c := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Kế hoạch", Purpose: meeting.ForOpinions}},
		meeting.PlanConsultation{Title: "Kế hoạch", Questions: []string{"Thông qua"}, Workdays: 2},
		meeting.SetParticipant{
			Participant: meeting.Participant{Person: servertest.Chair, Member: true, Roles: []meeting.Role{meeting.Chair}},
		},
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: true}},
		meeting.AttachDocument{Item: meeting.ConsultationItem, Document: "d", Title: "Dự thảo", Hash: wrong, Name: "a.pdf"},
		meeting.ReplaceDocument{Item: meeting.ConsultationItem, Document: "d", Hash: sent, Name: "a.pdf"},
		meeting.SubmitConsultation{},
	} {
		secretary.runCommand(id, c)
	}

	chair.runCommand(id, meeting.SendConsultation{Submission: 1})
	expectProtected(sent)
	secretary.erase(wrong, 1)

	answerWith := func(content string) string {
		hash := delegate.upload("a.pdf", servertest.PDF(content, 1)).Hash
		delegate.runCommand(id, meeting.AnswerConsultation{
			Ballots: []poll.Ballot{{Marks: []int{0}}},
			File:    secretariat.AnswerFile{File: official.File{Hash: hash}, Name: "a.pdf"},
		})
		return hash
	}

	replaced := answerWith("private")
	expectProtected(replaced, delegate)
	expectProtected(answerWith("opinion"), delegate)
	delegate.erase(replaced, 1)

	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.SetItemState{Item: "open", To: meeting.Running})
	secretary.runCommand(testMeetingID, voteAboutFirstDocument())
	if !strings.Contains(string(secretary.rawGet("/v1/erasable-files")), votedHash) {
		t.Error("a vote protects its text before it has opened")
	}

	chair.runCommand(testMeetingID, meeting.OpenVote{Item: "open", Vote: "v"})
	expectProtected(votedHash)

	progress := addTaskWithFile(t, r, servertest.PDF("progress", 1))
	ref := task.Ref{Task: "t"}
	result := delegate.upload("a.pdf", servertest.PDF("result", 1)).Hash
	delegate.connect().taskCommand(servertest.Delegate, "k4", task.Submit{
		Ref:     ref,
		Message: task.Message{Step: "r", Text: "Xong", Files: []task.File{{Hash: result, Name: "a.pdf"}}},
	})
	expectProtected(result, delegate)
	secretary.connect().taskCommand(servertest.Secretary, "k5", task.Confirm{Ref: ref, Result: "r"})
	expectProtected(result, delegate)
	delegate.erase(progress, 1)
}

func TestStandingDocumentIsListedBrieflyAndCheckedInFull(t *testing.T) { // [H60]
	r := servertest.New(t)
	secretary, hash, _ := prepareMeeting(t, r)
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.SetItemState{Item: "open", To: meeting.Running})
	secretary.runCommand(testMeetingID, voteAboutFirstDocument())
	chair.runCommand(testMeetingID, meeting.OpenVote{Item: "open", Vote: "v"})

	for i := range 21 {
		id := fmt.Sprint("later", i)
		secretary.runCommand(id, meeting.Create{Description: meeting.Description{Title: id}})
		secretary.runCommand(id, meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Một"}})
		secretary.runCommand(id, meeting.AttachDocument{Item: "i", Document: "d", Hash: hash, Name: "quy-che.pdf"})
	}

	var found protocol.ErasableFiles
	secretary.callJSON("GET", "/v1/erasable-files?q=quy-che", nil, &found)
	if len(found.Files) != 1 ||
		found.Files[0].Places != 22 ||
		fmt.Sprint(found.Files[0].Meetings) != "[later16 later17 later18 later19 later20]" {
		t.Errorf("erasable files: %+v", found)
	}

	secretary.expectError(
		"PUT",
		"/v1/erasures/"+hash,
		protocol.EraseFileRequest{Reason: "Tải nhầm", Places: 22},
		http.StatusUnprocessableEntity,
		protocol.CodeOfficialRecord,
	)
}

func TestErasedFileIsNotPutToAVote(t *testing.T) { // [H60] [Q21]
	r := servertest.New(t)
	secretary, hash, _ := prepareMeeting(t, r)
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.SetItemState{Item: "open", To: meeting.Running})
	secretary.runCommand(testMeetingID, voteAboutFirstDocument())
	secretary.erase(hash, 1)
	chair.expectRefusal(testMeetingID, meeting.OpenVote{Item: "open", Vote: "v"}, http.StatusNotFound, protocol.CodeNotFound)
}

func voteAboutFirstDocument() meeting.Command {
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	return meeting.PrepareVote{Item: "open", Vote: "v", Plan: meeting.VotePlan{
		Question: "Thông qua?",
		Electors: meeting.Everybody,
		About:    meeting.PageRef{Document: "d1", Page: 1},
		Poll: poll.Poll{
			Method:  poll.Approve,
			Mode:    poll.NamesShownLive,
			Options: poll.StandardAnswers(poll.AnswerSetLaw, false),
			Rule:    rule,
		},
	}}
}

func TestGradedFileCannotBeErased(t *testing.T) { // [H60]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	secretary.callJSON("PUT", "/v1/independent-lan", protocol.LANDeclaration{Declared: true}, nil)
	hash := secretary.attachMarked(meeting.Handling{Grade: meeting.GradeSecret})
	secretary.expectError("PUT", "/v1/erasures/"+hash, anyErasure, http.StatusUnprocessableEntity, protocol.CodeOfficialRecord)
}

func TestOldConfirmedResultStaysProtectedAndReadable(t *testing.T) { // [H60] [Z7]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	ref := task.Ref{Task: "t"}
	addTaskWithFile(t, r, servertest.PDF("progress", 1))
	result := delegate.upload("a.pdf", servertest.PDF("result", 1)).Hash
	delegate.connect().taskCommand(servertest.Delegate, "k4", task.Submit{
		Ref:     ref,
		Message: task.Message{Step: "r", Text: "Xong", Files: []task.File{{Hash: result, Name: "a.pdf"}}},
	})
	socket := secretary.connect()
	socket.taskCommand(servertest.Secretary, "k5", task.Confirm{Ref: ref, Result: "r"})
	r.AdvanceClock(time.Hour)

	for i := range 200 { // as many finished tasks as a person's list keeps
		later := task.Ref{Task: task.ID(fmt.Sprint("x", i))}
		for j, c := range []task.Command{
			task.Assign{Ref: later, Description: "x", Assignee: task.Party{Person: servertest.Delegate}},
			task.Confirm{Ref: later},
		} {
			if m := socket.taskCommand(servertest.Secretary, fmt.Sprint("c", i, "-", j), c); m.Type != protocol.TypeCommandDone {
				t.Fatalf("%+v", m)
			}
		}
	}

	secretary.expectStatus("GET", "/v1/tasks/t/documents/"+result+"/info", nil, http.StatusOK)
	if _, exported, err := r.Services().Registry.Tasks().History(t.Context(), servertest.Delegate); err != nil || len(exported) != 201 {
		t.Errorf("the history for an export has %d tasks: %v", len(exported), err)
	}

	newSignedInDevice(t, r, servertest.Chair).expectStatus("GET", "/v1/tasks/t/documents/"+result+"/info", nil, http.StatusNotFound)
	delegate.expectError("PUT", "/v1/erasures/"+result, anyErasure, http.StatusUnprocessableEntity, protocol.CodeOfficialRecord)
}

func TestUploadingAFileOfTheOfficeDoesNotMakeItOnesOwn(t *testing.T) { // [H60]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.upload("a.pdf", servertest.PDF("office", 3)).Hash

	secretary.runCommand(testMeetingID, meeting.AttachDocument{
		Item:     "open",
		Document: "office",
		Title:    "Báo cáo",
		Hash:     hash,
		Name:     "a.pdf",
	})

	secretary.runCommand(testMeetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}},
	})
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	delegate.upload("a.pdf", servertest.PDF("office", 3))
	delegate.expectError("PUT", "/v1/erasures/"+hash, anyErasure, http.StatusNotFound, protocol.CodeNotFound)
}

func TestOwnFileCannotBeErasedOnceOthersDependOnIt(t *testing.T) { // [H60]
	for name, change := range map[string]func(secretary, delegate, chair *testDevice, hash string){
		"unchanged": nil,
		"in a second item": func(_, delegate, _ *testDevice, hash string) {
			delegate.runCommand(testMeetingID, meeting.AddItem{
				ID:      "second",
				Type:    meeting.ItemReport,
				Details: meeting.ItemDetails{Title: "Hai"},
			})

			delegate.runCommand(testMeetingID, meeting.AttachDocument{
				Item:     "second",
				Document: "copy",
				Title:    "Bản sao",
				Hash:     hash,
				Name:     "a.pdf",
			})
		},
		"no longer managed": func(secretary, _, _ *testDevice, _ string) {
			secretary.runCommand(testMeetingID, meeting.SetParticipant{
				Participant: meeting.Participant{Person: servertest.Delegate, Member: true},
			})
		},
		"in a closed meeting": func(secretary, _, chair *testDevice, _ string) {
			secretary.runCommand(testMeetingID, meeting.Publish{})
			chair.runCommand(testMeetingID, meeting.OpenSitting{})
			chair.runCommand(testMeetingID, meeting.Close{})
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := servertest.New(t)
			secretary, _, _ := prepareMeeting(t, r)
			delegate := newSignedInDevice(t, r, servertest.Delegate)
			secretary.runCommand(testMeetingID, meeting.SetParticipant{
				Participant: meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}},
			})
			hash := delegate.upload("a.pdf", servertest.PDF("own", 1)).Hash
			want := http.StatusOK

			delegate.runCommand(testMeetingID, meeting.AttachDocument{
				Item:     "open",
				Document: "own",
				Title:    "Báo cáo",
				Hash:     hash,
				Name:     "a.pdf",
			})

			if change != nil {
				change(secretary, delegate, newSignedInDevice(t, r, servertest.Chair), hash)
				want = http.StatusNotFound
			}

			delegate.expectStatus("PUT", "/v1/erasures/"+hash, protocol.EraseFileRequest{Reason: "Tải nhầm", Places: 2}, want)
		})
	}
}

// The acceptance is decided before the erasure's event, and committed after it.
func TestSubmissionIsNotBothAcceptedAndErased(t *testing.T) { // [H60] [H62]
	for name, restoreErr := range map[string]error{"taken back at once": nil, "taken back after a restart": engine.ErrStorageFull} {
		t.Run(name, func(t *testing.T) {
			r := servertest.New(t)
			secretary, _, _ := prepareMeeting(t, r)
			delegate := newSignedInDevice(t, r, servertest.Delegate)
			log := r.EventLog()
			secretary.runCommand(testMeetingID, meeting.RequestSubmission{
				Item: "open",
				From: servertest.Delegate,
				Due:  r.Now().AddDate(0, 0, 20).Format(time.DateOnly),
			})

			hash := delegate.upload("a.pdf", servertest.PDF("submitted", 1)).Hash
			delegate.runCommand(testMeetingID, meeting.Submit{Item: "open", Submission: "s", Hash: hash, Name: "a.pdf"})
			r.StopBackgroundJobs()
			status := make(chan int, 1)
			erasing := make(chan struct{})
			started := sync.OnceFunc(func() { close(erasing) })
			erase := func() int { return delegate.callJSON("PUT", "/v1/erasures/"+hash, anyErasure, nil) }

			log.BeforeAppend(func(b engine.LogWriteBatch) {
				switch {
				case b.Owner == protocol.MeetingStream(testMeetingID):
					go func() {
						status <- erase()
						started()
					}()
					<-erasing
					time.Sleep(100 * time.Millisecond) // a second check that does not wait would pass now
				case bytes.Contains(b.Entries[0].Body, []byte(roster.FileErased{}.Kind())):
					started()
				default:
					log.FailNext(restoreErr)
				}
			})

			secretary.runCommand(testMeetingID, meeting.AcceptSubmission{Item: "open", Submission: "s", Document: "s"})
			if <-status == http.StatusOK || r.Services().Registry.Roster().State().ErasedFiles[hash] != (restoreErr != nil) {
				t.Error("the member erased an accepted submission, or the erasure was not taken back")
			}
			if erase() == http.StatusOK {
				t.Error("a repeated request succeeds")
			}

			log.BeforeAppend(func(engine.LogWriteBatch) {})
			r.Stop()
			r.Start()
			if err := r.Services().Erasure.Finish(t.Context()); err != nil || len(r.Services().Registry.Roster().State().ErasedFiles) > 0 {
				t.Errorf("the file stays erased: %v", err)
			}

			secretary.expectStatus("GET", filePath(testMeetingID, "open", hash)+"/pages/1/text", nil, http.StatusOK)
		})
	}
}

func TestErasureKeepsAnotherConversionThatIsInUse(t *testing.T) { // [H62]
	r := servertest.New(t)
	_, first, _ := prepareMeeting(t, r)

	err := r.Services().AddPerson(
		t.Context(),
		roster.Person{ID: "reviewer", Name: "Người duyệt"}.WithRoles(roster.Secretary),
		servertest.PIN,
	)
	if err != nil {
		t.Fatal(err)
	}

	secretary := addPersonWithRole(t, r, roster.Secretary)
	reviewer := newSignedInDevice(t, r, "reviewer")
	second := secretary.upload("b.pdf", servertest.PDF("second", 1)).Hash
	secretary.runCommand(testMeetingID, meeting.TakeOver{})

	secretary.runCommand(testMeetingID, meeting.AttachDocument{
		Item:     "open",
		Document: "second",
		Title:    "Bản hai",
		Hash:     second,
		Name:     "b.pdf",
	})

	setSecurityProfile(t, r, security.Level2)
	original := document.OriginalFile{Hash: strings.Repeat("0", 64), Name: "a.docx", SizeBytes: 1}
	for _, hash := range []string{first, second} { // the second conversion appears while the first request waits
		if err := r.DocumentStore().PutOriginal(t.Context(), hash, original); err != nil {
			t.Fatal(err)
		}
		secretary.erase(hash, 1)
	}

	reviewer.expectStatus("POST", "/v1/erasures/"+first+"/approval", nil, http.StatusOK)
	secretary.expectStatus("GET", filePath(testMeetingID, "open", second)+"/pages/1/text", nil, http.StatusOK)
	reviewer.expectStatus("POST", "/v1/erasures/"+second+"/approval", nil, http.StatusOK)
	if !r.Services().Registry.Roster().State().ErasedFiles[original.Hash] {
		t.Error("the original outlasts its last conversion")
	}
}
