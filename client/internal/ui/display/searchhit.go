package display

import (
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// SearchHitLabel returns a label that says where in a meeting the search text was found, and how closely.
func SearchHitLabel(h protocol.MeetingHit) string {
	var item, place string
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

	return JoinWithDots(FitLabel(h.Fit), item, place, datefmt.Day(h.Day))
}

// FitLabel returns the label of an inexact match, or "" for an exact one.
func FitLabel(fit text.Fit) string {
	switch fit {
	case text.NearFit:
		return i18n.T("search.near")
	case text.WordsFit:
		return i18n.T("search.words")
	default:
		return ""
	}
}
