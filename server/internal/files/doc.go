// Package files has no code. Below it is everything about uploaded files: storing them, converting office files and
// photos, rendering pages, text recognition, checking signatures, comparing versions, and erasure. Package gate is the only
// way to a file's content. Untrusted files are opened only in sandboxed processes. These packages do not import web or app.
package files
