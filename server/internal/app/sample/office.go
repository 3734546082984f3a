package sample

import (
	"context"
	"fmt"

	"phonghop/server/internal/app/demodata"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
)

// fillLibrary puts documents into folders of the shared shelf.
func (h *history) fillLibrary(ctx context.Context) error {
	w := h.submitter(meeting.SharedShelfID, secretaryID)
	err := w.submit(ctx, meeting.Create{Description: meeting.Description{Title: "Thư viện chung", Purpose: meeting.ForLibrary}})
	if err != nil {
		return err
	}

	for n, folder := range demodata.LibraryFolders() {
		if err := addItem(ctx, w, fmt.Sprintf("folder-%d", n+1), demodata.Meeting{}, folder, h.files); err != nil {
			return err
		}
	}

	return nil
}

// openConsultation asks the committee for written opinions. The chairman and the deputy chairs have not answered yet.
func (h *history) openConsultation(ctx context.Context) error {
	const id, title, leaders = "lay-y-kien-chuong-trinh", "Dự thảo Chương trình công tác tháng 12 năm 2026", 4
	_, members := newPastMeeting(0, demodata.PastMeeting{}, h.Clock.Now())
	file := h.files[demodata.WorkProgrammeDocumentID]

	commands := []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: title, Purpose: meeting.ForOpinions, Body: official.CommitteeBody}},
		meeting.PlanConsultation{Title: title, Questions: []string{"Thống nhất các nội dung và thời hạn trình trong dự thảo"}, Workdays: 5},
		meeting.AttachDocument{
			Item:     meeting.ConsultationItem,
			Document: "draft",
			Title:    file.Title,
			Type:     file.Kind,
			Hash:     file.hash,
			Name:     file.FileName,
		},
		meeting.SetParticipant{Participant: meeting.Participant{
			Person:   chairID,
			Member:   true,
			Chairman: true,
			Roles:    []meeting.Role{meeting.Chair},
		}},
	}

	for _, p := range members[1:] {
		commands = append(commands, meeting.SetParticipant{Participant: meeting.Participant{Person: p, Member: true}})
	}

	if err := h.submitter(id, secretaryID).submit(ctx, append(commands, meeting.SubmitConsultation{})...); err != nil {
		return err
	}

	if err := h.submitter(id, chairID).submit(ctx, meeting.SendConsultation{Submission: 1}); err != nil {
		return err
	}

	for _, p := range members[leaders : leaders+9] {
		ballot := poll.Ballot{Marks: []int{0}}
		if p == "khoat" {
			ballot = poll.Ballot{Marks: []int{2}, Remark: "Đề nghị lùi thời hạn trình các nội dung của Sở Xây dựng thêm một tuần."}
		}
		if err := h.submitter(id, p).submit(ctx, meeting.AnswerConsultation{Ballots: []poll.Ballot{ballot}}); err != nil {
			return err
		}
	}

	return nil
}
