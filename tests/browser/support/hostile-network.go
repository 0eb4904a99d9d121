package main

import "net/http"

// A web client takes a module beyond 8 MB.
func init() {
	attacks["network"] = func() {
		_, err := http.Get("http://127.0.0.1/")
		panic(err)
	}
}
