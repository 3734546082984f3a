#!/bin/sh
# Creates the user and the data folder of phonghop.service, and takes over the data of version 0.1.0.
# The package scripts and install.sh run it as root, before they start the service.
#
# Version 0.1.0 ran with DynamicUser: its data was in /var/lib/private/phonghop, and /var/lib/phonghop was a link.
# systemd can move that folder itself, but only while the link exists, and it then changes the owner of every file.
# The server takes such a database for a restored copy, and could no longer read its backups on other disks.
# So the new user gets the ID of the dynamic one, and no file changes.
#
# The script deletes no data. If it is interrupted, run it again.
set -eu
PATH=/usr/sbin:/usr/bin:/sbin:/bin
user=phonghop
data=/var/lib/phonghop
private=/var/lib/private/phonghop
replaced=/var/lib/phonghop.before-restore

has_systemd() { [ -d /run/systemd/system ]; }

is_on_own_disk() { # is_on_own_disk FOLDER: also if that disk is not mounted now
    mountpoint -q "$1" || findmnt --fstab --mountpoint "$1" >/dev/null 2>&1
}

is_in_use() { # is_in_use FOLDER: an interrupted restore does not count
    is_on_own_disk "$1" || [ -n "$(find "$1/" -mindepth 1 -maxdepth 1 ! -name 'restoring-*' 2>/dev/null)" ]
}

# Succeeds if the service may still run under a dynamic user.
needs_takeover() {
    [ -d "$private" ] || ! grep -q "^$user:" /etc/passwd
}

refuse_unmovable_data() {
    [ -d "$private" ] || return 0
    if is_on_own_disk "$private" || [ "$(stat -c %d "$private")" != "$(stat -c %d /var/lib/)" ]; then
        cat >&2 <<END
phonghop: $private nằm trên ổ đĩa riêng nên không tự chuyển được. Chưa có dữ liệu nào bị thay đổi.
($private is on a disk of its own, and cannot be moved. No data was changed.
Stop the service, delete the link $data, and mount or move that folder there. Remove the empty $private,
and install again.)
END
        exit 1
    fi
}

stop_service() {
    if has_systemd && [ "$(systemctl show --value -p LoadState phonghop.service)" != not-found ]; then
        systemctl stop phonghop.service
    fi
}

# Every step is one rename within a file system. --backup keeps whatever has the new name already.
move_private_data() {
    [ -d "$private" ] || return 0
    if [ -L "$data" ] && [ "$(readlink -f "$data")" = "$(readlink -f "$private")" ]; then
        rm "$data"
    fi

    if is_in_use "$data"; then
        # The recovery sheet of 0.1.0 led here: it had the link renamed, and the backup restored into a new folder.
        mv -T --backup=numbered "$private" "$replaced"
        cat <<END

  Có hai thư mục dữ liệu. Máy chủ dùng $data. Dữ liệu trước lần khôi phục được giữ trong $replaced.
  (There were two data folders. The server uses $data. The data from before the restore was kept in $replaced.)

END
    else
        mv -T --backup=numbered "$private" "$data"
        echo "phonghop: the data was moved from $private to $data."
    fi
    sync -f /var/lib/
}

# Prints the folders in which the old service could write, one on each line.
list_old_folders() {
    printf '%s\n' "$data" "$replaced"
    if has_systemd; then
        systemctl show --value -p ReadWritePaths phonghop.service | xargs -r -n 1 printf '%s\n' | sed 's/^[-+]*//'
    fi
}

# Prints the ID of the dynamic user, or nothing. systemd takes these IDs from 61184 to 65519. Since its version 257
# the data folder may belong to nobody instead, and only the backups show the ID.
find_dynamic_id() {
    list_old_folders | while IFS= read -r folder; do
        timeout 20 find "$folder/" -maxdepth 3 -path '*phonghop*' -uid +61183 -uid -65520 -printf '%U\n' -quit 2>/dev/null || true
    done | head -n 1
}

is_free_id() { # is_free_id ID
    ! getent passwd "$1" >/dev/null && ! getent group "$1" >/dev/null
}

# The group is created first, and so holds the ID if the script is interrupted.
create_user() {
    if ! getent group $user >/dev/null; then
        id=$(find_dynamic_id)
        if [ -n "$id" ] && is_free_id "$id"; then
            groupadd --system --gid "$id" $user
        else
            groupadd --system $user
        fi
    fi

    if ! getent passwd $user >/dev/null; then
        id=$(getent group $user | cut -d: -f3)
        set -- --system --gid $user --home-dir $data --no-create-home --shell /usr/sbin/nologin --comment 'phonghop server'
        getent passwd "$id" >/dev/null || set -- "$@" --uid "$id" --key SYS_UID_MAX=65519
        useradd "$@" $user
    fi

    case $(getent passwd $user) in
    */nologin | */false) ;;
    *) echo "phonghop: WARNING: the user $user can log in, and can read all of the room's data. See docs/admin/linux-service.md." >&2 ;;
    esac
}

# The lock file records when the database file was created and last changed, so that the server recognises a copy.
# chown changes the second time. If it is right so far, record 0, as a running server does.
keep_database_identity() {
    [ -f "$data/phonghop.lock" ] && [ -f "$data/phonghop.db" ] || return 0
    changed=$(stat -c %.9Z "$data/phonghop.db" | tr -cd 0-9)

    # The folder's owner may have created links, so neither dd follows one.
    lock=$(dd if="$data/phonghop.lock" iflag=nofollow,nonblock bs=4096 count=1 status=none) || return 0
    rm -f "$data/phonghop.lock.new"
    printf '%s\n' "$lock" | sed "2s/ $changed / 0 /" | (umask 077 && dd of="$data/phonghop.lock.new" conv=excl status=none)
    mv -T "$data/phonghop.lock.new" "$data/phonghop.lock"
}

# Needed after a restore by root, and if the ID of the dynamic user could not be kept. The data folder itself comes
# last, so that an interrupted run is repeated.
give_files_to_user() {
    [ "$(stat -L -c %u $data)" != "$(id -u $user)" ] || return 0

    old=$(find_dynamic_id)
    if [ -n "$old" ] && [ "$old" != "$(id -u $user)" ]; then
        list_old_folders | grep -vx $data | while IFS= read -r folder; do
            [ ! -d "$folder" ] || find "$folder/" -path '*phonghop*' -uid "$old" -execdir chown -h $user:$user {} + ||
                echo "phonghop: give the backups in $folder to the user $user." >&2
        done
    fi

    keep_database_identity
    find $data/ -depth -execdir chown -h $user:$user {} +
}

if needs_takeover; then
    refuse_unmovable_data
    stop_service
    move_private_data
fi
create_user
[ -e $data ] || mkdir -m 0700 $data
give_files_to_user
chmod 0700 $data
