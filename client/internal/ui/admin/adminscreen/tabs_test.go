package adminscreen

import (
	"strings"
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/roster"
)

func TestEachRightGivesOnlyItsTabs(t *testing.T) {
	isAuditor := agenda.MeetingsView{}
	isAuditor.Me.Roles = roster.RoleList(roster.Auditor)

	for _, c := range []struct {
		user agenda.MeetingsView
		want string
	}{
		{agenda.MeetingsView{}, ""},
		{isAuditor, "log"},
		{agenda.MeetingsView{AdministersUnit: true}, "units"},
		{agenda.MeetingsView{CanCreate: true}, "overview emblem days-off lists people rules halls templates erasures"},
		{
			agenda.MeetingsView{CanAdminister: true},
			"overview office people units precedence bodies documents mail sms backups security lan signatures erasures devices approvals " +
				"log errors connections webhooks identity directory",
		},
	} {
		rights := accessOf(c.user)
		if got := strings.Join(allTabs().allowedFor(rights).ids(), " "); got != c.want {
			t.Errorf("rights %04b: %s, want %s", rights, got, c.want)
		}
	}
}
