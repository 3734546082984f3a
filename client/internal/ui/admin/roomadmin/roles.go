package roomadmin

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
)

func roleLabels(roles []roster.Role) (labels []string) {
	keyByRole := map[roster.Role]string{
		roster.Administrator: "roles.name.administrator",
		roster.Secretary:     "roles.name.secretary",
		roster.Auditor:       "roles.name.auditor",
		roster.Leader:        "roles.name.leader",
	}

	for _, r := range roles {
		labels = append(labels, i18n.T(keyByRole[r]))
	}

	return labels
}

// describeRoles returns a short text for a person's roles in the room.
func describeRoles(roles []roster.Role) string {
	switch {
	case len(roles) == 0:
		return i18n.T("roster.staff")
	case slices.Equal(roles, roster.SetupRoles()):
		return i18n.T("roles.all")
	}
	return strings.Join(roleLabels(roles), ", ")
}

// roleField has a check box for each role in the room. It warns when one person holds several.
type roleField struct {
	options *form.OptionGroup
	warning fyne.CanvasObject
	object  *fyne.Container
}

func newRoleField(p roster.Person, onChange func()) *roleField {
	x := &roleField{
		options: form.NewOptionGroup(true, roleLabels(roster.AllRoles())),
		warning: widget.NewBanner(widget.BannerNotice, i18n.T("roles.combined"), "", nil),
	}

	x.object = widget.Column(
		theme.Gap,
		x.options.Object(i18n.T("desk.rights")),
		x.warning,
		widget.NewText(i18n.T("desk.room_secretary_help"), widget.StyleSecondary),
	)

	x.options.OnChange = func() {
		x.updateWarning()
		onChange()
	}
	x.show(p)

	return x
}

// show ticks the roles of p without calling onChange.
func (x *roleField) show(p roster.Person) {
	for i, r := range roster.AllRoles() {
		x.options.Set(i, p.Has(r))
	}
	x.updateWarning()
}

func (x *roleField) updateWarning() {
	if len(x.selected()) > 1 {
		x.warning.Show()
	} else {
		x.warning.Hide()
	}
}

func (x *roleField) selected() (roles []roster.Role) {
	for i, r := range roster.AllRoles() {
		if x.options.Selected[i] {
			roles = append(roles, r)
		}
	}
	return roles
}
