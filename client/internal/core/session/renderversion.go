package session

import (
	"fmt"
	"strconv"
	"sync/atomic"

	"phonghop/shared/protocol"
)

// rendererVersions holds the current and previous version of the server's page renderer. The protocol calls this
// version `render_version`; it increases when rendering or text extraction improves. Devices and proxies cache page images
// and texts forever, so the URLs and cache names include the version. Files from the previous version are used until
// their replacements are downloaded.
type rendererVersions struct{ current, previous atomic.Int64 }

const rendererVersionRecordName = "renderer-versions"

// restore loads the renderer versions that the previous session saved.
func (e *rendererVersions) restore(data []byte) {
	var now, before int64
	if n, err := fmt.Sscan(string(data), &now, &before); n == 2 && err == nil {
		e.current.Store(now)
		e.previous.Store(before)
	}
}

// encode returns the cache record that restore reads.
func (e *rendererVersions) encode() []byte { return fmt.Appendln(nil, e.latest(), e.beforeLatest()) }

func (e *rendererVersions) latest() int64 { return e.current.Load() }

func (e *rendererVersions) beforeLatest() int64 { return e.previous.Load() }

// update records the server's renderer version and reports whether it changed.
func (e *rendererVersions) update(renderVersion int) bool {
	before := e.current.Load()
	if before == int64(renderVersion) {
		return false
	}
	e.previous.Store(before)
	e.current.Store(int64(renderVersion))
	return true
}

// cacheName returns the name under which the part is cached for a renderer version. Version 0 means that no welcome
// message has arrived yet.
func (p documentPart) cacheName(renderVersion int64) string {
	if renderVersion == 0 || p.byteRange != "" {
		return p.cacheBaseName
	}
	return fmt.Sprintf("%s.%d", p.cacheBaseName, renderVersion)
}

// callFor returns the request for the part under a renderer version, which keeps a browser's HTTP cache apart.
func (p documentPart) callFor(renderVersion int64) protocol.Call {
	call := p.call
	if p.isConfidential {
		call = withHandlingParam(call)
	}
	if renderVersion == 0 || p.byteRange != "" {
		return call
	}
	return call.WithQuery("render_version", strconv.FormatInt(renderVersion, 10))
}
