# shellcheck shell=bash
# The package and its units, as docs/deploy.md describes them.

A=(--address 10.0.0.1:7000 --address 10.0.0.2:7000 --password-file admin.password
    --tls-authority ca.pem)

log_in() {
    # shellcheck disable=SC2034 # for ask()
    login=(--tls --cacert ca.pem --user app --pass "$(cat app.password)")
}

is_healthy() {
    dunlin cluster health --wait 5m "${A[@]}"
}

has_restarted() { # unit times
    [[ $(property "$1" NRestarts) = "$2" && $(property "$1" ActiveState) = active ]]
}

# A newer package's file may have settings that the running program does not know.
reload_with() { # file
    cp /etc/dunlin/dunlin.yaml packaged.yaml
    cat "$1" >/etc/dunlin/dunlin.yaml
    systemctl reload dunlin
    cat packaged.yaml >/etc/dunlin/dunlin.yaml
}

replace_the_package() {
    local process version
    install_package previous
    same "$(property dunlin ActiveState) $(property dunlin UnitFileState)" "inactive disabled"
    systemctl enable --now dunlin
    write_keys 127.0.0.1 20
    process=$(property dunlin MainPID)
    cp /etc/dunlin/dunlin.yaml previous.yaml
    for version in new previous new; do
        change_package "$version" dunlin
        reload_with previous.yaml
        same "$(property dunlin MainPID)" "$process"
    done
    systemctl restart dunlin
    systemctl reload dunlin
    has_keys 127.0.0.1 20
    ok "a change of the package, up or down, loads its unit and restarts no node"
}

start_node() { # name
    install -m 640 -g dunlin "$1".{yaml,pem,key} ca.pem /etc/dunlin/
    systemctl enable --now "dunlin@$1"
}

create_the_cluster() {
    dunlin init 10.0.0.1 10.0.0.2 10.0.0.3 --cluster shop --tls
    for node in n1 n2 n3; do start_node $node; done
    runuser -u dunlin -- dunlin serve --config /etc/dunlin/n1.yaml --found
    is_healthy
    log_in
    write_keys 10.0.0.1 100
    dunlin init 10.0.0.4 --join n1.yaml
    start_node n4
    systemctl reload dunlin@n4
    dunlin cluster commit --wait "${A[@]}"
    has_keys 10.0.0.4 100
    ok "three nodes with TLS form a cluster, and a fourth joins"
}

reload_is_refused() { # sed script, words of the reason
    sed "$1" n1.yaml >/etc/dunlin/n1.yaml
    exits_with 1 systemctl reload dunlin@n1
    eventually journalctl --unit dunlin@n1 --grep "keeps the old settings.*$2"
    cat n1.yaml >/etc/dunlin/n1.yaml
    systemctl reload dunlin@n1
}

reload() {
    dunlin certificate renew n1.pem
    install -m 640 -g dunlin n1.pem /etc/dunlin/
    systemctl reload dunlin@n1
    same "$(openssl s_client -connect 10.0.0.1:7000 </dev/null 2>/dev/null | openssl x509)" \
        "$(openssl x509 -in n1.pem)"
    reload_is_refused 's/^cluster:/clutser:/' clutser
    # This file is valid: only the running node can tell that it is wrong.
    reload_is_refused 's/^node: .*/node: n2/; s/n1\.\(pem\|key\)/n2.\1/' 'another node'
    has_restarted dunlin@n1 0
    ok "a reload returns with the new certificate in use, and fails when the node refuses"
}

kill_and_hang() {
    kill -KILL "$(property dunlin@n2 MainPID)"
    has_keys 10.0.0.1 100
    eventually has_restarted dunlin@n2 1
    is_healthy
    ok "a killed node is restarted"

    mkdir /etc/systemd/system/dunlin@n3.service.d
    printf '%s\n' '[Service]' WatchdogSec=10 MemoryHigh=256M \
        >/etc/systemd/system/dunlin@n3.service.d/override.conf
    systemctl daemon-reload
    systemctl restart dunlin@n3
    sleep 25
    has_restarted dunlin@n3 0
    journalctl --unit dunlin@n3 --grep 'memory: 64 MiB for clients'
    kill -STOP "$(property dunlin@n3 MainPID)"
    eventually has_restarted dunlin@n3 1
    journalctl --unit dunlin@n3 --grep 'Watchdog timeout'
    ok "the watchdog spares a healthy node and restarts one that hangs; MemoryHigh= counts"
}

refuse_a_bad_file() {
    echo 'lisen: nowhere' >/etc/dunlin/bad.yaml
    exits_with 1 systemctl start dunlin@bad
    same "$(property dunlin@bad SubState) $(property dunlin@bad ExecMainStatus)" "failed 2"
    ok "a node with a bad file fails, and is not restarted"
}

before_reboot() {
    replace_the_package
    create_the_cluster
    reload
    kill_and_hang
    refuse_a_bad_file
}

data() {
    find /var/lib/dunlin -type f -exec sha256sum {} + | sort
}

links() {
    find /etc/systemd/system -type l -name 'dunlin*' | wc -l
}

# As docs/machines.md says.
control_all_nodes() {
    local before
    systemctl reenable dunlin # the previous release's package enabled it
    before=$(pgrep -x dunlin)
    systemctl restart dunlin.target
    same "$(pgrep -x dunlin | grep -cvxF "$before")" 5
    systemctl stop dunlin.target
    eventually exits_with 1 pgrep -x dunlin
    systemctl start dunlin.target
    same "$(pgrep -x dunlin | wc -l)" 5
    is_healthy
    has_keys 10.0.0.4 100
    ok "dunlin.target restarts, stops and starts all nodes of the machine"
}

after_reboot() {
    local before
    eventually is_healthy
    has_keys 127.0.0.1 20
    log_in
    has_keys 10.0.0.4 100
    ok "after a reboot the enabled nodes serve their keys"
    control_all_nodes

    dpkg --remove dunlin
    exits_with 1 pgrep -x dunlin
    same "$(links)" 10
    before=$(data)
    dpkg --purge dunlin
    same "$(links)" 0
    [[ $before && $(data) = "$before" && -e /etc/dunlin/n1.yaml && ! -e /etc/dunlin/dunlin.yaml ]]
    ok "removing stops all nodes; purging disables them, and keeps the data"
}
