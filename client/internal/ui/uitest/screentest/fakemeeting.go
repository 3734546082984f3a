package screentest

import (
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/conclusions"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

func (f *Fake) Conclusion(string, meeting.ItemID) conclusions.View { return f.ConclusionView }

func (f *Fake) Floor(string) speakers.SpeakerQueueView { return f.FloorView }

func (f *Fake) SpeakerCandidates(string) []device.PersonRow { return SamplePeople()[:4] }

func (f *Fake) WithdrawRequestToSpeak(_ string, _ meeting.PersonID, kind floor.Kind) error {
	return f.recordCommand("drop speak %s", kind)
}

func (f *Fake) EndSpeech(string, meeting.PersonID) error { return f.recordCommand("end speech") }

func (f *Fake) Questions(string) speakers.QuestionsView { return f.QuestionsView }

func (f *Fake) QuestionAddressees(string) []device.PersonRow { return SamplePeople()[:4] }

func (f *Fake) AskQuestion(_ string, asker, to meeting.PersonID, text string) error {
	if asker != "" {
		text += " for " + string(asker)
	}
	return f.recordCommand("question to %s: %s", to, text)
}

func (f *Fake) NotesView(_ string, item meeting.ItemID, limit int) minutes.View {
	out := f.MinutesView
	out.Total = len(out.Rows)
	out.Rows = slices.Clone(out.Rows[:min(limit, len(out.Rows))])
	if item != "" {
		out.Target = f.NoteTargets("")[0]
	}
	return out
}

func (f *Fake) NoteTargets(string) []minutes.ItemForNotes {
	return []minutes.ItemForNotes{{ID: "i1", Number: "1", Title: "Báo cáo tình hình kinh tế - xã hội tháng 11"}, {
		ID:      "i2",
		Number:  "2",
		Title:   "Kế hoạch đầu tư công năm 2027",
		Running: true,
	}}
}

func (f *Fake) UpdateNoteDraft(_ string, item meeting.ItemID, text string) {
	f.record("writing %q %s", item, text)
}

func (f *Fake) TakeNote(_ string, item meeting.ItemID, text string) error {
	if f.CommandErr == nil {
		f.MinutesView.Rows = slices.Insert(f.MinutesView.Rows, 0, minutes.NoteRow{
			ID:         "new",
			Item:       "i2",
			ItemNumber: "2",
			Text:       text,
			At:         time.Date(2026, 11, 23, 9, 41, 0, 0, time.Local),
		})
	}

	return f.recordCommand("take %q %s", item, text)
}

func (f *Fake) AssistanceRequests(string) requests.View { return f.RequestsView }

func (f *Fake) AnnouncementRecipients(string) []device.PersonRow {
	return []device.PersonRow{{ID: "an", Name: "Trần Thị An"}, {ID: "binh", Name: "Lê Quốc Bình"}}
}

func (f *Fake) Announcements(string) []requests.Announcement { return f.AnnouncementRows }

func (f *Fake) DismissAnnouncement(_ string, n secretariat.AnnouncementID) {
	f.record("away %s", n)
	f.AnnouncementRows = slices.DeleteFunc(f.AnnouncementRows, func(x requests.Announcement) bool { return x.ID == n })
}

func (f *Fake) Office() (name string, emblem []byte) {
	return f.Projector().RoomName, f.Projector().Emblem
}

// DiscardRefusedQuestion empties QuestionsView.Refused.
func (f *Fake) DiscardRefusedQuestion(string, floor.QuestionID) { f.QuestionsView.Refused = nil }
