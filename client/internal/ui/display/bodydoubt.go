package display

import (
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// BodyDoubt returns the warning that precedes a vote, or "" if there is no doubt.
func BodyDoubt(doubt meeting.BodyDoubt) string {
	switch doubt {
	case meeting.NoBody:
		return i18n.T("vote.without_body")
	case meeting.NoMemberList:
		return i18n.T("vote.without_member_list")
	}
	return ""
}
