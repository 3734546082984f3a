package notice

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/notify/replylink"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/wording"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// metadata is the sendqueue.Message.Metadata of a notice.
type metadata struct {
	Notice content `json:"notice"`
}

// content is what a queued notice is about.
type content struct {
	Entries []entry `json:"entries"`
	// From is the sender, or "" if the state does not have one.
	From        roster.PersonID `json:"from,omitempty"`
	IsAutomatic bool            `json:"is_automatic,omitempty"`
	// Key and At are those of an automatic reminder's contacts in the ledger.
	Key string    `json:"key,omitempty"`
	At  time.Time `json:"at,omitzero"`
}

func (c content) isReminder() bool { return c.IsAutomatic || c.Entries[0].Cause == obligation.Reminded }

// entry refers to an obligation.
type entry struct {
	Kind obligation.Kind `json:"kind"`
	obligation.Subject
	Cause obligation.Cause `json:"cause,omitempty"`
	// IsEscalation means that the recipient waits for it, and does not owe it.
	IsEscalation bool `json:"is_escalation,omitempty"`
}

func entryOf(o obligation.Obligation, cause obligation.Cause) entry {
	return entry{Kind: o.Kind, Subject: o.Subject, Cause: cause}
}

// phrases are the words for one kind of obligation.
type phrases struct {
	action  string // begins the subject of its first notice
	short   string // begins an SMS, and follows "Nhắc"
	request string // follows "Kính đề nghị"
}

var phrasesByKind = map[obligation.Kind]phrases{
	obligation.Reply:           {"Xác nhận dự họp", "xác nhận họp", "xác nhận dự họp"},
	obligation.Attendees:       {"Đề nghị cử người dự họp", "cử người họp", "cử người dự họp"},
	obligation.Documents:       {"Đề nghị gửi tài liệu", "gửi tài liệu", "gửi tài liệu"},
	obligation.DocumentsReview: {"Có tài liệu gửi đến", "nhận tài liệu", "xem và tiếp nhận tài liệu"},
	obligation.AdvanceVote:     {"Lấy ý kiến trước cuộc họp", "cho ý kiến", "nghiên cứu tài liệu và cho ý kiến"},
	obligation.PollApproval:    {"Trình duyệt phiếu lấy ý kiến", "duyệt phiếu", "xem xét, duyệt"},
	obligation.PollCorrection:  {"Phiếu lấy ý kiến", "sửa phiếu", "sửa và trình lại"},
	obligation.PollAnswer:      {"Lấy ý kiến bằng văn bản", "cho ý kiến", "nghiên cứu tài liệu và cho ý kiến"},
	obligation.Comment:         {"Lấy ý kiến dự thảo", "góp ý", "đọc và góp ý"},
	obligation.Approval:        {"Trình duyệt", "duyệt", "xem xét, duyệt văn bản"},
	obligation.Correction:      {"Dự thảo", "sửa", "sửa và trình lại"},
	obligation.Signature:       {"Trình ký", "ký", "xem xét, ký bản giấy do thư ký trình hoặc ký số"},
	obligation.TaskResult:      {"Giao nhiệm vụ", "nhiệm vụ", "thực hiện và báo cáo kết quả"},
	obligation.TaskHelp:        {"Giao phối hợp", "phối hợp", "phối hợp thực hiện và theo dõi"},
	obligation.TaskReview:      {"Có kết quả nhiệm vụ", "xác nhận kết quả", "xem và xác nhận kết quả"},
	obligation.TaskDecision:    {"Có đề nghị về nhiệm vụ", "trả lời đề nghị", "xem và trả lời"},
	obligation.TaskReading:     {"Chuyển để biết", "để biết", "xem"},
	obligation.TaskRemoval:     {"Nhiệm vụ", "nhiệm vụ", "xem các việc còn lại"},
	obligation.TaskNews:        {"Nhiệm vụ", "nhiệm vụ", "xem chi tiết"},
}

// actionByCause replaces the action of a notice.
var actionByCause = map[obligation.Cause]string{
	obligation.Returned:    "Trả lại để sửa",
	obligation.NewDeadline: "Đổi hạn nhiệm vụ",
	obligation.Message:     "Có ý kiến về nhiệm vụ",
	obligation.Declined:    "Không duyệt đề nghị",
	obligation.Withdrawn:   "Hủy nhiệm vụ",
	obligation.Reassigned:  "Đã giao người khác",
	obligation.Departed:    "Cần giao lại nhiệm vụ",
}

// withheldTitle takes the place of a title that may not leave the app.
const withheldTitle = "nội dung xem trong ứng dụng"

// line is an obligation in the words that may leave the app.
type line struct {
	entry
	obligation obligation.Obligation
	// document is the name of an official document, and title that of the subject. Both may be empty.
	document, title string
	details         []string // sentences
	assignee        string   // of a task, if details has it
	link            string   // see sendqueue.Message.Link
	state           meeting.State
	isLate          bool
}

// action returns the words that begin the line's heading. For an SMS they are short.
func (l line) action(isShort bool) string {
	words := phrasesByKind[l.Kind]
	action := cmp.Or(actionByCause[l.Cause], words.action)
	switch {
	case l.IsEscalation:
		action = "Chưa hoàn thành"
	case l.Cause == obligation.Reminded:
		action = "Nhắc " + words.short
	case isShort && actionByCause[l.Cause] == "":
		action = text.UpperFirst(words.short)
	}
	return strings.TrimSpace(action + " " + l.document)
}

func (l line) heading() string { return wording.Heading(l.action(false), l.title) }

// hasDeadline is false for a notice that only informs.
func (l line) hasDeadline() bool { return !l.obligation.Due.IsZero() && !l.Kind.IsNews() }

// deadline returns the sentence with the deadline, or "". It has no word such as "today", because the message may arrive later.
func (l line) deadline() string {
	due := l.obligation.Due.In(workday.VietnamTimeZone)
	switch {
	case !l.hasDeadline():
		return ""
	case l.Kind.IsDueAtMeeting():
		return "Thời gian họp: " + datefmt.LongTime(due) + ", " + datefmt.LongWeekdayAndDate(due) + "."
	case l.Kind == obligation.Comment:
		return "Hạn góp ý: " + datefmt.LongTimeAndDate(due) + "."
	case l.obligation.Lapses:
		return "Hạn trả lời: " + datefmt.LongTimeAndDate(due) + "."
	case l.isLate:
		return "Hạn: " + datefmt.LongDate(due) + ", đã quá hạn."
	}
	return "Hạn: " + datefmt.LongDate(due) + "."
}

// lead returns the start of an SMS: the action and the time.
func (l line) lead() string {
	date := datefmt.DayAndMonth(l.obligation.Due.In(workday.VietnamTimeZone))
	switch {
	case !l.hasDeadline():
		return l.action(true)
	case l.Kind.IsDueAtMeeting():
		return l.action(true) + " " + wording.ShortTime(l.obligation.Due)
	case l.obligation.Lapses:
		return "Hạn " + wording.ShortTime(l.obligation.Due) + ", " + text.LowerFirst(l.action(true))
	case l.isLate:
		return l.action(true) + ", quá hạn " + date
	}
	return l.action(true) + ", hạn " + date
}

// findLine returns the line for an entry. ok is false if the obligation has ended.
func (s *Service) findLine(ctx context.Context, e entry) (l line, ok bool, err error) {
	isEntry := func(o obligation.Obligation) bool { return o.Kind == e.Kind && o.Subject == e.Subject }
	meetingID := e.Meeting

	var found []obligation.Obligation
	var t task.Task
	if e.Task == "" {
		found = s.Registry.Obligations(isEntry)
	} else if t, found, err = s.Registry.Tasks().ObligationsOf(ctx, e.Task); err == nil {
		meetingID = t.Source.Meeting
	}

	at := slices.IndexFunc(found, isEntry)
	if err != nil || at < 0 {
		return l, false, err
	}

	l = line{entry: e, obligation: found[at], isLate: found[at].IsLate(s.Registry.Tasks().DaysOff(), s.Registry.Now())}
	if meetingID != "" {
		if l.state, err = s.Registry.Meetings().UnfilteredState(ctx, meetingID); err != nil {
			return l, false, err
		}
	}

	names := wording.Names{Gate: s.Gate}
	if e.Task != "" {
		l.nameTask(names, t)
	} else {
		l.nameInMeeting(names)
	}
	return l, true, nil
}

func (l *line) nameTask(names wording.Names, t task.Task) {
	l.link = "/tasks/" + string(t.ID)
	source := t.Source
	isWithheld := source.Meeting != "" && (names.Title(l.state) == "" || (source.Item != "" && names.IsItemWithheld(l.state, source.Item)))
	if isWithheld {
		l.title = withheldTitle
	} else {
		l.title = strings.TrimRight(l.obligation.Title, ".;")
	}

	if source.Title != "" && !isWithheld {
		l.details = append(l.details, "Theo "+strings.TrimRight(source.Title, ".")+".")
	}
	if l.IsEscalation || (l.Kind != obligation.TaskResult && l.Kind != obligation.TaskReading && !l.Kind.IsNews()) {
		l.assignee = t.Assignee.Name
		l.details = append(l.details, "Chủ trì: "+l.assignee+".")
	}
}

func (l *line) nameInMeeting(names wording.Names) {
	state := l.state
	l.title = cmp.Or(names.Title(state), withheldTitle)
	l.link = "/owed/" + string(l.obligation.ID()) // its recipient may not see the meeting

	switch {
	case l.Official.Type != "":
		l.nameOfficial(names)
	case l.Item != "":
		l.title = withheldTitle
		if !names.IsItemWithheld(state, l.Item) {
			l.title = strings.TrimRight(l.obligation.Title, ".")
		}
		l.details = append(l.details, names.TitleLine(state))
	case l.Kind == obligation.Attendees:
		l.details = append(l.details, "Đơn vị được mời: "+l.obligation.OwedByName+".")
	case l.Kind == obligation.PollAnswer:
		if slices.ContainsFunc(state.ConsultationQuestions(), func(v meeting.Voting) bool { return v.Plan.CountsSilenceAsConsent() }) {
			l.details = append(l.details, "Theo quy chế, quá thời hạn mà không trả lời thì được coi là đồng ý.")
		}
	}

	if l.Kind.IsDueAtMeeting() && state.Place != "" {
		l.details = append(l.details, "Địa điểm: "+state.Place+".")
	}
}

// nameOfficial names a draft by its subject only if it is the document of a vote: the body has heard that question, and a session has many
// such documents.
func (l *line) nameOfficial(names wording.Names) {
	v := meeting.OfficialVersion{Ref: l.Official, Version: l.state.OfficialDocument(l.Official).Latest()}
	l.document = l.state.OfficialTitle(v)
	l.details = append(l.details, names.TitleLine(l.state))
	if _, _, isOfVote := v.Ref.Vote(); isOfVote {
		l.title = cmp.Or(names.DocumentSubject(l.state, v), l.title)
	}
}

// writer writes the texts of one message.
type writer struct {
	room     roster.State
	contacts map[roster.PersonID]roster.Contact
	content
}

// sender returns the name of the person who sends a line or else waits for it, with their phone number if withPhone. It may be "".
func (w writer) sender(l line, withPhone bool) string {
	who := cmp.Or(slices.Concat([]roster.PersonID{w.From}, l.obligation.OwedTo, l.obligation.Secretaries)...)
	if l.Kind == obligation.TaskHelp || l.Kind == obligation.TaskReading {
		who = cmp.Or(who, l.obligation.Occasion.For)
	}

	p := w.room.People[who]
	if phone := w.contacts[who].Phone; withPhone && phone != "" {
		return p.Name + ", điện thoại " + phone
	}
	return p.Name
}

// debtor returns the name of the first person who owes a line.
func (w writer) debtor(l line) string {
	return cmp.Or(w.room.People[cmp.Or(l.obligation.OwedBy...)].Name, l.obligation.OwedByName)
}

func (w writer) office(l line) string {
	return cmp.Or(w.room.Org.IssuerName(l.state.Body, ""), w.room.Name)
}

// sentences returns a line as a paragraph.
func (w writer) sentences(l line) []string {
	out := slices.Concat([]string{l.heading() + "."}, l.details, []string{l.deadline()})
	switch sender := w.sender(l, false); {
	case l.IsEscalation && l.Task == "":
		out = append(out, "Người thực hiện: "+w.debtor(l)+".")
	case l.IsEscalation, sender == "", sender == l.assignee:
	case w.From == "":
		out = append(out, "Người yêu cầu: "+sender+".")
	default:
		out = append(out, "Người gửi: "+sender+".")
	}
	return slices.DeleteFunc(out, func(s string) bool { return s == "" })
}

// formOfAddress returns "đồng chí " if a meeting uses that form. The other forms depend on the person, so it returns "".
func formOfAddress(state meeting.State) string {
	if state.Exists() && cmp.Or(state.Address, meeting.Comrade) == meeting.Comrade {
		return "đồng chí "
	}
	return ""
}

// maxLines limits the lines of a message. The rest is only counted.
const maxLines = 30

// write is for sendqueue.Service.BeforeSending. It writes the texts of a notice about what is still owed, or drops it if nothing is.
func (s *Service) write(ctx context.Context, m *sendqueue.Message, _ []sendqueue.Attachment) error {
	var stored metadata
	if !m.IsDeferred || json.Unmarshal(m.Metadata, &stored) != nil {
		return nil //nolint:nilerr // not a notice
	}

	lines, err := s.linesFor(ctx, m.Person, stored.Notice)
	if err != nil {
		return err
	}
	contacts, err := s.Queue.Store.Contacts(ctx)
	if err != nil {
		return err
	}

	w := writer{room: s.Registry.Roster().State(), contacts: contacts, content: stored.Notice}
	person := w.room.People[m.Person]
	m.To.Name = person.Name
	m.To.Address = s.Queue.AddressIn(m.Channel, m.Person, contacts[m.Person])
	switch {
	case len(lines) == 0 || m.To.Address == "" || !s.mayWriteTo(m.Person):
		return sendqueue.ErrOutdated
	case w.IsAutomatic && !obligation.IsDaytime(s.Registry.Now()):
		return sendqueue.ErrNotNow
	}

	replyURLs, err := s.replyURLs(ctx, m, lines)
	if err != nil {
		return err
	}

	m.Subject = w.subject(lines, s.Registry.Now())
	m.Text = wording.Letter(wording.NameAndPosition(person.Name, person.FullPosition()), w.body(lines, replyURLs), w.office(lines[0]))
	m.Short = w.short(lines)
	m.Link = "/"
	if len(lines) == 1 {
		m.Link = lines[0].link
	}
	if url := replyURLs[lines[0].Meeting]; url != "" && m.Channel == protocol.BySMS && len(lines) == 1 {
		m.Short += " Trả lời: " + url
		m.Link = ""
	}
	return nil
}

// linesFor returns the lines that still concern a person. After an outage, an automatic reminder omits what a later notice has too.
func (s *Service) linesFor(ctx context.Context, who roster.PersonID, c content) (out []line, err error) {
	for _, e := range c.Entries {
		l, ok, err := s.findLine(ctx, e)
		if err != nil {
			return nil, err
		}

		people := l.obligation.OwedBy
		if e.IsEscalation {
			people = l.obligation.OwedTo
		}

		r, _ := s.ledger.recordOf(l.obligation)
		latest := r.People[who]
		isReminder := e.IsEscalation || e.Cause == obligation.Reminded
		isSuperseded := c.IsAutomatic && isReminder && latest.Key != c.Key && latest.NoticeAt.After(c.At)
		concerns := slices.Contains(people, who) || e.Kind == obligation.TaskRemoval // it names only the last former assignee
		if ok && concerns && !isSuperseded {
			out = append(out, l)
		}
	}

	return out, nil
}

// replyURLs returns the links to reply, by meeting. The webhook gets none, because its service may post to a group.
func (s *Service) replyURLs(ctx context.Context, m *sendqueue.Message, lines []line) (map[string]string, error) {
	out := map[string]string{}
	for _, l := range lines {
		if l.Kind != obligation.Reply || m.Channel == protocol.ByWebhook {
			continue
		}

		path, err := s.Links.Path(ctx, replylink.Link{Meeting: l.Meeting, State: l.state, Person: m.Person})
		if err != nil {
			return nil, err
		}
		if path != "" {
			out[l.Meeting] = s.Queue.URL(path)
		}
	}

	return out, nil
}

func (w writer) subject(lines []line, now time.Time) string {
	if len(lines) == 1 {
		return wording.Heading(lines[0].action(false), wording.ShortTitle(lines[0].title))
	}

	out := fmt.Sprintf("Nhắc việc ngày %s: %d việc", datefmt.Date(now.In(workday.VietnamTimeZone)), len(lines))
	if late := len(slices.DeleteFunc(slices.Clone(lines), func(l line) bool { return !l.isLate })); late > 0 {
		out += fmt.Sprintf(", %d việc quá hạn", late)
	}
	return out
}

func (w writer) body(lines []line, replyURLs map[string]string) string {
	var paragraphs []string
	for i, l := range lines[:min(len(lines), maxLines)] {
		sentences := w.sentences(l)
		if l.Kind == obligation.Reply {
			sentences = append(sentences, wording.HowToReply(replyURLs[l.Meeting], wording.WhomToCall(l.state, w.contacts, w.From))...)
		}
		if len(lines) > 1 {
			sentences[0] = fmt.Sprintf("%d. %s", i+1, sentences[0])
		}
		paragraphs = append(paragraphs, strings.Join(sentences, "\n"))
	}

	switch first := lines[0]; {
	case len(lines) > maxLines:
		paragraphs = append(paragraphs, fmt.Sprintf("Và %d việc khác, có trong ứng dụng Phòng họp không giấy.", len(lines)-maxLines))
	case len(lines) > 1 || first.IsEscalation:
		paragraphs = append(paragraphs, "Chi tiết có trong ứng dụng Phòng họp không giấy.")
	case first.Kind != obligation.Reply:
		request := phrasesByKind[first.Kind].request
		paragraphs = append(paragraphs, "Kính đề nghị "+formOfAddress(first.state)+request+" trong ứng dụng Phòng họp không giấy.")
	}
	return strings.Join(paragraphs, "\n\n")
}

// short names the most urgent line, and counts the others.
func (w writer) short(lines []line) string {
	first := lines[0]
	var debtor, others, sender string
	if len(lines) > 1 {
		others = fmt.Sprintf("Và %d việc khác", len(lines)-1)
	}
	if first.IsEscalation {
		debtor = "Người thực hiện: " + w.debtor(first)
	} else {
		sender = w.sender(first, first.Kind == obligation.Reply)
	}
	return wording.Short(first.lead(), first.title, debtor, others, cmp.Or(sender, w.office(first)))
}

// addTextsForChat sets the Text of each row, which must belong to the debt with its index. The text has no link to reply, because it may be
// pasted into a group.
func (s *Service) addTextsForChat(ctx context.Context, caller roster.PersonID, rows []protocol.WaitingRow, debts []debt) error {
	w := writer{room: s.Registry.Roster().State(), content: content{From: caller}}
	textByID := map[obligation.ID]string{}
	for i, d := range debts {
		if _, isWritten := textByID[d.ID()]; !isWritten {
			l, ok, err := s.findLine(ctx, entryOf(d.Obligation, obligation.Reminded))
			if err != nil {
				return err
			}
			if !ok {
				continue
			}

			sentences := w.sentences(l)
			if d.person != "" && d.Group == "" { // each task of a group has another link
				sentences = append(sentences, s.Queue.URL("/#"+l.link))
			}
			textByID[d.ID()] = strings.TrimSpace(strings.Join(sentences, "\n"))
		}
		rows[i].Text = textByID[d.ID()]
	}

	return nil
}
