// Package store has no code. Below it are the SQLite and PostgreSQL databases, the store of files, and the contract
// tests that all implementations must pass. Only these packages use SQL. They implement interfaces that other packages
// declare, and do not import web or app.
package store
