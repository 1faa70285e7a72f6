# shellcheck shell=bash
# The disk, kernel and initrd of an emulated Debian 12, for scripts/checks/check-deploy.
#
#     make_image build/guest/image libuv1 libssl3 ...     # what Dunlin's packages depend on
#
# The guest has no network. So those dependencies lie in /repository, where its apt finds them, and
# /base.tar is a bare system with the same repository, which stands in for the images' bases.

# No udev: it is slow under emulation. Docker starts no container without apparmor.
GUEST_PACKAGES=(systemd systemd-sysv dbus kmod tiny-initramfs linux-image-cloud-amd64 iproute2
    procps redis-tools curl xfsprogs docker.io apparmor iptables containernetworking-plugins openssl
    slurmctld slurmd slurm-client munge)
# A part starts what it needs. Emulation is too slow for the rest.
UNITS_OFF=(docker.service docker.socket containerd.service slurmctld.service slurmd.service
    munge.service apparmor.service)
UNITS_MASKED=(getty@.service serial-getty@.service apt-daily.timer apt-daily-upgrade.timer
    dpkg-db-backup.timer e2scrub_all.timer e2scrub_reap.service fstrim.timer
    getty-static.service systemd-logind.service systemd-sysusers.service)

inside() { # root command...
    DEBIAN_FRONTEND=noninteractive LC_ALL=C unshare --mount --pid --fork \
        --mount-proc="$1/proc" chroot "$@"
}

make_bare_system() { # root
    local mirror
    # shellcheck disable=SC2016 # apt expands it
    read -r mirror < <(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' \
        'Identifier: Packages') || true
    debootstrap --variant=minbase bookworm "$1" "${DEBIAN_MIRROR:-$mirror}"
    printf '%s\n' force-unsafe-io 'path-exclude=/usr/share/locale/*' >"$1/etc/dpkg/dpkg.cfg.d/guest"
    rm -rf "$1"/usr/share/{doc,info,locale,man}/* "$1"/var/cache/apt/archives/*.deb
    inside "$1" apt-get update
}

make_repository() { # root package...
    inside "$1" apt-get install -y --no-install-recommends --download-only "${@:2}"
    mkdir "$1/repository"
    mv "$1"/var/cache/apt/archives/*.deb "$1/repository"
    env -C "$1/repository" dpkg-scanpackages . >"$1/repository/Packages"
}

go_offline() { # root
    echo 'deb [trusted=yes] file:/repository ./' >"$1/etc/apt/sources.list"
    rm -rf "$1"/var/lib/apt/lists/* "$1"/var/cache/apt/{*.bin,archives/*.deb}
    : >"$1/etc/resolv.conf"
}

install_guest_packages() { # root
    printf '#!/bin/sh\nexit 101\n' >"$1/usr/sbin/policy-rc.d"
    chmod +x "$1/usr/sbin/policy-rc.d"
    mkdir "$1/etc/tiny-initramfs"
    printf '%s\n' AUTO_MODULES=no MICROCODE=no \
        INCLUDE_MODULES=virtio_pci,virtio_blk,virtio_console,virtio_rng \
        >"$1/etc/tiny-initramfs/tiny-initramfs.conf"
    inside "$1" apt-get install -y --no-install-recommends "${GUEST_PACKAGES[@]}"
    rm "$1/usr/sbin/policy-rc.d"
}

# At each boot the guest runs one stage from its second disk, and turns itself off.
configure_guest() { # root
    echo guest >"$1/etc/hostname"
    echo '127.0.0.1 localhost guest' >"$1/etc/hosts"
    mkdir "$1/payload"
    cat >"$1/etc/systemd/system/stage.service" <<'END'
[Unit]
After=multi-user.target
SuccessAction=poweroff
FailureAction=poweroff

[Service]
ExecStartPre=mount -r /dev/vdb /payload
ExecStart=/payload/in_guest/run_stage.sh
StandardOutput=file:/dev/hvc0

[Install]
WantedBy=multi-user.target
END
    inside "$1" systemctl enable stage.service
    inside "$1" systemctl disable "${UNITS_OFF[@]}"
    inside "$1" systemctl mask "${UNITS_MASKED[@]}"
}

make_image() { # folder dependency...
    local root=$1/root base=$1/base
    make_bare_system "$root"
    make_repository "$root" "${@:2}"
    cp -a "$root" "$base"
    go_offline "$base"
    tar -C "$base" -cf "$root/base.tar" .
    install_guest_packages "$root"
    go_offline "$root"
    inside "$root" apt-get update
    configure_guest "$root"
    cp "$root"/boot/vmlinuz-* "$1/vmlinuz"
    cp "$root"/boot/initrd.img-* "$1/initrd.img"
    mke2fs -q -t ext4 -E lazy_itable_init=0 -d "$root" "$1/root.img" 12G
    rm -rf --one-file-system "$root" "$base"
}
