package api

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"strconv"

	"phonghop/server/internal/notify/distribution"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// officialRequest is the official document that a request identifies.
type officialRequest struct {
	meetingID string
	ref       meeting.OfficialRef
	document  official.Document
	viewer    official.Viewer
	state     meeting.State // with all streams, so it must not be sent to the caller
}

func (h *OfficialHandler) registerOfficial(r *httpx.Router) {
	httpx.Handle(r, protocol.GetOfficialStatus, h.serveOfficialStatus, httpx.Route{Summary: "Get the state of an official document"})
	httpx.Handle(r, protocol.GetDraftPage, h.serveDraftPage, httpx.Route{Summary: "Render a page of a draft"})
	httpx.Handle(r, protocol.ConfigureDocument, officialStep(h, meeting.Secretary, h.configureOfficial),
		httpx.Route{Summary: "Add a document, or choose its text, issuer, signer and recipients"})
	httpx.Handle(r, protocol.SubmitForApproval, officialStep(h, meeting.Secretary, h.submitOfficial),
		httpx.Route{Summary: "Submit a document to the chair"})
	httpx.Handle(r, protocol.ApproveDocument, officialStep(h, meeting.Chair, h.approveOfficial),
		httpx.Route{Summary: "Approve a document"})
	httpx.Handle(r, protocol.NumberDocument, officialStep(h, meeting.Secretary, h.numberOfficial),
		httpx.Route{Summary: "Number a document"})
	httpx.Handle(r, protocol.AttachScan, officialStep(h, meeting.Secretary, h.attachOfficialScan),
		httpx.Route{Summary: "Attach the scan of the signed paper"})
	httpx.Handle(r, protocol.IssueDocument, officialStep(h, meeting.Secretary, h.issueOfficial),
		httpx.Route{Summary: "Issue a document"})
	httpx.Handle(r, protocol.TimestampDocument, officialStep(h, meeting.Secretary, h.timestampOfficial),
		httpx.Route{Summary: "Add a timestamp to an issued document"})
	httpx.Handle(r, protocol.GetNumberRegister, h.serveNumberRegister, httpx.Route{Summary: "Read the register of document numbers"})
}

// loadOfficial returns the document that the URL identifies, or ErrNotFound if the caller neither sees its stream, nor signs or
// receives it.
func (h *OfficialHandler) loadOfficial(r httpx.Request) (officialRequest, error) {
	ref := requestedRef(r, r.PathValue("kind"))
	return h.findOfficial(r.Context(), r.Caller, r.PathValue("meeting"), ref)
}

func (h *OfficialHandler) findOfficial(
	ctx context.Context,
	caller httpx.Caller,
	meetingID string,
	ref meeting.OfficialRef,
) (officialRequest, error) {
	state, err := h.Registry.Meetings().UnfilteredState(ctx, meetingID)
	if err != nil {
		return officialRequest{}, err
	}

	who := caller.Person.ID
	if ref == meeting.AnswerRef && state.Purpose == meeting.ForOpinions && state.MaySeeMeeting(who) {
		return officialRequest{
			meetingID: meetingID,
			ref:       ref,
			document:  state.AnswerDocument(who),
			viewer:    official.Viewer{Person: who},
			state:     state,
		}, nil
	}

	viewer := state.OfficialViewer(who, ref)
	canExist := !state.Purpose.IsShelf() && (ref.IsAdded() || slices.Contains(state.OfficialRefs(), ref))
	hasAccess := state.MaySeeMeeting(who) || viewer.Person != ""
	isItemHidden := ref.Item != "" && !state.MaySeeItem(who, ref.Item)
	if !hasAccess || !canExist || isItemHidden {
		return officialRequest{}, httpx.ErrNotFound
	}

	return officialRequest{
		meetingID: meetingID,
		ref:       ref,
		document:  state.OfficialDocument(ref),
		viewer:    viewer,
		state:     state,
	}, nil
}

// serveOfficialStatus returns a protocol.OfficialStatus. Every step responds with it.
func (h *OfficialHandler) serveOfficialStatus(r httpx.Request) (out protocol.OfficialStatus, err error) {
	o, err := h.loadOfficial(r)
	if err != nil {
		return out, err
	}

	now := h.Registry.Now()
	latest := o.document.Latest()

	out = protocol.OfficialStatus{
		Document: o.document,
		Step:     o.state.NextOfficialStep(r.Caller.Person.ID, o.ref, now),
		Remarks:  o.state.OfficialRemarks(r.Caller.Person.ID, o.ref),
		Mail:     o.viewer.IsSecretary && h.canMail(o),
	}
	if !o.state.MaySeeMeeting(r.Caller.Person.ID) {
		out.Document = o.document.ReadableBy(o.viewer)
	}

	if o.viewer.IsSecretary && latest.IsFrozen() {
		out.Addressees, err = h.distribution().Addressees(
			r.Context(),
			o.meetingID,
			o.state,
			meeting.OfficialVersion{Ref: o.ref, Version: latest},
		)
	} else if o.viewer.IsSecretary {
		err = h.addDraftFacts(r, o, &out)
	}

	if err != nil {
		return out, err
	}
	if o.viewer.IsSecretary && o.ref.Type.IsNumbered() {
		h.addSerials(r, o, now, &out)
	}

	if (o.viewer.IsSecretary || o.viewer.IsChair) && latest.TextDigest != "" {
		current, err := h.buildOfficialText(r, o)
		if err != nil {
			return out, err
		}
		out.Outdated = current.digest != latest.TextDigest
		if !out.Outdated {
			out.ChangedFigures = current.changedFigures
		}
	}

	return out, nil
}

// officialStep returns the handler of a step whose request body is a T. If the caller has the role, the handler calls
// do and responds with the document's status.
func officialStep[T any](
	h *OfficialHandler,
	role meeting.Role,
	do func(httpx.Request, officialRequest, T) error,
) func(httpx.Request) (protocol.OfficialStatus, error) {
	return func(r httpx.Request) (out protocol.OfficialStatus, err error) {
		o, err := h.loadOfficial(r)
		if err != nil {
			return out, err
		}
		if !o.state.People[r.Caller.Person.ID].HasRole(role) {
			return out, httpx.ErrNotAllowed // before any work is done; the meeting checks it again
		}

		body, err := httpx.ReadJSON[T](r)
		if err != nil {
			return out, err
		}
		if err := do(r, o, body); err != nil {
			return out, err
		}

		return h.serveOfficialStatus(r)
	}
}

func (h *OfficialHandler) configureOfficial(r httpx.Request, o officialRequest, body protocol.ConfigureOfficial) (err error) {
	source := &body.Settings.Source
	old := o.document.Settings.Source
	switch source.Hash {
	case "":
		*source = official.File{}
	case old.Hash:
		*source = old
	default:
		if *source, err = h.uploadedFile(r, source.Hash); err != nil {
			return err
		}
	}

	return h.Registry.ExecuteTrusted(r.Context(), o.meetingID, r.Caller.Person.ID,
		meeting.ConfigureOfficial{OfficialRef: o.ref, Version: body.Version, Settings: body.Settings})
}

// submitOfficial renders the current text, stores the file and sends it to the chair.
func (h *OfficialHandler) submitOfficial(r httpx.Request, o officialRequest, body protocol.SubmitOfficial) error {
	text, err := h.buildOfficialText(r, o)
	if err != nil {
		return err
	}
	if text.hasUnreviewedEdits {
		return httpx.NewError(http.StatusConflict, protocol.CodeUnreviewedEdits, "text")
	}

	latest := o.document.Latest()
	cmd := meeting.SubmitOfficial{
		OfficialRef: o.ref,
		Version:     body.Version,
		File:        latest.File,
		Anchors:     latest.Anchors,
		TextDigest:  text.digest,
		Issuing:     *text.data.Issuing,
		Source:      text.source,
		Signers:     text.signers(),
		Until:       body.CommentsUntil,
	}
	if text.digest != latest.TextDigest || latest.State == official.Draft { // after a return, a template or statistics may have changed
		// Stored files are never deleted, so do not store one for a command that will be refused.
		trial := cmd
		trial.File = official.File{Hash: text.digest, Pages: 1, Bytes: 1}
		actor := meeting.Actor{Person: r.Caller.Person.ID, IsServer: true, Roster: text.data.Office}
		if _, err := meeting.Decide(o.state, actor, trial, h.Registry.Now()); err != nil {
			return err
		}
		if cmd.File, cmd.Anchors, err = h.storeOfficialFile(r, text); err != nil {
			return err
		}
	}

	return h.Registry.ExecuteTrusted(r.Context(), o.meetingID, r.Caller.Person.ID, cmd)
}

// approveOfficial freezes the file that the chair has read, unless the text or the facts have changed since.
func (h *OfficialHandler) approveOfficial(r httpx.Request, o officialRequest, body protocol.OfficialFile) error {
	h.editMu.Lock()
	defer h.editMu.Unlock()

	return h.Registry.ExecuteTrustedIfUnchanged(r.Context(), o.meetingID, r.Caller.Person.ID, func() (meeting.Command, error) {
		text, err := h.buildOfficialText(r, o)
		return meeting.ApproveOfficial{
			OfficialRef: o.ref,
			Version:     body.Version,
			Hash:        body.Hash,
			TextDigest:  text.digest,
			Concluded:   text.concludedItems(),
		}, err
	})
}

func (h *OfficialHandler) numberOfficial(r httpx.Request, o officialRequest, body protocol.NumberOfficial) error {
	version, _ := o.document.Version(body.Version)
	if body.LastSerial.Year != 0 && o.viewer.IsSecretary && version.State == official.Approved {
		if err := h.saveLastSerial(r, version.Issuing.Issuer, o.ref.Type, body.LastSerial); err != nil {
			return err
		}
	}
	return h.Registry.Register().NumberOfficial(r.Context(), o.meetingID, r.Caller.Person.ID,
		meeting.NumberOfficial{OfficialRef: o.ref, Version: body.Version, Number: official.Number{Serial: body.Serial, Date: body.Date}})
}

// uploadedFile returns a file that the caller has uploaded. Knowing the hash of a file is not enough, because using it in a
// document makes it readable.
func (h *OfficialHandler) uploadedFile(r httpx.Request, hash string) (official.File, error) {
	uploaded, err := h.Documents.UploadedBy(r.Context(), hash, r.Caller.ID())
	if err != nil {
		return official.File{}, err
	}
	if !uploaded {
		return official.File{}, httpx.NewError(http.StatusNotFound, protocol.CodeNotFound, "hash")
	}
	return h.storedFile(r.Context(), hash)
}

func (h *OfficialHandler) attachOfficialScan(r httpx.Request, o officialRequest, body protocol.OfficialFile) error {
	file, err := h.uploadedFile(r, body.Hash)
	if err != nil {
		return err
	}

	return h.Registry.ExecuteTrusted(r.Context(), o.meetingID, r.Caller.Person.ID, meeting.AttachOfficialScan{
		OfficialRef: o.ref,
		Version:     body.Version,
		File:        file,
	})
}

// appendSignedRevision appends a signed file to a version. The file must be in h.Documents, and the calling code must
// have verified that it begins with the bytes of cmd.PreviousHash and has cmd.Signatures. The command's reference and
// file are filled in here. See meeting.SignOfficial for the refusals.
func (h *OfficialHandler) appendSignedRevision(ctx context.Context, o officialRequest, hash string, cmd meeting.SignOfficial) (err error) {
	if cmd.File, err = h.storedFile(ctx, hash); err != nil {
		return err
	}
	cmd.OfficialRef = o.ref
	return h.Registry.ExecuteTrusted(ctx, o.meetingID, o.viewer.Person, cmd)
}

func (h *OfficialHandler) storedFile(ctx context.Context, hash string) (official.File, error) {
	record, err := h.Documents.Document(ctx, hash)
	return official.File{Hash: hash, Pages: record.Info.PageCount(), Bytes: record.SizeBytes}, err
}

func (h *OfficialHandler) distribution() distribution.Service {
	return distribution.Service{Registry: h.Registry, Documents: h.Documents, Mail: h.Mail}
}

// canMail is false for the invitation to a meeting that is over, which may still be issued for the archive.
func (h *OfficialHandler) canMail(o officialRequest) bool {
	return h.Mail.Enabled() && (o.ref.Type != official.Invitation || o.state.Phase != meeting.Closed)
}

// issueOfficial checks the text again, because notes, conclusions and settings can change after the approval.
func (h *OfficialHandler) issueOfficial(r httpx.Request, o officialRequest, body protocol.IssueOfficial) error {
	err := h.Registry.ExecuteTrustedIfUnchanged(r.Context(), o.meetingID, r.Caller.Person.ID, func() (meeting.Command, error) {
		cmd := meeting.IssueOfficial{
			OfficialRef: o.ref,
			Version:     body.Version,
			Hash:        body.Hash,
			Mail:        h.canMail(o) && !body.NoMail,
		}
		if body.AcceptOutdated {
			return cmd, nil
		}

		text, err := h.buildOfficialText(r, o)
		cmd.TextDigest = text.digest
		return cmd, err
	})
	if err != nil {
		return err
	}

	if o.ref.Type == official.Invitation && !body.AcceptOutdated {
		if err := errors.Join(h.recordIssuedInvitation(r), h.mailIssuedInvitation(r)); err != nil { // the document is issued in any case
			slog.Error("cannot record or mail an issued invitation", "meeting", o.meetingID, "err", err)
		}
	}

	h.distribution().QueueIssued(r.Context())
	h.keepValidationData(r, o, body.Version)
	return nil
}

// serveNumberRegister lists the document numbers of a year to those who prepare meetings.
func (h *OfficialHandler) serveNumberRegister(r httpx.Request) (out protocol.NumberRegister, err error) {
	if !h.Registry.Catalog().MayPrepareMeetings(r.Caller.ID()) {
		return out, httpx.ErrNotAllowed
	}

	year := h.Registry.Now().In(workday.VietnamTimeZone).Year()
	kind := official.Kind(r.Query("kind"))
	if param := r.Query("year"); param == protocol.AllYears {
		year = 0
	} else if param != "" {
		var err error
		if year, err = strconv.Atoi(param); err != nil {
			return out, httpx.NewBadRequestError("year")
		}
	}

	takesPart := map[string]bool{}
	seesDrafts := map[string]bool{}
	for _, m := range h.Registry.Catalog().List(r.Caller.ID(), meeting.ForMeeting, meeting.ForOpinions) {
		takesPart[m.ID] = true
		seesDrafts[m.ID] = slices.Contains(m.Roles, string(meeting.Secretary)) || slices.Contains(m.Roles, string(meeting.Chair))
	}

	out = protocol.NumberRegister{Year: year, Entries: []protocol.RegisterEntry{}}
	for _, e := range h.Registry.Register().NumberRegister(year) {
		if e.Serial == 0 && !seesDrafts[e.Meeting] {
			continue
		}

		if !takesPart[e.Meeting] {
			e.Meeting = ""
			e.Title = ""
			e.Item = ""
			e.Key = ""
			e.Version = 0
		}

		if !seesDrafts[e.Meeting] {
			e.Subject = ""
		}

		e.IssuerName = h.Registry.Roster().State().Org.Units[e.Issuer].Name
		if kind == "" || kind.Series() == e.Kind.Series() {
			out.Entries = append(out.Entries, e)
		}
	}

	return out, nil
}
