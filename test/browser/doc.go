// Package browser tests the web client in real browsers against a real server. It contains only tests, which are
// skipped if Chromium is not installed or the web client was not built.
//
// PHONGHOP_PICTURES names a directory for screenshots. PHONGHOP_SERVER_PROGRAM names another server binary, which runs
// on the sample data of this source tree. For PHONGHOP_FIXTURES, see fixtures.Open.
package browser
