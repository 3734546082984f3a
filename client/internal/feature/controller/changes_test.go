//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
)

func TestChangesSinceTheVersionThatWasRead(t *testing.T) {
	b := setupReplacedDocument(t)
	d := b.reader
	m := b.meeting
	d.mustSucceed(d.Reader.OpenLatestVersion(m.id))
	d.Reader.LeaveReader(m.id)
	d.waitFor("the new version is read", func() bool { return d.Agenda.Meeting(m.id).Items[0].Documents[0].HasOpenedLatest() })
	if got := d.Reader.VersionReadBefore(m.id, meeting.LayerID{Item: m.item, Document: m.doc}, 3); got != 2 {
		t.Errorf("the comparison starts from version %d, want 2", got)
	}

	_, all := d.Reader.Versions(m.id, m.item, m.doc)
	d.waitFor("the new cover and the changed page", func() bool {
		got, _ := d.Reader.Changes(m.id, m.item, all[1].Hash, all[2].Hash)
		return got != nil && len(got.Changes) == 2 && got.Changes[1].Page == 3
	})
	b.secretary.mustSucceed(b.secretary.Device.Submit(m.id,
		meeting.SetDocumentHandling{Item: m.item, Document: m.doc, Handling: meeting.Handling{NoDownload: true}}))
	d.waitFor("the comparison is withdrawn", func() bool {
		got, err := d.Reader.Changes(m.id, m.item, all[1].Hash, all[2].Hash)
		return got == nil && device.ErrorCode(err) == string(meeting.Confidential)
	})
}
