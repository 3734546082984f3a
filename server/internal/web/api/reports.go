package api

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"phonghop/assets/lists"
	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/record"
	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/document"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// ReportHandler serves generated documents (minutes, invitations, vote records, lists and handouts), their manual edits
// and templates, takes them from draft to issued, and sends invitations by email.
type ReportHandler struct {
	Registry                *engine.Registry
	KV                      kvstore.Store
	Documents               *document.Service
	Mail                    *mailqueue.Service
	Translator              *httpx.Translator
	Room, Fingerprint, Code string // for join links and handouts
	Now                     func() time.Time

	renderSemaphore chan struct{} // one large document is rendered at a time
	schedules       *scheduleAnnouncer
	editMu          sync.Mutex // held while a generated document is edited
	copiesMu        sync.Mutex // held while a copy of an invitation is recorded
}

// reportKinds lists the generated documents of a meeting, with their file names.
var reportKinds = map[string]struct {
	fileName string
	build    func(report.MeetingData) (decree30.Document, error)
}{
	protocol.ReportMinutes:     {"Biên bản", report.MeetingData.Minutes},
	protocol.ReportConclusions: {"Thông báo kết luận", report.MeetingData.ConclusionNotice},
	protocol.ReportResolution:  {"Dự thảo nghị quyết", report.MeetingData.Resolution},
	protocol.ReportInvitation:  {"Giấy mời", report.MeetingData.Invitation},
	protocol.ReportAttendance:  {"Danh sách điểm danh", report.MeetingData.AttendanceList},
	protocol.ReportOpinions:    {"Báo cáo tổng hợp ý kiến", report.MeetingData.OpinionSummary},
}

// loadMeetingForSecretaryOrChair returns the meeting that the URL path identifies. The caller must be a secretary or
// chair of that meeting.
func (h *ReportHandler) loadMeetingForSecretaryOrChair(r *http.Request, caller httpx.Caller) (meeting.State, error) {
	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, r.PathValue("meeting"))
	if p := state.People[meeting.PersonID(caller.ID())]; err == nil && !p.HasRole(meeting.Secretary) && !p.HasRole(meeting.Chair) {
		err = httpx.ErrNotAllowed
	}
	return state, err
}

// requestedReport is a generated document before manual edits, with the parameters it was requested with.
type requestedReport struct {
	decree30.Document
	data           report.MeetingData
	meetingState   meeting.State
	kind, fileName string // document kind and file name
	item           meeting.ItemID
}

// file describes the file for the edited version of the document, in which the secretary may have typed the number.
func (d requestedReport) file(edited decree30.Document) protocol.ReportFile {
	out := protocol.ReportFile{Kind: d.kind, Number: edited.Head.Number, Date: edited.Created}
	if d.item != "" {
		out.Part = "nội dung " + d.meetingState.ItemNumber(d.item)
	} else if edited.Head.Draft {
		out.Part = "dự thảo"
	}
	return out
}

// buildReport generates the meeting document, such as the minutes, that the HTTP request asks for. The caller must be a
// secretary or chair of the meeting.
func (h *ReportHandler) buildReport(r *http.Request, caller httpx.Caller, kind string) (requestedReport, error) {
	state, err := h.loadMeetingForSecretaryOrChair(r, caller)
	if err != nil {
		return requestedReport{}, err
	}
	generator, known := reportKinds[kind]
	known = known && slices.Contains(state.OfficialRefs(), meeting.OfficialRef{Type: official.Kind(kind)})
	out := requestedReport{meetingState: state, kind: kind, fileName: generator.fileName, item: meeting.ItemID(r.URL.Query().Get("item"))}
	if !known || out.item != "" && (kind != protocol.ReportMinutes || !state.MaySeeItem(meeting.PersonID(caller.ID()), out.item)) {
		return out, httpx.ErrNotFound
	}
	data, err := h.loadMeetingReportData(r)
	if err != nil {
		return out, err
	}
	data.Item = out.item
	out.data = data
	out.Document, err = generator.build(data)
	if errors.Is(err, report.ErrNotHeld) {
		err = httpx.NewError(http.StatusConflict, string(meeting.BadState), string(state.Phase))
	}
	return out, err
}

// acquireRenderSlot waits until no other large document is being generated. Call release when finished.
func (h *ReportHandler) acquireRenderSlot(r *http.Request) (release func(), err error) {
	return h.waitForRenderSlot(r.Context())
}

func (h *ReportHandler) waitForRenderSlot(ctx context.Context) (release func(), err error) {
	select {
	case h.renderSemaphore <- struct{}{}:
		return func() { <-h.renderSemaphore }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// errMeetingCancelled refuses to generate an invitation to a meeting that will not be held.
var errMeetingCancelled = httpx.NewError(http.StatusConflict, string(meeting.BadState), "cancelled")

// serveMeetingReport sends a generated meeting document. The formats are PDF, standard DOCX, and DOCX filled into the
// room's custom template.
func (h *ReportHandler) serveMeetingReport(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	kind, format, _ := strings.Cut(r.PathValue("paper"), ".")
	if kind == protocol.ReportInvitation && format == "pdf" {
		state, err := h.Registry.UnfilteredState(r.Context(), r.PathValue("meeting"))
		if err != nil {
			return 0, nil, err
		}
		if isOrdinaryInvitee(state, caller.Person.ID) {
			return 0, nil, h.serveInvitationToInvitee(w, r, state)
		}
	}
	if format != "pdf" && format != "docx" {
		kind = "" // results in ErrNotFound
	}
	requested, err := h.buildReport(r, caller, kind)
	if err != nil {
		return 0, nil, err
	}
	if requested.meetingState.IsCancelled() {
		return 0, nil, errMeetingCancelled
	}
	edits, _, err := h.splitEditsByVisibility(r, requested)
	if err != nil {
		return 0, nil, err
	}
	doc := requested.WithEdits(edits.textByPassageID())
	write, contentType := doc.PDF, "application/pdf"
	if format == "docx" {
		write, contentType = doc.DOCX, decree30.ContentType
	}
	if r.URL.Query().Has("own") {
		template, ok, err := h.KV.Open(r.Context(), templateKeyPrefix+kind)
		if err != nil {
			return 0, nil, err
		}
		if !ok || format != "docx" {
			return 0, nil, httpx.ErrNotFound
		}
		write = func(w io.Writer) error { return decree30.Fill(w, template.Data, doc.Fields()) }
	}
	release, err := h.acquireRenderSlot(r)
	if err != nil {
		return 0, nil, err
	}
	defer release()
	var out bytes.Buffer
	if err := write(&out); errors.Is(err, decree30.ErrTemplate) {
		return 0, nil, httpx.NewBadRequestError("form") // the template has no field of this document
	} else if err != nil {
		return 0, nil, err
	}
	sendDownload(w, contentType, requested.file(doc).Name(format), out.Bytes())
	return 0, nil, nil
}

// isOrdinaryInvitee reports whether person may read a meeting's invitation, but is neither its secretary nor a chair.
func isOrdinaryInvitee(state meeting.State, person meeting.PersonID) bool {
	who := state.OfficialViewer(person, meeting.OfficialRef{Type: official.Invitation})
	return state.Purpose == meeting.ForMeeting && who.IsReader && !who.IsSecretary && !who.IsChair
}

// templateKeyPrefix starts the storage key of every custom DOCX template. The rest of the key is the document kind.
const templateKeyPrefix = kvstore.TemplateKeyPrefix

// listTemplates lists the document kinds that have a custom template.
func (h *ReportHandler) listTemplates(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if _, err := h.loadMeetingForSecretaryOrChair(r, caller); err != nil {
		return 0, nil, err
	}
	templates, err := h.KV.List(r.Context(), templateKeyPrefix)
	if err != nil {
		return 0, nil, err
	}
	out, people := protocol.ReportTemplates{Templates: []protocol.ReportTemplate{}}, h.Registry.Roster().State().People
	for _, f := range templates {
		out.Templates = append(out.Templates, protocol.ReportTemplate{ReportKind: strings.TrimPrefix(f.Name, templateKeyPrefix), Name: f.Title, UploadedAt: f.At, UploaderName: people[roster.PersonID(f.By)].Name})
	}
	return http.StatusOK, out, nil
}

// templateStorageKey returns the storage key of the custom template that the URL path identifies. The caller must be
// a room secretary.
func templateStorageKey(r *http.Request, caller httpx.Caller) (string, error) {
	if !caller.Person.IsSecretary() {
		return "", httpx.ErrNotAllowed
	}
	kind := r.PathValue("paper")
	if _, known := reportKinds[kind]; !known {
		return "", httpx.ErrNotFound
	}
	return templateKeyPrefix + kind, nil
}

// saveTemplate stores or replaces the custom template of a document kind.
func (h *ReportHandler) saveTemplate(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	name, err := templateStorageKey(r, caller)
	if err != nil {
		return 0, nil, err
	}
	title, ok := text.CleanLine(r.URL.Query().Get("name"), 1, protocol.MaxTemplateNameLen)
	if !ok {
		return 0, nil, httpx.NewBadRequestError("name")
	}
	data, err := io.ReadAll(http.MaxBytesReader(w, io.NopCloser(&idleTimeoutReader{body: r.Body, controller: http.NewResponseController(w)}), protocol.MaxTemplate))
	if err != nil {
		return 0, nil, err
	}
	if data, err = h.validateTemplate(r, data); err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, h.KV.Put(r.Context(), kvstore.File{Name: name, Title: title, By: caller.ID(), At: h.Now(), Data: data})
}

// validateTemplate checks the fields of an uploaded template and returns it as DOCX.
func (h *ReportHandler) validateTemplate(r *http.Request, data []byte) (docx []byte, err error) {
	if isZIP := bytes.HasPrefix(data, []byte("PK")); !isZIP {
		data, err = h.Documents.ConvertToDOCX(r.Context(), data)
		var refusal *document.Refusal
		if errors.As(err, &refusal) && refusal.Code != document.CodeLibreOfficeMissing || len(data) > protocol.MaxTemplate {
			return nil, httpx.NewBadRequestError("form")
		} else if err != nil {
			return nil, err
		}
	}
	unknown, err := decree30.UnknownFields(data, protocol.TemplateFields(r.PathValue("paper")))
	if err != nil {
		return nil, httpx.NewBadRequestError("form")
	}
	if len(unknown) > 0 {
		return nil, httpx.NewBadRequestError(protocol.UnknownTemplateFieldsPrefix + strings.Join(unknown, " "))
	}
	return data, nil
}

// serveSampleTemplate sends a template in the standard layout, for the office to adapt.
func (h *ReportHandler) serveSampleTemplate(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if _, err := templateStorageKey(r, caller); err != nil {
		return 0, nil, err
	}
	var out bytes.Buffer
	kind := r.PathValue("paper")
	if err := decree30.SampleTemplate(kind).DOCX(&out); err != nil {
		return 0, nil, err
	}
	sendDownload(w, decree30.ContentType, protocol.ReportFile{Kind: kind, Part: "mẫu"}.Name("docx"), out.Bytes())
	return 0, nil, nil
}

// deleteTemplate removes a custom template, leaving only the standard layout.
func (h *ReportHandler) deleteTemplate(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	name, err := templateStorageKey(r, caller)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, h.KV.Delete(r.Context(), name)
}

// meetingStateFromMainStream returns the meeting state that is built from the meeting's main event stream. It fails if
// the caller may not read the meeting, or if it has another purpose.
func (h *ReportHandler) meetingStateFromMainStream(r *http.Request, caller httpx.Caller, id string) (meeting.State, error) {
	views, err := h.Registry.View(r.Context(), caller.ID(), id)
	if err != nil {
		return meeting.State{}, err
	}
	for _, v := range views {
		if v.Stream == protocol.MeetingStream(id) {
			if state, err := (meeting.State{}).Restore(meeting.MeetingStream(), v.Snapshot); err != nil || state.Purpose == meeting.ForMeeting {
				return state, err
			}
		}
	}
	return meeting.State{}, httpx.ErrNotFound
}

// sendDownload sends data as an attachment that must not be cached.
func sendDownload(w http.ResponseWriter, contentType, name string, data []byte) {
	h := w.Header()
	h.Set("Content-Type", contentType)
	h.Set("Content-Length", strconv.Itoa(len(data)))
	h.Set("Content-Disposition", "attachment; filename*=UTF-8''"+url.PathEscape(name))
	h.Set("Cache-Control", "no-store")
	_, _ = w.Write(data) //nolint:gosec // the content type is explicit and nosniff is set
}

// loadMeetingReportData builds the input for a meeting's generated documents from the meeting's whole event log. The
// result includes data that some users may not see, so the calling code must check permissions first.
func (h *ReportHandler) loadMeetingReportData(r *http.Request) (report.MeetingData, error) {
	events, err := h.Registry.Events(r.Context(), r.PathValue("meeting"))
	return h.toMeetingReportData(record.Build(events)), err
}

// toMeetingReportData combines the record of a meeting with the room's settings.
func (h *ReportHandler) toMeetingReportData(m record.Meeting) report.MeetingData {
	room := h.Registry.Roster().State()
	recipients, customized := room.AutocompleteLists[roster.ListOfRecipients]
	if !customized {
		recipients = lists.Recipients()
	}
	return report.MeetingData{Room: room.Name, Issuers: room.AutocompleteLists[roster.ListOfIssuers], Recipients: recipients, Meeting: m,
		BodyName: room.Org.Bodies[m.Consultation.Body].Name, Zone: workday.VietnamTimeZone, Translate: h.Translator.FormatVietnamese}
}

// serveTaskList sends the tasks that the caller may browse, as PDF, DOCX or XLSX.
func (h *ReportHandler) serveTaskList(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	tasks, err := h.Registry.Tasks().ListForBoard(r.Context(), caller.Person.ID, parseTaskQuery(r))
	if err != nil {
		return 0, nil, err
	}
	state := h.Registry.Roster().State()
	list := report.TaskList{Room: state.Name, All: tasks, DaysOff: state.DaysOff, Now: h.Now()}
	if parseTaskQuery(r).ForPublicReview {
		if list.Reports, err = h.Registry.Tasks().LatestReports(r.Context(), tasks); err != nil {
			return 0, nil, err
		}
	}
	format := r.URL.Query().Get("form")
	write, contentType := list.XLSX, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
	switch format {
	case "xlsx":
	case "pdf":
		write, contentType = list.Document().PDF, "application/pdf"
	case "docx":
		write, contentType = list.Document().DOCX, decree30.ContentType
	default:
		return 0, nil, httpx.NewBadRequestError("form")
	}
	release, err := h.acquireRenderSlot(r)
	if err != nil {
		return 0, nil, err
	}
	defer release()
	var out bytes.Buffer
	if err := write(&out); err != nil {
		return 0, nil, err
	}
	sendDownload(w, contentType, task.TaskReviewItemTitle+"."+format, out.Bytes())
	return 0, nil, nil
}
