package api

import (
	"time"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

func (h *OfficialHandler) registerAnswerForm(r *httpx.Router) {
	httpx.Handle(r, protocol.CreateAnswerForm, h.createAnswerForm,
		httpx.Route{Summary: "Generate the form of one's written opinion for signing"})
}

// createAnswerForm generates the PDF of the caller's answer to a consultation, unless it exists. It returns the
// protocol.SigningTarget with which the caller signs that file.
func (h *OfficialHandler) createAnswerForm(r httpx.Request) (out protocol.SigningTarget, err error) {
	id := r.PathValue("meeting")
	who := r.Caller.Person.ID

	o, err := h.findOfficial(r.Context(), r.Caller, id, meeting.AnswerRef)
	if err != nil {
		return out, err
	}

	if len(o.document.Versions) == 0 {
		if err := h.storeAnswerForm(r, o); err != nil {
			return out, err
		}
		if o.state, err = h.Registry.Meetings().UnfilteredState(r.Context(), id); err != nil {
			return out, err
		}
	}

	return protocol.SigningTarget{Version: 1, Hash: o.state.AnswerDocument(who).Latest().File.Hash, Role: official.ChairSigner}, nil
}

func (h *OfficialHandler) storeAnswerForm(r httpx.Request, o officialRequest) error {
	who := o.viewer.Person
	command := func(answeredAt time.Time, file official.File, anchor official.Anchor) meeting.Command {
		return meeting.AttachAnswerForm{AnsweredAt: answeredAt, Form: secretariat.AnswerForm{File: file, Anchor: anchor}}
	}

	data, err := h.loadMeetingData(r)
	if err != nil {
		return err
	}

	form, answeredAt, err := data.AnswerForm(who)
	if err != nil {
		return httpx.ErrNotFound
	}

	// Stored files are never deleted, so do not store one for a command that will be refused.
	_, err = meeting.Decide(
		o.state,
		meeting.Actor{Person: who, IsServer: true},
		command(answeredAt, placeholderFile, official.Anchor{}),
		h.Registry.Now(),
	)
	if err != nil {
		return err
	}

	file, anchors, err := h.storeOfficialPDF(r, form)
	if err != nil {
		return err
	}

	return h.Registry.ExecuteTrusted(r.Context(), o.meetingID, who, command(answeredAt, file, anchors.Chair))
}
