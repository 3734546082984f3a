// Package engine runs the meetings, roster and tasks of one room (tenant). A Registry starts one MeetingActor goroutine
// per meeting. The actor turns commands into events, appends the events to a Log, and only then delivers them to
// Subscribers. The package has no storage of its own.
//
// Queries go to the Registry's parts: Catalog for all meetings, MeetingReader for one, and FileAccess, FileUsage,
// FileRecords, SearchIndex and Register for their subjects. No part refers to the Registry.
//
// Below it are the ballot box of secret votes with its keys, and each person's private notes. These packages declare
// the storage that they need as interfaces, and import neither store nor web.
package engine
