package session

import (
	"context"
	"sync"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// CodeErased is the server's error code for a file that was erased.
const CodeErased = "document_erased"

// partDownloader downloads document parts into the cache.
type partDownloader struct {
	background  *background
	server      *Server
	conn        *Connection
	replica     *localReplica
	rules       *fileRuleTable
	parts       *partCache
	provisional *provisionalParts
	prefetchDue signal

	onConfidentialElsewhere func(DocumentRef) // called when the server refuses a document for that reason
	onPartReplaced          func()            // called when a final part has replaced a provisional one

	mu                   *sync.Mutex // the session lock
	runningFetchByKey    map[string]*inflightFetch
	foregroundFetchCount int // number of downloads that the user is waiting for
}

// inflightFetch is a running download of one document part. All callers that need that part share the download.
type inflightFetch struct {
	done        chan struct{}
	data        []byte
	err         error
	waiterCount int
	cancel      context.CancelFunc
}

// load returns a document part that the user is waiting for, from the cache or the server. If the download
// fails, it falls back to a provisional copy, or to one from the previous version of the server's page renderer.
func (d *partDownloader) load(ctx context.Context, p documentPart) ([]byte, error) {
	if data, ok := d.parts.readCurrentPart(p); ok {
		return data, nil
	}

	data, err := d.downloadInForeground(ctx, p)
	if err != nil && ctx.Err() == nil {
		if old, ok := d.parts.readPart(p); ok {
			return old, nil
		}
	}

	return data, err
}

// downloadInForeground downloads a part immediately and pauses prefetching meanwhile.
func (d *partDownloader) downloadInForeground(ctx context.Context, p documentPart) ([]byte, error) {
	d.mu.Lock()
	if d.conn.currentState().IsDisconnected() {
		d.mu.Unlock()
		return nil, &Error{Code: CodeNotCached, Detail: p.cacheBaseName}
	}

	d.foregroundFetchCount++
	d.mu.Unlock()
	defer func() {
		d.mu.Lock()
		d.foregroundFetchCount--
		d.mu.Unlock()
		d.prefetchDue.send()
	}()

	return d.download(ctx, p)
}

// isUserWaiting reports whether a foreground download is running. The caller holds the session lock.
func (d *partDownloader) isUserWaiting() bool { return d.foregroundFetchCount > 0 }

// download downloads a part. Concurrent callers share one request.
func (d *partDownloader) download(ctx context.Context, p documentPart) ([]byte, error) {
	p.rules = d.rules.of(p.ref.Hash)
	key := p.rules.cacheKey(p.key()) // a download under earlier rules is not shared
	d.mu.Lock()

	if err := d.background.Context().Err(); err != nil {
		d.mu.Unlock()
		return nil, err
	}

	if d.replica.isErased(p.ref.Hash) {
		d.mu.Unlock()
		return nil, &Error{Code: CodeErased}
	}

	f, ok := d.runningFetchByKey[key]
	if !ok {
		f = &inflightFetch{done: make(chan struct{})}
		var fetchCtx context.Context
		fetchCtx, f.cancel = context.WithCancel(d.background.Context())
		d.runningFetchByKey[key] = f
		d.background.Go(func(context.Context) { d.runFetch(fetchCtx, key, f, p) })
	}

	f.waiterCount++
	d.mu.Unlock()
	select {
	case <-f.done:
		return f.data, f.err
	case <-ctx.Done():
	}

	d.mu.Lock()
	f.waiterCount--
	if f.waiterCount == 0 {
		f.cancel()
		if d.runningFetchByKey[key] == f {
			delete(d.runningFetchByKey, key) // later callers start a new request
		}
	}
	d.mu.Unlock()

	return nil, ctx.Err()
}

func (d *partDownloader) runFetch(ctx context.Context, key string, f *inflightFetch, p documentPart) {
	defer f.cancel()

	renderVersion := d.parts.rendererVersion()
	data, err := d.server.fetchRange(ctx, p.callFor(renderVersion), p.byteRange)
	if CodeOf(err) == CodeNetwork && ctx.Err() == nil && d.conn.isConnected() {
		data, err = d.server.fetchRange(ctx, p.callFor(renderVersion), p.byteRange) // the connection was stale
	}

	if err == nil {
		if bad := p.validate(data); bad != nil {
			data = nil
			err = &Error{Code: CodeBadResponse, Detail: p.cacheBaseName, Err: bad}
		}
	}

	if err == nil && !p.rules.mustNotStore {
		d.store(p, renderVersion, data)
	} else if CodeOf(err) == protocol.CodeSignInRequired {
		d.conn.handleUnauthorized()
	} else if CodeOf(err) == string(meeting.ConfidentialElsewhere) && p.key() == documentInfoPart(p.ref).key() {
		d.onConfidentialElsewhere(p.ref) // not for other parts: an anchor map is also refused because of the earlier version
	}

	d.mu.Lock()
	f.data = data
	f.err = err

	if d.runningFetchByKey[key] == f {
		delete(d.runningFetchByKey, key)
	}
	d.mu.Unlock()
	close(f.done)
}

// store caches a downloaded part. A final part replaces its provisional copy.
func (d *partDownloader) store(p documentPart, renderVersion int64, data []byte) {
	if p.isProvisional(data) {
		_ = d.parts.putPart(p.provisionalCopy(), renderVersion, data) // putPart records a failure
		d.mu.Lock()
		defer d.mu.Unlock()
		d.provisional.track(p)
		return
	}

	err := d.parts.putPart(p, renderVersion, data)
	if !p.mayBeProvisional {
		return
	}

	hadCopy := d.parts.hasPart(p.provisionalCopy())
	if hadCopy && err == nil {
		d.parts.evictPart(p.provisionalCopy())
	}

	d.mu.Lock()
	replaced := d.provisional.markFinal(p, hadCopy)
	d.mu.Unlock()

	if replaced {
		d.onPartReplaced()
	}
}

// isTemporary reports whether a download that failed with err may succeed later.
func isTemporary(err error) bool {
	switch CodeOf(err) {
	case CodeNetwork, protocol.CodeUnavailable, protocol.CodeTooManyAttempts, protocol.CodeSignInRequired, "canceled":
		return true
	}
	return false
}
