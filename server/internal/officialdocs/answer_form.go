package officialdocs

import (
	"context"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// CreateAnswerForm generates the PDF of the caller's answer to a consultation, unless it exists. It returns the target with
// which the caller signs that file. See [Y6].
func (s *Service) CreateAnswerForm(ctx context.Context, caller meeting.PersonID, meetingID string) (out protocol.SigningTarget, err error) {
	o, err := s.open(ctx, caller, ID{Meeting: meetingID, Ref: meeting.AnswerRef})
	if err != nil {
		return out, err
	}

	if len(o.document.Versions) == 0 {
		if err := s.storeAnswerForm(ctx, o); err != nil {
			return out, err
		}
		if o.state, err = s.Registry.Meetings().UnfilteredState(ctx, meetingID); err != nil {
			return out, err
		}
	}

	return protocol.SigningTarget{Version: 1, Hash: o.state.AnswerDocument(caller).Latest().File.Hash, Role: official.ChairSigner}, nil
}

func (s *Service) storeAnswerForm(ctx context.Context, o openedDocument) error {
	who := o.viewer.Person
	command := func(answeredAt time.Time, file official.File, anchor official.Anchor) meeting.Command {
		return meeting.AttachAnswerForm{AnsweredAt: answeredAt, Form: secretariat.AnswerForm{File: file, Anchor: anchor}}
	}

	data, err := s.MeetingData(ctx, o.Meeting)
	if err != nil {
		return err
	}

	form, answeredAt, err := data.AnswerForm(who)
	if err != nil {
		return errNotFound
	}

	// Stored files are never deleted, so do not store one for a command that will be refused.
	_, err = meeting.Decide(
		o.state,
		meeting.Actor{Person: who, IsServer: true},
		command(answeredAt, placeholderFile, official.Anchor{}),
		s.Registry.Now(),
	)
	if err != nil {
		return err
	}

	file, anchors, err := s.storePDF(ctx, who, form)
	if err != nil {
		return err
	}

	return s.Registry.ExecuteTrusted(ctx, o.Meeting, who, command(answeredAt, file, anchors.Chair))
}

// BlankAnswerForm returns the PDF on which a member answers a consultation by hand. Every participant may have it, once the request
// is sent. See [Y6].
func (s *Service) BlankAnswerForm(ctx context.Context, caller meeting.PersonID, meetingID string) (File, error) {
	o, err := s.open(ctx, caller, ID{Meeting: meetingID, Ref: meeting.AnswerRef})
	if err != nil {
		return File{}, err
	}
	if stage := o.state.ConsultationStage(); stage != meeting.StageOpen && stage != meeting.StageClosed {
		return File{}, refuse(meeting.BadState, string(stage))
	}

	data, err := s.MeetingData(ctx, meetingID)
	if err != nil {
		return File{}, err
	}

	name := protocol.FileNameParts{Kind: "Phiếu ghi ý kiến", Date: o.state.Starts}.Name("pdf")
	return File{Name: name, Write: data.BlankAnswerForm}, nil
}
