// Package chart provides ResultBar and StackedBar, which compare counts, and SeatMap, which shows who sits where. The
// rules of package widget apply.
package chart
