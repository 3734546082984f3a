#!/bin/sh
# Stops the server when the package is removed. During an upgrade the server
# keeps running until the new version is installed.
set -eu
case ${1:-} in
remove | deconfigure | 0) ;;
*) exit 0 ;;
esac
if command -v systemctl >/dev/null; then
    # On Debian a reinstallation looks like an upgrade, so the service stays
    # enabled until the purge and starts again when the package is reinstalled.
    [ "$1" != 0 ] || systemctl disable phonghop.service || true
    [ ! -d /run/systemd/system ] || systemctl stop phonghop.service
fi
