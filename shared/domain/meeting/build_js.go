package meeting

// canServe is described in build.go.
const canServe = false
