//go:build race

package uitest

const raceDetectorEnabled = true
