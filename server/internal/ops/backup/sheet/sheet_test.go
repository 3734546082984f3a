package sheet

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestGuidesHaveTheCommandsOfTheSheet(t *testing.T) {
	c := SystemdCommands
	for _, guide := range []string{"admin/backup.md", "vi/sao-luu.md"} {
		text, err := os.ReadFile("../../../../../docs/" + guide)
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range slices.Concat(c.Prepare, c.Start, []string{c.Restore, c.DefaultBackups}) {
			if !strings.Contains(string(text), want) {
				t.Errorf("%s lacks %q", guide, want)
			}
		}
	}
}

func TestSheetWithAllCommandsFitsOnePage(t *testing.T) {
	s := Sheet{
		Room:     strings.Repeat("Phòng họp ", 10),
		Key:      keyPrefix + strings.Repeat("Q", 58),
		KeyID:    "0123ABCD",
		Commands: SystemdCommands,
	}

	pdf, err := s.PDF(time.Now())
	if err != nil {
		t.Fatal(err)
	}
	if pages := len(regexp.MustCompile(`/Type /Page\b`).FindAll(pdf, -1)); pages != 1 {
		t.Errorf("%d pages", pages)
	}
}
