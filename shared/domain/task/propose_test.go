package task_test

import (
	"fmt"
	"strings"
	"testing"

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

var testPeople = []roster.Person{
	{ID: "tc2", Name: "Đỗ Thị Hòa", Unit: "Sở Tài chính", Order: 30},
	{ID: "tc", Name: "Lê Văn Bình", Unit: "Sở Tài chính", Order: 20},
	{ID: "xd", Name: "Phạm Thị Chi", Unit: "Sở Xây dựng", Order: 21},
	{ID: "nv", Name: "Sở Nội vụ", Order: 22},
	{ID: "vp", Name: "Văn phòng Ủy ban nhân dân thành phố", Order: 23},
	{ID: "tm", Name: "Ngô Văn Sáu", Unit: "Ủy ban nhân dân phường Tân Mai", Order: 40},
	{ID: "wall", Kind: roster.KindProjector, Name: "Màn hình chung"},
}

func formatProposals(conclusion string) string {
	var out []string
	for _, p := range task.ProposeFromConclusion(conclusion, testPeople, "2026-11-24") {
		out = append(out, strings.TrimSpace(fmt.Sprint(p.Assignee, " ", p.Helpers, " ", p.Due)))
	}
	return strings.Join(out, "; ")
}

// The test sentences are typical of official notices of a meeting's conclusions.
func TestPropose(t *testing.T) {
	for conclusion, want := range map[string]string{
		"UBND phường Tân Mai thống nhất thông qua dự thảo kế hoạch.":                   "",
		"UBND phường Tân Mai nhất trí giao Sở Xây dựng rà soát.":                       "xd []",
		"Sở Tài chính thống nhất số liệu trước ngày 15/12/2026.":                       "tc [] 2026-12-15",
		"UBND phường Tân Mai nhất trí giao Sở Xây dựng rà soát trước ngày 15/12/2026.": "xd [] 2026-12-15",
		"UBND phường Tân Mai thống nhất thông qua kế hoạch lễ hội trong tháng 3/2027.": "",
		"Giao Sở Tài chính thống nhất số liệu.":                                        "tc []",
		"Giao Sở Tài chính chủ trì, phối hợp với Sở Xây dựng, Sở Nội vụ và các đơn vị liên quan hoàn thiện phương án, trình Ủy ban trước ngày 15/12/2026.": "tc [xd nv] 2026-12-15",
		"2. Sở Xây dựng khẩn trương rà soát, báo cáo chậm nhất ngày 5 tháng 12 năm 2026":                                                                   "xd [] 2026-12-05",
		"- Yêu cầu Giám đốc Sở Tài chính báo cáo trước 14 giờ 00, thứ Sáu, ngày 04/12":                                                                     "tc [] 2026-12-04",
		"Thống nhất chủ trương theo Tờ trình số 112/TTr-STC ngày 20/12/2026; giao Sở Nội vụ tham mưu văn bản trong tháng 01":                               "nv [] 2027-01-31",
		"Đề nghị đồng chí Phạm Thị Chi và Sở Nội vụ chuẩn bị, hoàn thành trong quý I/2027":                                                                 "xd [nv] 2027-03-31",
		"UBND phường Tân Mai phối hợp chặt chẽ với Văn phòng UBND thành phố giải phóng mặt bằng trong tuần này":                                            "tm [vp] 2026-11-27",
		"Giao bà Đỗ Thị Hoà theo dõi":                                                         "tc2 []", // tone mark on the other vowel
		"Giao Sở Tài chính thực hiện Quyết định số 12/QĐ-UBND ngày 30/12/2026":                "tc []",  // the document's date
		"Giao Sở Tài chính báo cáo trước ngày 30/02":                                          "tc []",
		"Giao Sở Tài chính báo cáo trước ngày 01/11/2026":                                     "tc []", // in the past
		"Hội nghị đánh giá cao Sở Tài chính":                                                  "",
		"Ủy ban nhân dân thống nhất nội dung tờ trình":                                        "",
		"Giao Màn hình chung":                                                                 "[]",
		"b) Giao Phòng Kinh tế hoàn thiện trước ngày 10/01/2027":                              "[] 2027-01-10",
		"Giao thông nông thôn còn khó khăn":                                                   "",
		"Giao Sở Tài chính lập dự toán. Sở Xây dựng thẩm định.\nGiao TP. Hải Phòng":           "tc []; xd []; []",
		"Giao Sở Tài chính lập dự toán năm 2027. Giao Sở Xây dựng báo cáo trước ngày 15/12.":  "tc []; xd [] 2026-12-15",
		"Giao Sở Tài chính hoàn thành báo cáo quý III trong tuần này":                         "tc [] 2026-11-27",
		"Giao Sở Tài chính hoàn thành kế hoạch kỷ niệm 22/12 trước ngày 10/12":                "tc [] 2026-12-10",
		"Giao Sở Xây dựng rà soát hạng mục khởi công tháng 9":                                 "xd []",
		"Giao ông Lê Văn Bình và bà Phạm Thị Chi lập dự toán":                                 "tc [xd]",
		"Giao Sở Tài chính lập dự toán\nBáo cáo quy hoạch: giao Sở Xây dựng xong trước 15/12": "tc []; xd [] 2026-12-15",
		"Giao Sở Xây dựng sửa đường. Hạn chế xe tải trong tháng 12":                           "xd []",
		"Giao Sở Tài chính trình UBND. Giao Sở Xây dựng thẩm định.":                           "tc []; xd []",
		"Giao Sở Tài chính lập dự toán; hoàn thành trước ngày 15/12/2026.":                    "tc [] 2026-12-15",
		"Giao Sở Tài chính báo cáo trước ngày 20 tháng 11":                                    "tc []",
		"Giao Sở Xây dựng hoàn thành 2.5 km đường trước ngày 15/12":                           "xd [] 2026-12-15",
		"Giao Sở Xây dựng hoàn thành trong 5-7 ngày":                                          "xd []",
		"": "",
	} {
		if got := formatProposals(conclusion); got != want {
			t.Errorf("%s\n got %s\nwant %s", conclusion, got, want)
		}
	}

	got := task.ProposeFromConclusion("a) Thống nhất.\n- Giao Sở Nội vụ tham mưu văn bản.", testPeople, "2026-11-24")
	if len(got) != 1 || got[0].Description != "Giao Sở Nội vụ tham mưu văn bản." {
		t.Errorf("%+v", got)
	}
}

// Every proposal must be a valid task, for any input.
func FuzzPropose(f *testing.F) {
	f.Add("Giao Sở Tài chính chủ trì, phối hợp với Sở Xây dựng trước ngày 15/12/2026")
	f.Add("Giao Sở Tài chính " + strings.Repeat("và ", 3000))
	f.Add("Sở Nội vụ. trong quý IV năm 2026; tháng 13, 99/99")

	f.Fuzz(func(t *testing.T, conclusion string) {
		for _, p := range task.ProposeFromConclusion(conclusion, testPeople, "2026-11-24") {
			if p.Assignee == "" { // the user chooses one
				p.Assignee = "tc"
				p.Helpers = nil
			}

			give := task.Assign{Ref: taskRef, Description: p.Description, Due: p.Due, Assignee: task.Party{Person: p.Assignee}}
			for _, who := range p.Helpers {
				give.Helpers = append(give.Helpers, task.Party{Person: who})
			}

			if _, err := task.Decide(task.List{}, actor(chair), give, noon); err != nil {
				t.Errorf("%+v: %v", p, err)
			}
		}
	})
}

func TestProposalFindsAPersonByGivenName(t *testing.T) {
	people := []roster.Person{{ID: "mai", Name: "Trần Thị Mai"}, {ID: "uyen", Name: "Mai Thị Uyên"}, {ID: "thu", Name: "Lê Anh Thư"},
		{ID: "chanh", Name: "Võ Văn Chánh"}, {ID: "ha", Name: "Lê Thu Hà"}, {ID: "ha2", Name: "Vũ Mạnh Hà"}}
	for name, want := range map[string]task.PersonID{
		"đ/c Mai":                  "mai",
		"bà Mai,":                  "mai",
		"đ/c Mai Thị Uyên":         "uyen",
		"đồng chí Thu Hà":          "ha",
		"đ/c Hà":                   "",
		"đồng chí Thư ký":          "",
		"đồng chí Chánh văn phòng": "",
		"ông Mai Văn Lạ":           "",
	} {
		got := task.ProposeFromConclusion("Giao "+name+" chỉ đạo sửa đường", people, "2027-01-02")
		if len(got) != 1 || got[0].Assignee != want {
			t.Errorf("%s: got %+v, want %q", name, got, want)
		}
	}
}

func TestOnlyOfficeIsFoundByItsShortName(t *testing.T) {
	people := []roster.Person{{ID: "ha", Name: "Lê Thu Hà", Unit: "Văn phòng HĐND và UBND xã"}}
	for sentence, want := range map[string]roster.PersonID{"Giao Văn phòng HĐND và UBND trình HĐND xã": "ha",
		"Giao Văn phòng lập lịch trực": "ha", "Giao Văn phòng Đảng ủy lập lịch trực": ""} {
		if got := task.ProposeFromConclusion(sentence, people, "2027-01-02"); len(got) != 1 || got[0].Assignee != want {
			t.Errorf("%q: got %+v", sentence, got)
		}
	}
}

func TestDescriptionNamesFormerAssignee(t *testing.T) {
	for description, want := range map[string]bool{
		"Giao đ/c Mai hoàn thiện đề án.":     true,
		"Giao Sở Xây dựng hoàn thiện đề án.": true,
		"Giao đ/c Nam hoàn thiện đề án.":     false,
		"Giao Sở Y tế hoàn thiện đề án.":     false,
		"Giao các sở, ngành rà soát.":        false,
		"Hoàn thiện đề án giao thông.":       false,
	} {
		x := task.Task{Description: description, Assignee: task.Party{Name: "Lê Văn Nam", Unit: "Sở Y tế"}}
		if x.DescriptionNamesFormerAssignee() {
			t.Errorf("%q, never reassigned", description)
		}
		x.FormerAssignees = []task.PersonID{"mai"}
		if x.DescriptionNamesFormerAssignee() != want {
			t.Errorf("%q: want %v", description, want)
		}
	}
}
