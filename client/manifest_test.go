package main

import (
	"encoding/xml"
	"os"
	"slices"
	"strings"
	"testing"
)

// The Android manifest must match the app, and must request only the permissions that the app needs.
// make android-test checks its compiled form.
func TestAndroidManifest(t *testing.T) {
	data, err := os.ReadFile("../packaging/android/AndroidManifest.xml")
	if err != nil {
		t.Fatal(err)
	}

	var m struct {
		Package     string `xml:"package,attr"`
		Permissions []struct {
			Name string `xml:"name,attr"`
		} `xml:"uses-permission"`
		Application struct {
			Backup   string `xml:"allowBackup,attr"`
			Activity struct {
				Name string `xml:"name,attr"`
				Meta []struct {
					Name  string `xml:"name,attr"`
					Value string `xml:"value,attr"`
				} `xml:"meta-data"`
			} `xml:"activity"`
		} `xml:"application"`
	}
	if err := xml.Unmarshal(data, &m); err != nil {
		t.Fatal(err)
	}

	if m.Package != appID {
		t.Errorf("app ID %s, manifest package %s", appID, m.Package)
	}

	if m.Application.Backup != "false" {
		t.Errorf("backup %q", m.Application.Backup)
	}

	a := m.Application.Activity
	if a.Name != "org.golang.app.GoNativeActivity" ||
		len(a.Meta) != 1 ||
		a.Meta[0].Name != "android.app.lib_name" ||
		a.Meta[0].Value == "" {
		t.Errorf("Fyne cannot start with the activity %+v", a)
	}

	var asked []string
	for _, p := range m.Permissions {
		asked = append(asked, strings.TrimPrefix(p.Name, "android.permission."))
	}

	slices.Sort(asked)
	if !slices.Equal(asked, []string{
		"ACCESS_NETWORK_STATE",
		"CHANGE_WIFI_MULTICAST_STATE",
		"INTERNET",
		"POST_NOTIFICATIONS",
		"WAKE_LOCK",
	}) {
		t.Errorf("permissions: %v", asked)
	}
}
