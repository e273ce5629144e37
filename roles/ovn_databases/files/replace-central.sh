#!/bin/sh
# Replaces the running database servers and ovn-northd with those of other systemd units, and moves the database files. If a step fails, the old units start
# again. The script continues if Ansible loses its connection, because a later run can only find daemons that are running.
#
# The environment has the units (OLD_UNITS, NEW_UNITS), and the files and control socket of each database that moves.
# shellcheck disable=SC2086 # the lists of units are split on purpose
set -euf
trap '' HUP PIPE

# Calls a function with the old file, the new file and the socket.
for_each_database() {
    [ -z "${OLD_NB_FILE-}" ] || "$1" "$OLD_NB_FILE" "$NEW_NB_FILE" "$OLD_NB_SOCKET"
    [ -z "${OLD_SB_FILE-}" ] || "$1" "$OLD_SB_FILE" "$NEW_SB_FILE" "$OLD_SB_SOCKET"
}

check_files() {
    if [ -e "$2" ]; then
        echo "$2 exists. Move it aside if you do not need it." >&2
        exit 1
    fi
    owner=$(stat --format=%U "$1")
    if [ "$owner" != root ] && [ "$owner" != openvswitch ]; then
        echo "$1 must belong to root or openvswitch. Check that it is the database of this site, and change its owner." >&2
        exit 1
    fi
}

transfer_leadership() {
    ovs-appctl --timeout=10 -t "$3" exit || true
}

# A copy would let the old server start the member a second time.
# The user of the daemons can write in some of these directories, so no link there is followed.
move() {
    mv --no-target-directory "$1" "$2"
    chown --no-dereference --reference="$(dirname "$2")" "$2"
}

move_back() {
    [ -e "$1" ] || move "$2" "$1"
}

undo() {
    systemctl --quiet disable --now -- $NEW_UNITS || true
    for_each_database move_back
    systemctl --quiet enable -- $OLD_UNITS || true # some cannot be enabled
    systemctl start -- $OLD_UNITS
}

for_each_database check_files
systemctl daemon-reload

trap undo EXIT
systemctl --quiet disable -- $OLD_UNITS
for_each_database transfer_leadership
systemctl stop -- $OLD_UNITS
for_each_database move
systemctl --quiet enable -- $NEW_UNITS
systemctl start -- $NEW_UNITS
trap - EXIT
