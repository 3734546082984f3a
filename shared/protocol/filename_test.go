package protocol_test

import (
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

func TestReportFileName(t *testing.T) {
	earlyMorning := time.Date(2026, 11, 23, 23, 30, 0, 0, time.UTC) // 24 November in Vietnam
	for want, file := range map[string]protocol.FileNameParts{
		"bien-ban_07-BB-UBND_2026-11-24.pdf": {Kind: protocol.DraftMinutes, Number: "07/BB-UBND", Date: earlyMorning},
		"bien-ban-noi-dung-3-1_2026-11-24.pdf": {
			Kind:   protocol.DraftMinutes,
			Part:   "nội dung 3.1",
			Number: "……/BB-UBND",
			Date:   earlyMorning,
		},
		"nghi-quyet_12-NQ-HDND.pdf":             {Kind: protocol.DraftResolution, Number: "12/NQ-HĐND"},
		"bieu-quyet-etc_1-X.pdf":                {Kind: "Biểu quyết", Part: `../../etc`, Number: "1\\..\x00x"},
		"x-" + strings.Repeat("a", 78) + ".pdf": {Kind: "x", Part: strings.Repeat("ă", 500)},
	} {
		if got := file.Name("pdf"); got != want {
			t.Errorf("Name() = %q, want %q", got, want)
		}
	}
}

func TestDraftsAboutVotesHaveDistinctNames(t *testing.T) {
	s := meeting.State{
		Agenda: []meeting.ItemID{"a", "b"},
		Items:  map[meeting.ItemID]meeting.AgendaItem{"a": {ID: "a"}, "b": {ID: "b"}},
		Contents: map[meeting.ItemID]meeting.Content{"a": {Votes: []meeting.Voting{{ID: "w", Order: 2}, {ID: "v", Order: 1}}},
			"b": {Votes: []meeting.Voting{{ID: "v", Order: 1}}}},
	}

	for key, want := range map[string]string{
		"a.v": "-noi-dung-1-bieu-quyet-1",
		"a.w": "-noi-dung-1-bieu-quyet-2",
		"b.v": "-noi-dung-2",
		"":    "",
	} {
		got := protocol.OfficialFileName(s, meeting.OfficialVersion{Ref: meeting.OfficialRef{Type: official.Resolution, Key: key}})
		if got != "nghi-quyet"+want+".pdf" {
			t.Errorf("%q: %s", key, got)
		}
	}
}
