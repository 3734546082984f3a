package gate

import "testing"

func TestCompressedTextCacheIsBounded(t *testing.T) {
	var c compressedTextCache
	body := make([]byte, maxCompressedTextBytes/2)
	for _, page := range []int{1, 1, 2} {
		c.put(pageKey{"a", page}, body)
	}

	if c.get(pageKey{"a", 1}) == nil || c.get(pageKey{"b", 1}) != nil {
		t.Error("a text that fits is missing, or is returned for another document")
	}

	c.put(pageKey{"a", 3}, body)
	if c.get(pageKey{"a", 1}) != nil || c.get(pageKey{"a", 3}) == nil {
		t.Error("the cache exceeds its limit, or lacks the newest text")
	}
}
