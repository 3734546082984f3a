package display

import (
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// SearchHitLabel returns a label that says where in a meeting the search text was found, and whether it is a near miss.
func SearchHitLabel(h protocol.MeetingHit) string {
	var item, place, near string
	if h.Item != "" && h.Official == "" && h.Item != string(meeting.ConsultationItem) {
		item = ItemLabel(h.Number)
	}

	switch h.In {
	case protocol.HitInPage:
		place = h.Title
	case protocol.HitInPoll:
		place = i18n.T("consultation.questions")
	case protocol.HitInOfficial:
		place = i18n.T("search.issued")
	case protocol.HitInConclusion:
		place = i18n.T("search_meetings.conclusion")
	case protocol.HitInNote:
		place = JoinWithDots(i18n.T("search.my_note"), h.Title)
	case protocol.HitInQuestion:
		place = i18n.T("search.my_question")
	case protocol.HitInOpinion:
		place = i18n.T("search.my_opinion")
	}

	if h.Near {
		near = i18n.T("search.near")
	}

	return JoinWithDots(near, item, place)
}
