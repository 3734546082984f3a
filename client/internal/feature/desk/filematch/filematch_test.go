package filematch

import (
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"phonghop/assets/lists"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

var sampleAgenda = []agenda.ItemRow{
	{ID: "i1", Number: "1", Title: "Báo cáo tình hình kinh tế - xã hội tháng 11", CanReadDocuments: true},
	{ID: "i2", Number: "2", Title: "Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027", CanReadDocuments: true},
	{ID: "i3", Number: "3", Title: "Quy hoạch khu đô thị ven sông", CanReadDocuments: true},
	{ID: "i4", Number: "4", Title: "Đề án chuyển đổi số", CanReadDocuments: true},
	{ID: "i5", Number: "5", Title: "Công tác nhân sự", CanReadDocuments: true},
	{ID: "i6", Number: "6", Title: "Kết luận phiên họp", CanReadDocuments: true},
}

func TestMatchFileNamesToItems(t *testing.T) {
	items := sampleAgenda
	for name, want := range map[string]meeting.ItemID{
		"3. Báo cáo quy hoạch.pdf":                   "i3",
		"03_bao cao.PDF":                             "i3",
		"Mục 3 - Tờ trình.pdf":                       "i3",
		norm.NFD.String("Mục 3 - Tờ trình.pdf"):      "i3",
		"Nội dung 4.pdf":                             "i4",
		"ND2.Tờ trình dự toán.pdf":                   "i2",
		"2. TTr (sua).pdf":                           "i2",
		"3 - TTr - STC.pdf":                          "",
		"5.pdf":                                      "i5",
		"De an chuyen doi so.pdf":                    "i4",
		"DE_AN_CHUYEN_DOI_SO.pdf":                    "i4",
		"Tờ trình quy hoạch khu đô thị ven sông.pdf": "i3",
		"Báo cáo tình hình kinh tế xã hội.pdf":       "i1",
		"Dự toán ngân sách năm 2027.pdf":             "i2",
		"scan0001.pdf":                               "",
		"2026-11-23.pdf":                             "",
		"12-TTr-STC.pdf":                             "",
		"3 TTr UBND Quy định khác.pdf":               "", // 3 is the document's reference number, not an item number
		"9. Nội dung không có.pdf":                   "",
		".pdf":                                       "",
		"":                                           "",
	} {
		if got := New(items, nil).ItemForFileName(name); got != want {
			t.Errorf("%q matches %q, want %q", name, got, want)
		}
	}

	items[2].CanReadDocuments = false
	if got := New(items, nil).ItemForFileName("3. Báo cáo.pdf"); got != "" {
		t.Errorf("a file matches an unreadable item: %q", got)
	}
}

func TestGuessKindAndTitleFromFileName(t *testing.T) {
	for name, want := range map[string][2]string{
		"3. Báo cáo quy hoạch.pdf":              {"Báo cáo", "Báo cáo quy hoạch"},
		"02_to trinh cua So Tai chinh.pdf":      {"Tờ trình", "to trinh cua So Tai chinh"},
		"Mục 2 - Dự thảo Nghị quyết về phí.pdf": {"Dự thảo Nghị quyết", "Dự thảo Nghị quyết về phí"},
		"Phụ lục 1 kèm Tờ trình.pdf":            {"Phụ lục", "Phụ lục 1 kèm Tờ trình"},
		"Báo cáo thẩm tra của Ban Kinh tế.pdf":  {"Báo cáo thẩm tra", "Báo cáo thẩm tra của Ban Kinh tế"},
		"12-TTr-STC.pdf":                        {"Tờ trình", "12-TTr-STC"},
		"Nội dung 4.pdf":                        {"", "Nội dung 4"},
		"Danh sách.pdf":                         {"", "Danh sách"},
	} {
		kind := New(nil, lists.Documents()).GuessDocumentKind(name)
		title := TitleFromFileName(name)
		if kind != want[0] || title != want[1] {
			t.Errorf("%q: kind %q, title %q, want %q", name, kind, title, want)
		}
	}
}

// For any file name, the matcher returns either an existing agenda item or no item. The document title derived from the
// file name is always valid.
func FuzzFileNames(f *testing.F) {
	for _, name := range []string{"1. Báo cáo KTXH tháng 11.pdf", "Mục 3 - Tờ trình quy hoạch.pdf", "02_Phụ lục 1.pdf", "scan0001.pdf"} {
		f.Add(name)
	}

	f.Add(norm.NFD.String("Mục 12a) Đề án.pdf"))
	items := sampleAgenda
	f.Fuzz(func(t *testing.T, name string) {
		if id := New(items, nil).ItemForFileName(name); id != "" && !func() bool {
			for _, i := range items {
				if i.ID == id {
					return true
				}
			}
			return false
		}() {
			t.Errorf("%q matches %q", name, id)
		}

		if title := TitleFromFileName(name); utf8.RuneCountInString(title) > meeting.MaxTitle {
			t.Errorf("the title has %d characters", utf8.RuneCountInString(title))
		}

		New(nil, lists.Documents()).GuessDocumentKind(name)
	})
}

func TestSplitLeadingItemNumber(t *testing.T) {
	for name, want := range map[string]string{
		"3. bao cao.pdf":    "3",
		"03_x.pdf":          "3",
		"7a - y.pdf":        "7a",
		"12.pdf":            "12",
		"ttr-12.pdf":        "",
		"2026 kế hoạch.pdf": "",
		"3bao.pdf":          "",
	} {
		got := ""
		if m := itemNumberPattern().FindStringSubmatch(name); m != nil {
			got = m[1]
		}
		if got != want {
			t.Errorf("%q: %q", name, got)
		}
	}
}

func TestFilesThatAreNumberedWithoutTheOpeningWords(t *testing.T) {
	var items []agenda.ItemRow
	for n, title := range []string{
		"Tuyên bố lý do",
		"Báo cáo tình hình KT-XH tháng 12/2026",
		"Tờ trình dự toán ngân sách năm 2027",
		"Kết luận cuộc họp",
	} {
		number := strconv.Itoa(n + 1)
		items = append(items, agenda.ItemRow{
			ID:               meeting.ItemID(number),
			Number:           number,
			Title:            title,
			Kind:             meeting.ItemReport,
			CanReadDocuments: true,
		})
	}

	items[0].Kind = meeting.ItemOther
	items[3].Kind = meeting.ItemOther
	for names, want := range map[string]string{
		"1. Báo cáo KTXH tháng 12.docx|2. Tờ trình (scan).pdf|2. scan0001.pdf": "233",
		"2. Báo cáo KTXH.docx|3. Tờ trình.pdf|3. Báo cáo thẩm tra.pdf":         "",
		"1. scan0001.pdf|2. scan0002.pdf":                                      "",
	} {
		var files []desk.File
		for name := range strings.SplitSeq(names, "|") {
			files = append(files, desk.File{})
			files[len(files)-1].Name = name
		}

		got := ""
		if f := New(items, nil).WithoutFormalities(files); f != nil {
			for _, file := range files {
				got += string(f.ItemForFile(file))
			}
		}

		if got != want {
			t.Errorf("%s: moved to %q, want %q", names, got, want)
		}
	}
}
