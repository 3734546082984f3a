package installers

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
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
		if ok != (c.wantID != "") || (ok && (in.ID != c.wantID || in.Name != c.wantName)) {
			t.Errorf("%s: got %+v, %v", c.name, in, ok)
		}
	}
}

func dirWithAllowlist(t *testing.T, list string) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, AllowlistFile), []byte(list), 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestAllowlistDecidesContentAndName(t *testing.T) {
	blobDir := t.TempDir()
	kv := sqlitetest.New(t).KVStore()

	blobs, err := blob.Open(blobDir)
	if err != nil {
		t.Fatal(err)
	}

	dir := dirWithAllowlist(t, fmt.Sprintf("%X *dist/phonghop-1.0.exe\r\n%x  phonghop-server-setup.exe\n",
		sha256.Sum256([]byte("MZ client")), sha256.Sum256([]byte("MZ server"))))
	for content, dataDir := range map[string]string{"MZ other": dir, "MZ server": dir, "MZ client": t.TempDir()} {
		_, err := NewStore(kv, blobs, dataDir).Put(t.Context(), "phonghop-1.0.exe", strings.NewReader(content), "admin", time.Now())
		if !errors.Is(err, ErrNotAllowed) {
			t.Errorf("%s: %v", content, err)
		}
	}

	_ = filepath.WalkDir(blobDir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			t.Errorf("a refused file is kept: %s, %v", path, err)
		}
		return nil
	})

	in, err := NewStore(kv, blobs, dir).Put(t.Context(), "phonghop-2.0.dmg", strings.NewReader("MZ client"), "admin", time.Now())
	if err != nil || in.ID != "exe" || in.Name != "phonghop-1.0.exe" {
		t.Errorf("a renamed file: %+v, %v", in, err)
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

	s := NewStore(sqlitetest.New(t).KVStore(), blobs, dirWithAllowlist(t, document.Hash+"  phonghop.apk\n"))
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
