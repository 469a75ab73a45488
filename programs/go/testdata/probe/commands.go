package main

import (
	secure "crypto/rand"
	"fmt"
	"log"
	"math/rand"
	"net"
	"os"
	"runtime"
	"time"
)

var commands = map[string]func(){
	"random": func() {
		bytes := make([]byte, 8)
		secure.Read(bytes)
		rand.Seed(time.Now().UnixNano())
		fmt.Printf("%x\n%d\n%d\n", bytes, rand.Int63(), os.Getpid())
		set := map[int]bool{}
		ready := make(chan int)
		close(ready)
		for n := 0; n < 64; n++ {
			set[n] = true
			select {
			case <-ready:
				fmt.Print("a")
			case <-ready:
				fmt.Print("b")
			}
		}
		fmt.Println()
		runtime.GC()
		for n := range set {
			fmt.Print(n, " ")
		}
		fmt.Println()
	},
	"now": func() { fmt.Println(time.Now().Format(time.RFC3339Nano)) },
	"tick": func() {
		go func() {
			for range time.Tick(100 * time.Millisecond) {
				fmt.Println("tick")
			}
		}()
	},
	"sleep": func() { time.Sleep(time.Second) },
	"wait": func() {
		for start := time.Now(); time.Since(start) < 50*time.Millisecond; {
		}
		fmt.Println("waited")
	},
	"settings": func() { fmt.Println(os.Args[1:], os.Getenv("PROBE_BATCH"), len(os.Environ())) },
	"log": func() {
		os.MkdirAll("logs", 0o777)
		file, _ := os.OpenFile("logs/node.log", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o666)
		log.New(file, "", 0).Print("logged")
		file.Close()
	},
	"listen": func() {
		go func() {
			listener, err := net.Listen("tcp", "localhost:6060")
			if err != nil { // Go 1.20 cannot look up a name.
				listener, _ = net.Listen("tcp", ":6060")
			}
			fmt.Println("listening")
			listener.Accept()
		}()
	},
	"flood": func() {
		for {
			fmt.Print("\n\n\n\n\n\n\n\n")
		}
	},
	"loop": func() {
		for {
		}
	},
}
