// Package auditscreen is the screen on which auditors read, filter and export the room's audit log. Screen is the main
// type.
package auditscreen

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/kit/dropdown"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// Service is implemented by admin.RoomService.
type Service interface {
	People() admin.PeopleView
}

// Sizes at 100 % scale.
const pageWidth, minFilterWidth = 900, 230

// topics are the choices of the category filter. The first omits deliveries, which outnumber all other records.
var topics = []struct{ labelKey, categories string }{
	{"audit.topic.actions", "sign_in,guessing,alert,document,rights,setting,log"},
	{"audit.topic.alerts", "alert,guessing"},
	{"audit.topic.documents", "document"},
	{"audit.topic.deliveries", "delivery"},
	{"audit.topic.rights", "rights"},
	{"audit.topic.settings", "setting"},
	{"audit.topic.sign_ins", "sign_in,guessing"},
	{"audit.topic.log", "log"},
	{"audit.topic.all", ""},
}

const alertsTopic = 1

// periods are the choices of the period filter. Each ends today; 0 days means the whole log.
var periods = []struct {
	labelKey string
	days     int
}{{"sign_ins.today", 1}, {"sign_ins.week", 7}, {"sign_ins.month", 30}, {"audit.period.quarter", 90}, {"audit.period.all", 0}}

// Screen shows the audit log, newest first. All methods must be called on the main goroutine.
type Screen struct {
	host        *pane.Host
	service     Service
	onLeave     func()
	component   *pane.Component
	scroll      *widget.Scroll
	list        *sortable.List
	searchField *input.TextField

	topic, period int // indexes into topics and periods
	person, text  string

	log     pane.Remote[protocol.AuditLog] // the latest page
	records []protocol.AuditRecord         // of all pages so far
	saveErr error
}

// New creates the screen, which starts with the last seven days. onLeave is called when the user leaves it. save may
// be nil; see pane.Host.Save. The caller must call Close.
func New(stack *pane.Stack, server pane.Sender, service Service, onLeave func(), save func(name string, data []byte, done func(error))) *Screen {
	s := &Screen{service: service, onLeave: onLeave, component: pane.NewSpaceFillingComponent(), scroll: pane.NewScroll(), period: 1}
	s.host = pane.NewHost(server, nil, s.Refresh)
	s.host.Stack, s.host.Save = stack, save
	stack.SetBase(s.component.Object)
	s.list = sortable.NewList(s.host.Lifecycle, func() *widget.Scroll { return s.scroll })
	s.list.OnTap = s.openRecord
	s.searchField = input.NewTextField("", i18n.T("audit.search_hint"))
	s.searchField.OnSubmitted = func(string) { s.reload() }
	s.reload()
	return s
}

// Close makes the screen ignore server responses that arrive afterwards.
func (s *Screen) Close() { s.host.Close() }

// Refresh applies a change of language or text size.
func (s *Screen) Refresh() {
	s.component.RebuildIfChanged([]any{s.log.Revision, s.saveErr}, s.build)
	s.host.Stack.Refresh()
}

func (s *Screen) query() protocol.Request[protocol.AuditLog] {
	q := protocol.ReadAuditLog.At().Query("person", s.person).Query("category", topics[s.topic].categories).Query("text", s.text)
	return q.Query("from", deskui.FirstOfLastDays(s.host.Now(), periods[s.period].days))
}

// reload fetches the first page for the current filters. Each request is itself recorded, so the screen does not search
// while the user types.
func (s *Screen) reload() {
	s.text, s.records = strings.TrimSpace(s.searchField.Text()), nil
	s.log.Value.Next = 0
	s.fetchNextPage()
}

func (s *Screen) fetchNextPage() {
	s.log.Load(s.host, s.query().Number("before", s.log.Value.Next), func(page protocol.AuditLog, _ error) {
		s.records = append(s.records, page.Records...)
	})
	s.Refresh()
}

func (s *Screen) export() {
	s.host.Download(s.query().AsCSV(), i18n.T("audit.file"), func(err error) {
		s.saveErr = err
		s.Refresh()
	})
}

func (s *Screen) build() fyne.CanvasObject {
	rows := make([]sortable.Row, len(s.records))
	for i, r := range s.records {
		rows[i] = sortable.Row{ID: strconv.FormatInt(r.ID, 10), Card: recordCard(r)}
	}
	s.list.SetRows(rows, false, true)
	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("audit.search"), widget.ButtonFilled, s.reload).WithIcon(icons.Search)}
	if s.host.Save != nil {
		buttons = append(buttons, widget.NewButton(i18n.T("sign_ins.save"), widget.ButtonTinted, s.export).WithIcon(icons.Download))
	}
	objects := append(s.banners(), widget.EqualColumnsOrStack(theme.Gap, minFilterWidth, s.filters()...), s.searchField, widget.NewWrappingRow(theme.Gap, buttons...), s.list)
	objects = append(objects, s.footer()...)
	var notice fyne.CanvasObject
	if s.saveErr != nil {
		notice = widget.NewBanner(widget.BannerError, i18n.ErrorMessage(s.saveErr), "", nil)
	}
	return pane.PageLayout(i18n.T("audit.title"), s.onLeave, nil, widget.WithNotices(pane.FillScrollWithColumn(s.scroll, pageWidth, objects...), notice))
}

func (s *Screen) banners() (out []fyne.CanvasObject) {
	if s.log.Value.Alerts > 0 && s.topic != alertsTopic {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("audit.alerts", i18n.FormatNumber(s.log.Value.Alerts)), i18n.T("audit.show_alerts"), func() {
			s.topic, s.period, s.person = alertsTopic, 2, ""
			s.searchField.SetText("")
			s.reload()
		}))
	}
	if f := s.log.Value.Forwarding; f != nil && f.Error != "" {
		out = append(out, widget.NewBanner(widget.BannerError, i18n.T("audit.forwarding_failed", f.Server, f.Error), "", nil))
	}
	return out
}

func (s *Screen) filters() []fyne.CanvasObject {
	var topicOptions, periodOptions []dropdown.Option
	for _, t := range topics {
		topicOptions = append(topicOptions, dropdown.Option{Label: i18n.T(t.labelKey)})
	}
	for _, p := range periods {
		periodOptions = append(periodOptions, dropdown.Option{Label: i18n.T(p.labelKey)})
	}
	ids, people := []string{""}, []dropdown.Option{{Label: i18n.T("sign_ins.everybody")}}
	for _, p := range s.service.People().People {
		ids, people = append(ids, string(p.ID)), append(people, dropdown.Option{Label: p.Name, Detail: p.FullPosition()})
	}
	return []fyne.CanvasObject{
		dropdown.New(i18n.T("audit.topic"), topicOptions, s.topic, func(i int) { s.topic = i; s.reload() }),
		dropdown.New(i18n.T("audit.person"), people, slices.Index(ids, s.person), func(i int) { s.person = ids[i]; s.reload() }),
		dropdown.New(i18n.T("sign_ins.days"), periodOptions, s.period, func(i int) { s.period = i; s.reload() }),
	}
}

// footer returns the state of the list, and the facts about the whole log.
func (s *Screen) footer() (out []fyne.CanvasObject) {
	switch {
	case s.log.Err != nil:
		return s.log.Status()
	case s.log.IsPending():
		return append(out, widget.NewText(i18n.T("common.loading"), widget.StyleSecondary))
	case len(s.records) == 0:
		out = append(out, widget.NewText(i18n.T("audit.none"), widget.StyleSecondary))
	case s.log.Value.Next > 0:
		out = append(out, widget.NewButton(i18n.T("sign_ins.more"), widget.ButtonTinted, s.fetchNextPage))
	}
	facts := i18n.T("audit.help", i18n.FormatNumber(s.log.Value.RetentionDays))
	if f := s.log.Value.Forwarding; f != nil && f.Error == "" {
		facts += " " + i18n.T("audit.forwarding", f.Server)
	}
	return append(out, widget.NewText(facts, widget.StyleSecondary.Colored(theme.SecondaryTextColor)))
}

var iconByCategory = map[protocol.AuditCategory]icons.Name{
	protocol.AuditSignIns: icons.LogIn, protocol.AuditGuessing: icons.TriangleAlert, protocol.AuditAlerts: icons.TriangleAlert,
	protocol.AuditDocuments: icons.FileText, protocol.AuditDelivery: icons.Download, protocol.AuditRights: icons.KeyRound, protocol.AuditLogAccess: icons.Eye,
}

// lateReport is the delay from which a record also shows the time on the device.
const lateReport = 2 * time.Minute

// recordCard returns a card with a record's account, action, object, time and address.
func recordCard(r protocol.AuditRecord) widget.CardData {
	action, object, detail := r.Describe(i18n.T)
	if r.What == protocol.AuditSettingChanged || r.Category == protocol.AuditLogAccess {
		detail = "" // technical; the record's page shows it
	}
	data := widget.CardData{Badge: widget.Badge{Icon: cmp.Or(iconByCategory[r.Category], icons.Settings)}, Title: i18n.JoinWithDots(actorName(r), action), ShowChevron: true}
	if r.By != "" {
		detail = i18n.JoinWithDots(detail, i18n.T("sign_ins.done_by", r.By))
	}
	data.Subtitle = i18n.Join("\n", i18n.JoinWithDots(object, detail), i18n.JoinWithDots(i18n.FormatLogTime(r.At), r.Device.Name, r.Address))
	if r.Times > 1 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("sign_ins.repeated", i18n.FormatNumber(r.Times)), widget.ChipNeutral))
	}
	if !r.DeviceTime.IsZero() && r.At.Sub(r.DeviceTime).Abs() >= lateReport {
		data.Subtitle += "\n" + i18n.T("audit.column.device_time") + ": " + i18n.FormatLogTime(r.DeviceTime)
	}
	return data
}

func actorName(r protocol.AuditRecord) string {
	if r.What == protocol.SignInRefused {
		return cmp.Or(r.Name, i18n.T("sign_ins.nobody"))
	}
	return cmp.Or(r.Name, r.Person, i18n.T("audit.server"))
}

// openRecord shows all fields of a record, and offers the other records about the same object.
func (s *Screen) openRecord(id string) {
	i := slices.IndexFunc(s.records, func(r protocol.AuditRecord) bool { return strconv.FormatInt(r.ID, 10) == id })
	if i < 0 {
		return
	}
	r := s.records[i]
	action, object, detail := r.Describe(i18n.T)
	var fields []fyne.CanvasObject
	for _, f := range [][2]string{
		{"sign_ins.when", i18n.FormatLogTime(r.At)}, {"audit.column.device_time", i18n.FormatLogTime(r.DeviceTime)}, {"sign_ins.name", actorName(r)}, {"audit.column.action", action},
		{"audit.column.object", object}, {"audit.column.detail", detail}, {"sign_ins.by", r.By}, {"audit.column.address", r.Address},
		{"sign_ins.device", i18n.JoinWithDots(r.Device.Name, r.Device.ID)}, {"audit.column.object_id", r.Object}, {"sign_ins.head", r.Hash},
	} {
		if f[1] != "" {
			fields = append(fields, pane.WithLabelAbove(f[0], widget.NewText(f[1], widget.StyleBody)))
		}
	}
	var footer fyne.CanvasObject
	if r.Object != "" {
		footer = widget.NewButton(i18n.T("audit.same_object"), widget.ButtonFilled, func() {
			s.topic, s.period, s.person = len(topics)-1, len(periods)-1, ""
			s.searchField.SetText(r.Object)
			s.host.Back()
			s.reload()
		})
	}
	s.host.Stack.Push(pane.Page{Object: pane.FormLayout(i18n.T("audit.record", id), s.host.Back, footer, fields...)})
}
