#!/bin/sh
# Runs a command while debian-packages.sh installs what is missing of some groups, and returns the command's status.
# If the packages cannot be installed, for example without root, it says what is missing and goes on.
#
#   while-installing.sh 'GROUP...' COMMAND...
set -eu
groups=$1
shift
packages=$(dirname "$0")/debian-packages.sh

# shellcheck disable=SC2086 # one argument per group
missing=$("$packages" --list $groups)
[ -n "$missing" ] || exec "$@"

explain() {
    echo "These Debian packages are missing, and $1:$missing"
    case $groups in *documents*) echo "Without LibreOffice, Word and Excel files are refused; without Tesseract, scans cannot be searched." ;; esac
    echo "To add them later, run as root: apt-get install --no-install-recommends$missing"
} >&2

# sudo must ask for the password now, because it cannot in the background.
can_install() {
    command -v apt-get >/dev/null || return 1
    [ "$(id -u)" -ne 0 ] || return 0
    command -v sudo >/dev/null && { sudo -n true 2>/dev/null || { [ -t 0 ] && sudo -v -p 'Password to install packages (%u): '; }; }
}
if ! can_install; then
    explain 'cannot be installed without root and apt-get'
    exec "$@"
fi

echo "installing in the background:$missing"
log=$(mktemp)
trap 'rm -f "$log"' EXIT
# shellcheck disable=SC2086
"$packages" $groups >"$log" 2>&1 </dev/null &
installer=$!
status=0
"$@" || status=$?
! kill -0 $installer 2>/dev/null || echo "waiting for the packages"
wait $installer || { tail -n 5 "$log" >&2 && explain 'their installation failed'; }
exit $status
