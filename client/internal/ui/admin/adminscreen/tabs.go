package adminscreen

import (
	"slices"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/admin/auditlog"
	"phonghop/client/internal/ui/admin/emblem"
	"phonghop/client/internal/ui/admin/erasefiles"
	"phonghop/client/internal/ui/admin/identity"
	"phonghop/client/internal/ui/admin/integrations"
	"phonghop/client/internal/ui/admin/precedence"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/admin/securityprofile"
	"phonghop/client/internal/ui/admin/serverstatus"
	"phonghop/client/internal/ui/admin/templates"
	"phonghop/client/internal/ui/desk/handling"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/roster"
)

// access is a set of the rights that give sections.
type access int

const (
	administrator access = 1 << iota
	secretary
	auditor
	unitAdministrator
	heldFilesReviewer // an administrator, while files are withheld after a restore
)

func accessOf(v agenda.MeetingsView) (out access) {
	reviewsHeldFiles := v.CanAdminister && v.Maintenance.HeldFiles.Count > 0
	for i, holds := range []bool{v.CanAdminister, v.CanCreate, v.Me.Has(roster.Auditor), v.AdministersUnit, reviewsHeldFiles} {
		if holds {
			out |= 1 << i
		}
	}
	return out
}

// tab is a section, or one of its tabs.
type tab struct {
	id string // the address is /admin/ID
	// sectionKey and labelKey are translation keys. labelKey is empty for a section without tabs.
	sectionKey, labelKey string
	// readers are the rights of which any one shows the tab. The server checks each request itself.
	readers access
	create  func(*Screen) *section.View
}

type tabList []tab

// allTabs lists the sections in the order of the screen. The tabs of a section follow each other.
func allTabs() tabList {
	type view = *section.View
	return tabList{
		{"overview", "admin.overview", "", administrator | secretary, newOverview},
		{
			id:         "office",
			sectionKey: "admin.office",
			labelKey:   "admin.office_names",
			readers:    administrator,
			create:     func(s *Screen) view { return s.units.Office() },
		},
		{
			id:         "emblem",
			sectionKey: "admin.office",
			labelKey:   "emblem.title",
			readers:    secretary,
			create:     func(s *Screen) view { return emblem.New(s.env, s.host) },
		},
		{"days-off", "admin.office", "days_off.title", secretary, func(s *Screen) view { return s.rules.DaysOff() }},
		{"lists", "admin.office", "lists.title", secretary, func(s *Screen) view { return s.room.SuggestionLists() }},
		{"people", "admin.people", "units.staff", administrator | secretary, func(s *Screen) view { return s.room.Roster() }},
		{"units", "admin.people", "units.title", administrator | unitAdministrator, func(s *Screen) view { return s.units.Tree() }},
		{"precedence", "admin.people", "precedence.title", administrator, func(s *Screen) view { return precedence.New(s.env, s.host) }},
		{"bodies", "bodies.title", "bodies.title", administrator, func(s *Screen) view { return s.units.Bodies() }},
		{"rules", "bodies.title", "rules.title", secretary, func(s *Screen) view { return s.rules.VotingRules() }},
		{"halls", "admin.halls", "", secretary, func(s *Screen) view { return s.room.Halls() }},
		{"templates", "admin.documents", "official.own", secretary, func(s *Screen) view {
			return s.withRegister(templates.New(s.env, s.host))
		}},
		{"documents", "admin.documents", "issuer.title", administrator, func(s *Screen) view { return s.withRegister(s.units.Issuing()) }},
		{"mail", "admin.mail_and_sms", "admin.mail", administrator, func(s *Screen) view { return serverstatus.Mail(s.host) }},
		{"sms", "admin.mail_and_sms", "sms.title", administrator, func(s *Screen) view { return serverstatus.SMS(s.host) }},
		{"backups", "backups.title", "backups.title", administrator, func(s *Screen) view { return s.backupSection().View() }},
		{
			id:         "restored-files",
			sectionKey: "backups.title",
			labelKey:   "restored_files.title",
			readers:    heldFilesReviewer,
			create:     func(s *Screen) view { return serverstatus.RestoredFiles(s.host, s.env.RoomAdmin) },
		},
		{
			id:         "security",
			sectionKey: "security.title",
			labelKey:   "security.profile",
			readers:    administrator,
			create:     func(s *Screen) view { return securityprofile.Profile(s.host, s.env.RoomAdmin) },
		},
		{
			id:         "lan",
			sectionKey: "security.title",
			labelKey:   "handling.lan",
			readers:    administrator,
			create:     func(s *Screen) view { return handling.Pages{Host: s.host}.IndependentLAN() },
		},
		{
			id:         "signatures",
			sectionKey: "security.title",
			labelKey:   "trust.title",
			readers:    administrator,
			create:     func(s *Screen) view { return serverstatus.Trust(s.env, s.host) },
		},
		{
			id:         "erasures",
			sectionKey: "security.title",
			labelKey:   "erase.title",
			readers:    administrator | secretary,
			create:     func(s *Screen) view { return erasefiles.New(s.host, s.env.RoomAdmin) },
		},
		{
			id:         "devices",
			sectionKey: "server_status.devices",
			labelKey:   "admin.signed_in",
			readers:    administrator,
			create:     func(s *Screen) view { return serverstatus.Devices(s.host, s.env.RoomAdmin) },
		},
		{
			id:         "approvals",
			sectionKey: "server_status.devices",
			labelKey:   "security.approve",
			readers:    administrator,
			create:     func(s *Screen) view { return securityprofile.Approvals(s.host, s.env.RoomAdmin) },
		},
		{"log", "admin.log", "audit.title", administrator | auditor, func(s *Screen) view { return s.auditLog(auditlog.Filter{}) }},
		{"errors", "admin.log", "server_status.log", administrator, func(s *Screen) view { return serverstatus.Log(s.host) }},
		{
			id:         "connections",
			sectionKey: "admin.connections",
			labelKey:   "integrations.accounts",
			readers:    administrator,
			create:     func(s *Screen) view { return s.integrations().Accounts() },
		},
		{
			id:         "webhooks",
			sectionKey: "admin.connections",
			labelKey:   "integrations.webhooks",
			readers:    administrator,
			create:     func(s *Screen) view { return s.integrations().Webhooks() },
		},
		{
			id:         "identity",
			sectionKey: "admin.connections",
			labelKey:   "identity.title",
			readers:    administrator,
			create:     func(s *Screen) view { return identity.New(s.host).Providers() },
		},
		{
			id:         "directory",
			sectionKey: "admin.connections",
			labelKey:   "identity.accounts",
			readers:    administrator,
			create:     func(s *Screen) view { return identity.New(s.host).Accounts() },
		},
	}
}

// joinedPages lists the tabs that are too short for a page each, by the translation key of their common tab.
var joinedPages = map[string][]string{
	"admin.office":        {"office", "emblem", "days-off", "lists"},
	"security.profile":    {"security", "lan"},
	"admin.other_systems": {"connections", "webhooks", "identity"},
}

// pageKey returns the translation key of the tab's label in the header.
func (t tab) pageKey() string {
	for key, ids := range joinedPages {
		if slices.Contains(ids, t.id) {
			return key
		}
	}
	return t.labelKey
}

// pages returns the first tab of each page of a section.
func (l tabList) pages() tabList {
	return slices.CompactFunc(slices.Clone(l), func(a, b tab) bool { return a.pageKey() == b.pageKey() })
}

// createPage returns the view of a tab, joined with those of the allowed tabs that share its page.
func (s *Screen) createPage(t tab) *section.View {
	if !slices.Contains(joinedPages[t.pageKey()], t.id) {
		return t.create(s)
	}

	var groups []section.Group
	for _, member := range s.allowedTabs() {
		if member.pageKey() == t.pageKey() {
			groups = append(groups, section.Group{TitleKey: member.labelKey, View: member.create(s)})
		}
	}

	return section.Join(groups...)
}

// withRegister adds the button that leads to the register of documents.
func (s *Screen) withRegister(view *section.View) *section.View {
	own := view.Actions
	view.Actions = func() (a section.Actions) {
		if own != nil {
			a = own()
		}
		if s.access()&secretary != 0 {
			open := func() { s.env.Shell.OpenPlace(shell.PlaceDocuments) }
			a.Buttons = append(a.Buttons, section.Action("register.title", icons.FileText, open))
		}
		return a
	}

	return view
}

// Sections returns the sections and tabs that a user may open.
func Sections(v agenda.MeetingsView) (out []shell.Section) {
	allowed := allTabs().allowedFor(accessOf(v))
	for _, t := range allowed.sections() {
		out = append(out, shell.Section{ID: t.id, LabelKey: t.sectionKey})
	}

	for _, t := range allowed {
		if t.labelKey != "" {
			out = append(out, shell.Section{ID: t.id, LabelKey: t.labelKey})
		}
	}

	return out
}

func (s *Screen) backupSection() *serverstatus.Backups {
	return &serverstatus.Backups{Host: s.host, Agenda: s.env.Agenda}
}

func (s *Screen) auditLog(filter auditlog.Filter) *section.View {
	return auditlog.New(s.host, s.env.RoomAdmin, s.access()&auditor != 0, filter)
}

func (s *Screen) integrations() *integrations.Pages {
	return integrations.New(s.host, s.env.RoomAdmin, func(id, name string) { s.showLog(auditlog.Filter{Person: id, Name: name}) })
}

func (s *Screen) showLog(filter auditlog.Filter) {
	s.showAs("log", func(*Screen) *section.View { return s.auditLog(filter) })
}

// showAs opens a tab that the user may see, with another way to create its view.
func (s *Screen) showAs(id string, create func(*Screen) *section.View) {
	if t := s.allowedTabs().find(id); t.id == id {
		t.create = create
		s.open(t)
	}
}

func (l tabList) allowedFor(a access) tabList {
	return slices.DeleteFunc(slices.Clone(l), func(t tab) bool { return t.readers&a == 0 })
}

func (l tabList) ofSection(key string) tabList {
	return slices.DeleteFunc(slices.Clone(l), func(t tab) bool { return t.sectionKey != key })
}

// sections returns the first tab of each section.
func (l tabList) sections() tabList {
	return slices.CompactFunc(slices.Clone(l), func(a, b tab) bool { return a.sectionKey == b.sectionKey })
}

func (l tabList) ids() (out []string) {
	for _, t := range l {
		out = append(out, t.id)
	}
	return out
}

// find returns the tab with an ID, or else the first of the same section, or else the first of all. It returns the zero tab
// if the list is empty.
func (l tabList) find(id string) tab {
	if at := slices.Index(l.ids(), id); at >= 0 {
		return l[at]
	}
	if at := slices.Index(allTabs().ids(), id); at >= 0 {
		l = slices.Concat(l.ofSection(allTabs()[at].sectionKey), l)
	}
	if len(l) == 0 {
		return tab{}
	}

	return l[0]
}
