# shellcheck shell=bash
# Runs stages of tests/deploy/in_guest/ in QEMU. All files of a guest lie in the folder $work.
#
#     new_guest build/guest/image
#     cp FILE "$work/payload"             # the guest has it as /payload/FILE
#     boot under_systemd before_reboot    # that function of that file; fails if it does
#     boot under_systemd after_reboot     # on the same disks

# Against an emulator that hangs. Waits within the guest have limits of their own.
BOOT_LIMIT=2h

new_guest() { # folder of the image
    image=$1 disks=() emulator=
    rm -rf "${work:?}"
    mkdir -p "$work/payload"
    cp -r tests/deploy/in_guest "$work/payload"
    qemu-img create -q -f qcow2 -F raw -b "$image/root.img" "$work/root.qcow2"
    trap '[ -z "$emulator" ] || cut_power' EXIT
}

# /dev/vdc, /dev/vdd and so on. A killed emulator also loses what qcow2 has not flushed.
add_disk() { # name
    qemu-img create -q -f qcow2 "$work/$1.qcow2" 8G
    disks+=(-drive "file=$work/$1.qcow2,if=virtio")
}

remove_disks() {
    rm -rf "$work"/{*.qcow2,payload,payload.img}
}

# With -icount the guest's clock counts instructions while it computes. So it has a processor of
# one speed however busy the host is, and default timeouts hold. With norandmaps, QEMU translates a
# program once, and not again for each process.
power_on() { # file function
    echo "$1 $2" >"$work/payload/stage"
    rm -f "$work/payload.img"
    mke2fs -q -t ext4 -O ^has_journal -d "$work/payload" "$work/payload.img" 2G >/dev/null
    : >"$work/$2.log"
    timeout --foreground $BOOT_LIMIT qemu-system-x86_64 -pidfile "$work/pid" -nodefaults \
        -accel tcg -icount shift=0 -cpu Nehalem -m 4G -nic none -display none -no-reboot \
        -kernel "$image/vmlinuz" -initrd "$image/initrd.img" \
        -append "root=/dev/vda rw console=ttyS0 quiet panic=-1 mitigations=off norandmaps" \
        -drive "file=$work/root.qcow2,if=virtio" \
        -drive "file=$work/payload.img,format=raw,if=virtio,readonly=on" "${disks[@]}" \
        -device virtio-rng-pci -serial "file:$work/$2.console" -device virtio-serial-pci \
        -chardev "file,id=log,path=$work/$2.log" -device virtconsole,chardev=log </dev/null &
    emulator=$!
}

cut_power() {
    kill -KILL "$(cat "$work/pid")"
    wait "$emulator" 2>/dev/null || true
    emulator=
}

fail_stage() { # function
    emulator=
    tail -n 60 "$work/$1.log" >&2
    echo "The stage $1 failed: see $work/$1.log and $1.console" >&2
    exit 1
}

boot() { # file function
    power_on "$@"
    tail -n +1 -f --pid "$emulator" "$work/$2.log" | sed -un 's/^ok: /    /p'
    wait "$emulator" || fail_stage "$2"
    emulator=
    grep -qx 'stage passed' "$work/$2.log" || fail_stage "$2"
}
