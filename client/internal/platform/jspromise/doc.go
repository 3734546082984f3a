// Package jspromise lets Go code in the browser wait for JavaScript promises. The package is empty in non-browser
// builds.
package jspromise
