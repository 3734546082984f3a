// Package statistics adds up the records of meetings and written opinions over a period. Service is the main type.
//
// The figures of each meeting come from package record, so they agree with its minutes. They are stored when the meeting
// closes, cached in memory, and rebuilt from the event log when the meeting or the program has changed. They contain
// nothing from restricted items, and of secret ballots only their number, so they are the same for every person who may
// request them.
//
// It may import engine, officialdocs and store, but not web or app.
package statistics
