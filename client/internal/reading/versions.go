package reading

import (
	"time"

	"phonghop/shared/meeting"
)

// VersionRow is one of the contents that a document has had.
type VersionRow struct {
	Number int
	Hash   string
	Pages  int
	At     time.Time // when it came
}

// Versions lists what a document has been, oldest first, with its title; none
// where the document is not for this person. Whoever may read the document may
// read all of them.
func (c *Reading) Versions(id string, item meeting.ItemID, doc meeting.DocumentID) (title string, out []VersionRow) {
	d, ok := c.device.Seen().Meetings[id].Contents[item].Document(doc)
	if !ok {
		return "", nil
	}
	for _, v := range d.Versions {
		if v.Pages > 0 {
			out = append(out, VersionRow{v.Number, v.Hash, v.Pages, v.At})
		}
	}
	return d.Title, out
}

// CarriedPages has for each page of one version of a document that of a later
// one with most of its words, 0 where none has. known is false while that is
// being fetched.
func (c *Reading) CarriedPages(id string, item meeting.ItemID, doc meeting.DocumentID, old, now int) (pages []int, known bool) {
	m, known := c.agenda.Carried(id, meeting.LayerID{Item: item, Document: doc}, old, now)
	return m.Pages, known
}
