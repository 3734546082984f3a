# shellcheck shell=bash
# Steps and assertions of scenarios.sh.

data=/var/lib/phonghop
private=/var/lib/private/phonghop
settings=/etc/phonghop/server.env
url=https://127.0.0.1:8443
output=/test/output # of the last command that was given to run

fail() {
    echo "FAIL: $*"
    echo "in: ${FUNCNAME[*]:1}; lines: ${BASH_LINENO[*]}"
    tail -n 30 "$output"
    journalctl --no-pager -o cat -n 30 -u phonghop
    exit 1
} >&2

run() { "$@" >"$output" 2>&1 || fail "$*"; }
expect() { "$@" || fail "expected: $*"; }
expect_not() { ! "$@" || fail "not expected: $*"; }
expect_equal() { [ "$1" = "$2" ] || fail "got '$1', want '$2'"; }
expect_output() { grep -q -- "$1" "$output" || fail "the output lacks: $1"; }

wait_for() { # wait_for COMMAND...: the limit is long, because other tests use the same processors
    local deadline=$((SECONDS + 180))
    until "$@" >/dev/null 2>&1; do
        [ $SECONDS -lt $deadline ] || fail "timed out: $*"
        [ "$(systemctl show --value -p NRestarts phonghop)" -lt 3 ] || fail 'the service keeps exiting'
        sleep 0.2
    done
}

install_deb() { run dpkg -i "${@:2}" "/test/$1"/*.deb; } # install_deb old|new|next DPKG_OPTION...

# The rpm database is empty, so it has none of the dependencies.
run_rpm() { run rpm --force-debian --nodeps "$@"; }

# reset removes all that a scenario leaves behind.
reset() {
    systemctl disable --now phonghop 2>/dev/null || true
    dpkg -P phonghop-server >/dev/null 2>&1
    rpm --force-debian -e phonghop-server >/dev/null 2>&1 || true
    umount /mnt/backup 2>/dev/null || true
    userdel phonghop 2>/dev/null || true
    userdel other 2>/dev/null || true
    rm -rf $data* $private /etc/phonghop /etc/systemd/system/phonghop.service* /usr/local/bin/* /var/backups/phonghop* /mnt/* /srv/*
    systemctl daemon-reload
    systemctl reset-failed
    hash -r # install.sh has another place for the program
}

api() { # api PATH CURL_OPTION...
    curl --silent --show-error --insecure --max-time 180 -H "Authorization: Bearer ${token:-}" "${@:2}" "$url$1"
}

wait_for_room() { wait_for api /v1/room --fail; }

restart() {
    run systemctl restart phonghop
    wait_for_room
}

sign_in() {
    local request
    request=$(jq -n --arg person "$person" --arg pin "$pin" '{person: $person, pin: $pin, device: {id: "test"}}')
    token=''
    token=$(api /v1/sessions --json "$request" | jq -r .token)
    [ "$token" != null ] || fail 'cannot sign in'
}

set_up_room() {
    person=tran-thi-thu-van
    pin=480263
    wait_for curl --fail http://127.0.0.1:8443
    run env PHONGHOP_PIN=$pin phonghop-server setup --room 'Phòng họp số 2' --secretary 'Trần Thị Thu Vân'
    wait_for_room
    sign_in
}

# create_sample_room replaces the empty room of version 0.1.0 by one with people, meetings and documents.
create_sample_room() {
    wait_for curl http://127.0.0.1:8443
    run systemctl stop phonghop
    find $data/ -mindepth 1 -delete
    systemd-run --quiet --pipe --wait -p DynamicUser=yes -p User=phonghop -p StateDirectory=phonghop -p StateDirectoryMode=0700 \
        phonghop-server demo --data $data --json >/test/people.json 2>"$output" </dev/null || fail 'cannot create the sample room'
    person=$(jq -r 'map(select(.role == "secretary"))[0].id' /test/people.json)
    pin=$(jq -r 'map(select(.role == "secretary"))[0].pin' /test/people.json)
    restart
    sign_in
    expect test -L $data
}

upload() { api "/v1/documents?name=${1##*/}" --data-binary "@$1" >"$output"; } # upload FILE

query() { sqlite3 -readonly -cmd '.timeout 10000' $data/phonghop.db "$@"; }

# describe_room prints what an upgrade or a restore must keep.
describe_room() {
    api /v1/meetings --fail | jq -S .meetings
    query '.mode quote' "SELECT * FROM entry WHERE id <= $last_entry ORDER BY id" | sha256sum
    (cd $data && find documents secret.key tls -type f | sort | xargs sha256sum)
}

# describe_history prints what changes when the server takes its database for a restored copy.
describe_history() { query "SELECT value FROM setting WHERE name = 'epoch'"; }

remember_room() {
    last_entry=$(query 'SELECT max(id) FROM entry') # the server adds more while it extracts text
    describe_room >/test/room
    history=$(describe_history)
    expect test -n "$history"
}

expect_same_room() {
    describe_room | diff /test/room - >"$output" || fail 'the room has changed'
    run phonghop-server verify-log --data $data
}

expect_fixed_user() {
    expect grep -q '^phonghop:' /etc/passwd
    expect_equal "$(stat -c '%F %a %U:%G' $data)" 'directory 700 phonghop:phonghop'
    expect_equal "$(find $data ! -user phonghop)" ''
    expect_not test -e $private
}

# expect_upgraded checks that the service runs the remembered room, with its sessions, and does not think it was restored.
expect_upgraded() {
    wait_for_room
    expect_fixed_user
    expect_equal "$(ps -o user= -p "$(systemctl show --value -p MainPID phonghop)")" phonghop
    expect_same_room
    expect_equal "$(describe_history)" "$history"
}

is_backup_finished() { api /v1/backups --fail | jq -e '.running | not'; }

back_up() {
    run api /v1/backups --fail -X POST
    wait_for is_backup_finished
    api /v1/backups >"$output"
    expect_equal "$(jq -r '[.problem // "ok", (.backups | length > 0)] | join(" ")' "$output")" 'ok true'
}

count_backups() { api /v1/backups | jq '.backups | length'; }

health() { api '/v1/health-report?lang=en' | jq -r --arg id "$1" '.checks[] | select(.id == $id) | .state'; } # health CHECK

# watch_program PROGRAM puts a script in front of a converter. The script records what the converter can reach in its working
# folder below cache, which is the only place where it can write.
watch_program() {
    cat >"/usr/local/bin/$1" <<END
#!/bin/sh
keys=hidden server=hidden
[ ! -r $data/secret.key ] || keys=readable
grep -qsx bwrap /proc/1/comm || server=visible # it has no PID namespace of its own
echo "keys \$keys, server \$server, network \$(tail -n +3 /proc/net/dev | cut -d: -f1 | xargs)" >>"\${HOME%/run-*}/$1.seen"
exec /usr/bin/$1 "\$@"
END
    chmod +x "/usr/local/bin/$1"
}

expect_sandboxed() { # expect_sandboxed PROGRAM
    expect_equal "$(sort -u $data/cache/*/"$1.seen")" 'keys hidden, server hidden, network lo'
}

# restore_by_sheet runs the commands of the recovery sheet in /test/sheet. BACKUPS is the folder that the sheet names as the default.
restore_by_sheet() {
    local backups commands command
    backups=$(sed -n 's/.*BACKUPS: the backup folder, by default \([^)]*\)).*/\1/p' /test/sheet)
    mapfile -t commands < <(sed -n 's/^     \(sudo .*\)/\1/p' /test/sheet)
    expect_equal ${#commands[@]} 4
    for command in "${commands[@]}"; do
        run_in_terminal "${command/BACKUPS/$backups}"
    done
}

# run_in_terminal COMMAND provides a terminal, in which restore asks for the key and for a confirmation.
run_in_terminal() { type_answers "$1" | run script --quiet --return --command "$1" /dev/null; }

type_answers() { # type_answers COMMAND
    [[ $1 == *' restore '* ]] || return 0
    grep -o 'AGE-SECRET-KEY-1.*' /test/sheet
    echo y
}
