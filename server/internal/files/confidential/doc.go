// Package confidential checks that the server is on an independent LAN, and finds the secrecy stamp on a page. Package gate
// enforces the rules of confidential files.
package confidential
