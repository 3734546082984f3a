package cache

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
)

// Area is a separate namespace in a Store, such as the data of one user in one room. One area cannot read or change the
// data of another area.
type Area struct {
	store *Store
	dir   string
	key   *userKey // nil unless set by WithUserKey
}

// Area returns the area that the given strings identify, for example one user in one room. Without arguments it returns
// the area that all users of the device share.
func (s *Store) Area(owner ...string) *Area {
	return &Area{store: s, dir: hashName(strings.Join(owner, "\n"))}
}

// Backend file names have the form AREA/record/NAME or AREA/page/DOCUMENT/NAME. For a record, NAME is a hash of the
// record's name. The record file therefore starts with the original name and a newline.
const (
	recordDir = "record"
	pageDir   = "page"
)

func namespaceDirOfFile(name string) string {
	area, _, _ := strings.Cut(name, "/")
	return area
}

func isPageFileName(name string) bool { return strings.Contains(name, "/"+pageDir+"/") }

// TileNamePrefix is the name prefix of every tile (a piece of a zoomed page image). A page may have thousands of
// tiles, so the cache may evict tiles even if their document is protected from eviction.
const TileNamePrefix = "t"

func isTileFileName(name string) bool {
	return isPageFileName(name) && strings.HasPrefix(name[strings.LastIndexByte(name, '/')+1:], TileNamePrefix)
}

func splitPageFileName(name string) (area, doc string) {
	parts := strings.Split(name, "/")
	if len(parts) != 4 || parts[1] != pageDir {
		return "", ""
	}
	return parts[0], parts[2]
}

func (a *Area) recordPath(name string) string { return a.dir + "/" + recordDir + "/" + hashName(name) }

func (a *Area) pagePath(doc, name string) string {
	return a.dir + "/" + pageDir + "/" + hashName(doc) + "/" + name
}

func (a *Area) encodeRecord(name string, data []byte) []byte {
	return slices.Concat([]byte(name), []byte{'\n'}, a.keyForRecord(name).encrypt(a.recordPath(name), data))
}

// SaveRecord writes a record durably.
func (a *Area) SaveRecord(name string, data []byte) error {
	return a.store.put(a.recordPath(name), a.encodeRecord(name, data), true)
}

// SaveRecordAsync is like Save, but on a slow backend (IndexedDB) it returns before the record is durable.
func (a *Area) SaveRecordAsync(name string, data []byte) error {
	_, slow := a.store.backend.(sharedBackend)
	return a.store.put(a.recordPath(name), a.encodeRecord(name, data), !slow)
}

// CreateRecord is like Save but fails with fs.ErrExist if the record exists. It also detects a record written by
// another client instance, such as another browser tab.
func (a *Area) CreateRecord(name string, data []byte) error {
	return a.store.create(a.recordPath(name), a.encodeRecord(name, data))
}

// ReloadRecords picks up the records that other browser tabs saved or deleted. See [Store.ReloadRecords].
func (a *Area) ReloadRecords() { a.store.ReloadRecords() }

// LoadRecord reads a record. ok is false if it is missing or corrupt.
func (a *Area) LoadRecord(name string) (data []byte, ok bool) {
	raw, ok := a.store.get(a.recordPath(name))
	if !ok {
		return nil, false
	}
	if raw, ok = stripRecordNameHeader(raw, name); !ok {
		return nil, false
	}
	return a.keyForRecord(name).decrypt(a.recordPath(name), raw)
}

// LoadJSON decodes a record into v. It returns false if the record is missing or corrupt; v may then be partly filled.
func (a *Area) LoadJSON(name string, v any) bool {
	data, ok := a.LoadRecord(name)
	return ok && json.Unmarshal(data, v) == nil
}

// SaveJSON writes v as SaveRecordAsync does, and ignores failures. It is for values whose loss costs no work, such as
// preferences.
func (a *Area) SaveJSON(name string, v any) {
	if data, err := json.Marshal(v); err == nil {
		_ = a.SaveRecordAsync(name, data)
	}
}

func stripRecordNameHeader(raw []byte, name string) ([]byte, bool) {
	rest, ok := strings.CutPrefix(string(raw), name+"\n")
	return []byte(rest), ok
}

// DeleteRecord removes a record.
func (a *Area) DeleteRecord(name string) error { return a.store.remove(a.recordPath(name)) }

// RecordNames returns the sorted names of the records that start with prefix.
func (a *Area) RecordNames(prefix string) []string {
	a.store.mu.Lock()
	var files []string
	for name := range a.store.indexByFileName {
		if strings.HasPrefix(name, a.dir+"/"+recordDir+"/") {
			files = append(files, name)
		}
	}
	a.store.mu.Unlock()

	var out []string
	for _, f := range files {
		raw, ok := a.store.get(f)
		name, _, cut := strings.Cut(string(raw), "\n")
		if ok && cut && strings.HasPrefix(name, prefix) {
			out = append(out, name)
		}
	}

	slices.Sort(out)
	return out
}

// EvictedPageCount returns the number of pages evicted from the whole store. See [Store.EvictedPageCount].
func (a *Area) EvictedPageCount() uint64 { return a.store.EvictedPageCount() }

// PutDocumentPart caches a part of a document. It returns ErrNotRetained if RetainOnlyDocuments excluded the document. name must be
// a valid file name without slashes.
func (a *Area) PutDocumentPart(doc, name string, data []byte) error {
	if !a.mayCacheDocument(doc) {
		return ErrNotRetained
	}
	if err := a.store.put(a.pagePath(doc, name), a.key.encrypt(a.pagePath(doc, name), data), false); err != nil {
		return err
	}
	if !a.mayCacheDocument(doc) { // Retain excluded it during the write
		return errors.Join(ErrNotRetained, a.store.remove(a.pagePath(doc, name)))
	}

	return nil
}

// GetDocumentPart reads a part of a document. ok is false if it is missing or corrupt.
func (a *Area) GetDocumentPart(doc, name string) (data []byte, ok bool) {
	path := a.pagePath(doc, name)
	if data, ok = a.store.get(path); !ok {
		return nil, false
	}
	if data, ok = a.key.decrypt(path, data); !ok {
		_ = a.store.remove(path) // so that it is downloaded again
	}
	return data, ok
}

// HasDocumentPart reports whether a part of a document is cached, without reading it.
func (a *Area) HasDocumentPart(doc, name string) bool {
	a.store.mu.Lock()
	defer a.store.mu.Unlock()
	_, ok := a.store.indexByFileName[a.pagePath(doc, name)]
	return ok
}

// StoredDocuments returns a function that reports whether any part of a document was cached at the time of this call.
func (a *Area) StoredDocuments() (isStored func(doc string) bool) {
	stored := map[string]bool{}
	a.store.mu.Lock()
	defer a.store.mu.Unlock()

	for name := range a.store.indexByFileName {
		if area, doc := splitPageFileName(name); area == a.dir {
			stored[doc] = true
		}
	}

	return func(doc string) bool { return stored[hashName(doc)] }
}

// DeleteDocumentPart removes a part of a document, e.g. one that cannot be decoded.
func (a *Area) DeleteDocumentPart(doc, name string) error {
	return a.store.remove(a.pagePath(doc, name))
}

// DeleteDocuments removes all parts of the given documents, including those that other browser tabs stored. It
// returns an error while a part remains, even one that an earlier call or an eviction failed to remove.
func (a *Area) DeleteDocuments(docs ...string) error {
	unwanted := setOfHashedNames(docs)
	a.store.mu.Lock()

	var victims []string
	for _, name := range slices.AppendSeq(slices.Collect(maps.Keys(a.store.undeletedPages)), maps.Keys(a.store.indexByFileName)) {
		if area, doc := splitPageFileName(name); area == a.dir && unwanted[doc] {
			victims = append(victims, name)
		}
	}
	a.store.mu.Unlock()

	err := a.removeAll(victims)
	if shared, ok := a.store.backend.(sharedBackend); ok {
		for _, doc := range docs {
			err = errors.Join(err, shared.removePrefix(a.pagePath(doc, ""), nil))
		}
	}

	return err
}

// RetainOnlyDocuments limits the area to the given documents. It deletes all others and makes PutDocumentPart reject them.
func (a *Area) RetainOnlyDocuments(docs []string) error {
	wanted := setOfHashedNames(docs)
	a.store.mu.Lock()

	before, limited := a.store.retainedDocsByNamespace[a.dir]
	if limited && maps.Equal(before, wanted) {
		a.store.mu.Unlock()
		return nil
	}

	a.store.retainedDocsByNamespace[a.dir] = wanted
	var victims []string
	for name := range a.store.indexByFileName {
		if area, doc := splitPageFileName(name); area == a.dir && !wanted[doc] {
			victims = append(victims, name)
		}
	}
	a.store.mu.Unlock()

	return a.removeAll(victims)
}

// ProtectFromEviction sets the documents whose pages are evicted last. Their tiles (pieces of zoomed pages) are
// evicted normally.
func (a *Area) ProtectFromEviction(docs []string) {
	a.store.mu.Lock()
	defer a.store.mu.Unlock()
	a.store.protectedDocsByNamespace[a.dir] = setOfHashedNames(docs)
}

// DeleteAllExcept deletes everything in the area except the records listed in the argument. If the files are
// encrypted, Wipe destroys the encryption key before it deletes the files.
func (a *Area) DeleteAllExcept(except ...string) error {
	kept := map[string]bool{}
	for _, name := range except {
		kept[a.recordPath(name)] = true
	}

	a.store.mu.Lock()
	a.store.retainedDocsByNamespace[a.dir] = map[string]bool{}
	delete(a.store.protectedDocsByNamespace, a.dir)

	var victims []string
	for name := range a.store.indexByFileName {
		if strings.HasPrefix(name, a.dir+"/") && !kept[name] {
			victims = append(victims, name)
		}
	}
	a.store.mu.Unlock()

	err := errors.Join(a.destroyEncryptionKey(except), a.removeAll(victims))
	if shared, ok := a.store.backend.(sharedBackend); ok {
		err = errors.Join(err, shared.removePrefix(a.dir+"/", kept))
	}

	return err
}

// destroyEncryptionKey destroys the area's encryption key, if there is one. It first re-encrypts the records listed in
// except with a new key, so that these records stay readable.
func (a *Area) destroyEncryptionKey(except []string) error {
	m, ok := a.store.backend.(encryptingBackend)
	if !ok {
		return nil
	}

	stay := map[string][]byte{}
	for _, name := range except {
		if data, ok := a.LoadRecord(name); ok {
			stay[name] = data
		}
	}

	if len(stay) == 0 {
		return m.rotateKey(a.dir, nil)
	}

	return m.rotateKey(a.dir, func() error {
		for name, data := range stay {
			if err := a.SaveRecord(name, data); err != nil {
				return err
			}
		}
		return nil
	})
}

func (a *Area) removeAll(names []string) error {
	var errs []error
	for _, name := range names {
		if err := a.store.remove(name); err != nil {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

func (a *Area) mayCacheDocument(doc string) bool {
	a.store.mu.Lock()
	defer a.store.mu.Unlock()
	wanted, limited := a.store.retainedDocsByNamespace[a.dir]
	return !limited || wanted[hashName(doc)]
}

func setOfHashedNames(docs []string) map[string]bool {
	out := make(map[string]bool, len(docs))
	for _, d := range docs {
		out[hashName(d)] = true
	}
	return out
}
