//go:build !js

package main

import (
	"flag"
	"fmt"
	"os"
	"strings"

	"coop/cmd/phone/site"
)

func main() {
	out := flag.String("o", "bin/phone", "the `directory` to write")
	version := flag.String("version", "unknown", "the version that the app reports")
	quick := flag.Bool("quick", false, "save minutes, but make a larger download without a Brotli copy")
	env := flag.Bool("env", false, "only print the environment in which the app is compiled")
	flag.Parse()
	effort := site.Smallest
	if *quick {
		effort = site.Fastest
	}
	if *env {
		fmt.Println(strings.Join(site.Environment(), "\n"))
		return
	}
	if err := build(*out, *version, effort); err != nil {
		fmt.Fprintln(os.Stderr, "phone:", err)
		os.Exit(1)
	}
}

// build writes the app, given that the working directory is the root of the module.
func build(out, version string, effort site.Effort) error {
	program, err := site.Compile(".", version)
	if err != nil {
		return err
	}
	files, err := site.Assemble(".", version, program, effort)
	if err != nil {
		return err
	}
	if err := files.Write(out); err != nil {
		return err
	}
	fmt.Printf("Wrote %s. A phone downloads %.1f MB", out, float64(files.DownloadBytes(false))/1e6)
	if effort == site.Smallest {
		fmt.Printf(", or %.1f MB with Brotli", float64(files.DownloadBytes(true))/1e6)
	}
	fmt.Println(".")
	return nil
}
