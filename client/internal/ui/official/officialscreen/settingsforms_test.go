package officialscreen

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func TestSecretaryUploadsATextAndFillsItsBlanks(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID))
	o := &s.Fake.Official
	o.Blanks = []string{"Tờ trình số …/TTr-UBND", "điện, nước …"}
	press(s, "issuing.upload_text")
	if got := o.Document("m", minutesRef).MainActions; got[0] != officialdocs.ActionFillBlanks {
		t.Errorf("main actions %q, want the blanks first", got)
	}

	press(s, "issuing.fill_blanks")
	for n, text := range []string{"15", "..."} {
		screentest.FindAll[*input.TextField](s)[n].SetText(text)
	}

	press(s, "common.save")
	got := o.State.OfficialDocument(minutesRef).Settings
	if got.Source.Hash == "" || !slices.Equal(got.Fills, []string{"15", official.KeepDots}) {
		t.Errorf("settings %+v", got)
	}

	expectText(s, i18n.T("issuing.text_own", 3))
	expectText(s, i18n.T("issuing.fills", "15; "+official.KeepDots))
	press(s, "issuing.upload_text")
	if got := o.State.OfficialDocument(minutesRef).Settings.Fills; len(got) > 0 {
		t.Errorf("another file keeps the fills %q", got)
	}
}

func TestAddedTextNeedsItsKind(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID))
	openReports(s)
	press(s, "issuing.add")
	s.Tap(i18n.T("issuing.add_file"))
	screentest.FindAll[*input.TextField](s)[0].SetText("Giám sát năm 2027")
	press(s, "common.save")
	expectText(s, i18n.Refusal("official_no_kind"))
	screentest.FindAll[*input.DropDown](s)[0].SetSelected(slices.Index(official.AddableKinds(), official.Plan))
	press(s, "common.save")
	if got := lastTab.doc.Title(); got != "Kế hoạch: Giám sát năm 2027" {
		t.Errorf("the screen after saving is %q", got)
	}
}

func TestOnlyASecretaryAddsATextToAConsultation(t *testing.T) {
	for user, want := range map[meeting.PersonID]bool{secretaryID: true, chairID: false} {
		s := startOnMinutes(t, fakeAfter(user, submitted))
		cards := screensUnderTest(s).ConsultationSection("m").Draw()
		if got := cards[len(cards)-1].(*widget.Card).Data().Title == i18n.T("issuing.add"); got != want {
			t.Errorf("%s can add a text: %t", user, got)
		}
	}
}

func TestSignerOutsideTheMeetingSeesTheApprovalAndSigns(t *testing.T) {
	const signer = "dinh"
	f := fakeWithOfficialDocuments()
	o := &f.Official
	ref := meeting.OfficialRef{Type: official.Notice}
	o.Roster.People = map[roster.PersonID]roster.Person{
		signer: {ID: signer, Kind: roster.KindPerson, Name: "Cao Xuân Đĩnh"}, chairID: {ID: chairID, Name: "Trần Minh Khôi"}}
	o.Signers = official.Signers{Chair: official.Signer{Person: signer, Name: "Cao Xuân Đĩnh"}}
	issuing := o.Document("m", ref).Issuing
	issuing.Signer = signer
	issuing.Capacity = []org.CapacityLine{{Title: "Chánh Văn phòng"}}
	o.Configure(o.Document("m", ref).Target, official.Settings{Issuing: issuing}, nil, must)
	submitted(o, o.Document("m", ref).Target)
	approved(o, o.Document("m", ref).Target)
	o.User = signer
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	installFileDialogs(s)
	screensUnderTest(s).OpenOfficial("m", ref, 0)
	expectText(s, i18n.T("issuing.step_sign"), "Trần Minh Khôi")
	press(s, "issuing.upload_signed")
	expectText(s, i18n.T("issuing.signed_chair", "Cao Xuân Đĩnh"))
}

func TestPollsDocumentOpensWithItsTextFromAList(t *testing.T) {
	s := screentest.New(t, fakeAfter(secretaryID)(), screentest.DeskOptions(), screentest.DeskSize)
	a := screensUnderTest(s)
	a.HasTab = func(string) bool { return false }
	a.PreparesPoll = func(string) bool { return true }
	a.OpenFromList("m", meeting.OfficialRef{Type: official.Notice}, 0, false)
	if p, ok := a.Shell.TopView().(*editorPage); !ok || p.doc.ref.Type != official.Notice || !p.hasSubscribed {
		t.Errorf("got %T", a.Shell.TopView())
	}
}
