package protocol

import (
	"cmp"
	"testing"
)

func TestAuditRecordsNameSettingsInWords(t *testing.T) {
	texts := map[string]string{
		"audit.did.setting_changed":   "changed",
		"audit.did.log_read":          "read",
		"audit.did.meeting.published": "published",
		"audit.setting.hall":          "halls",
		"audit.setting.mail":          "e-mail",
	}

	translate := func(key string, _ ...any) string { return cmp.Or(texts[key], key) }
	for want, r := range map[string]AuditRecord{
		"changed: halls":          {What: AuditSettingChanged, Object: "hall.set"},
		"changed: halls · A":      {What: AuditSettingChanged, Object: "hall.set", Title: "A"},
		"changed: e-mail":         {What: AuditSettingChanged, Object: "POST /v1/mail/test"},
		"changed: PUT /v1/future": {What: AuditSettingChanged, Object: "PUT /v1/future"},
		"published: Giao ban":     {What: AuditSettingChanged, Object: "meeting.published", Title: "Giao ban"},
		"read: ":                  {What: AuditLogRead, Category: AuditLogAccess, Object: "/v1/audit"},
	} {
		if action, object, _ := r.Describe(translate); action+": "+object != want {
			t.Errorf("%q and %q, want %q", action, object, want)
		}
	}
}
