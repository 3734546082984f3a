package reportscreen

import (
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

func TestSecretaryIsWarnedOfUnapprovedConclusions(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(secretaryID))
	if press(s, "issuing.submit", "issuing.submit_later"); latestMinutes(s).State != "" || isEnabled(s, "conclusion.approve") {
		t.Fatal("the minutes were submitted, or the secretary may approve the conclusion")
	}
	press(s, "issuing.request_comments")
	expectText(s, i18n.T("issuing.unapproved_items", "2"))
}

func TestChairApprovesAConclusionBeforeTheSubmission(t *testing.T) {
	s := screentest.New(t, fakeAfter(chairID)(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	expectText(s, i18n.T("issuing.step_conclude"))
	press(s, "reports.kind.minutes")
	expectText(s, "Thống nhất kế hoạch.")
	press(s, "conclusion.approve")
	expectText(s, i18n.T("issuing.help_not_submitted"))
	s.Fake.Official.User = secretaryID
	s.Update()
	if press(s, "issuing.submit"); latestMinutes(s).State != official.Submitted {
		t.Error("the minutes were not submitted with one click")
	}
}

func TestApprovingAConclusionReturnsTheSubmittedFile(t *testing.T) {
	s := screentest.New(t, fakeAfter(chairID, submitted)(), screentest.VietnameseOptions(1), portraitSize)
	openMinutes(s)
	press(s, "common.open", "conclusion.approve")
	s.Fake.Official.User = secretaryID
	s.Update()
	expectText(s, i18n.T("issuing.conclusion_approved_reason", "2"), i18n.T("issuing.resubmit"))
	if open := s.Fake.Official.Document("m", minutesRef).UnapprovedItemNumbers(); len(open) > 0 {
		t.Errorf("still unapproved: %v", open)
	}
}

func TestRestrictedItemNeedsMinutesOnlyIfItWasDiscussed(t *testing.T) {
	o := &fakeAfter(secretaryID)().Official
	for id, item := range o.State.Items {
		item.Restricted, item.Audience = true, []meeting.PersonID{secretaryID}
		o.State.Items[id] = item
	}
	steps := map[meeting.ItemID]official.Step{}
	for _, r := range o.Rows("m") {
		steps[r.Ref.Item] = r.Step
	}
	if step, listed := steps["i1"]; !listed || step != official.StepNone || steps["i2"] != official.StepSubmit {
		t.Errorf("steps by item: %v", steps)
	}
}

func TestNextStepIsInViewAfterTheStateChanges(t *testing.T) {
	s := screentest.New(t, fakeAfter(secretaryID)(), screentest.VietnameseOptions(1), screentest.PhoneSize)
	openMinutes(s)
	scroll := s.TopView().(*officialPage).scroll
	if scroll.ScrollToBottom(); scroll.Offset.Y == 0 {
		t.Fatal("the page is too short to scroll")
	}
	advance(&s.Fake.Official, submitted, returned)
	if s.Update(); scroll.Offset.Y != 0 {
		t.Errorf("the page stays scrolled down by %v", scroll.Offset.Y)
	}
}
