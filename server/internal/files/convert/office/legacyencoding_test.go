package office

import (
	"strings"
	"testing"
	"unicode"
)

// Each Vietnamese letter and its legacy encodings, in code chart order.
const (
	lettersUnicode  = "aàảãáạăằẳẵắặâầẩẫấậbcdđeèẻẽéẹêềểễếệghiìỉĩíịklmnoòỏõóọôồổỗốộơờởỡớợpqrstuùủũúụưừửữứựvxyỳỷỹýỵ"
	lettersTCVN3    = "aµ¶·¸¹¨»¼½¾Æ©ÇÈÉÊËbcd®eÌÎÏÐÑªÒÓÔÕÖghi×ØÜÝÞklmnoßáâãä«åæçèé¬êëìíîpqrstuïñòóô\u00adõö÷øùvxyúûüýþ"
	lettersVNI      = "a aø aû aõ aù aï aê aè aú aü aé aë aâ aà aå aã aá aä b c d ñ e eø eû eõ eù eï eâ eà eå eã eá eä g h i ì æ ó í ò k l m n o oø oû oõ où oï oâ oà oå oã oá oä ô ôø ôû ôõ ôù ôï p q r s t u uø uû uõ uù uï ö öø öû öõ öù öï v x y yø yû yõ yù î"
	capitalsUnicode = "ĂÂÊÔƠƯĐ"
	capitalsTCVN3   = "¡¢£¤¥¦§"
)

func TestLegacyEncodings(t *testing.T) {
	plain, _ := lookupLegacyFont(".VnTime")
	capitals, _ := lookupLegacyFont(".VnArialH")

	vni, _ := lookupLegacyFont("VNI-Times")
	old := []rune(lettersTCVN3)
	pairs := strings.Fields(lettersVNI)
	for n, want := range []rune(lettersUnicode) {
		upper := string(unicode.ToUpper(want))
		for _, got := range [][2]string{
			{plain.toUnicode(string(old[n])), string(want)},
			{plain.toUnicode(string(0xf000 + old[n])), string(want)},
			{capitals.toUnicode(string(old[n])), upper},
			{vni.toUnicode(pairs[n]), string(want)},
			{vni.toUnicode(strings.ToUpper(pairs[n])), upper},
		} {
			if old[n] < 0x80 && strings.ContainsRune(got[0], 0xf000+old[n]) {
				continue
			}
			if got[0] != got[1] {
				t.Errorf("decoded %q, want %q", got[0], got[1])
			}
		}
	}

	if got := plain.toUnicode(capitalsTCVN3); got != capitalsUnicode {
		t.Errorf("toUnicode() = %q", got)
	}
	if got := plain.toUnicode("Uû ban nh©n d©n ph\u00adêng §¨k ¦íc"); got != "Uỷ ban nhân dân phường Đăk Ước" {
		t.Errorf("toUnicode() = %q", got)
	}
	if got := vni.toUnicode("UÛY BAN NHAÂN DAÂN phöôøng Ñaék Öôùc, hoäi nghò"); got != "ỦY BAN NHÂN DÂN phường Đắk Ước, hội nghị" {
		t.Errorf("toUnicode() = %q", got)
	}

	for name, want := range map[string]string{
		".VnArialH":          "Arial",
		"VNI-Helve-Condense": "Arial",
		".VnTime":            "Times New Roman",
		"Times New Roman":    "",
		"Vnitour":            "",
	} {
		if f, old := lookupLegacyFont(name); old != (want != "") || (old && f.replacementFont != want) {
			t.Errorf("%s: %+v", name, f)
		}
	}
}
