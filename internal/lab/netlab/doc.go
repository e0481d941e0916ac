// Package netlab gives a test computers of its own, made of Linux network namespaces, and joins them by cables and by
// emulated slow links. [SetClock] moves the clock of a program that runs on them.
//
// No namespace has a route to the real network, and nothing outside them is changed. It needs root, iproute2 and
// util-linux, and skips the test without them. Links are emulated in the test's process, so the kernel needs no netem.
package netlab
