package generator

import (
	"archive/zip"
	"bytes"
	"slices"
	"testing"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestInvitationNamesOnlyOfficialGroupsThatAreWhollyInvited(t *testing.T) {
	data := newCommune(t).data()
	data.Office.Groups = map[roster.GroupID]roster.Group{}
	for name, people := range map[string][]meeting.PersonID{
		"Tổ đủ":      {"m3", "m4", "left"},
		"Tổ thiếu":   {"m5", "uninvited"},
		"Tổ của tôi": {"m6", "m7"},
	} {
		g := roster.Group{ID: roster.GroupID(name), Name: name, IsOfficial: name != "Tổ của tôi"}
		for _, who := range people {
			g.Members = append(g.Members, roster.GroupMember{Person: who})
			data.Office.People[who] = roster.Person{ID: who}
		}
		data.Office.Groups[g.ID] = g
	}

	delete(data.Office.People, "left")
	var got []string
	for _, block := range data.inviteeBlocks() {
		got = append(got, block.(decree30.BlockGroup).ID)
	}

	want := []string{"person m2", "group Tổ đủ", "person m5", "person m6", "person m7", "item guests", "person guest"}
	if !slices.Equal(got, want) {
		t.Errorf("invitees = %q, want %q", got, want)
	}
}

func TestQRCodeIsInBothFilesAndNotInTheText(t *testing.T) {
	data := newCommune(t).data()
	without, _ := data.Invitation()
	data.Link = "https://192.168.1.10:8443/#/meeting/m"
	with, _ := data.Invitation()
	if !slices.Equal(with.Passages(), without.Passages()) {
		t.Error("the server's address changes the text that is approved")
	}

	var pdf, docx bytes.Buffer
	if err := with.PDF(&pdf); err != nil || !bytes.Contains(pdf.Bytes(), []byte("/Subtype /Image")) {
		t.Errorf("the PDF has no image (%v)", err)
	}
	if err := with.DOCX(&docx); err != nil {
		t.Fatal(err)
	}

	files, err := zip.NewReader(bytes.NewReader(docx.Bytes()), int64(docx.Len()))
	if err != nil || !slices.ContainsFunc(files.File, func(f *zip.File) bool { return f.Name == "word/media/qr.png" }) {
		t.Errorf("the Word file has no image (%v)", err)
	}
}

func TestNoticeMentionsOnlyWhatTheRecordHas(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	s.mustExecute(secretary, meeting.AddItem{ID: "other", Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: "Về nước sạch"}})
	s.mustExecute(chairman, setItem("other", meeting.Running))
	s.vote("other", "v", meeting.TemplateResolution, "Thông qua đề án?", "0001111")
	s.mustExecute(chairman, meeting.Close{})

	documents := s.documentTextsByKind()
	wantInDocument(t, documents["notice"], true, "Kết quả xem xét các nội dung như sau:", "1. Về nước sạch")
	wantInDocument(t, documents["notice"], true, "Các thành viên không thông qua nội dung “Thông qua đề án”, do chỉ có 3/7 thành viên tán thành")
	wantInDocument(t, documents["notice"], false, "Sau khi nghe", "thống nhất", "Lê Văn E.")
	wantInDocument(t, documents["minutes"], true, "Không tán thành: đồng chí Lê Văn E., Ủy viên; đồng chí Lê Văn F.")
}

func TestInvitationGivesTemplatesTheTitleOfTheMeeting(t *testing.T) {
	data := newCommune(t).data()
	doc, _ := data.Invitation()
	if got := doc.Fields()["toi du"]; len(got) != 1 || got[0].Runs[0].Text != data.Meeting.Title {
		t.Errorf("the field is %+v", got)
	}
}
