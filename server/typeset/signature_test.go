package typeset

import (
	"slices"
	"strings"
	"testing"
)

func TestRecipientsStayOnThePageOfTheSignature(t *testing.T) {
	s := Signature{
		Lines:      []string{"CHỦ TỊCH"},
		Name:       "Trần Văn Minh",
		Recipients: slices.Repeat([]string{strings.Repeat("Đại biểu Hội đồng nhân dân thành phố ", 4)}, 4),
	}

	for name, draw := range map[string]func(*Doc){
		"one signer":  func(d *Doc) { d.DrawSignatureBlock(s) },
		"two signers": func(d *Doc) { d.DrawTwoSignatures(Signature{Lines: []string{"THƯ KÝ"}}, s) },
	} {
		for used := 140.0; used < 220; used += 3 {
			d := New(Options{})
			d.AddVerticalSpace(used)
			d.Text("Hết./.")
			draw(d)
			if d.Anchors().Chair.Page != d.Pages() || d.SignatureMoved() != (d.Pages() == 2) {
				t.Errorf("%s after %.0f mm: signed on page %d of %d, moved: %t",
					name, used, d.Anchors().Chair.Page, d.Pages(), d.SignatureMoved())
			}
		}
	}
}

func TestSignatureIsBesideTheStartOfAListLongerThanAPage(t *testing.T) {
	d := New(Options{})
	d.Text("Hết./.")
	d.DrawSignatureBlock(Signature{Lines: []string{"CHỦ TỊCH"}, Recipients: slices.Repeat([]string{"Sở Y tế"}, 80)})
	if page := d.Anchors().Chair.Page; page != 1 || d.Pages() != 2 {
		t.Errorf("signed on page %d of %d", page, d.Pages())
	}
}
