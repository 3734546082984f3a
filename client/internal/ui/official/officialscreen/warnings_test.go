package officialscreen_test

import (
	"slices"
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

func TestSecretaryIsWarnedOfAChangeAfterApproval(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		warning := i18n.Refusal("official_changed_since_approval")
		w := openMinutes(r, apptest.Secretary, submitted, approved, numbered, scanned)
		press(w, "issuing.issue", "issuing.issue")
		r.Do(apptest.Chair, meeting.RecordConclusion{
			Item:     apptest.ReportItem,
			Text:     "Chưa thống nhất báo cáo.",
			Replaces: text.BaseOf("Thống nhất báo cáo."),
			Reason:   "Ghi nhầm",
		})
		press(w, "issuing.issue_and_mail")
		expectState(r, official.Approved)
		w.ExpectText(warning)

		press(w, "issuing.issue", "issuing.issue")
		w.ExpectText(i18n.T("issuing.issue_changed"))
		press(w, "issuing.issue_and_mail")
		expectState(r, official.Issued)
		w.ExpectText(warning)
	})
}

func TestScanWithFewerPagesIsPointedOut(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Secretary, severalPages, submitted, approved, numbered)
		approvedPages := minutes(r).Latest().File.Pages
		for _, pages := range []int{1, approvedPages, 2 * approvedPages} {
			minutes(r).AttachScan(pages)
			warning := i18n.T("issuing.scan_too_short", pages, approvedPages)
			isOnPage := w.Shows(warning)

			press(w, "issuing.issue", "issuing.continue_anyway")
			if want := pages == 1; isOnPage != want || w.Shows(warning) != want {
				r.T.Errorf("%d of %d pages: on the page: %t, want %t there and in the question", pages, approvedPages, isOnPage, want)
			}
			w.Back()
		}
	})
}

func TestIssuingNamesTheAddresseesAndThenTheirEmails(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		giveAddress := func(person meeting.PersonID) {
			contact := roster.Contact{Mail: string(person) + "@hailam.gov.vn"}
			apptest.Fetch(r, apptest.Secretary, protocol.SaveContact.With(contact, string(person)))
		}
		giveAddress(apptest.Chair)
		giveAddress(apptest.ViceChair)
		giveAddress(apptest.Secretary)
		r.SMTPServer.RcptReplies = map[string]string{apptest.ViceChair + "@hailam.gov.vn": "550 5.1.1 unknown"}

		w := openMinutes(r, apptest.Secretary, submitted, approved, numbered, scanned)
		press(w, "issuing.issue", "issuing.issue")
		w.ExpectText(
			i18n.T("issuing.addressees", 5, "Đỗ Khắc Tường, Lưu Thị Hoài Ngân, Trần Thu Vân, Lê Thu Hà, Phạm Văn Bình"),
			i18n.T("issuing.addressees_mailed", 3),
			i18n.T("issuing.email_missing", 2, "Lê Thu Hà, Phạm Văn Bình"),
		)

		press(w, "issuing.issue_and_mail")
		giveAddress(apptest.Reporter) // too late
		r.Wait(pollInterval)
		showMinutes(r, apptest.Secretary).ExpectText(
			i18n.T("issuing.email_sent", 2, "Đỗ Khắc Tường, Trần Thu Vân"),
			i18n.T("issuing.email_refused", 1, "Lưu Thị Hoài Ngân"),
			i18n.T("issuing.email_missing", 1, "Phạm Văn Bình"),
			i18n.T("issuing.email_none", 1, "Lê Thu Hà"),
		)
	})
}

// holdVote lets all members adopt the second item.
func holdVote(r *apptest.Room) {
	const item, vote = apptest.BudgetItem, "vote"
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Kind = meeting.Approval
	plan.Question = "Thông qua dự toán"

	r.Do(apptest.Chair, meeting.PrepareVote{Item: item, Vote: vote, Plan: plan}, meeting.OpenVote{Item: item, Vote: vote})
	for _, member := range []meeting.PersonID{apptest.Chair, apptest.ViceChair, apptest.Reporter, apptest.Member} {
		r.Do(member, meeting.CastVote{Item: item, Vote: vote, Ballot: poll.Ballot{Marks: []int{0}}})
	}
	r.Do(apptest.Chair, meeting.CloseVote{Item: item, Vote: vote}, meeting.AnnounceVote{Item: item, Vote: vote})
}

func TestDoubtfulResultIsPointedOutUntilTheIssue(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		holdSitting(r)
		holdVote(r)
		r.Do(apptest.Chair, meeting.Close{})
		advance(r, submitted, approved)

		warning := i18n.T("issuing.unconfirmed_members", "2 (4/4)")
		w := showMinutes(r, apptest.Secretary)
		w.ExpectNoText(warning)

		committee := r.Roster().Org.Bodies[official.CommitteeBody]
		committee.Members = append(slices.Clone(committee.Members), org.Membership{Person: apptest.Guest}) // who had no seat
		r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Bodies: []org.Body{committee}}})
		expectQuestion := func(keys ...string) {
			r.T.Helper()
			w.ExpectText(warning)
			press(w, keys...)
			w.ExpectText(warning)
			press(w, "common.cancel")
		}

		expectQuestion("issuing.sign")
		expectQuestion("issuing.sign_on_paper")
		advance(r, numbered, scanned)
		expectQuestion("issuing.issue", "issuing.issue")

		press(w, "issuing.issue", "issuing.issue", "issuing.issue_and_mail")
		expectState(r, official.Issued)
		w.ExpectNoText(warning)
	})
}

func chairRemoved(r *apptest.Room) {
	apptest.Fetch(r, apptest.Secretary, protocol.RemovePerson.At(apptest.Chair))
}

func TestSecretaryChoosesWhoApprovesAfterTheChairWasRemoved(t *testing.T) {
	for _, place := range []route.Route{minutesRoute, minutesHit} {
		apptest.Run(t, func(r *apptest.Room) {
			closeMeeting(r, submitted, chairRemoved)
			w := r.Open(apptest.Secretary)
			w.Go(place)
			press(w, "issuing.vacancy_choose")
			w.Tap("Lê Thu Hà")
			press(w, "issuing.vacancy_assign")

			w.ExpectText(i18n.T("issuing.replace_signer")) // the minutes still print the former chair
			if step := r.State().NextOfficialStep(apptest.Reporter, minutesRef, r.Now()); step != official.StepApprove {
				r.T.Errorf("the chosen member's step is %q", step)
			}
		})
	}
}
