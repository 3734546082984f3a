package signing

import (
	"bytes"
	"encoding/json"
	"errors"

	"phonghop/server/internal/document"
	"phonghop/server/internal/document/pades"
	"phonghop/server/internal/document/signature"
	"phonghop/shared/protocol"
)

// The jobs that parse PDF files for this package.
var (
	// PrepareJob runs pades.Prepare with a pades.Field. If the image or the file cannot be used, it refuses with
	// protocol.CodeSignatureImage or document.CodeBroken.
	PrepareJob = document.Job{Name: "prepare signature", Do: prepare}
	// VerifyJob runs signature.VerifyAdded with the size of the earlier file, and returns the added signatures as JSON. It
	// refuses with protocol.CodeSignatureMissing, CodeSignedFileDiffers or CodeSignatureInvalid.
	VerifyJob = document.Job{Name: "verify added signatures", Do: verifyAdded}
	// OverlayJob runs pades.AddOverlays. It refuses with protocol.CodeTextUnusable.
	OverlayJob = document.Job{Name: "add overlays", Do: addOverlays}
)

func addOverlays(file, args []byte) ([]byte, error) {
	var overlays []pades.Overlay
	if err := json.Unmarshal(args, &overlays); err != nil {
		return nil, err
	}
	out, err := pades.AddOverlays(file, overlays)
	if err != nil {
		return nil, document.Refuse(protocol.CodeTextUnusable, "%v", document.FirstLine(err))
	}
	return out, nil
}

func prepare(file, args []byte) ([]byte, error) {
	var field pades.Field
	if err := json.Unmarshal(args, &field); err != nil {
		return nil, err
	}
	prepared, err := pades.Prepare(file, field)
	switch {
	case errors.Is(err, pades.ErrBadImage):
		return nil, refuse(protocol.CodeSignatureImage)
	case err != nil:
		return nil, document.Refuse(document.CodeBroken, "%v", document.FirstLine(err))
	}
	return prepared, nil
}

func verifyAdded(file, args []byte) ([]byte, error) {
	var knownBytes int64
	if err := json.Unmarshal(args, &knownBytes); err != nil {
		return nil, err
	}
	added, err := signature.VerifyAdded(bytes.NewReader(file), knownBytes, int64(len(file)))
	switch {
	case errors.Is(err, signature.ErrNoneAdded):
		return nil, refuse(protocol.CodeSignatureMissing)
	case errors.Is(err, signature.ErrContentChanged):
		return nil, refuse(protocol.CodeSignedFileDiffers)
	case err != nil:
		return nil, document.Refuse(protocol.CodeSignatureInvalid, "%v", document.FirstLine(err))
	}
	for i := range added {
		added[i].CleanNames()
	}
	return json.Marshal(added)
}
