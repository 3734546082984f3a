package display

import (
	"fyne.io/fyne/v2"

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

var textByOrigin = map[protocol.FileOrigin]string{
	protocol.OriginUpload:   "erase.origin_upload",
	protocol.OriginTurned:   "erase.origin_turned",
	protocol.OriginFairCopy: "erase.origin_fair_copy",
	protocol.OriginSigned:   "erase.origin_signed",
}

// RelatedFiles lists the other files from the same upload: those that an erasure includes, and a warning with those that it does not.
func RelatedFiles(files []protocol.RelatedFile) (objects []fyne.CanvasObject) {
	var erased, kept string
	for _, f := range files {
		line := "• " + i18n.Join(": ", i18n.T(textByOrigin[f.Origin]), f.Name)
		if f.IsKept {
			kept = i18n.Join("\n", kept, line)
		} else {
			erased = i18n.Join("\n", erased, line)
		}
	}

	if erased != "" {
		objects = append(objects, widget.NewText(i18n.Join("\n", i18n.T("erase.related"), erased), widget.StyleBody))
	}
	if kept != "" {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.Join("\n", i18n.T("erase.related_kept"), kept), "", nil))
	}

	return objects
}

// ConfirmNewUpload returns the question before an erased file may be uploaded again.
func ConfirmNewUpload(name string) widget.Confirmation {
	return widget.Confirmation{
		Title:    i18n.T("erase.allow_ask", name),
		HelpText: i18n.T("erase.allow_help"),
		YesLabel: i18n.T("erase.allow"),
	}
}
