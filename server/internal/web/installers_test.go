package web_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"phonghop/server/internal/web/installers"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

const sampleAPK = "PK\x03\x04 the Android app"

// allowInstallers does what the command allow-installers does.
func allowInstallers(t *testing.T, r *servertest.Room, files map[string][]byte) {
	t.Helper()
	var list []byte
	for name, content := range files {
		list = fmt.Appendf(list, "%x  %s\n", sha256.Sum256(content), name)
	}
	if err := os.WriteFile(filepath.Join(r.Dir(), installers.AllowlistFile), list, 0o600); err != nil {
		t.Fatal(err)
	}
}

// uploadSampleInstallers signs an administrator in and uploads one installer in each format.
func uploadSampleInstallers(t *testing.T, r *servertest.Room) *noScriptBrowser {
	t.Helper()
	b := newNoScriptBrowser(t, r)
	if _, page := b.open("/installers"); !strings.Contains(page, `name="then" value="/installers"`) {
		t.Fatalf("an anonymous user did not get the sign-in page: %s", page)
	}

	b.send("/read/sign-in", url.Values{"person": {servertest.Secretary}, "pin": {servertest.PIN}, "then": {"/installers"}}, b.baseURL)
	files := map[string][]byte{
		"phonghop-android.apk":       []byte(sampleAPK),
		"phonghop-windows-setup.exe": []byte("MZ"),
		"phonghop-windows.msi":       []byte("\xd0\xcf\x11\xe0"),
		"phonghop-macos.dmg":         []byte("image"),
		"phonghop_1.0.0_amd64.deb":   []byte("!<arch>\n"),
	}

	allowInstallers(t, r, files)
	status, page := b.sendFiles("/installers", files)
	if status != http.StatusOK || strings.Count(page, `role="status"`) != 5 {
		t.Fatalf("upload: %d %s", status, page)
	}

	return b
}

func (b *noScriptBrowser) openWithHeader(path, name, value string) (int, string) {
	b.t.Helper()
	req, err := http.NewRequestWithContext(b.t.Context(), "GET", b.baseURL+path, nil)
	if err != nil {
		b.t.Fatal(err)
	}
	req.Header.Set(name, value)
	return b.do(req)
}

func TestJoinPageOffersInstallerForEachDevice(t *testing.T) { // [J6]
	r := servertest.New(t)
	visitor := newNoScriptBrowser(t, r)
	if _, page := visitor.open("/join"); strings.Contains(page, "/app/") || strings.Contains(page, "<details>") {
		t.Errorf("an offer without installers: %s", page)
	}

	uploadSampleInstallers(t, r)
	button := regexp.MustCompile(`class="go plain" href="/app/([a-z]+)"`)
	for userAgent, want := range map[string]string{
		"Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 Chrome/140.0.0.0 Safari/537.36":  "apk",
		"Mozilla/5.0 (Android 14; Tablet; rv:140.0) Gecko/140.0 Firefox/140.0":                  "apk",
		"Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 Chrome/140.0.0.0 Safari/537.36":     "apk deb",
		"Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0":                "deb",
		"Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:140.0) Gecko/20100101 Firefox/140.0":      "exe",
		"Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 Safari/605.1.15":  "dmg",
		"Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15 Mobile/15": "",
	} {
		_, page := visitor.openWithHeader("/join", "User-Agent", userAgent)
		var got []string
		for _, m := range button.FindAllStringSubmatch(page, -1) {
			got = append(got, m[1])
		}
		if strings.Join(got, " ") != want || strings.Count(page, `href="/app/`) != 5 {
			t.Errorf("%s: offers %v, want %q and links to the others", userAgent, got, want)
		}
	}
}

func TestInstallerUploadDownloadAndRemoval(t *testing.T) { // [J6]
	r := servertest.New(t)
	admin := uploadSampleInstallers(t, r)
	visitor := newNoScriptBrowser(t, r)

	status, page := admin.sendFiles("/installers", map[string][]byte{"broken.apk": []byte("<html>")})
	if status != http.StatusUnprocessableEntity || !strings.Contains(page, "Không nhận broken.apk") {
		t.Errorf("an invalid file: %d %s", status, page)
	}
	if status, body := visitor.open("/app/apk"); status != http.StatusOK || body != sampleAPK {
		t.Errorf("download: %d %q", status, body)
	}

	if status, body := visitor.openWithHeader("/app/apk", "Range", "bytes=5-"); status != http.StatusPartialContent ||
		body != sampleAPK[5:] {
		t.Errorf("resumed download: %d %q", status, body)
	}

	plain, _ := servePlainHTTPAs(t, r, servertest.Secretary)
	if resp := plainHTTPRequest(t, "GET", plain.URL+"/app/apk", nil, nil); resp.StatusCode != http.StatusNotFound {
		t.Errorf("download without encryption: %d", resp.StatusCode)
	}

	if _, page := admin.send("/installers/remove", url.Values{"id": {"apk"}}, admin.baseURL); strings.Contains(page, "/app/apk") ||
		!strings.Contains(page, "/app/exe") {
		t.Errorf("after the removal: %s", page)
	}

	if status, _ := visitor.open("/app/apk"); status != http.StatusNotFound {
		t.Errorf("download after the removal: %d", status)
	}
}

func TestInstallersSurviveRestore(t *testing.T) {
	r := servertest.New(t)
	uploadSampleInstallers(t, r)
	r.RestoreBackup(r.Backup())
	if status, body := newNoScriptBrowser(t, r).open("/app/apk"); status != http.StatusOK || body != sampleAPK {
		t.Errorf("%d %q", status, body)
	}
}

func TestOnlyAllowedInstallersAreAccepted(t *testing.T) { // [J6]
	const forged = "PK\x03\x04 spyware"
	r := servertest.New(t)
	admin := uploadSampleInstallers(t, r)
	forgedHash := fmt.Sprintf("%x", sha256.Sum256([]byte(forged)))

	status, page := admin.sendFiles("/installers", map[string][]byte{"phonghop-android.apk": []byte(forged)})
	if status != http.StatusUnprocessableEntity || !strings.Contains(page, forgedHash) {
		t.Errorf("a forged file: %d %s", status, page)
	}
	if _, body := admin.open("/app/apk"); body != sampleAPK {
		t.Errorf("the room offers %q", body)
	}

	var log protocol.AuditLog
	newSignedInDevice(t, r, servertest.Secretary).callJSON("GET", "/v1/audit", nil, &log)

	var got string
	for _, record := range log.Records {
		got += fmt.Sprintln(record.What, record.Person, record.Title, record.Object)
	}

	wantTexts(t, got, "installer_refused secretary phonghop-android.apk "+forgedHash,
		fmt.Sprintf("installer_uploaded secretary phonghop-android.apk %x", sha256.Sum256([]byte(sampleAPK))))
}
