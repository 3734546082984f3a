// Package memstore provides in-memory stores for tests: Accounts, AuditLog, Documents, KVStore, MailQueue and Notes.
// They pass the contract tests of package storetest and are safe for concurrent use.
package memstore
