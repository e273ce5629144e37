#!/usr/bin/env bash
# Replaces the package sources with one that has the host image's OVN and Open vSwitch under a newer version.
# installed.list has the entries of the installed version, for the file Packages.
set -euo pipefail
mkdir /srv/update
cd /srv/update

entry() { # FILE
    dpkg-deb --field "$1"
    printf '%s\n' "Filename: ./$1" "Size: $(stat --format=%s "$1")" "SHA256: $(sha256sum "$1" | cut -d ' ' -f 1)" ''
}

for name in ovn-common ovn-central ovn-host openvswitch-common openvswitch-switch python3-openvswitch; do
    apt-get download "$name"
    mv "$name"_*.deb "$name.deb"
    version=$(dpkg-deb --field "$name.deb" Version)
    dpkg-deb --raw-extract "$name.deb" "$name"
    sed -i "/^\(Version\|Depends\):/s/$version/&+lab/g" "$name/DEBIAN/control"
    dpkg-deb -Znone --build "$name" "$name-update.deb"
    entry "$name.deb" >>installed.list
    entry "$name-update.deb" >>Packages
done

mv /etc/apt/sources.list .
echo 'deb [trusted=yes] copy:/srv/update ./' >/etc/apt/sources.list
apt-get update -q
