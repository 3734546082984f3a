package cache

import (
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"
	"syscall/js"
	"time"
)

// The database has three object stores: small files, which are loaded into memory at start; pages; and each file's
// size and last use time, so that pages need not be read at start.
const (
	storeSmall = "small"
	storePages = "pages"
	storeUsed  = "used"
)

const (
	batchDelay = 16 * time.Millisecond
	// maxQueuedBytes limits the size of the pages waiting to be written.
	maxQueuedBytes = 8 << 20
)

// isSmall reports whether a file is held in memory: records and document info, which the UI reads while rendering.
func isSmall(name string) bool {
	return strings.Contains(name, "/"+recordDir+"/") || strings.HasSuffix(name, "/info")
}

// database is the IndexedDB backend. Queued writes are committed in batches, in order.
type database struct {
	db            js.Value
	hot           *lruCache
	onWriteFailed func(name string) // called when an asynchronous write fails
	wake          chan struct{}

	mu          sync.Mutex
	queueShrunk sync.Cond // signalled when queuedBytes decreases
	smallFiles  map[string][]byte
	sizes       map[string]int64
	queue       []*dbOp
	pending     map[string][]byte // pages not yet written
	queuedBytes int               // size of the queued pages
	failing     bool              // the last page write failed
	// changed maps locally changed small files to their change number. count is the latest change number, and written
	// the latest committed one.
	changed        map[string]uint64
	count, written uint64
}

// dbOp is one queued change to the database.
type dbOp struct {
	name   string
	kind   opKind
	data   []byte
	at     time.Time
	except map[string]bool
	result chan error // nil if nobody waits
}

type opKind int

const (
	opWrite opKind = iota
	opCreate
	opTouch
	opRemove
	opRemovePrefix
)

// openDatabase opens the IndexedDB database, creating it if needed.
func openDatabase(name string) (d *database, err error) {
	var request js.Value
	if err := catchJS(func() { request = js.Global().Get("indexedDB").Call("open", name, 1) }); err != nil {
		return nil, err
	}
	upgrade := js.FuncOf(func(js.Value, []js.Value) any {
		for _, part := range []string{storeSmall, storePages, storeUsed} {
			request.Get("result").Call("createObjectStore", part)
		}
		return nil
	})
	defer upgrade.Release()
	request.Call("addEventListener", "upgradeneeded", upgrade)
	db, err := awaitEvent(request, openTimeout, []string{"success"}, []string{"error", "blocked"})
	if err != nil {
		return nil, err
	}
	d = &database{
		db: db, hot: newLRUCache(hotBytes), wake: make(chan struct{}, 1), onWriteFailed: func(string) {},
		smallFiles: map[string][]byte{}, sizes: map[string]int64{}, pending: map[string][]byte{},
		changed: map[string]uint64{},
	}
	d.queueShrunk.L = &d.mu
	return d, nil
}

// list implements backend. It also loads the small files.
func (d *database) list() ([]entry, error) {
	var names, used, smallNames, smalls js.Value
	d.mu.Lock()
	before := d.written
	d.mu.Unlock()
	err := d.transact("readonly", false, func(part func(string) js.Value) {
		names, used = part(storeUsed).Call("getAllKeys"), part(storeUsed).Call("getAll")
		smallNames, smalls = part(storeSmall).Call("getAllKeys"), part(storeSmall).Call("getAll")
	})
	if err != nil {
		return nil, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	names, used, smallNames, smalls = names.Get("result"), used.Get("result"), smallNames.Get("result"), smalls.Get("result")
	newer := func(name string) bool { return d.changed[name] > before } // changed locally since the read began
	maps.DeleteFunc(d.smallFiles, func(name string, _ []byte) bool { return !newer(name) })
	for i := range smallNames.Length() {
		if name := smallNames.Index(i).String(); !newer(name) {
			d.smallFiles[name] = bytesOf(smalls.Index(i))
		}
	}
	var all []entry
	for i := range names.Length() {
		name, of := names.Index(i).String(), used.Index(i)
		if _, exists := d.smallFiles[name]; isSmall(name) && !exists {
			continue
		}
		e := entry{name, int64(of.Index(0).Float()), time.UnixMilli(int64(of.Index(1).Float()))}
		d.sizes[name] = e.size
		all = append(all, e)
	}
	return all, nil
}

// transact runs f in one transaction and waits for it to complete.
func (d *database) transact(mode string, strict bool, f func(part func(string) js.Value)) error {
	var tx js.Value
	err := catchJS(func() {
		options := map[string]any{"durability": "relaxed"}
		if strict {
			options["durability"] = "strict"
		}
		tx = d.db.Call("transaction", []any{storeSmall, storePages, storeUsed}, mode, options)
		f(func(name string) js.Value { return tx.Call("objectStore", name) })
	})
	if err != nil {
		if !tx.IsUndefined() {
			_ = catchJS(func() { tx.Call("abort") })
		}
		return err
	}
	_, err = awaitEvent(tx, 0, []string{"complete"}, []string{"abort"})
	return err
}

func bytesOf(v js.Value) []byte {
	if !v.Truthy() || v.Get("length").Type() != js.TypeNumber {
		return nil
	}
	data := make([]byte, v.Length())
	js.CopyBytesToGo(data, v)
	return data
}

func arrayOf(data []byte) js.Value {
	out := js.Global().Get("Uint8Array").New(len(data))
	js.CopyBytesToJS(out, data)
	return out
}

func objectStoreFor(name string) string {
	if isSmall(name) {
		return storeSmall
	}
	return storePages
}

// read implements backend.
func (d *database) read(name string) ([]byte, error) {
	d.mu.Lock()
	data, ok := d.smallFiles[name]
	if !ok {
		data, ok = d.pending[name]
	}
	d.mu.Unlock()
	if !ok {
		data, ok = d.hot.get(name)
	}
	switch {
	case ok:
		return data, nil
	case isSmall(name):
		return nil, fs.ErrNotExist
	}
	var request js.Value
	err := d.transact("readonly", false, func(part func(string) js.Value) { request = part(storePages).Call("get", name) })
	if err != nil {
		return nil, err
	}
	if !request.Get("result").Truthy() {
		return nil, fs.ErrNotExist
	}
	data = bytesOf(request.Get("result"))
	d.hot.put(name, data)
	return data, nil
}

// write implements backend. Non-durable writes are asynchronous, except after a failure: then they block until one
// succeeds.
func (d *database) write(name string, data []byte, durable bool) error {
	s := &dbOp{name: name, kind: opWrite, data: data, at: time.Now()}
	d.mu.Lock()
	for !durable && d.queuedBytes > maxQueuedBytes {
		d.queueShrunk.Wait()
	}
	if durable || d.failing {
		d.mu.Unlock()
		return d.await(s)
	}
	defer d.mu.Unlock()
	d.enqueue(s)
	return nil
}

// create implements backend. It also detects files written by other tabs.
func (d *database) create(name string, data []byte) error {
	err := d.await(&dbOp{name: name, kind: opCreate, data: data, at: time.Now()})
	if err != nil && strings.Contains(err.Error(), "ConstraintError") {
		return fs.ErrExist
	}
	return err
}

// refresh implements sharedBackend by reloading the small files.
func (d *database) refresh() ([]entry, error) { return d.list() }

func (d *database) touch(name string, at time.Time) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.enqueue(&dbOp{name: name, kind: opTouch, at: at})
}

// remove implements backend. It removes small files synchronously and pages asynchronously.
func (d *database) remove(name string) error {
	s := &dbOp{name: name, kind: opRemove}
	if isSmall(name) {
		return d.await(s)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.enqueue(s)
	return nil
}

// removePrefix implements sharedBackend.
func (d *database) removePrefix(prefix string, except map[string]bool) error {
	return d.await(&dbOp{name: prefix, kind: opRemovePrefix, except: except})
}

func (d *database) await(s *dbOp) error {
	s.result = make(chan error, 1)
	d.mu.Lock()
	d.enqueue(s)
	d.mu.Unlock()
	return <-s.result
}

// enqueue queues an operation and makes it visible to reads immediately. The caller holds d.mu.
func (d *database) enqueue(s *dbOp) {
	d.queue = append(d.queue, s)
	if d.count++; isSmall(s.name) {
		d.changed[s.name] = d.count
	}
	switch {
	case s.kind == opWrite && !isSmall(s.name):
		d.pending[s.name] = s.data
		d.queuedBytes += len(s.data)
	case s.kind == opWrite:
		d.smallFiles[s.name] = s.data
	case s.kind == opRemove:
		delete(d.pending, s.name)
		delete(d.smallFiles, s.name)
		d.hot.remove(s.name)
	}
	select {
	case d.wake <- struct{}{}:
	default:
	}
}

// run commits queued operations for the lifetime of the page.
func (d *database) run() {
	for range d.wake {
		for d.flush() {
		}
	}
}

// flush commits the queue in one transaction. If nobody is waiting, it first sleeps for batchDelay to collect more
// operations.
func (d *database) flush() (more bool) {
	d.mu.Lock()
	urgent := false
	for _, s := range d.queue {
		urgent = urgent || s.result != nil
	}
	d.mu.Unlock()
	if !urgent {
		time.Sleep(batchDelay)
	}
	d.mu.Lock()
	batch, last := d.queue, d.count
	d.queue = nil
	d.mu.Unlock()
	if len(batch) == 0 {
		return false
	}
	if err := d.commit(batch); err == nil {
		d.finishBatch(batch, nil)
	} else {
		// Retry one by one, so that a write that exceeds the quota does not fail the others.
		for _, s := range batch {
			d.finishBatch([]*dbOp{s}, d.commit([]*dbOp{s}))
		}
	}
	d.mu.Lock()
	d.written = last
	d.mu.Unlock()
	return true
}

// commit applies a batch atomically.
func (d *database) commit(batch []*dbOp) error {
	strict := false
	for _, s := range batch {
		strict = strict || s.result != nil
	}
	return d.transact("readwrite", strict, func(part func(string) js.Value) {
		for _, s := range batch {
			d.apply(s, part)
		}
	})
}

func (d *database) apply(s *dbOp, part func(string) js.Value) {
	used := func(size int64) {
		part(storeUsed).Call("put", []any{float64(size), float64(s.at.UnixMilli())}, s.name)
	}
	switch s.kind {
	case opWrite:
		part(objectStoreFor(s.name)).Call("put", arrayOf(s.data), s.name)
		used(int64(len(s.data)))
	case opCreate:
		part(objectStoreFor(s.name)).Call("add", arrayOf(s.data), s.name)
		used(int64(len(s.data)))
	case opTouch:
		d.mu.Lock()
		size, known := d.sizes[s.name]
		d.mu.Unlock()
		if known {
			used(size)
		}
	case opRemove:
		part(objectStoreFor(s.name)).Call("delete", s.name)
		part(storeUsed).Call("delete", s.name)
	case opRemovePrefix:
		d.applyRemovePrefix(s, part)
	}
}

// applyRemovePrefix deletes all keys with the prefix, including other tabs' keys, by deleting the ranges between the
// few excepted names.
func (d *database) applyRemovePrefix(s *dbOp, part func(string) js.Value) {
	bounds := js.Global().Get("IDBKeyRange")
	for _, p := range []string{storePages, storeSmall, storeUsed} {
		from := s.name
		for _, stays := range append(slices.Sorted(maps.Keys(s.except)), s.name+"\uffff") {
			if !strings.HasPrefix(stays, s.name) {
				continue
			}
			part(p).Call("delete", bounds.Call("bound", from, stays, from != s.name, true))
			from = stays
		}
	}
}

// finishBatch records the result of a batch and notifies its waiters.
func (d *database) finishBatch(batch []*dbOp, err error) {
	var lost []string
	d.mu.Lock()
	for _, s := range batch {
		if s.kind == opWrite && !isSmall(s.name) {
			d.failing = err != nil
			d.queuedBytes -= len(s.data)
			if p, ok := d.pending[s.name]; ok && (len(p) == 0 || len(s.data) > 0 && &p[0] == &s.data[0]) {
				delete(d.pending, s.name)
				if err == nil {
					d.hot.put(s.name, s.data)
				}
			}
		}
		switch {
		case err == nil:
			d.recordCommitted(s)
		case s.result == nil && s.kind == opWrite:
			lost = append(lost, s.name)
		}
	}
	d.queueShrunk.Broadcast()
	d.mu.Unlock()
	for _, name := range lost {
		d.onWriteFailed(name)
	}
	for _, s := range batch {
		if s.result != nil {
			s.result <- err
		}
	}
}

// recordCommitted updates the in-memory state after a committed operation. The caller holds d.mu.
func (d *database) recordCommitted(s *dbOp) {
	switch s.kind {
	case opWrite, opCreate:
		d.sizes[s.name] = int64(len(s.data))
		if s.kind == opCreate && isSmall(s.name) {
			d.smallFiles[s.name] = s.data
		}
	case opRemove:
		delete(d.sizes, s.name)
	case opRemovePrefix:
		for name := range d.sizes {
			if strings.HasPrefix(name, s.name) && !s.except[name] {
				delete(d.sizes, name)
				delete(d.smallFiles, name)
				delete(d.pending, name)
				d.hot.remove(name)
			}
		}
	}
}
