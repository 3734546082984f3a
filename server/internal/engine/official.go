package engine

import (
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/workday"
)

// officialSummary is a numbered, an issued or the newest version in a meeting's summary.
type officialSummary struct {
	meeting.OfficialRef
	Version    int             `json:"version"`
	State      official.State  `json:"state"`
	Number     official.Number `json:"number,omitzero"`
	Issuer     org.UnitID      `json:"issuer"`
	IssuerName string          `json:"issuer_name,omitempty"`
	Symbol     string          `json:"symbol,omitempty"`
	// Subject is empty for a document about a restricted item.
	Subject string `json:"subject,omitempty"`
	// MailedAt is official.Version.AnnouncedAt, if the version is sent by e-mail.
	MailedAt    time.Time `json:"mailed_at,omitzero"`
	ScanChanges int       `json:"scan_changes,omitempty"`
}

func officialSummaries(s meeting.State) (out []officialSummary) {
	for _, ref := range s.RecordedOfficialRefs() {
		for _, v := range s.OfficialDocument(ref).Versions {
			entry := officialSummary{
				OfficialRef: ref,
				Version:     v.Version,
				State:       v.State,
				Number:      v.Number,
				Issuer:      v.Issuing.Issuer,
				IssuerName:  v.IssuerName,
				Symbol:      v.Issuing.Symbol,
				ScanChanges: len(v.ScanChanges),
			}
			if s.RestrictedItemOf(ref) == "" {
				entry.Subject = s.OfficialSubject(ref, v)
			}
			if v.Mail {
				entry.MailedAt = v.AnnouncedAt()
			}

			if v.Number.Serial == 0 && v.WasIssued() {
				entry.Number.Date = v.Issued.At.In(workday.VietnamTimeZone).Format(time.DateOnly)
			}
			if v.Number.Serial > 0 || v.WasIssued() || v.Version == s.OfficialDocument(ref).Latest().Version {
				out = append(out, entry)
			}
		}
	}

	return out
}

// officialTimesByPerson returns the value of protocol.MeetingSummary.OfficialAt for each person who has one.
func officialTimesByPerson(s meeting.State) map[string]time.Time {
	out := map[string]time.Time{}
	for _, ref := range s.RecordedOfficialRefs() {
		for _, v := range s.OfficialDocument(ref).Versions {
			at := laterTime(v.Submitted.At, laterTime(v.Approved.At, v.AnnouncedAt()))
			for who := range s.People {
				if at.After(out[string(who)]) && s.OfficialViewer(who, ref).MayRead(v) {
					out[string(who)] = at
				}
			}
		}
	}

	return out
}
