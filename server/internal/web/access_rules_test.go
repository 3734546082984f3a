package web_test

import (
	"slices"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// accessRule returns the error code that a role gets in a meeting phase, or "" if it is allowed.
type accessRule func(role string, phase meeting.Phase) string

func allowEveryone(string, meeting.Phase) string { return "" }

// denyAsFeatureDisabled is the rule for features that the test server does not have.
func denyAsFeatureDisabled(string, meeting.Phase) string { return protocol.CodeNotFound }

// denyAsUnknownName is the access rule for a sign-in request with an unknown user name. It rejects every role [G4].
func denyAsUnknownName(string, meeting.Phase) string { return protocol.CodeSignInRequired }

// denySessions is the rule for the API for other systems, which accepts only API keys [I3].
func denySessions(string, meeting.Phase) string { return protocol.CodeSignInRequired }

// denyAsNotFound is the rule for resources that do not exist.
func denyAsNotFound(string, meeting.Phase) string { return protocol.CodeNotFound }

// allowAnySignedIn allows every signed-in role. [G5] [H1]
func allowAnySignedIn(role string, _ meeting.Phase) string {
	if role == removedPerson || role == anonymousRole {
		return protocol.CodeSignInRequired
	}
	return ""
}

// allowOnly returns an access rule that allows only allowedRoles. All other signed-in roles get the error given in the
// code argument.
func allowOnly(code string, allowedRoles ...string) accessRule {
	return func(role string, phase meeting.Phase) string {
		if why := allowAnySignedIn(role, phase); why != "" || slices.Contains(allowedRoles, role) {
			return why
		}
		return code
	}
}

var (
	allowAdminsOnly = allowOnly(protocol.CodeNotAllowed, servertest.Secretary, nonParticipantAdmin)                   // [H6]
	allowUploaders  = allowOnly(protocol.CodeNotAllowed, servertest.Secretary, nonParticipantAdmin, meetingSecretary) // [H17]
)

// allowParticipants allows participants and projectors. For a draft meeting it allows only the meeting's secretaries.
func allowParticipants(role string, phase meeting.Phase) string { // [A1] [A1a] [A2] [H4]
	if phase == meeting.Draft {
		return allowOnly(protocol.CodeNotFound, servertest.Secretary, meetingSecretary)(role, phase)
	}
	return allowOnly(
		protocol.CodeNotFound, servertest.Secretary, meetingSecretary, servertest.Chair, servertest.Delegate,
		servertest.Guest, servertest.Screen, nonParticipantProjector,
	)(role, phase)
}

// allowChairOrSecretary allows the meeting's secretaries and those who may chair.
func allowChairOrSecretary(role string, phase meeting.Phase) string { // [H29]
	if code := allowParticipants(role, phase); code != "" {
		return code
	}
	return allowOnly(protocol.CodeNotAllowed, servertest.Secretary, meetingSecretary, servertest.Chair)(role, phase)
}

// allowSecretaryOnly allows the meeting's secretaries.
func allowSecretaryOnly(role string, phase meeting.Phase) string { // [H34]
	if code := allowParticipants(role, phase); code != "" {
		return code
	}
	return allowOnly(protocol.CodeNotAllowed, servertest.Secretary, meetingSecretary)(role, phase)
}

// allowItemViewers allows the roles that can see the agenda item whose ID is "open".
func allowItemViewers(role string, phase meeting.Phase) string { // [A3]
	if role == servertest.Guest && (phase == meeting.Adjourned || phase == meeting.Closed) {
		return protocol.CodeNotFound
	}
	if role == nonParticipantProjector && phase != meeting.Open && phase != meeting.Paused { // [A1a]
		return protocol.CodeNotFound
	}
	return allowParticipants(role, phase)
}

// allowRestrictedAudience allows the roles that can see the restricted agenda item whose ID is "closed".
func allowRestrictedAudience(role string, phase meeting.Phase) string { // [A4]
	if phase == meeting.Draft {
		return allowOnly(protocol.CodeNotFound, servertest.Secretary)(role, phase)
	}
	return allowOnly(protocol.CodeNotFound, servertest.Secretary, servertest.Chair)(role, phase)
}

// allowOwnRequest is the access rule for a user's own request in the item named "open". After the meeting is closed,
// every participant gets the "closed" error.
func allowOwnRequest(role string, phase meeting.Phase) string { // [C8] [C12]
	if phase == meeting.Closed {
		return allowParticipants(role, phase)
	}
	if role == nonParticipantProjector && phase != meeting.Draft { // [A1a]
		return protocol.CodeNotAllowed
	}
	return allowItemViewers(role, phase)
}

// allowIfBoth requires both rules to pass.
func allowIfBoth(a, b accessRule) accessRule {
	return func(role string, phase meeting.Phase) string {
		if code := a(role, phase); code != "" {
			return code
		}
		return b(role, phase)
	}
}
