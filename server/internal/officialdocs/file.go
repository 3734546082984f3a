package officialdocs

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/faircopy"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// storeFile makes and stores the file that the chair is asked to approve. It refuses an unfinished text.
func (s *Service) storeFile(ctx context.Context, t officialText) (file official.File, anchors official.Anchors, err error) {
	defer func() { err = asMeetingRefusal(err) }()

	if t.source.Hash != "" {
		return s.storeFairCopy(ctx, t, t.source.Hash)
	}
	if t, err = s.withStatistics(ctx, t); err != nil {
		return file, anchors, err
	}
	if err := faircopy.CheckFinished(t.Document); err != nil {
		return file, anchors, err
	}
	if !t.history.Settings.UseTemplate {
		return s.storePDF(ctx, t.caller, t.Document)
	}

	filled, err := s.storeFilledTemplate(ctx, t)
	if err != nil {
		return file, anchors, err
	}

	return s.storeFairCopy(ctx, t, filled)
}

func asMeetingRefusal(err error) error {
	if refusal, ok := errors.AsType[*faircopy.Refusal](err); ok {
		return refuse(meeting.Code(refusal.Code), refusal.Excerpt)
	}
	return err
}

// storeFilledTemplate returns the hash of the PDF that the office's template gives for a generated text.
func (s *Service) storeFilledTemplate(ctx context.Context, t officialText) (string, error) {
	template, ok, err := templateKeyPrefix.Key(string(t.history.Kind)).Get(ctx, s.KV)
	if err != nil {
		return "", err
	}

	var docx bytes.Buffer
	if !ok || decree30.Fill(&docx, template, t.Fields()) != nil {
		return "", invalid("template")
	}

	stored, err := s.Documents.Upload(ctx, "official.docx", &docx)
	return stored.Hash, err
}

// addDraftFacts adds the data that is needed to finish a text. An unreadable file has no blanks; submitting it reports the error.
func (s *Service) addDraftFacts(ctx context.Context, o openedDocument, status *protocol.OfficialStatus) error {
	kinds, err := templateKeyPrefix.IDs(ctx, s.KV)
	status.HasTemplate = slices.ContainsFunc(kinds, func(kind string) bool { return strings.HasPrefix(kind, string(o.Ref.Type)) })
	if err != nil {
		return err
	}

	if o.Ref == (meeting.OfficialRef{Type: official.Notice}) {
		if status.OmittedAssignees, err = s.omittedAssignees(ctx, o); err != nil {
			return err
		}
	}

	_, _, isAdopted := o.state.AdoptedText(o.Ref)
	if !isAdopted && o.document.Settings.Source.Hash == "" {
		return nil
	}

	if t, err := s.buildText(ctx, o); err == nil {
		if own, err := s.readOwnText(ctx, t, t.source.Hash); err == nil {
			status.Blanks = own.Blanks()
			status.Source = own.record.Describe()
		}
	}

	return nil
}

// omittedAssignees returns the value of protocol.OfficialStatus.OmittedAssignees for a meeting's main notice.
func (s *Service) omittedAssignees(ctx context.Context, o openedDocument) (names []string, err error) {
	tasks, err := s.Registry.Tasks().AssignedAtMeeting(ctx, o.Meeting)
	draft := meeting.OfficialVersion{Ref: o.Ref, Version: official.Version{Issuing: *s.issuingOf(o.state, o.Ref)}}
	err = cmp.Or(err, s.addTaskRecipients(ctx, o.ID, o.state, &draft.Issuing))
	addressees := o.state.OfficialAddressees(draft, s.Registry.Roster().State(), s.Now())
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

func (s *Service) readFile(ctx context.Context, hash string) ([]byte, error) {
	file, err := s.Gate.OpenOrdinary(ctx, hash)
	if err != nil {
		return nil, err
	}
	return readAll(ctx, file)
}

func readAll(ctx context.Context, file gate.File) ([]byte, error) {
	f, err := file.Open(ctx)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(f)
}
