package installers

import (
	"errors"
	"io/fs"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/sqlite/sqlitetest"
)

func TestIdentify(t *testing.T) {
	for _, c := range []struct{ name, head, wantID, wantName string }{
		{"Phòng họp (1).APK", "PK\x03\x04", "apk", "Ph_ng_h_p_1_.APK"},
		{"phonghop-arm64.apk", "PK\x03\x04", "apk", "phonghop-arm64.apk"},
		{"phonghop_1.0.0~rc1_arm64.deb", "!<arch>\n", "deb-arm64", "phonghop_1.0.0~rc1_arm64.deb"},
		{"phonghop-1.0.0-1.x86_64.rpm", "\xed\xab\xee\xdb", "rpm", "phonghop-1.0.0-1.x86_64.rpm"},
		{"phonghop-server_1.0.0_amd64.deb", "!<arch>\n", "", ""},
		{"phonghop.apk", "<html>", "", ""},
		{"phonghop.dmg", "", "", ""},
		{"report.pdf", "%PDF-1.7", "", ""},
	} {
		in, ok := identify(c.name, []byte(c.head))
		if ok != (c.wantID != "") || ok && (in.ID != c.wantID || in.Name != c.wantName) {
			t.Errorf("%s: got %+v, %v", c.name, in, ok)
		}
	}
}

func TestReplacingAndRemovingDeleteOnlyTheInstallersContent(t *testing.T) {
	ctx := t.Context()
	blobs, err := blob.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	const content = "PK\x03\x04 also the original of a document"
	document, err := blobs.Put(ctx, strings.NewReader(content), MaxBytes)
	if err != nil {
		t.Fatal(err)
	}
	s := NewStore(sqlitetest.New(t).KVStore(), blobs)
	var uploads []Installer
	for range 2 {
		in, err := s.Put(ctx, "phonghop.apk", strings.NewReader(content), "admin", time.Now())
		if err != nil || in.SHA256 != document.Hash || in.SizeBytes != document.SizeBytes {
			t.Fatalf("%+v, %v", in, err)
		}
		uploads = append(uploads, in)
	}
	if list, err := s.List(ctx); err != nil || len(list) != 1 || list[0].BlobHash != uploads[1].BlobHash {
		t.Fatalf("%+v, %v", list, err)
	}
	if err := errors.Join(s.Remove(ctx, "apk"), s.Remove(ctx, "apk")); err != nil {
		t.Fatal(err)
	}
	for _, in := range uploads {
		if _, err := blobs.Stat(in.BlobHash); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("the installer's content is still stored: %v", err)
		}
	}
	if _, err := blobs.Stat(document.Hash); err != nil {
		t.Errorf("the document is gone: %v", err)
	}
}
