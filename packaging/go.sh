#!/bin/sh
# Runs the go command with the patched modules and the flags that every build and test of this project uses.
#
#   packaging/go.sh test ./client/internal/ui/sitting/voteview
#
# Builds share Go's cache only if their flags are equal. The flags are passed in the environment, so that programs which a test
# builds get them too. Debug information costs a tenth of the compiler's time; for a debugger, add -gcflags='all=-N -l'.
set -eu
modules=$("$(dirname "$0")/patch-modules.sh")
GOFLAGS="$(${GO:-go} env GOFLAGS) -trimpath -gcflags=all=-dwarf=false"
# The compiler and the linker spend a quarter of their time on garbage collection at the default of 100.
export GOFLAGS GOWORK="$modules/go.work" GOGC="${GOGC:-400}"
exec "${GO:-go}" "$@"
