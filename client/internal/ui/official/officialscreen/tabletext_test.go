package officialscreen

import "testing"

func TestCellsOfATableStayApart(t *testing.T) {
	if got := tableText("1\u2003An\u2003\u2003Vắng\n2\u2003Bình"); got != "1 · An · Vắng\n2 · Bình" {
		t.Errorf("got %q", got)
	}
}
