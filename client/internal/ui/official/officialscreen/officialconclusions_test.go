package officialscreen

import (
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

func TestChairIsToldThatApprovingIncludesTheConclusions(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(chairID, submitted))
	expectText(s, i18n.T("issuing.approves_conclusions", "2"))
}

func TestSecretaryAddsConfiguresAndRemovesADocument(t *testing.T) {
	s := screentest.New(t, fakeAfter(secretaryID)(), screentest.VietnameseOptions(1), screentest.TabletSize)
	openReports(s)
	press(s, "issuing.add")
	s.Tap(i18n.T("issuing.add_statistics"))
	press(s, "common.save")
	screentest.FindAll[*input.DropDown](s)[0].Tapped(nil) // the issuer
	press(s, "common.save")

	all := s.Fake.Official.State.Official
	if len(all) != 1 || all[0].Settings.Statistics.From == "" || all[0].Settings.Issuing.Symbol != "BC-UBND" {
		t.Fatalf("documents: %+v", all)
	}

	choose(s, "issuing.remove")
	press(s, "issuing.remove")
	if len(s.Fake.Official.State.Official) > 0 || lastTab.doc.ref != minutesRef {
		t.Error("the document is still there")
	}
}

func TestRestrictedItemNeedsMinutesOnlyIfItWasDiscussed(t *testing.T) {
	o := &fakeAfter(secretaryID)().Official
	for id, item := range o.State.Items {
		item.Restricted = true
		item.Audience = []meeting.PersonID{secretaryID}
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
	scroll.ScrollToBottom()
	if scroll.Offset.Y == 0 {
		t.Fatal("the page is too short to scroll")
	}

	advance(&s.Fake.Official, submitted, returned)
	s.Update()
	if scroll.Offset.Y != 0 {
		t.Errorf("the page stays scrolled down by %v", scroll.Offset.Y)
	}
}
