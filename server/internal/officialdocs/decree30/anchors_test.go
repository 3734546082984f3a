package decree30

import (
	"bytes"
	"io"
	"math"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"phonghop/server/typeset"
	"phonghop/test/prereq"
)

// textIn returns the text that pdftotext finds in a rectangle of an A4 page.
func textIn(t *testing.T, file []byte, a typeset.Anchor) string {
	t.Helper()
	const pageHeight = 841.89
	n := func(v float64) string { return strconv.Itoa(int(math.Round(v))) }
	cmd := exec.CommandContext(t.Context(), "pdftotext", "-f", strconv.Itoa(a.Page), "-l", strconv.Itoa(a.Page),
		"-x", n(a.X), "-y", n(pageHeight-a.Y-a.Height), "-W", n(a.Width), "-H", n(a.Height), "-", "-")
	cmd.Stdin = bytes.NewReader(file)

	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}

	return strings.Join(strings.Fields(string(out)), " ")
}

func TestAnchorsAreEmptyAndNextToTheirLabels(t *testing.T) {
	prereq.RequirePrograms(t, "pdftotext")
	p := sampleDocument()
	p.Left = Signature{Lines: []string{"THƯ KÝ"}, Name: "Trần Thu Vân"}
	p.Head.Number = "……/TB-VP"
	p.Head.PlaceAndDate = "Hải Lam, ngày …… tháng …… năm 20……"
	p.Head.Draft = true
	var file bytes.Buffer

	a, err := p.PDFForSigning(&file)
	if err != nil {
		t.Fatal(err)
	}

	for label, blank := range map[string]typeset.Anchor{"Số:": a.Number, "ngày": a.Day, "tháng": a.Month, "năm": a.Year} {
		before := blank
		before.X, before.Width = blank.X-40, 40
		blank.X, blank.Width = blank.X+1, blank.Width-2
		if in, left := textIn(t, file.Bytes(), blank), textIn(t, file.Bytes(), before); in != "" || !strings.HasSuffix(left, label) {
			t.Errorf("the blank after %q contains %q and follows %q", label, in, left)
		}
	}

	for name, space := range map[string]typeset.Anchor{"Trần Thu Vân": a.Secretary, "Phan Văn Định": a.Chair} {
		below := space
		below.Y, below.Height = space.Y-20, 20
		if in, under := textIn(t, file.Bytes(), space), textIn(t, file.Bytes(), below); in != "" || under != name {
			t.Errorf("the space for %s contains %q and is above %q", name, in, under)
		}
	}

	if overlap := a.Seal.X + a.Seal.Width - a.Chair.X; a.Seal.Page != a.Chair.Page || math.Abs(overlap-a.Chair.Width/3) > 0.1 {
		t.Errorf("the seal %+v does not cover the left third of %+v", a.Seal, a.Chair)
	}

	text := textIn(t, file.Bytes(), typeset.Anchor{Page: 1, Y: 600, Width: 595, Height: 241})
	if regexp.MustCompile(`…|DỰ THẢO`).MatchString(text) {
		t.Errorf("the letterhead still has dots or the draft label: %s", text)
	}
}

func TestStatedNumberAndDateHaveNoAnchors(t *testing.T) {
	a, err := sampleDocument().PDFForSigning(io.Discard)
	if err != nil || a.Chair.Page == 0 || a != (typeset.Anchors{Chair: a.Chair, Seal: a.Seal}) {
		t.Errorf("anchors %+v, %v; want only the chair's and the seal's", a, err)
	}
}
