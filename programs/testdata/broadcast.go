// A broadcast that retries each value until every peer has it. It uses goroutines, select and map order.
package main

import (
	"bufio"
	"encoding/json"
	"os"
	"sync"
	"time"
)

type body struct {
	Type      string   `json:"type"`
	ID        int      `json:"msg_id,omitempty"`
	InReplyTo int      `json:"in_reply_to,omitempty"`
	Nodes     []string `json:"node_ids,omitempty"`
	Message   *int     `json:"message,omitempty"`
	Messages  *[]int   `json:"messages,omitempty"`
}

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

var (
	lock   sync.Mutex
	output = json.NewEncoder(os.Stdout)
	calls  = map[int]chan bool{}
	values = map[int]bool{}
	nodes  []string
	lastID int
)

func share(self, peer string, value int) {
	done := make(chan bool, 1)
	lock.Lock()
	lastID++
	id := lastID
	calls[id] = done
	lock.Unlock()
	for {
		lock.Lock()
		output.Encode(message{self, peer, body{Type: "share", ID: id, Message: &value}})
		lock.Unlock()
		select {
		case <-done:
			return
		case <-time.After(500 * time.Millisecond):
		}
	}
}

func handle(m message) {
	reply := body{Type: m.Body.Type + "_ok", InReplyTo: m.Body.ID}
	switch m.Body.Type {
	case "share_ok":
		if done, ok := calls[m.Body.InReplyTo]; ok {
			delete(calls, m.Body.InReplyTo)
			done <- true
		}
		return
	case "init":
		nodes = m.Body.Nodes
	case "broadcast":
		for _, peer := range nodes {
			if peer != m.Dest {
				go share(m.Dest, peer, *m.Body.Message)
			}
		}
		fallthrough
	case "share":
		values[*m.Body.Message] = true
	case "read":
		all := []int{}
		for value := range values {
			all = append(all, value)
		}
		reply.Messages = &all
	}
	output.Encode(message{m.Dest, m.Src, reply})
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var m message
		if err := json.Unmarshal(lines.Bytes(), &m); err != nil {
			panic(err)
		}
		lock.Lock()
		handle(m)
		lock.Unlock()
	}
}
