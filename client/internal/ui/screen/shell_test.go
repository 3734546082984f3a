package screen

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// tap taps the button or card with the given label.
func (s *harness) tap(label string) {
	s.t.Helper()
	on := s.window.Canvas().Content()
	if over := s.window.Canvas().Overlays().Top(); over != nil {
		on = over
	}
	for _, o := range test.LaidOutObjects(on) {
		switch w := o.(type) {
		case *widget.Button:
			if w.Label() == label {
				w.Tapped(nil)
				return
			}
		case *widget.Card:
			if w.Data().Title == label {
				w.Tapped(nil)
				return
			}
		}
	}
	s.t.Fatalf("nothing on the screen is called %q", label)
}

// shows reports whether the text is on the screen.
func (s *harness) shows(text string) bool {
	for _, o := range test.LaidOutObjects(s.window.Canvas().Content()) {
		switch w := o.(type) {
		case *widget.Text:
			if strings.Contains(w.Text(), text) {
				return true
			}
		case *widget.Button:
			if w.Label() == text {
				return true
			}
		}
	}
	return false
}

func (s *harness) pressKey(name fyne.KeyName) {
	s.window.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: name})
}

func (s *harness) expectCommands(did ...string) {
	s.t.Helper()
	if !slices.Equal(s.fake.commands, did) {
		s.t.Errorf("done: %q, want %q", s.fake.commands, did)
	}
	s.fake.commands = nil
}

func TestStagesLeadToTheirScreens(t *testing.T) {
	f := &fakeActions{stage: device.StageRooms, rooms: sampleRooms(), signIn: sampleSignIn()}
	s := newHarness(t, f, viOptions(1), tablet)
	s.tap("Hội trường Thống Nhất")
	s.expectCommands("choose b")
	f.stage = device.StageSignIn
	s.Update()
	if !s.shows(i18n.T("signin.choose_name")) {
		t.Error("no names to choose from after a room was entered")
	}
	f.stage = device.StageSignedIn
	f.meetings, f.meeting = sampleMeetings(), sampleMeeting()
	f.meetings.Direct = "m"
	s.Update()
	s.expectCommands("open m")
	if !s.shows("Dự toán ngân sách nhà nước năm 2027") {
		t.Error("the running meeting was not opened by itself")
	}
	s.pressKey(fyne.KeyEscape)
	s.expectCommands("saw m", "leave m")
	s.Update()
	if len(s.stack) != 1 {
		t.Error("whoever left the meeting was led into it again")
	}
	f.stage = device.StageRooms
	s.Update()
	if !s.shows(i18n.T("join.title")) {
		t.Error("no rooms to choose from after leaving")
	}
}

func TestWindowTitleNamesRoomPartAndPerson(t *testing.T) {
	s := newHarness(t, signedInFake(), viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	for _, part := range []string{i18n.T("role.chair"), hoa.Name, "Phòng họp A"} {
		if !strings.Contains(s.window.Title(), part) {
			t.Errorf("title %q lacks %q", s.window.Title(), part)
		}
	}
}

func TestManualAddressEntry(t *testing.T) {
	f := &fakeActions{stage: device.StageRooms, code: "address"}
	s := newHarness(t, f, viOptions(1), tablet)
	j := s.top().(*joinPage)
	j.address.SetText("khong phai")
	s.tap(i18n.T("join.enter"))
	if !s.shows(i18n.T("join.address_bad")) {
		t.Error("a wrong address was not said to be wrong")
	}
	f.code = ""
	j.address.SetText("192.168.1.10")
	s.tap(i18n.T("join.enter"))
	s.expectCommands("address khong phai", "address 192.168.1.10")
	f.rooms.Searching = true
	s.Update()
	if j.address.Text() != "192.168.1.10" {
		t.Error("what was typed is lost when the list changes")
	}
}

func TestChangedKeyShowsWarning(t *testing.T) {
	f := &fakeActions{stage: device.StageRooms, rooms: sampleRooms()}
	s := newHarness(t, f, viOptions(1), tablet)
	s.tap("Phòng họp A - Trụ sở Ủy ban nhân dân")
	f.rooms.Code = session.CodeKeyChanged
	s.Update()
	if !s.shows(i18n.T("join.key_changed_title")) || s.shows("Hội trường Thống Nhất") {
		t.Fatal("a changed key does not have a page of its own")
	}
	s.tap(i18n.T("join.forget"))
	s.expectCommands("choose a")
	if s.window.Canvas().Overlays().Top() == nil {
		t.Fatal("forgetting a key does not ask first")
	}
	s.pressKey(fyne.KeyEscape)
	s.tap(i18n.T("join.other_room"))
	if !s.shows(i18n.T("join.title")) {
		t.Error("no way back to the rooms")
	}
}

func TestFirstSignInVerifiesFingerprint(t *testing.T) {
	f := &fakeActions{stage: device.StageSignIn, signIn: sampleSignIn()}
	f.signIn.FirstTime, f.signIn.KeyCode = true, "KH7Q-2M4T-XW9P"
	s := newHarness(t, f, viOptions(1), tablet)
	if !s.shows("KH7Q-2M4T-XW9P") || s.shows(i18n.T("signin.choose_name")) {
		t.Fatal("names are shown before the code was compared")
	}
	s.tap(i18n.T("join.fingerprint_differs"))
	s.expectCommands("leave room")
	s.tap(i18n.T("join.fingerprint_same"))
	s.expectCommands("confirm code")
}

func TestSignInNameSearch(t *testing.T) {
	f := &fakeActions{stage: device.StageSignIn, signIn: sampleSignIn()}
	s := newHarness(t, f, viOptions(1), tablet)
	v := s.top().(*signInPage)
	for _, c := range []struct {
		typed string
		found bool
	}{
		{"", true}, {"hoa", true}, {"dang thi", true}, {"ĐẶNG", true}, {"thi dang", true}, {"pho chu tich", true}, {"oa", false}, {"hoa nam", false}, {"  hòa  ", true},
		{"hoa", true}, {"hỏa", false},
	} {
		v.search.SetText(c.typed)
		if s.shows(hoa.Name) != c.found {
			t.Errorf("%q finds %s: %t, want %t", c.typed, hoa.Name, !c.found, c.found)
		}
	}
}

func TestPINByKeyboard(t *testing.T) {
	f := &fakeActions{stage: device.StageSignIn, signIn: sampleSignIn()}
	s := newHarness(t, f, viOptions(1), tablet)
	s.tap("Đặng Thị Hòa")
	typePIN := func() {
		for _, r := range "204060" {
			s.window.Canvas().OnTypedRune()(r)
		}
		s.pressKey(fyne.KeyReturn)
	}
	typePIN()
	s.expectCommands("sign in hoa 204060 true")
	f.signIn.Code = "wrong_pin"
	f.signIn.WaitUntil = time.Now().Add(30 * time.Second)
	s.Update()
	if !s.shows(i18n.Refusal("wrong_pin")) {
		t.Error("a wrong PIN is not told")
	}
	typePIN()
	s.expectCommands()
	f.signIn.WaitUntil = time.Time{}
	s.Update()
	typePIN()
	s.expectCommands("sign in hoa 204060 true")
	s.pressKey(fyne.KeyEscape)
	if !s.shows(i18n.T("signin.choose_name")) {
		t.Error("Escape does not lead back to the names")
	}
	s.pressKey(fyne.KeyEscape)
	s.expectCommands("leave room")
}

func TestSignInListIsBounded(t *testing.T) {
	f := &fakeActions{stage: device.StageSignIn}
	for i := range 5000 {
		f.signIn.People = append(f.signIn.People, device.PersonRow{ID: meeting.PersonID(rune('a' + i%26)), Name: "Nguyễn Văn An"})
	}
	s := newHarness(t, f, viOptions(1), tablet)
	if !s.shows(i18n.N("signin.more_names", 5000-maxNamesListed)) {
		t.Error("it is not said that there are more names")
	}
}

func TestReaderCommands(t *testing.T) {
	f := signedInFake()
	f.reader = readingAloneView()
	f.reader.CanTakePresenter, f.reader.CanRecall, f.reader.CanPresentThis, f.reader.HasNewerVersion = true, true, true, true
	s := newHarness(t, f, viOptions(1), tablet)
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	s.tap(i18n.T("reader.back_to_presenter", 6))
	s.fake.reader.OffPresentedPage = false // only one line is shown, and the back button has priority
	s.redraw()
	s.tap(i18n.T("reader.open_new"))
	s.expectCommands("back to presenter", "newest")
	s.pressKey(fyne.KeyRight)
	s.pressKey(fyne.KeyHome)
	r.turn(-1)
	s.expectCommands("page 5", "page 1", "turn -1")
	for key, did := range map[string]string{"presenter.present_page": "present this", "presenter.take": "take", "presenter.bring_back": "recall", "presenter.ask": "ask"} {
		r.togglePanel(presentPanel)
		s.tap(i18n.T(key))
		s.expectCommands(did)
	}
	f.code = "not_allowed"
	r.turn(1)
	if !s.shows(i18n.Refusal("not_allowed")) {
		t.Error("a refusal is not told")
	}
}

func TestTapTogglesBars(t *testing.T) {
	f := signedInFake()
	f.reader = readingAloneView()
	s := newHarness(t, f, viOptions(1), tablet)
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	r.page.OnTapped()
	if s.shows(i18n.T("reader.page_short", 4, 27)) || !s.shows(i18n.T("reader.back_to_presenter", 6)) {
		t.Error("a tap shall leave the page and the way back to the presenter")
	}
	s.pressKey(fyne.KeyEscape)
	if !s.shows(i18n.T("reader.page_short", 4, 27)) {
		t.Error("Escape does not bring the bars back")
	}
	s.pressKey(fyne.KeyEscape)
	if len(s.stack) != 1 {
		t.Error("Escape does not leave the reader")
	}
}

func TestUnavailableDocument(t *testing.T) {
	f := signedInFake()
	f.doc, f.docCode = nil, "network"
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newReaderPage(s.Shell, "m"))
	if !s.shows(i18n.Refusal("network")) {
		t.Fatal("it is not said why there is no page")
	}
	f.doc = &fakeDocument{pages: 27}
	s.Update()
	s.tap(i18n.T("common.retry"))
	if s.shows(i18n.Refusal("network")) {
		t.Error("trying again does not show the page")
	}
}

func TestPresenterSendsViewport(t *testing.T) {
	f := signedInFake()
	f.reader = presenterView()
	s := newHarness(t, f, viOptions(1), tablet)
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	r.fit(pageview.FitWidth)
	if len(f.commands) == 0 || !strings.HasPrefix(f.commands[len(f.commands)-1], "part 0.00 0.") {
		t.Errorf("told: %q", f.commands)
	}
	f.commands = nil
	f.reader = followingView()
	s.Update()
	r.fit(pageview.FitPage)
	s.expectCommands()
}

func TestFollowersScrollWithPresenter(t *testing.T) {
	f := signedInFake()
	s := newHarness(t, f, viOptions(1), tablet)
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	r.fit(pageview.FitWidth)
	f.reader.Viewport = &session.Viewport{Place: f.reader.Position.Place, Top: 0.4, Height: 0.3}
	s.Update()
	if y := r.page.VisibleRect().Y; y < 300 || y > 370 {
		t.Errorf("the page begins at %.0f of 842 points, want about 337", y)
	}
}

func TestProjectorHidesRestrictedItem(t *testing.T) {
	f := signedInFake()
	s := newHarness(t, f, Options{Preferences: viOptions(1).Preferences, Projector: true}, projectorSize)
	if !s.shows("2. Dự toán ngân sách nhà nước năm 2027") {
		t.Fatal("the running item is not named")
	}
	f.projector.RestrictedNow = true
	s.Update()
	if s.shows("Dự toán") || s.shows("Lê Thu Hà") || !s.shows(i18n.T("state.restricted_now")) {
		t.Error("a restricted item shall be told by neutral words only")
	}
	s.pressKey(fyne.KeyEscape)
	if len(s.stack) != 1 {
		t.Error("the room's screen can be left")
	}
}

func TestProjectorAccountOpensProjectorView(t *testing.T) {
	f := signedInFake()
	f.meetings.Me = device.PersonRow{ID: "big", Name: "Màn hình chung", Screen: true}
	s := newHarness(t, f, viOptions(1), projectorSize)
	if _, ok := s.top().(*projectorPage); !ok {
		t.Errorf("the room's screen sees %T", s.top())
	}
}

func TestPreferencesAreAppliedAndSaved(t *testing.T) {
	var kept []Preferences
	o := viOptions(1)
	o.SavePreferences = func(p Preferences) { kept = append(kept, p) }
	s := newHarness(t, signedInFake(), o, tablet)
	s.push(newSettingsPage(s.Shell))
	s.setPreferences(Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 1.5})
	if !s.shows("Text size") || theme.Scale() != 1.5 || len(kept) != 1 || kept[0].Language != i18n.English {
		t.Errorf("scale %v, kept %v", theme.Scale(), kept)
	}
}

func TestUnchangedModelsDrawNothing(t *testing.T) {
	f := signedInFake()
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	before := s.content.Objects[0]
	f.meeting.Now = f.meeting.Now.Add(time.Second)
	f.meeting.Items[1].Used += time.Second
	s.Update()
	if s.content.Objects[0] != before {
		t.Error("a second that changes nothing on the screen drew it anew")
	}
	f.meeting.Items[1].Used += time.Minute
	s.Update()
	if s.content.Objects[0] == before {
		t.Error("a minute more does not show")
	}
}

func TestRedrawKeepsScrollOffset(t *testing.T) {
	f := signedInFake()
	s := newHarness(t, f, viOptions(2), tablet)
	a := newAgendaPage(s.Shell, "m")
	s.push(a)
	a.scroll.Offset = fyne.NewPos(0, 200)
	a.scroll.Refresh()
	f.meeting.Items[3].Number = "5"
	s.Update()
	if a.scroll.Offset.Y != 200 {
		t.Errorf("scrolled to %v after a change elsewhere", a.scroll.Offset.Y)
	}
}

func TestPerPageProgressDoesNotRedraw(t *testing.T) {
	f := signedInFake()
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	drawn := 0
	before := s.content.Objects[0]
	for page := range 101 {
		d := sampleDocuments("i3")
		d[1].Progress = session.DownloadProgress{Ready: page, Pages: 100}
		f.meeting.Items[2].Documents = d
		s.Update()
		if s.content.Objects[0] != before {
			drawn++
			before = s.content.Objects[0]
		}
	}
	if drawn < 1 || drawn > 5 {
		t.Errorf("drawn %d times while 100 pages came in", drawn)
	}
}

func TestTickEndsWithTheShell(t *testing.T) {
	s := newHarness(t, signedInFake(), viOptions(1), tablet)
	ended := make(chan struct{})
	go func() {
		s.Tick()
		close(ended)
	}()
	s.Close()
	<-ended
}

func TestChangedCallsAreCoalesced(t *testing.T) {
	f := signedInFake()
	s := newHarness(t, f, viOptions(1), tablet)
	for range 100 {
		s.Changed()
	}
	n := 0
	for s.runPending(0) {
		n++
	}
	if n != 1 {
		t.Errorf("100 changes at once updated the screens %d times", n)
	}
	s.Changed()
	if !s.runPending(0) {
		t.Error("a later change is not shown")
	}
}

// After a manual scroll the reader stops following the presenter's viewport and offers a button instead. A page turn
// resumes following.
func TestPresenterViewportIsOfferedAfterManualScroll(t *testing.T) {
	s := newHarness(t, signedInFake(), Options{}, fyne.NewSize(1280, 800))
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	for s.runPending(100 * time.Millisecond) {
	}
	part := func(top float64) {
		s.fake.reader.Viewport = &session.Viewport{Place: s.fake.reader.Position.Place, Top: top, Height: 0.2}
		s.Update()
	}
	part(0.3)
	if y := r.page.VisibleRect().Y; y < 200 {
		t.Fatalf("does not go with the presenter: %v", y)
	}
	r.page.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, 2000)})
	was := r.page.VisibleRect()
	part(0.7)
	if now := r.page.VisibleRect(); now != was || r.presenterViewportButton() == nil {
		t.Errorf("moved from %v to %v, offered %t", was, now, r.presenterViewportButton() != nil)
	}
	r.page.ZoomBy(1.5)
	zoom := r.page.Zoom()
	r.jumpToPresenterViewport()
	if r.page.Zoom() != zoom || r.page.VisibleRect().Y < 400 || r.presenterViewportButton() != nil {
		t.Errorf("at %v, zoom %v", r.page.VisibleRect(), r.page.Zoom())
	}
	r.movedByUser, r.viewportOffered = true, true
	s.fake.reader.Page, s.fake.reader.Position.Place.Page, s.fake.reader.Viewport = 7, 7, nil
	s.Update()
	if r.movedByUser || r.viewportOffered {
		t.Error("another page does not begin anew")
	}
}
