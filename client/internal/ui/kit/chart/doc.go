// Package chart provides ResultBar and NewBars, which compare counts, and SeatMap, which shows who sits where. The
// conventions in the documentation of package widget apply here too.
package chart
