package blob_test

import (
	"testing"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/storetest"
)

func TestStore(t *testing.T) {
	storetest.RunBlobStoreTests(t, func(t *testing.T) func() document.BlobStore {
		dir := t.TempDir()
		return func() document.BlobStore {
			s, err := blob.Open(dir)
			if err != nil {
				t.Fatal(err)
			}
			return s
		}
	})
}
