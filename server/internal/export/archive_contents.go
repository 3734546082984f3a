package export

import (
	"context"
	"slices"
	"strings"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/shared/domain/official"
	"phonghop/shared/letterhead"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// ArchiveContents lists the incoming documents of a meeting's archive package with their letterhead fields, and what the
// package would lack. It writes nothing, and needs no Dossier and no Warn.
func (j *Job) ArchiveContents(ctx context.Context) (out protocol.ArchiveContents, err error) {
	s, err := j.authorizeMeeting(ctx)
	if err != nil {
		return out, err
	}

	data, err := j.Record(ctx)
	if err != nil {
		return out, err
	}

	j.Warn = func(code, what string) {
		w := protocol.ExportWarning{Code: code, What: what}
		if len(out.Warnings) < protocol.MaxDossierDocuments && !slices.Contains(out.Warnings, w) {
			out.Warnings = append(out.Warnings, w)
		}
	}

	entries, err := j.listArchive(s, data)
	if err != nil {
		return out, err
	}

	for n, e := range entries {
		if err := j.Progress(float64(n) / float64(len(entries))); err != nil {
			return out, err
		}

		switch {
		case e.issued.IsSignedDigitally():
			err = j.checkSignatureSupport(ctx, e)
		case e.isIncoming && len(out.Documents) < protocol.MaxDossierDocuments &&
			!slices.ContainsFunc(out.Documents, func(d protocol.DossierDocument) bool { return d.Hash == e.hash }):
			err = j.propose(ctx, e, &out)
		}

		if isFaultOfFile(err) {
			j.Warn(protocol.WarningFileOmitted, e.Subject)
		} else if err != nil {
			return out, err
		}

		err = nil
	}

	return out, nil
}

// propose adds a document with the facts of its letterhead.
func (j *Job) propose(ctx context.Context, e dossierEntry, out *protocol.ArchiveContents) error {
	file, err := j.Gate.OpenOrdinary(ctx, e.hash)
	if err != nil {
		return err
	}

	f, err := file.Open(ctx)
	if err != nil {
		return err
	}

	_ = f.Close() // it was opened only to find a damaged file
	page, err := file.Text(ctx, 1)
	if err != nil {
		return err
	}

	scans, err := file.Recognition(ctx)
	if needsSearchableCopy(scans, e.Pages) && (len(scans.PendingPages) > 0 || scans.RecognizedCount == 0) {
		j.Warn(protocol.WarningScanNotSearchable, e.Subject)
	}

	origin := letterhead.ReadOrigin(page.PageText(1))
	d := protocol.DossierDocument{
		Hash:   e.hash,
		Title:  e.Subject,
		Number: origin.Number,
		Date:   origin.Date,
		Issuer: origin.Issuer,
	}
	if !d.IsValid() {
		d = protocol.DossierDocument{Hash: e.hash, Title: e.Subject}
	}

	d.Version = e.version
	out.Documents = append(out.Documents, d)
	return err
}

func isScan(scans document.Scans, pages int) bool { return 2*scans.Count() > pages }

// needsSearchableCopy is also true for a typed document with a scanned annex. Without text recognition, a blank page stays
// pending, and is not taken for an annex.
func needsSearchableCopy(p document.RecognitionProgress, pages int) bool {
	awaitsRecognition := p.IsRunning && len(p.PendingPages) > 0
	return isScan(p.Scans, pages) || p.RecognizedCount > 0 || awaitsRecognition
}

// checkSignatureSupport warns of what the room lacks to extend the signatures of an issued document.
func (j *Job) checkSignatureSupport(ctx context.Context, e dossierEntry) error {
	url, err := j.Documents.Trust().TimestampServer(ctx)
	if err != nil {
		return err
	}
	if url == "" && e.issued.Extension.Timestamp.IsZero() {
		j.Warn(protocol.WarningNoTimestamp, e.Subject)
	}

	file, err := j.Gate.OpenOrdinary(ctx, e.hash)
	if err != nil {
		return err
	}

	signatures, err := file.Signatures(ctx)
	if err != nil {
		return err
	}

	set, err := j.Documents.Trust().CurrentAndAt(ctx, signing.CertifiedTimes(signatures))
	if err == nil && signing.ValidationDataOf(set, signatures, j.Now, e.issued.Extension.Complete).Incomplete {
		j.Warn(protocol.WarningNoValidationData, e.Subject)
	}

	return err
}

// addConfirmedFacts copies what the secretary has confirmed about an incoming document.
func (j *Job) addConfirmedFacts(e *dossierEntry) {
	for _, d := range j.ExportRequest.Documents {
		if d.Hash == e.hash {
			number, _ := text.CleanLine(d.Number, 0, protocol.MaxDossierNumber) // checkDossier has checked all
			e.Issuer, _ = text.CleanLine(d.Issuer, 0, protocol.MaxDossierIssuer)
			if subject, _ := text.CleanLine(d.Subject, 0, protocol.MaxDossierSubject); subject != "" {
				if e.Kind == e.Subject { // the title stood in for an unknown kind
					e.Kind = subject
				}
				e.Subject = subject
			}

			e.fullNumber = number
			e.Number, e.Symbol = splitNumber(number)
			e.Date = official.Number{Date: d.Date}.Day()
		}
	}
}

// splitNumber splits "12/TTr-STC", "12/2026/QĐ-UBND" or the Party's "12-NQ/ĐU" after the serial number.
func splitNumber(full string) (number, symbol string) {
	if at := strings.IndexAny(full, "/-"); at >= 0 {
		return strings.TrimSpace(full[:at]), strings.TrimSpace(full[at+1:])
	}
	return full, ""
}
