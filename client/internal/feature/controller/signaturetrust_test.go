//go:build !js

package controller

import (
	"bytes"
	"io"
	"sync/atomic"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestDeviceLearnsOfTrustChanges(t *testing.T) {
	r := servertest.New(t)
	var clockOffset atomic.Int64
	now := func() time.Time { return time.Now().Add(time.Duration(clockOffset.Load())) }
	secretary := startDeviceWith(t, device.Options{CacheDir: t.TempDir(), DeviceName: "tablet", Now: now}, nil)
	secretary.signIn(r, servertest.Secretary, false)
	id, err := secretary.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Họp"})
	secretary.mustSucceed(err)
	item, err := secretary.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Mục", Kind: meeting.ItemReport}, "")
	secretary.mustSucceed(err)

	file := func(name string, data []byte) desk.File {
		return desk.File{
			Name: name,
			Size: int64(len(data)),
			Open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil },
		}
	}

	pdf, certificate, _ := servertest.SignedPDF(t)
	secretary.MeetingAdmin.AttachFile(id, item, file("a.pdf", pdf))
	waitForTrusted := func(description string, want bool) {
		secretary.waitFor(description, func() bool {
			documents := secretary.MeetingAdmin.MeetingEditorView(id).Items[0].Documents
			if len(documents) == 0 {
				return false
			}
			clockOffset.Add(int64(time.Minute))
			all, _ := secretary.Reader.Signatures(id, item, documents[0].Hash)
			return len(all) == 1 && all[0].Trusted == want
		})
	}

	waitForTrusted("an unknown signer", false)
	trust := awaitResult(t, func(done func(protocol.SignatureTrust, error)) {
		secretary.RoomAdmin.AddSignatureTrust(file("ca.cer", certificate), done)
	})
	waitForTrusted("a trusted signer", true)
	mustFetch(secretary, protocol.RemoveSignatureTrust.At(trust.Entries[0].ID))
	waitForTrusted("an unknown signer again", false)
	if left := mustFetch(secretary, protocol.GetSignatureTrust.At()); len(left.Entries) != 0 {
		t.Errorf("entries: %+v", left)
	}
}
