#!/bin/sh
# Backs up the data with the old binary before an upgrade. The new server migrates
# the data when it starts, and older versions cannot open it afterwards.
set -eu
data=/var/lib/phonghop
backup=/var/backups/phonghop-before-upgrade.backup

# Skip the backup if it could fill the disk, because a full disk stops meetings.
fits() {
    needed=$(du -skL "$data" 2>/dev/null | cut -f1)
    free=$(df -Pk /var/backups | awk 'NR == 2 { print $4 }')
    [ "${needed:-0}" -lt $((${free:-0} / 2)) ]
}

old=$(command -v phonghop-server || true)
if [ -n "$old" ] && [ -s "$data/phonghop.db" ]; then
    mkdir -p /var/backups
    if ! fits; then
        echo "phonghop: not enough disk space for a pre-upgrade backup; daily backups are in $data/backups"
    elif (umask 077 && "$old" backup --data "$data" "$backup.new"); then
        mv -f "$backup.new" "$backup"
    else
        rm -f "$backup.new"
        echo "phonghop: the pre-upgrade backup failed; daily backups are in $data/backups"
    fi
fi
