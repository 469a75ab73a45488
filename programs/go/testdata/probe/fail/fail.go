// Package fail has the ways in which the probe ends. Tests find a line by its comment.
package fail

import (
	"log"
	"net"
	"os"
	"os/exec"
)

func recurse(depth int) int { return recurse(depth+1) + 1 }

var Ways = map[string]func(){
	"panic": func() {
		var counts map[string]int
		counts["a"]++ // panic
	},
	"fatal": func() {
		defer func() { recover() }()
		log.Fatal("no handler") // fatal
	},
	"exit": func() {
		os.Exit(3) // exit
	},
	"deadlock": func() {
		<-make(chan int) // deadlock
	},
	"file": func() {
		_, err := os.ReadFile("data.json") // file
		log.Fatal(err)
	},
	"reread": func() {
		file, _ := os.OpenFile("wal", os.O_RDWR|os.O_CREATE, 0o666)
		file.Read(make([]byte, 1)) // reread
	},
	"dial": func() {
		_, err := net.Dial("tcp", "127.0.0.1:1") // dial
		log.Fatal(err)
	},
	"exec": func() {
		log.Fatal(exec.Command("true").Run()) // exec
	},
	"pipe": func() {
		_, _, err := os.Pipe()
		log.Fatal(err) // pipe
	},
	"recurse": func() { recurse(0) },
}
