package issuingform

import (
	"slices"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// namesOf returns how many addressees match, and the first few of their names.
func namesOf(all []protocol.Addressee, matches func(protocol.Addressee) bool) (count int, names string) {
	const maxNames = 30
	for _, a := range all {
		if !matches(a) {
			continue
		}
		count++
		if count <= maxNames {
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
	text += "\n" + i18n.T("issuing.addressees_mailed", count-missing)
	if missing > 0 {
		text += "\n" + i18n.T("issuing.email_missing", missing, names)
	}

	return text
}

// UnreachedText names the units, groups and bodies among the recipients that have no account on a day. It is empty if there are none.
func UnreachedText(room roster.State, value org.Issuing, day org.Date) string {
	isThere := func(id roster.PersonID) bool { return !room.StandingOn(id, day).HasLeft }
	var names string
	for _, r := range value.Recipients {
		if !r.Participants && r.Person == "" && !slices.ContainsFunc(room.AccountsOf(r, day), isThere) {
			names = i18n.Join("; ", names, recipientName(room, r))
		}
	}

	if names == "" {
		return ""
	}

	return i18n.T("issuing.unreached", names)
}

// DeliveryText lists the e-mails of an issued document by state. It is empty if none was queued.
func DeliveryText(all []protocol.Addressee) (text string) {
	add := func(key string, matches func(protocol.Addressee) bool) {
		if count, names := namesOf(all, matches); count > 0 {
			text = i18n.Join("\n", text, i18n.T(key, count, names))
		}
	}

	add("issuing.email_sent", func(a protocol.Addressee) bool { return a.Email == protocol.EmailSent })
	add("issuing.email_waiting", func(a protocol.Addressee) bool { return a.Email == protocol.EmailWaiting })
	add("issuing.email_refused", func(a protocol.Addressee) bool { return a.Email == protocol.EmailRefused })

	if text != "" {
		add("issuing.email_none", func(a protocol.Addressee) bool { return a.Email == "" && a.HasAddress })
		add("issuing.email_missing", func(a protocol.Addressee) bool { return a.Email == "" && !a.HasAddress })
	}

	return text
}
