#!/bin/bash
# The scenarios of the package test. run.sh starts this script in a container. Never run it elsewhere: it deletes the room.
#
# /test/old has the packages and the archive of version 0.1.0, /test/new those under test, and /test/next the same
# packages with a higher version.
set -Eeuo pipefail
if [ "$(cat /run/host/container-manager 2>/dev/null)" != systemd-nspawn ] || [ "$0" != /test/scenarios.sh ]; then
    echo 'run make package-test instead' >&2
    exit 1
fi
export LANG=C.UTF-8
# shellcheck source=packaging/linux/test/helpers.sh
. /test/helpers.sh
trap 'fail "exit status $? of: $BASH_COMMAND"' ERR

# prepare_host makes the container more like a real machine.
prepare_host() {
    mount --make-rshared /

    # A network for mDNS. It has no way out of the container.
    ip link add lan type veth peer name switch
    ip address add 192.0.2.1/24 dev lan
    ip link set lan up
    ip link set switch up
    : >"$output"
}

# check_first_installation checks a package that was just installed, and sets up a room.
check_first_installation() {
    expect_output 'phonghop-server setup'
    expect_equal "$(stat -c %a $settings)" 600
    expect grep -q '^ExecStart=/usr/bin/phonghop-server ' /usr/lib/systemd/system/phonghop.service
    expect systemctl is-enabled --quiet phonghop
    set_up_room
    echo '#mine' >>$settings
}

# check_upgrade COMMAND... upgrades the running server.
check_upgrade() {
    local process
    remember_room
    process=$(systemctl show --value -p MainPID phonghop)
    "$@"
    expect_not grep -q 'phonghop-server setup' "$output"
    expect_upgraded
    expect test "$(systemctl show --value -p MainPID phonghop)" != "$process"
    expect grep -q '#mine' $settings
    run phonghop-server restore --check /var/backups/phonghop-before-upgrade.backup
}

expect_removed() {
    expect_output "sudo rm -r $data"
    expect_not systemctl is-active --quiet phonghop
    expect_not test -e /usr/bin/phonghop-server
    expect test -s $data/phonghop.db
}

expect_disabled() { expect_not test -L /etc/systemd/system/multi-user.target.wants/phonghop.service; }

scenario_deb() {
    install_deb new
    check_first_installation
    expect_fixed_user
    expect test "$(id -u phonghop)" -lt 1000
    run systemd-analyze security --threshold=35 phonghop # in tenths
    tail -n 1 "$output"
    check_upgrade install_deb next

    run dpkg -r phonghop-server
    expect_removed
    expect grep -q '#mine' $settings
    install_deb next
    expect_upgraded

    run dpkg -P phonghop-server
    expect_removed
    expect_disabled
    expect_not test -e $settings
}

scenario_rpm() {
    run rpm -q --requires -p /test/new/*.rpm
    expect_output bubblewrap
    run_rpm -i /test/new/*.rpm
    check_first_installation
    check_upgrade run_rpm -U /test/next/*.rpm
    run_rpm -V --noconfig phonghop-server

    run_rpm -e phonghop-server
    expect_removed
    expect_disabled
    expect grep -q '#mine' $settings.rpmsave
}

has_recognised_text() { [ "$(grep -c . $data/cache/ocr/tesseract.seen)" -gt 1 ] && query '.dump' | grep -q 'KIỂM TRA'; }

scenario_sandbox() {
    local program file
    for program in soffice heif-convert tesseract; do watch_program $program; done
    install_deb new
    set_up_room

    for file in times-new-roman-bold.docx dotted-lines.doc total-still-to-be-calculated.xlsx two-options-on-one-slide.pptx; do
        upload /test/samples/$file
        expect_output '"hash"'
    done
    expect_sandboxed soffice
    upload /test/samples/held-upright.heic
    expect_output '"hash"'
    expect_sandboxed heif-convert
    upload /test/scan.png
    expect_output '"hash"'
    wait_for has_recognised_text
    expect_sandboxed tesseract
    expect_equal "$(health office) $(health ocr)" 'good good'
    # On a real machine, a mount below /proc costs the sandbox its PID namespace. Under systemd-nspawn it does not.
    expect_not grep ' /proc/' "/proc/$(systemctl show --value -p MainPID phonghop)/mounts"

    # Some distributions forbid user namespaces.
    mkdir /etc/systemd/system/phonghop.service.d
    printf '[Service]\nRestrictNamespaces=\nRestrictNamespaces=yes\n' >/etc/systemd/system/phonghop.service.d/broken.conf
    systemctl daemon-reload
    restart
    upload /test/letter.rtf
    expect_output sandbox_unavailable
    upload /test/scan.jpg
    expect_output '"hash"'
    expect_equal "$(find $data/cache -name '*.seen')" ''
    expect_equal "$(health office) $(health ocr)" 'bad bad'
    expect_not phonghop-server doctor --lang en >"$output"
    expect_output 'refused'
    run journalctl -u phonghop --grep 'office conversion is turned off'

    # The container image does not require the sandbox.
    echo PHONGHOP_REQUIRE_SANDBOX=false >>$settings
    restart
    upload /test/letter.rtf
    expect_output '"hash"'
    expect grep -q 'keys readable, server visible' $data/cache/office/soffice.seen
    expect_equal "$(health office)" warning
}

is_announced() { avahi-browse --terminate --resolve --parsable _phonghop._tcp | grep '^=;lan;.*;192.0.2.1;8443;'; }

scenario_network() {
    install_deb new
    set_up_room
    run systemctl start avahi-daemon
    wait_for is_announced
    run systemctl stop avahi-daemon.socket avahi-daemon

    # bubblewrap refuses to run with capabilities, so it must not inherit this one.
    mkdir /etc/systemd/system/phonghop.service.d
    printf '[Service]\nAmbientCapabilities=CAP_NET_BIND_SERVICE\n' >/etc/systemd/system/phonghop.service.d/port.conf
    echo PHONGHOP_LISTEN=:443 >>$settings
    systemctl daemon-reload
    local url=https://127.0.0.1
    restart
    upload /test/letter.rtf
    expect_output '"hash"'
}

mount_backup_disk() {
    mount -t tmpfs -o mode=0755 disk /mnt/backup
    install -d -m 0700 -o phonghop -g phonghop /mnt/backup/phonghop
}

scenario_backup_disk() {
    install_deb new
    set_up_room
    mkdir /mnt/backup
    echo PHONGHOP_BACKUPS=/mnt/backup/phonghop >>$settings
    restart

    # A disk that is connected after the start, and then one that replaces a disk which was there at the start.
    for _ in 1 2; do
        mount_backup_disk
        back_up
        run phonghop-server restore --check /mnt/backup/phonghop
        restart
        umount /mnt/backup
    done
}

run_root_commands() {
    rm -f /test/room.backup
    run phonghop-server backup --data $data /test/room.backup
    run phonghop-server verify-log --data $data
    run phonghop-server backup-key show
    run phonghop-server allow-installers --data $data /test/SHA256SUMS
    phonghop-server doctor >"$output" || true # it reports a stopped service
    expect_fixed_user
}

scenario_restore() {
    install_deb new
    set_up_room
    upload /test/letter.rtf
    echo "$(sha256sum </dev/null | cut -c 1-64)  phonghop-android.apk" >/test/SHA256SUMS
    remember_room
    run_root_commands
    run systemctl stop phonghop
    run_root_commands
    timeout --preserve-status 5 phonghop-server serve --data $data >"$output" 2>&1 || true # as someone who looks for a fault
    restart
    expect_upgraded

    phonghop-server backup-key show >/test/sheet
    run phonghop-server backup-key confirm "$(grep -o 'AGE-SECRET-KEY-1.*' /test/sheet | tail -c 7)"
    expect_fixed_user
    # The second time, the folder of the first restore is in the way.
    for _ in 1 2; do
        back_up
        restore_by_sheet
        wait_for_room
        sign_in
        expect_fixed_user
        expect_same_room
    done
    expect_equal "$(find $data.old* -maxdepth 1 -name phonghop.db | wc -l)" 2

    run tar -c -f /test/data.tar $data
    run tar -t -f /test/data.tar
    expect_output 'phonghop/phonghop.db$'
    expect_output 'phonghop/documents/../.'
}

# start_old_room runs the sample room under version 0.1.0, with backups on another disk as its guide described.
start_old_room() {
    install -d -m 1777 /srv/backups
    mkdir /etc/systemd/system/phonghop.service.d
    printf '[Service]\nReadWritePaths=-/srv/backups\n' >/etc/systemd/system/phonghop.service.d/backups.conf
    printf 'PHONGHOP_BACKUPS=/srv/backups\n#mine\n' >>$settings
    systemctl daemon-reload
    create_sample_room
    remember_room
    back_up
}

expect_backups_continue() {
    back_up
    expect_equal "$(find /srv/backups -mindepth 1 -maxdepth 1 | wc -l)" 1
    expect test "$(count_backups)" -gt 1
}

scenario_upgrade_deb() {
    install_deb old
    start_old_room
    check_upgrade install_deb new
    expect_backups_continue
    upload /test/letter.rtf
    expect_output '"hash"'
}

scenario_upgrade_rpm() {
    run_rpm -i /test/old/*.rpm
    start_old_room
    check_upgrade run_rpm -U /test/new/*.rpm
    expect_backups_continue
}

# Another package can make systemd load the new unit before the user exists.
unpack_reload_and_configure() {
    run dpkg --unpack /test/new/*.deb
    systemctl daemon-reload
    run dpkg --configure phonghop-server
}

scenario_upgrade_running_but_disabled() {
    install_deb old
    start_old_room
    run systemctl disable phonghop
    check_upgrade unpack_reload_and_configure
    expect_disabled
}

scenario_upgrade_stopped_with_taken_id() {
    install_deb old
    start_old_room
    run systemctl disable --now phonghop
    run useradd --no-create-home --uid "$(stat -c %u $private)" other
    install_deb new
    expect_not systemctl is-active --quiet phonghop
    expect_fixed_user
    restart
    expect_upgraded
    expect_backups_continue
}

scenario_upgrade_after_purge() {
    install_deb old
    start_old_room
    run dpkg -P phonghop-server
    install_deb new
    expect_upgraded
}

# prepare_one_step runs prepare-service.sh, and ends it with status 99 after its first change.
prepare_one_step() {
    bash -c 'for tool in rm mv groupadd useradd; do eval "$tool() { command $tool \"\$@\" && exit 99; }"; done
        . /test/new/prepare-service.sh' >"$output" 2>&1
}

scenario_upgrade_interrupted() {
    local steps=0 id
    install_deb old
    start_old_room
    id=$(stat -c %u $private)
    until prepare_one_step; do
        expect_equal $? 99
        steps=$((steps + 1))
        expect test $steps -le 4
    done
    expect_equal "$steps $(id -u phonghop)" "4 $id"
    install_deb new
    expect_upgraded
}

scenario_upgrade_after_old_recovery_sheet() {
    install_deb old
    start_old_room
    phonghop-server backup-key show >/test/sheet
    run systemctl stop phonghop
    touch $private/only-here
    mv $data $data.old
    run phonghop-server restore --data $data --recovery-key /test/sheet /srv/backups
    systemctl start phonghop
    wait_for journalctl -u phonghop --grep 238/STATE_DIRECTORY

    install_deb new
    expect_output "kept in $data.before-restore"
    wait_for_room
    sign_in
    expect_fixed_user
    expect_same_room
    expect test -e $data.before-restore/only-here -a -s $data.before-restore/phonghop.db
    expect_not test -e $data/only-here
    back_up
}

# scenario_downgrade runs the commands of the guide.
scenario_downgrade() {
    local commands command
    install_deb old
    start_old_room
    phonghop-server backup-key show >/test/sheet
    check_upgrade install_deb new

    mapfile -t commands < <(sed -n '/^## Go back to 0.1.0/,/^## /s/^       \(sudo .*\)/\1/p' /test/linux-service.md)
    expect_equal ${#commands[@]} 7
    for command in "${commands[@]}"; do
        run_in_terminal "cd /test/old && $command"
        [[ $command != *'dpkg -i'* ]] || wait_for curl http://127.0.0.1:8443
    done
    wait_for_room
    sign_in
    expect cmp /usr/bin/phonghop-server /test/old/phonghop-server
    expect test -s $data.newer/phonghop.db
    expect_same_room
    back_up

    check_upgrade install_deb new
}

# The service's user may put links into the data folder.
scenario_planted_link() {
    install_deb new
    set_up_room
    run systemctl stop phonghop
    (umask 077 && echo 'only for root' >/srv/secret)
    ln -sf /srv/secret $data/phonghop.lock
    chown nobody $data
    run /usr/lib/phonghop/prepare-service.sh
    expect_not runuser -u phonghop -- grep -rqs 'only for root' $data
    expect_equal "$(stat -c %U /srv/secret) $(cat /srv/secret)" 'root only for root'
}

run_install_script() { # run_install_script old|new
    printf 'Phòng họp số 2\nTrần Thị Thu Vân\n480263\n' | run "/test/$1/install.sh"
}

scenario_install_script() {
    run_install_script new
    expect_fixed_user
    reset

    run_install_script old
    start_old_room
    run_install_script new
    expect_upgraded
    expect_backups_continue
}

scenario_package_after_install_script() {
    run_install_script old
    start_old_room
    install_deb new --force-confold # the default answer to dpkg's question about the settings
    expect_output 'taken over'
    expect_not grep -q 'phonghop-server setup' "$output"
    expect_not test -e /etc/systemd/system/phonghop.service
    expect_upgraded
}

make_sample_files() {
    # shellcheck disable=SC2028 # these are RTF's escapes
    echo '{\rtf1\uc1\fs48 KI\u7874?M TRA V\u258?N B\u7842?N\par}' >/test/letter.rtf
    run soffice --convert-to pdf --outdir /test /test/letter.rtf
    run pdftoppm -r 200 -singlefile -png /test/letter.pdf /test/scan
    run pdftoppm -r 100 -singlefile -jpeg /test/letter.pdf /test/scan
}

prepare_host
make_sample_files
# shellcheck disable=SC2046 # the names have no spaces
[ $# -gt 0 ] || set -- $(sed -n 's/^scenario_\(.*\)() {$/\1/p' "$0")
for name; do
    started=$SECONDS
    "scenario_$name"
    reset
    echo "ok  $name ($((SECONDS - started)) s)"
done
touch /test/passed
