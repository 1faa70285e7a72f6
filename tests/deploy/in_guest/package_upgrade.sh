# shellcheck shell=bash
# The rolling upgrade of docs/upgrade.md. The nodes share one /usr/bin/dunlin, but each runs the
# program that was there when it started.

A=(--address 10.0.0.1:7000 --address 10.0.0.2:7000 --password-file admin.password)

# Like an application, it goes to the next node when one is away. One of them must take each write.
write_until_told() {
    local count=0 host
    until [ -e enough ]; do
        count=$((count + 1))
        for host in 10.0.0.{1..3} none; do
            [ "$host" != none ] || { echo "no node has taken write $count"; return 1; }
            [ "$(ask "$host" SET key$count value$count 2>&1)" != OK ] || break
        done
        echo $count >written
        sleep 0.1
    done
}

restart() { # node...
    local node
    for node; do
        systemctl restart "dunlin@$node"
        dunlin cluster health --wait 5m "${A[@]}"
        cmp /usr/bin/dunlin "/proc/$(property "dunlin@$node" MainPID)/exe"
    done
}

rolling() {
    local node writer
    install_package previous
    dunlin init 10.0.0.1 10.0.0.2 10.0.0.3 --cluster shop
    install -m 640 -g dunlin n?.yaml /etc/dunlin/
    systemctl enable --now dunlin@n{1..3}
    dunlin cluster health --wait 5m "${A[@]}"
    # shellcheck disable=SC2034 # for ask()
    login=(--user app --pass "$(cat app.password)")
    write_until_told &
    writer=$!
    eventually test -s written
    dunlin backup create backups "${A[@]}"

    change_package new dunlin@n1
    restart n1 n2
    change_package previous dunlin@n1
    restart n1
    ok "two nodes are upgraded, and one of them goes back"
    change_package new dunlin@n1
    restart n1 n3
    dunlin cluster upgrade --wait 5m "${A[@]}"
    dunlin cluster upgrade --check --json "${A[@]}" | grep '"state": *"newest"'
    restart n2

    touch enough
    wait $writer
    for node in 1 2 3; do has_keys 10.0.0.$node "$(cat written)"; done
    ok "the version is raised; $(cat written) writes meanwhile were all taken, and are there"
}
