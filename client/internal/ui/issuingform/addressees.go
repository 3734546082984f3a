package issuingform

import (
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

// namesOf returns how many addressees match, and the first few of their names.
func namesOf(all []protocol.Addressee, matches func(protocol.Addressee) bool) (count int, names string) {
	const maxNames = 30
	for _, a := range all {
		if !matches(a) {
			continue
		}
		if count++; count <= maxNames {
			names = i18n.Join(", ", names, a.Name)
		}
	}
	if count > maxNames {
		names += ", …"
	}
	return count, names
}

// AddresseesText describes who will get a document, and how. It is empty until the server has answered.
func AddresseesText(all []protocol.Addressee, mail bool) string {
	count, names := namesOf(all, func(protocol.Addressee) bool { return true })
	if count == 0 {
		return ""
	}
	text := i18n.T("issuing.addressees", count, names)
	if !mail {
		return text
	}
	missing, names := namesOf(all, func(a protocol.Addressee) bool { return !a.HasAddress })
	if text += "\n" + i18n.T("issuing.addressees_mailed", count-missing); missing > 0 {
		text += "\n" + i18n.T("issuing.email_missing", missing, names)
	}
	return text
}

// DeliveryText lists the e-mails of an issued document by state. It is empty if none was queued.
func DeliveryText(all []protocol.Addressee) (text string) {
	for _, s := range [][2]string{{protocol.EmailSent, "issuing.email_sent"}, {protocol.EmailWaiting, "issuing.email_waiting"},
		{protocol.EmailRefused, "issuing.email_refused"}, {"", "issuing.email_none"}} {
		if count, names := namesOf(all, func(a protocol.Addressee) bool { return a.Email == s[0] }); count > 0 && (s[0] != "" || text != "") {
			text = i18n.Join("\n", text, i18n.T(s[1], count, names))
		}
	}
	return text
}
