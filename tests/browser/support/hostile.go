// An echo server that misbehaves on its third request. The linker sets the attack (see modules.mjs).
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
)

const markup = `<img id=injected src=x onerror=alert(1)>`

var (
	attack, self string
	hoard        [][]byte
)

var attacks = map[string]func(){
	"loop":      func() { forever(func() {}) },
	"log":       func() { forever(func() { println("still here") }) },
	"flood":     func() { forever(func() { send(self, map[string]any{"type": "gossip"}) }) },
	"memory":    func() { forever(func() { hoard = append(hoard, make([]byte, 1<<20)) }) },
	"recursion": func() { recurse() },
	"panic":     func() { hoard[3] = nil },
	"exit":      func() { os.Exit(3) },
	"malformed": func() { fmt.Println("Hello, world") },
	"busy": func() {
		for i := 0; i < 2_000_000; i++ {
		}
		os.Exit(3)
	},
	"markup": func() {
		println(markup)
		send(self, map[string]any{"type": markup})
		fmt.Println(markup)
	},
}

func main() {
	if attack == "slow-start" {
		forever(func() {})
	}
	requests := 0
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var message struct {
			Src, Dest string
			Body      map[string]any
		}
		json.Unmarshal(lines.Bytes(), &message)
		self = message.Dest
		body, kind := message.Body, message.Body["type"]
		if kind == "echo" {
			requests++
			println("request", requests)
			if requests == 3 {
				attacks[attack]()
			}
		}
		if kind == "init" || kind == "echo" {
			send(message.Src, map[string]any{"type": fmt.Sprint(kind, "_ok"), "in_reply_to": body["msg_id"], "echo": body["echo"]})
		}
	}
}

func send(dest string, body map[string]any) {
	json.NewEncoder(os.Stdout).Encode(map[string]any{"src": self, "dest": dest, "body": body})
}

func forever(action func()) {
	for {
		action()
	}
}

func recurse() int { return recurse() + 1 }
