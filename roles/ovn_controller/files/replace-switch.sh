#!/bin/sh
# Replaces the running Open vSwitch and ovn-controller by those of other systemd units, with their database and flows. Meanwhile the kernel forwards known
# traffic. If a step fails, the old ones start again. It continues if the connection of Ansible is lost.
#
# The environment has the old units, sockets and files (OLD_*), the new ones (NEW_*), and the addresses on the command line of the old database server.
set -eu
trap '' HUP PIPE
if [ -e "$NEW_FILE" ]; then
    echo "$NEW_FILE exists. Move it aside if you do not need it." >&2
    exit 1
fi
# systemd opens the socket of newer database servers, and starts a stopped server again when a client connects.
opened_by() { systemctl show --property=TriggeredBy --value "$1"; }
old_socket=$(opened_by "$OLD_DATABASE")
new_socket=$(opened_by "$NEW_DATABASE")

undo() {
    [ -z "$unfinished" ] || {
        systemctl stop ${new_socket:+"$new_socket"} "$NEW_CONTROLLER" "$NEW_SWITCH" "$NEW_DATABASE" || true
        [ -e "$OLD_FILE" ] || mv --no-target-directory "$NEW_FILE" "$OLD_FILE"
        systemctl --quiet enable ${old_socket:+"$old_socket"} "$OLD_DATABASE" "$OLD_SWITCH" "$OLD_CONTROLLER" || true # some cannot be enabled
        systemctl start "$OLD_DATABASE" "$OLD_SWITCH" "$OLD_CONTROLLER" || true
        OVS_RUNDIR="$OLD_RUN" ovs-vsctl --timeout=30 --retry --no-wait remove Open_vSwitch . other_config flow-restore-wait
    }
}

export OVS_RUNDIR="$OLD_RUN"
# ovs-save writes shell commands with the names of the bridges, and users of this host may be able to choose a name.
restore=$(ovs-vsctl --timeout=30 list-br | grep -x '[[:alnum:]_][[:alnum:]_.-]*' | xargs /usr/share/openvswitch/scripts/ovs-save save-flows)

unfinished=yes
trap undo EXIT
systemctl --quiet disable ${old_socket:+"$old_socket"} "$OLD_CONTROLLER" "$OLD_SWITCH" "$OLD_DATABASE"
# Some units remove the flows when they stop, or start a daemon again that has exited.
ovs-appctl --timeout=30 -t "$OLD_CONTROLLER_SOCKET" exit --restart || true
systemctl stop "$OLD_CONTROLLER"
ovs-appctl --timeout=30 -t "$OLD_SWITCH_SOCKET" exit || true
systemctl stop ${old_socket:+"$old_socket"} "$OLD_SWITCH" "$OLD_DATABASE"
# The user of the daemons can write in some of these directories, so no link there is followed.
mv --no-target-directory "$OLD_FILE" "$NEW_FILE"
chown --no-dereference --reference="$(dirname "$NEW_FILE")" "$NEW_FILE"

export OVS_RUNDIR="$NEW_RUN"
systemctl --quiet enable ${new_socket:+"$new_socket"} "$NEW_DATABASE" "$NEW_SWITCH" "$NEW_CONTROLLER" || true
systemctl start "$NEW_DATABASE"
ovs-vsctl --timeout=30 --retry --no-wait set Open_vSwitch . other_config:flow-restore-wait=true
for remote in $REMOTES; do
    [ -n "$(ovs-vsctl --timeout=30 --bare find Manager "target=\"$remote\"")" ] ||
        ovs-vsctl --timeout=30 --no-wait -- --id=@new create Manager "target=\"$remote\"" -- add Open_vSwitch . manager_options @new
done
systemctl start "$NEW_SWITCH"
tries=0
until ls "$NEW_RUN"/*.mgmt >/dev/null 2>&1 || [ $((tries += 1)) -gt 300 ]; do sleep 0.1; done # it accepts flows
eval "$restore" || true # ovn-controller writes what is missing
ovs-vsctl --timeout=30 --no-wait remove Open_vSwitch . other_config flow-restore-wait
systemctl start "$NEW_CONTROLLER"
unfinished=
