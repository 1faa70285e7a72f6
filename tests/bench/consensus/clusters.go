// Three processes of each store on 127.0.0.1, with default settings. Both sync before they answer.
package main

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"
)

const nodes = 3

type store struct {
	name    string
	open    func(net.Conn) client
	command func(directory string, node int) *exec.Cmd
}

func clientAddress(node int) string { return fmt.Sprint("127.0.0.1:", *port+node) }
func peerAddress(node int) string   { return clientAddress(nodes + node) }

var dunlin = store{"Dunlin", openResp, func(directory string, node int) *exec.Cmd {
	file := fmt.Sprintf("cluster: bench\nnode: n%d\ndirectory: %q\nlisten: %s\nlisten_peers: %s\n"+
		"founding: always\nlog_level: error\n"+
		"keyspaces: [{name: default, linearizable: true}]\nmembers:\n",
		node, directory, clientAddress(node), peerAddress(node))
	for i := 0; i < nodes; i++ {
		file += fmt.Sprintf("  - {name: n%d, address: %q, client_address: %q}\n", i, peerAddress(i), clientAddress(i))
	}
	must(os.WriteFile(directory+".yaml", []byte(file), 0o600))
	return exec.Command(*dunlinProgram, "serve", "--config", directory+".yaml")
}}

var etcd = store{"etcd", openGrpc, func(directory string, node int) *exec.Cmd {
	var members []string
	for i := 0; i < nodes; i++ {
		members = append(members, fmt.Sprintf("n%d=http://%s", i, peerAddress(i)))
	}
	clients, peers := "http://"+clientAddress(node), "http://"+peerAddress(node)
	return exec.Command(*etcdProgram, "--name", fmt.Sprint("n", node), "--data-dir", directory,
		"--listen-client-urls", clients, "--advertise-client-urls", clients, "--listen-peer-urls", peers,
		"--initial-advertise-peer-urls", peers, "--initial-cluster", strings.Join(members, ","))
}}

type cluster struct {
	store
	directory string
	processes []*exec.Cmd
}

func start(s store) *cluster {
	directory, err := os.MkdirTemp(*parent, "consensus-")
	must(err)
	c := &cluster{store: s, directory: directory}
	// Requests must not go to somebody else's server.
	for i := 0; i < 2*nodes; i++ {
		listener, err := net.Listen("tcp", clientAddress(i))
		must(err)
		listener.Close()
	}
	for node := 0; node < nodes; node++ {
		process := s.command(fmt.Sprint(directory, "/n", node), node)
		process.Stderr, err = os.Create(fmt.Sprint(directory, "/n", node, ".log"))
		must(err)
		process.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
		must(process.Start())
		c.processes = append(c.processes, process)
	}
	for node := 0; node < nodes; node++ {
		(&session{cluster: c, node: node}).insist(func(cl client) error { return cl.put("ready", "1") })
	}
	return c
}

func (c *cluster) stop() {
	for _, process := range c.processes {
		process.Process.Kill()
		process.Wait()
	}
	must(os.RemoveAll(c.directory))
}

// etcd's leader. In Dunlin each node is the owner of a third of the keys.
func (c *cluster) victim() (victim int) {
	for node := 0; node < nodes; node++ {
		(&session{cluster: c, node: node}).insist(func(cl client) error {
			if grpc, isGrpc := cl.(*grpcClient); isGrpc && grpc.isLeader() {
				victim = node
			}
			return nil
		})
	}
	return victim
}

// One connection, which is opened again after any failure.
type session struct {
	cluster    *cluster
	node       int
	connection net.Conn
	client     client
}

func (s *session) try(patience time.Duration, request func(client) error) (err error) {
	if s.connection == nil {
		if s.connection, err = net.DialTimeout("tcp", clientAddress(s.node), patience); err == nil {
			s.client = s.cluster.open(s.connection)
		}
	}
	if err == nil {
		s.connection.SetDeadline(time.Now().Add(patience))
		err = request(s.client)
	}
	if err != nil {
		if s.connection != nil {
			s.connection.Close()
		}
		s.connection = nil
		time.Sleep(time.Millisecond)
	}
	return err
}

func (s *session) insist(request func(client) error) {
	for begun := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		if err := s.try(5*time.Second, request); err == nil {
			return
		} else if time.Since(begun) > time.Minute {
			must(fmt.Errorf("%s does not serve; its logs are in %s: %w", s.cluster.name, s.cluster.directory, err))
		}
	}
}
