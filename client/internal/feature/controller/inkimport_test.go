//go:build !js

package controller

import (
	"bytes"
	"encoding/json"
	"io"
	"strconv"
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/shared/domain/ink"
)

func TestImportAddsEachStrokeOnce(t *testing.T) { // [H22d]
	b := newInkFixture(t)
	d := b.reader
	original := &memFile{}
	downloaded := make(chan error, 1)
	d.Annotations.Download(b.meeting.id, session.OriginalDocument, original, func(err error) { downloaded <- err })
	d.mustSucceed(<-downloaded)

	strokes := make([]ink.Stroke, 20)
	for i := range strokes {
		strokes[i] = penStroke(t, 10, 10)
		strokes[i].ID = "s" + strconv.Itoa(i)
		strokes[i].Page = 1 + i%5
	}

	d.mustSucceed(json.NewEncoder(original).Encode(strokes)) // as the fake renderer annotates
	for _, want := range []annotations.ImportResult{{Added: len(strokes)}, {Known: len(strokes)}} {
		file := session.UploadFile{
			Size: int64(original.Len()),
			Open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(original.Bytes())), nil },
		}
		var got annotations.ImportResult
		d.Annotations.Import(b.meeting.id, file, func(result annotations.ImportResult, err error) {
			got = result
			downloaded <- err
		})
		d.mustSucceed(<-downloaded)
		if got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}

		d.waitFor("sent", func() bool { return d.Annotations.Ink(b.meeting.id).PendingCommandCount == 0 })
	}
}
