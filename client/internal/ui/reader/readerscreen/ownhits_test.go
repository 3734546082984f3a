package readerscreen

import (
	"testing"

	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestSearchListsOwnTextsAndNearMisses(t *testing.T) {
	f := screentest.SignedInFake()
	f.SearchView = screentest.SampleSearchResults()
	f.SearchView.Groups[1].Hits[0].IsNearMiss = true

	f.SearchView.Own = []protocol.MeetingHit{
		{In: protocol.HitInQuestion, Item: "i2", Number: "2", Before: "Vì sao vốn", Match: "đầu tư", After: "giải ngân chậm?"},
		{
			In:       protocol.HitInNote,
			Item:     "i2",
			Number:   "2",
			Title:    "Phụ lục 1",
			Document: "d2",
			Version:  1,
			Page:     4,
			Before:   "hoi lai von",
			Match:    "dau tu",
			Near:     true,
		}}

	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	a := screensUnderTest(s)
	var opened meeting.ItemID
	a.OpenItem = func(_ string, item meeting.ItemID) { opened = item }
	a.OpenSearchResults("m")

	for _, label := range []string{"Chất vấn của tôi", "Ghi chú của tôi", "Gần đúng · 1 chỗ"} {
		if !s.ShowsText(label) {
			t.Errorf("%q is not shown", label)
		}
	}

	rows := screentest.FindAll[*widget.ExcerptRow](s)
	rows[0].OnPress()
	rows[1].OnPress()
	if opened != "i2" || !s.HasRecordedCommand("document i2 d2 1 4") {
		t.Errorf("opened item %q, commands: %v", opened, f.RecordedCommands)
	}
}
