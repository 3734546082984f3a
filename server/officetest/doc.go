// Package officetest has the end-to-end test of an office's work across meetings. TestQuarter plays three months of a
// commune through the public API, and kills the server between the steps. BenchmarkFiveYears times lists and
// statistics with five years of data.
package officetest
