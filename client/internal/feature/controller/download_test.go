//go:build !js

package controller

import (
	"strings"
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/shared/domain/meeting"
)

type memFolder map[string]*memFile

func (h memFolder) Create(name string) (annotations.OutputFile, error) {
	h[name] = &memFile{}
	return h[name], nil
}

func (*memFile) Discard() {}

func TestDownloadAll(t *testing.T) {
	b := newInkFixture(t)
	b.secretary.MeetingAdmin.AttachFile(b.meeting.id, b.meeting.item, samplePDF("Phụ lục", 2))
	var docs []agenda.DocumentRow
	b.reader.waitFor("a second document", func() bool {
		docs = b.reader.Agenda.Meeting(b.meeting.id).Items[0].Documents
		return len(docs) == 2
	})
	to := memFolder{}
	told := make(chan annotations.DownloadProgress, 100)

	end := func() (t annotations.DownloadProgress) {
		for t = range told {
			if t.Finished {
				break
			}
		}
		return t
	}

	b.reader.Annotations.DownloadAll(b.meeting.id, to, func(t annotations.DownloadProgress) { told <- t })
	if got := end(); got.ErrorCode != "not_found" || got.TotalCount != 0 {
		t.Fatalf("without notes: %+v", got)
	}

	for _, d := range docs {
		for page := 1; page <= 2; page++ {
			b.reader.mustSucceed(b.reader.Annotations.AddStroke(
				b.meeting.id,
				annotations.StrokeDestination{Layer: meeting.LayerID{Item: b.meeting.item, Document: d.ID}, Page: page, Version: 1},
				penStroke(t, 10, 10),
			))
		}
	}

	b.reader.waitFor("taken", func() bool { return b.reader.Annotations.Ink(b.meeting.id).PendingCommandCount == 0 })
	b.reader.Annotations.DownloadAll(b.meeting.id, to, func(t annotations.DownloadProgress) { told <- t })
	if got := end(); got.TotalCount != 2 || got.SavedCount() != 2 || got.ErrorCode != "" || len(to) != 2 {
		t.Fatalf("%+v, files %v", got, to)
	}

	for name, f := range to {
		if !f.closed || !strings.HasPrefix(f.String(), "%PDF") || !strings.HasPrefix(name, "1 ") {
			t.Errorf("%s: closed %t, %d bytes", name, f.closed, f.Len())
		}
	}

	b.reader.Annotations.DownloadAll("nowhere", to, func(t annotations.DownloadProgress) { told <- t })
	if got := end(); got.ErrorCode != "not_found" {
		t.Errorf("unknown meeting: %+v", got)
	}
}
