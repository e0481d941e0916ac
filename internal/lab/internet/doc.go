// Package internet gives a test its own internet, made of Linux network namespaces: servers, home routers with
// nftables and miniupnpd, names from dnsmasq, certificates from Pebble, and a DHT of libtorrent nodes.
//
// No namespace has a route to the real network, and nothing outside them is changed. It needs root, and skips the test
// if the machine lacks that or one of the programs.
package internet
