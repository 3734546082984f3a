// Package resample scales images in steps that can be cancelled. Region scales part of a Source on up to four
// goroutines; Linear is a faster scaler for the single thread of a browser.
package resample
