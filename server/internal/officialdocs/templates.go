package officialdocs

import (
	"bytes"
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// templateKeyPrefix starts the storage key of every custom DOCX template. The rest of the key is the document kind.
const templateKeyPrefix kvstore.Prefix[[]byte] = kvstore.TemplateKeyPrefix

// Templates lists the document kinds that have a custom template. Like the other methods for templates, it is for the room's
// secretaries. See [H32].
func (s *Service) Templates(ctx context.Context, caller meeting.PersonID) (out protocol.OfficialTemplates, err error) {
	if !s.isRoomSecretary(caller) {
		return out, errNotAllowed
	}

	templates, err := templateKeyPrefix.List(ctx, s.KV)
	if err != nil {
		return out, err
	}

	out = protocol.OfficialTemplates{Templates: []protocol.OfficialTemplate{}}
	people := s.Registry.Roster().State().People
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

// templateStorageKey returns the storage key of a kind's custom template. The caller must be a room secretary.
func (s *Service) templateStorageKey(caller meeting.PersonID, kind string) (kvstore.Key[[]byte], error) {
	if !s.isRoomSecretary(caller) {
		return "", errNotAllowed
	}
	if !slices.Contains(protocol.TemplateKinds(), kind) && kind != protocol.DraftOpinions {
		return "", errNotFound
	}
	return templateKeyPrefix.Key(kind), nil
}

// SaveTemplate stores or replaces the custom template of a document kind. It reads file, a DOCX or DOC of at most
// protocol.MaxTemplate bytes, only after the other checks.
func (s *Service) SaveTemplate(ctx context.Context, caller meeting.PersonID, kind, name string, file io.Reader) error {
	key, err := s.templateStorageKey(caller, kind)
	if err != nil {
		return err
	}

	title, ok := text.CleanLine(name, 1, protocol.MaxTemplateNameLen)
	if !ok {
		return invalid("name")
	}

	data, err := io.ReadAll(file)
	if err != nil {
		return err
	}
	if data, err = s.validateTemplate(ctx, kind, data); err != nil {
		return err
	}

	return key.Put(ctx, s.KV, data, kvstore.Metadata{Title: title, By: string(caller), At: s.Now()})
}

// validateTemplate checks the fields of an uploaded template and returns it as DOCX.
func (s *Service) validateTemplate(ctx context.Context, kind string, data []byte) (docx []byte, err error) {
	if isZIP := bytes.HasPrefix(data, []byte("PK")); !isZIP {
		data, err = s.Documents.ConvertToDOCX(ctx, data)
		var refusal *document.Refusal
		cannotConvert := []document.Code{document.CodeLibreOfficeMissing, document.CodeSandboxUnavailable}
		isFaultOfFile := errors.As(err, &refusal) && !slices.Contains(cannotConvert, refusal.Code)
		if isFaultOfFile || len(data) > protocol.MaxTemplate {
			return nil, invalid("template")
		} else if err != nil {
			return nil, err
		}
	}

	unknown, err := decree30.UnknownFields(data, protocol.TemplateFields(kind))
	if err != nil {
		return nil, invalid("template")
	}
	if len(unknown) > 0 {
		return nil, invalid(protocol.UnknownTemplateFieldsPrefix + strings.Join(unknown, " "))
	}

	return data, nil
}

// SampleTemplate returns a template in the standard layout, for the office to adapt.
func (s *Service) SampleTemplate(caller meeting.PersonID, kind string) (File, error) {
	if _, err := s.templateStorageKey(caller, kind); err != nil {
		return File{}, err
	}
	return File{Name: protocol.FileNameParts{Kind: kind, Part: "mẫu"}.Name("docx"), Write: decree30.SampleTemplate(kind).DOCX}, nil
}

// DeleteTemplate removes a custom template, leaving only the standard layout.
func (s *Service) DeleteTemplate(ctx context.Context, caller meeting.PersonID, kind string) error {
	key, err := s.templateStorageKey(caller, kind)
	if err != nil {
		return err
	}
	return key.Delete(ctx, s.KV)
}
