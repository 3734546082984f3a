// Package window tests the desktop client end to end: on a virtual screen, with real key and pointer events, against a
// real server. Its tests cover what users do in every meeting.
package window
