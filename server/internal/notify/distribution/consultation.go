package distribution

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/notify/reminder"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
)

// consultationRequests asks the leaders to approve a submitted consultation, or the members to answer an open one.
func (s Service) consultationRequests(state meeting.State, room roster.State, now time.Time) []request {
	var r request
	switch state.ConsultationStage() {
	case meeting.StageSubmitted:
		r.Topic = "approve"
		r.Occasion = int64(state.Consultation.Submissions)
		r.expires = now.Add(deliveryPeriod)

		for _, p := range state.Approvers("", state.Consultation.Submitted.By) {
			r.people = append(r.people, p.Person)
		}

		r.subject = s.subject("Trình duyệt phiếu lấy ý kiến", state)
		r.text = "Dự thảo phiếu lấy ý kiến đang chờ " + formOfAddress(state) + "duyệt để gửi các thành viên.\n" + s.titleLine(state) +
			"\nKính đề nghị " + formOfAddress(state) + "xem xét, duyệt trong ứng dụng Phòng họp không giấy."
	case meeting.StageOpen:
		occasion := lastOccasion(state, now)
		r.Topic = "answer"
		r.Occasion = occasion.UnixMilli()
		r.expires = state.Ends
		r.people = state.AwaitedMembers(room, s.today())

		r.subject = s.subject("Lấy ý kiến bằng văn bản", state)
		if occasion.After(state.Consultation.Sent.At) {
			r.subject = s.subject("Nhắc trả lời phiếu lấy ý kiến", state)
		}

		deadline := datefmt.LongTimeAndDate(state.Ends.In(workday.VietnamTimeZone))
		if slices.ContainsFunc(state.ConsultationQuestions(), func(v meeting.Voting) bool { return v.Plan.CountsSilenceAsConsent() }) {
			deadline += ". Theo quy chế, quá thời hạn mà không trả lời thì được coi là đồng ý"
		}

		r.text = "Phiếu lấy ý kiến đang chờ " + formOfAddress(state) + "trả lời.\n" + s.titleLine(state) + "\nHạn trả lời: " + deadline +
			".\nKính đề nghị " + formOfAddress(state) + "nghiên cứu tài liệu và cho ý kiến trong ứng dụng Phòng họp không giấy."
	default:
		return nil
	}

	return []request{r}
}

// lastOccasion returns the time of the latest reason to write to the members.
func lastOccasion(state meeting.State, now time.Time) time.Time {
	year, month, day := state.Ends.In(workday.VietnamTimeZone).Date()
	lastMorning := time.Date(year, month, day, 0, 0, 0, 0, workday.VietnamTimeZone).Add(reminder.DailySendTime)
	occasions := []time.Time{state.Consultation.Sent.At, state.RemindedAt}
	if !now.Before(lastMorning) {
		occasions = append(occasions, lastMorning)
	}
	return slices.MaxFunc(occasions, time.Time.Compare)
}

// title returns the title of a meeting or consultation for an e-mail. A consultation is usually named after its
// documents, so the result is empty if one of them may not be exported. It is also empty for a restricted consultation.
func (s Service) title(state meeting.State) string {
	if state.IsRestrictedConsultation() {
		return ""
	}

	isWithheld := func(d meeting.Document) bool { return !s.Gate.MayExport(d.LatestVersion().Hash) }
	if state.Purpose == meeting.ForOpinions && slices.ContainsFunc(state.Contents[meeting.ConsultationItem].Documents, isWithheld) {
		return ""
	}
	return strings.TrimSuffix(state.Title, ".")
}

// subject returns the subject of an e-mail: the action, and the title unless it is withheld.
func (s Service) subject(action string, state meeting.State) string {
	return strings.TrimSuffix(action+": "+s.title(state), ": ")
}

// titleLine returns the sentence that names a meeting or consultation.
func (s Service) titleLine(state meeting.State) string {
	if state.Purpose == meeting.ForOpinions {
		return "Nội dung lấy ý kiến: " + cmp.Or(s.title(state), "xem trong ứng dụng") + "."
	}

	line := "Cuộc họp: " + s.title(state)
	day := state.Starts
	if len(state.Sittings) > 0 {
		day = state.Sittings[0].Started
	}
	if !day.IsZero() { // regular meetings often have the same title
		line += ", " + datefmt.LongDate(day.In(workday.VietnamTimeZone))
	}

	return line + "."
}
