package api

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/faircopy"
	"phonghop/server/internal/officialdocs/pades"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// storeOfficialFile makes and stores the file that the chair is asked to approve. It refuses an unfinished text.
func (h *OfficialHandler) storeOfficialFile(r httpx.Request, t officialText) (file official.File, anchors official.Anchors, err error) {
	defer func() {
		if refusal, ok := errors.AsType[*faircopy.Refusal](err); ok {
			err = httpx.NewError(http.StatusUnprocessableEntity, refusal.Code, refusal.Excerpt)
		}
	}()

	if t.source.Hash != "" {
		return h.storeFairCopy(r.Context(), t, t.source.Hash)
	}
	if t, err = h.withStatistics(r, t); err != nil {
		return file, anchors, err
	}
	if err := faircopy.CheckFinished(t.Document); err != nil {
		return file, anchors, err
	}
	if !t.history.Settings.UseTemplate {
		return h.storeOfficialPDF(r, t.Document)
	}

	filled, err := h.storeFilledTemplate(r.Context(), t)
	if err != nil {
		return file, anchors, err
	}

	return h.storeFairCopy(r.Context(), t, filled)
}

// withStatistics fills in the body of a statistics report. It returns other texts unchanged.
func (h *OfficialHandler) withStatistics(r httpx.Request, t officialText) (officialText, error) {
	period := t.history.Settings.Statistics
	if period == (org.Period{}) {
		return t, nil
	}

	figures, err := h.buildStatistics(r, protocol.StatisticsQuery{Period: period, Body: t.data.Meeting.Body}, t.data)
	if err == nil {
		t.Document = t.data.ForApproval(figures.Document(), t.history)
	}

	return t, err
}

// storeFilledTemplate returns the hash of the PDF that the office's template gives for a generated text.
func (h *OfficialHandler) storeFilledTemplate(ctx context.Context, t officialText) (string, error) {
	template, ok, err := templateKeyPrefix.Key(string(t.history.Kind)).Get(ctx, h.KV)
	if err != nil {
		return "", err
	}

	var docx bytes.Buffer
	if !ok || decree30.Fill(&docx, template, t.Fields()) != nil {
		return "", httpx.NewBadRequestError("template")
	}

	stored, err := h.Documents.Upload(ctx, "official.docx", &docx)
	return stored.Hash, err
}

// readOwnText analyses a stored file. It refuses a confidential one, because a copy would have no handling rules.
func (h *OfficialHandler) readOwnText(ctx context.Context, t officialText, hash string) (*faircopy.Text, error) {
	if h.Registry.Confidential().IsConfidential(hash) {
		return nil, &meeting.Refusal{Code: meeting.ConfidentialElsewhere, What: "document"}
	}

	stored, err := h.Documents.Document(ctx, hash)
	if err != nil {
		return nil, err
	}

	pages := make([]faircopy.Page, stored.Info.PageCount())
	for n := range pages {
		pages[n].Size = stored.Info.PageSizes[n]
		if pages[n].Text, err = h.Documents.Text(ctx, hash, n+1); err != nil {
			return nil, err
		}
	}

	form := faircopy.Form{
		Letterhead: t.data.Office.Org.Units[t.data.Issuing.Issuer].Letterhead,
		Left:       t.Left,
		Right:      t.Right,
		IsAdopted:  t.adopted.Hash != "",
	}
	if t.history.Kind.IsNumbered() {
		form.Symbol = t.data.Issuing.Symbol
	}
	if t.source.Hash != "" { // a template prints it with the subject
		form.Note = t.data.ReplacementNote(t.history)
	}

	return faircopy.Read(pages, form), nil
}

// storeFairCopy stores a file that begins with the bytes of a stored one, and is ready to be signed.
func (h *OfficialHandler) storeFairCopy(
	ctx context.Context,
	t officialText,
	hash string,
) (file official.File, anchors official.Anchors, err error) {
	own, err := h.readOwnText(ctx, t, hash)
	if err != nil {
		return file, anchors, err
	}

	if t.adopted.Hash != "" && t.adopted.Hash != hash {
		adopted, err := h.readOwnText(ctx, t, t.adopted.Hash)
		if err != nil {
			return file, anchors, err
		}
		if err := own.CheckSameWords(adopted); err != nil {
			return file, anchors, err
		}
	}

	overlays, anchors, err := own.Complete(t.history.Settings.Fills)
	if err != nil {
		return file, anchors, err
	}

	file, err = h.storeWithOverlays(ctx, hash, overlays)
	return file, anchors, err
}

func (h *OfficialHandler) storeWithOverlays(ctx context.Context, hash string, overlays []pades.Overlay) (file official.File, err error) {
	source, err := h.Documents.Document(ctx, hash)
	if err != nil {
		return file, err
	}
	if len(source.Info.Signatures) > 0 || source.SizeBytes > protocol.MaxOwnText { // an overlay would break a signature
		return file, &faircopy.Refusal{Code: protocol.CodeTextUnusable}
	}

	content, err := h.readFile(ctx, hash)
	if err != nil {
		return file, err
	}

	content, err = h.Worker.RunJob(ctx, signing.OverlayJob, content, overlays)
	if err != nil {
		return file, err
	}

	stored, err := h.Documents.Upload(ctx, "official.pdf", bytes.NewReader(content))
	return official.File{Hash: stored.Hash, Pages: stored.Info.PageCount(), Bytes: stored.SizeBytes}, err
}

// addDraftFacts adds the data that is needed to finish a text. An unreadable file has no blanks; submitting it reports the error.
func (h *OfficialHandler) addDraftFacts(r httpx.Request, o officialRequest, status *protocol.OfficialStatus) error {
	kinds, err := templateKeyPrefix.IDs(r.Context(), h.KV)
	status.HasTemplate = slices.ContainsFunc(kinds, func(kind string) bool { return strings.HasPrefix(kind, string(o.ref.Type)) })
	if err != nil {
		return err
	}

	if o.ref == (meeting.OfficialRef{Type: official.Notice}) {
		if status.OmittedAssignees, err = h.omittedAssignees(r.Context(), o); err != nil {
			return err
		}
	}
	if status.SkippedItems, err = h.skippedItems(r, o); err != nil {
		return err
	}

	_, _, isAdopted := o.state.AdoptedText(o.ref)
	if !isAdopted && o.document.Settings.Source.Hash == "" {
		return nil
	}

	if t, err := h.buildOfficialText(r, o); err == nil {
		if own, err := h.readOwnText(r.Context(), t, t.source.Hash); err == nil {
			source, err := h.Documents.Document(r.Context(), t.source.Hash)
			status.Blanks = own.Blanks()
			status.Source = describeUpload(source.Hash, source.SizeBytes, source.Info)
			return err
		}
	}

	return nil
}

// skippedItems returns the value of protocol.OfficialStatus.SkippedItems.
func (h *OfficialHandler) skippedItems(r httpx.Request, o officialRequest) (numbers []string, err error) {
	wasBrief := func(id meeting.ItemID) bool {
		item := o.state.Items[id]
		return item.State == meeting.Done && item.TimeSpent < meeting.TimeToCorrectWrongAgendaItem
	}
	if o.ref.Type != official.Minutes ||
		o.document.Settings.Source.Hash != "" ||
		!slices.ContainsFunc(o.state.ItemsConcludedIn(o.ref), wasBrief) {
		return nil, nil
	}

	draft, err := h.loadDraft(r, o.ref)
	if err != nil {
		return nil, err
	}

	for _, id := range o.state.ItemsConcludedIn(o.ref) {
		if item, _ := draft.data.Meeting.Item(id); wasBrief(id) && item.Outcome == record.NotOpened && !o.state.IsBareHeading(id) {
			numbers = append(numbers, item.Number)
		}
	}

	return numbers, nil
}

// omittedAssignees returns the value of protocol.OfficialStatus.OmittedAssignees for a meeting's main notice.
func (h *OfficialHandler) omittedAssignees(ctx context.Context, o officialRequest) (names []string, err error) {
	tasks, err := h.Registry.Tasks().AssignedAtMeeting(ctx, o.meetingID, time.Time{})
	draft := meeting.OfficialVersion{Ref: o.ref, Version: official.Version{Issuing: *h.issuingOf(o.state, o.ref)}}
	addressees := o.state.OfficialAddressees(draft, h.Registry.Roster().State(), h.Now())
	for _, t := range tasks {
		for _, p := range append([]task.Party{t.Assignee}, t.Helpers...) {
			receives := p.Person == draft.Issuing.Signer ||
				slices.ContainsFunc(addressees, func(a roster.Person) bool { return a.ID == p.Person })
			if !receives && !o.state.Items[t.Source.Item].Restricted && !slices.Contains(names, p.Name) {
				names = append(names, p.Name)
			}
		}
	}

	return names, err
}
