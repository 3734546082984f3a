// Package officetest has the end-to-end tests of an office's work, through the public API. TestQuarter plays three months of
// a commune, and kills the server between the steps. TestCouncilSession plays two days of the sample room's council, and
// seals all their documents. BenchmarkFiveYears times lists and statistics with five years of data.
package officetest
