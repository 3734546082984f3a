// Package core has no code. Below it is what every feature needs: known rooms and sign-in (device), the connection with
// its unsent commands and downloads (session), and local storage (cache). They may import platform and shared, but no
// feature and no UI package.
package core
