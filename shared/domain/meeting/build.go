//go:build !js

package meeting

// canServe is false in the browser client. A command that only the server decides is declared as `canServe && declare(…)`, so that the
// linker leaves its code out of that program.
const canServe = true
