// Package speakscreen implements a participant's requests to speak and written questions, and the lists of
// speakers and participants on the meeting page. The chair's side is in package chairscreen.
package speakscreen
