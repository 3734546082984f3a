package distribution

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// officialRequests asks the chairs to approve each submitted document, and the signers to sign each approved one. The
// person who took the previous step is not asked, because their screen has already shown the next one. It includes the
// requests for comments.
func (s Service) officialRequests(state meeting.State, now time.Time) (out []request) {
	for _, ref := range state.RecordedOfficialRefs() {
		v := meeting.OfficialVersion{Ref: ref, Version: state.OfficialDocument(ref).Latest()}
		if !s.Gate.Allows(protocol.FileRef{Hash: v.LatestFile().Hash}, meeting.FormReference) {
			continue
		}

		step := official.StepApprove
		previous := v.Submitted
		verb := "duyệt"

		var people []roster.PersonID
		for _, p := range state.OfficialApprovers(ref, v.Version) {
			people = append(people, p.Person)
		}
		if v.State == official.Approved {
			step = official.StepSign
			previous = v.Approved
			verb = "ký"
			people = nil
			for _, role := range v.MissingSignatures(ref.Type) {
				people = append(people, v.Signers.Of(role).Person)
			}
		}

		people = slices.DeleteFunc(slices.Compact(people), func(who roster.PersonID) bool {
			return who == previous.By || who == v.OnPaper.By || state.OfficialStepOn(who, ref, s.Registry.Roster().State(), now) != step
		})

		where := " văn bản trong ứng dụng Phòng họp không giấy."
		if step == official.StepSign {
			where = " số văn bản trong ứng dụng Phòng họp không giấy, hoặc ký bản giấy do thư ký trình."
		}

		name := state.OfficialTitle(v)
		subject, about := s.describeDraft("Trình "+verb, state, v)
		out = append(out, request{
			requestID: requestID{Topic: requestTopic(step, ref), Occasion: previous.At.UnixMilli()},
			people:    people,
			expires:   previous.At.Add(deliveryPeriod),
			subject:   subject,
			text: name + " đang chờ " + formOfAddress(state) + verb + ".\n" + about +
				"\nKính đề nghị " + formOfAddress(state) + "xem xét, " + verb + where,
		}, s.commentRequest(state, v, now))
	}

	return out
}

// commentRequest asks the members who have not commented yet, once for each deadline.
func (s Service) commentRequest(state meeting.State, v meeting.OfficialVersion, now time.Time) request {
	subject, about := s.describeDraft("Lấy ý kiến dự thảo", state, v)
	return request{
		requestID: requestID{Topic: requestTopic(official.StepComment, v.Ref), Occasion: v.CommentsUntil.UnixMilli()},
		people: slices.DeleteFunc(slices.Sorted(maps.Keys(state.People)), func(who roster.PersonID) bool {
			return state.NextOfficialStep(who, v.Ref, now) != official.StepComment
		}),
		expires: v.CommentsUntil,
		subject: subject,
		text: "Dự thảo " + state.OfficialTitle(v) + " đang chờ " + formOfAddress(state) + "góp ý.\n" + about +
			"\nHạn góp ý: " + datefmt.LongTimeAndDate(v.CommentsUntil.In(workday.VietnamTimeZone)) +
			".\nKính đề nghị " + formOfAddress(state) + "đọc và góp ý trong ứng dụng Phòng họp không giấy.",
	}
}

// describeDraft returns the subject line of a request, and the lines that say which document is meant. Before it is issued, only
// the document of a vote is named by its subject: the body has heard that question, and a session has many such documents.
func (s Service) describeDraft(action string, state meeting.State, v meeting.OfficialVersion) (subject, lines string) {
	about := s.documentSubject(state, v)
	if _, _, isOfVote := v.Ref.Vote(); !isOfVote || about == "" {
		return s.subject(action+" "+state.OfficialTitle(v), state), s.titleLine(state)
	}
	return action + " " + state.OfficialTitleWithSubject(v), "Trích yếu: " + about + "\n" + s.titleLine(state)
}

func requestTopic(step official.Step, ref meeting.OfficialRef) string {
	return fmt.Sprintf("%s/%s/%s/%s", step, ref.Type, ref.Item, ref.Key)
}
