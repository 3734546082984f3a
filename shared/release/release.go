// Package release holds the number of the latest release. The programs and the packaging scripts all read it here.
package release

// Version is MAJOR.MINOR.PATCH (Semantic Versioning). The commit that changes it is the release; packaging/version.sh names
// the builds of later commits.
const Version = "0.1.0"
