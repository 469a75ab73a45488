// A program that does what each line of its input says, for the tests of the Go runtime.
package main

import (
	"bufio"
	"os"

	"example.com/probe/fail"
)

func main() {
	input := bufio.NewScanner(os.Stdin)
	for input.Scan() {
		if command := commands[input.Text()]; command != nil {
			command()
		} else if way := fail.Ways[input.Text()]; way != nil {
			way()
		} else {
			// One byte at a time, to split characters.
			for _, b := range []byte(input.Text() + "\n") {
				os.Stdout.Write([]byte{b})
			}
		}
	}
}
