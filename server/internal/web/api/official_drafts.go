package api

import (
	"bytes"
	"errors"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/statistics"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// OfficialHandler serves generated documents (minutes, invitations, vote records, lists and handouts), their manual edits
// and templates, takes them from draft to issued, and sends invitations by email.
type OfficialHandler struct {
	Accounts                *account.Service
	AuditLog                *audit.Log
	Registry                *engine.Registry
	Restore                 *restorestate.State
	Admission               *admission.Controller
	KV                      kvstore.Store
	Documents               *document.Service
	Worker                  document.JobRunner
	Statistics              *statistics.Service
	Mail                    *mailqueue.Service
	Translator              *httpx.Translator
	Room, Fingerprint, Code string // for join links and handouts
	Now                     func() time.Time

	schedules *scheduleAnnouncer
	editMu    sync.Mutex // held while a generated document is edited
	copiesMu  sync.Mutex // held while a copy of an invitation is recorded
}

// generators has the generated documents that a meeting has at most once, or once for each item.
var generators = map[official.Kind]func(generator.MeetingData) (decree30.Document, error){
	official.Minutes:        generator.MeetingData.Minutes,
	official.Notice:         generator.MeetingData.ConclusionNotice,
	official.Invitation:     generator.MeetingData.Invitation,
	official.AttendanceList: generator.MeetingData.AttendanceList,
	official.OpinionRequest: generator.MeetingData.OpinionRequest,
	official.OpinionSummary: generator.MeetingData.OpinionSummary,
}

// Register initializes h and adds its routes.
func (h *OfficialHandler) Register(r *httpx.Router) {
	h.schedules = &scheduleAnnouncer{handler: h}
	h.Mail.UpdateBeforeSending(h.schedules.announceChanges, h.Registry.Signals().ScheduleChanged())
	h.registerAnswerForm(r)
	h.registerInvitations(r)
	h.registerOfficial(r)
	h.registerAttendance(r)
	h.registerDraftEdits(r)
	h.registerHandouts(r)
	h.registerVoteRecords(r)
	httpx.Handle(r, protocol.GetOfficialDraft, h.serveMeetingDraft, httpx.Route{Summary: "Generate a report", Produces: "pdf docx"})
	httpx.Handle(r, protocol.ListTemplates, h.listTemplates, httpx.Route{Summary: "List the office's templates", Role: roster.Secretary})
	httpx.Handle(r, protocol.SaveTemplate, h.saveTemplate,
		httpx.Route{Summary: "Save a template", Consumes: "docx application/msword"})
	httpx.Handle(r, protocol.GetSampleTemplate, h.serveSampleTemplate,
		httpx.Route{Summary: "Get a sample template", Produces: "docx"})
	httpx.Handle(r, protocol.DeleteTemplate, h.deleteTemplate, httpx.Route{Summary: "Delete a template"})
	httpx.Handle(r, protocol.ExportTasks, h.serveTaskList, httpx.Route{Summary: "Export the task list", Produces: "xlsx pdf docx"})
}

// loadMeetingForSecretaryOrChair returns the meeting that the URL path identifies. The caller must be a secretary or
// chair of that meeting.
func (h *OfficialHandler) loadMeetingForSecretaryOrChair(r httpx.Request) (meeting.State, error) {
	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, r.Caller, r.PathValue("meeting"))
	if p := state.People[meeting.PersonID(r.Caller.ID())]; err == nil && !p.HasRole(meeting.Secretary) && !p.HasRole(meeting.Chair) {
		err = httpx.ErrNotAllowed
	}
	return state, err
}

// requestedDraft is a generated document before manual edits, with the parameters it was requested with.
type requestedDraft struct {
	decree30.Document
	data         generator.MeetingData
	meetingState meeting.State
	ref          meeting.OfficialRef
}

// file describes the file for the edited version of the document, in which the secretary may have typed the number.
func (d requestedDraft) file(edited decree30.Document) protocol.FileNameParts {
	out := protocol.FileNameParts{Kind: string(d.ref.Type), Number: edited.Head.Number, Date: edited.Created}
	out.Part = protocol.OfficialFilePart(d.meetingState, d.ref)
	if out.Part == "" && edited.Head.Draft {
		out.Part = "dự thảo"
	}
	return out
}

// requestedRef returns the document of a kind that the request's parameters identify.
func requestedRef(r httpx.Request, kind string) meeting.OfficialRef {
	return meeting.OfficialRef{Type: official.Kind(kind), Item: meeting.ItemID(r.Query("item")), Key: r.Query("key")}
}

// buildDraft generates the meeting document, such as the minutes, that the HTTP request asks for. The caller must be a
// secretary or chair of the meeting. An added document and an adopted text are not found.
func (h *OfficialHandler) buildDraft(r httpx.Request, kind string) (requestedDraft, error) {
	out, err := h.loadDraft(r, requestedRef(r, kind))
	if err == nil && len(out.Body) == 0 {
		err = httpx.ErrNotFound
	}
	return out, err
}

// loadDraft is like buildDraft, but returns a document without a body if its text is not generated.
func (h *OfficialHandler) loadDraft(r httpx.Request, ref meeting.OfficialRef) (out requestedDraft, err error) {
	state, err := h.loadMeetingForSecretaryOrChair(r)
	if err != nil {
		return out, err
	}

	issued := ref
	if ref.Type == official.Minutes && !state.Items[ref.Item].Restricted {
		issued.Item = "" // an extract, which is not issued by itself
	}
	if !slices.Contains(state.OfficialRefs(), issued) || (ref.Item != "" && !state.MaySeeItem(r.Caller.Person.ID, ref.Item)) {
		return out, httpx.ErrNotFound
	}

	out = requestedDraft{meetingState: state, ref: ref}
	if out.data, err = h.loadMeetingData(r); err != nil {
		return out, err
	}

	out.data.Item = ref.Item
	out.data.Issuing = h.issuingOf(state, issued)
	out.data.IsForApproval = true

	if ref.Type == official.Notice { // what happens to a task after the approval does not change the notice
		approved := state.OfficialDocument(ref).Latest().Approved.At
		if out.data.Tasks, err = h.Registry.Tasks().AssignedAtMeeting(r.Context(), r.PathValue("meeting"), approved); err != nil {
			return out, err
		}
	}

	if out.Document, err = out.generate(); errors.Is(err, generator.ErrNotHeld) {
		err = httpx.NewError(http.StatusConflict, string(meeting.BadState), string(state.Phase))
	}

	return out, err
}

func (h *OfficialHandler) issuingOf(state meeting.State, ref meeting.OfficialRef) *org.Issuing {
	issuing := state.OfficialIssuing(ref, h.Registry.Roster().State(), org.DateOf(h.Now()))
	return &issuing
}

func (d requestedDraft) generate() (decree30.Document, error) {
	item, id, _ := d.ref.Vote()
	switch _, _, isAdopted := d.meetingState.AdoptedText(d.ref); {
	case isAdopted || d.ref.IsAdded():
		return d.data.OwnText(d.ref.Type), nil
	case d.ref.Type == official.VoteProtocol:
		return d.data.VoteProtocol(item, id)
	case d.ref.Type == official.Resolution:
		vote, _ := d.meetingState.Contents[item].FindVote(id)
		return d.data.Resolution(d.meetingState.Contents[item].MatterOf(vote)), nil
	}

	return generators[d.ref.Type](d.data)
}

// errMeetingCancelled refuses to generate an invitation to a meeting that will not be held.
var errMeetingCancelled = httpx.NewError(http.StatusConflict, string(meeting.BadState), "cancelled")

// serveMeetingDraft sends a generated meeting document. The formats are PDF, standard DOCX, and DOCX filled into the
// room's custom template.
func (h *OfficialHandler) serveMeetingDraft(r httpx.Request) error {
	kind, format, _ := strings.Cut(r.PathValue("kind"), ".")
	if kind == protocol.DraftInvitation && format == "pdf" {
		state, err := h.Registry.Meetings().UnfilteredState(r.Context(), r.PathValue("meeting"))
		if err != nil {
			return err
		}
		if isOrdinaryInvitee(state, r.Caller.Person.ID) {
			return h.serveInvitationToInvitee(r, state)
		}
	}

	if format != "pdf" && format != "docx" {
		kind = "" // results in ErrNotFound
	}

	requested, err := h.buildDraft(r, kind)
	if err != nil {
		return err
	}
	if requested.meetingState.IsCancelled() {
		return errMeetingCancelled
	}

	edits, _, err := h.splitEditsByVisibility(r, requested)
	if err != nil {
		return err
	}

	doc := requested.WithEdits(edits.textByPassageID())
	write := doc.PDF
	if format == "docx" {
		write = doc.DOCX
	}

	if r.URL.Query().Has("custom_template") {
		template, ok, err := templateKeyPrefix.Key(kind).Get(r.Context(), h.KV)
		if err != nil {
			return err
		}
		if !ok || format != "docx" {
			return httpx.ErrNotFound
		}
		write = func(w io.Writer) error { return decree30.Fill(w, template, doc.Fields()) }
	}

	err = h.sendLarge(r, requested.file(doc).Name(format), write)
	if errors.Is(err, decree30.ErrTemplate) {
		return httpx.NewBadRequestError("template") // the template has no field of this document
	}

	return err
}

// isOrdinaryInvitee reports whether person may read a meeting's invitation, but is neither its secretary nor a chair.
func isOrdinaryInvitee(state meeting.State, person meeting.PersonID) bool {
	who := state.OfficialViewer(person, invitationRef)
	return state.Purpose == meeting.ForMeeting && who.IsReader && !who.IsSecretary && !who.IsChair
}

// templateKeyPrefix starts the storage key of every custom DOCX template. The rest of the key is the document kind.
const templateKeyPrefix kvstore.Prefix[[]byte] = kvstore.TemplateKeyPrefix

// listTemplates lists the document kinds that have a custom template.
func (h *OfficialHandler) listTemplates(r httpx.Request) (out protocol.OfficialTemplates, err error) {
	templates, err := templateKeyPrefix.List(r.Context(), h.KV)
	if err != nil {
		return out, err
	}

	out = protocol.OfficialTemplates{Templates: []protocol.OfficialTemplate{}}
	people := h.Registry.Roster().State().People
	for _, kind := range slices.Sorted(maps.Keys(templates)) {
		template := templates[kind]
		out.Templates = append(out.Templates, protocol.OfficialTemplate{
			ReportKind:   kind,
			Name:         template.Title,
			UploadedAt:   template.At,
			UploaderName: people[roster.PersonID(template.By)].Name,
		})
	}

	return out, nil
}

// templateStorageKey returns the storage key of the custom template that the URL path identifies. The caller must be
// a room secretary.
func templateStorageKey(r httpx.Request) (kvstore.Key[[]byte], error) {
	if !r.Caller.Person.IsSecretary() {
		return "", httpx.ErrNotAllowed
	}
	kind := r.PathValue("kind")
	if !slices.Contains(protocol.TemplateKinds(), kind) && kind != protocol.DraftOpinions {
		return "", httpx.ErrNotFound
	}
	return templateKeyPrefix.Key(kind), nil
}

// saveTemplate stores or replaces the custom template of a document kind.
func (h *OfficialHandler) saveTemplate(r httpx.Request) error {
	key, err := templateStorageKey(r)
	if err != nil {
		return err
	}

	title, ok := text.CleanLine(r.Query("name"), 1, protocol.MaxTemplateNameLen)
	if !ok {
		return httpx.NewBadRequestError("name")
	}

	data, err := io.ReadAll(limitBody(r, protocol.MaxTemplate))
	if err != nil {
		return err
	}
	if data, err = h.validateTemplate(r, data); err != nil {
		return err
	}

	return key.Put(r.Context(), h.KV, data, kvstore.Metadata{Title: title, By: r.Caller.ID(), At: h.Now()})
}

// validateTemplate checks the fields of an uploaded template and returns it as DOCX.
func (h *OfficialHandler) validateTemplate(r httpx.Request, data []byte) (docx []byte, err error) {
	if isZIP := bytes.HasPrefix(data, []byte("PK")); !isZIP {
		data, err = h.Documents.ConvertToDOCX(r.Context(), data)
		var refusal *document.Refusal
		cannotConvert := []document.Code{document.CodeLibreOfficeMissing, document.CodeSandboxUnavailable}
		isFaultOfFile := errors.As(err, &refusal) && !slices.Contains(cannotConvert, refusal.Code)
		if isFaultOfFile || len(data) > protocol.MaxTemplate {
			return nil, httpx.NewBadRequestError("template")
		} else if err != nil {
			return nil, err
		}
	}

	unknown, err := decree30.UnknownFields(data, protocol.TemplateFields(r.PathValue("kind")))
	if err != nil {
		return nil, httpx.NewBadRequestError("template")
	}
	if len(unknown) > 0 {
		return nil, httpx.NewBadRequestError(protocol.UnknownTemplateFieldsPrefix + strings.Join(unknown, " "))
	}

	return data, nil
}

// serveSampleTemplate sends a template in the standard layout, for the office to adapt.
func (h *OfficialHandler) serveSampleTemplate(r httpx.Request) error {
	if _, err := templateStorageKey(r); err != nil {
		return err
	}
	kind := r.PathValue("kind")
	return sendGenerated(r, protocol.FileNameParts{Kind: kind, Part: "mẫu"}.Name("docx"), decree30.SampleTemplate(kind).DOCX)
}

// deleteTemplate removes a custom template, leaving only the standard layout.
func (h *OfficialHandler) deleteTemplate(r httpx.Request) error {
	key, err := templateStorageKey(r)
	if err != nil {
		return err
	}
	return key.Delete(r.Context(), h.KV)
}

// meetingStateFromMainStream returns the meeting state that is built from the meeting's main event stream. It fails if
// the caller may not read the meeting, or if it has another purpose.
func (h *OfficialHandler) meetingStateFromMainStream(r httpx.Request, id string) (meeting.State, error) {
	views, err := h.Registry.Meetings().View(r.Context(), r.Caller.ID(), id)
	if err != nil {
		return meeting.State{}, err
	}

	for _, v := range views {
		if v.Stream == protocol.MeetingStream(id) {
			state, err := (meeting.State{}).Restore(meeting.MeetingStream(), v.Snapshot)
			if err != nil || state.Purpose == meeting.ForMeeting {
				return state, err
			}
		}
	}

	return meeting.State{}, httpx.ErrNotFound
}

// loadMeetingData builds the input for a meeting's generated documents from the meeting's whole event log. The
// result includes data that some users may not see, so the calling code must check permissions first.
func (h *OfficialHandler) loadMeetingData(r httpx.Request) (generator.MeetingData, error) {
	events, err := h.Registry.Meetings().Events(r.Context(), r.PathValue("meeting"))
	return h.toMeetingData(record.Build(events)), err
}

// toMeetingData combines the record of a meeting with the room's settings.
func (h *OfficialHandler) toMeetingData(m record.Meeting) generator.MeetingData {
	room := h.Registry.Roster().State()
	return generator.MeetingData{
		Room:      room.Name,
		Office:    room,
		Meeting:   m,
		Zone:      workday.VietnamTimeZone,
		Translate: h.Translator.FormatVietnamese,
	}
}

var invitationRef = meeting.OfficialRef{Type: official.Invitation}

// invitationData returns the input for the invitation, which needs no event log.
func (h *OfficialHandler) invitationData(state meeting.State) generator.MeetingData {
	data := h.toMeetingData(record.BuildPlannedMeeting(state))
	data.Issuing = h.issuingOf(state, invitationRef)
	return data
}

// serveTaskList sends the tasks that the caller may browse, as PDF, DOCX or XLSX.
func (h *OfficialHandler) serveTaskList(r httpx.Request) error {
	tasks, err := h.Registry.Tasks().ListForBoard(r.Context(), r.Caller.Person.ID, parseTaskQuery(r))
	if err != nil {
		return err
	}

	state := h.Registry.Roster().State()
	list := generator.TaskList{
		Office:  h.toMeetingData(record.Meeting{}),
		All:     tasks,
		DaysOff: state.DaysOff,
		Now:     h.Now(),
	}
	if parseTaskQuery(r).ForPublicReview {
		if list.Reports, err = h.Registry.Tasks().LatestReports(r.Context(), tasks); err != nil {
			return err
		}
	}

	format := r.Query("format")
	if format != "xlsx" { // a document with a letterhead is passed on
		list.All = slices.DeleteFunc(tasks, func(t task.Task) bool { return h.Registry.Tasks().IsRestricted(r.Context(), t.Source) })
		list.RestrictedCount = len(tasks) - len(list.All)
	}

	write := list.XLSX
	switch format {
	case "xlsx":
	case "pdf":
		write = list.Document().PDF
	case "docx":
		write = list.Document().DOCX
	default:
		return httpx.NewBadRequestError("format")
	}

	return h.sendLarge(r, task.TaskReviewItemTitle+"."+format, write)
}
