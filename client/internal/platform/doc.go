// Package platform has no code. The packages below it wrap what differs between desktops, Android and browsers: pen and
// touch input, file dialogs, PDF rendering, signing tokens and the browser's history. They import no feature and no
// screen.
package platform
