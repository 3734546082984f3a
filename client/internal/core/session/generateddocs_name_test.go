package session

import "testing"

func TestAttachmentName(t *testing.T) {
	for header, want := range map[string]string{
		"attachment; filename*=UTF-8''bien-ban_2026-11-24.pdf":     "bien-ban_2026-11-24.pdf",
		"attachment; filename*=UTF-8''Bi%C3%AAn%20b%E1%BA%A3n.pdf": "Biên bản.pdf",
		"attachment; filename*=UTF-8''a%2F..%2F..%2Fx":             "document",
		"": "document",
	} {
		if got := attachmentName(header); got != want {
			t.Errorf("attachmentName(%q) = %q, want %q", header, got, want)
		}
	}
}
