package session

import (
	"context"
	"fmt"
	"sync"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// partDownloader downloads document parts into the cache.
type partDownloader struct {
	background  *background
	server      *Server
	conn        *Connection
	states      *fileStateTable
	parts       *partCache
	provisional *provisionalParts
	prefetchDue signal

	onRefused      func(DocumentRef, error) // called when a download has failed
	onPartReplaced func()                   // called when a final part has replaced a provisional one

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
	if err := withheldError(d.states.of(p.ref)); err != nil {
		return nil, err
	}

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
	states := d.states.Load()
	state := states.of(p.ref)
	if err := withheldError(state); err != nil {
		return nil, err
	}

	p.isConfidential = state.Handling.IsConfidential()
	p.cacheKey = states.cacheKey(p.ref)
	key := p.key()
	if p.cacheKey != p.ref.Hash { // the answer depends on the place and on the rules
		key = fmt.Sprint(p.ref, state, p.cacheBaseName)
	}

	d.mu.Lock()

	if err := d.background.Context().Err(); err != nil {
		d.mu.Unlock()
		return nil, err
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

	switch withheld := withheldError(d.states.of(p.ref)); {
	case withheld != nil: // since the download began
		data = nil
		err = withheld
	case CodeOf(err) == protocol.CodeSignInRequired:
		d.conn.handleUnauthorized()
	case err != nil:
		d.onRefused(p.ref, err)
	case p.cacheKey != "":
		d.store(p, renderVersion, data)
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

// withheldError returns the reason why a file is withheld as an error, or nil.
func withheldError(state meeting.FileState) error {
	if state.Withheld == "" {
		return nil
	}
	return &Error{Code: string(state.Withheld)}
}
