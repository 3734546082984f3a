package officialscreen

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const secretaryID, chairID, memberID meeting.PersonID = "van", "khoi", "ha"

var (
	minutesRef   = meeting.OfficialRef{Type: official.Minutes}
	portraitSize = fyne.NewSize(800, 1280)
	smallDesktop = fyne.NewSize(1024, 768)
)

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// fakeWithOfficialDocuments returns a fake for the secretary of a closed meeting. Its second item has a conclusion that
// is not approved.
func fakeWithOfficialDocuments() *screentest.Fake {
	f := fakeClosedMeeting()
	f.Doc = &screentest.FakeDocument{PageCount: 3}
	f.MeetingView.IsChair = false
	f.MeetingView.Items[1].Restricted = false
	o := &f.Official
	o.User = secretaryID
	o.State = meeting.State{}
	o.Roster = roster.State{Org: org.Apply(org.State{}, official.Office{Level: official.Commune, Place: "Tân Minh"}.Propose(org.State{}))}
	o.Signers = official.Signers{
		Secretary: official.Signer{Person: secretaryID, Name: "Trần Thu Vân"},
		Chair:     official.Signer{Person: chairID, Name: "Trần Minh Khôi"},
	}

	for _, cmd := range []meeting.Command{
		meeting.Create{
			Description: meeting.Description{Title: f.MeetingView.Title, Starts: screentest.SampleMeetingTime},
			Creator:     meeting.Participant{Person: secretaryID, Name: "Trần Thu Vân"},
		},
		meeting.SetParticipant{
			Participant: meeting.Participant{Person: chairID, Name: "Trần Minh Khôi", Member: true, Roles: []meeting.Role{meeting.Chair}},
		},
		meeting.SetParticipant{Participant: meeting.Participant{Person: memberID, Name: "Lê Thu Hà", Member: true}},
		meeting.AddItem{
			ID:      "i1",
			Type:    meeting.ItemReport,
			Details: meeting.ItemDetails{Title: "Báo cáo tình hình kinh tế - xã hội tháng 11"},
		},
		meeting.AddItem{ID: "i2", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Kế hoạch đầu tư công năm 2027"}},
		meeting.Publish{},
	} {
		must(o.Execute(secretaryID, cmd))
	}

	for _, cmd := range []meeting.Command{
		meeting.OpenSitting{},
		meeting.SetItemState{Item: "i2", To: meeting.Running},
		meeting.RecordConclusion{Item: "i2", Text: "Thống nhất kế hoạch."},
		meeting.Close{},
	} {
		must(o.Execute(chairID, cmd))
	}

	return f
}

// A stage moves the minutes forward without the screens.
type stage func(o *screentest.FakeOfficial, t officialdocs.Target)

func submitted(o *screentest.FakeOfficial, t officialdocs.Target) { o.Submit(t, time.Time{}, must) }

func commented(o *screentest.FakeOfficial, t officialdocs.Target) {
	o.Submit(t, screentest.SampleMeetingTime.Add(48*time.Hour), must)
	o.User = memberID
	must(o.Comment(t, "Trang 2: số thu ngân sách là 1.250 tỷ đồng, đề nghị sửa lại."))
}

func returned(o *screentest.FakeOfficial, t officialdocs.Target) {
	o.User = chairID
	must(o.Return(t, "Bổ sung ý kiến của Sở Tài chính."))
}

func approved(o *screentest.FakeOfficial, t officialdocs.Target) {
	o.User = chairID
	o.Approve(t, must)
}

func numbered(o *screentest.FakeOfficial, t officialdocs.Target) {
	o.SetNumber(t, official.Number{}, protocol.LastSerial{}, must)
}

func scanned(o *screentest.FakeOfficial, t officialdocs.Target) {
	o.AttachScan(t, session.UploadFile{Name: t.Hash}, must)
}

func issued(o *screentest.FakeOfficial, t officialdocs.Target) { o.Issue(t, true, false, must) }

func corrected(o *screentest.FakeOfficial, t officialdocs.Target) {
	must(o.StartCorrection(t, "Sai số liệu thu."))
}

func signedAs(person meeting.PersonID, role official.SignerRole) stage {
	return func(o *screentest.FakeOfficial, t officialdocs.Target) {
		o.User = person
		o.AttachSignedFile(t, role, session.UploadFile{}, must)
	}
}

var issuedOnPaper = []stage{submitted, approved, numbered, scanned, issued}

func advance(o *screentest.FakeOfficial, stages ...stage) {
	user := o.User
	for _, next := range stages {
		o.User = secretaryID
		next(o, o.Document("m", minutesRef).Target)
	}
	o.User = user
}

// fakeAfter returns a function that builds a fake for the user, with the minutes after the given stages.
func fakeAfter(user meeting.PersonID, stages ...stage) func() *screentest.Fake {
	return func() *screentest.Fake {
		f := fakeWithOfficialDocuments()
		advance(&f.Official, stages...)
		f.AvailableSigningMethods = []signing.Method{signing.Token}
		f.Official.User = user
		f.MeetingView.IsSecretary = user == secretaryID
		f.MeetingView.IsChair = user == chairID
		return f
	}
}

// installFileDialogs makes every file dialog succeed at once.
func installFileDialogs(s *screentest.Harness) {
	s.Options.SaveFile = func(_ fyne.Window, _ string, _ []byte, done func(error)) { done(nil) }
	s.Options.PickFiles = func(_ bool, chosen func([]desk.File)) { chosen([]desk.File{{Name: "signed.pdf"}}) }
}

func openMinutes(s *screentest.Harness) {
	installFileDialogs(s)
	screensUnderTest(s).OpenOfficial("m", minutesRef, 0)
}

func startOnMinutes(t *testing.T, fake func() *screentest.Fake) *screentest.Harness {
	s := screentest.New(t, fake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	openMinutes(s)
	return s
}

// press taps the buttons or cards with the given translation keys.
func press(s *screentest.Harness, keys ...string) {
	s.T.Helper()
	for _, key := range keys {
		if s.Window.Canvas().Overlays().Top() != nil {
			s.TapDialogButton(i18n.T(key))
		} else {
			s.Tap(i18n.T(key))
		}
		s.RunQueuedWork()
	}
}

func expectText(s *screentest.Harness, texts ...string) {
	s.T.Helper()
	for _, text := range texts {
		if !s.ShowsText(text) {
			s.T.Errorf("%s does not show %q", s.TopViewTypeName(), text)
		}
	}
}

func isEnabled(s *screentest.Harness, key string) bool {
	return slices.ContainsFunc(screentest.FindAll[*widget.Button](s), func(b *widget.Button) bool {
		return b.Label() == i18n.T(key) && b.Enabled()
	})
}

func latestMinutes(s *screentest.Harness) official.Version {
	return s.Fake.Official.State.OfficialDocument(minutesRef).Latest()
}

// clickCounter lets several people take turns in one window, and counts their clicks. A file dialog counts as one
// more click.
type clickCounter struct {
	*screentest.Harness
	clicks map[meeting.PersonID]int
}

// newClickCounter closes the meeting in front of its secretary.
func newClickCounter(t *testing.T, size fyne.Size, canSign bool) clickCounter {
	f := fakeWithOfficialDocuments()
	running := &f.MeetingsView.Running[0]
	running.Roles = []meeting.Role{meeting.Secretary}
	f.Official.CanMail = true

	if canSign {
		// Nobody has signed on this computer before, and all three tokens are plugged in.
		f.AvailableSigningMethods = []signing.Method{signing.Token, signing.KeyFile, signing.SignService}
		f.TokenCertificates = []signing.Certificate{
			{Fingerprint: "secretary", Subject: "Trần Thu Vân"},
			{Fingerprint: "chair", Subject: "TRAN MINH KHOI"},
			{Fingerprint: "seal", Subject: "Ủy ban nhân dân xã Tân Minh"},
		}
		f.Official.Roster.People = map[roster.PersonID]roster.Person{secretaryID: {Name: "Trần Thu Vân"}, chairID: {Name: "Trần Minh Khôi"}}
	}

	c := clickCounter{screentest.New(t, f, screentest.VietnameseOptions(1), size), map[meeting.PersonID]int{}}
	c.Options.SaveFile = func(_ fyne.Window, _ string, _ []byte, done func(error)) {
		c.count()
		done(nil)
	}
	c.Options.PickFiles = func(_ bool, chosen func([]desk.File)) {
		c.count()
		chosen([]desk.File{{Name: "signed.pdf"}})
	}
	installDesk(c.Harness)
	c.OpenAgenda("m")
	c.Update()
	running.Phase = meeting.Closed
	f.MeetingsView.Running = nil
	f.MeetingsView.Past = []agenda.MeetingRow{*running}
	c.Update()

	return c
}

func (c clickCounter) count() { c.clicks[c.Fake.Official.User]++ }

func (c clickCounter) click(keys ...string) {
	c.T.Helper()
	for _, key := range keys {
		c.count()
		if label := i18n.T(key); c.Window.Canvas().Overlays().Top() == nil && offersNext(c.Harness, label) {
			pressNext(c.Harness, label)
		} else {
			press(c.Harness, key)
		}
	}
}

// signWithToken types the PIN on the signing page and taps its button. It records the signature in place of the server.
func (c clickCounter) signWithToken(buttonKey string, role official.SignerRole) {
	c.T.Helper()
	o := &c.Fake.Official
	target := o.Document("m", minutesRef).Target
	c.TypeText("1234")
	c.Fake.RecordedCommands = nil
	c.click(buttonKey)
	c.ExpectCommands(fmt.Sprintf(`sign %s as %s with token %[2]s, secret "1234", image false`, target.Hash, role))
	o.AttachSignedFile(target, role, session.UploadFile{}, c.Fake.FinishSigning)
	c.RunQueuedWork()
}

// comeBackAs starts on the person's home screen, and opens the minutes from there.
func (c clickCounter) comeBackAs(person meeting.PersonID) {
	c.T.Helper()
	o := &c.Fake.Official
	o.User = person
	c.Fake.MeetingView.IsSecretary = person == secretaryID
	c.Fake.MeetingsView.Past[0].Roles = nil
	o.Entries = []officialdocs.InboxEntry{{Row: o.Document("m", minutesRef).Row, MeetingTitle: "Phiên họp"}}
	c.ResetToFirstView()
	c.Update()
	expectText(c.Harness, i18n.T("inbox.title"))
	c.count()
	screentest.FindAll[*widget.Card](c.Harness)[0].Tapped(nil)
}

func TestClicksFromClosingToIssued(t *testing.T) {
	paths := map[string]func(c clickCounter){
		"digital": func(c clickCounter) {
			c.click("issuing.approve", "issuing.approve", "issuing.sign")
			c.signWithToken("sign.sign", official.ChairSigner)
			c.comeBackAs(secretaryID)
			c.click("issuing.sign")
			c.signWithToken("sign.sign", official.SecretarySigner)
			c.click("issuing.number", "issuing.number", "issuing.seal")
			c.signWithToken("sign.seal", official.Seal)
		},
		"paper": func(c clickCounter) {
			c.click("issuing.approve", "issuing.approve")
			c.comeBackAs(secretaryID)
			c.click("issuing.sign_on_paper", "issuing.number", "issuing.download", "issuing.attach_scan")
		},
	}

	for name, signAndNumber := range paths {
		for _, size := range []fyne.Size{screentest.TabletSize, portraitSize, screentest.PhoneSize} {
			t.Run(name, func(t *testing.T) {
				c := newClickCounter(t, size, name == "digital")
				c.click("issuing.submit")
				c.comeBackAs(chairID)
				signAndNumber(c)
				c.click("issuing.issue", "issuing.issue_and_mail")
				if v := latestMinutes(c.Harness); v.State != official.Issued || !v.Mail || v.NumberText() != "07/BB-UBND" {
					t.Errorf("the minutes are not issued with number and e-mail: %+v", v)
				}

				t.Logf("secretary: %d clicks, chair: %d", c.clicks[secretaryID], c.clicks[chairID])
				if c.clicks[secretaryID] > 15 || c.clicks[chairID] > 5 {
					t.Error("want at most 15 clicks for the secretary and 5 for the chair")
				}
			})
		}
	}
}

func TestSecretaryIsTakenToTheDocumentsOnlyOnce(t *testing.T) {
	c := newClickCounter(t, screentest.TabletSize, false)
	page := c.TopView().(*agendascreen.Page)
	if page.Tab() != agendascreen.TabDocuments {
		t.Errorf("closing leads to the tab %q", page.Tab())
	}

	page.ShowTab(agendascreen.TabAgenda)
	c.Update()
	if page.Tab() != agendascreen.TabAgenda {
		t.Error("the secretary cannot leave the documents")
	}
}

func TestChairReturnsWithAReason(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(chairID, commented))
	expectText(s, "1.250 tỷ đồng")
	press(s, "issuing.return", "issuing.return")
	expectText(s, i18n.T("desk.needed"))
	s.TypeText("Thiếu ý kiến")
	press(s, "issuing.return")
	s.Fake.Official.User = secretaryID
	s.Update()
	expectText(s, i18n.T("issuing.state_returned"), "Thiếu ý kiến", i18n.T("issuing.resubmit"))
}

func TestApprovingNeedsTheCurrentPDFAndTheServer(t *testing.T) {
	for name, spoil := range map[string]func(*screentest.Fake){
		"the PDF is not loaded": func(f *screentest.Fake) { f.Doc = nil },
		"the text has changed":  func(f *screentest.Fake) { f.Official.Text = "edited" },
		"offline":               func(f *screentest.Fake) { f.Official.Offline = true },
	} {
		t.Run(name, func(t *testing.T) {
			f := fakeAfter(chairID, submitted)()
			spoil(f)
			s := startOnMinutes(t, func() *screentest.Fake { return f })
			if isEnabled(s, "issuing.approve") || !isEnabled(s, "issuing.return") {
				t.Error("want approving disabled and returning enabled")
			}
		})
	}
}

func TestApprovingAsksFirst(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(chairID, submitted))
	press(s, "issuing.approve")

	isExplained := slices.ContainsFunc(uitest.VisibleElements(s.Window.Canvas()), func(e uitest.Element) bool {
		return strings.Contains(e.Text, i18n.T("issuing.approve_help")) && strings.Contains(e.Text, i18n.T("official.kind.minutes"))
	})
	if !isExplained {
		t.Error("no dialog says what will be frozen")
	}

	s.TapDialogButton(i18n.T("common.cancel"))
	if latestMinutes(s).State != official.Submitted {
		t.Error("the minutes were approved without a yes")
	}
}

func TestConfirmationDoesNotApproveALaterFile(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(chairID, submitted))
	press(s, "issuing.approve")
	s.Fake.Official.Text = "edited"
	advance(&s.Fake.Official, submitted)
	s.Update()

	s.TapDialogButton(i18n.T("issuing.approve"))
	if latestMinutes(s).State != official.Submitted {
		t.Error("a file that arrived behind the dialog was approved")
	}
}

func TestChairIsToldWhenTheFileIsReplaced(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(chairID, submitted))
	s.Fake.Official.Text = "edited"
	screensUnderTest(s).Shell.TopView().(*officialPage).failure = i18n.Refusal("official_outdated")
	advance(&s.Fake.Official, submitted)
	s.Update()
	expectText(s, i18n.T("issuing.file_replaced"))
	press(s, "issuing.approve", "issuing.approve")
	if v := latestMinutes(s); v.State != official.Approved || v.File.Hash != s.Fake.Doc.ContentHash {
		t.Errorf("approved %+v, but showed %s", v, s.Fake.Doc.ContentHash)
	}
}

func TestMemberCommentsByTheDeadline(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID))
	press(s, "issuing.request_comments", "issuing.submit_and_request")
	s.Fake.Official.User = memberID
	s.Update()
	expectText(s, i18n.T("issuing.step_comment", "17:00 26/11/2026"))
	press(s, "issuing.comment")
	s.TypeText("Sửa số liệu")
	press(s, "issuing.comment_send")
	s.Fake.Official.User = secretaryID
	s.Update()
	expectText(s, "Sửa số liệu", "Lê Thu Hà")
}

func TestSubmissionWaitsForUnsavedEdits(t *testing.T) {
	f := fakeAfter(secretaryID)()
	f.OfficialText = fakeWithMinutesText().OfficialText
	s := newEditorFixture(t, f)
	tapPassage(s.Harness, chairText)
	s.server.offline = true
	s.TypeText(" Một")
	pressNext(s.Harness, i18n.T("issuing.submit"))
	if latestMinutes(s.Harness).State != "" {
		t.Fatal("the minutes were submitted without the edit")
	}

	s.server.offline = false
	pressNext(s.Harness, i18n.T("issuing.submit"))
	s.wantStored("chair", chairText+" Một")
	if latestMinutes(s.Harness).State != official.Submitted {
		t.Error("the minutes were not submitted after the edit was saved")
	}
}

func TestIssueWithoutMail(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID, submitted, approved, numbered, scanned))
	s.Fake.Official.CanMail = true
	s.Update()
	press(s, "issuing.issue_without_mail", "issuing.issue")
	if v := latestMinutes(s); v.State != official.Issued || v.Mail {
		t.Errorf("want issued without e-mail, got %+v", v)
	}
}

func TestConclusionsCanBeWrittenAfterClosing(t *testing.T) {
	f := fakeAfter(secretaryID)()
	f.ConclusionView.CanWrite = true
	f.MeetingView.Items = f.MeetingView.Items[:1] // discussed, without a conclusion
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	expectText(s, i18n.T("conclusion.write"))
	openMinutes(s)
	s.Tap("Kế hoạch đầu tư công năm 2027")
	if got := s.TopViewTypeName(); got != "*minutesscreen.conclusionEditor" {
		t.Errorf("an open conclusion leads to %s", got)
	}
}

func TestMemberDownloadsTheInvitationThatWasNotIssued(t *testing.T) {
	f := fakeAfter(memberID)()
	f.MeetingView.Phase = meeting.Published
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	installFileDialogs(s)
	s.OpenAgenda("m")
	s.TopView().(*agendascreen.Page).ShowTab(agendascreen.TabDocuments)
	f.RecordedCommands = nil
	press(s, "official.kind.invitation")
	s.ExpectCommands("GET /v1/meetings/m/reports/invitation.pdf")
}

func TestTypedNumber(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID, submitted, approved))
	press(s, "issuing.sign_on_paper")
	fields := screentest.FindAll[*input.TextField](s)
	fields[0].SetText("mười")
	press(s, "issuing.number")
	expectText(s, i18n.T("issuing.number_bad", official.MaxSerial))
	fields[0].SetText("45/BB-UBND")
	fields[1].SetText("hôm nay")
	press(s, "issuing.number")
	expectText(s, i18n.T("issuing.number_and_date", "45/BB-UBND", "23/11/2026"))
}

func TestNumberNeedsTheLastOneAfterARestore(t *testing.T) { // [E17]
	s := startOnMinutes(t, fakeAfter(secretaryID, submitted, approved))
	s.Fake.Official.UnknownSerialYear = 2026
	s.Update()
	press(s, "issuing.sign_on_paper")
	press(s, "issuing.number")
	expectText(s, i18n.T("restored.last_serial_bad"))
	screentest.FindAll[*input.TextField](s)[0].SetText("11")
	press(s, "issuing.number")
	expectText(s, "12/BB-UBND")
}

func TestMistypedLastNumberCanBeCorrected(t *testing.T) { // [E17]
	s := startOnMinutes(t, fakeAfter(secretaryID, submitted, approved))
	s.Fake.Official.StatedSerial = protocol.LastSerial{Year: 2026, Serial: 110}
	s.Update()
	press(s, "issuing.sign_on_paper")

	last := screentest.FindAll[*input.TextField](s)[0]
	if last.Text() != "110" {
		t.Fatalf("the earlier answer is %q", last.Text())
	}

	last.SetText("11")
	press(s, "issuing.number")
	expectText(s, "12/BB-UBND")

	s.Fake.Official.StatedSerial.Serial = 11
	s.Update()
	press(s, "issuing.change_number")
	screentest.FindAll[*input.TextField](s)[0].SetText("10")
	press(s, "common.save")
	expectText(s, i18n.T("issuing.number_bad", official.MaxSerial)) // the document's own number must be typed too
}

func TestNumberNeedsADateWhileTheTimeIsInDoubt(t *testing.T) { // [O6]
	s := startOnMinutes(t, fakeAfter(secretaryID, submitted, approved))
	s.Fake.MeetingsView.Maintenance.Clock.Problem = protocol.ClockUnverified
	press(s, "issuing.sign_on_paper")
	press(s, "issuing.number")
	expectText(s, i18n.T("desk.date_bad"))
	screentest.FindAll[*input.TextField](s)[1].SetText("23/11/2026")
	press(s, "issuing.number")
	expectText(s, ", ngày 23/11/2026")
}

func TestRefusedUploadIsExplainedAndCanBeRepeated(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID, submitted, approved))
	s.Fake.Official.UploadErr = device.NewError(session.CodeNetwork)
	press(s, "issuing.upload_signed")
	expectText(s, i18n.Refusal(session.CodeNetwork))
	s.Fake.Official.UploadErr = nil
	press(s, "issuing.upload_signed")
	if s.ShowsText(i18n.Refusal(session.CodeNetwork)) || !latestMinutes(s).HasSignature(official.SecretarySigner) {
		t.Error("the second upload did not replace the error with a signature")
	}
}

func TestAScanIsOneFile(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID, submitted, approved, numbered))
	allowsSeveral := true
	s.Options.PickFiles = func(multiple bool, _ func([]desk.File)) { allowsSeveral = multiple }
	press(s, "issuing.attach_scan")
	if allowsSeveral {
		t.Error("the chooser offers several files, of which only the first would be attached")
	}
}

func TestMemberKeepsTheIssuedVersionDuringACorrection(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID, issuedOnPaper...))
	first := latestMinutes(s).Scan.Hash
	press(s, "issuing.correct")
	s.TypeText("Sai số liệu")
	press(s, "issuing.correct")
	expectText(s, i18n.T("issuing.state_correction"), i18n.T("issuing.submit"))
	s.Fake.Official.User = memberID
	s.Update()
	var saved string
	s.Options.SaveFile = func(_ fyne.Window, name string, data []byte, _ func(error)) { saved = name + " " + string(data) }
	press(s, "issuing.download")
	if want := "bien-ban_07-BB-UBND_2026-11-23.pdf /v1/meetings/m/items/official/documents/" + first + "?handling=1"; saved != want {
		t.Errorf("saved %q, want %q", saved, want)
	}

	advance(&s.Fake.Official, issuedOnPaper...)
	s.Update()
	expectText(s, "08/BB-UBND", i18n.T("issuing.state_replaced"))
}

func TestSearchHitOpensTheIssuedDocumentAtItsPage(t *testing.T) {
	s := screentest.New(t, fakeAfter(memberID, issuedOnPaper...)(), screentest.VietnameseOptions(1), portraitSize)
	screentest.ScreensOf[*homescreen.Area](s).OpenOfficial("m", minutesRef, 2, false)
	expectText(s, i18n.T("reader.page_short", 2, 3))
}
