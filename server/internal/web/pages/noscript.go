package pages

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// This file serves a document reader for browsers that cannot run the client, or are still downloading it. It shows the
// agenda and document pages using only links and forms. Package engine checks access, as for every other client.

// startHeader marks the requests of the client's start page, which shows these pages during the download. Its value is
// "poll" if the user has done nothing since the last request.
const startHeader = "X-Phonghop-Start"

// idleLimitHeader gives the start page the idle lock's time in seconds, or 0, so that it also locks without a network.
const idleLimitHeader = "X-Phonghop-Idle-Limit"

func isStart(r *http.Request) bool { return r.Header.Get(startHeader) != "" }

// refuseIfWipeIsDue responds with 409 to a start request of a device that must wipe its data, and reports whether it did. A
// new sign-in would replace the cookie, and the client would never receive the wipe instruction.
func (h *Handler) refuseIfWipeIsDue(w http.ResponseWriter, r *http.Request) bool {
	if !isStart(r) {
		return false
	}

	var revoked *account.SessionRevokedError
	_, err := h.Auth.Authenticate(r)
	if errors.As(err, &revoked) {
		w.WriteHeader(http.StatusConflict)
	}

	return revoked != nil
}

// signedInPageFunc renders a page for a signed-in user. If it returns an error, the error page is shown.
type signedInPageFunc func(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error

// requireSignInForPage wraps a page handler that needs a session. Other visitors get the sign-in page.
func (h *Handler) requireSignInForPage(handle signedInPageFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
		caller, err := h.Auth.AuthenticatePage(r, r.Pattern != presentedPageRoute && r.Header.Get(startHeader) != "poll")
		switch {
		case err != nil && h.IsSignInRequired(r, err):
			h.showSignIn(w, r)
			return
		case err == nil:
			if isStart(r) {
				h.Registry.LoadingBrowsers().RecordLoading(caller.Person.ID)
				w.Header().Set(idleLimitHeader, strconv.Itoa(int(h.Auth.PageIdleLimit(caller).Seconds())))
			}
			err = handle(w, r, caller)
		}

		if err != nil {
			h.showErrorPage(w, r, err)
		}
	}
}

type errorPageData struct {
	commonPageData
	Message string
}

func (h *Handler) showErrorPage(w http.ResponseWriter, r *http.Request, err error) {
	p := h.ToClientError(r, err)
	h.renderPage(w, r, p.Status, errorPage, errorPageData{
		commonPageData: h.commonPageDataFor(r),
		Message:        h.Translator.RefusalText(r.Header.Get("Accept-Language"), p.Code),
	})
}

type meetingsPageData struct {
	commonPageData
	Person        roster.Person
	Meetings      []meetingRow
	CheckIn       checkInPrompt
	PINResets     []string // notices that an administrator has reset the person's PIN
	PINResetsJSON string
}

type meetingRow struct {
	ID, Title, StartTime string
	CancellationReason   string
	Running              bool
}

func (h *Handler) showNoScriptMeetingList(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	data := meetingsPageData{commonPageData: h.commonPageDataFor(r), Person: caller.Person}
	resets, err := h.Accounts.PINResets(r.Context(), caller.Person.ID)
	if err != nil {
		return err
	}

	encoded, _ := json.Marshal(resets) // cannot fail for this type
	data.PINResetsJSON = string(encoded)
	for _, reset := range resets {
		at := reset.At.In(workday.VietnamTimeZone)
		fill := strings.NewReplacer("{0}", reset.Name, "{1}", datefmt.Time(at), "{2}", datefmt.Date(at))
		data.PINResets = append(data.PINResets, fill.Replace(data.T("signin.reset_by")))
	}

	for _, m := range h.Registry.Catalog().Meetings(caller.ID()) {
		row := meetingRow{
			ID:                 m.ID,
			Title:              m.Title,
			CancellationReason: m.Cancelled,
			Running:            m.IsInSession(),
		}
		if !m.Starts.IsZero() {
			row.StartTime = datefmt.TimeAndDate(m.Starts.In(workday.VietnamTimeZone))
		}
		data.Meetings = append(data.Meetings, row)
	}

	data.CheckIn = h.promptForList(r, caller, slices.DeleteFunc(slices.Clone(data.Meetings), func(m meetingRow) bool { return !m.Running }))
	h.renderPage(w, r, http.StatusOK, meetingsPage, data)
	return nil
}

// promptForList returns the prompt of the only running meeting. With several, it has no check-in button, because the user
// attends only one of them, and it names the meeting of an open vote.
func (h *Handler) promptForList(r *http.Request, caller httpx.Caller, running []meetingRow) checkInPrompt {
	for _, m := range running {
		state, _ := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, m.ID) // without it there is no prompt
		prompt := h.checkInPromptFor(m.ID, state, caller.Person.ID)
		if len(running) == 1 {
			return prompt
		}
		if prompt.Vote != "" {
			return checkInPrompt{Vote: prompt.Vote + " (" + m.Title + ")", BlocksVote: prompt.BlocksVote}
		}
	}

	return checkInPrompt{}
}

type agendaPageData struct {
	commonPageData
	ID, Meeting string
	Person      roster.PersonID
	Presenting  bool
	CheckIn     checkInPrompt
	Items       []agendaRow
}

type agendaRow struct {
	ID, Number, Title string
	Hidden            bool // the user may not see its content
	Documents         []documentRow
}

type documentRow struct {
	Hash, Title string
	Pages       int
}

func (h *Handler) showNoScriptAgenda(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	id := r.PathValue("meeting")
	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, id)
	if err != nil {
		return err
	}

	data := agendaPageData{
		commonPageData: h.commonPageDataFor(r),
		ID:             id,
		Person:         caller.Person.ID,
		Meeting:        state.Title,
		Presenting:     state.Current != "",
	}

	data.CheckIn = h.checkInPromptFor(id, state, caller.Person.ID)
	for _, i := range state.Agenda {
		content, known := state.Contents[i]
		item := agendaRow{ID: string(i), Number: state.ItemNumber(i), Title: state.ItemDetails(i).Title, Hidden: !known}
		for _, d := range content.Documents {
			v := d.LatestVersion()
			if v.Hash != "" && h.Gate.Allows(protocol.FileRef{Meeting: id, Item: i, Hash: v.Hash}, meeting.FormEntry) {
				item.Documents = append(item.Documents, documentRow{Hash: v.Hash, Title: d.Title, Pages: v.Pages})
			}
		}
		data.Items = append(data.Items, item)
	}

	h.renderPage(w, r, http.StatusOK, agendaPage, data)
	return nil
}

type documentPageData struct {
	commonPageData
	Person               roster.PersonID
	ID, Item, Hash       string
	Document             meeting.Document
	Version, Page, Pages int
	Rules                meeting.Handling // of the file, anywhere in the room
	Refusal              string           // why the page may not be shown, or ""
	Presenting           bool             // an item is running
	Following            bool             // the page follows the presenter
	CheckIn              checkInPrompt
}

func (h *Handler) newDocumentPageData(r *http.Request, caller httpx.Caller, state meeting.State, item meeting.ItemID) documentPageData {
	id := r.PathValue("meeting")
	return documentPageData{
		commonPageData: h.commonPageDataFor(r),
		Person:         caller.Person.ID,
		ID:             id,
		Item:           string(item),
		Presenting:     state.Current != "",
		CheckIn:        h.checkInPromptFor(id, state, caller.Person.ID),
	}
}

// showPage fills in a page, and records that the caller has opened its document. If the file was erased or its rules forbid
// that, it fills in the reason, because a browser that already has the image would not ask for it again.
func (h *Handler) showPage(r *http.Request, data *documentPageData, d meeting.Document, v meeting.Version, page int) {
	data.Document = d
	data.Hash = v.Hash
	data.Version = v.Number
	data.Page = max(1, min(page, v.Pages))
	data.Pages = v.Pages

	file, err := h.Gate.Open(r.Context(), gate.Request{ // the request for the image is the delivery
		FileRef: protocol.FileRef{Meeting: data.ID, Item: meeting.ItemID(data.Item), Hash: v.Hash},
		To:      gate.Recipient{Person: roster.Person{ID: data.Person}},
		Form:    meeting.FormPages,
	})

	data.Rules = file.Rules
	if errors.Is(err, &document.Refusal{Code: document.CodeErased}) {
		data.Refusal = h.Translator.TextsFor(r.Header.Get("Accept-Language"))["erase.chip"]
		return
	} else if err != nil {
		refusal := &meeting.Refusal{}
		errors.As(err, &refusal) // any other error gets the general text
		data.Refusal = h.Translator.RefusalText(r.Header.Get("Accept-Language"), string(refusal.Code))
		return
	}

	h.Audit.RecordOpened(r, audittrail.File{Meeting: data.ID, Item: data.Item, Hash: v.Hash})
}

// ClientAddress returns the address of the same page in the client.
func (d documentPageData) ClientAddress() string {
	if d.Page == 0 {
		return "/meeting/" + d.ID
	}
	return fmt.Sprintf("/meeting/%s/item/%s/document/%s/version/%d/page/%d", d.ID, d.Item, d.Document.ID, d.Version, d.Page)
}

// Previous returns the previous page number, or 0 if there is none.
func (d documentPageData) Previous() int { return d.Page - 1 }

// Next returns the next page number, or 0 if there is none.
func (d documentPageData) Next() int {
	if d.Page >= d.Pages {
		return 0
	}
	return d.Page + 1
}

// ImageURL returns the URL of the page image. The template appends the width. These pages store nothing, so they
// meet the rules of a confidential document. The URL changes with the marks on the page, because a browser reuses an
// image that is still on the screen.
func (d documentPageData) ImageURL() string {
	marks := ""
	if d.Rules.IsConfidential() {
		marks = fmt.Sprintf("&marks=%t-%s", d.Rules.Watermark, d.Rules.Grade)
	}
	return "/v1/meetings/" + d.ID + "/items/" + d.Item + "/documents/" + d.Hash + "/pages/" + strconv.Itoa(d.Page) +
		"?render_version=" + strconv.Itoa(document.RendererVersion) + marks + "&" + protocol.HandlingParam + "=1&width="
}

func (h *Handler) showNoScriptDocument(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	id := r.PathValue("meeting")
	item := meeting.ItemID(r.PathValue("item"))
	hash := r.PathValue("hash")

	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, id)
	if err != nil {
		return err
	}

	for _, d := range state.Contents[item].Documents {
		for _, v := range d.Versions {
			if v.Hash != hash || hash == "" {
				continue
			}
			page, _ := strconv.Atoi(r.URL.Query().Get("page")) // anything else is the first page
			data := h.newDocumentPageData(r, caller, state, item)
			h.showPage(r, &data, d, v, page)
			h.renderPage(w, r, http.StatusOK, documentPage, data)
			return nil
		}
	}

	return httpx.ErrNotFound
}

const presentedPageRoute = "GET /read/{meeting}/now"

// presentedPageRefreshSeconds is how often the page that follows the presenter reloads.
const presentedPageRefreshSeconds = 4

// showNoScriptPresentedPage shows the presented page and reloads periodically.
func (h *Handler) showNoScriptPresentedPage(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	id := r.PathValue("meeting")
	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, id)
	if err != nil {
		return err
	}

	data := h.newDocumentPageData(r, caller, state, state.Current)
	data.Following = true
	data.Refresh = presentedPageRefreshSeconds

	content := state.Contents[state.Current]
	if d, ok := content.Document(content.Shown.Document); ok && content.Shown.Page > 0 {
		if v, ok := d.Version(content.Shown.Version); ok {
			h.showPage(r, &data, d, v, content.Shown.Page)
		}
	}

	h.renderPage(w, r, http.StatusOK, documentPage, data)
	return nil
}
