#!/bin/sh
# usage: ovn-backup.sh DATABASE DIRECTORY [KEEP]
#
# Backs up a database of this host to DATABASE-TIME.db.gz and a checksum file, in the format of the module northbound.ovn.ovsdb_backup.
# Unlike the module, it writes a backup on each run.
# It keeps the newest KEEP backups, or all for 0. Without a number, it keeps eight weeks. Damaged backups are neither counted nor removed.
# The leader of a cluster makes no backup, because a server does not respond while it writes a large database.
set -eu
umask 077
database=$1 directory=$2 keep=${3-}
case $database in
    OVN_Northbound) server=${OVN_RUNDIR:-/run/ovn}/ovnnb_db ;;
    OVN_Southbound) server=${OVN_RUNDIR:-/run/ovn}/ovnsb_db ;;
    OVN_IC_Northbound) server=${OVN_RUNDIR:-/run/ovn}/ovn_ic_nb_db ;;
    OVN_IC_Southbound) server=${OVN_RUNDIR:-/run/ovn}/ovn_ic_sb_db ;;
esac

# A standalone server does not have this command.
cluster=$(ovs-appctl -T 10 -t "$server.ctl" cluster/status "$database" 2>/dev/null) || cluster=
if echo "$cluster" | grep -q '^Role: leader' && [ "$(echo "$cluster" | grep -c '^    .* at ')" -gt 1 ]; then
    echo "$database: no backup here, because this member is the leader; the other members make one"
    exit 0
fi
# The data of a member without contact to its cluster may be old.
ovsdb-client -vconsole:off -t 30 wait "unix:$server.sock" "$database" connected || {
    echo "$database: no backup was made, because this member is not in contact with a leader" >&2
    exit 1
}
case $(ovs-appctl -T 10 -t "$server.ctl" ovsdb-server/sync-status) in
    *"not connected"* | *connecting* | *failed*)
        echo "$database: no backup was made, because this backup server is not in contact with the active one" >&2
        exit 1
        ;;
esac

# The directory may belong to another user, who could exchange everything in it. So only a new directory of our own is the working directory.
mkdir -p "$directory"
cd "$directory"
place=$(pwd -P)
# The lock on the working directory tells other programs that it is in use. One without a lock is from a killed program.
exec 8<.
flock 8
for old in .making-*; do # without a slash at the end, which would follow links
    [ ! -d "$old" ] || flock -n "$old" rm -rf "$old" || true
done
work=$(mktemp -d .making-XXXXXX)
trap 'rm -rf "$place/$work"' EXIT
cd "$work"
if ! [ -O . ] || [ "$(pwd -P)" != "$place/$work" ]; then
    echo "$directory: another program replaced $work" >&2
    exit 1
fi
exec 9<.
flock 9
exec 8<&-
ovsdb-client -t 600 --no-leader-only backup "unix:$server.sock" "$database" >plain
ovsdb-tool show-log plain >/dev/null # reads every record and verifies its checksum
until file=$database-$(date -u +%Y%m%dT%H%M%SZ).db.gz && [ ! -e "../$file" ]; do sleep 0.2; done
gzip -nc plain >"$file"
gzip -dc "$file" | cmp - plain
sha256sum "$file" >"$file.sha256"
sync --data "$file" "$file.sha256" # without --data, the Rust sync of Ubuntu flushes all file systems
mv "$file.sha256" "$file" ..
cd ..
echo "$directory/$file"

# Days are counted instead of measured, so neither a wrong clock nor a long shutdown deletes the history. backup_copies.py has the same rule.
case $keep in
    "" | *[!0-9]*) newest=14 days=57 ;;
    *[1-9]*) newest=$keep days=0 ;;
    *) exit 0 ;;
esac
set -- # the intact backups, the newest first
for old in "$database"-[0-9]*T[0-9]*Z.db.gz; do
    ! sha256sum --status --check "$old.sha256" 2>/dev/null || set -- "$old" "$@"
done
while [ $# -gt 0 ]; do
    old=$1
    shift
    previous=${1-}
    is_kept=false
    if [ "$newest" -gt 0 ]; then
        is_kept=true
        newest=$((newest - 1))
    fi
    if [ "$days" -gt 0 ] && [ "${old%T*}" != "${previous%T*}" ]; then # the first backup of its day
        is_kept=true
        days=$((days - 1))
    fi
    $is_kept || rm "$old" "$old.sha256"
done
