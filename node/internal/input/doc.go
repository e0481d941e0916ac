// Package input reads times, ballots and counts as people type them into the commands of package wish.
package input
