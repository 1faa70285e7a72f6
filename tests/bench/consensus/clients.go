// A client for each store. Both have one request under way, and do as little work as the protocol
// allows, so that neither pays for a library.
package main

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
)

type client interface {
	put(key, value string) error
	get(key string) (string, error)
	// Returns what the key held. It holds `next` if that was `expected`.
	swap(key, expected, next string) (string, error)
}

// --- Dunlin

type respClient struct {
	connection net.Conn
	reader     *bufio.Reader
}

func openResp(connection net.Conn) client {
	return respClient{connection, bufio.NewReader(connection)}
}

func (c respClient) ask(words ...string) (string, error) {
	request := fmt.Appendf(nil, "*%d\r\n", len(words))
	for _, word := range words {
		request = fmt.Appendf(request, "$%d\r\n%s\r\n", len(word), word)
	}
	if _, err := c.connection.Write(request); err != nil {
		return "", err
	}
	line, err := c.reader.ReadString('\n')
	if err == nil && line[0] == '-' {
		return "", errors.New(strings.TrimSpace(line))
	} else if err != nil || line[0] != '$' || line[1] == '-' {
		return "", err
	}
	size, _ := strconv.Atoi(strings.TrimSpace(line[1:]))
	value := make([]byte, size+2)
	_, err = io.ReadFull(c.reader, value)
	return string(value[:size]), err
}

func (c respClient) put(key, value string) error {
	_, err := c.ask("SET", key, value)
	return err
}

func (c respClient) get(key string) (string, error) { return c.ask("GET", key) }

func (c respClient) swap(key, expected, next string) (string, error) {
	return c.ask("SET", key, next, "IFEQ", expected, "GET")
}

// --- Protocol Buffers

func field(number byte, parts ...string) string {
	body := strings.Join(parts, "")
	return string(binary.AppendUvarint([]byte{number<<3 | 2}, uint64(len(body)))) + body
}

// The bytes at this path of field numbers; of a number, its varint. Empty if it is not there.
func find(message string, path ...uint64) string {
	for len(path) > 0 && message != "" {
		tag, from := binary.Uvarint([]byte(message))
		number, size := binary.Uvarint([]byte(message[from:]))
		if tag&7 == 2 {
			from, size = from+size, int(number)
		}
		if tag>>3 == path[0] {
			message, path = message[from:from+size], path[1:]
		} else {
			message = message[from+size:]
		}
	}
	return message
}

// --- etcd: gRPC over HTTP/2 (RFC 9113)

const (
	frameData, frameHeaders, frameReset, frameSettings = 0, 1, 3, 4
	framePing, frameGoAway, frameWindow                = 6, 7, 8
	endStream, acknowledge, endHeaders                 = 1, 1, 4
)

type grpcClient struct {
	connection net.Conn
	reader     *bufio.Reader
	stream     uint32
	unsent     []byte // goes out with the next request
}

func openGrpc(connection net.Conn) client {
	c := &grpcClient{connection, bufio.NewReader(connection), 1, []byte("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")}
	c.add(frameSettings, 0, 0, nil)
	c.add(frameWindow, 0, 0, binary.BigEndian.AppendUint32(nil, 1<<30))
	return c
}

func (c *grpcClient) add(kind, flags byte, stream uint32, body []byte) {
	c.unsent = append(c.unsent, byte(len(body)>>16), byte(len(body)>>8), byte(len(body)), kind, flags)
	c.unsent = append(binary.BigEndian.AppendUint32(c.unsent, stream), body...)
}

func (c *grpcClient) call(method, request string) (string, error) {
	var headers []byte
	for _, header := range [][2]string{{":method", "POST"}, {":scheme", "http"}, {":authority", "etcd"},
		{":path", "/etcdserverpb." + method}, {"content-type", "application/grpc"}, {"te", "trailers"}} {
		headers = fmt.Appendf(headers, "\x00%c%s%c%s", len(header[0]), header[0], len(header[1]), header[1])
	}
	c.add(frameHeaders, endHeaders, c.stream, headers)
	c.add(frameData, endStream, c.stream,
		append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(request))), request...))
	_, err := c.connection.Write(c.unsent)
	c.stream, c.unsent = c.stream+2, c.unsent[:0]
	if err != nil {
		return "", err
	}
	return c.receive()
}

// A call that fails has no message, so the headers of a reply need not be read.
func (c *grpcClient) receive() (string, error) {
	var message []byte
	for {
		var head [9]byte
		if _, err := io.ReadFull(c.reader, head[:]); err != nil {
			return "", err
		}
		body, kind, flags := make([]byte, binary.BigEndian.Uint32(head[:])>>8), head[3], head[4]
		if _, err := io.ReadFull(c.reader, body); err != nil {
			return "", err
		}
		switch ends := kind == frameHeaders && flags&endStream != 0; {
		case kind == frameData:
			message = append(message, body...)
		case kind == frameSettings && flags&acknowledge == 0:
			c.add(kind, acknowledge, 0, nil)
		case kind == framePing && flags&acknowledge == 0:
			c.add(kind, acknowledge, 0, body)
		case ends && len(message) >= 5:
			return string(message[5:]), nil
		case ends || kind == frameReset || kind == frameGoAway:
			return "", errors.New("etcd has failed the call")
		}
	}
}

func (c *grpcClient) put(key, value string) error {
	_, err := c.call("KV/Put", field(1, key)+field(2, value))
	return err
}

func (c *grpcClient) get(key string) (string, error) {
	reply, err := c.call("KV/Range", field(1, key))
	return find(reply, 2, 5), err
}

func (c *grpcClient) swap(key, expected, next string) (string, error) {
	const targetIsValue = "\x10\x03"
	reply, err := c.call("KV/Txn", field(1, targetIsValue, field(3, key), field(7, expected))+
		field(2, field(2, field(1, key), field(2, next)))+field(3, field(1, field(1, key))))
	if find(reply, 2) != "" {
		return expected, err
	}
	return find(reply, 3, 1, 2, 5), err
}

func (c *grpcClient) isLeader() bool {
	reply, err := c.call("Maintenance/Status", "")
	return err == nil && find(reply, 4) == find(reply, 1, 2)
}
