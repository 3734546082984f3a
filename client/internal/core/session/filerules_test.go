package session

import (
	"slices"
	"testing"
)

func TestRuleTableReportsTheFilesThatChanged(t *testing.T) {
	var table fileRuleTable
	marked := fileRules{isConfidential: true}
	if changed := table.replace(map[string]fileRules{"a": marked, "b": marked}); len(changed) != 0 {
		t.Errorf("the first rules changed %v", changed)
	}

	changed := table.replace(map[string]fileRules{"a": marked, "c": {isConfidential: true, mustNotStore: true}})
	slices.Sort(changed)
	if !slices.Equal(changed, []string{"b", "c"}) {
		t.Errorf("changed: %v", changed)
	}
	if keys := table.cacheKeys([]string{"a", "b", "c"}); !slices.Equal(keys, []string{"a-marked", "b"}) {
		t.Errorf("cache keys: %v", keys)
	}
}
