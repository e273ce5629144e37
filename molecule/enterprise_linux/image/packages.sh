#!/usr/bin/env bash
# Makes RPMs with the names, units, users and scriptlets of Enterprise Linux from Debian's programs, and two repositories of them.
set -euo pipefail
cd /opt
switch=(openvswitch-common openvswitch-switch python3-openvswitch)
ovn=(ovn-common ovn-central ovn-host)
python=(python3-netaddr python3-cryptography)

# The libraries of the programs come from Debian.
sources=("${switch[@]}" "${ovn[@]}" "${python[@]}")
mapfile -t libraries < <(apt-get install -s "${sources[@]}" | awk '$1 == "Inst" {print $2}' | grep -vxF "$(printf '%s\n' "${sources[@]}")")
DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "${libraries[@]}"

# The newer OVN comes from Debian sid.
mkdir trixie sid
mv /var/cache/apt/archives/*.deb trixie
# shellcheck disable=SC2016 # a variable of apt
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Codename: trixie' | sort -u | head -n 1)
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror sid main" > /etc/apt/sources.list.d/sid.list
apt-get update
(cd sid && apt-get download "${ovn[@]/%//sid}")

build() { # REPOSITORY SPEC NAME VERSION-BUILD [SUITE PACKAGE...]: the RPMs of one source, with the files of these Debian packages
    local repository=$1 spec=$2 name=$3 version=$4 suite=${5-} package root
    rm -rf tree lists
    mkdir tree lists
    echo '%defattr(-, root, root)' > lists/all
    for package in "${@:6}"; do
        root=tree/$package
        dpkg-deb --extract "$suite/$package"_*.deb "$root"
        rm -rf "${root:?}"/etc "$root"/usr/lib/systemd "$root"/usr/share/{doc,man,lintian,bash-completion}
        [ ! -d "units/$package" ] || install -D -m 644 -t "$root/usr/lib/systemd/system" "units/$package"/*
        find "$root" ! -type d -printf '"/%P"\n' | tee -a lists/all > "lists/$package"
    done
    rpmbuild -bb --quiet --define '_topdir /opt/build' --define "_rpmdir /srv/$repository" \
        --define "lab_name $name" --define "lab_version ${version%-*}" --define "lab_build ${version#*-}" "specs/$spec"
}
release() { dpkg-deb --field "$1"/ovn-common_*.deb Version | grep -oE '^[0-9.]+'; }

build nfv openvswitch openvswitch3.5 3.5.0-1 trixie "${switch[@]}"
build nfv openvswitch openvswitch3.6 3.6.0-1 trixie "${switch[@]}" # the programs of 3.5
build nfv ovn ovn25.03 "$(release trixie)-1" trixie "${ovn[@]}"
build nfv ovn "ovn$(release sid | cut -d . -f 1,2)" "$(release sid)-1" sid "${ovn[@]}"
build updates ovn ovn25.03 "$(release trixie)-2" trixie "${ovn[@]}"
for name in "${python[@]}"; do build nfv other "$name" 1-1 trixie "$name"; done
for name in bash openssl iproute-tc nftables policycoreutils-python-utils new-dependency old-agent; do build nfv other "$name" 1-1; done

mkdir -p /etc/yum.repos.d
for repository in nfv updates; do
    createrepo_c "/srv/$repository"
    printf '%s\n' "[$repository]" "name=$repository" "baseurl=file:///srv/$repository" gpgcheck=0 > "/srv/$repository.repo"
done
cp /srv/nfv.repo /etc/yum.repos.d
rm -rf build tree lists trixie sid /etc/apt/sources.list.d/sid.list /var/lib/apt/lists/*_sid_*
