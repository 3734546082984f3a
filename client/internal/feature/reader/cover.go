package reader

import (
	"context"
	"image"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// HasCover reports whether a file's first page may be shown outside the reader. It may not if the file is confidential,
// erased, or not among the user's documents. It does not block.
func (svc *Service) HasCover(meetingID string, item meeting.ItemID, hash string) bool {
	view := svc.device.SessionView()
	return hasVersion(view.Meetings[meetingID], item, hash) && view.FileStatesIn(meetingID)(item, hash).Allows(meeting.FormExact)
}

// Cover returns a file's first page, at most 800 pixels wide. This does not count as opening the document. A large
// PDF is rendered only if no image is available, because opening it would delay the reader.
func (svc *Service) Cover(ctx context.Context, meetingID string, item meeting.ItemID, hash string) (*image.RGBA, error) {
	login := svc.device.CurrentLogin()
	ref := session.DocumentRef{Meeting: meetingID, Item: item, Hash: hash}
	if login == nil || !svc.HasCover(meetingID, item, hash) {
		return nil, device.NewError(protocol.CodeNotFound)
	}

	if login.Session.DevicePDFs.ShouldRenderCover(ctx, ref) {
		if info, err := login.Session.Documents.DocumentInfo(ctx, ref); err == nil {
			if img, err := svc.newDocument(login, ref, info).renderImage(ctx, 1, protocol.WidthSmall); err == nil {
				return img, nil
			}
		}
	}

	data, err := login.Session.Documents.CoverImage(ctx, ref)
	if err != nil {
		if info, ok := login.Session.Documents.CachedDocumentInfo(ref); ok && ctx.Err() == nil {
			return svc.newDocument(login, ref, info).renderImage(ctx, 1, protocol.WidthSmall)
		}
		return nil, err
	}

	img, err := decodeImage(data)
	if err != nil {
		return nil, err
	}

	return shrinkToWidth(img, protocol.WidthSmall), nil
}
