// Package auditlog is the section in which the room's audit log is read, filtered and exported. New creates it.
package auditlog

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// Filter is what the log shows at first. The zero value is all actions.
type Filter struct {
	// Person is the ID of a person or a service account. Name is shown if it is not on the roster.
	Person, Name string
	OnlyRefused  bool // refused sign-ins
	// File limits the log to what people did with the file that has this SHA-256.
	File string
}

type topic struct {
	labelKey, categories string
	onlyRefused          bool
}

// signInTopics are all that the server gives an administrator who is no auditor.
var signInTopics = []topic{{"audit.topic.sign_ins", "sign_in,guessing", false}, {"audit.topic.refused", "sign_in,guessing", true}}

// auditorTopics begins with a choice that omits deliveries, which outnumber all other records, and the reading of the log, which
// every search would find.
var auditorTopics = slices.Concat([]topic{
	{labelKey: "audit.topic.actions", categories: "sign_in,guessing,alert,document,official,rights,setting"},
	alerts,
	{labelKey: "audit.topic.documents", categories: "document"},
	{labelKey: "audit.topic.official", categories: "official"},
	{labelKey: "audit.topic.deliveries", categories: "delivery"},
	{labelKey: "audit.topic.rights", categories: "rights"},
	{labelKey: "audit.topic.settings", categories: "setting"},
}, signInTopics, []topic{{labelKey: "audit.topic.log", categories: "log"}, {labelKey: "audit.topic.all"}})

var alerts = topic{labelKey: "audit.topic.alerts", categories: "alert,guessing"}

// periods are the choices of the period filter. Each ends today; 0 days means the whole log.
var periods = []struct {
	labelKey string
	days     int
}{{"audit.period.all", 0}, {"sign_ins.today", 1}, {"sign_ins.week", 7}, {"sign_ins.month", 30}, {"audit.period.quarter", 90}}

// screen shows the log, newest first. The server searches and filters, so this is no table.Register.
type screen struct {
	host    *pane.Host
	service *admin.RoomService
	topics  []topic

	choices
	name, text string
	file       string // see Filter

	log     pane.Remote[protocol.AuditLog] // the latest page
	records []protocol.AuditRecord         // of all pages so far
	saveErr error

	search          *input.TextField
	table           *table.Table
	scroll          *widget.Scroll
	controls, below *pane.Component
	object          fyne.CanvasObject
}

// choices is the state of the drop-downs.
type choices struct {
	topic, period int // indexes into topics and periods
	person        string
}

// New creates the section and requests the newest records. Without isAuditor, it offers only the sign-ins.
func New(h *pane.Host, service *admin.RoomService, isAuditor bool, first Filter) *section.View {
	s := &screen{
		host:     h,
		service:  service,
		topics:   signInTopics,
		choices:  choices{person: first.Person},
		name:     first.Name,
		file:     first.File,
		search:   input.NewTextField("", ""),
		table:    table.New(table.Column{}),
		controls: pane.NewComponent(),
		below:    pane.NewComponent(),
	}
	if isAuditor {
		s.topics = auditorTopics
	}

	s.topic = slices.IndexFunc(s.topics, func(t topic) bool { return t.onlyRefused == first.OnlyRefused })
	s.scroll = widget.NewScroll(widget.Column(0, s.table, s.below.Object()))
	s.scroll.OnScrolled = func(fyne.Position) { s.fetchIfNearEnd() }
	s.table.SetParentScroll(s.scroll)
	s.table.OnActivated = s.openRecord
	s.table.Menu = s.menu
	s.object = widget.NewBar(widget.NewTopMiddleBottomLayout(s.controls.Object(), s.scroll, nil))
	s.fetchNextPage()
	view := &section.View{Tab: s, Actions: s.actions}

	return view.WithNotices(func() any { return s.errorMessages() }, s.buildErrors)
}

// Object implements pane.Tab.
func (s *screen) Object() fyne.CanvasObject { return s.object }

// Refresh implements pane.Tab.
func (s *screen) Refresh() {
	changed := s.controls.RebuildIfChanged(s.choices, s.buildControls)
	if s.below.RebuildIfChanged(s.log.Revision, s.fillTable) || changed {
		s.object.Refresh()
	}
}

func (s *screen) actions() (a section.Actions) {
	if n := s.log.Value.Alerts; n > 0 {
		a.Next = widget.MenuItem{
			Icon:  icons.TriangleAlert,
			Label: i18n.T("audit.alerts", i18n.FormatNumber(n)),
			Run:   func() { s.showOnly(slices.Index(s.topics, alerts), "", "") },
		}
	}

	a.Buttons = append(a.Buttons, section.Action("sign_ins.save", icons.Download, s.export))
	return a
}

func (s *screen) query() protocol.Request[protocol.AuditLog] {
	t := s.topics[s.topic]
	q := protocol.ReadAuditLog.At().
		Query("person", s.person).
		Query("category", t.categories).
		Query("text", i18n.Join(" ", s.file, s.text)).
		Flag("refused", t.onlyRefused)
	return q.Query("from", deskui.FirstOfLastDays(time.Now(), periods[s.period].days))
}

// reload fetches the first page for the current filters. Each request is itself recorded, so the screen does not search
// while the user types.
func (s *screen) reload() {
	s.text = strings.TrimSpace(s.search.Text())
	s.records = nil
	s.log.Value.Next = 0
	s.scroll.ScrollToTop()
	s.fetchNextPage()
	s.host.Refresh()
}

// showOnly replaces all filters.
func (s *screen) showOnly(topic int, person, text string) {
	s.topic = topic
	s.period = 0
	s.person = person
	s.file = ""
	s.search.SetText(text)
	s.reload()
}

func (s *screen) fetchNextPage() {
	s.log.Load(s.host, s.query().Number("before", s.log.Value.Next), func(page protocol.AuditLog, _ error) {
		s.records = append(s.records, page.Records...)
	})
}

func (s *screen) fetchIfNearEnd() {
	isNear := s.scroll.Offset.Y+2*s.scroll.Size().Height >= s.table.Size().Height
	if isNear && s.log.Value.Next > 0 && !s.log.IsPending() && s.log.Err == nil {
		s.fetchNextPage()
	}
}

func (s *screen) export() {
	s.host.Download(s.query().AsCSV(), i18n.T("audit.file"), func(err error) {
		s.saveErr = err
		s.host.Refresh()
	})
}

func (s *screen) buildControls() fyne.CanvasObject {
	typed := s.search.Text()
	s.search = input.NewSearchField("audit.search_hint")
	s.search.SetText(typed)
	s.search.OnSubmitted = func(string) { s.reload() }

	var topics, days []input.MenuOption
	for _, t := range s.topics {
		topics = append(topics, input.MenuOption{Label: i18n.T(t.labelKey)})
	}

	for _, p := range periods {
		days = append(days, input.MenuOption{Label: i18n.T(p.labelKey)})
	}

	ids := []string{""}
	people := input.MenuLabels(i18n.T("sign_ins.everybody"))
	for _, p := range s.service.People().People {
		ids = append(ids, string(p.ID))
		people = append(people, input.MenuOption{Label: p.Name, Detail: p.FullPosition()})
	}

	if !slices.Contains(ids, s.person) {
		ids = append(ids, s.person)
		people = append(people, input.MenuOption{Label: cmp.Or(s.name, s.person)})
	}

	return widget.WithPadding(10, 8, widget.Row(8, 0, s.search, section.Button("audit.search", icons.Search, s.reload),
		input.NewDropDown("", topics, s.topic, func(i int) {
			s.topic = i
			s.reload()
		}),
		input.NewDropDown("", people, slices.Index(ids, s.person), func(i int) {
			s.person = ids[i]
			s.reload()
		}),
		input.NewDropDown("", days, s.period, func(i int) {
			s.period = i
			s.reload()
		})))
}

// fillTable sets the rows, and returns what follows them.
func (s *screen) fillTable() fyne.CanvasObject {
	rows := make([]table.Row, len(s.records))
	for i, r := range s.records {
		rows[i] = recordRow(r)
	}

	address := section.Column("audit.column.address", 140, 0)
	address.WideOnly = true
	s.table.SetColumns(section.Column("sign_ins.when", 190, 0), section.Whole("audit.person", 190, 1),
		section.Column("audit.column.action", 200, 4), section.Column("audit.column.object", 200, 5), address)
	s.table.SetRows(rows)

	below := section.Note(i18n.T("audit.help", i18n.FormatNumber(s.log.Value.RetentionDays)))
	switch f := s.log.Value.Forwarding; {
	case s.log.Err != nil:
		below = s.log.Status()[0]
	case s.log.IsPending():
		below = section.Note(i18n.T("common.loading"))
	case s.log.Value.Next > 0: // for the keyboard, and for a window that shows a whole page
		below = section.Row(section.Button("sign_ins.more", icons.ChevronDown, s.fetchNextPage))
	case len(rows) == 0:
		below = widget.EmptyState(icons.Search, i18n.T("table.no_match"), i18n.T("audit.none"), nil)
	case f != nil && f.Error == "":
		below = widget.Column(0, below, section.Note(i18n.T("audit.forwarding", f.Server)))
	}

	return widget.WithPadding(10, 12, below)
}

func (s *screen) errorMessages() (messages []string) {
	if f := s.log.Value.Forwarding; f != nil && f.Error != "" {
		messages = append(messages, i18n.T("audit.forwarding_failed", f.Server, f.Error))
	}
	if s.saveErr != nil {
		messages = append(messages, i18n.ErrorMessage(s.saveErr))
	}
	return messages
}

func (s *screen) buildErrors() (banners []fyne.CanvasObject) {
	for _, message := range s.errorMessages() {
		banners = append(banners, widget.NewBanner(widget.BannerError, message, "", nil))
	}
	return banners
}

func recordRow(r protocol.AuditRecord) table.Row {
	action, object, detail := r.Describe(i18n.T)
	if r.What == protocol.AuditSettingChanged || r.Category == protocol.AuditLogAccess {
		detail = "" // technical; the record's panel shows it
	}
	if r.By != "" {
		detail = i18n.JoinWithDots(detail, i18n.T("sign_ins.done_by", r.By))
	}
	if r.Category == protocol.AuditSignIns {
		detail = i18n.JoinWithDots(detail, r.Device.Name)
	}
	if r.Times > 1 {
		action = i18n.JoinWithDots(action, i18n.T("sign_ins.repeated", i18n.FormatNumber(r.Times)))
	}

	what := table.Cell{Text: action}
	at := r.At.In(workday.VietnamTimeZone)
	if r.What == protocol.SignInRefused || r.Category == protocol.AuditAlerts || r.Category == protocol.AuditGuessing {
		what.Color = theme.NegativeColor
		what.Icon = icons.TriangleAlert
	}

	return table.Row{
		ID: strconv.FormatInt(r.ID, 10),
		Cells: []table.Cell{{Text: datefmt.TimeWithSeconds(at) + " " + datefmt.Date(at)}, {Text: actorName(r)}, what,
			{Text: i18n.JoinWithDots(object, detail)}, {Text: r.Address, Color: theme.SecondaryTextColor}},
	}
}

func actorName(r protocol.AuditRecord) string {
	if r.What == protocol.SignInRefused {
		return cmp.Or(r.Name, i18n.T("sign_ins.nobody"))
	}
	return cmp.Or(r.Name, r.Person, i18n.T("audit.server"))
}

func (s *screen) record(id string) protocol.AuditRecord {
	return s.records[slices.IndexFunc(s.records, func(r protocol.AuditRecord) bool { return strconv.FormatInt(r.ID, 10) == id })]
}

// menu returns the searches that lead on from a record.
func (s *screen) menu(ids []string) (items []widget.MenuItem) {
	r := s.record(ids[0])
	if all := slices.Index(s.topics, topic{labelKey: "audit.topic.all"}); r.Object != "" && all >= 0 {
		items = append(items, section.Action("audit.same_object", icons.FileText, func() { s.showOnly(all, "", r.Object) }))
	}

	if r.Person != "" {
		items = append(items, section.Action("audit.same_person", icons.User, func() {
			s.name = r.Name
			s.showOnly(0, r.Person, "")
		}))
	}

	return items
}

// openRecord shows all fields of a record.
func (s *screen) openRecord(id string) {
	r := s.record(id)
	buttons := widget.NewWrappingRow(theme.Gap)
	for _, item := range s.menu([]string{id}) {
		buttons.Add(widget.NewButton(item.Label, widget.ButtonTinted, func() {
			s.host.Back()
			item.Run()
		}).WithIcon(item.Icon))
	}

	action, object, detail := r.Describe(i18n.T)
	facts := section.Facts(
		"sign_ins.when",
		i18n.FormatLogTime(r.At),
		"audit.column.device_time",
		i18n.FormatLogTime(r.DeviceTime),
		"sign_ins.name",
		actorName(r),
		"audit.column.action",
		action,
		"audit.column.object",
		object,
		"audit.column.detail",
		detail,
		"sign_ins.by",
		r.By,
		"audit.column.address",
		i18n.JoinWithDots(r.Address, r.DescribeOrigin(i18n.T)),
		"sign_ins.device",
		i18n.JoinWithDots(r.Device.Name, r.Device.ID),
		"audit.column.object_id",
		r.Object,
		"sign_ins.head",
		r.Hash,
	)

	s.host.Push(&pane.Page{Object: pane.FormLayout(i18n.T("audit.record", id), s.host.Back, nil, buttons, facts), IsPanel: true})
}
