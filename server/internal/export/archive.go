package export

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/export/sip"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

func (j *Job) checkDossier(s meeting.State) error {
	switch d := j.Dossier; {
	case s.Phase != meeting.Closed || s.IsCancelled():
		return refuse(meeting.BadState, string(s.Phase))
	case !protocol.ValidDossierCode(d.Office) || !protocol.ValidDossierCode(d.Number) || d.Retention < 1 || d.Retention > protocol.MaxRetention:
		return refuse(meeting.Invalid, "dossier")
	}
	return nil
}

// heldAt returns when the meeting began.
func (j *Job) heldAt(s meeting.State) time.Time {
	if len(s.Sittings) > 0 {
		return s.Sittings[0].Started.In(j.Now.Location())
	}
	return cmp.Or(s.Starts, j.Now).In(j.Now.Location())
}

func (j *Job) fileCode(s meeting.State) string {
	return fmt.Sprintf("%s.%d.%s", j.Dossier.Office, j.heldAt(s).Year(), j.Dossier.Number)
}

// dossierEntry is a document of an archive package: a stored file, or else a generated document.
type dossierEntry struct {
	sip.Document
	at        time.Time // when it came into the meeting
	item      meeting.ItemID
	hash      string
	hasRules  bool // its document was confidential when the export listed it
	generated decree30.Document
}

// writeArchive writes the dossier of a closed meeting. Stored files are never rewritten, because converting a file to
// PDF/A would remove its signatures.
func (j *Job) writeArchive(ctx context.Context, w io.Writer, s meeting.State, data report.MeetingData) error {
	if !slices.ContainsFunc(s.OfficialDocument(meeting.OfficialRef{Type: official.Minutes}).Versions, official.Version.WasIssued) && s.Purpose == meeting.ForMeeting {
		j.Warn(protocol.WarningMinutesNotIssued, "")
	}
	entries := j.issuedDocuments(s, data.Office.Org)
	for _, id := range s.Agenda {
		ofItem, err := j.itemDocuments(s, id, data)
		if err != nil {
			return err
		}
		entries = append(entries, ofItem...)
	}
	entries = slices.DeleteFunc(entries, func(e dossierEntry) bool {
		isOmitted := e.hasRules || j.Registry.IsConfidential(e.hash)
		if isOmitted {
			j.Warn(protocol.WarningConfidentialOmitted, e.Subject)
		}
		return isOmitted
	})
	dossier := sip.Dossier{FileCode: j.fileCode(s), Title: "Hồ sơ " + s.Title, Office: data.Issuer(), OfficeCode: j.Dossier.Office,
		Retention: j.Dossier.Retention, Start: j.heldAt(s), End: j.heldAt(s), Software: j.Program, Created: j.Now}
	for _, e := range entries {
		dossier.Start = slices.MinFunc([]time.Time{dossier.Start, e.at}, time.Time.Compare)
		dossier.End = slices.MaxFunc([]time.Time{dossier.End, e.at}, time.Time.Compare)
	}
	out := sip.NewWriter(w, dossier)
	var index [][]string
	for n := range entries {
		e := &entries[n]
		if err := j.Progress(float64(n) / float64(len(entries))); err != nil {
			return err
		}
		if err := j.addToArchive(ctx, out, e); err != nil {
			return err
		}
		index = append(index, e.indexRow(j.Now.Location()))
	}
	contents := dossierEntry{Document: sip.Document{Subject: "Mục lục văn bản", Date: j.Now, Issuer: data.Issuer(), Restricted: slices.ContainsFunc(entries, func(e dossierEntry) bool { return e.Restricted })},
		generated: data.DossierIndex(dossier.FileCode, index, j.Now)}
	if err := j.addToArchive(ctx, out, &contents); err != nil {
		return err
	}
	return out.Close()
}

func (e *dossierEntry) indexRow(zone *time.Location) []string {
	number, date, subject := e.Number, "", e.Subject
	if e.Symbol != "" {
		number += "/ " + e.Symbol // the narrow column would otherwise break the symbol
	}
	if !e.Date.IsZero() {
		date = datefmt.Date(e.Date.In(zone))
	}
	if e.Remark != "" {
		subject += " (" + e.Remark + ")"
	}
	return []string{number, date, subject, strconv.Itoa(e.Pages)}
}

// issuedDocuments lists every version that was issued. A scan is followed by the approved PDF/A, which has the text.
func (j *Job) issuedDocuments(s meeting.State, office org.State) (out []dossierEntry) {
	for _, v := range s.ReadableOfficialVersions(j.Person.ID) {
		if !v.WasIssued() || v.Ref.Item != "" && !j.includesItem(s, v.Ref.Item) {
			continue
		}
		e := dossierEntry{at: v.Issued.At, item: v.Ref.RouteItem(), hash: v.LatestFile().Hash, Document: sip.Document{
			Kind: v.Ref.Type.TitleWithKey(v.Ref.Key), Date: v.Issued.At, Issuer: office.Units[v.Issuing.Issuer].Name,
			Subject: s.OfficialTitle(v) + ": " + cmp.Or(s.OfficialSubject(v.Ref, v.Version), s.Title),
			Pages:   v.LatestFile().Pages, Scanned: v.Scan.Hash != "", Restricted: v.Ref.Item != ""}}
		if v.Number.Serial > 0 {
			e.Number, e.Symbol, e.Date = v.Number.Text(""), v.Issuing.Symbol, v.Number.Day()
		}
		if v.State == official.Replaced {
			e.Remark = "đã được thay thế"
		}
		out = append(out, e)
		if e.Scanned {
			e.hash, e.Pages, e.Scanned, e.Remark = v.SearchableFile().Hash, v.SearchableFile().Pages, false, "bản điện tử đã duyệt của bản quét ở trên"
			out = append(out, e)
		}
	}
	return out
}

// itemDocuments lists the adopted or else the latest version of an item's documents, and the records of its announced votes.
func (j *Job) itemDocuments(s meeting.State, id meeting.ItemID, data report.MeetingData) (out []dossierEntry, err error) {
	if !j.includesItem(s, id) {
		return nil, nil
	}
	restricted, remark := s.Items[id].Restricted, "nội dung "+s.ItemNumber(id)
	for _, d := range s.Contents[id].Documents {
		v, isAdopted := s.Contents[id].VersionOfRecord(d)
		remark := remark
		if isAdopted {
			remark += fmt.Sprintf(", bản %d, đã thông qua", v.Number)
		}
		if j.Documents.CheckNotErased(v.Hash) != nil {
			j.Warn(protocol.WarningFileOmitted, d.Title)
			continue
		}
		out = append(out, dossierEntry{at: v.At, item: id, hash: v.Hash, hasRules: d.Handling.IsConfidential(),
			Document: sip.Document{Kind: cmp.Or(d.Kind, d.Title), Subject: d.Title, Remark: remark, Pages: v.Pages, Restricted: restricted}})
	}
	for _, v := range s.Contents[id].Votes {
		signed := s.OfficialDocument(s.OfficialRefOfVote(official.VoteProtocol, id, v.ID))
		if !v.WasAnnounced() || slices.ContainsFunc(signed.Versions, official.Version.WasIssued) {
			continue
		}
		record, err := data.VoteProtocol(id, v.ID)
		if err != nil {
			return nil, err
		}
		out = append(out, dossierEntry{at: v.Closed, generated: record, Document: sip.Document{Kind: record.Kind, Date: v.Closed, Issuer: data.Issuer(),
			Subject: record.Title, Remark: remark + ", lập từ dữ liệu cuộc họp, không có chữ ký", Restricted: restricted}})
	}
	return out, nil
}

// addToArchive writes one document, and completes e. A damaged file ends the export, because a dossier must be whole.
func (j *Job) addToArchive(ctx context.Context, out *sip.Writer, e *dossierEntry) error {
	if e.hash == "" {
		var pdf bytes.Buffer
		pages, err := e.generated.PDFWithPageCount(&pdf)
		if e.Pages = pages; err == nil {
			_, err = out.Add(e.Document, func(w io.Writer) error {
				_, err := pdf.WriteTo(w)
				return err
			})
		}
		return err
	}
	if err := j.checkStillReadable(ctx, e.item, e.hash); err != nil {
		return err
	}
	if j.Registry.IsConfidential(e.hash) { // since the export started
		return refuse(meeting.ChangedSinceRead, "document")
	}
	f, err := j.openFile(ctx, e.hash, e.Subject)
	if err != nil {
		if isFaultOfFile(err) {
			j.Warn(protocol.WarningFileOmitted, e.Subject)
		}
		return err
	}
	defer func() { _ = f.Close() }() // read-only
	scans, err := j.Documents.RecognitionProgress(ctx, e.hash)
	if err != nil {
		return err
	}
	e.Scanned = e.Scanned || 2*(len(scans.PendingPages)+scans.RecognizedCount) > e.Pages
	isPDFA, err := out.Add(e.Document, j.copyVerified(f))
	if err == nil && !isPDFA {
		j.Warn(protocol.WarningNotPDFA, e.Subject)
	}
	return err
}
