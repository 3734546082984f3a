package reader

import (
	"time"

	"phonghop/shared/domain/meeting"
)

// VersionRow is one version of a document.
type VersionRow struct {
	Number     int
	Hash       string
	PageCount  int
	UploadedAt time.Time
}

// Versions returns a document's title and versions, oldest first, or nothing if the user may not read it. Access to a
// document covers all its versions.
func (svc *Service) Versions(meetingID string, item meeting.ItemID, doc meeting.DocumentID) (title string, out []VersionRow) {
	d, ok := svc.device.SessionView().Meetings[meetingID].Contents[item].Document(doc)
	if !ok {
		return "", nil
	}

	for _, v := range d.Versions {
		if v.Pages > 0 {
			out = append(out, VersionRow{Number: v.Number, Hash: v.Hash, PageCount: v.Pages, UploadedAt: v.At})
		}
	}

	return d.Title, out
}

// PageMapping matches the pages of two document versions. For each page of oldVersion, it returns the number of the
// page in newVersion that shares most of that page's words, or 0 if there is no such page. The known result is false
// while the mapping is still being downloaded.
func (svc *Service) PageMapping(
	meetingID string,
	item meeting.ItemID,
	doc meeting.DocumentID,
	oldVersion, newVersion int,
) (pages []int, known bool) {
	m, known := svc.agenda.AnchorMap(meetingID, meeting.LayerID{Item: item, Document: doc}, oldVersion, newVersion)
	return m.Pages, known
}
