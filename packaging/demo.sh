#!/bin/sh
# Builds and runs the sample meeting. The browser client is served first, because the native client takes longer to build.
# Arguments are passed to packaging/demo.
set -eu
cd "$(dirname "$0")/.."

groups=build
if [ -z "${DISPLAY:-}" ] && [ -z "${WAYLAND_DISPLAY:-}" ]; then
    groups='build demo'
    # Screenshots show the sample meeting's time zone, from Go's own database.
    ZONEINFO=$(${GO:-go} env GOROOT)/lib/time/zoneinfo.zip
    export ZONEINFO TZ=Asia/Ho_Chi_Minh
fi

echo "demo: the times below are for the first run on two cores; later runs take seconds"
echo "demo: building the browser client (about 2 minutes)"
BROTLI=${BROTLI:-5} packaging/while-installing.sh "$groups" packaging/browser.sh

# Unlike a release, this server is built with cgo if there is a C compiler. It then shares its packages with the tests.
echo "demo: building the server (about 2 minutes)"
mkdir -p bin
build="packaging/go.sh build -ldflags=-w -o"
packaging/while-installing.sh documents sh -c "$build bin/phonghop-server ./server && $build bin/phonghop-demo ./packaging/demo"

# The demo driver stops its child processes when it exits or is terminated.
exec bin/phonghop-demo -programs bin -build-client "$build bin/phonghop ./client" "$@"
