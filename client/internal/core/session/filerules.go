package session

import (
	"maps"
	"slices"
	"sync/atomic"

	"phonghop/shared/protocol"
)

// fileRules says how the device treats a file. The zero value is for an ordinary file.
type fileRules struct {
	isConfidential bool
	mustNotStore   bool // it may not be kept offline, or has been recalled
}

// cacheKey returns the name under which a file's parts are cached. Watermarked parts have their own name, so the clean
// ones are deleted when a document becomes confidential.
func (r fileRules) cacheKey(hash string) string {
	if r.isConfidential {
		return hash + "-marked"
	}
	return hash
}

// fileRuleTable holds the rules of the confidential files. It is safe for concurrent use, and its methods do not block.
type fileRuleTable struct {
	rulesByHash atomic.Pointer[map[string]fileRules] // the map is never modified
}

// of returns the rules of a file, as the server has confirmed them.
func (t *fileRuleTable) of(hash string) fileRules {
	if all := t.rulesByHash.Load(); all != nil {
		return (*all)[hash]
	}
	return fileRules{}
}

func (t *fileRuleTable) cacheKey(hash string) string { return t.of(hash).cacheKey(hash) }

// cacheKeys returns the cache names of the files that may be stored.
func (t *fileRuleTable) cacheKeys(hashes []string) (keys []string) {
	for _, hash := range hashes {
		if rules := t.of(hash); !rules.mustNotStore {
			keys = append(keys, rules.cacheKey(hash))
		}
	}
	return keys
}

// replace sets the rules of all confidential files, and returns the hashes of the files whose rules changed. The first
// call reports no change.
func (t *fileRuleTable) replace(all map[string]fileRules) (changed []string) {
	old := t.rulesByHash.Swap(&all)
	if old == nil || maps.Equal(*old, all) {
		return nil
	}

	hashes := slices.AppendSeq(slices.Collect(maps.Keys(all)), maps.Keys(*old))
	return slices.DeleteFunc(hashes, func(hash string) bool { return all[hash] == (*old)[hash] })
}

// withHandlingParam adds the statement that this client enforces a confidential document's rules, if the endpoint
// asks for it.
func withHandlingParam(call protocol.Call) protocol.Call {
	if slices.Contains(call.Template.QueryNames(), protocol.HandlingParam) {
		return call.WithQuery(protocol.HandlingParam, "1")
	}
	return call
}
