package session

import (
	"sync"
	"testing"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/protocol"
)

func TestPartOfPreviousRendererIsReadUntilItIsReplaced(t *testing.T) {
	area := cache.NewMemory(1 << 20).Area("a")
	parts := &partCache{area: area, states: &fileStateTable{}, failures: newSaveFailures(func() {}), mu: &sync.Mutex{}}
	page := pageImagePart(DocumentRef{Meeting: "m", Item: "i", Hash: fakeHash(1)}, 1, protocol.WidthLarge)
	page.cacheKey = fakeHash(1)
	must(parts.saveRendererVersion(1))
	must(0, parts.putPart(page, 1, []byte("old")))

	must(parts.saveRendererVersion(2))
	if data, _ := parts.readPart(page); string(data) != "old" || parts.hasPart(page) {
		t.Errorf("read %q; it counts as current: %t", data, parts.hasPart(page))
	}

	must(0, parts.putPart(page, 2, []byte("new")))
	if data, _ := parts.readPart(page); string(data) != "new" || area.HasDocumentPart(fakeHash(1), page.cacheName(1)) {
		t.Errorf("read %q, or the old part remains", data)
	}
}
