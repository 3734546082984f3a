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

// The database has three IndexedDB object stores. The first contains small files, which are loaded into memory at
// start. The second contains pages. The third contains each file's size and last use time, so that the pages need not
// be read at start.
const (
	smallFileObjectStore   = "small"
	pageObjectStore        = "pages"
	lastUseTimeObjectStore = "used"
)

const (
	batchDelay = 16 * time.Millisecond
	// maxQueuedBytes limits the size of the pages waiting to be written.
	maxQueuedBytes = 8 << 20
)

// isHeldInMemory reports whether a file is held in memory: records and document info, which the UI reads while
// rendering.
func isHeldInMemory(name string) bool {
	return strings.Contains(name, "/"+recordDir+"/") || strings.HasSuffix(name, "/info")
}

// database is the IndexedDB backend. Queued writes are committed in batches, in order.
type database struct {
	db            js.Value
	pageCache     *lruCache
	onWriteFailed func(name string) // called when an asynchronous write fails
	writeQueued   chan struct{}

	mu              sync.Mutex
	queueShrunk     sync.Cond // signalled when queuedBytes decreases
	smallFiles      map[string][]byte
	sizeByFileName  map[string]int64
	queue           []*queuedOperation
	unwrittenPages  map[string][]byte // pages not yet written
	queuedBytes     int               // size of the queued pages
	lastWriteFailed bool              // the last page write failed
	// changeSeqByFileName maps the name of each small file that this tab changed to the sequence number of that change.
	// lastSeq is the number of the latest change, and committedSeq is the number of the latest change committed to
	// IndexedDB.
	changeSeqByFileName   map[string]uint64
	lastSeq, committedSeq uint64
}

// queuedOperation is one queued change to the database.
type queuedOperation struct {
	name        string
	kind        operationKind
	data        []byte
	usedAt      time.Time
	namesToKeep map[string]bool
	result      chan error // nil if nobody waits
}

type operationKind int

const (
	opWrite operationKind = iota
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
		for _, part := range []string{smallFileObjectStore, pageObjectStore, lastUseTimeObjectStore} {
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
		db:                  db,
		pageCache:           newLRUCache(memoryCacheBytes),
		writeQueued:         make(chan struct{}, 1),
		onWriteFailed:       func(string) {},
		smallFiles:          map[string][]byte{},
		sizeByFileName:      map[string]int64{},
		unwrittenPages:      map[string][]byte{},
		changeSeqByFileName: map[string]uint64{},
	}

	d.queueShrunk.L = &d.mu
	return d, nil
}

// list implements backend. It also loads the small files.
func (d *database) list() ([]fileInfo, error) {
	var names, used, smallNames, smalls js.Value
	d.mu.Lock()
	before := d.committedSeq
	d.mu.Unlock()

	err := d.runTransaction("readonly", false, func(part func(string) js.Value) {
		names = part(lastUseTimeObjectStore).Call("getAllKeys")
		used = part(lastUseTimeObjectStore).Call("getAll")
		smallNames = part(smallFileObjectStore).Call("getAllKeys")
		smalls = part(smallFileObjectStore).Call("getAll")
	})
	if err != nil {
		return nil, err
	}

	d.mu.Lock()
	defer d.mu.Unlock()

	names = names.Get("result")
	used = used.Get("result")
	smallNames = smallNames.Get("result")
	smalls = smalls.Get("result")
	newer := func(name string) bool { return d.changeSeqByFileName[name] > before } // changed locally since the read began
	maps.DeleteFunc(d.smallFiles, func(name string, _ []byte) bool { return !newer(name) })

	for i := range smallNames.Length() {
		if name := smallNames.Index(i).String(); !newer(name) {
			d.smallFiles[name] = bytesFromJS(smalls.Index(i))
		}
	}

	var all []fileInfo
	for i := range names.Length() {
		name := names.Index(i).String()
		of := used.Index(i)
		if _, exists := d.smallFiles[name]; isHeldInMemory(name) && !exists {
			continue
		}
		e := fileInfo{name, int64(of.Index(0).Float()), time.UnixMilli(int64(of.Index(1).Float()))}
		d.sizeByFileName[name] = e.size
		all = append(all, e)
	}

	return all, nil
}

// runTransaction runs the callback inside one IndexedDB transaction and waits for the transaction to complete.
func (d *database) runTransaction(mode string, strict bool, run func(objectStore func(string) js.Value)) error {
	var tx js.Value
	err := catchJS(func() {
		options := map[string]any{"durability": "relaxed"}
		if strict {
			options["durability"] = "strict"
		}
		tx = d.db.Call("transaction", []any{smallFileObjectStore, pageObjectStore, lastUseTimeObjectStore}, mode, options)
		run(func(name string) js.Value { return tx.Call("objectStore", name) })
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

func bytesFromJS(v js.Value) []byte {
	if !v.Truthy() || v.Get("length").Type() != js.TypeNumber {
		return nil
	}
	data := make([]byte, v.Length())
	js.CopyBytesToGo(data, v)
	return data
}

func bytesToJS(data []byte) js.Value {
	out := js.Global().Get("Uint8Array").New(len(data))
	js.CopyBytesToJS(out, data)
	return out
}

func objectStoreFor(name string) string {
	if isHeldInMemory(name) {
		return smallFileObjectStore
	}
	return pageObjectStore
}

// read implements backend.
func (d *database) read(name string) ([]byte, error) {
	d.mu.Lock()
	data, ok := d.smallFiles[name]
	if !ok {
		data, ok = d.unwrittenPages[name]
	}
	d.mu.Unlock()

	if !ok {
		data, ok = d.pageCache.get(name)
	}

	switch {
	case ok:
		return data, nil
	case isHeldInMemory(name):
		return nil, fs.ErrNotExist
	}

	var request js.Value
	err := d.runTransaction("readonly", false, func(part func(string) js.Value) { request = part(pageObjectStore).Call("get", name) })
	if err != nil {
		return nil, err
	}
	if !request.Get("result").Truthy() {
		return nil, fs.ErrNotExist
	}

	data = bytesFromJS(request.Get("result"))
	d.pageCache.put(name, data)
	return data, nil
}

// write implements backend. Non-durable writes are asynchronous. After a write has failed, all writes are synchronous
// until one succeeds.
func (d *database) write(name string, data []byte, durable bool) error {
	s := &queuedOperation{name: name, kind: opWrite, data: data, usedAt: time.Now()}
	d.mu.Lock()
	for !durable && d.queuedBytes > maxQueuedBytes {
		d.queueShrunk.Wait()
	}

	if durable || d.lastWriteFailed {
		d.mu.Unlock()
		return d.enqueueAndWait(s)
	}
	defer d.mu.Unlock()

	d.enqueue(s)
	return nil
}

// create implements backend. It also detects files written by other tabs.
func (d *database) create(name string, data []byte) error {
	err := d.enqueueAndWait(&queuedOperation{name: name, kind: opCreate, data: data, usedAt: time.Now()})
	if err != nil && strings.Contains(err.Error(), "ConstraintError") {
		return fs.ErrExist
	}
	return err
}

// refresh implements sharedBackend by reloading the small files.
func (d *database) refresh() ([]fileInfo, error) { return d.list() }

func (d *database) touch(name string, at time.Time) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.enqueue(&queuedOperation{name: name, kind: opTouch, usedAt: at})
}

// remove implements backend. It removes small files synchronously and pages asynchronously.
func (d *database) remove(name string) error {
	s := &queuedOperation{name: name, kind: opRemove}
	if isHeldInMemory(name) {
		return d.enqueueAndWait(s)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.enqueue(s)
	return nil
}

// removePrefix implements sharedBackend.
func (d *database) removePrefix(prefix string, except map[string]bool) error {
	return d.enqueueAndWait(&queuedOperation{name: prefix, kind: opRemovePrefix, namesToKeep: except})
}

func (d *database) enqueueAndWait(op *queuedOperation) error {
	op.result = make(chan error, 1)
	d.mu.Lock()
	d.enqueue(op)
	d.mu.Unlock()
	return <-op.result
}

// enqueue queues an operation and makes it visible to reads immediately. The caller holds d.mu.
func (d *database) enqueue(op *queuedOperation) {
	d.queue = append(d.queue, op)
	d.lastSeq++
	if isHeldInMemory(op.name) {
		d.changeSeqByFileName[op.name] = d.lastSeq
	}

	switch {
	case op.kind == opWrite && !isHeldInMemory(op.name):
		d.unwrittenPages[op.name] = op.data
		d.queuedBytes += len(op.data)
	case op.kind == opWrite:
		d.smallFiles[op.name] = op.data
	case op.kind == opRemove:
		delete(d.unwrittenPages, op.name)
		delete(d.smallFiles, op.name)
		d.pageCache.remove(op.name)
	}

	select {
	case d.writeQueued <- struct{}{}:
	default:
	}
}

// run commits queued operations for the lifetime of the page.
func (d *database) run() {
	for range d.writeQueued {
		for d.flush() {
		}
	}
}

// flush commits all queued operations in one transaction. If no caller is waiting for a queued operation, flush first
// sleeps for batchDelay to collect more operations.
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
	batch := d.queue
	last := d.lastSeq
	d.queue = nil
	d.mu.Unlock()

	if len(batch) == 0 {
		return false
	}

	if err := d.commit(batch); err == nil {
		d.finishBatch(batch, nil)
	} else {
		// The batch failed. Retry each operation separately, so that one write that exceeds the storage quota does not
		// make the other operations fail.
		for _, s := range batch {
			d.finishBatch([]*queuedOperation{s}, d.commit([]*queuedOperation{s}))
		}
	}

	d.mu.Lock()
	d.committedSeq = last
	d.mu.Unlock()
	return true
}

// commit applies a batch atomically.
func (d *database) commit(batch []*queuedOperation) error {
	strict := false
	for _, s := range batch {
		strict = strict || s.result != nil
	}

	return d.runTransaction("readwrite", strict, func(part func(string) js.Value) {
		for _, s := range batch {
			d.apply(s, part)
		}
	})
}

func (d *database) apply(op *queuedOperation, objectStore func(string) js.Value) {
	used := func(size int64) {
		objectStore(lastUseTimeObjectStore).Call("put", []any{float64(size), float64(op.usedAt.UnixMilli())}, op.name)
	}
	switch op.kind {
	case opWrite:
		objectStore(objectStoreFor(op.name)).Call("put", bytesToJS(op.data), op.name)
		used(int64(len(op.data)))
	case opCreate:
		objectStore(objectStoreFor(op.name)).Call("add", bytesToJS(op.data), op.name)
		used(int64(len(op.data)))
	case opTouch:
		d.mu.Lock()
		size, known := d.sizeByFileName[op.name]
		d.mu.Unlock()
		if known {
			used(size)
		}
	case opRemove:
		objectStore(objectStoreFor(op.name)).Call("delete", op.name)
		objectStore(lastUseTimeObjectStore).Call("delete", op.name)
	case opRemovePrefix:
		d.applyRemovePrefix(op, objectStore)
	}
}

// applyRemovePrefix deletes all database keys with the prefix, including keys written by other tabs. To keep the few
// files that the operation excludes, it deletes only the key ranges between their names.
func (d *database) applyRemovePrefix(op *queuedOperation, objectStore func(string) js.Value) {
	bounds := js.Global().Get("IDBKeyRange")
	for _, p := range []string{pageObjectStore, smallFileObjectStore, lastUseTimeObjectStore} {
		from := op.name
		for _, stays := range append(slices.Sorted(maps.Keys(op.namesToKeep)), op.name+"\uffff") {
			if !strings.HasPrefix(stays, op.name) {
				continue
			}
			objectStore(p).Call("delete", bounds.Call("bound", from, stays, from != op.name, true))
			from = stays
		}
	}
}

// finishBatch records the result of a batch and notifies its waiters.
func (d *database) finishBatch(batch []*queuedOperation, err error) {
	var lost []string
	d.mu.Lock()
	for _, s := range batch {
		if s.kind == opWrite && !isHeldInMemory(s.name) {
			d.lastWriteFailed = err != nil
			d.queuedBytes -= len(s.data)
			if p, ok := d.unwrittenPages[s.name]; ok && (len(p) == 0 || startsAtSameByte(p, s.data)) {
				delete(d.unwrittenPages, s.name)
				if err == nil {
					d.pageCache.put(s.name, s.data)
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

// startsAtSameByte reports whether two slices begin at the same address.
func startsAtSameByte(a, b []byte) bool {
	return len(a) > 0 && len(b) > 0 && &a[0] == &b[0]
}

// recordCommitted updates the in-memory state after a committed operation. The caller holds d.mu.
func (d *database) recordCommitted(op *queuedOperation) {
	switch op.kind {
	case opWrite, opCreate:
		d.sizeByFileName[op.name] = int64(len(op.data))
		if op.kind == opCreate && isHeldInMemory(op.name) {
			d.smallFiles[op.name] = op.data
		}
	case opRemove:
		delete(d.sizeByFileName, op.name)
	case opRemovePrefix:
		for name := range d.sizeByFileName {
			if strings.HasPrefix(name, op.name) && !op.namesToKeep[name] {
				delete(d.sizeByFileName, name)
				delete(d.smallFiles, name)
				delete(d.unwrittenPages, name)
				d.pageCache.remove(name)
			}
		}
	}
}
