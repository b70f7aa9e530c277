# Tests source this file to run the real apt and dpkg on empty packages in the folder $work, without root. They call
# make_tools in that folder first. A stand-in for sudo runs its command as it is.
# shellcheck shell=bash
fail() { echo "FAILED: $*" >&2 && exit 1; }
skip() { echo "$*" >&2 && exit 77; }
for tool in apt-get dpkg dpkg-deb; do command -v $tool >/dev/null || skip "$tool is missing"; done
umask 022
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# publish NAME VERSION [FIELD]: adds a package to the repository. Its postinst script fails while the file `broken`
# exists, and kills dpkg if `interrupted` does.
publish() {
  local file=$1_${2#*:}.deb
  mkdir -p package/DEBIAN
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: test <test@example.com>\nDescription: empty\n%s' \
    "$1" "$2" "${3:+$3$'\n'}" >package/DEBIAN/control
  cat >package/DEBIAN/postinst <<END
#!/bin/sh
if [ -e $work/interrupted ]; then rm $work/interrupted && kill -KILL \$PPID; fi
[ ! -e $work/broken ]
END
  chmod 755 package/DEBIAN/postinst
  dpkg-deb --build package "repository/$file" >/dev/null
  cat package/DEBIAN/control >>repository/Packages
  printf 'Filename: ./%s\nSize: %s\nSHA256: %.64s\n\n' "$file" "$(stat -c %s "repository/$file")" \
    "$(sha256sum "repository/$file")" >>repository/Packages
}

make_tools() {
  mkdir -p bin repository root/var/{lib/dpkg/updates,lib/apt/lists/partial,cache/apt/archives/partial,log/apt}
  mkdir -p root/etc/apt/{apt.conf.d,preferences.d,sources.list.d}
  : >root/var/lib/dpkg/status
  echo "deb [trusted=yes] file:$work/repository ./" >root/etc/apt/sources.list
  # shellcheck disable=SC2016  # for the stand-in
  printf '#!/bin/sh\ncase $1 in -*) shift ;; esac\nexec "$@"\n' >bin/sudo
  printf '#!/bin/sh\nexec %s --root=%s --log=/dev/null --force-not-root --force-script-chrootless "$@"\n' \
    "$(command -v dpkg)" "$work/root" >bin/dpkg
  chmod 755 bin/*
  cat >apt.conf <<END
Dir "$work/root";
Dir::State::status "$work/root/var/lib/dpkg/status";
Dir::Bin::dpkg "$work/bin/dpkg";
APT::Sandbox::User "root";
END
  export APT_CONFIG=$work/apt.conf PATH=$work/bin:$PATH:/usr/sbin:/sbin
}
