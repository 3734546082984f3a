package i18n

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
)

// dynamicKeyPrefixes lists the prefixes of the translation keys that are built at run time by appending a suffix.
var dynamicKeyPrefixes = []string{
	"audit.did.", "service.kind.", "service.state.", "export.warning.", "export.expect.", "floor.kind.", "help.",
	"emails.kind.", "emails.why.", "lists.", "server_status.system.", "mail.failure.", "official.kind.", "refusal.",
	"rules.share.", "sign_ins.code.", "sign_ins.did.", "sign_ins.from.", "fyne.", "vote.base.", "vote.check.",
	"vote.desk.mode_help.",
	"vote.electors.", "vote.head.", "vote.mark.", "vote.mode.", "vote.option.", "vote.result.", "vote.set.",
	"vote.share.", "vote.state.",
	"audit.role.", "audit.presence.", "audit.setting.",
	"units.error.",
	"setup.level.", "record_review.problem.", "handover.kind.", "precedence.sector.",
	"account_list.column.", "account_list.kind.",
	"vote.kind.", "vote.kind_help.", "vote.template.", "vote.unit.", "vote.within.",
	"integrations.event.", "integrations.scope.",
	"certificate.problem.", "emails.changed.", "emails.old_copy.",
	"differences.doubt.", "issuing.scan_state.", "issuing.scan_state_help.",
}

// translationKeyPattern matches string literals that look like keys: lower-case words joined by dots.
var translationKeyPattern = regexp.MustCompile(`"([a-z_]+)(\.[a-z0-9_]+)+"`)

// Some translation keys are stored in lookup tables instead of being passed directly to T. This test therefore requires
// a translation for every string literal that starts with a known key prefix.
func TestNoKeyInLookupTablesIsMissing(t *testing.T) {
	families := map[string]bool{}
	known := map[string]bool{}
	for key := range translationsByLanguage[Vietnamese]() {
		family, _, _ := strings.Cut(key, ".")
		families[family] = true
		for at := len(key); at > 0; at = strings.LastIndexByte(key[:at], '.') {
			known[key[:at]] = true // a prefix that is completed at run time
		}
	}

	kinds := slices.Concat(meeting.CommandKinds(), meeting.EventKinds())
	for _, found := range translationKeyPattern.FindAllStringSubmatch(readSources(t, "client"), -1) {
		if key := strings.Trim(found[0], `"`); families[found[1]] && !known[key] && !slices.Contains(kinds, key) {
			t.Errorf("no text for %s", key)
		}
	}
}

// Every translation key must appear in the source code. For a key that is built at run time, the prefix of the key must
// appear.
func TestNoTranslationKeyIsUnused(t *testing.T) {
	src := readSources(t, "client", "server", "shared", "assets")
	for _, prefix := range dynamicKeyPrefixes {
		if !strings.Contains(src, `"`+prefix+`"`) {
			t.Errorf("no source completes %q", prefix)
		}
	}

	for key := range translationsByLanguage[Vietnamese]() {
		if !isTranslationKeyUsed(src, key) {
			t.Errorf("nothing uses %s", key)
		}
	}

	if isTranslationKeyUsed(src, "no.such"+".key") {
		t.Error("a key that nothing names is found: the scan is blind")
	}
}

func isTranslationKeyUsed(src, key string) bool {
	for _, prefix := range dynamicKeyPrefixes {
		if strings.HasPrefix(key, prefix) {
			return true
		}
	}
	counted := strings.TrimSuffix(strings.TrimSuffix(key, ".one"), ".other")
	return strings.Contains(src, `"`+key+`"`) || strings.Contains(src, `"`+counted+`"`)
}

// readSources returns the non-test Go source of the given top-level directories.
func readSources(t *testing.T, parts ...string) string {
	t.Helper()
	var all strings.Builder
	root := filepath.Join("..", "..", "..", "..", "..")
	for _, part := range parts {
		err := filepath.WalkDir(filepath.Join(root, part), func(path string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			data, err := os.ReadFile(path)
			all.Write(data)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}

	return all.String()
}
