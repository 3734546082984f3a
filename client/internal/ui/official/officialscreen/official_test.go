package officialscreen_test

import (
	"crypto"
	"crypto/sha256"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/platform/osfile"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/test/signtest"
)

func closeInFrontOfSecretary(r *apptest.Room, options ...apptest.Option) *apptest.Window {
	holdSitting(r)
	w := r.Open(apptest.Secretary, options...)
	w.LowerResolution()
	r.Do(apptest.Chair, meeting.Close{})
	return w
}

// clickCounter lets several people take turns in windows of one size, and counts their clicks.
type clickCounter struct {
	*apptest.Window
	size   apptest.Option
	person meeting.PersonID
	clicks map[meeting.PersonID]int
}

func (c *clickCounter) click(keys ...string) {
	c.T.Helper()
	c.clicks[c.person] += len(keys)
	press(c.Window, keys...)
}

// clickAndChooseFile counts the file dialog as one more click.
func (c *clickCounter) clickAndChooseFile(key string) {
	c.T.Helper()
	c.clicks[c.person]++
	c.click(key)
}

func (c *clickCounter) signWithToken(buttonKey string) {
	c.T.Helper()
	c.Type(signtest.PIN)
	c.click(buttonKey)
}

// comeBackAs starts on the person's home screen, and opens the minutes from there.
func (c *clickCounter) comeBackAs(person meeting.PersonID) {
	c.T.Helper()
	c.person = person
	c.Window = c.Open(person, c.size)
	c.LowerResolution()

	cards := apptest.FindAll[*widget.Card](c.Window)
	at := slices.IndexFunc(cards, func(card *widget.Card) bool { return strings.HasSuffix(card.Data().Title, ": Biên bản") })
	if at < 0 {
		c.T.Fatalf("the minutes are not among %q", c.Texts())
	}

	c.clicks[person]++
	c.Tap(cards[at].Data().Title)
}

// countClicks takes the minutes from the closing to the issue in a tablet, in portrait and on a phone. signAndNumber starts with
// the Chair in front of the submitted minutes.
func countClicks(t *testing.T, signAndNumber func(c *clickCounter)) {
	uitest.RequireDesktop(t)
	for _, size := range []apptest.Option{apptest.Size(1280, 800), apptest.Portrait, apptest.Phone} {
		apptest.Run(t, func(r *apptest.Room) {
			c := &clickCounter{
				Window: closeInFrontOfSecretary(r, size),
				size:   size,
				person: apptest.Secretary,
				clicks: map[meeting.PersonID]int{},
			}

			c.click("issuing.submit")
			c.comeBackAs(apptest.Chair)
			signAndNumber(c)
			c.click("issuing.issue", "issuing.issue_and_mail")

			if v := minutes(r).Latest(); v.State != official.Issued || !v.Mail || v.NumberText() != "01/BB-UBND" {
				r.T.Errorf("the minutes are not issued with number and e-mail: %+v", v)
			}
			if c.clicks[apptest.Secretary] > 15 || c.clicks[apptest.Chair] > 5 {
				r.T.Errorf("clicks: %v, want at most 15 for the secretary and 5 for the chair", c.clicks)
			}
		})
	}
}

func TestClicksFromClosingToIssuedOnPaper(t *testing.T) {
	countClicks(t, func(c *clickCounter) {
		c.click("issuing.approve", "issuing.approve")
		c.comeBackAs(apptest.Secretary)
		c.click("issuing.sign_on_paper")
		c.clickAndChooseFile("issuing.download")
		c.click("issuing.signed_take_number")
		c.Desktop.Choose(minutes(c.Room).TrueScan())
		c.clickAndChooseFile("issuing.attach_scan")
		c.click("issuing.issue") // shows the scan beside the approved text
	})
}

// Nobody has signed on this computer before, and all three tokens are plugged in.
func TestClicksFromClosingToIssuedWithTokens(t *testing.T) {
	chair := signtest.New("DO KHAC TUONG", signtest.ECDSA())
	secretary := signtest.New("Trần Thu Vân", signtest.ECDSA())
	seal := signtest.New("Ủy ban nhân dân thành phố Hải Lam", signtest.ECDSA())
	token := signtest.NewToken(t, chair)
	token.NewAnother(t, secretary)
	token.NewAnother(t, seal)

	countClicks(t, func(c *clickCounter) {
		c.BindCertificate(chair.Certificate, apptest.Chair)
		c.BindCertificate(secretary.Certificate, apptest.Secretary)
		c.BindCertificate(seal.Certificate, "")

		c.click("issuing.approve", "issuing.approve", "issuing.sign")
		c.signWithToken("sign.sign")
		c.comeBackAs(apptest.Secretary)
		c.click("issuing.sign")
		c.signWithToken("sign.sign")
		c.click("issuing.number", "issuing.number", "issuing.seal")
		c.signWithToken("sign.seal")
	})
}

func TestChairReturnsWithAReason(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Chair, submitted, commented)
		w.ExpectText("1.250 tỷ đồng")
		press(w, "issuing.return", "issuing.return")
		w.ExpectText(i18n.T("desk.needed"))

		w.Fill(i18n.T("issuing.return_reason"), "Thiếu ý kiến")
		press(w, "issuing.return")
		showMinutes(r, apptest.Secretary).ExpectText(i18n.T("issuing.state_returned"), "Thiếu ý kiến", i18n.T("issuing.resubmit"))
	})
}

func TestApprovingNeedsTheCurrentPDFAndTheServer(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		expectOnlyReturning := func(w *apptest.Window, when string) {
			r.T.Helper()
			if isEnabled(w, "issuing.approve") || !isEnabled(w, "issuing.return") {
				r.T.Errorf("%s: want approving disabled and returning enabled", when)
			}
		}

		r.Intercept(protocol.GetDocumentInfo, func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
		expectOnlyReturning(openMinutes(r, apptest.Chair, submitted), "without the PDF")

		r.Intercept(protocol.GetDocumentInfo, nil)
		w := showMinutes(r, apptest.Chair)
		if !isEnabled(w, "issuing.approve") {
			r.T.Error("the chair cannot approve")
		}

		r.Disconnect()
		expectOnlyReturning(w, "offline")

		r.Reconnect()
		edited(r)
		expectOnlyReturning(showMinutes(r, apptest.Chair), "after an edit")
	})
}

func TestApprovingAsksFirstAndAppliesToTheFileThatWasRead(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Chair, submitted)
		w.ExpectText(i18n.T("issuing.approves_conclusions", "2"))
		press(w, "issuing.approve")
		w.ExpectText(i18n.T("issuing.approve_help"), i18n.T("official.kind.minutes"))
		press(w, "common.cancel")
		expectState(r, official.Submitted)

		press(w, "issuing.approve")
		advance(r, edited, submitted) // behind the dialog
		press(w, "issuing.approve")
		expectState(r, official.Submitted)
	})
}

func TestChairIsToldWhenTheFileIsReplaced(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Chair, submitted)
		edited(r)
		press(w, "issuing.approve", "issuing.approve")
		w.ExpectText(i18n.Refusal("official_outdated"))

		r.TakeRequests()
		submitted(r)
		w.ExpectText(i18n.T("issuing.file_replaced"))
		w.ExpectNoText(i18n.Refusal("official_outdated"))

		press(w, "issuing.approve", "issuing.approve")
		expectState(r, official.Approved)
		if len(takeRequests(r, minutes(r).Latest().File.Hash+"/pages/1")) == 0 {
			r.T.Error("the approved file was not shown")
		}
	})
}

func TestMemberCommentsByTheDeadline(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Secretary)
		choose(w, "issuing.request_comments")
		press(w, "issuing.submit_and_request")

		w = showMinutes(r, apptest.Reporter)
		w.ExpectText(i18n.T("issuing.step_comment", "17:00 26/11/2026"))
		press(w, "issuing.comment")
		w.Type("Sửa số liệu")
		press(w, "issuing.comment_send")

		w = showMinutes(r, apptest.Secretary)
		w.Tap(i18n.T("issuing.details_with_remarks", 1))
		w.ExpectText("Sửa số liệu", "Lê Thu Hà · ")
	})
}

func ellipseOnPage2() ink.Stroke {
	packed, _ := ink.Box{MinX: 80, MinY: 100, MaxX: 300, MaxY: 160}.Pack()
	return ink.Stroke{ID: "s", Page: 2, Version: 1, Tool: ink.Ellipse, Colour: 1, Ink: packed}
}

func TestChairReturnsADraftWithMarks(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Chair, severalPages, submitted)
		file := minutes(r).Latest().File
		ref := session.DocumentRef{Meeting: apptest.MeetingID, Item: minutesRef.RouteItem(), Hash: file.Hash}
		page := w.Controller.Reader.FileView(reader.File{DocumentRef: ref}, 2).Position
		layer := w.Controller.Annotations.InkAt(apptest.MeetingID, page).Target
		w.Act(func() { r.Must(w.Controller.Annotations.AddStroke(apptest.MeetingID, layer, ellipseOnPage2())) })

		press(w, "issuing.return", "issuing.keep_marks", "issuing.return")
		w.ExpectText(i18n.T("desk.needed"))
		press(w, "issuing.send_marks", "issuing.return")

		secondPage := i18n.T("reader.page_short", 2, file.Pages)
		w = showMinutes(r, apptest.Secretary, onDesk)
		press(w, "editor.marks")
		w.ExpectText(i18n.T("issuing.see_marks"), secondPage)
		tapPassage(w, chairLabel)

		w = r.Open(apptest.Secretary)
		w.Go(route.ListedOfficialDocument{Meeting: apptest.MeetingID, Ref: minutesRef, Page: 2})
		w.ExpectText(i18n.T("issuing.marked_page", 2), secondPage)
		w.ExpectNoText(i18n.T("reader.pen")) // the marks are read-only

		withMarks := len(apptest.FindAll[*canvas.Image](w)) // marks are drawn as images over that of the page

		press(w, "issuing.resubmit", "issuing.submit_anyway") // the notes have no speakers
		w.ExpectNoText(i18n.T("issuing.marked_page", 2))
		w.Go(route.ListedOfficialDocument{Meeting: apptest.MeetingID, Ref: minutesRef, Page: 2})
		w.ExpectText(secondPage)
		if without := len(apptest.FindAll[*canvas.Image](w)); without >= withMarks {
			r.T.Errorf("the page has %d images with the marks, and %d in the next submission", withMarks, without)
		}
	})
}

func TestChairSeesWhatChangedInReturnedMinutes(t *testing.T) { // [W7]
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Chair, submitted)
		hash := minutes(r).Latest().File.Hash
		ref := session.DocumentRef{Meeting: apptest.MeetingID, Item: minutesRef.RouteItem(), Hash: hash}
		w.Annotate(reader.File{DocumentRef: ref}.View(1).Position, ellipseOnPage2())
		press(w, "issuing.return", "issuing.send_marks", "issuing.return")

		apptest.Amend(r, protocol.GetChanges, func(c *protocol.Changes) { // the test server reads no words in a generated file
			c.Changes = []protocol.Change{{Old: "Tường", New: "người khác", Page: 1}}
		})
		edited(r)
		submitted(r)
		w.ExpectText(i18n.N("changes.count", 1))

		press(w, "issuing.return", "issuing.send_marks", "issuing.return")
		w = r.Open(apptest.Secretary)
		w.Go(route.ListedOfficialDocument{Meeting: apptest.MeetingID, Ref: minutesRef, Page: 1})
		w.ExpectText(i18n.T("issuing.marked_page", 1))
	})
}

func TestNextStepIsInViewAfterTheStateChanges(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		w := showMinutes(r, apptest.Chair, apptest.Phone)
		w.Act(apptest.FindAll[*widget.Scroll](w)[0].ScrollToBottom)
		if apptest.FindAll[*widget.Scroll](w)[0].Offset.Y == 0 {
			r.T.Fatal("the page is too short to scroll")
		}

		advance(r, submitted, returned)
		if offset := apptest.FindAll[*widget.Scroll](w)[0].Offset.Y; offset != 0 {
			r.T.Errorf("the page stays scrolled down by %v", offset)
		}
	})
}

func TestTypedNumber(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Secretary, submitted, approved)
		press(w, "issuing.sign_on_paper")
		w.Fill(i18n.T("issuing.number_serial"), "mười")
		press(w, "issuing.signed_take_number")
		w.ExpectText(i18n.T("issuing.number_bad", official.MaxSerial))

		w.Fill(i18n.T("issuing.number_serial"), "45/BB-UBND")
		w.Fill(i18n.T("issuing.number_date"), "hôm nay")
		press(w, "issuing.signed_take_number")
		w.ExpectText(i18n.T("issuing.number_and_date", "45/BB-UBND", "23/11/2026"))
	})
}

func TestNumberNeedsTheLastOneAfterARestoreWhichCanBeCorrected(t *testing.T) { // [E17]
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r, submitted, approved)
		r.RestoreBackup(r.Backup())
		lastSerial := i18n.T("restored.last_serial", "2026")

		w := showMinutes(r, apptest.Secretary)
		press(w, "issuing.sign_on_paper", "issuing.signed_take_number")
		w.ExpectText(i18n.T("restored.last_serial_bad"))

		w.Fill(lastSerial, "110")
		press(w, "issuing.signed_take_number")
		w.ExpectText("111/BB-UBND")

		choose(w, "issuing.change_number")
		if got := w.Field(lastSerial).Text(); got != "110" {
			r.T.Errorf("the earlier answer is %q", got)
		}

		w.Fill(lastSerial, "11")
		press(w, "common.save")
		w.ExpectText(i18n.T("issuing.number_bad", official.MaxSerial)) // the document's own number must be typed too

		w.Fill(i18n.T("issuing.number_serial"), "12")
		press(w, "common.save")
		w.ExpectText("12/BB-UBND")
	})
}

func TestNumberNeedsADateWhileTheTimeIsInDoubt(t *testing.T) { // [O6]
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r, submitted, approved)
		r.Stop()
		r.SetSystemClockError(46 * 24 * time.Hour)
		r.Start()

		w := showMinutes(r, apptest.Secretary)
		press(w, "issuing.sign_on_paper", "issuing.signed_take_number")
		w.ExpectText(i18n.T("desk.date_bad"))

		w.Fill(i18n.T("issuing.number_date"), "23/11/2026")
		press(w, "issuing.signed_take_number")
		w.ExpectText(", ngày 23/11/2026")
	})
}

// signWithAnotherProgram returns the document's latest file with the signature of a person.
func signWithAnotherProgram(r *apptest.Room, d apptest.OfficialDocument, person meeting.PersonID) apptest.File {
	ref := session.DocumentRef{Meeting: apptest.MeetingID, Item: d.Ref.RouteItem(), Hash: d.Latest().LatestFile().Hash}
	file := apptest.Fetch(r, apptest.Secretary, ref.Download(session.OriginalDocument))

	id := signtest.New(r.Roster().People[person].Name, rsaKey())
	r.BindCertificate(id.Certificate, person)
	return apptest.File{Name: "signed.pdf", Data: id.SignWithPdfsig(r.T, file.Data)}
}

var rsaKey = sync.OnceValue(func() crypto.Signer { return signtest.RSA(2048) })

func TestRefusedUploadIsExplainedAndCanBeRepeated(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Secretary, submitted, approved)
		failure := i18n.Refusal(protocol.CodeSignedFileDiffers)
		w.Desktop.Choose(pdfFile("Văn bản khác", 1))
		press(w, "issuing.upload_signed")
		w.ExpectText(failure)

		signed := signWithAnotherProgram(r, minutes(r), apptest.Secretary)
		r.Intercept(protocol.UploadSignedFile, apptest.ResetConnection)
		w.Desktop.Choose(signed)
		press(w, "issuing.upload_signed")
		w.ExpectText(i18n.Refusal(session.CodeNetwork))

		r.Intercept(protocol.UploadSignedFile, nil)
		w.Desktop.Choose(signed)
		press(w, "issuing.upload_signed")
		w.ExpectNoText(failure, i18n.Refusal(session.CodeNetwork))
		if !minutes(r).Latest().HasSignature(official.SecretarySigner) {
			r.T.Error("the second upload has added no signature")
		}
	})
}

func TestSignerOutsideTheMeetingSeesTheApprovalAndSigns(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const signer = "dinh"
		r.AddPerson(roster.Person{ID: signer, Name: "Cao Xuân Đĩnh"})
		closeMeeting(r)
		notice := r.Official(official.Notice)
		issuing := r.State().OfficialIssuing(notice.Ref, r.Roster(), org.DateOf(r.Now()))
		issuing.Signer = signer
		issuing.Capacity = []org.CapacityLine{{Title: "Chánh Văn phòng"}}
		notice.Configure(official.Settings{Issuing: issuing})
		notice.Submit()
		notice.Approve()

		w := r.Open(signer)
		w.Go(route.ListedOfficialDocument{Meeting: apptest.MeetingID, Ref: notice.Ref, IsExternal: true})
		w.ExpectText(i18n.T("issuing.step_sign"), "Đỗ Khắc Tường")

		w.Desktop.Choose(signWithAnotherProgram(r, notice, signer))
		press(w, "issuing.upload_signed")
		w.ExpectText(i18n.T("issuing.signed_chair", "Cao Xuân Đĩnh"))
	})
}

func TestOnlyTheNamedPersonIsOfferedSigning(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		holdSitting(r)
		r.Do(apptest.Secretary, meeting.SetParticipant{
			Participant: meeting.Participant{Person: apptest.Member, Member: true, Roles: []meeting.Role{meeting.Secretary}},
		})
		r.Do(apptest.Chair, meeting.Close{})
		advance(r, submitted, approved)

		w := r.Open(apptest.Member)
		w.Go(minutesHit)
		w.ExpectText(i18n.T("issuing.to_be_signed_by", "Trần Thu Vân"))
		if isEnabled(w, "issuing.sign") || !isEnabled(w, "issuing.upload_signed") {
			r.T.Error("another secretary must be able to upload the signed file, but not to sign")
		}

		if !isEnabled(showMinutes(r, apptest.Chair), "issuing.sign") {
			r.T.Error("the named chair cannot sign")
		}
	})
}

// dialogRecorder notes the kind of the last file dialog.
type dialogRecorder struct {
	*apptest.Desktop
	last osfile.Dialog
}

func (d *dialogRecorder) Show(dialog osfile.Dialog) ([]string, error) {
	d.last = dialog
	return d.Desktop.Show(dialog)
}

func TestAScanIsOneFile(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Secretary, submitted, approved, numbered)
		dialogs := &dialogRecorder{Desktop: w.Desktop}
		defer osfile.ReplaceDesktop(dialogs)()

		press(w, "issuing.attach_scan")
		if dialogs.last.Title == "" || dialogs.last.Kind != osfile.OpenOne {
			r.T.Errorf("the dialog is %+v, but only one file would be attached", dialogs.last)
		}
	})
}

func TestIssueWithoutMail(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Secretary, submitted, approved, numbered, scanned)
		choose(w, "issuing.issue_without_mail")
		press(w, "issuing.issue", "issuing.issue")
		if v := minutes(r).Latest(); v.State != official.Issued || v.Mail {
			r.T.Errorf("want issued without e-mail, got %+v", v)
		}
	})
}

func TestMemberKeepsTheIssuedVersionDuringACorrection(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Secretary, issuedOnPaper)
		first := minutes(r).Latest().Scan.Hash
		choose(w, "issuing.correct")
		w.Type("Sai số liệu")
		press(w, "issuing.correct")
		w.ExpectText(i18n.T("issuing.state_correction"), i18n.T("issuing.submit"))

		w = showMinutes(r, apptest.Member)
		press(w, "issuing.download")
		saved := w.Desktop.TakeSaved()
		if len(saved) != 1 || saved[0].Name != "bien-ban_01-BB-UBND_2026-11-23.pdf" {
			r.T.Fatalf("saved %.60q", saved)
		}
		if fmt.Sprintf("%x", sha256.Sum256(saved[0].Data)) != first {
			r.T.Error("the saved file is not the issued scan")
		}

		issuedOnPaper(r)
		w.ExpectText("02/BB-UBND", i18n.T("issuing.state_replaced"))
	})
}

func TestIssuedDocumentIsReachedFromItsListItsMeetingAndASearchHit(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r, issuedOnPaper)
		w := r.Open(apptest.Member, apptest.Portrait)
		isSubscribed := func() bool { return w.Controller.Device.CurrentLogin().IsMeetingDisplayed(apptest.MeetingID) }

		w.OpenPlace(shell.PlaceDocuments)
		w.ExpectText("01/BB-UBND", apptest.MeetingTitle)
		press(w, "official.kind.minutes")
		w.ExpectText(i18n.T("reader.page_short", 1, 3))
		if !isSubscribed() {
			r.T.Error("the open document does not follow its meeting")
		}

		w.Back()
		expectTitle(w, "place.documents")
		if isSubscribed() {
			r.T.Error("the meeting stays open")
		}

		w.Go(route.ListedOfficialDocument{Meeting: apptest.MeetingID, Ref: minutesRef, Page: 2})
		w.ExpectText(i18n.T("reader.page_short", 2, 3))

		w.Go(documentsTab)
		w.ExpectText("01/BB-UBND")
	})
}

func TestSecretarySubmitsAgainAfterTheFileWasErased(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r, submitted)
		erased := minutes(r).Latest().File.Hash
		apptest.Fetch(r, apptest.Secretary, protocol.RequestErasure.With(protocol.EraseFileRequest{Reason: "Trình nhầm"}, erased))

		w := showMinutes(r, apptest.Chair)
		if w.Button(i18n.T("issuing.approve")) != nil {
			r.T.Error("the chair is offered to approve an erased file")
		}

		w = showMinutes(r, apptest.Secretary)
		r.Wait(time.Second) // the file states its time
		press(w, "issuing.resubmit")
		if minutes(r).Latest().File.Hash == erased {
			r.T.Errorf("the version still has the erased file; the screen shows %q", w.Texts())
		}
	})
}
