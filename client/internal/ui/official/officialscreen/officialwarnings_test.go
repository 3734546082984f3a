package officialscreen

import (
	"fmt"
	"strings"
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

func TestSecretaryIsWarnedOfAChangeAfterApproval(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID, submitted, approved, numbered, scanned))
	press(s, "issuing.issue")
	s.Fake.Official.Text = "changed while the dialog is open"
	press(s, "issuing.issue")
	if latestMinutes(s).State != official.Approved {
		t.Fatal("issued without a warning")
	}

	expectText(s, i18n.Refusal("official_changed_since_approval"))
	press(s, "issuing.issue", "issuing.issue")
	if latestMinutes(s).State != official.Issued {
		t.Error("not issued after the warning")
	}

	expectText(s, i18n.Refusal("official_changed_since_approval"))
}

func TestOnlyTheNamedPersonIsOfferedSigning(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID))
	s.Fake.Official.Signers.Secretary = official.Signer{Person: memberID, Name: "Lê Thu Hà"}
	advance(&s.Fake.Official, submitted, approved)
	s.Update()
	expectText(s, i18n.T("issuing.to_be_signed_by", "Lê Thu Hà"))
	if isEnabled(s, "issuing.sign") || !isEnabled(s, "issuing.upload_signed") {
		t.Error("another secretary must be able to upload the signed file, but not to sign")
	}

	s.Fake.Official.User = chairID
	s.Update()
	if !isEnabled(s, "issuing.sign") {
		t.Error("the named chair cannot sign")
	}
}

func TestScanWithFewerPagesIsPointedOut(t *testing.T) {
	for pages, want := range map[int]bool{1: true, 3: false, 6: false} {
		s := startOnMinutes(t, fakeAfter(secretaryID, submitted, approved, numbered))
		scan := official.File{Hash: strings.Repeat("5c", 32), Pages: pages, Bytes: 1}
		must(s.Fake.Official.Execute(secretaryID, meeting.AttachOfficialScan{
			OfficialRef: meeting.OfficialRef{Type: official.Minutes},
			Version:     1,
			File:        scan,
		}))

		s.Update()
		warning := i18n.T("issuing.scan_too_short", pages, 3)
		isShown := s.ShowsText(warning)
		press(s, "issuing.issue")
		if isShown != want || s.DialogShowsText(warning) != want {
			t.Errorf("%d pages: warned on the page: %t, want %t there and in the question", pages, isShown, want)
		}
	}
}

func TestIssuingNamesTheAddresseesAndThenTheirEmails(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID, submitted, approved, numbered, scanned))
	fake := &s.Fake.Official
	fake.CanMail = true
	fake.Addressees = []protocol.Addressee{{Name: "An", HasAddress: true}, {Name: "Bình", HasAddress: true}, {Name: "Chi"}}
	s.Update()
	press(s, "issuing.issue")

	for _, want := range []string{
		i18n.T("issuing.addressees", 3, "An, Bình, Chi"),
		i18n.T("issuing.addressees_mailed", 2),
		i18n.T("issuing.email_missing", 1, "Chi"),
	} {
		if !s.DialogShowsText(want) {
			t.Errorf("the question lacks %q", want)
		}
	}

	fake.Addressees = []protocol.Addressee{
		{Name: "An", Email: protocol.EmailSent},
		{Name: "Bình", Email: protocol.EmailRefused},
		{Name: "Chi"},
		{Name: "Dũng", HasAddress: true},
	}

	press(s, "issuing.issue_and_mail")
	expectText(s, i18n.T("issuing.email_sent", 1, "An"))
	expectText(s, i18n.T("issuing.email_refused", 1, "Bình"))
	expectText(s, i18n.T("issuing.email_missing", 1, "Chi"))
	expectText(s, i18n.T("issuing.email_none", 1, "Dũng"))
}

func TestResultThatTheCurrentRuleFailsIsPointedOutUntilTheIssue(t *testing.T) {
	for _, c := range []struct {
		button   string
		newFake  func() *screentest.Fake
		inFavour int
		isWarned bool
	}{
		{"issuing.sign", fakeAfter(secretaryID, submitted, approved), 1, true},
		{"issuing.sign_on_paper", fakeAfter(secretaryID, submitted, approved), 1, true},
		{"issuing.issue", fakeAfter(secretaryID, submitted, approved, numbered, scanned), 1, true},
		{"issuing.issue", fakeAfter(secretaryID, submitted, approved, numbered, scanned), 4, false},
	} {
		fake := c.newFake()
		state := &fake.Official.State
		result := poll.Result{Verdict: poll.Passed, Reason: poll.ChairmanVotedFor, For: c.inFavour, Against: c.inFavour, Base: 8}
		vote := meeting.Voting{ID: "v", State: meeting.Announced, Opened: screentest.SampleMeetingTime, Result: result}
		state.Agenda = []meeting.ItemID{"i"}
		state.Items = map[meeting.ItemID]meeting.AgendaItem{"i": {ID: "i", Number: "3"}}
		state.Contents = map[meeting.ItemID]meeting.Content{"i": {Votes: []meeting.Voting{vote}}}

		s := startOnMinutes(t, func() *screentest.Fake { return fake })
		warning := i18n.T("issuing.passed_by_tie", fmt.Sprintf("3 (%d/8)", c.inFavour))
		isOnPage := s.ShowsText(warning)
		press(s, c.button)
		if isOnPage != c.isWarned || s.DialogShowsText(warning) != c.isWarned {
			t.Errorf("%s with %d of 8: warned on the page: %t, want %t there and in a question", c.button, c.inFavour, isOnPage, c.isWarned)
		}
	}
}
