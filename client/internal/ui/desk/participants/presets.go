package participants

import (
	"slices"
	"strings"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
)

// assignableRoles lists the roles that can be given here, in the order of roleLabels.
var assignableRoles = []meeting.Role{meeting.Chair, meeting.Secretary, meeting.Guest, meeting.Projector}

func roleLabels() []string {
	return []string{i18n.T("role.chair"), i18n.T("role.secretary"), i18n.T("role.guest"), i18n.T("role.projector")}
}

// rolePreset is a common combination of roles.
type rolePreset struct {
	labelKey, helpKey string
	roles             meeting.Participant
}

var rolePresets = []rolePreset{
	{"role.member", "role.help.member", meeting.Participant{Member: true}},
	{"role.whole_meeting_guest", "role.help.whole_meeting_guest", meeting.Participant{WholeMeetingGuest: true}},
	{"role.item_guest", "role.help.item_guest", meeting.Participant{Roles: []meeting.Role{meeting.Guest}}},
	{"role.delegate", "role.help.delegate", meeting.Participant{}},
	{"role.chair", "role.help.chair", meeting.Participant{Roles: []meeting.Role{meeting.Chair}, Member: true}},
	{"role.secretary", "role.help.secretary", meeting.Participant{Roles: []meeting.Role{meeting.Secretary}}},
	{"role.projector", "role.help.projector", meeting.Participant{Roles: []meeting.Role{meeting.Projector}}},
}

// rolePresetOptions returns the presets with their explanations, for a menu.
func rolePresetOptions() []input.MenuOption {
	options := make([]input.MenuOption, len(rolePresets))
	for i, preset := range rolePresets {
		options[i] = input.MenuOption{Label: i18n.T(preset.labelKey), Detail: i18n.T(preset.helpKey)}
	}
	return options
}

// applyTo returns p with the preset's roles instead of its own.
func (preset rolePreset) applyTo(p meeting.Participant) meeting.Participant {
	p.Roles = slices.Clone(preset.roles.Roles)
	p.Member = preset.roles.Member
	p.WholeMeetingGuest = preset.roles.WholeMeetingGuest
	p.Chairman = p.Chairman && p.Member
	if p.Member {
		p.StandInFor = "" // a member cannot be a stand-in
	}
	return p
}

// rolesText names all roles of a participant. For a preset, it is the preset's label.
func rolesText(p meeting.Participant) string {
	var names []string
	add := func(has bool, key string) {
		if has {
			names = append(names, i18n.T(key))
		}
	}

	add(p.HasRole(meeting.Chair), "role.chair")
	add(p.HasRole(meeting.Secretary), "role.secretary")
	add(p.HasRole(meeting.Guest), "role.item_guest")
	add(p.WholeMeetingGuest, "role.whole_meeting_guest")
	add(p.HasRole(meeting.Projector), "role.projector")
	add(p.Chairman, "role.chairman")
	add(p.Member && !p.Chairman && !p.HasRole(meeting.Chair), "role.member")
	add(!p.Member && p.HasRole(meeting.Chair), "role.not_a_member")
	add(len(names) == 0, "role.delegate")

	return strings.Join(names, ", ")
}

// findCommitteeChairman returns the participant who is the Chairman of the committee.
func (pp *Pages) findCommitteeChairman() (desk.ParticipantRow, bool) {
	at := slices.IndexFunc(pp.meeting.View.People, func(p desk.ParticipantRow) bool { return p.Chairman })
	if at < 0 {
		return desk.ParticipantRow{}, false
	}
	return pp.meeting.View.People[at], true
}
