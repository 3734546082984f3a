package generator

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestContactList(t *testing.T) {
	m := sampleScript(t).state
	m.RSVPs["chi"] = meeting.RSVP{Reply: meeting.SendsSubstitute, Name: "Hoàng Thay", Position: "Phó Giám đốc"}
	var file bytes.Buffer

	err := ContactList{
		Meeting: m,
		Contacts: map[meeting.PersonID]roster.Contact{
			"an":  {Phone: "0912345678"},
			"chi": {Phone: "+84912345678", Mail: "chi@hailam.gov.vn"},
		},
	}.XLSX(&file)
	if err != nil {
		t.Fatal(err)
	}

	f, err := excelize.OpenReader(&file)
	if err != nil {
		t.Fatal(err)
	}

	rows, err := f.GetRows("Danh bạ")
	if err != nil {
		t.Fatal(err)
	}

	var got []string
	for _, r := range rows[3:] {
		got = append(got, strings.Join(r, "|"))
	}

	// The projector is not listed.
	want := []string{"1|Nguyễn Văn Minh|Chủ tịch", "2|Trần Thị An|Phó Chủ tịch||0912345678", "3|Lê Quốc Bình|Giám đốc Sở Tài chính",
		"4|Phạm Thị Chi|Giám đốc Sở Nội vụ||+84912345678|chi@hailam.gov.vn|Cử người dự thay: Hoàng Thay, Phó Giám đốc",
		"5|=Hoàng Thay|Phó Giám đốc||||Dự thay Phạm Thị Chi", "6|Vũ Thị Mời|Chủ tịch phường Lam Sơn", "7|Đỗ Văn Chờ|Phó Giám đốc",
		"8|Phan Văn Định|Chánh Văn phòng"}
	if !slices.Equal(got, want) {
		t.Errorf("%s", strings.Join(got, "\n"))
	}
}
