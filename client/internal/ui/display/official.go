package display

import (
	"strings"

	"phonghop/client/internal/feature/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
)

// OfficialName returns the kind of a document, and what distinguishes it from others of that kind.
func OfficialName(r officialdocs.Row) string {
	kind := i18n.T("reports.kind." + string(r.Ref.Type))
	switch {
	case strings.HasPrefix(strings.ToLower(r.Subject), strings.ToLower(kind)):
		return r.Subject
	case r.Subject != "":
		return kind + ": " + r.Subject
	case r.ItemTitle != "":
		return i18n.T("reports.apart", kind, r.ItemNumber, r.ItemTitle)
	case r.Ref.Item != "":
		return i18n.T("issuing.of_restricted_item", kind)
	}
	return kind
}
