// Package api serves the REST API of shared/protocol/SPEC.md, with one handler type per resource. Each file registers the
// routes that it handles. Set a handler's exported fields, which web.Config describes, and call Register once. It is
// then safe for concurrent use.
package api
