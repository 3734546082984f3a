// Package resample scales images in steps that can be cancelled. ScaleRegion scales part of a Source on up to four
// goroutines; ScaleLinear is a faster scaler for the single thread of a browser.
package resample
