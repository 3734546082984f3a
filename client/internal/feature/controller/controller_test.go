//go:build !js

package controller

import (
	"bytes"
	"context"
	"errors"
	"io"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/server/servertest"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// waitTimeout limits each wait. It is reached only when a test fails.
const waitTimeout = 90 * time.Second

// testDevice is a controller with test helpers.
type testDevice struct {
	*Controller
	t       testing.TB
	changed chan struct{}

	mu          sync.Mutex
	noticeCodes []string
}

func startDevice(t testing.TB, dir string) *testDevice {
	t.Helper()
	return startDeviceWith(t, device.Options{CacheDir: dir, DeviceName: "tablet"}, nil)
}

// startDeviceWith starts a device with discovery disabled. ballotDelay delays its secret ballots.
func startDeviceWith(t testing.TB, opt device.Options, ballotDelay func() time.Duration) *testDevice {
	t.Helper()
	opt.ClientVersion = "test"
	opt.FindRooms = func(discovery.RoomProbeFunc) device.RoomFinder { return nil }
	c := newWithBallotDelay(opt, ballotDelay)
	d := &testDevice{Controller: c, t: t, changed: make(chan struct{}, 1)}
	t.Cleanup(c.Device.Close)

	c.Device.Subscribe(func() {
		select {
		case d.changed <- struct{}{}:
		default:
		}
	})

	c.Device.OnNotice(func(n device.UserNotice) {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.noticeCodes = append(d.noticeCodes, n.ErrorCode)
		d.Device.MarkChanged()
	})

	return d
}

// waitFor waits until the condition is true. It checks the condition after each change notification and also
// periodically, because cache files change without a notification.
func (d *testDevice) waitFor(description string, condition func() bool) {
	d.t.Helper()
	limit := time.NewTimer(waitTimeout)
	defer limit.Stop()

	again := time.NewTicker(50 * time.Millisecond)
	defer again.Stop()

	for !condition() {
		select {
		case <-again.C:
		case <-d.changed:
		case <-limit.C:
			d.t.Fatalf(
				"timed out waiting for %s (stage %s, sign-in error %q, view %s %v, notices %v)",
				description,
				d.Device.Stage(),
				d.Device.SignIn().ErrorCode,
				d.Device.SessionView().ConnState,
				d.Device.SessionView().EndErr,
				d.noticeCodes,
			)
		}
	}
}

func (d *testDevice) gotNotice(code string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, c := range d.noticeCodes {
		if c == code {
			return true
		}
	}
	return false
}

// signIn signs a user in on a device that does not know the room yet.
func (d *testDevice) signIn(r *servertest.Room, person meeting.PersonID, sharedDevice bool) {
	d.t.Helper()
	if err := d.Device.JoinRoomAtAddress(r.URL); err != nil {
		d.t.Fatalf("entering the address: %s", err)
	}

	d.waitFor("sign-in", func() bool { return d.Device.Stage() == device.StageSignIn })
	d.Device.ConfirmKeyCode()
	d.Device.SignInAs(person, servertest.PIN, sharedDevice)
	d.waitFor("inside", func() bool { return d.Device.Stage() == device.StageSignedIn })
	d.waitFor("live", func() bool {
		return d.Agenda.Meetings().Status.ConnState == session.ConnLive && d.Agenda.Meetings().Loaded
	})
}

// currentItem returns the meeting's running item, as the device sees it.
func (d *testDevice) currentItem(meetingID string) meeting.ItemID {
	return d.Device.SessionView().Meetings[meetingID].Current
}

func (d *testDevice) mustSucceed(err error) {
	d.t.Helper()
	if err != nil {
		d.t.Fatalf("refused: %s", err)
	}
}

func samplePDF(title string, pages int) desk.File {
	data := servertest.PDF(title, pages)
	return desk.File{Name: title + ".pdf", Size: int64(len(data)), Open: func() (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(data)), nil
	}}
}

// testMeeting identifies a running meeting with one item and one document.
type testMeeting struct {
	id           string
	item         meeting.ItemID
	doc          meeting.DocumentID
	documentHash string
}

// openTestMeeting has the secretary create and open a meeting with a document of the given length.
func openTestMeeting(d *testDevice, pages int) testMeeting {
	d.t.Helper()
	return openTestMeetingWith(d, samplePDF("Báo cáo", pages))
}

func openTestMeetingWith(d *testDevice, file desk.File) testMeeting {
	d.t.Helper()
	id, err := d.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Phiên họp tháng 11", Place: "Hội trường", Starts: time.Now()})
	d.mustSucceed(err)
	item, err := d.MeetingAdmin.AddItem(
		id,
		desk.ItemForm{Title: "Báo cáo kinh tế - xã hội", Kind: meeting.ItemReport, PlannedMinutes: 20},
		"",
	)

	d.mustSucceed(err)
	for who, functions := range map[meeting.PersonID][]meeting.Role{
		servertest.Chair: {meeting.Chair}, servertest.Delegate: nil, servertest.Screen: {meeting.Projector},
	} {
		d.mustSucceed(d.Device.Submit(id, meeting.SetParticipant{Participant: meeting.Participant{Person: who, Roles: functions}}))
	}

	d.MeetingAdmin.AttachFile(id, item, file)
	d.waitFor("document", func() bool {
		v := d.MeetingAdmin.MeetingEditorView(id)
		if len(v.Uploads) > 0 && v.Uploads[0].Stage == desk.UploadFailed {
			d.t.Fatalf("upload: %s", v.Uploads[0].ErrorCode)
		}
		return len(v.Items) == 1 && len(v.Items[0].Documents) == 1 && v.Status.PendingCommands == 0
	})

	d.mustSucceed(d.Device.Submit(id, meeting.Publish{}))
	d.mustSucceed(d.Device.Submit(id, meeting.AllowActing{Person: servertest.Secretary, On: true}))
	d.mustSucceed(d.Device.Submit(id, meeting.OpenSitting{}))
	d.mustSucceed(d.Chair.SubmitWithUndo(id, meeting.SetItemState{Item: item, To: meeting.Running}))
	d.waitFor("running", func() bool {
		v := d.Agenda.Meeting(id)
		return v.CurrentItem == item && v.Status.PendingCommands == 0
	})
	row := d.Agenda.Meeting(id).Items[0].Documents[0]

	return testMeeting{id, item, row.ID, row.Hash}
}

func TestPrepareRunAndFollowMeeting(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	reader := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 6)
	reader.signIn(r, servertest.Delegate, false)
	reader.waitFor("the way in", func() bool { return reader.Agenda.Meetings().AutoOpenID == m.id })
	reader.Device.OpenMeeting(m.id)
	secretary.mustSucceed(secretary.Chair.TakePresenterRole(m.id))
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.ShowPage{Item: m.item, PageRef: meeting.PageRef{Document: m.doc, Page: 2}}))
	reader.waitFor("page 2", func() bool { return reader.Reader.View(m.id).Page == 2 })
	if v := secretary.Reader.View(m.id); !v.CanTurnPageForAll || v.Page != 2 {
		t.Fatalf("the presenter does not see the presented page: %+v", v)
	}

	secretary.mustSucceed(secretary.Reader.TurnPage(m.id, 1))
	if got := secretary.Reader.View(m.id).Page; got != 3 {
		t.Errorf("the presenter's own turn shows page %d at once, want 3", got)
	}

	reader.waitFor("page 3", func() bool { return reader.Reader.View(m.id).Page == 3 })
	secretary.waitFor("one follower", func() bool { return secretary.Reader.View(m.id).Followers.Following == 1 })

	reader.mustSucceed(reader.Reader.ShowPage(m.id, 5))
	if v := reader.Reader.View(m.id); v.Page != 5 || v.IsFollowingPresenter || !v.IsAwayFromPresentedPage {
		t.Errorf("reading apart: %+v", v)
	}

	secretary.waitFor("the secretary's own device has what it sent", func() bool {
		return secretary.Agenda.Meeting(m.id).Status.CachedDocuments == 1
	})
	secretary.waitFor("one apart", func() bool { return secretary.Reader.View(m.id).Followers.NotFollowing == 1 })
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.RecallFollowers{Item: secretary.currentItem(m.id)}))
	reader.waitFor("back by recall", func() bool {
		v := reader.Reader.View(m.id)
		return v.IsFollowingPresenter && v.Page == 3
	})

	err := reader.Device.Submit(m.id, meeting.RecallFollowers{Item: reader.currentItem(m.id)})
	if device.ErrorCode(err) != string(meeting.NotAllowed) {
		t.Errorf("a delegate recalls everybody: %q", err)
	}
}

func TestKeyIsConfirmedOnlyOnFirstVisit(t *testing.T) {
	r := servertest.New(t)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.mustSucceed(d.Device.JoinRoomAtAddress(r.URL))
	d.waitFor("sign-in", func() bool { return d.Device.Stage() == device.StageSignIn })

	v := d.Device.SignIn()
	if !v.IsFirstVisit || v.KeyCode != r.Fingerprint.ShortCode() || v.RoomName != "Phòng họp số 1" || len(v.People) == 0 {
		t.Fatalf("first visit: %+v", v)
	}

	d.Device.SignInAs(servertest.Delegate, servertest.PIN, false)
	if d.Device.SignIn().Busy {
		t.Error("a PIN was sent before the key code was confirmed")
	}

	d.Device.ConfirmKeyCode()
	d.Device.SignInAs(servertest.Delegate, "000001", false)
	d.waitFor("wrong PIN", func() bool { return d.Device.SignIn().ErrorCode == "wrong_pin" })
	d.Device.SignInAs(servertest.Delegate, servertest.PIN, false)
	d.waitFor("inside", func() bool { return d.Device.Stage() == device.StageSignedIn })
	d.Device.Close()

	again := startDevice(t, dir)
	if again.Device.Stage() != device.StageSignedIn {
		t.Fatal("a signed-in device asks for the PIN again")
	}

	again.waitFor("live", func() bool { return again.Agenda.Meetings().Status.ConnState == session.ConnLive })
	again.Device.SignOut()
	again.waitFor("sign-in", func() bool { return again.Device.Stage() == device.StageSignIn })
	if v := again.Device.SignIn(); v.IsFirstVisit || v.LastSignedInPerson != servertest.Delegate {
		t.Errorf("after signing out: %+v", v)
	}
}

func TestKeyMismatchIsRefused(t *testing.T) {
	first := servertest.New(t)
	second := servertest.New(t)
	d := startDevice(t, t.TempDir())
	d.mustSucceed(d.Device.JoinRoomAtAddress(first.URL + "/join?fp=" + second.Fingerprint.String()))
	d.waitFor("key_changed", func() bool { return d.Device.Rooms().ErrorCode == session.CodeKeyChanged })
	if d.Device.Stage() != device.StageRoomList {
		t.Errorf("stage %s", d.Device.Stage())
	}

	d.mustSucceed(d.Device.JoinRoomAtAddress(first.URL + "/join?fp=" + first.Fingerprint.String()))
	d.waitFor("sign-in", func() bool { return d.Device.Stage() == device.StageSignIn })
	if d.Device.SignIn().IsFirstVisit {
		t.Error("a key from the room's QR code needs confirmation")
	}
	if err := d.Device.JoinRoomAtAddress("http://?"); device.ErrorCode(err) != "invalid_address" {
		t.Errorf("no address: %q", err)
	}
}

func TestReadingWorksOfflineAndAfterRestart(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 4)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("all on the device", func() bool {
		s := d.Agenda.Meeting(m.id).Status
		return s.TotalDocuments == 1 && s.CachedDocuments == 1
	})
	d.Device.Close()
	r.Stop()

	d = startDevice(t, dir)
	d.Device.OpenMeeting(m.id)
	d.waitFor("offline", func() bool { return d.Agenda.Meeting(m.id).Status.ConnState == session.ConnOffline })
	d.mustSucceed(d.Reader.OpenDocument(m.id, m.item, m.doc, 0, 3))
	v := d.Reader.View(m.id)

	doc, err := d.Reader.Document(m.id, m.item, v.DocumentHash)
	if doc == nil {
		t.Fatalf("no document without the server: %q", err)
	}
	if doc.Pages() != 4 || len(doc.Outline()) != 1 {
		t.Errorf("%d pages, outline %v", doc.Pages(), doc.Outline())
	}

	for _, width := range []int{200, 800, 1600} {
		img, err := doc.PageImage(context.Background(), v.Page, width)
		if err != nil || img.Bounds().Dx() < 200 {
			t.Errorf("page %d at %d: %v", v.Page, width, err)
		}
	}

	if img, err := doc.Tile(context.Background(), 1, 3200, 1, 1); device.ErrorCode(err) != session.CodeNetwork || img.Bounds().Dx() != 512 {
		t.Errorf("fallback for a tile: %v", err)
	}
	if _, err := doc.Text(context.Background(), 5); device.ErrorCode(err) != session.CodeNetwork {
		t.Errorf("text that was never fetched: %v", err)
	}

	secretary.waitFor("the secretary offline", func() bool { return secretary.Agenda.Meeting(m.id).Status.ConnState != session.ConnLive })

	r.Start()
	d.waitFor("live again", func() bool { return d.Agenda.Meeting(m.id).Status.ConnState == session.ConnLive })
}

func TestPendingCommandsSurviveRestart(t *testing.T) {
	r := servertest.New(t)
	dir := t.TempDir()
	secretary := startDevice(t, dir)
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 1)
	r.Stop()
	secretary.waitFor("offline", func() bool { return secretary.Agenda.Meeting(m.id).Status.ConnState == session.ConnOffline })
	extra, err := secretary.MeetingAdmin.AddItem(m.id, desk.ItemForm{Title: "Nội dung khác", Kind: meeting.ItemOther}, "")
	secretary.mustSucceed(err)
	if v := secretary.Agenda.Meeting(m.id); len(v.Items) != 2 || v.Status.PendingCommands != 1 {
		t.Fatalf("the command is not applied optimistically: %d items, %d pending", len(v.Items), v.Status.PendingCommands)
	}

	secretary.Device.Close()
	r.Start()

	secretary = startDevice(t, dir)
	secretary.Device.OpenMeeting(m.id)
	secretary.waitFor("carried out", func() bool {
		v := secretary.Agenda.Meeting(m.id)
		return v.Status.PendingCommands == 0 && len(v.Items) == 2
	})
	if secretary.Agenda.Meeting(m.id).Items[1].ID != extra {
		t.Error("another item")
	}
}

func TestUploadShowsProgressAndFailure(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id, err := secretary.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Họp"})
	secretary.mustSucceed(err)
	item, err := secretary.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Mục", Kind: meeting.ItemReport}, "")
	secretary.mustSucceed(err)

	gate := make(chan struct{})
	body := servertest.PDF("Tờ trình", 2)
	held := desk.File{Name: "Tờ trình.PDF", Size: int64(len(body)), Open: func() (io.ReadCloser, error) {
		return io.NopCloser(io.MultiReader(bytes.NewReader(body[:5]), &blockingReader{gate, bytes.NewReader(body[5:])})), nil
	}}
	secretary.MeetingAdmin.AttachFile(id, item, held)
	secretary.waitFor("half way", func() bool {
		u := secretary.MeetingAdmin.MeetingEditorView(id).Uploads
		return len(u) == 1 && u[0].Stage == desk.UploadSending && u[0].SentBytes == 5
	})
	bad := secretary.MeetingAdmin.AttachFile(id, item, desk.File{Name: "x.pdf", Size: 3, Open: func() (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader("abc")), nil
	}})
	if u := secretary.MeetingAdmin.MeetingEditorView(id).Uploads; len(u) != 2 || u[1].Stage != desk.UploadWaiting {
		t.Errorf("the second one does not wait: %+v", u)
	}

	close(gate)
	secretary.waitFor("attached, and the other refused", func() bool {
		v := secretary.MeetingAdmin.MeetingEditorView(id)
		return len(v.Items[0].Documents) == 1 && len(v.Uploads) == 1 && v.Uploads[0].Stage == desk.UploadFailed
	})

	v := secretary.MeetingAdmin.MeetingEditorView(id)
	if got := v.Items[0].Documents[0]; got.Title != "Tờ trình" || got.PageCount != 2 {
		t.Errorf("document: %+v", got)
	}
	if v.Uploads[0].ErrorCode != "pdf_not_pdf" {
		t.Errorf("code %q", v.Uploads[0].ErrorCode)
	}

	secretary.MeetingAdmin.CancelUpload(bad)
	if u := secretary.MeetingAdmin.MeetingEditorView(id).Uploads; len(u) != 0 {
		t.Errorf("still listed: %+v", u)
	}

	secretary.MeetingAdmin.AttachFile(id, item, desk.File{
		Name: "gone.pdf",
		Size: 9,
		Open: func() (io.ReadCloser, error) { return nil, errors.New("gone") },
	})

	secretary.waitFor("a file that cannot be read", func() bool {
		u := secretary.MeetingAdmin.MeetingEditorView(id).Uploads
		return len(u) == 1 && u[0].Stage == desk.UploadFailed && u[0].ErrorCode == session.CodeFileUnreadable
	})
}

// A document whose fonts lack some characters is still attached. The warning about it stays until the user dismisses
// it.
func TestUploadWarnsOfMissingGlyphs(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id, err := secretary.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Họp"})
	secretary.mustSucceed(err)
	item, err := secretary.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Mục", Kind: meeting.ItemReport}, "")
	secretary.mustSucceed(err)
	body := servertest.PDF(servertest.TitlePrefixMissingGlyphs+" "+servertest.TitleSigned, 2)

	upload := secretary.MeetingAdmin.AttachFile(
		id,
		item,
		desk.File{Name: "a.pdf", Size: int64(len(body)), Open: func() (io.ReadCloser, error) {
			return io.NopCloser(bytes.NewReader(body)), nil
		}},
	)

	secretary.waitFor("attached, and told", func() bool {
		v := secretary.MeetingAdmin.MeetingEditorView(id)
		return len(v.Items[0].Documents) == 1 && len(v.Uploads) == 1 && v.Uploads[0].Stage == desk.UploadDone && v.Uploads[0].MissingGlyphs
	})

	secretary.waitFor("who signed it", func() bool {
		papers := secretary.MeetingAdmin.MeetingEditorView(id).Items[0].Documents
		if len(papers) == 0 {
			return false
		}
		all, _ := secretary.Reader.Signatures(id, item, papers[0].Hash)
		return len(all) == 1 && all[0].Name == servertest.SignerName && all[0].State == protocol.SignatureIntact
	})

	secretary.MeetingAdmin.CancelUpload(upload)
	if v := secretary.MeetingAdmin.MeetingEditorView(id); len(v.Uploads) != 0 || len(v.Items[0].Documents) != 1 {
		t.Errorf("after it was read: %+v", v.Uploads)
	}
}

// blockingReader blocks reads until gate is closed.
type blockingReader struct {
	unblocked <-chan struct{}
	source    io.Reader
}

func (g *blockingReader) Read(p []byte) (int, error) {
	<-g.unblocked
	return g.source.Read(p)
}

func TestManageRoster(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	errs := make(chan error, 1)
	done := func(err error) { errs <- err }
	id := secretary.RoomAdmin.CreatePerson(protocol.CreatePersonRequest{Person: newPerson("Hồ Minh"), PIN: "735905"}, done)
	if err := <-errs; err != nil {
		t.Fatalf("add: %s", err)
	}

	secretary.waitFor("on the roster", func() bool { return len(secretary.RoomAdmin.People().People) == len(servertest.People())+1 })
	secretary.RoomAdmin.SetPIN(id, "", "123456", done)
	if err := <-errs; device.ErrorCode(err) != "weak_pin" {
		t.Errorf("weak PIN: %q", err)
	}

	secretary.Device.Send(protocol.RemovePerson.At(string(id)).Call, nil, done)
	if err := <-errs; err != nil {
		t.Errorf("remove: %s", err)
	}

	secretary.waitFor("off the roster", func() bool { return len(secretary.RoomAdmin.People().People) == len(servertest.People()) })
	secretary.Device.Send(protocol.RemovePerson.At(string(servertest.Secretary)).Call, nil, done)
	if err := <-errs; device.ErrorCode(err) != "last_secretary" {
		t.Errorf("removing the last secretary: %v", err)
	}
}
