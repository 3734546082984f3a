package display

import (
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// ErasureState returns the text and the kind of the chip for an erasure.
func ErasureState(e protocol.Erasure) (string, widget.ChipKind) {
	switch {
	case e.State == protocol.ErasureWaiting:
		return i18n.T("erase.waiting"), widget.ChipWaiting
	case e.State == protocol.ErasureRestored:
		return i18n.T("erase.restored"), widget.ChipNeutral
	case e.UploadAllowed:
		return i18n.T("erase.upload_allowed"), widget.ChipAccent
	case e.State == protocol.ErasureErasing:
		return i18n.T("erase.running"), widget.ChipNeutral
	}

	return i18n.T("erase.done"), widget.ChipNeutral
}

// ConfirmNewUpload returns the question before an erased file may be uploaded again.
func ConfirmNewUpload(name string) widget.Confirmation {
	return widget.Confirmation{
		Title:    i18n.T("erase.allow_ask", name),
		HelpText: i18n.T("erase.allow_help"),
		YesLabel: i18n.T("erase.allow"),
	}
}
