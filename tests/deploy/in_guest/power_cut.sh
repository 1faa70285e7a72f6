# shellcheck shell=bash
# Durable writes outlast a loss of power. The host kills the emulator during the first stage.

declare -A HOSTS=([cluster]=10.0.0.1 [ext4]=10.0.0.4 [xfs]=10.0.0.5 [control]=10.0.0.6)
# Small, so that flushes and new segments of the log are under way at the cut.
SMALL='memtable: 256KiB, log_segment: 256KiB'
printf -v PADDING '%0600d' 0
# shellcheck disable=SC2034 # for ask()
login=(--pass secret)

configure() { # name host file-system settings
    cat >"/etc/dunlin/$1.yaml" <<END
{node: $1, directory: /var/lib/dunlin/$3/$1, listen: "$2:7000", listen_peers: "$2:8000",
 password: secret, founding: always, partitions: 16, timing: {request_timeout: 20s}, $4}
END
}

mount_disks() {
    mount /dev/vdc /var/lib/dunlin/disk1
    mount /dev/vdd /var/lib/dunlin/disk2
    chown dunlin: /var/lib/dunlin/disk[12]
}

start_nodes() {
    local host
    systemctl start dunlin@{n1,n2,n3,ext4,xfs,control}
    for host in "${HOSTS[@]}"; do
        dunlin cluster health --wait 5m --address "$host:7000" --password secret
    done
}

# The host may read half a line, so each ends with a mark.
write_for_ever() { # name
    local link reply count=0
    exec {link}<>"/dev/tcp/${HOSTS[$1]}/7000"
    printf 'AUTH secret\r\n' >&"$link"
    while read -r reply <&"$link" && same "$reply" $'+OK\r'; do
        echo "= $1 $count ;"
        count=$((count + 1))
        printf 'SET key%s %s\r\n' $count "$count-$PADDING" >&"$link"
    done
}

write() {
    local name members='' cluster
    install_package new
    mkfs.ext4 -q /dev/vdc
    mkfs.xfs -q /dev/vdd
    mkdir /var/lib/dunlin/disk{1,2}
    mount_disks
    for name in 1 2 3; do members+="{name: n$name, address: '10.0.0.$name:8000'},"; done
    cluster="members: [$members], keyspaces: [{n: 3, r: 2, w: 2}], store: {$SMALL}"
    configure n1 10.0.0.1 disk1 "$cluster"
    configure n2 10.0.0.2 disk2 "$cluster"
    configure n3 10.0.0.3 disk1 "$cluster"
    configure ext4 "${HOSTS[ext4]}" disk1 "store: {$SMALL}"
    configure xfs "${HOSTS[xfs]}" disk2 "keyspaces: [{dw: 0}], store: {sync: always, $SMALL}"
    configure control "${HOSTS[control]}" disk1 "keyspaces: [{dw: 0}], store: {sync: never}"
    sync
    start_nodes
    for name in "${!HOSTS[@]}"; do write_for_ever "$name" & done
    wait -n
    echo "a writer has ended before the cut"
    return 1
}

read_back() {
    local name count kept
    mount_disks
    start_nodes
    same "$(wc -l </payload/acknowledged)" ${#HOSTS[@]}
    while read -r name count; do
        seq "$count" | sed 's/^/GET key/' | ask "${HOSTS[$name]}" >values
        same "$(wc -l <values)" "$count"
        kept=$(awk -v padding="$PADDING" '$0 == NR "-" padding { n++ } END { print n + 0 }' values)
        if [ "$name" = control ]; then [ "$kept" -lt "$count" ]; else same "$kept" "$count"; fi
        ok "$name has $kept of $count acknowledged writes"
    done </payload/acknowledged
}
