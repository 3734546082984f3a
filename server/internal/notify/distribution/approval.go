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
)

// officialRequests asks the chairs to approve each submitted document, and the signers to sign each approved one. The
// person who took the previous step is not asked, because their screen has already shown the next one. It includes the
// requests for comments.
func (s Service) officialRequests(state meeting.State, room roster.State, now time.Time) (out []request) {
	for _, ref := range state.RecordedOfficialRefs() {
		v := meeting.OfficialVersion{Ref: ref, Version: state.OfficialDocument(ref).Latest()}
		if room.ErasedFiles[v.LatestFile().Hash] {
			continue
		}
		step, previous, verb, people := official.StepApprove, v.Submitted, "duyệt", slices.Collect(maps.Keys(state.People))
		if v.State == official.Approved {
			step, previous, verb, people = official.StepSign, v.Approved, "ký", nil
			for _, role := range v.MissingSignatures(ref.Type) {
				people = append(people, v.Signers.Of(role).Person)
			}
		}
		people = slices.DeleteFunc(slices.Compact(people), func(who roster.PersonID) bool {
			return who == previous.By || state.NextOfficialStep(who, ref, now) != step
		})
		where := " văn bản trong ứng dụng Phòng họp không giấy."
		if step == official.StepSign {
			where = " số văn bản trong ứng dụng Phòng họp không giấy, hoặc ký bản giấy do thư ký trình."
		}
		name := state.OfficialTitle(v) // without the subject, which may be the title of a confidential draft
		out = append(out, request{
			requestID: requestID{Topic: requestTopic(step, ref), Occasion: previous.At.UnixMilli()},
			people:    people, expires: previous.At.Add(deliveryPeriod),
			subject: s.subject("Trình "+verb+" "+name, state),
			text: name + " đang chờ " + formOfAddress(state) + verb + ".\n" + s.titleLine(state) +
				"\nKính đề nghị " + formOfAddress(state) + "xem xét, " + verb + where,
		}, s.commentRequest(state, v, now))
	}
	return out
}

// commentRequest asks the members who have not commented yet, once for each deadline.
func (s Service) commentRequest(state meeting.State, v meeting.OfficialVersion, now time.Time) request {
	name := state.OfficialTitle(v)
	return request{
		requestID: requestID{Topic: requestTopic(official.StepComment, v.Ref), Occasion: v.CommentsUntil.UnixMilli()},
		people: slices.DeleteFunc(slices.Sorted(maps.Keys(state.People)), func(who roster.PersonID) bool {
			return state.NextOfficialStep(who, v.Ref, now) != official.StepComment
		}),
		expires: v.CommentsUntil,
		subject: s.subject("Lấy ý kiến dự thảo "+name, state),
		text: "Dự thảo " + name + " đang chờ " + formOfAddress(state) + "góp ý.\n" + s.titleLine(state) +
			"\nHạn góp ý: " + datefmt.LongTimeAndDate(v.CommentsUntil.In(workday.VietnamTimeZone)) +
			".\nKính đề nghị " + formOfAddress(state) + "đọc và góp ý trong ứng dụng Phòng họp không giấy.",
	}
}

func requestTopic(step official.Step, ref meeting.OfficialRef) string {
	return fmt.Sprintf("%s/%s/%s/%s", step, ref.Type, ref.Item, ref.Key)
}
