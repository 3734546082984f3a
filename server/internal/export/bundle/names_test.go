package bundle

import (
	"path"
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
)

func TestShortenedPathsFitAndStayDistinct(t *testing.T) {
	seen := map[string]bool{}
	for _, long := range []string{
		strings.Repeat("a", 200),
		strings.Repeat("a", 201),
		strings.Repeat("Báo cáo quý ", 20),
		strings.Repeat("𡨸", 99),
	} {
		folder := `C:\Users\` + strings.Repeat("u", 20) + `\Downloads\` + strings.TrimSuffix(ZIPName(long+".zip"), ".zip") + ` (10)\`
		for _, layout := range []string{
			"meetings/*/submissions/*/*.mhtml",
			"opinions/*/documents/*/*_v1.pdf",
			"opinions/*/documents/*/*_v2.pdf",
			"meetings/*/official/*_ban-dien-tu.pdf",
			"meetings/*/ballots/*.*.json",
			"tasks/originals/*/*.docx",
		} {
			got := shortenPath(strings.ReplaceAll(layout, "*", long))
			keepsEnd, _ := path.Match(strings.Replace(layout, "*.*", "*", 1), got)
			if !keepsEnd || seen[got] || utf16Length(folder+got) > 259 || shortenPath(got) != got {
				t.Errorf("%s gives %s, of %d units", layout, got, utf16Length(folder+got))
			}
			seen[got] = true
		}
	}
}

func TestBallotListPathIsTheSameForAShortenedFolder(t *testing.T) {
	folder := "meetings/" + strings.Repeat("a", 99)
	id := "0b0f7d0e-3c57-4a43-9a57-6c1a1c0e7f11-0b0f7d0e-3c57-4a43-9a57-6c1a"
	stored := path.Dir(shortenPath(folder + "/" + eventsName))
	a := BallotListPath(folder, meeting.ItemID(id), meeting.VoteID(id))
	b := BallotListPath(stored, meeting.ItemID(id), meeting.VoteID(id))
	if a != b || a != shortenPath(a) {
		t.Errorf("written as %s, but verified as %s", a, b)
	}
}
