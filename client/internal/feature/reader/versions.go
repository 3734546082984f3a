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
	// IsReturnedByUser is true for a draft of an official document that the user has sent back.
	IsReturnedByUser bool
}

// Versions returns a document's title and versions, oldest first, or nothing if the user may not read it. Access to a
// document covers all its versions. doc may be the hash of an official file; see meeting.State.DocumentOfLayer.
func (svc *Service) Versions(meetingID string, item meeting.ItemID, doc meeting.DocumentID) (title string, out []VersionRow) {
	view := svc.device.SessionView()
	d := view.Meetings[meetingID].DocumentOfLayer(view.Me.ID, meeting.LayerID{Item: item, Document: doc})
	if d.IsFile() && len(d.Versions) == 1 {
		return "", nil
	}

	for _, v := range d.Versions {
		if v.Pages > 0 {
			row := VersionRow{Number: v.Number, Hash: v.Hash, PageCount: v.Pages, UploadedAt: v.At}
			row.IsReturnedByUser = d.IsFile() && v.By == view.Me.ID
			out = append(out, row)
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
